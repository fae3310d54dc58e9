// The files of a simulated computer, in memory and with the behaviour of POSIX. Paths are absolute and have no dots in
// them. A failing operation throws a `HostError`. The files also note when a process reads a file that another one has
// only half written.

import { HostError, MissingFeature } from "../runtime/values.js";

/** The bits of the flags with which a file is opened. */
export const OPEN = {
  write: 1,
  both: 2,
  create: 64,
  exclusive: 128,
  empty: 512,
  append: 1024,
  directory: 65_536,
} as const;

export interface Disk {
  /** The most bytes that all files may hold. */
  readonly bytes: number;
  /** The directories that exist at the start, besides the root. */
  readonly directories: readonly string[];
  /** Whether a file can be made only in a directory that exists. */
  readonly needsParents: boolean;
}

/**
 * A Raft has no use for files, but students write logs into directories of their own computers, and end the program if
 * that fails.
 */
export const DISK_FOR_LOGS: Disk = { bytes: 32 * 1024 * 1024, directories: ["/tmp"], needsParents: false };

interface Clock {
  readonly now: number;
}

/** A file or a directory. It lives on without a name while it is open. */
export interface Entry {
  readonly inode: number;
  readonly isDirectory: boolean;
  bytes: Uint8Array;
  /** Whether a copy of the file uses the same bytes, so that they must not change. */
  isShared: boolean;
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

export function newEntry(inode: number, isDirectory: boolean, changedAt: number): Entry {
  return {
    inode,
    isDirectory,
    bytes: new Uint8Array(),
    isShared: false,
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

/** Returns the absolute path without dots in it. A relative path starts at the root. */
export function resolve(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return `/${parts.join("/")}`;
}

export class Files {
  readonly partialReads: PartialRead[] = [];
  readonly #entries = new Map<string, Entry>();
  readonly #disk: Disk;
  readonly #clock: Clock;
  #inodes = 0;

  constructor(disk = DISK_FOR_LOGS, clock: Clock = { now: 0 }) {
    this.#disk = disk;
    this.#clock = clock;
    this.#entries.set("/", this.#newEntry(true));
    for (const path of disk.directories) this.makeDirectory(path);
  }

  /**
   * Returns an independent copy. The bytes of each file are shared until one side changes them. `copyOf` copies an
   * entry only once, so that its paths and its descriptors still lead to the same file.
   */
  copy(): { files: Files; copyOf: (entry: Entry) => Entry } {
    const files = new Files({ ...this.#disk, directories: [] }, this.#clock);
    const copies = new Map<Entry, Entry>();
    const copyOf = (entry: Entry): Entry => {
      entry.isShared = true;
      const known = copies.get(entry) ?? { ...entry, writer: null };
      copies.set(entry, known);
      return known;
    };
    for (const [path, entry] of this.#entries) files.#entries.set(path, copyOf(entry));
    files.#inodes = this.#inodes;
    return { files, copyOf };
  }

  /** Returns the text of each file, by its path. */
  texts(): Record<string, string> {
    const files = [...this.#entries].filter(([, { isDirectory }]) => !isDirectory);
    const decoder = new TextDecoder();
    return Object.fromEntries(files.map(([path, { bytes, size }]) => [path, decoder.decode(bytes.subarray(0, size))]));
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
    const openFile = { entry, path, by, at: this.#clock.now, flags, position: 0, written: 0 };
    if (writes(flags)) {
      entry.writer = openFile;
      entry.isUnfinished = true;
    }
    return openFile;
  }

  close(openFile: OpenFile): void {
    if (openFile.entry.writer === openFile) openFile.entry.isUnfinished = false;
  }

  /** Reads at `position`, or at the opening's own position if that is null, and returns the number of bytes read. */
  read(openFile: OpenFile, into: Uint8Array, position: number | null): number {
    const { entry } = openFile;
    if (entry.isDirectory) throw new HostError("EISDIR");
    if ((openFile.flags & OPEN.write) !== 0) throw new HostError("EBADF");
    const from = position ?? openFile.position;
    const bytes = entry.bytes.subarray(from, Math.min(entry.size, from + into.length));
    into.set(bytes);
    if (position === null) openFile.position += bytes.length;
    if (bytes.length < into.length && entry.isUnfinished && entry.writer && entry.writer.by !== openFile.by)
      this.partialReads.push({ reader: openFile, writer: entry.writer, at: this.#clock.now, size: entry.size });
    return bytes.length;
  }

  /** Writes at `position`, or at the opening's own position if that is null. In append mode it writes at the end. */
  write(openFile: OpenFile, bytes: Uint8Array, position: number | null): void {
    const { entry, flags } = openFile;
    if (!writes(flags)) throw new HostError("EBADF");
    const from = (flags & OPEN.append) !== 0 ? entry.size : (position ?? openFile.position);
    this.resize(entry, Math.max(entry.size, from + bytes.length));
    entry.bytes.set(bytes, from);
    if (position === null) openFile.position = from + bytes.length;
    openFile.written += bytes.length;
  }

  /** Sets a file's size. New bytes are zero. The buffer doubles, so that small writes stay cheap. */
  resize(entry: Entry, size: number): void {
    if (size > entry.size) {
      let others = 0;
      for (const other of this.#entries.values()) if (other !== entry) others += other.size;
      if (others + size > this.#disk.bytes)
        throw new MissingFeature(`more than ${this.#disk.bytes / 2 ** 20} MiB of files`, "ENOSPC");
    }
    if (entry.isShared || size > entry.bytes.length) {
      const { length } = entry.bytes;
      const bytes = new Uint8Array(size > length ? Math.max(size, 2 * length) : length);
      bytes.set(entry.bytes.subarray(0, entry.size));
      entry.bytes = bytes;
      entry.isShared = false;
    }
    entry.bytes.fill(0, size, entry.size);
    entry.size = size;
    entry.maxSize = Math.max(entry.maxSize, size);
    entry.changedAt = this.#clock.now;
  }

  /** Gives an entry a name that is still free. */
  link(entry: Entry, path: string): void {
    if (this.has(path)) throw new HostError("EEXIST");
    if (this.#disk.needsParents && !this.find(parentOf(path)).isDirectory) throw new HostError("ENOTDIR");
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
    const openFile = this.open(path, OPEN.write | OPEN.create | OPEN.empty, "");
    this.write(openFile, new TextEncoder().encode(text), null);
    this.close(openFile);
  }

  #newEntry(isDirectory: boolean): Entry {
    return newEntry(++this.#inodes, isDirectory, this.#clock.now);
  }
}
