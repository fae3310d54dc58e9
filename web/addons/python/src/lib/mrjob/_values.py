"""The values of one key, which a reducer can read only once."""

from collections.abc import Iterator
from typing import Any

from _splitbrain import report

READ_TWICE = "The job reads a key's values twice, and gets none the second time. Keep them with values = list(values)."


class ValuesGenerator:
    """Acts as the generator that mrjob passes, and notes a second pass over it."""

    has_reported = False

    def __init__(self, values: Any) -> None:
        self._values = values

    def __iter__(self) -> Iterator[Any]:
        is_exhausted = self._values.gi_frame is None
        if is_exhausted and not ValuesGenerator.has_reported:
            ValuesGenerator.has_reported = True
            report(note=READ_TWICE)
        # A loop over the generator itself costs no call for each value.
        return self._values

    def __next__(self) -> Any:
        return next(self._values)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._values, name)
