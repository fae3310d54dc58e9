// What one process of a job sees of its computer: Node's `fs`, `path` and `process`, which Go's standard library calls. A file operation
// is answered later, through its callback, so other processes run between two operations.

import { OPEN_FLAGS } from "../runtime/environment.js";
import { OPEN, resolve } from "../runtime/files.js";
import { GoFunction, HostError, HostFunction, JsObject, type Value } from "../runtime/values.js";
import { type Entry, emptyEntry, type Folder, type OpenFile, writes } from "./folder.js";

export const USER_ID = 1000;
/** The date at virtual time 0 as the processes see it, in milliseconds since 1970. */
const EPOCH = Date.UTC(2026, 0, 1);
/** The highest file descriptor of the standard streams: input, output and error. */
const LAST_STANDARD_STREAM = 2;

/** A file operation that a process has asked for. */
export interface Operation {
  /** The name of the function of `fs`, except that an `open` is "open to read" or "open to write", and output is "print". */
  readonly kind: string;
  /** The file's name as the program has written it, and its absolute path; null if the operation names a descriptor. */
  readonly file: { readonly name: string; readonly path: string } | null;
  readonly callback: GoFunction;
  /** Does it, and returns the arguments for the callback. */
  perform(): Value[];
}

/** The process on whose behalf the calls are made. */
export interface Owner {
  readonly name: string;
  readonly pid: number;
  /** The working directory at its start. */
  readonly directory: string;
  print(bytes: Uint8Array): void;
  /** Receives an operation, to perform it later. */
  request(operation: Operation): void;
  /** Receives a line for the trace. */
  note(text: string): void;
}

/** Writes a path as it is seen from `directory`. */
export const shortPath = (path: string, directory: string): string =>
  path.replace(`${directory}/`, "").replace(`${resolve(`${directory}/..`)}/`, "../");

const returning = (value: Value): HostFunction => new HostFunction(() => value);

export class SystemCalls {
  readonly #folder: Folder;
  readonly #owner: Owner;
  readonly #openings = new Map<number, OpenFile>();
  #lastDescriptor = LAST_STANDARD_STREAM;
  #directory: string;

  constructor(folder: Folder, owner: Owner) {
    this.#folder = folder;
    this.#owner = owner;
    this.#directory = owner.directory;
  }

  /** The members of the global object that replace those of a process on its own. */
  globals(): Record<string, JsObject> {
    const functions = Object.entries(this.#fileFunctions()).map(([name, action]) => [
      name,
      this.#deferred(name, action),
    ]);
    const constants = new JsObject(OPEN_FLAGS);
    return {
      fs: new JsObject({ constants, ...Object.fromEntries(functions) }),
      path: new JsObject({ resolve: new HostFunction((_, [path]) => this.#path(path)) }),
      process: new JsObject({
        ...Object.fromEntries(["getuid", "getgid", "geteuid", "getegid"].map((name) => [name, returning(USER_ID)])),
        getgroups: new HostFunction(() => []),
        pid: this.#owner.pid,
        ppid: 1,
        umask: returning(0o22),
        cwd: new HostFunction(() => this.#directory),
        chdir: new HostFunction((_, [path]) => {
          if (!this.#folder.find(this.#path(path)).isDirectory) throw new HostError("ENOTDIR");
          this.#directory = this.#path(path);
          return undefined;
        }),
      }),
    };
  }

  /** The functions of `fs`. Each gets Go's arguments without the callback, and returns the result, if there is one. */
  #fileFunctions(): Record<string, (...values: Value[]) => unknown> {
    const folder = this.#folder;
    const status = (file: Value) => statusOf(this.#entry(file));
    const truncate = (file: Value, size: Value) => folder.resize(this.#entry(file), Number(size));
    const onlyFind = (file: Value) => void this.#entry(file);
    const missing = () => {
      throw new HostError("ENOSYS");
    };
    return {
      open: (path, flags) => this.#open(this.#path(path), Number(flags)),
      close: (descriptor) => this.#close(descriptor),
      read: (descriptor, ...rest) => (isStream(descriptor) ? 0 : folder.read(this.#opening(descriptor), ...span(rest))),
      write: (descriptor, ...rest) => this.#write(descriptor, ...span(rest)),
      mkdir: (path) => folder.makeDirectory(this.#path(path)),
      readdir: (path) => folder.list(this.#path(path)),
      rename: (from, to) => this.#rename(this.#path(from), this.#path(to)),
      link: (from, to) => folder.link(this.#entry(from), this.#path(to)),
      unlink: (path) => {
        folder.remove(this.#path(path), false);
        this.#owner.note(`removes ${this.#short(this.#path(path))}`);
      },
      rmdir: (path) => folder.remove(this.#path(path), true),
      ...{ stat: status, lstat: status, fstat: status, truncate, ftruncate: truncate },
      ...{ fsync: onlyFind, chmod: onlyFind, fchmod: onlyFind, utimes: onlyFind },
      ...{ chown: onlyFind, fchown: onlyFind, lchown: onlyFind, readlink: missing, symlink: missing },
    };
  }

  /** Wraps a function of `fs`, so that a call only hands an `Operation` to the owner. */
  #deferred(name: string, action: (...values: Value[]) => unknown): HostFunction {
    return new HostFunction((_, values) => {
      const [file, flags] = values;
      const callback = values.at(-1);
      if (!(callback instanceof GoFunction)) throw new HostError("EINVAL");
      const perform = (): Value[] => {
        try {
          return [null, action(...values.slice(0, -1)) as Value];
        } catch (error) {
          if (!(error instanceof HostError)) throw error;
          return [error.value];
        }
      };
      let kind = name;
      if (name === "open") kind = writes(Number(flags)) ? "open to write" : "open to read";
      if (name === "write" && isStream(file)) kind = "print";
      const named = typeof file === "string" ? { name: file, path: this.#path(file) } : null;
      this.#owner.request({ kind, file: named, callback, perform });
      return undefined;
    });
  }

  #open(path: string, flags: number): number {
    const existed = this.#folder.has(path);
    const name = this.#short(path);
    if (!existed && (flags & OPEN.create) === 0) this.#owner.note(`does not find ${name}`);
    const opening = this.#folder.open(path, flags, this.#owner.name);
    if (!existed) this.#owner.note(`creates ${name}`);
    else if ((flags & OPEN.empty) !== 0) this.#owner.note(`empties ${name}, to write it again`);
    else if (writes(flags)) this.#owner.note(`opens ${name} to write to it`);
    else if (!opening.entry.isDirectory) this.#owner.note(`reads ${name} (${opening.entry.size} bytes)`);
    this.#openings.set(++this.#lastDescriptor, opening);
    return this.#lastDescriptor;
  }

  #close(descriptor: Value): void {
    if (isStream(descriptor)) return;
    const opening = this.#opening(descriptor);
    this.#folder.close(opening);
    this.#openings.delete(Number(descriptor));
    if (opening.written > 0) this.#owner.note(`has written ${opening.written} bytes to ${this.#short(opening.path)}`);
  }

  #write(descriptor: Value, bytes: Uint8Array, position: number | null): number {
    if (isStream(descriptor)) this.#owner.print(bytes);
    else this.#folder.write(this.#opening(descriptor), bytes, position);
    return bytes.length;
  }

  #rename(from: string, to: string): void {
    const replaces = from !== to && this.#folder.has(to);
    this.#folder.rename(from, to);
    this.#owner.note(
      `renames ${this.#short(from)} to ${this.#short(to)}${replaces ? ", which replaces an older one" : ""}`,
    );
  }

  #short(path: string): string {
    return shortPath(path, this.#owner.directory);
  }

  #path(name: Value): string {
    const path = String(name);
    return resolve(path.startsWith("/") ? path : `${this.#directory}/${path}`);
  }

  #opening(descriptor: Value): OpenFile {
    const opening = this.#openings.get(Number(descriptor));
    if (opening === undefined) throw new HostError("EBADF");
    return opening;
  }

  /** The file that a path or a descriptor stands for. */
  #entry(file: Value): Entry {
    if (isStream(file)) return emptyEntry(0, false, 0);
    return typeof file === "number" ? this.#opening(file).entry : this.#folder.find(this.#path(file));
  }
}

const isStream = (file: Value): boolean => typeof file === "number" && file <= LAST_STANDARD_STREAM;

/** Decodes the arguments of a read or write after the descriptor: the part of the buffer to use, and the position in the file, if any. */
function span([buffer, offset, length, position]: readonly Value[]): [Uint8Array, number | null] {
  if (!(buffer instanceof Uint8Array)) throw new HostError("EINVAL");
  const part = buffer.subarray(Number(offset), Number(offset) + Number(length));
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
