// The JavaScript globals that Go's standard library uses: Node's `fs`, `path` and `process`, and a time zone. They hold
// no state: each function acts on the process that calls it.

import { GoFunction, HostError, HostFunction, JsObject, MissingFeature, type Value } from "../runtime/values.js";
import { type Entry, OPEN, writes } from "./files.js";
import type { SystemCalls } from "./system-calls.js";
import { EPOCH } from "./time-zones.js";

export const USER_ID = 1000;

/** What these functions use of the process that calls them. */
export interface Caller {
  readonly system: SystemCalls;
  /** Text for the standard output or the standard error. */
  print(bytes: Uint8Array): void;
  /** Fills `bytes` with random bytes from the process's seeded generator. */
  fillRandom(bytes: Uint8Array): void;
  /** Performs a file operation, at once or later, and calls its callback. */
  request(operation: Operation): void;
  /** Returns the object by which the program gets an error. */
  errorValue(error: HostError): Value;
}

/** A file operation that a process has asked for. */
export interface Operation {
  /**
   * The name of the function of `fs`, except that an `open` is "open to read" or "open to write", and a write to a
   * device is "print".
   */
  readonly kind: string;
  /**
   * The file's name as the program has written it, and its absolute path; null if the operation names a descriptor or a
   * device.
   */
  readonly file: { readonly name: string; readonly path: string } | null;
  /** When the file was opened, if the operation names its descriptor. */
  readonly openedAt: number | null;
  readonly callback: GoFunction;
  /** Does it, and returns the arguments for the callback. */
  perform(): Value[];
}

type Call = (caller: Caller, values: readonly Value[]) => Value;
/** A function of `fs`. It gets Go's arguments without the callback, and returns the result, if there is one. */
type FileCall = (caller: Caller, values: readonly Value[]) => unknown;

/** Creates an object with these members that Go programs cannot change, so that all of them can share it. */
const frozenObject = (members: Readonly<Record<string, Value>>): JsObject => new JsObject(members, true);
const hostFunction = (call: Call): HostFunction => new HostFunction(call);
const returning = (value: Value): HostFunction => hostFunction(() => value);

const asNumber = (value: Value): number => (typeof value === "number" ? value : 0);

const status: FileCall = ({ system }, [file]) => statusOf(system.entry(file));
const truncate: FileCall = ({ system }, [file, size]) => system.files.resize(system.entry(file), asNumber(size));
const requireFile: FileCall = ({ system }, [file]) => void system.entry(file);

const FILE_CALLS: Readonly<Record<string, FileCall>> = {
  open: ({ system }, [name, flags]) => system.open(name, asNumber(flags)),
  close: ({ system }, [descriptor]) => system.close(descriptor),
  read: (caller, [descriptor, ...rest]) => read(caller, descriptor, ...span(rest)),
  write: (caller, [descriptor, ...rest]) => write(caller, descriptor, ...span(rest)),
  mkdir: ({ system }, [name]) => system.files.makeDirectory(system.path(name)),
  readdir: ({ system }, [name]) => system.files.list(system.path(name)),
  rename: ({ system }, [from, to]) => system.rename(from, to),
  link: ({ system }, [from, to]) => system.files.link(system.entry(from), system.path(to)),
  unlink: ({ system }, [name]) => system.unlink(name),
  rmdir: ({ system }, [name]) => system.files.remove(system.path(name), true),
  readlink: ({ system }, [name]) => {
    throw new HostError(system.files.has(system.path(name)) ? "EINVAL" : "ENOENT");
  },
  symlink: () => {
    throw new MissingFeature("symbolic links");
  },
  ...{ stat: status, lstat: status, fstat: status, truncate, ftruncate: truncate },
  ...{ fsync: requireFile, chmod: requireFile, fchmod: requireFile, utimes: requireFile },
  ...{ chown: requireFile, fchown: requireFile, lchown: requireFile },
};

function read(caller: Caller, descriptor: Value, into: Uint8Array, position: number | null): number {
  const { system } = caller;
  const device = system.device(descriptor);
  if (device === undefined) return system.files.read(system.openFileOf(descriptor), into, position);
  if (device === "random") caller.fillRandom(into);
  else if (device === "zero") into.fill(0);
  else return 0;
  return into.length;
}

function write(caller: Caller, descriptor: Value, bytes: Uint8Array, position: number | null): number {
  const { system } = caller;
  const device = system.device(descriptor);
  if (device === undefined) system.files.write(system.openFileOf(descriptor), bytes, position);
  else if (device === "output") caller.print(bytes);
  return bytes.length;
}

/**
 * Decodes the arguments of a read or write after the descriptor: the part of the buffer to use, and the position in the
 * file, if any.
 */
function span([buffer, offset, length, position]: readonly Value[]): [Uint8Array, number | null] {
  if (!(buffer instanceof Uint8Array)) throw new HostError("EINVAL");
  const part = buffer.subarray(asNumber(offset), asNumber(offset) + asNumber(length));
  return [part, typeof position === "number" ? position : null];
}

/** A file's status in the form of Node's `fs.Stats`. */
function statusOf({ inode, isDirectory, size, changedAt }: Entry): JsObject {
  const date = EPOCH + Math.floor(changedAt / 1000);
  return new JsObject({
    isDirectory: returning(isDirectory),
    mode: isDirectory ? 0o40_755 : 0o100_644,
    ...{ size, ino: inode, uid: USER_ID, gid: USER_ID, atimeMs: date, mtimeMs: date, ctimeMs: date },
    ...{ dev: 1, rdev: 0, nlink: 1, blksize: 4096, blocks: Math.ceil(size / 512) },
  });
}

/**
 * Wraps a function of `fs`, whose last argument is a Go callback for the error or the result, so that a call requests
 * an `Operation`.
 */
const fsFunction = (name: string, call: FileCall): HostFunction =>
  hostFunction((caller, values) => {
    const { system } = caller;
    const [file, flags] = values;
    const callback = values.at(-1);
    if (!(callback instanceof GoFunction)) throw new HostError("EINVAL");
    const perform = (): Value[] => {
      try {
        return [null, call(caller, values.slice(0, -1)) as Value];
      } catch (error) {
        if (!(error instanceof HostError)) throw error;
        return [caller.errorValue(error)];
      }
    };
    const isDevice = system.device(file) !== undefined;
    let kind = name;
    if (name === "open") kind = writes(asNumber(flags)) ? "open to write" : "open to read";
    if (name === "write" && isDevice) kind = "print";
    const named = typeof file === "string" && !isDevice ? { name: file, path: system.path(file) } : null;
    caller.request({ kind, file: named, openedAt: system.openedAt(file), callback, perform });
    return undefined;
  });

const FS = frozenObject({
  constants: frozenObject({
    O_WRONLY: OPEN.write,
    O_RDWR: OPEN.both,
    O_CREAT: OPEN.create,
    O_EXCL: OPEN.exclusive,
    O_TRUNC: OPEN.empty,
    O_APPEND: OPEN.append,
    O_DIRECTORY: OPEN.directory,
  }),
  ...Object.fromEntries(Object.entries(FILE_CALLS).map(([name, call]) => [name, fsFunction(name, call)])),
});

const PROCESS = {
  ...Object.fromEntries(["getuid", "getgid", "geteuid", "getegid"].map((name) => [name, returning(USER_ID)])),
  getgroups: hostFunction(() => []),
  ppid: 1,
  umask: returning(0o22),
  cwd: hostFunction(({ system }) => system.directory),
  chdir: hostFunction(({ system }, [name]) => void system.changeDirectory(name)),
};

/**
 * Creates the global object that the process with the number `pid` sees as `js.Global()`. Its time zone is always UTC.
 */
export const globalObject = (pid: number): JsObject =>
  new JsObject({
    fs: FS,
    process: frozenObject({ ...PROCESS, pid }),
    path: frozenObject({ resolve: hostFunction(({ system }, [name]) => system.path(name)) }),
    Object: OBJECT,
    Array: ARRAY,
    Uint8Array: BYTES,
    Date: DATE,
    crypto: CRYPTO,
    console: CONSOLE,
  });

/**
 * This and the next three are the constructors that Go calls as `new Object`, `new Array`, `new Uint8Array` and
 * `new Date`.
 */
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
