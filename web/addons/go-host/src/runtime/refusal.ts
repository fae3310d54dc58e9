// Recognises files that are not suitable programs, and says what to do instead.

import { binaryFormatOf } from "@splitbrain/shared/signatures.js";

/** The file cannot be used. The message says in plain sentences what is wrong and what to do. */
export class UnsuitableProgram extends Error {}

/** Returns the command that builds a lab's folder as `program`, for a POSIX shell and for PowerShell. */
export const buildCommands = (program: string): { posix: string; powerShell: string } => ({
  posix: `GOOS=js GOARCH=wasm go test -c -o ${program}`,
  powerShell: `$env:GOOS="js"; $env:GOARCH="wasm"; go test -c -o ${program}`,
});

const { posix, powerShell } = buildCommands("raft.wasm");
/** Both forms of that command in quotes, for a sentence. */
export const BUILD = `“${posix}” (in PowerShell: “${powerShell}”)`;
const BUILD_IT = `Build it with ${BUILD} in the directory of your Raft`;

const WASM = [0x00, 0x61, 0x73, 0x6d];

const EXECUTABLE = `an executable for this computer, and the browser needs one for WebAssembly. ${BUILD_IT}: the two settings in front make the difference.`;

/** The first bytes of files that people may drop here by mistake. */
const KINDS: readonly (readonly [readonly number[], string])[] = [
  [[0x7f, 0x45, 0x4c, 0x46], EXECUTABLE],
  [[0x4d, 0x5a], EXECUTABLE],
  [[0xcf, 0xfa, 0xed, 0xfe], EXECUTABLE],
  [[0xce, 0xfa, 0xed, 0xfe], EXECUTABLE],
  [[0xca, 0xfe, 0xba, 0xbe], EXECUTABLE],
  [
    [0x21, 0x3c, 0x61, 0x72, 0x63, 0x68, 0x3e],
    `a compiled Go package, which cannot run alone. “go build” makes that of a package that is not “main”. ${BUILD_IT}.`,
  ],
];

const ARCHIVES = ["zip", "tar", "gzip", "zstd", "xz", "bzip2"];

const startsWith = (bytes: Uint8Array, start: readonly number[]): boolean =>
  start.every((byte, i) => bytes[i] === byte);

/**
 * Refuses files that are not WebAssembly: throws `UnsuitableProgram`, with advice, unless `bytes` begin with the header
 * of version 1.
 */
export function refuseOthers(bytes: Uint8Array): void {
  if (bytes.length === 0) throw new UnsuitableProgram(`This file is empty. ${BUILD_IT}.`);
  if (startsWith(bytes, WASM)) {
    if (startsWith(bytes.subarray(4), [1, 0, 0, 0])) return;
    if (bytes.length < 8) throw damagedFile();
    throw new UnsuitableProgram(`Go does not produce this version of WebAssembly. ${BUILD_IT}.`);
  }
  const format = ARCHIVES.find((name) => name === binaryFormatOf(bytes)?.format);
  if (format)
    throw new UnsuitableProgram(`This file is an archive (${format}). Unpack it, and choose the .wasm file in it.`);

  const kind = KINDS.find(([start]) => startsWith(bytes, start));
  throw new UnsuitableProgram(
    `This file is ${kind?.[1] ?? describeText(bytes) ?? `not a WebAssembly program. ${BUILD_IT}.`}`,
  );
}

/** Says what kind of text a file is and what to do instead, to follow “This file is”; undefined if it is no text. */
function describeText(bytes: Uint8Array): string | undefined {
  const start = bytes.subarray(0, 4096);
  // A text has no control characters except white space (9 to 13).
  if (start.some((byte) => byte < 9 || (byte > 13 && byte < 32))) return undefined;
  const text = new TextDecoder().decode(start);
  if (/^\s*package\s+\w+/m.test(text)) return `Go source code, which must be compiled first. ${BUILD_IT}.`;
  if (/^\s*<(!doctype|html)/i.test(text))
    return `a web page, not a program. If you downloaded it, the download failed.`;
  return `a text, not a program. ${BUILD_IT}.`;
}

export const damagedFile = (): UnsuitableProgram =>
  new UnsuitableProgram("This file is damaged or incomplete. Build it again, or copy it again.");

/**
 * Throws `UnsuitableProgram` unless `modules`, the names of the modules that a program imports from, are those of Go
 * 1.21 or later for JavaScript.
 */
export function refuseForeign(modules: ReadonlySet<string>): void {
  // Go's runtime imports from `gojs` since 1.21, and from `go` before. Our file splitbrain_test.go imports from `lab`.
  if (modules.has("go"))
    throw new UnsuitableProgram(
      `This program was built with a Go older than 1.21. Install a newer one from go.dev/dl, and build again with ${BUILD}.`,
    );
  if (modules.has("wasi_snapshot_preview1"))
    throw new UnsuitableProgram(
      `This program was built for WASI (GOOS=wasip1 or TinyGo), which has no timers as we need them. Build with Go itself: ${BUILD}.`,
    );
  if (!modules.has("gojs"))
    throw new UnsuitableProgram(`This WebAssembly program was not made by Go. Build your Go Raft with ${BUILD}.`);
  const other = [...modules].find((module) => module !== "gojs" && module !== "lab");
  // A name that does not look like a module's name comes from a damaged file, and is not shown to the user.
  if (other !== undefined && !/^[\w./-]{1,60}$/.test(other)) throw damagedFile();
  if (other !== undefined)
    throw new UnsuitableProgram(
      `This program needs functions of “${other}”, which do not exist here. Remove the “//go:wasmimport ${other}” lines from the Go code, and build again.`,
    );
}
