// All that differs between the current runtime and the frozen one, which replays the stored runs of release 1.1.

import type { FileSystem } from "./files.js";
import { fileCalls as frozenFileCalls } from "./frozen/file-calls.js";
import { utf8 } from "./system/encodings.js";
import { fileCalls } from "./system/file-calls.js";

export interface Runtime {
  /** The files that every process has beside the standard library, by their paths. */
  readonly files: readonly (readonly [string, Uint8Array])[];
  /** How much of the standard library's archive it sees, if not all. */
  readonly archiveBytes?: number;
  readonly fileCalls: (memory: WebAssembly.Memory, system: FileSystem) => object;
  /** Whether its module has the guards of stack/guards.ts. */
  readonly hasGuards: boolean;
  /** Returns the code that reports at which line a process has made a call that it cannot have. */
  readonly refusalOf?: (call: string) => string;
}

/** UTC in the format TZif (RFC 8536): no transitions, one type of local time, and its name of four bytes. */
const UTC = utf8(`TZif${"\0".repeat(32)}\0\0\0\x01\0\0\0\x04${"\0".repeat(6)}UTC\0`);

const filesOf = (modules: Record<string, string>): Runtime["files"] =>
  Object.entries(modules).map(([path, text]) => [path.slice(path.indexOf("/lib/")), utf8(text)]);

export const CURRENT: Runtime = {
  files: [
    ["/usr/share/zoneinfo/UTC", UTC],
    ["/usr/share/zoneinfo/Etc/UTC", UTC],
  ],
  fileCalls,
  hasGuards: true,
  refusalOf: (call) => `__import__("_splitbrain").refuse_call("${call}")`,
};

export const FROZEN: Runtime = {
  files: filesOf(import.meta.glob<string>("./frozen/lib/**/*.py", { query: "?raw", import: "default", eager: true })),
  // Pyodide's own archive ends here. The bytecode after it would shift the addresses of a program's objects.
  archiveBytes: 2_545_550,
  fileCalls: frozenFileCalls,
  hasGuards: false,
};
