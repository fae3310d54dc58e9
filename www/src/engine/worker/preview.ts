// The preview of a mapper in Python. The engine calls `map` for each record alone, but a script may skip a header or need earlier lines.
// So the script runs once on the first lines of a split, and each of the engine's calls gets its share of that run.

import type { JobInput } from "splitbrain";
import type { JobPreview } from "splitbrain/extras";
import { allowPrograms, type ExtrasModule, loadExtras, startedPython } from "./modules.js";

type Run = (request: string) => string;
type Pair = [key: string, value: string];

interface Response {
  readonly ok?: { readonly pairs: Pair[] };
  readonly failed?: { readonly record?: number | null };
  readonly details?: { readonly emitted?: number[] };
  readonly printed?: { readonly lines: { readonly record?: number | null }[]; readonly omitted: number };
}

const NO_PAIRS = { combine: false, partition: false, pairs: [], texts: [], numbers: [], skipped: [], counters: [] };

export async function previewPython(job: JobInput, limit: number): Promise<JobPreview> {
  try {
    return previewWith(await loadExtras(), startedPython().run, job, limit);
  } finally {
    await allowPrograms();
  }
}

/** Leaves the extras with an interpreter that serves only this preview. */
export function previewWith(extras: ExtrasModule, run: Run, job: JobInput, limit: number): JobPreview {
  const splits = job.inputs.filter(({ name }, i) => name !== job.inputs[i - 1]?.name);
  const waiting = [...splits];
  let shares: Response[] = [];
  let room = limit;
  extras.setInterpreter((text) => {
    const request = JSON.parse(text);
    if (!request.call.map) return run(text);
    const split = shares.length === 0 && waiting.shift();
    if (split) {
      const lines = split.text.replace(/\r?\n$/, "").split(/\r?\n/, room);
      room -= lines.length;
      shares = sharesOf(
        lines.map((line, i) => [`${split.name}:${(split.firstLine ?? 1) + i}`, line]),
        (records) => JSON.parse(run(JSON.stringify({ ...request, call: { map: { records, skipping: false } } }))),
      );
    }
    return JSON.stringify(shares.shift());
  });
  const preview = extras.previewJob({ ...job, inputs: splits }, limit);
  // A script ends at its first error.
  const records = preview.records.slice(0, preview.records.findIndex(({ problem }) => problem) + 1 || limit);
  return { ...preview, records };
}

/** Returns a response for each record. What belongs to no record goes to the first one. */
function sharesOf(records: Pair[], map: (records: Pair[]) => Response): Response[] {
  const whole = map(records);
  const { failed, printed } = whole;
  const failedAt = failed && (failed.record ?? 0);
  // A failed run has no pairs.
  const { ok, details } = failedAt ? map(records.slice(0, failedAt)) : whole;
  return records.map((_, i) => ({
    ...(i === failedAt ? { failed } : { ok: { ...NO_PAIRS, pairs: ok?.pairs.splice(0, details?.emitted?.[i]) ?? [] } }),
    details,
    printed: printed && {
      lines: printed.lines.filter(({ record }) => (record ?? 0) === i).map((line) => ({ ...line, record: 0 })),
      omitted: i === printed.lines.at(-1)?.record ? printed.omitted : 0,
    },
  }));
}
