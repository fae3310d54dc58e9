// Why a program was stopped, and in which of its functions.

import { isTrap } from "@splitbrain/shared/trap.js";
import { Reader, SECTION, type Section } from "./binary.js";
import type { Process } from "./process.js";

const FUNCTION_NAMES_SUBSECTION = 1;

/**
 * Returns the content of the custom section with the function names; null if it is missing, as after a build with
 * `-ldflags=-s`.
 */
export function nameSection(sections: readonly Section[]): Uint8Array | null {
  for (const { id, body } of sections) {
    if (id !== SECTION.custom) continue;
    const reader = new Reader(body);
    if (reader.name() === "name") return body.slice(reader.at);
  }
  return null;
}

/** The name of each function by its number. A damaged section gives the names before the damage. */
export function functionNames(section: Uint8Array): Map<number, string> {
  const names = new Map<number, string>();
  try {
    const reader = new Reader(section);
    while (!reader.isAtEnd) {
      const kind = reader.byte();
      const part = reader.part(reader.number());
      if (kind !== FUNCTION_NAMES_SUBSECTION) continue;
      for (let count = part.number(); count > 0; count--) names.set(part.number(), part.name());
    }
  } catch {
    // The names are a help for the reader only.
  }
  return names;
}

export interface Crash {
  /** Whether the program went through loops without end, and had no work left. */
  readonly isOutOfWork: boolean;
  readonly reason: string;
  /** The functions that were running, innermost first. */
  readonly functions: readonly string[];
}

/**
 * Returns the reason and the call stack of a trap in a Go program. `names` is the result of `nameSection`. Any other
 * error is thrown again.
 */
export function crashOf(error: unknown, { machine }: Process, names: Uint8Array | null): Crash {
  if (!(error instanceof Error && isTrap(error))) throw error;
  const namesByIndex = names === null ? new Map<number, string>() : functionNames(names);
  // Browsers write the stack differently, but all of them write `wasm-function[…]`.
  const functions = [...(error.stack ?? "").matchAll(/wasm-function\[([^\]]+)\]/g)].map(
    ([, found = ""]) => namesByIndex.get(Number(found)) ?? found,
  );
  // `machine.work` is the budget that each pass of a loop lowers. The rewritten program traps when the budget is
  // negative.
  const isOutOfWork = machine.work < 0;
  if (isOutOfWork) return { isOutOfWork, reason: "the program does not pause", functions };
  // Browsers have different names and texts for a full stack.
  const isStackOverflow = /call stack|recursion/.test(error.message);
  return {
    isOutOfWork,
    reason: isStackOverflow ? "the stack is full: a function calls itself without end" : error.message,
    functions,
  };
}
