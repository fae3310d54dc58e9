// The preview of a mapper in Python. The engine calls `map` for each record alone, but a script may skip a header or need earlier lines.
// So the script runs once on the first lines of a file, and each of the engine's calls gets its share of that run.

import type { JobInput } from "splitbrain";
import type { JobPreview } from "splitbrain/extras";
import { allowPrograms, type ExtrasModule, loadExtras, startedPython } from "./modules.js";

type Run = (request: string) => string;
type Pair = [key: string, value: string];

interface Response {
  readonly ok?: { readonly pairs: Pair[] };
  readonly failed?: { readonly kind: string; readonly record?: number | null };
  readonly details?: { readonly emitted?: number[]; readonly notes?: string[] };
  readonly printed?: { readonly lines: { readonly record?: number | null }[]; readonly omitted: number };
}

const NO_PAIRS = { combine: false, partition: false, pairs: [], texts: [], numbers: [], skipped: [], counters: [] };
const LATE_PAIRS = "Pairs that the mapper emits after the end of its input are shown under the last line.";

export async function previewPython(job: JobInput, limit: number): Promise<JobPreview> {
  try {
    return previewWith(await loadExtras(), startedPython().run, job, limit);
  } finally {
    await allowPrograms();
  }
}

/** Leaves the extras with an interpreter that serves only this preview. */
function previewWith(extras: ExtrasModule, run: Run, job: JobInput, limit: number): JobPreview {
  const files = new Map<string, Pair[]>();
  for (const { name, text, firstLine = 1 } of job.inputs.filter(({ text }) => text !== "")) {
    const lines = text.replace(/\r?\n$/, "").split(/\r?\n/);
    files.set(name, (files.get(name) ?? []).concat(lines.map((line, i): Pair => [`${name}:${firstLine + i}`, line])));
  }
  const waiting = [...files.values()];
  const shares: Response[] = [];
  let calls = 0;
  extras.setInterpreter((text) => {
    const request = JSON.parse(text);
    if (!request.call.map) return run(text);
    const map = (records: Pair[]) =>
      JSON.parse(run(JSON.stringify({ ...request, call: { map: { records, skipping: false } } })));
    if (calls === shares.length) shares.push(...sharesOf(waiting.shift() ?? [], limit - calls, map));
    return JSON.stringify(shares[calls++]);
  });
  const preview = extras.previewJob(job, limit);
  // A script ends at its first error.
  const records = preview.records.slice(0, preview.records.findIndex(({ problem }) => problem) + 1 || limit);
  const isOfRecord = typeof shares[records.length - 1]?.failed?.record === "number";
  return preview.problem && !isOfRecord
    ? {
        ...preview,
        records: [],
        logs: [...preview.logs, ...records.flatMap(({ logs }) => logs)],
        problem: { ...preview.problem, record: null },
      }
    : { ...preview, records };
}

/** Returns a response for each of the first `limit` records of a file. */
function sharesOf(file: Pair[], limit: number, map: (records: Pair[]) => Response): Response[] {
  const records = file.slice(0, limit);
  const last = records.length - 1;
  const first = map(records);
  // A script that parses a whole document fails on its first lines.
  const { failed, printed, ...result } = first.failed?.kind === "thrown" && file.length > limit ? map(file) : first;
  const failedAt = failed && (failed.record ?? last);
  // A failed run has no pairs.
  const { ok, details: { emitted = [], notes = [] } = {} } = failed?.record ? map(records.slice(0, failedAt)) : result;
  let end = 0;
  const pairs = emitted.map((count) => {
    end += count;
    return ok?.pairs.slice(end - count, end);
  });
  const late = ok?.pairs.slice(end) ?? [];
  return records.map((_, i) => ({
    ...(i === failedAt ? { failed } : { ok: { ...NO_PAIRS, pairs: (pairs[i] ?? []).concat(i === last ? late : []) } }),
    details: { notes: late.length > 0 && !failed ? [...notes, LATE_PAIRS] : notes },
    printed: printed && {
      lines: printed.lines.filter(({ record }) => (record ?? 0) === i).map((line) => ({ ...line, record: 0 })),
      omitted: i === (printed.lines.at(-1)?.record ?? 0) ? printed.omitted : 0,
    },
  }));
}
