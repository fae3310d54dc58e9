"""Gives the right text to a script that names no encoding for a file that is not plain UTF-8."""

import builtins
import codecs
import io
import os
import sys
from typing import Any

STRAY_BYTES = "stray-bytes"
# pathlib and fileinput pass "locale" if their caller has named no encoding.
UNNAMED = (None, "locale")

# An inode identifies a file under any name, and the standard input too.
codecs_by_inode: dict[int, str] = {}
plain_open = io.open
PlainWrapper: Any = io.TextIOWrapper


def install(codecs_by_name: dict[str, str], input_codec: str | None) -> None:
    codecs.register_error(STRAY_BYTES, read_stray_byte)
    for name, codec in codecs_by_name.items():
        codecs_by_inode[os.stat(name).st_ino] = codec
    if input_codec:
        codecs_by_inode[os.fstat(0).st_ino] = input_codec
        use_own_codec(sys.stdin)
    builtins.open = io.open = Open()
    io.TextIOWrapper = TextIOWrapper


def read_stray_byte(error: UnicodeError) -> tuple[str, int]:
    """Reads what a codec rejects as Windows-1252, as stored runs need."""
    if not isinstance(error, UnicodeDecodeError):
        raise error
    if error.encoding.startswith("utf-16"):
        return "\ufffd", error.end
    byte = error.object[error.start : error.start + 1]
    return byte.decode("cp1252", "ignore") or byte.decode("latin-1"), error.start + 1


def use_own_codec(file: Any) -> None:
    try:
        codec = codecs_by_inode.get(os.fstat(file.fileno()).st_ino)
    except (AttributeError, OSError):
        return  # The text is not in a file.
    if codec:
        file.reconfigure(encoding=codec, errors=STRAY_BYTES)


class Open:
    """Replaces `open`. A function would become a method in a class that keeps it as an attribute."""

    def __call__(
        self, file: Any, mode: str = "r", buffering: int = -1, encoding: str | None = None, *more: Any, **named: Any
    ) -> Any:
        opened = plain_open(file, mode, buffering, encoding, *more, **named)
        if "w" in mode:
            codecs_by_inode.pop(os.fstat(opened.fileno()).st_ino, None)
        elif "b" not in mode and encoding in UNNAMED:
            use_own_codec(opened)
        return opened


class WrapperType(type):
    """Keeps `isinstance(sys.stdin, io.TextIOWrapper)` true."""

    def __instancecheck__(cls, instance: object) -> bool:
        return type.__instancecheck__(PlainWrapper if cls is TextIOWrapper else cls, instance)


class TextIOWrapper(PlainWrapper, metaclass=WrapperType):
    def __init__(self, buffer: Any, encoding: str | None = None, *more: Any, **named: Any) -> None:
        super().__init__(buffer, encoding, *more, **named)
        if encoding in UNNAMED:
            use_own_codec(self)
