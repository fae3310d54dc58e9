// Files in memory. A Raft has no use for files, but students write logs to them, and end the program if that fails.

import { HostError } from "./values.js";

export const OPEN = {
  write: 1,
  both: 2,
  create: 64,
  exclusive: 128,
  empty: 512,
  append: 1024,
  directory: 65_536,
} as const;

/** The most bytes that all files of a process may hold. Then the disk is full. */
const DISK_BYTES = 32 * 1024 * 1024;
const FIRST_FILE_DESCRIPTOR = 3;

interface File {
  bytes: Uint8Array;
  length: number;
  /** Whether a copy of the file uses the same bytes, so that they must not change. */
  isShared: boolean;
}

interface Opened {
  /** Null for a directory. */
  readonly file: File | null;
  readonly appends: boolean;
  position: number;
}

export interface Status {
  readonly isDirectory: boolean;
  readonly size: number;
}

/** The absolute path without dots in it. The working directory is the root. */
export function resolve(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return `/${parts.join("/")}`;
}

export class Files {
  readonly #files = new Map<string, File>();
  readonly #directories = new Set(["/", "/tmp"]);
  readonly #opened = new Map<number, Opened>();

  /** An independent copy. The bytes of each file are shared until one side writes to it. */
  copy(): Files {
    const copy = new Files();
    const copies = new Map<File, File>();
    // Copies a file only once, so that its path and its descriptors still lead to the same file in the copy.
    const copyOf = (file: File): File => {
      file.isShared = true;
      const known = copies.get(file) ?? { ...file };
      copies.set(file, known);
      return known;
    };
    for (const [path, file] of this.#files) copy.#files.set(path, copyOf(file));
    for (const path of this.#directories) copy.#directories.add(path);
    for (const [handle, opened] of this.#opened)
      copy.#opened.set(handle, { ...opened, file: opened.file && copyOf(opened.file) });
    return copy;
  }

  /** Opens a file or directory and returns its descriptor. `flags` are bits of `OPEN`. Parent directories need not exist. */
  open(name: string, flags: number): number {
    const path = resolve(name);
    const isDirectory = this.#directories.has(path);
    let file = this.#files.get(path) ?? null;
    if (file !== null && (flags & OPEN.create) !== 0 && (flags & OPEN.exclusive) !== 0) throw new HostError("EEXIST");
    if (isDirectory && (flags & (OPEN.write | OPEN.both)) !== 0) throw new HostError("EISDIR");
    if (file !== null && (flags & OPEN.directory) !== 0) throw new HostError("ENOTDIR");
    if (file === null && !isDirectory) {
      if ((flags & OPEN.create) === 0) throw new HostError("ENOENT");
      file = { bytes: new Uint8Array(), length: 0, isShared: false };
      this.#files.set(path, file);
    }
    if (file !== null && (flags & OPEN.empty) !== 0) resize(file, 0);
    let handle = FIRST_FILE_DESCRIPTOR;
    while (this.#opened.has(handle)) handle++;
    this.#opened.set(handle, { file, appends: (flags & OPEN.append) !== 0, position: 0 });
    return handle;
  }

  close(handle: number): void {
    if (!this.#opened.delete(handle)) throw new HostError("EBADF");
  }

  /**
   * Reads into `into` from the byte offset `position`, and returns the number of bytes read. With null it reads at the current offset, and
   * advances it.
   */
  read(handle: number, into: Uint8Array, position: number | null): number {
    const opened = this.#openedFile(handle);
    const from = position ?? opened.position;
    const bytes = opened.file.bytes.subarray(from, Math.min(opened.file.length, from + into.length));
    into.set(bytes);
    if (position === null) opened.position += bytes.length;
    return bytes.length;
  }

  /** Writes at the byte offset `position`, or at the current offset if that is null. In append mode it writes at the end. */
  write(handle: number, bytes: Uint8Array, position: number | null): void {
    const opened = this.#openedFile(handle);
    const { file } = opened;
    const from = opened.appends ? file.length : (position ?? opened.position);
    const end = from + bytes.length;
    let used = 0;
    for (const { length } of this.#files.values()) used += length;
    if (used + Math.max(0, end - file.length) > DISK_BYTES) throw new HostError("ENOSPC");
    resize(file, Math.max(file.length, end));
    file.bytes.set(bytes, from);
    if (position === null) opened.position = end;
  }

  /** Sets the length in bytes of a file, which is given by its path or its descriptor. */
  truncate(file: string | number, length: number): void {
    if (length > DISK_BYTES) throw new HostError("ENOSPC");
    const found = typeof file === "number" ? this.#openedFile(file).file : this.#files.get(resolve(file));
    if (found === undefined) throw new HostError("ENOENT");
    resize(found, length);
  }

  /** Returns the size and the kind of a file, which is given by its path or its descriptor, like `stat`. */
  status(file: string | number): Status {
    if (typeof file === "number") {
      // The standard streams are neither files nor directories; a size is all that is asked of them.
      if (file < FIRST_FILE_DESCRIPTOR) return { isDirectory: false, size: 0 };
      const opened = this.#opened.get(file);
      if (opened === undefined) throw new HostError("EBADF");
      return { isDirectory: opened.file === null, size: opened.file?.length ?? 0 };
    }
    const path = resolve(file);
    const found = this.#files.get(path);
    if (found === undefined && !this.#directories.has(path)) throw new HostError("ENOENT");
    return { isDirectory: found === undefined, size: found?.length ?? 0 };
  }

  makeDirectory(name: string): void {
    const path = resolve(name);
    if (this.#directories.has(path) || this.#files.has(path)) throw new HostError("EEXIST");
    this.#directories.add(path);
  }

  /** The names in a directory, sorted. */
  list(name: string): string[] {
    const directory = resolve(name);
    const start = directory === "/" ? "/" : `${directory}/`;
    return [...this.#files.keys(), ...this.#directories]
      .filter((path) => path.startsWith(start) && path !== start && !path.slice(start.length).includes("/"))
      .map((path) => path.slice(start.length))
      .sort();
  }

  /** Deletes a file or an empty directory. Throws a `HostError` if it is missing or not empty. */
  remove(name: string): void {
    const path = resolve(name);
    if (this.list(path).length > 0) throw new HostError("ENOTEMPTY");
    if (!this.#files.delete(path) && !this.#directories.delete(path)) throw new HostError("ENOENT");
  }

  /** Moves a file, or a directory with all that is in it. A file at the new path is replaced. Throws a `HostError` if `from` is missing. */
  rename(from: string, to: string): void {
    const [oldPath, newPath] = [resolve(from), resolve(to)];
    if (!this.#files.has(oldPath) && !this.#directories.has(oldPath)) throw new HostError("ENOENT");
    // Whether a path is the renamed one, or lies inside it.
    const isMoved = (path: string) => path === oldPath || path.startsWith(`${oldPath}/`);
    for (const [path, file] of [...this.#files].filter(([path]) => isMoved(path))) {
      this.#files.delete(path);
      this.#files.set(newPath + path.slice(oldPath.length), file);
    }
    for (const path of [...this.#directories].filter(isMoved)) {
      this.#directories.delete(path);
      this.#directories.add(newPath + path.slice(oldPath.length));
    }
  }

  /** The open file with this handle. Throws if the handle is unknown or is that of a directory. */
  #openedFile(handle: number): Opened & { readonly file: File } {
    const opened = this.#opened.get(handle);
    if (opened === undefined) throw new HostError("EBADF");
    if (opened.file === null) throw new HostError("EISDIR");
    return opened as Opened & { readonly file: File };
  }
}

/** Sets a file's length, and copies its bytes first if they are shared. The buffer doubles, so that small writes stay cheap. */
function resize(file: File, length: number): void {
  if (file.isShared || length > file.bytes.length) {
    const bytes = new Uint8Array(
      length > file.bytes.length ? Math.max(length, 2 * file.bytes.length) : file.bytes.length,
    );
    bytes.set(file.bytes.subarray(0, Math.min(length, file.length)));
    file.bytes = bytes;
    file.isShared = false;
  }
  if (length < file.length) file.bytes.fill(0, length, file.length);
  file.length = length;
}
