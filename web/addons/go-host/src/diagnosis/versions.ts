// Explains the messages about single answers that the testers of the services with versions have printed since 2025.

import { seconds } from "@splitbrain/shared/format.js";
import { type Evidence, type Finding, getReturns, LOST, type Message, quoted, short } from "./finding.js";

/** A value with its version. */
export interface Versioned {
  readonly value: string;
  readonly version: number;
}

/** Explains a get of a key that exists, which has returned an error. */
export function explainError(key: string, error: string, message: Message, evidence: Evidence): Finding {
  const get = `${getReturns(key, message, evidence)} ${error || "an empty error"}`;
  if (error !== "ErrNoKey")
    return { cause: "wrong error", why: `${get}. A clerk's Get must try again until it has OK or ErrNoKey` };
  const expected = expectedOf(key, evidence);
  const put = expected ? nameOfPut(key, expected, evidence) : "the test's earlier put of that key";
  return { cause: "lost put", why: `${get}. That lacks ${put}: ${LOST}` };
}

/** Explains a get that has returned another value or version than the test wrote last. */
export function explainValue(
  key: string,
  received: Versioned,
  expected: Versioned,
  message: Message,
  evidence: Evidence,
): Finding {
  const get = `${getReturns(key, message, evidence)} ${quoted(received.value)} at version ${received.version}`;
  const put = nameOfPut(key, expected, evidence);
  if (received.value === expected.value)
    return {
      cause: "wrong version",
      why: `${get}. That is the value of ${put}, but not its version ${expected.version}`,
    };
  if (received.version < expected.version) return { cause: "lost put", why: `${get}. That lacks ${put}: ${LOST}` };
  return { cause: "wrong value", why: `${get}, but the last write was ${put}` };
}

/** Returns what the failed check of a key expected. The tester notes that in the page for Porcupine. */
function expectedOf(key: string, { history }: Evidence): Versioned | null {
  const start = `checking Get(${key}) = (`;
  const note = history?.notes.find(({ kind, details }) => kind === "failed" && details.startsWith(start));
  const [, value, version] = /^(.*?), (\d+)\): Get\(/s.exec(note?.details.slice(start.length) ?? "") ?? [];
  return value === undefined ? null : { value, version: Number(version) };
}

/** Names the put that wrote a value, with its time and whether a get has seen it, where those are known. */
function nameOfPut(key: string, { value, version }: Versioned, { strings, history }: Evidence): string {
  const [made, more] = strings.split(value) ?? [];
  const seen = `Get(${key}) returns (${value}, ${version}) as expected`;
  const facts = [
    ...(made?.at != null && !more ? [`called at ${seconds(made.at)}`] : []),
    ...(history?.notes.some(({ text }) => text === seen) ? ["seen by an earlier get"] : []),
  ];
  return `“put ${short(key)} ${short(value)} at ${version - 1}”${facts.length > 0 ? ` (${facts.join(", and ")})` : ""}`;
}
