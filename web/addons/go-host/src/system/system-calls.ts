// What one process sees of its computer: its number, its working directory and its open files. Go's standard library
// reaches them through Node's `fs` and `process`, which `globals.ts` imitates.

import { HostError, type Value } from "../runtime/values.js";
import { type Entry, Files, newEntry, OPEN, type OpenFile, resolve, writes } from "./files.js";
import { zoneFile } from "./time-zones.js";

/** The highest file descriptor of the standard streams: input, output and error. */
const LAST_STANDARD_STREAM = 2;

/**
 * A device reads as empty, as zeros or as random bytes. What is written to "output" is printed, and the others drop it.
 */
type Device = "null" | "zero" | "random" | "output";

const DEVICES: ReadonlyMap<string, Device> = new Map([
  ...["null", "stdin"].map((name) => [`/dev/${name}`, "null"] as const),
  ...["stdout", "stderr", "tty"].map((name) => [`/dev/${name}`, "output"] as const),
  ...["random", "urandom"].map((name) => [`/dev/${name}`, "random"] as const),
  ["/dev/zero", "zero"],
]);

/** Who a process is. */
export interface Identity {
  /** The name by which the files remember their readers and writers. */
  readonly name: string;
  readonly pid: number;
  /** The working directory at its start. */
  readonly directory: string;
  /** Receives a line for a trace. */
  note?(text: string): void;
}

/** Writes a path as it is seen from `directory`. */
export const shortPath = (path: string, directory: string): string =>
  path.replace(`${directory}/`, "").replace(`${resolve(`${directory}/..`)}/`, "../");

/** A failing call throws a `HostError`. */
export class SystemCalls {
  readonly files: Files;
  readonly identity: Identity;
  readonly #openFiles = new Map<number, OpenFile | Device>();
  #lastDescriptor = LAST_STANDARD_STREAM;
  #directory: string;

  /** By default the process has a computer of its own. */
  constructor(files = new Files(), identity: Identity = { name: "", pid: 1, directory: "/" }) {
    this.files = files;
    this.identity = identity;
    this.#directory = identity.directory;
  }

  /** Returns an independent copy, with a copy of all files. */
  copy(): SystemCalls {
    const { files, copyOf } = this.files.copy();
    const copy = new SystemCalls(files, this.identity);
    for (const [descriptor, openFile] of this.#openFiles)
      copy.#openFiles.set(descriptor, isDevice(openFile) ? openFile : { ...openFile, entry: copyOf(openFile.entry) });
    copy.#lastDescriptor = this.#lastDescriptor;
    copy.#directory = this.#directory;
    return copy;
  }

  get directory(): string {
    return this.#directory;
  }

  changeDirectory(name: Value): void {
    if (!this.entry(name).isDirectory) throw new HostError("ENOTDIR");
    this.#directory = this.path(name);
  }

  /** Returns the absolute path of a name. */
  path(name: Value): string {
    const path = String(name);
    return resolve(path.startsWith("/") ? path : `${this.#directory}/${path}`);
  }

  /** Returns the device that a name or a descriptor stands for; undefined for a file. */
  device(file: Value): Device | undefined {
    if (typeof file !== "number") return DEVICES.get(this.path(file));
    const openFile = file <= LAST_STANDARD_STREAM ? "output" : this.#openFiles.get(file);
    return isDevice(openFile) ? openFile : undefined;
  }

  /** Returns the file that a name or a descriptor stands for. A device looks like an empty file. */
  entry(file: Value): Entry {
    if (this.device(file)) return newEntry(0, false, 0);
    return typeof file === "number" ? this.openFileOf(file).entry : this.files.find(this.path(file));
  }

  openFileOf(descriptor: Value): OpenFile {
    const openFile = this.#openFiles.get(Number(descriptor));
    if (openFile === undefined || isDevice(openFile)) throw new HostError("EBADF");
    return openFile;
  }

  /** Returns when a descriptor's file was opened; null for anything else. */
  openedAt(file: Value): number | null {
    const openFile = typeof file === "number" ? this.#openFiles.get(file) : undefined;
    return openFile === undefined || isDevice(openFile) ? null : openFile.at;
  }

  /** Returns a new descriptor. `flags` are bits of `OPEN`. */
  open(name: Value, flags: number): number {
    const openFile = this.device(name) ?? this.#openZone(this.path(name)) ?? this.#openFile(this.path(name), flags);
    this.#openFiles.set(++this.#lastDescriptor, openFile);
    return this.#lastDescriptor;
  }

  close(descriptor: Value): void {
    const openFile = this.device(descriptor) ? null : this.openFileOf(descriptor);
    this.#openFiles.delete(Number(descriptor));
    if (openFile === null) return;
    this.files.close(openFile);
    if (openFile.written > 0)
      this.identity.note?.(`has written ${openFile.written} bytes to ${this.#short(openFile.path)}`);
  }

  unlink(name: Value): void {
    this.files.remove(this.path(name), false);
    this.identity.note?.(`removes ${this.#short(this.path(name))}`);
  }

  rename(oldName: Value, newName: Value): void {
    const from = this.path(oldName);
    const to = this.path(newName);
    const replaces = from !== to && this.files.has(to);
    this.files.rename(from, to);
    this.identity.note?.(
      `renames ${this.#short(from)} to ${this.#short(to)}${replaces ? ", which replaces an older one" : ""}`,
    );
  }

  #openFile(path: string, flags: number): OpenFile {
    const { files, identity } = this;
    const existed = files.has(path);
    const name = this.#short(path);
    if (!existed && (flags & OPEN.create) === 0) identity.note?.(`does not find ${name}`);
    const openFile = files.open(path, flags, identity.name);
    if (!existed) identity.note?.(`creates ${name}`);
    else if ((flags & OPEN.empty) !== 0) identity.note?.(`empties ${name}, to write it again`);
    else if (writes(flags)) identity.note?.(`opens ${name} to write to it`);
    else if (!openFile.entry.isDirectory) identity.note?.(`reads ${name} (${openFile.entry.size} bytes)`);
    return openFile;
  }

  #openZone(path: string): OpenFile | undefined {
    const bytes = zoneFile(path);
    if (bytes === null) return undefined;
    const entry = { ...newEntry(0, false, 0), bytes, size: bytes.length };
    return { entry, path, by: this.identity.name, at: 0, flags: 0, position: 0, written: 0 };
  }

  #short(path: string): string {
    return shortPath(path, this.identity.directory);
  }
}

const isDevice = (openFile: OpenFile | Device | undefined): openFile is Device => typeof openFile === "string";
