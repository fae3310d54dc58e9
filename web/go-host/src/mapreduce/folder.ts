// The files that all processes of a job share, with the behaviour of POSIX. Paths are absolute and have no dots in them. A failing
// operation throws a `HostError`. The folder also notes when a process reads a file that another one has only half written.

import { OPEN } from "../runtime/files.js";
import { HostError } from "../runtime/values.js";

/** The directory in which the course's script starts every process. */
export const WORKING_DIRECTORY = "/src/main/mr-tmp";
const DISK_BYTES = 256 * 1024 * 1024;

/** A file or a directory. It lives on without a name while it is open. */
export interface Entry {
  readonly inode: number;
  readonly isDirectory: boolean;
  bytes: Uint8Array;
  size: number;
  /** The virtual time of the last change. */
  changedAt: number;
  /** The largest size that it has had. */
  maxSize: number;
  /** The last opening for writing. */
  writer: OpenFile | null;
  /** Whether that writer has neither closed nor renamed the file yet. */
  isUnfinished: boolean;
}

/** An open file. */
export interface OpenFile {
  readonly entry: Entry;
  readonly path: string;
  /** The name of the process that has opened it. */
  readonly by: string;
  readonly at: number;
  readonly flags: number;
  position: number;
  /** The number of bytes written through this opening. */
  written: number;
}

/** A process has read to the end of a file that another process had open for writing. */
export interface PartialRead {
  readonly reader: OpenFile;
  readonly writer: OpenFile;
  readonly at: number;
  /** The size of the file then. */
  readonly size: number;
}

export function emptyEntry(inode: number, isDirectory: boolean, changedAt: number): Entry {
  return {
    inode,
    isDirectory,
    bytes: new Uint8Array(),
    size: 0,
    maxSize: 0,
    changedAt,
    writer: null,
    isUnfinished: false,
  };
}

/** Whether the bits of `OPEN` ask for writing. */
export const writes = (flags: number): boolean => (flags & (OPEN.write | OPEN.both)) !== 0;
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || "/";

export class Folder {
  readonly partialReads: PartialRead[] = [];
  readonly #entries = new Map<string, Entry>();
  readonly #clock: { readonly now: number };
  #inodes = 0;
  #allocated = 0;

  constructor(clock: { readonly now: number }) {
    this.#clock = clock;
    this.#entries.set("/", this.#newEntry(true));
    for (const path of ["/tmp", "/var", "/var/tmp", "/src", "/src/main", WORKING_DIRECTORY]) this.makeDirectory(path);
  }

  has(path: string): boolean {
    return this.#entries.has(path);
  }

  find(path: string): Entry {
    const entry = this.#entries.get(path);
    if (entry === undefined) throw new HostError("ENOENT");
    return entry;
  }

  /** Opens a file or directory for the process named `by`. `flags` are bits of `OPEN`. */
  open(path: string, flags: number, by: string): OpenFile {
    const creates = (flags & OPEN.create) !== 0;
    if (creates && (!this.has(path) || (flags & OPEN.exclusive) !== 0)) this.link(this.#newEntry(false), path);
    const entry = this.find(path);
    if (entry.isDirectory && writes(flags)) throw new HostError("EISDIR");
    if (!entry.isDirectory && (flags & OPEN.directory) !== 0) throw new HostError("ENOTDIR");
    if ((flags & OPEN.empty) !== 0) this.resize(entry, 0);
    const opening = { entry, path, by, at: this.#clock.now, flags, position: 0, written: 0 };
    if (writes(flags)) [entry.writer, entry.isUnfinished] = [opening, true];
    return opening;
  }

  close(opening: OpenFile): void {
    if (opening.entry.writer === opening) opening.entry.isUnfinished = false;
  }

  /** Reads at `position`, or at the opening's own position if that is null, and returns the number of bytes read. */
  read(opening: OpenFile, into: Uint8Array, position: number | null): number {
    const { entry } = opening;
    if (entry.isDirectory) throw new HostError("EISDIR");
    if ((opening.flags & OPEN.write) !== 0) throw new HostError("EBADF");
    const from = position ?? opening.position;
    const bytes = entry.bytes.subarray(from, Math.min(entry.size, from + into.length));
    into.set(bytes);
    if (position === null) opening.position += bytes.length;
    if (bytes.length < into.length && entry.isUnfinished && entry.writer && entry.writer.by !== opening.by)
      this.partialReads.push({ reader: opening, writer: entry.writer, at: this.#clock.now, size: entry.size });
    return bytes.length;
  }

  /** Writes at `position`, or at the opening's own position if that is null. In append mode it writes at the end. */
  write(opening: OpenFile, bytes: Uint8Array, position: number | null): void {
    const { entry, flags } = opening;
    if (!writes(flags)) throw new HostError("EBADF");
    const from = (flags & OPEN.append) !== 0 ? entry.size : (position ?? opening.position);
    this.resize(entry, Math.max(entry.size, from + bytes.length));
    entry.bytes.set(bytes, from);
    if (position === null) opening.position = from + bytes.length;
    opening.written += bytes.length;
  }

  /** Sets a file's size. New bytes are zero. */
  resize(entry: Entry, size: number): void {
    if (size > entry.bytes.length) {
      const more = 2 * size - entry.bytes.length;
      if (this.#allocated + more > DISK_BYTES) throw new HostError("ENOSPC");
      this.#allocated += more;
      const bytes = new Uint8Array(2 * size);
      bytes.set(entry.bytes);
      entry.bytes = bytes;
    }
    entry.bytes.fill(0, size, entry.size);
    entry.size = size;
    entry.maxSize = Math.max(entry.maxSize, size);
    entry.changedAt = this.#clock.now;
  }

  /** Gives an entry a name that is still free. */
  link(entry: Entry, path: string): void {
    if (this.has(path)) throw new HostError("EEXIST");
    if (!this.find(parentOf(path)).isDirectory) throw new HostError("ENOTDIR");
    this.#entries.set(path, entry);
  }

  makeDirectory(path: string): void {
    this.link(this.#newEntry(true), path);
  }

  /** The names in a directory, sorted. */
  list(directory: string): string[] {
    return [...this.#entries.keys()]
      .filter((path) => path !== "/" && parentOf(path) === directory)
      .map((path) => path.slice(path.lastIndexOf("/") + 1))
      .sort();
  }

  /** Removes a file, or with `isDirectory` an empty directory. */
  remove(path: string, isDirectory: boolean): void {
    if (this.find(path).isDirectory !== isDirectory) throw new HostError(isDirectory ? "ENOTDIR" : "EISDIR");
    if (isDirectory && this.list(path).length > 0) throw new HostError("ENOTEMPTY");
    this.#entries.delete(path);
  }

  /** Moves a file, or a directory with all that is in it, in one step. What had the new name is replaced. */
  rename(from: string, to: string): void {
    const entry = this.find(from);
    if (from === to) return;
    if (to.startsWith(`${from}/`)) throw new HostError("EINVAL");
    if (this.has(to)) this.remove(to, entry.isDirectory);
    this.link(entry, to);
    this.#entries.delete(from);
    entry.isUnfinished = false;
    if (!entry.isDirectory) return;
    for (const [path, inner] of [...this.#entries].filter(([path]) => path.startsWith(`${from}/`))) {
      this.#entries.delete(path);
      this.#entries.set(to + path.slice(from.length), inner);
    }
  }

  /** Writes a whole file on behalf of the simulation. */
  put(path: string, text: string): void {
    const opening = this.open(path, OPEN.write | OPEN.create | OPEN.empty, "");
    this.write(opening, new TextEncoder().encode(text), null);
    this.close(opening);
  }

  #newEntry(isDirectory: boolean): Entry {
    return emptyEntry(++this.#inodes, isDirectory, this.#clock.now);
  }
}
