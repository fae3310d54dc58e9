// Reads the output of a Go test that has not passed. A “trace” is the list of a goroutine's calls as Go prints it: a heading, and then two
// lines for each call, with the function and with its file and line.

/** The first line of a crash. Go writes the first two kinds, and suite.ts the third. */
const CRASH = /^(panic|fatal error|stopped): .*/m;
/** A message of `t.Fatal`, `t.Error` or `t.Log`, which begins with its file and line, and may go on in further indented lines. */
const MESSAGE = /^ {4}[\w.-]+\.go:\d+: .*(\n {8}.*)*/gm;
/** A message with which the testers since 2025 end a test. */
const FATAL = /^Fatal: .*/m;
/** A call in the course's module or in a package with a lab's name: its function, and its file with the line. */
const CALL_IN_LAB =
  /^(?:6\.\d+\/[\w/]+|\S*(?:raft|kv|shard)[\w/]*)\.(?:\(\*?\w+\)\.)?([\w.]+)\(.*\n\t(?:.*\/)?(\S+:\d+)/m;
const MAX_REASON_LENGTH = 300;

export const isTimedOut = (output: string): boolean => /^panic: test timed out/m.test(output);

export const isOutOfMemory = (output: string): boolean => /^fatal error: (runtime: )?out of memory/m.test(output);

/** Returns true if the course's check of linearizability ran out of time. The test then passes unchecked. */
export const isUnchecked = (output: string): boolean => /linearizability check timed out/.test(output);

/** Returns true if a test has crashed or has seen a wrong answer. A correct program does neither, however slow the computer is. */
export const isWrongAtAnySpeed = (output: string): boolean =>
  !isTimedOut(output) &&
  !isOutOfMemory(output) &&
  (CRASH.test(output) ||
    /not linearizable|wrong (value|order)|(missing|duplicate) element|apply error|(Get|Put)\(/i.test(reasonIn(output)));

/** Returns one line that says why a test has failed or was skipped. */
export function reasonIn(output: string): string {
  const reason =
    /^skipped: (.*)$/.exec(output.slice(output.lastIndexOf("\n") + 1))?.[1] ?? crashIn(output) ?? messageIn(output);
  const line = reason.trim().replace(/\s+/g, " ");
  return line.length > MAX_REASON_LENGTH ? `${line.slice(0, MAX_REASON_LENGTH)}…` : line;
}

/** Returns “, in function (file:line)” for the first call in a package of the labs that the traces have; empty if there is none. */
export function placeIn(traces: string): string {
  const [, name, line] = CALL_IN_LAB.exec(traces) ?? [];
  return name ? `, in ${name} (${line})` : "";
}

/** Returns the first line of a crash with its place; undefined if the program has not crashed. */
function crashIn(output: string): string | undefined {
  const crash = CRASH.exec(output);
  if (crash === null || crash[0].startsWith("stopped")) return crash?.[0];
  const traces = output.slice(crash.index);
  if (!isTimedOut(traces)) return crash[0] + placeIn(traces);
  // A goroutine that has waited for a lock for minutes is the best sign of what is stuck.
  const locked = traces.split("\n\n").find((trace) => /^goroutine \d+ \[sync\.(RW)?Mutex\.R?Lock/.test(trace));
  return crash[0] + (locked ? `; a goroutine waits for a lock${placeIn(locked)}` : "");
}

/** Returns the message with which a test has failed. `log.Fatal` leaves no mark, so the last line that Go did not write is the last choice. */
function messageIn(output: string): string {
  const printed = output.split("\n").filter((line) => !/^\s*$|^(=== |--- |FAIL|PASS|exit status)/.test(line));
  const hasVerdict = /^--- (FAIL|SKIP)/m.test(output);
  const message = hasVerdict ? output.match(MESSAGE)?.at(-1) : undefined;
  return FATAL.exec(output)?.[0] ?? message ?? printed.at(-1) ?? "The test failed without a word.";
}
