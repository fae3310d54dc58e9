// Reads the page that a failed test writes for Porcupine, with the engine's reader and checker of histories.

import type { History, TestNote } from "splitbrain/extras";

/** The class `History` of the extras. The caller passes it in, because the page loads the extras on demand. */
export type HistoryReader = Pick<typeof History, "read">;

export interface Operation {
  /** The client's number in the test; negative for the test's own checks. */
  readonly client: number;
  readonly kind: "get" | "put" | "append";
  readonly key: string;
  /** The value that was written or read. A missing key reads as empty. */
  readonly value: string;
  /** The version that a put names or that a get returns; null in a service without versions. A missing key has version 0. */
  readonly version: number | null;
  readonly outcome: "OK" | "ErrVersion" | "ErrMaybe" | "ErrNoKey";
  /** Microseconds since the history began. */
  readonly called: number;
  readonly returned: number;
}

export interface TestHistory {
  /** In the order of their calls. */
  readonly operations: readonly Operation[];
  /** The first operation whose answer no order explains; null if the checker has found none. */
  readonly blamed: Operation | null;
  /** What the tester and the student wrote into the page. */
  readonly notes: readonly TestNote[];
}

/** An operation in the engine's format `lines`. */
interface Line {
  readonly process: number;
  readonly key: string | null;
  readonly call: "read" | { write: string } | { append: string } | { put: [string, number] };
  readonly called: number;
  readonly returned: [
    number,
    "done" | "refused" | "maybe" | { value: string | null } | { versioned: [string, number] },
  ];
}

/** The limit for the checker, which is about a second of work. */
const MAX_STEPS = 2_000_000;

/** Returns the path of the page that a test says it has written; null if it has written none. */
export const pageNamedIn = (output: string): string | null =>
  /^info: wrote (?:history )?visualization to (.+)$/m.exec(output)?.[1] ?? null;

/** Returns the JSON data of a page. Only that is kept, because a student's program can write any script into the page. */
export const dataOf = (page: string): string | null => /const data = ([[{].*[\]}])/.exec(page)?.[1] ?? null;

/** Reads and checks the data of a page. Returns null if the engine cannot read it. */
export function readHistory(data: string, reader: HistoryReader): TestHistory | null {
  let history: History | undefined;
  try {
    // A page names its model itself.
    history = reader.read(data, "kv");
    const { clients = [], notes = [] } = history.record() ?? {};
    const lines = history.write("lines", 0, () => {}).split("\n");
    const operations = lines.filter((line) => line !== "").map((line) => operationOf(JSON.parse(line), clients));
    const keys = operations.length > 0 ? history.judge(MAX_STEPS, () => {}).keys : [];
    const blamed = keys.flatMap((key) => operations[key.blamed ?? -1] ?? []).sort((a, b) => a.returned - b.returned);
    return { operations, blamed: blamed[0] ?? null, notes };
  } catch (error) {
    if ((error as { code?: string }).code === "invalid-file") return null;
    throw error;
  } finally {
    history?.free();
  }
}

function operationOf({ process, key, call, called, returned: [at, reply] }: Line, clients: number[]): Operation {
  const errors = { done: "OK", refused: "ErrVersion", maybe: "ErrMaybe" } as const;
  const isMissing = typeof reply === "object" && "value" in reply && reply.value === null;
  const common = {
    client: clients[process] ?? process,
    key: key ?? "",
    outcome: typeof reply === "string" ? errors[reply] : isMissing ? "ErrNoKey" : "OK",
    called: called / 1000,
    returned: at / 1000,
  } as const;
  if (call !== "read") {
    if ("put" in call) return { ...common, kind: "put", value: call.put[0], version: call.put[1] };
    if ("write" in call) return { ...common, kind: "put", value: call.write, version: null };
    return { ...common, kind: "append", value: call.append, version: null };
  }
  if (typeof reply === "object" && "versioned" in reply)
    return { ...common, kind: "get", value: reply.versioned[0], version: reply.versioned[1] };
  const value = typeof reply === "object" ? (reply.value ?? "") : "";
  return { ...common, kind: "get", value, version: isMissing ? 0 : null };
}
