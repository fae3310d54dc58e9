// Finds in the output of a Go test why it has not passed.

import { framesIn } from "./stack-trace.js";

const CRASH = /^(panic|fatal error): .*/m;
/**
 * A message of `t.Fatal`, `t.Error` or `t.Log`, which begins with its file and line, and may go on in further indented
 * lines.
 */
const MESSAGE = /^ {4}[\w.-]+\.go:\d+: .*(\n {8}.*)*/gm;
/** A message with which the testers since 2025 end a test. */
const FATAL = /^Fatal: .*/m;
/** A call in the course's module or in a package with a lab's name. The group is the function's name. */
const CALL_IN_LAB = /^(?:6\.\d+\/[\w/]+|\S*(?:raft|kv|shard)[\w/]*)\.(?:\(\*?\w+\)\.)?([\w.]+)\(/;
const MAX_REASON_LENGTH = 300;

export const isTimedOut = (output: string): boolean => /^panic: test timed out/m.test(output);

export const isOutOfMemory = (output: string): boolean => /fatal error: (runtime: )?out of memory/.test(output);

/** Returns true if a text has Go's error for a host name that it cannot look up. The simulator knows no names. */
export const hasFailedLookup = (text: string): boolean => /\blookup [\w.-]+ on \S+:53: /.test(text);

/** Returns true if the course's check of linearizability ran out of time. The test then passes unchecked. */
export const isUnchecked = (output: string): boolean => /linearizability check timed out/.test(output);

/** Returns a short and stable phrase for the way in which a test has failed. `trap` is as for `reasonIn`. */
export function causeIn(output: string, trap?: string): string {
  if (isTimedOut(output)) return "time-out";
  if (CRASH.test(output)) return "panic";
  return trap === undefined ? "a condition of the test" : "crash";
}

/**
 * Returns one line that says why a test has failed or has skipped itself. `trap` says why the host has stopped it, if
 * it has.
 */
export const reasonIn = (output: string, trap?: string): string =>
  oneLine(crashIn(output) ?? trap ?? messageIn(output));

export function oneLine(reason: string): string {
  const line = reason.trim().replace(/\s+/g, " ");
  return line.length > MAX_REASON_LENGTH ? `${line.slice(0, MAX_REASON_LENGTH)}…` : line;
}

/**
 * Returns “, in function (file:line)” for the first call in a package of the labs that the traces have; empty if there
 * is none.
 */
export const labFrameIn = (traces: string): string => labPlaceIn(traces).replace(/^(?=.)/, ", in ");

/** Like `labFrameIn`, without the words before the function. */
export function labPlaceIn(traces: string): string {
  for (const { call, path, line } of framesIn(traces)) {
    const name = CALL_IN_LAB.exec(call)?.[1];
    if (name) return `${name} (${path.split("/").at(-1)}:${line})`;
  }
  return "";
}

/** Returns the first line of a crash with its location; undefined if the program has not crashed. */
function crashIn(output: string): string | undefined {
  const crash = CRASH.exec(output);
  if (crash === null) return undefined;
  const traces = output.slice(crash.index);
  if (!isTimedOut(traces)) return crash[0] + labFrameIn(traces);
  // A goroutine that has waited for a lock for minutes is the best sign of what is stuck.
  const locked = traces.split("\n\n").find((trace) => /^goroutine \d+ \[sync\.(RW)?Mutex\.R?Lock/.test(trace));
  return crash[0] + (locked ? `; a goroutine waits for a lock${labFrameIn(locked)}` : "");
}

/**
 * Returns the message with which a test has failed. `log.Fatal` leaves no mark, so the last line that Go did not write
 * is the last choice.
 */
function messageIn(output: string): string {
  const printed = output.split("\n").filter((line) => !/^\s*$|^(=== |--- |FAIL|PASS|exit status)/.test(line));
  const hasVerdict = /^--- (FAIL|SKIP)/m.test(output);
  const message = hasVerdict ? output.match(MESSAGE)?.at(-1) : undefined;
  return FATAL.exec(output)?.[0] ?? message ?? printed.at(-1) ?? "The test failed, and printed nothing.";
}
