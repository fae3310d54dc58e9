"""Fills the gaps that this build has in the standard library, or turns them into errors."""

import _csv
import _locale
import os
import sys
import time
from collections.abc import Callable

UTC_NAMES = ("UTC", "Etc/UTC", "GMT", "UTC0", "GMT0", "")
ONLY_UTC = "there are no time zones here but UTC: use datetime.timezone with a fixed offset"
ONLY_C = "has only the locale C. To group digits, write f'{number:,}'. To sort without case, use key=str.casefold"
# Where the code of the standard library and of our own modules comes from.
LIBRARY = ("/lib/", "<frozen ")


def fill(checks_built_ins: Callable[[], bool], refuse: Callable[[str], None]) -> None:
    plain_field_size_limit = _csv.field_size_limit
    plain_setlocale = _locale.setlocale
    # The clock starts at the same time in every process, on a whole minute.
    start = time.monotonic_ns() // 60_000_000_000 * 60_000_000_000

    def field_size_limit(new_limit: int | None = None) -> int:
        if new_limit is None:
            return plain_field_size_limit()
        return plain_field_size_limit(min(new_limit, sys.maxsize))

    def setlocale(category: int, name: str | None = None) -> str:
        """The C library accepts any name, and goes on with the rules of "C"."""
        language = (name or "C").partition(".")[0]
        is_english = language.startswith("en_")
        if language in ("C", "POSIX") or (is_english and not checks_built_ins()):
            return plain_setlocale(category, name)
        from locale import Error

        # The text of a failure can be part of a stored run's fingerprint.
        remedy = f". Splitbrain's Python {ONLY_C}" if checks_built_ins() else ""
        raise Error(f"unsupported locale setting: {name} is not available here{remedy}")

    def tzset() -> None:
        if os.environ.get("TZ", "") not in UTC_NAMES:
            refuse(ONLY_UTC)

    def process_time_ns() -> int:
        return time.monotonic_ns() - start

    def process_time() -> float:
        return process_time_ns() / 1e9

    _csv.field_size_limit = field_size_limit
    _locale.setlocale = setlocale
    time.tzset = tzset
    time.process_time = time.thread_time = process_time
    time.process_time_ns = time.thread_time_ns = process_time_ns
    # ctypes needs JavaScript. With this entry its import raises an ImportError, which other modules expect.
    modules: dict = sys.modules
    modules["ctypes"] = None


def widen_maxsize() -> None:
    """Gives the user's code the sys.maxsize of a 64-bit Python. The standard library needs the real one for sizes."""
    real = sys.__dict__.pop("maxsize")
    names = [name for name in sys.__dict__ if not name.startswith("_")]

    def attribute(name: str) -> int:
        if name != "maxsize":
            raise AttributeError(f"module 'sys' has no attribute {name!r}", name=name, obj=sys)
        is_library = sys._getframe(1).f_code.co_filename.startswith(LIBRARY)
        return real if is_library else 2**63 - 1

    # Without __all__, `from sys import *` would leave maxsize out.
    sys.__dict__.update(__getattr__=attribute, __all__=[*names, "maxsize"])
