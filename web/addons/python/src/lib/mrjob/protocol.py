"""Each protocol converts between a line and a pair. A value protocol leaves out the key."""

import ast
import json
import pickle
import re
from collections.abc import Callable
from json.encoder import encode_basestring_ascii
from typing import Any

# A job may replace these functions, for example to switch off the escapes.
_STANDARD_DUMPS = json.dumps
_STANDARD_LOADS = json.loads

_PLAIN_STRING = re.compile(rb'"[^"\\\x00-\x1f]*"')
_SMALL_COUNTS = {count: b"%d" % count for count in range(256)}


class _KeyCachingProtocol:
    """Encodes the key and the value alike. Jobs subclass it under mrjob's names, and replace `_loads` or `_dumps`."""

    _loads: Callable[..., Any]
    _dumps: Callable[..., bytes]

    # The lines of a group share one key object, which is faster and makes a key such as NaN equal to itself.
    _last_key_encoded: bytes | None = None
    _last_key_decoded: Any = None

    def read(self, line: bytes) -> tuple[Any, Any]:
        key, tab, value = line.partition(b"\t")
        if not tab:
            raise ValueError("the protocol needs a tab between the key and the value")

        if key != self._last_key_encoded:
            self._last_key_decoded = self._loads(key)
            self._last_key_encoded = key
        return self._last_key_decoded, self._loads(value)

    def write(self, key: Any, value: Any) -> bytes:
        return self._dumps(key) + b"\t" + self._dumps(value)


class JSONProtocol(_KeyCachingProtocol):
    """Most keys are strings and most values are counts, for which `json.dumps` and `json.loads` are slow."""

    def _loads(self, value: bytes) -> Any:
        if value.isdigit() and not value.startswith(b"0"):
            return int(value)
        if _PLAIN_STRING.fullmatch(value) and json.loads is _STANDARD_LOADS:
            return value[1:-1].decode()
        return json.loads(value.decode())

    def _dumps(self, value: Any) -> bytes:
        if type(value) is int:
            return _SMALL_COUNTS.get(value) or b"%d" % value
        if type(value) is str and json.dumps is _STANDARD_DUMPS:
            return encode_basestring_ascii(value).encode()
        return json.dumps(value).encode()


class ReprProtocol(_KeyCachingProtocol):
    def _loads(self, value: bytes) -> Any:
        return ast.literal_eval(value.decode())

    def _dumps(self, value: Any) -> bytes:
        return repr(value).encode()


class PickleProtocol(_KeyCachingProtocol):
    """Escapes the pickle, which can contain tabs and line breaks."""

    def _loads(self, value: bytes) -> Any:
        unescaped = value.decode("unicode-escape")
        return pickle.loads(bytes(unescaped, "latin-1"))

    def _dumps(self, value: Any) -> bytes:
        unescaped = str(pickle.dumps(value), "latin-1")
        return unescaped.encode("unicode-escape")


class _ValueProtocol:
    """Encodes a value as the protocol `_of_pairs` does. As in mrjob, it has no `_loads` or `_dumps` of its own."""

    _of_pairs: _KeyCachingProtocol

    def read(self, line: bytes) -> tuple[None, Any]:
        return None, self._of_pairs._loads(line)

    def write(self, key: Any, value: Any) -> bytes:
        return self._of_pairs._dumps(value)


class JSONValueProtocol(_ValueProtocol):
    _of_pairs = JSONProtocol()


class ReprValueProtocol(_ValueProtocol):
    _of_pairs = ReprProtocol()


class PickleValueProtocol(_ValueProtocol):
    _of_pairs = PickleProtocol()


class BytesProtocol:
    def read(self, line: bytes) -> tuple[bytes, bytes | None]:
        key, tab, value = line.partition(b"\t")
        return key, value if tab else None

    def write(self, key: bytes | None, value: bytes | None) -> bytes:
        fields = [field for field in (key, value) if field is not None]
        return b"\t".join(fields)


class BytesValueProtocol:
    def read(self, line: bytes) -> tuple[None, bytes]:
        return None, line

    def write(self, key: Any, value: bytes) -> bytes:
        return value


class TextProtocol:
    def read(self, line: bytes) -> tuple[str, str | None]:
        key, tab, value = _text_of(line).partition("\t")
        return key, value if tab else None

    def write(self, key: str | None, value: str | None) -> bytes:
        fields = [field.encode() for field in (key, value) if field is not None]
        return b"\t".join(fields)


class TextValueProtocol:
    def read(self, line: bytes) -> tuple[None, str]:
        return None, _text_of(line)

    def write(self, key: Any, value: str) -> bytes:
        return value.encode()


def _text_of(line: bytes) -> str:
    """mrjob reads each line that is not UTF-8 as Latin-1."""
    try:
        return line.decode()
    except UnicodeDecodeError:
        return line.decode("latin-1")


RawProtocol = TextProtocol
RawValueProtocol = TextValueProtocol
StandardJSONProtocol = JSONProtocol
StandardJSONValueProtocol = JSONValueProtocol
