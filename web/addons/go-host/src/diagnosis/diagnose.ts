// Says why a test of the course has failed, from what it printed and wrote. A message that is not recognised stays as
// it is.

import { isTimedOut, oneLine } from "../runtime/reason.js";
import type { Evidence, Finding } from "./finding.js";
import { explainHang } from "./hang.js";
import { dataOf, type HistoryReader, pageNamedIn, readHistory } from "./history.js";
import { explainMessage } from "./messages.js";
import type { Observer } from "./observer.js";

/** A run of a test that has failed. */
export interface FailedRun {
  readonly output: string;
  /** The line of the output that says best why it has failed. */
  readonly reason: string;
  readonly observer: Observer;
  /** The folder of the test's package, if that is one of a sharded service. */
  readonly sharded: keyof typeof SHARD_FUNCTIONS | null;
  /** Returns the text of a file that the test has written; null if there is none. */
  readonly readFile: (path: string) => string | null;
}

export interface Diagnosis {
  readonly reason: string;
  /** Null if the failure is not recognised. */
  readonly cause: string | null;
  /**
   * The history that the test wrote, as JSON that `splitbrain check` and the page read; null if it has no operations.
   */
  readonly history: string | null;
}

/** The functions from a key's bytes to its shard. The labs ask students not to change them. */
const SHARD_FUNCTIONS = {
  shardkv: (key: Uint8Array) => (key[0] ?? 0) % 10,
  shardkv1: (key: Uint8Array) => key.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5) % 12,
};

export function diagnose(run: FailedRun, reader: HistoryReader): Diagnosis {
  const { output, observer, sharded } = run;
  const path = pageNamedIn(output);
  const data = path === null ? null : dataOf(run.readFile(path) ?? "");
  const history = data === null ? null : readHistory(data, reader);
  const shardOf = (key: string) => sharded && SHARD_FUNCTIONS[sharded](new TextEncoder().encode(key));
  const finding = explain(run, { shardOf, strings: observer.strings, history });
  // The testers since 2025 write a page at every failure, also one with notes only, which gives nothing to check.
  const kept = history?.hasOperations ? data : null;
  return { reason: finding?.why ?? run.reason, cause: finding?.cause ?? null, history: kept };
}

function explain({ output, reason, observer }: FailedRun, evidence: Evidence): Finding | null {
  const { failure, hasCrashed } = observer;
  if (failure) {
    const finding = explainMessage(failure, evidence);
    // `reason` may quote a later message, which only follows from this one.
    const own = oneLine(failure.text);
    return finding && { why: reason.includes(own) ? reason : own, ...finding };
  }
  const hang = !hasCrashed && isTimedOut(output) ? explainHang(output) : null;
  return hang && { cause: hang.cause, why: `${reason}. ${hang.why}` };
}
