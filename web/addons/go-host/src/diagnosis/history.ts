// Reads the page that a failed test writes for Porcupine, with the engine's reader and checker of histories.

import type { History, HistoryDiagnosis, TestNote } from "@splitbrain/shared/internal/extras.js";

/** The class `History` of the extras. The caller passes it in, because the page loads the extras on demand. */
export type HistoryReader = Pick<typeof History, "read">;

export interface TestHistory {
  readonly hasOperations: boolean;
  /** Null if the checker has found no wrong answer. */
  readonly diagnosis: HistoryDiagnosis | null;
  /** What the tester and the student wrote into the page. */
  readonly notes: readonly TestNote[];
}

/** The limit for the checker, which is about a second of work. */
const MAX_STEPS = 2_000_000;

/** Returns the path of the page that a test says it has written; null if it has written none. */
export const pageNamedIn = (output: string): string | null =>
  /^info: wrote (?:history )?visualization to (.+)$/m.exec(output)?.[1] ?? null;

/**
 * Returns the JSON data of a page. Only that is kept, because a student's program can write any script into the page.
 */
export const dataOf = (page: string): string | null => /const data = ([[{].*[\]}])/.exec(page)?.[1] ?? null;

/** Reads and checks the data of a page. Returns null if the engine cannot read it. */
export function readHistory(data: string, reader: HistoryReader): TestHistory | null {
  let history: History | undefined;
  try {
    // A page names its model itself.
    history = reader.read(data, "kv");
    const hasOperations = history.write("lines", 0, () => {}) !== "";
    return { hasOperations, diagnosis: history.diagnose(MAX_STEPS), notes: history.record()?.notes ?? [] };
  } catch (error) {
    if ((error as { code?: string }).code === "invalid-file") return null;
    throw error;
  } finally {
    history?.free();
  }
}
