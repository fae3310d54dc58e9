// Says which calls of the student's code a test was waiting for when it timed out. Go prints the stack of every
// goroutine then.

import { count } from "@splitbrain/shared/format.js";
import { type Frame, framesIn } from "../runtime/stack-trace.js";
import type { Finding } from "./finding.js";

/** A method that a test calls in the student's code. The groups are its type and its name. */
const METHOD = /\.\(\*(Lock|ShardCtrler|Clerk|RSM)\)\.([A-Z]\w*)\(/;
/** The files of the course's tests. */
const TEST_FILE = /(_test|\/test|\/kvtest1\/\w+|\/config)\.go$/;
/** A method that never returns often makes those after it in this list wait too. */
const ROOT_CAUSES = ["Release", "InitController", "ChangeConfigTo"];
const MAX_SHOWN_METHODS = 2;

/** A call from a test into the student's code that has not returned. */
interface Call {
  readonly type: string;
  readonly name: string;
  /** The lines at which it is, and from which it was called. */
  readonly place: string;
  /** Whether the goroutine of the test function itself made the call. */
  readonly isMain: boolean;
}

/** Returns the calls that have not returned in the stack traces after a time-out; null if there are none. */
export function explainHang(traces: string): Required<Finding> | null {
  const calls = traces.split(/^(?=goroutine \d+ )/m).flatMap((trace) => callIn(framesIn(trace)) ?? []);
  // While the test function waits, its clients go on. Their calls are under way, but they are not stuck.
  const waiting = calls.some(({ isMain }) => isMain) ? calls.filter(({ isMain }) => isMain) : calls;
  const rank = ({ name }: Call) => (ROOT_CAUSES.includes(name) ? 0 : 1);
  const byMethod = new Map<string, Call[]>();
  for (const call of waiting.sort((a, b) => rank(a) - rank(b))) {
    const method = `${call.type}.${call.name}`;
    byMethod.set(method, [...(byMethod.get(method) ?? []), call]);
  }
  const sentences = [...byMethod].slice(0, MAX_SHOWN_METHODS).map(([method, same]) => {
    const verbs = same.length === 1 ? "has not returned. It is" : "have not returned. One is";
    return `${count(same.length, "call")} of ${method} ${verbs} at ${same[0]?.place}`;
  });
  return waiting[0] ? { cause: `${waiting[0].name} does not return`, why: sentences.join(". ") } : null;
}

/** Returns the outermost call that a test has made in one goroutine's stack; null if the goroutine is no test's. */
function callIn(frames: readonly Frame[]): Call | null {
  const methods = frames.filter(({ call }) => METHOD.test(call));
  const innermost = methods[0];
  const outermost = methods.at(-1);
  if (!innermost || !outermost) return null;
  const callers = frames.slice(frames.indexOf(outermost) + 1).filter(({ path }) => TEST_FILE.test(path));
  // The package kvtest only passes calls on, so the line in the test says more.
  const caller = callers.find(({ path }) => !path.includes("/kvtest1/")) ?? callers[0];
  if (!caller) return null;
  const [, type = "", name = ""] = METHOD.exec(outermost.call) ?? [];
  const inner = innermost === outermost ? "" : `, in ${METHOD.exec(innermost.call)?.[2]} at ${lineOf(innermost, 2)}`;
  const isMain = frames.some(({ call }) => call.startsWith("testing.tRunner("));
  return { type, name, place: `${lineOf(outermost, 1)}${inner}, called from ${lineOf(caller, 1)}`, isMain };
}

/** Formats a frame's line with the last `parts` parts of its path. Several packages of a lab have a file client.go. */
const lineOf = ({ path, line }: Frame, parts: number): string => `${path.split("/").slice(-parts).join("/")}:${line}`;
