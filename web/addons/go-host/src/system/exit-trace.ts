// Finds where a process has exited.

import { FIRST_POSITION, type LineTable } from "../runtime/lines.js";
import type { Machine } from "../runtime/machine.js";

/**
 * Returns the stack trace of the goroutine that has called `os.Exit`; empty if none has. Go prints no trace then, but
 * the stack is still in the memory. Where its innermost return address lies depends on the version of Go, so the first
 * few words are tried.
 */
export function traceOfExit({ view, size, stackPointer }: Machine, lines: LineTable): string {
  for (let at = stackPointer(); at < stackPointer() + 64 && at + 8 <= size; at += 8) {
    const stoppedAt = view.getUint32(at, true) - FIRST_POSITION - 1;
    const trace = lines.trace({ view, size, stoppedAt, stackPointer: () => at + 8 } as Machine);
    if (/^os\.Exit\(/m.test(trace)) return trace;
  }
  return "";
}
