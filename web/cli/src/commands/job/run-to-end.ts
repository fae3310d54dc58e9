// Runs a submitted job to its end, with its faults, and reports its progress. It looks at the job thousands of times, so
// it asks only for counts: a frame lists every task.

import type { Job, JobProgress, JobReader, Micros, Playground } from "@splitbrain/shared/internal/extras.js";
import type { Faults } from "./faults.js";

interface Options {
  readonly faults: Faults;
  /** The virtual time between two looks at the job. */
  readonly stride: Micros;
  /** The job is given up after this long without progress. */
  readonly maxIdle: Micros;
  readonly showProgress: (line: string) => void;
}

/** A message to the main thread costs as much as a small task, so quick progress is shown only in whole percents. */
const LINES_PER_PHASE = 100;
/** After this many real milliseconds, any progress is shown. */
const MAX_SILENCE_MS = 100;

const NOT_ACCEPTED = "the coordinator has not accepted the job";

/** Returns the job as it has ended, and the numbers of reduce tasks that its steps have had. */
export function runToEnd(
  run: Playground,
  reader: JobReader,
  { faults, stride, maxIdle, showProgress }: Options,
): { job: Job; reduceCounts: ReadonlySet<number> } {
  const reduceCounts = new Set<number>();
  let last = { line: "", at: 0 };
  let shown = { line: "", coarse: "", atMs: 0 };
  for (let at = stride; ; at += stride) {
    run.runUntil(at);
    const progress = reader.progress(run);
    if (!progress) throw new Error(NOT_ACCEPTED);
    reduceCounts.add(progress.reduces);
    if (progress.hasEnded || at - last.at > maxIdle) break;

    const line = describe(progress);
    if (line !== last.line) last = { line, at };
    const coarse = describe(rounded(progress));
    if (line !== shown.line && (coarse !== shown.coarse || performance.now() - shown.atMs > MAX_SILENCE_MS)) {
      showProgress(line);
      shown = { line, coarse, atMs: performance.now() };
    }
    if (progress.phase !== "done") faults.act(run, reader, progress, at);
  }

  const { job } = run.frame();
  if (!job) throw new Error(NOT_ACCEPTED);
  return { job, reduceCounts };
}

function describe({ id, phase, loaded, maps, mapsDone, reduces, reducesDone }: JobProgress): string {
  if (phase === "loading") return `${loaded} of ${maps} splits loaded`;
  const ofJob = id > 1 ? `job ${id}: ` : "";
  const ofReduces = reduces > 0 ? `, ${reducesDone} of ${reduces} reduce tasks` : "";
  return `${ofJob}${mapsDone} of ${maps} map tasks${ofReduces}, then the sequential run`;
}

/** Rounds down the counts that grow with the number of files. The full count stays. */
function rounded(progress: JobProgress): JobProgress {
  const { maps, loaded, mapsDone } = progress;
  const round = (count: number) => (count === maps ? count : count - (count % Math.ceil(maps / LINES_PER_PHASE)));
  return { ...progress, loaded: round(loaded), mapsDone: round(mapsDone) };
}
