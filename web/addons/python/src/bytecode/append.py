"""Prints the archive of the standard library, with the bytecode of the modules that a start imports added to it."""

import io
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

with open(ARCHIVE, "rb") as file:
    original = file.read()

extended = io.BytesIO(original)
with ZipFile(extended, "a") as archive:
    # New entries would otherwise overwrite the old directory, which the frozen runtime reads.
    archive.start_dir = len(original)
    for name in EVERY_START.split() + MRJOB.split():
        source = archive.read(f"{name}.py")
        code = compile(source, f"{ARCHIVE}/{name}.py", "exec", dont_inherit=True)
        header = MAGIC_NUMBER + UNCHECKED + source_hash(source)
        archive.writestr(ZipInfo(f"{name}.pyc"), header + marshal.dumps(code), ZIP_DEFLATED)

sys.stdout.buffer.write(extended.getvalue())
