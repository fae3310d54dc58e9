// A process's standard error: Hadoop Streaming's counters, and the lines for the user.

import { cut } from "@splitbrain/shared/format.js";
import type { Failure, Lines } from "./process.js";

// As for JavaScript, in web/modules/script/src/limits.rs.
const MAX_LINES = 1_000;
const MAX_LINE_LENGTH = 1_000;
const MAX_COUNTERS = 1_000;

const COUNTER = /^reporter:counter:([^,]*),([^,]*),\s*([-+]?\d+)\s*$/;

interface Stderr {
  readonly counters: [name: string, count: number][];
  readonly printed: { lines: { record: number | null; level: "log"; text: string }[]; omitted: number };
  readonly failure: Failure | undefined;
}

/** `items` is the number of the call's records or groups. */
export function readStderr(stderr: readonly Lines[], items: number): Stderr {
  const counts = new Map<string, number>();
  const printed: Stderr["printed"] = { lines: [], omitted: 0 };
  for (const { piece, lines } of stderr)
    for (const line of lines) {
      const [, group = "", counter = "", amount] = COUNTER.exec(line) ?? [];
      const name = `${group.trim()}: ${counter.trim()}`;
      const record = items === 0 ? null : Math.max(0, Math.min(piece, items - 1));
      if (amount) counts.set(name, (counts.get(name) ?? 0) + Number(amount));
      else if (printed.lines.length >= MAX_LINES) printed.omitted++;
      else printed.lines.push({ record, level: "log", text: cut(line, MAX_LINE_LENGTH) });
    }
  const counters = [...counts];
  const wrong = counters.find(([, count]) => count < 0 || !Number.isSafeInteger(count));
  const message = wrong
    ? `the counter “${wrong[0]}” ends a task at ${wrong[1]}, and must be from 0 to ${Number.MAX_SAFE_INTEGER}`
    : counts.size > MAX_COUNTERS && `the program has more than ${MAX_COUNTERS} counters`;
  return { counters, printed, failure: message ? { kind: "output", message } : undefined };
}
