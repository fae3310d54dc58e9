// The open files of one process, and the system calls that read and write them.

import { type FileSystem, MemoryFile, type Stream } from "../files.js";
import { type Calls, fail } from "./errors.js";
import { Folder, Link, type Node } from "./paths.js";

interface Descriptor {
  readonly node: Node;
  readonly appends?: boolean;
  /** The position in a file, or the index of a folder's next name. */
  at: number;
  /** The names that a folder had when its listing began. */
  names?: string[];
}

/** Moves bytes between a buffer and a file or a stream, and returns their number. */
type Move = (node: MemoryFile | Stream, at: number, buffer: Uint8Array) => number;

const MAX_DESCRIPTORS = 1024;

const F_DUPFD = 0;
const F_DUPFD_CLOEXEC = 1030;

const POLLIN = 1;
const POLLOUT = 4;
const POLLNVAL = 32;

// The sizes of C's structs, and the offsets of their fields, in bytes.
const IOVEC = { bytes: 8, base: 0, length: 4 };
const POLLFD = { bytes: 8, fd: 0, wanted: 4, ready: 6 };

export class Descriptors {
  readonly open = new Map<number, Descriptor>();

  constructor(streams: readonly Stream[]) {
    for (const node of streams) this.add({ node, at: 0 });
  }

  at(fd: number): Descriptor {
    return this.open.get(fd) ?? fail("EBADF");
  }

  /** Gives a descriptor the lowest free number, and returns that. */
  add(descriptor: Descriptor): number {
    let fd = 0;
    while (this.open.has(fd)) fd++;
    return this.put(fd, descriptor);
  }

  put(fd: number, descriptor: Descriptor): number {
    if (fd < 0) fail("EBADF");
    if (fd >= MAX_DESCRIPTORS) fail("EMFILE");
    this.open.set(fd, descriptor);
    return fd;
  }
}

export function descriptorCalls(memory: WebAssembly.Memory, descriptors: Descriptors, { charge }: FileSystem): Calls {
  // Each line of input costs a read and a write, so the views are kept until the memory grows, which empties them.
  let bytes = new Uint8Array(memory.buffer);
  let data = new DataView(memory.buffer);
  function view(): DataView {
    if (bytes.length === 0) {
      bytes = new Uint8Array(memory.buffer);
      data = new DataView(memory.buffer);
    }
    return data;
  }

  /** Makes a vectored read or write. It serves only the first buffer that has room, as a pipe may. */
  function transfer(move: Move, descriptor: Descriptor, vector: number, count: number, result: number): void {
    const { node } = descriptor;
    if (node instanceof Folder || node instanceof Link) fail("EISDIR");

    const words = view();
    let moved = 0;
    for (let i = 0; moved === 0 && i < count; i++) {
      const entry = vector + i * IOVEC.bytes;
      const base = words.getUint32(entry + IOVEC.base, true);
      const length = words.getUint32(entry + IOVEC.length, true);
      moved = move(node, descriptor.at, new Uint8Array(words.buffer, base, length));
    }

    descriptor.at += moved;
    words.setUint32(result, moved, true);
  }

  function transferAt(move: Move, fd: number, vector: number, count: number, offset: bigint, result: number): void {
    const { node } = descriptors.at(fd);
    if (!(node instanceof MemoryFile)) fail("ESPIPE");
    if (offset < 0) fail("EINVAL");
    transfer(move, { node, at: Number(offset) }, vector, count, result);
  }

  const readInto: Move = (node, at, buffer) => {
    const read =
      node instanceof MemoryFile ? node.bytes.subarray(at, at + buffer.length) : (node.read?.(buffer.length) ?? []);
    buffer.set(read);
    return read.length;
  };

  const writeFrom: Move = (node, at, buffer) => {
    // Only the growth of a file counts, because a database writes the same pages again and again.
    charge(node instanceof MemoryFile ? Math.max(0, at + buffer.length - node.length) : buffer.length);
    node.write?.(buffer, at);
    return buffer.length;
  };

  return {
    fd_read: (fd: number, vector: number, count: number, result: number) =>
      transfer(readInto, descriptors.at(fd), vector, count, result),
    fd_write(fd: number, vector: number, count: number, result: number) {
      const descriptor = descriptors.at(fd);
      if (descriptor.appends && descriptor.node instanceof MemoryFile) descriptor.at = descriptor.node.length;
      transfer(writeFrom, descriptor, vector, count, result);
    },
    fd_pread: transferAt.bind(null, readInto),
    fd_pwrite: transferAt.bind(null, writeFrom),
    fd_seek(fd: number, offset: bigint, whence: number, result: number) {
      const descriptor = descriptors.at(fd);
      const { node } = descriptor;
      if (!(node instanceof MemoryFile || node instanceof Folder)) fail("ESPIPE");
      // `whence` is `SEEK_SET`, `SEEK_CUR` or `SEEK_END`.
      const origin = [0, descriptor.at, node instanceof MemoryFile ? node.length : 0][whence] ?? fail("EINVAL");
      const at = origin + Number(offset);
      if (at < 0) fail("EINVAL");

      descriptor.at = at;
      view().setBigInt64(result, BigInt(at), true);
    },
    fd_close(fd: number) {
      if (!descriptors.open.delete(fd)) fail("EBADF");
    },
    // No read or write ever has to wait, so every open file is ready.
    __syscall_poll(entries: number, count: number) {
      let readyFiles = 0;
      for (let i = 0; i < count; i++) {
        const entry = entries + i * POLLFD.bytes;
        const isOpen = descriptors.open.has(view().getInt32(entry + POLLFD.fd, true));
        const ready = isOpen ? view().getUint16(entry + POLLFD.wanted, true) & (POLLIN | POLLOUT) : POLLNVAL;
        view().setUint16(entry + POLLFD.ready, ready, true);
        if (ready !== 0) readyFiles++;
      }
      return readyFiles;
    },
    __syscall_dup: (fd: number) => descriptors.add(descriptors.at(fd)),
    __syscall_dup3: (fd: number, copy: number) => descriptors.put(copy, descriptors.at(fd)),
    __syscall_fcntl64(fd: number, command: number) {
      const descriptor = descriptors.at(fd);
      return command === F_DUPFD || command === F_DUPFD_CLOEXEC ? descriptors.add(descriptor) : 0;
    },
    __syscall_ioctl: () => fail("ENOTTY"),
    fd_fdstat_get: () => fail("ENOTTY"),
    fd_sync() {},
    __syscall_fdatasync() {},
  };
}
