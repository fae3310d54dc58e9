// The preview of a mapper in Python. The engine calls `map` for each record alone, but a mapper may skip a header or
// need earlier lines. So the mapper runs once on the first lines of a file, and each of the engine's calls gets its
// share of that run.

import { type JobInput, type JobPreview, previewJob, setInterpreter } from "@splitbrain/shared/internal/engine.js";
import { allowPrograms, loadEngine, startedPython } from "./modules.js";

type Run = (request: string) => string;
type Pair = [key: string, value: string];
type Mapper = (records: Pair[]) => Response;

/** The interpreter's answer to a call of `map`. */
interface Response {
  readonly ok?: { readonly pairs: Pair[] };
  readonly failed?: { readonly kind: string; readonly record?: number | null };
  readonly details?: {
    readonly emitted?: number[];
    readonly notes?: string[];
    readonly warnings?: string[];
    readonly advice?: string[];
  };
  readonly printed?: Printed;
}

interface Printed {
  readonly lines: { readonly record?: number | null }[];
  readonly omitted: number;
}

const NO_PAIRS = { combine: false, partition: false, pairs: [], texts: [], numbers: [], skipped: [], counters: [] };
const LATE_PAIRS = "Pairs that the mapper emits after the end of its input are shown under the last line.";

export async function previewPython(job: JobInput, limit: number): Promise<JobPreview> {
  try {
    return previewWith(startedPython().run, job, limit);
  } finally {
    await allowPrograms(loadEngine);
  }
}

/** Makes the preview. It leaves the engine with an interpreter that serves only this preview. */
function previewWith(run: Run, job: JobInput, limit: number): JobPreview {
  const waitingFiles = recordsByFile(job);
  const shares: Response[] = [];
  let calls = 0;
  setInterpreter((text) => {
    const request = JSON.parse(text);
    if (!request.call.map) return run(text);

    // When the shares of one file are used up, the engine has come to the next file.
    if (calls === shares.length) {
      const file = waitingFiles.shift() ?? [];
      shares.push(...sharesOf(file, limit - calls, mapperOf(run, request)));
    }
    return JSON.stringify(shares[calls++]);
  });
  const whole = previewJob(job, limit);
  // The reducer does not start after a mapper has failed.
  const preview = whole.problem ? { ...whole, reduce: undefined } : whole;

  // A mapper ends at its first error.
  const failedAt = preview.records.findIndex(({ problem }) => problem);
  const records = preview.records.slice(0, failedAt < 0 ? limit : failedAt + 1);
  const isOfRecord = typeof shares[records.length - 1]?.failed?.record === "number";
  if (!preview.problem || isOfRecord) return { ...preview, records };

  // An error that belongs to no record is shown for the whole program, with all that the mapper has printed.
  return {
    ...preview,
    records: [],
    logs: [...preview.logs, ...records.flatMap(({ logs }) => logs)],
    problem: { ...preview.problem, record: null },
  };
}

/** Returns the records of each input file. The splits of a file are joined. */
function recordsByFile({ inputs }: JobInput): Pair[][] {
  const files = new Map<string, Pair[]>();
  for (const { name, text, firstLine = 1 } of inputs) {
    if (text === "") continue;
    const lines = text.replace(/\r?\n$/, "").split(/\r?\n/);
    const records = lines.map((line, i): Pair => [`${name}:${firstLine + i}`, line]);
    const earlier = files.get(name) ?? [];
    files.set(name, earlier.concat(records));
  }
  return [...files.values()];
}

/** Returns a function that makes the engine's request with other records. */
function mapperOf(run: Run, request: object): Mapper {
  return (records) => {
    const call = { map: { records, skipping: false } };
    return JSON.parse(run(JSON.stringify({ ...request, call })));
  };
}

/** Returns a response for each of the first `limit` records of a file. */
function sharesOf(file: Pair[], limit: number, map: Mapper): Response[] {
  const records = file.slice(0, limit);
  const last = records.length - 1;
  let response = map(records);
  // A mapper that parses a whole document fails on its first lines.
  if (response.failed?.kind === "thrown" && file.length > limit) response = map(file);

  const { failed, printed } = response;
  const failedAt = failed && (failed.record ?? last);
  // A failed run has no pairs, so the records before the failure run again.
  const { ok, details } = failed?.record ? map(records.slice(0, failedAt)) : response;
  const { byRecord, late } = dividePairs(ok?.pairs ?? [], details?.emitted ?? []);
  const notes = [...(details?.notes ?? [])];
  if (late.length > 0 && !failed) notes.push(LATE_PAIRS);

  return records.map((record, i) => {
    // The engine asks whether the record after a failing first line passes, to tell a header from a bug.
    if (failedAt === 0 && i === 1 && failed?.kind === "thrown") return map([record]);
    const pairs = (byRecord[i] ?? []).concat(i === last ? late : []);
    const result = i === failedAt ? { failed } : { ok: { ...NO_PAIRS, pairs } };
    return {
      ...result,
      details: { notes, warnings: details?.warnings, advice: details?.advice },
      printed: printed && printedFor(printed, i),
    };
  });
}

/** Divides pairs by the number that each record has emitted. The `late` ones came after the end of the input. */
function dividePairs(pairs: Pair[], emitted: number[]): { byRecord: Pair[][]; late: Pair[] } {
  const byRecord: Pair[][] = [];
  let start = 0;
  for (const count of emitted) {
    byRecord.push(pairs.slice(start, start + count));
    start += count;
  }
  return { byRecord, late: pairs.slice(start) };
}

/** Returns what was printed for one record, as if it had been the only one. The omitted lines follow the last line. */
function printedFor({ lines, omitted }: Printed, index: number): Printed {
  const own = lines.filter(({ record }) => (record ?? 0) === index);
  const hasLastLine = index === (lines.at(-1)?.record ?? 0);
  return { lines: own.map((line) => ({ ...line, record: 0 })), omitted: hasLastLine ? omitted : 0 };
}
