"""Starts a user's script, and reports to process.ts how it ends."""

import _ast
import json
import os
import re
import signal
import sys
from importlib.util import find_spec
from types import FrameType, ModuleType

import _gaps

# To import typing would take a sixth of the time that Python needs to start.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, NoReturn

REPORTS, GROUP_STARTS = 3, 4
MAX_MESSAGE = 1000
STANDARD_LIBRARY = "/lib/python314.zip/"

PYTHON_2 = (
    r"Missing parentheses in call|parameters cannot be parenthesized|leading zeros in decimal"
    r"|for >>: 'builtin_function_or_method'|'u' and 'r' prefixes"
    r"|name '(xrange|unicode|unichr|raw_input|basestring|long|reload|cmp)' is not"
    r"|attribute '(iter(items|keys|values)|has_key|next|maketrans|maxint|setdefaultencoding)'"
    r"|named '(cPickle|c?StringIO|urlparse|urllib2|HTMLParser|ConfigParser|Queue|sets)'"
)
ASKS_FOR_PYTHON_2 = (
    "the first line asks for Python 2, and only Python 3 runs here. "
    "If the code is Python 3, it is enough to change that line to python3. Otherwise convert the code too"
)
NOT_UTF_8 = (
    "Code that names an encoding or reads bytes gets a file's own bytes, which Splitbrain 1.1 converted to UTF-8. "
    "Save the file as UTF-8, or read it as text without naming an encoding"
)
SIDE_FILE_NOT_UTF_8 = "If these are the bytes of a side file, name its encoding in open(), or save it as UTF-8"
ONLY_32_BITS = (
    "Splitbrain's Python takes sizes and counts up to 2147483647. For “no limit”, leave the argument out or pass None"
)
TOO_LARGE = (
    r"too large to convert to C (ssize_t|long|unsigned long)|fit 'int' into an index-sized|0 <= x <= sys.maxsize"
)
# Each C library rounds these functions of the math module in its own way.
INEXACT = r"log(2|10|1p)?|exp(2|m1)?|pow|cbrt|a?(sin|cos|tan)h?|atan2|erfc?|l?gamma"
NOTES = {
    rf"(?s)\b(import|from) [\w, ]*\bc?math\b.*\b({INEXACT})(\s*[(,]| as )": (
        "Functions such as math.log10, math.exp and math.sin can differ in the last digit from those of another "
        "Python. Round the results before you compare them."
    ),
}

# `Command` of process.ts.
command: dict[str, Any] = {}
# The state of the module random before the script starts, if that module is preloaded.
random_state: object = None


def preload(names: list[str]) -> None:
    for name in names:
        try:
            __import__("mrjob.job" if name == "mrjob" else name)
        except Exception:
            continue  # The script's own import reports it, with its line.


def report(**fields: object) -> None:
    os.write(REPORTS, json.dumps(fields, ensure_ascii=False).encode(errors="replace") + b"\n")


def seed_random() -> None:
    """A preloaded module random has the state of the snapshot. One that is imported later asks the host for a seed."""
    global random_state
    if random := sys.modules.get("random"):
        if "seed" in command:
            # The offset avoids the small seeds that programs choose.
            random.seed(2**64 + command["seed"])
        random_state = random.getstate()
    if command.get("ignoresOwnSeed"):
        __import__("random").seed = lambda *_args, **_options: None


def report_random() -> None:
    """Tells the host if the script has used the module random, whose numbers need no system call."""
    if random_state and sys.modules["random"].getstate() != random_state:
        report(isRandom=True)


def fail(kind: str, message: str, places: list[tuple[str, int]], column: int | None = None) -> NoReturn:
    """`places` are the files and lines of a traceback. The last one in the user's code is marked."""
    starts = {script["name"]: script["firstLine"] for script in command["scripts"]}
    own = [(name, line) for path, line in places if (name := path.removeprefix("/job/")) in starts]
    callers = ", ".join(f"{name}:{line}" for name, line in own[-2:-5:-1])
    message = message[:MAX_MESSAGE] + (f" (called from {callers})" if callers else "")
    line = starts[own[-1][0]] + own[-1][1] - 1 if own else None
    report(failure={"kind": kind, "message": message, "line": line, "column": column})
    os._exit(1)


def stack(frame: FrameType | None) -> list[tuple[str, int]]:
    places = []
    while frame:
        places.append((frame.f_code.co_filename, frame.f_lineno or 1))
        frame = frame.f_back
    return places[::-1]


def refuse(message: str) -> NoReturn:
    """Ends the process. An exception would not do: the script could catch it, and go on to a wrong result."""
    fail("program", message, stack(sys._getframe()))


def refuse_call(call: str) -> NoReturn:
    """The host calls this from inside a system call that it does not have."""
    # The last frame is the host's line of code.
    places = stack(sys._getframe(1))[:-1]
    caller = command["script"]["name"]
    for path, _ in reversed(places):
        if path.startswith(STANDARD_LIBRARY):
            caller = "the module " + re.split(r"[/.]", path.removeprefix(STANDARD_LIBRARY))[0]
        elif not path.startswith("<"):
            break
    reason = "a task has only its input and its side files"
    fail("program", f"{caller} needs the system call “{call}”, which is not supported: {reason}", places)


def missing_module(name: str) -> str:
    if name.partition(".")[0] in sys.stdlib_module_names:
        return f"the module {name} is a part of the standard library that is not available here"
    return (
        f"the module {name} is not available: a job can import the standard library, mrjob and its own files. "
        f"If {name}.py is yours, add it to the program"
    )


def has_encoded_files() -> bool:
    """Returns true if the input or a side file is not plain UTF-8."""
    return bool(command.get("encodings") or command.get("encoding"))


def checks_built_ins() -> bool:
    """Returns false for a saved run that keeps the results of an earlier revision."""
    return command.get("revision", 0) >= 2


def fail_with(error: BaseException, places: list[tuple[str, int]]) -> NoReturn:
    trace = error.__traceback__
    while trace:
        places.append((trace.tb_frame.f_code.co_filename, trace.tb_lineno or 1))
        trace = trace.tb_next
    kind, message, column = "thrown", f"{type(error).__name__}: {error}".removesuffix(": "), None
    if isinstance(error, SyntaxError) and (error.filename or "").lower().endswith(".py"):
        kind, message, column = "program", f"{type(error).__name__}: {error.msg}", max(1, error.offset or 1)
        places = [(error.filename or "", error.lineno or 1)]
    if re.search(PYTHON_2, message):
        kind, message = "program", f"this looks like Python 2 ({message}). Only Python 3 runs here, so convert it first"
    elif isinstance(error, ImportError) and (error.name or "").startswith("mrjob"):
        name = ".".join(filter(None, [error.name, error.name_from]))
        kind, message = "program", f"{name} is not supported"
    elif "tzdata" in message or "ZoneInfoNotFound" in message:
        kind, message = "program", _gaps.ONLY_UTC
    elif isinstance(error, ModuleNotFoundError):
        kind, message = "program", missing_module(str(error.name))
    elif isinstance(error, FileNotFoundError):
        kind, message = "program", f"there is no side file “{error.filename}”: add it to the input"
    elif isinstance(error, UnicodeDecodeError) and error.encoding == "utf-8" and has_encoded_files():
        # The text of a failure can be part of a stored run's fingerprint.
        if command.get("revision"):
            message = f"{message}. {NOT_UTF_8}"
    elif checks_built_ins() and isinstance(error, UnicodeDecodeError) and error.encoding == "utf-8":
        message = f"{message}. {SIDE_FILE_NOT_UTF_8}"
    elif checks_built_ins() and re.search(TOO_LARGE, message):
        kind, message = "program", f"{message.removesuffix('.')}. {ONLY_32_BITS}"
    elif isinstance(error, MemoryError) and "Parser stack" not in message:
        kind = "memory"
    fail(kind, message, places, column)


def check(name: str, text: str) -> None:
    """Finds what would stop a script on any input, without running it."""
    if re.match(r"#!.*python2", text):
        fail("program", ASKS_FOR_PYTHON_2, [(name, 1)])
    for pattern, note in NOTES.items():
        if re.search(pattern, text):
            report(note=note)
    compile(text, name, "exec")
    tree: Any = compile(text, name, "exec", _ast.PyCF_ONLY_AST)
    for node in tree.body:
        modules = [alias.name for alias in node.names] if isinstance(node, _ast.Import) else []
        if isinstance(node, _ast.ImportFrom) and node.module:
            modules = [node.module]
        for package in (module.partition(".")[0] for module in modules):
            if not sys.modules.get(package) and not find_spec(package):
                fail_with(ModuleNotFoundError(f"No module named {package!r}", name=package), [(name, node.lineno)])


def flush_before_reads() -> None:
    """Lets the host see which input line gave which output, without a write for every line."""
    stdin: Any = sys.stdin
    read_into, first = stdin.buffer.raw.readinto, sys.stdout

    def flush_and_read(buffer: memoryview) -> int:
        try:
            (first if command["isMrjob"] else sys.stdout).flush()
        except (AttributeError, ValueError):
            pass  # The script has closed or replaced its output.
        return read_into(buffer)

    stdin.buffer.raw.readinto = flush_and_read


def run() -> None:
    script = command["script"]
    sys.argv = [script["name"], *script["args"]]
    sys.path.insert(0, os.getcwd())
    variables = command["params"] | command.get("environment", {})
    os.environ.update({name.replace(".", "_"): value for name, value in variables.items()})
    if "role" not in command:
        for one in command["scripts"]:
            check(one["name"], one["text"])
        if not command["isMrjob"]:
            return
    module = sys.modules["__main__"] = ModuleType("__main__")
    module.__file__ = os.path.abspath(script["name"])
    code = compile(script["text"], script["name"], "exec")
    if checks_built_ins():
        _gaps.widen_maxsize()
    if has_encoded_files():
        import _file_encodings

        _file_encodings.install(command["encodings"], command.get("encoding"))
    flush_before_reads()
    if command["isMrjob"]:
        from mrjob._task import run_module

        run_module(code, module)
    else:
        exec(code, vars(module))


def main(text: str) -> None:
    command.update(json.loads(text))
    signal.signal(signal.SIGXCPU, lambda _, frame: fail("fuel", "", stack(frame)))
    # Room for the report, if the script uses up the memory.
    reserve = bytes(2 << 20)
    seed_random()
    try:
        run()
    except BaseException as error:
        del reserve
        if not (isinstance(error, SystemExit) and error.code in (None, 0)):
            fail_with(error, [])
    report_random()


_gaps.fill(checks_built_ins, refuse)
