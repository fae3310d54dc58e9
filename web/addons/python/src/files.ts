// The files that Python sees. They are in memory, and last for one process. Numbers and layouts are those of Emscripten's C library.

export interface Stream {
  read?(most: number): Uint8Array;
  write?(bytes: Uint8Array): void;
}

export class MemoryFile {
  #buffer: Uint8Array;
  /** The first contents belong to the caller, so a write copies them. */
  isWritten = false;
  length: number;

  constructor(contents: Uint8Array = new Uint8Array()) {
    this.#buffer = contents;
    this.length = contents.length;
  }

  get bytes(): Uint8Array {
    return this.#buffer.subarray(0, this.length);
  }

  write(bytes: Uint8Array, at = this.length): void {
    const length = Math.max(this.length, at + bytes.length);
    if (!this.isWritten || length > this.#buffer.length) {
      const larger = new Uint8Array(2 * length);
      larger.set(this.bytes);
      [this.#buffer, this.isWritten] = [larger, true];
    }
    this.#buffer.set(bytes, at);
    this.length = length;
  }
}

interface Descriptor {
  /** A folder is the list of its names. */
  readonly node: MemoryFile | Stream | string[];
  at: number;
}

export const FOLDER = "/job";
const [EBADF, EINVAL, EMFILE, ENOENT, ENOTTY, ESPIPE] = [8, 28, 33, 44, 59, 70];
const [O_CREAT, O_TRUNC, O_APPEND] = [0o100, 0o1000, 0o2000];
const [S_IFIFO, S_IFDIR, S_IFREG] = [0o10000, 0o40000, 0o100000];
const [F_DUPFD, F_DUPFD_CLOEXEC] = [0, 1030];
const [STAT_BYTES, DIRENT_BYTES, MAX_NAME_BYTES, MAX_PATH_BYTES] = [96, 280, 255, 4096];
const MAX_DESCRIPTORS = 1024;
const DEVICES = ["/dev/stdin", "/dev/stdout", "/dev/stderr"];

export function resolve(path: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith("/") ? path : `${FOLDER}/${path}`).split("/"))
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  return `/${parts.join("/")}`;
}

export interface FileSystem {
  readonly files: Map<string, MemoryFile>;
  /** The first descriptors. */
  readonly streams: readonly Stream[];
  /** Called before a write takes memory. */
  charge(bytes: number): void;
  onMissing(path: string): void;
}

/** The `__syscall` functions return a negative error number, and the `fd` functions a positive one. */
export function fileCalls(memory: WebAssembly.Memory, { files, streams, charge, onMissing }: FileSystem): object {
  const open: (Descriptor | undefined)[] = streams.map((node) => ({ node, at: 0 }));
  const bytes = (at: number, length?: number) => new Uint8Array(memory.buffer, at, length);
  const view = () => new DataView(memory.buffer);
  const pathAt = (at: number) => {
    const text = bytes(at).subarray(0, MAX_PATH_BYTES);
    return resolve(new TextDecoder().decode(text.subarray(0, text.indexOf(0))));
  };

  function find(path: string): Descriptor["node"] | undefined {
    const node = path === "/dev/null" ? {} : (files.get(path) ?? streams[DEVICES.indexOf(path)]);
    if (node) return node;
    const prefix = path.replace(/\/?$/, "/");
    const inside = [...files.keys()].filter((name) => name.startsWith(prefix));
    const names = new Set(inside.flatMap((name) => name.slice(prefix.length).split("/", 1)));
    return names.size > 0 ? [...names] : undefined;
  }

  function add(descriptor: Descriptor | undefined): number {
    if (!descriptor) return -EBADF;
    const fd = open.includes(undefined) ? open.indexOf(undefined) : open.length;
    if (fd >= MAX_DESCRIPTORS) return -EMFILE;
    open[fd] = descriptor;
    return fd;
  }

  function stat(node: Descriptor["node"] | undefined, result: number): number {
    if (!node) return -ENOENT;
    const isFile = node instanceof MemoryFile;
    bytes(result, STAT_BYTES).fill(0);
    view().setUint32(result + 4, (isFile ? S_IFREG : Array.isArray(node) ? S_IFDIR : S_IFIFO) | 0o755, true);
    view().setUint32(result + 24, isFile ? node.length : 0, true);
    return 0;
  }

  function statPath(name: number, result: number): number {
    const node = find(pathAt(name));
    if (!node) onMissing(pathAt(name));
    return stat(node, result);
  }

  /** Makes a vectored read or write. It serves only the first buffer that has room, as a pipe may. */
  const transfer =
    (move: (node: MemoryFile | Stream, at: number, buffer: Uint8Array) => number) =>
    (fd: number, vector: number, count: number, result: number) => {
      const [descriptor, words] = [open[fd], view()];
      if (!descriptor || Array.isArray(descriptor.node)) return EBADF;
      let moved = 0;
      for (let entry = vector; moved === 0 && entry < vector + 8 * count; entry += 8)
        moved = move(
          descriptor.node,
          descriptor.at,
          bytes(words.getUint32(entry, true), words.getUint32(entry + 4, true)),
        );
      descriptor.at += moved;
      words.setUint32(result, moved, true);
      return 0;
    };

  return {
    __syscall_openat(_: number, name: number, flags: number) {
      const path = pathAt(name);
      if (files.has(path) ? flags & O_TRUNC : flags & O_CREAT && !find(path)) {
        charge(MAX_PATH_BYTES);
        files.set(path, new MemoryFile());
      }
      const node = find(path);
      if (!node) onMissing(path);
      return node ? add({ node, at: flags & O_APPEND && node instanceof MemoryFile ? node.length : 0 }) : -ENOENT;
    },
    fd_read: transfer((node, at, buffer) => {
      const read =
        node instanceof MemoryFile ? node.bytes.subarray(at, at + buffer.length) : (node.read?.(buffer.length) ?? []);
      buffer.set(read);
      return read.length;
    }),
    fd_write: transfer((node, at, buffer) => {
      charge(buffer.length + (node instanceof MemoryFile ? Math.max(0, at - node.length) : 0));
      node.write?.(buffer, at);
      return buffer.length;
    }),
    fd_seek(fd: number, offset: bigint, whence: number, result: number) {
      const descriptor = open[fd];
      if (!(descriptor?.node instanceof MemoryFile)) return ESPIPE;
      const at = ([0, descriptor.at, descriptor.node.length][whence] ?? 0) + Number(offset);
      if (at < 0) return EINVAL;
      descriptor.at = at;
      view().setBigInt64(result, BigInt(at), true);
      return 0;
    },
    fd_close(fd: number) {
      if (!open[fd]) return EBADF;
      open[fd] = undefined;
      return 0;
    },
    __syscall_getdents64(fd: number, result: number) {
      const descriptor = open[fd];
      if (!Array.isArray(descriptor?.node)) return -EBADF;
      const name = descriptor.node[descriptor.at++];
      if (name === undefined) return 0;
      bytes(result, DIRENT_BYTES).fill(0);
      view().setUint16(result + 16, DIRENT_BYTES, true);
      new TextEncoder().encodeInto(name, bytes(result + 19, MAX_NAME_BYTES));
      return DIRENT_BYTES;
    },
    __syscall_getcwd: (result: number, size: number) =>
      new TextEncoder().encodeInto(`${FOLDER}\0`, bytes(result, size)).written,
    __syscall_stat64: statPath,
    __syscall_lstat64: statPath,
    __syscall_fstat64: (fd: number, result: number) => stat(open[fd]?.node, result),
    __syscall_faccessat: (_: number, name: number) => (find(pathAt(name)) ? 0 : -ENOENT),
    __syscall_unlinkat: (_: number, name: number) => (files.delete(pathAt(name)) ? 0 : -ENOENT),
    __syscall_dup: (fd: number) => add(open[fd]),
    __syscall_fcntl64: (fd: number, command: number) =>
      command === F_DUPFD || command === F_DUPFD_CLOEXEC ? add(open[fd]) : open[fd] ? 0 : -EBADF,
    // A folder exists when it has a file.
    __syscall_mkdirat: () => 0,
    __syscall_readlinkat: () => -EINVAL,
    __syscall_ioctl: () => -ENOTTY,
    fd_fdstat_get: () => ENOTTY,
    fd_sync: () => 0,
  };
}
