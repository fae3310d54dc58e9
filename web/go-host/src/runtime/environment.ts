// The JavaScript globals that Go's standard library uses: files, a process, a time zone. Everything is answered at once and in memory.

import { type Files, OPEN, resolve, type Status } from "./files.js";
import { GoFunction, HostError, HostFunction, JsObject, type Value } from "./values.js";

/** What the functions of this world use of the process that calls them. */
export interface Caller {
  readonly files: Files;
  /** Text for the standard output or the standard error. */
  print(bytes: Uint8Array): void;
  /** Fills `bytes` with random bytes from the process's seeded generator. */
  fillRandom(bytes: Uint8Array): void;
  /** Calls a function of the Go program with the arguments `values`, and returns its result. */
  callGo(called: GoFunction, values: readonly Value[]): Value;
}

type Call = (caller: Caller, values: readonly Value[]) => Value;

/** Creates an object with these members that Go programs cannot change, so that all of them can share it. */
const frozenObject = (members: Readonly<Record<string, Value>>): JsObject => new JsObject(members, true);
const hostFunction = (call: Call): HostFunction => new HostFunction(call);
const returning = (value: Value): HostFunction => hostFunction(() => value);

const asString = (value: Value): string => (typeof value === "string" ? value : "");
const asNumber = (value: Value): number => (typeof value === "number" ? value : 0);
/** Reads an argument from Go that identifies a file: a file descriptor if it is a number, else a path. */
const asPathOrDescriptor = (value: Value): string | number => (typeof value === "number" ? value : asString(value));

/**
 * Wraps `call` as a function of Node's `fs` module, whose last argument is a Go callback for the error or the result. The callback is
 * called before the function returns, so that the order of events is always the same.
 */
const fsFunction = (call: Call): HostFunction =>
  hostFunction((caller, values) => {
    const callback = values.at(-1);
    if (!(callback instanceof GoFunction)) throw new HostError("EINVAL");
    let answer: readonly Value[];
    try {
      answer = [null, call(caller, values.slice(0, -1))];
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      answer = [error.value];
    }
    caller.callGo(callback, answer);
    return undefined;
  });

/** Like `fsFunction`, for a function of `fs` whose callback gets no result. */
const fsProcedure = (act: (caller: Caller, values: readonly Value[]) => void): HostFunction =>
  fsFunction((caller, values) => {
    act(caller, values);
    return undefined;
  });

/**
 * Decodes the arguments of `fs.read` or `fs.write`. Returns the part of the buffer to use, and the file offset; null means the current
 * offset.
 */
function bufferAndPosition([, buffer, offset, length, position]: readonly Value[]): [Uint8Array, number | null] {
  if (!(buffer instanceof Uint8Array)) throw new HostError("EINVAL");
  const part = buffer.subarray(asNumber(offset), asNumber(offset) + asNumber(length));
  return [part, typeof position === "number" ? position : null];
}

const DIRECTORY = 0o40_755;
const FILE = 0o100_644;

/** A file's status in the form of Node's `fs.Stats`. */
const statusOf = ({ isDirectory, size }: Status): JsObject =>
  new JsObject({
    isDirectory: returning(isDirectory),
    mode: isDirectory ? DIRECTORY : FILE,
    size,
    ...Object.fromEntries(
      ["dev", "ino", "uid", "gid", "rdev", "blocks", "atimeMs", "mtimeMs", "ctimeMs"].map((name) => [name, 0]),
    ),
    nlink: 1,
    blksize: 4096,
  });

/** `fs.stat`, `fs.lstat` and `fs.fstat`: answers with the status of a file, given by path or descriptor. */
const status = fsFunction(({ files }, [file]) => statusOf(files.status(asPathOrDescriptor(file))));
const truncate = fsProcedure(({ files }, [file, length]) => files.truncate(asPathOrDescriptor(file), asNumber(length)));
const remove = fsProcedure(({ files }, [path]) => files.remove(asString(path)));
/** An `fs` function that succeeds without doing anything, for calls such as `fsync` and `chmod`. */
const doNothing = fsProcedure(() => {});
const notImplemented = fsFunction(() => {
  throw new HostError("ENOSYS");
});

/** The highest file descriptor of the standard streams: input, output and error. */
const LAST_STANDARD_STREAM = 2;

/** The flags of `open`, under the names by which Go reads them from `fs.constants`. */
export const OPEN_FLAGS = {
  O_WRONLY: OPEN.write,
  O_RDWR: OPEN.both,
  O_CREAT: OPEN.create,
  O_EXCL: OPEN.exclusive,
  O_TRUNC: OPEN.empty,
  O_APPEND: OPEN.append,
  O_DIRECTORY: OPEN.directory,
};

const fs = frozenObject({
  constants: frozenObject(OPEN_FLAGS),
  open: fsFunction(({ files }, [path, flags]) => files.open(asString(path), asNumber(flags))),
  close: fsProcedure(({ files }, [handle]) => files.close(asNumber(handle))),
  read: fsFunction(({ files }, values) =>
    asNumber(values[0]) <= LAST_STANDARD_STREAM ? 0 : files.read(asNumber(values[0]), ...bufferAndPosition(values)),
  ),
  write: fsFunction((caller, values) => {
    const [bytes, position] = bufferAndPosition(values);
    const handle = asNumber(values[0]);
    if (handle <= LAST_STANDARD_STREAM) caller.print(bytes);
    else caller.files.write(handle, bytes, position);
    return bytes.length;
  }),
  fstat: status,
  stat: status,
  lstat: status,
  ftruncate: truncate,
  truncate,
  unlink: remove,
  rmdir: remove,
  mkdir: fsProcedure(({ files }, [path]) => files.makeDirectory(asString(path))),
  readdir: fsFunction(({ files }, [path]) => files.list(asString(path))),
  rename: fsProcedure(({ files }, [from, to]) => files.rename(asString(from), asString(to))),
  ...Object.fromEntries(
    ["fsync", "chmod", "fchmod", "chown", "fchown", "lchown", "utimes"].map((name) => [name, doNothing]),
  ),
  ...Object.fromEntries(["link", "readlink", "symlink"].map((name) => [name, notImplemented])),
});

const process = frozenObject({
  ...Object.fromEntries(["getuid", "getgid", "geteuid", "getegid"].map((name) => [name, returning(-1)])),
  getgroups: hostFunction(() => []),
  pid: 1,
  ppid: 0,
  umask: returning(0o22),
  cwd: returning("/"),
  chdir: hostFunction(() => {
    throw new HostError("ENOSYS");
  }),
});

/** Creates the global object that Go sees as `js.Global()`. Its time zone is always UTC. */
export const globalObject = (): JsObject =>
  new JsObject({
    fs,
    process,
    path: frozenObject({ resolve: hostFunction((_, [path]) => resolve(asString(path))) }),
    Object: OBJECT,
    Array: ARRAY,
    Uint8Array: BYTES,
    Date: DATE,
    crypto: CRYPTO,
    console: CONSOLE,
  });

/** This and the next three are the constructors that Go calls as `new Object`, `new Array`, `new Uint8Array` and `new Date`. */
const OBJECT = hostFunction(() => new JsObject());
const ARRAY = hostFunction(() => []);
const BYTES = hostFunction((_, [length]) => new Uint8Array(asNumber(length)));
const DATE = hostFunction(() => frozenObject({ getTimezoneOffset: returning(0) }));
const CRYPTO = frozenObject({
  getRandomValues: hostFunction((caller, [bytes]) => {
    if (bytes instanceof Uint8Array) caller.fillRandom(bytes);
    return bytes;
  }),
});
const CONSOLE = frozenObject({
  error: hostFunction((caller, values) => {
    caller.print(new TextEncoder().encode(`${values.map(String).join(" ")}\n`));
    return undefined;
  }),
});

/** Creates the host object of Go's `syscall/js`. Go uses it to wrap its functions and to read the pending event. */
export const goObject = (): JsObject =>
  new JsObject({ _makeFuncWrapper: hostFunction((_, [id]) => new GoFunction(asNumber(id))), _pendingEvent: null });
