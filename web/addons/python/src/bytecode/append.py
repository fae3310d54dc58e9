"""Prints the archive of the standard library, with our modules and the bytecode that a start imports added to it."""

import io
import json
import marshal
import sys
from importlib.util import MAGIC_NUMBER, source_hash
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

ARCHIVE = "/lib/python314.zip"

EVERY_START = """
    collections/__init__ copyreg encodings/__init__ encodings/aliases encodings/utf_8 enum functools importlib/__init__
    importlib/_abc json/__init__ json/decoder json/encoder json/scanner keyword operator re/__init__ re/_casefix
    re/_compiler re/_constants re/_parser reprlib signal types
"""
MRJOB = "_compat_pickle annotationlib argparse ast contextlib filecmp gettext locale pickle struct typing"

# With these flags, Python uses the bytecode without comparing it with the source (PEP 552).
UNCHECKED = (1).to_bytes(4, "little")


def bytecode(source: bytes, path: str) -> bytes:
    code = compile(source, path, "exec", dont_inherit=True)
    return MAGIC_NUMBER + UNCHECKED + source_hash(source) + marshal.dumps(code)


with open(ARCHIVE, "rb") as file:
    original = file.read()
with open("/modules.json", "rb") as file:
    our_modules: dict[str, str] = json.load(file)

extended = io.BytesIO(original)
with ZipFile(extended, "a") as archive:
    # New entries would otherwise overwrite the old directory, which the frozen runtime reads.
    archive.start_dir = len(original)
    for name in EVERY_START.split() + MRJOB.split():
        compiled = bytecode(archive.read(f"{name}.py"), f"{ARCHIVE}/{name}.py")
        archive.writestr(ZipInfo(f"{name}.pyc"), compiled, ZIP_DEFLATED)

    for name, text in sorted(our_modules.items()):
        # With a path outside the archive, an error can tell our frames from those of the standard library.
        compiled = bytecode(text.encode(), f"/lib/{name}")
        archive.writestr(ZipInfo(name), text, ZIP_DEFLATED)
        archive.writestr(ZipInfo(f"{name}c"), compiled, ZIP_DEFLATED)

sys.stdout.buffer.write(extended.getvalue())
