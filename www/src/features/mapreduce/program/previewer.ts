// Runs `map` and `reduce` on the first records as the user types. It has a worker of its own, so a program that never ends cannot
// hold up the run.

import { errorText } from "@splitbrain/shared/format.js";
import type { JobInput } from "@splitbrain/shared/internal/engine.js";
import type { ReactiveController, ReactiveControllerHost } from "lit";
import { clock, realClock, type Timer } from "../../../engine/clock.js";
import { ExtrasWorker } from "../../../engine/extras.js";
import { pythonFor } from "../../../engine/interpreters.js";
import { programsOf } from "../../../engine/job-queries.js";
import type { Preview, Problem } from "../../../model/job.js";
import type { JobDraft } from "../job-draft.js";
import type { JobState } from "../state.js";

const PREVIEWED_RECORDS = 20;
/** The pause in typing after which the preview is made. */
const DEBOUNCE_MS = 300;
const MAX_PREVIEW_MS = 10_000;
const TOO_LATE = `The program did not finish the first records within ${MAX_PREVIEW_MS / 1000} seconds. Look for a loop that never ends.`;
/** Somewhat more characters of a whole split than the engine gives to `map` in a preview. */
const PREVIEW_LENGTH = 70_000;
/** A job with more characters takes too long to run at each pause in typing. */
const MAX_CONFIRMED_LENGTH = 2_000_000;

export class Previewer implements ReactiveController {
  /** The last preview, or the reason why there is none; null before the first. */
  result: Preview | string | null = null;
  /** How much of Python has been downloaded, from 0 to 1; null unless the preview waits for Python. */
  loaded: number | null = null;
  #download = new AbortController();
  #shown: JobDraft | null = null;
  #wanted: JobDraft | null = null;
  #timer: Timer | undefined;
  /** The call that the worker is at, if any. */
  #running: Promise<unknown> | null = null;
  readonly #worker = new ExtrasWorker();

  constructor(
    private readonly host: ReactiveControllerHost,
    private readonly state: () => JobState,
  ) {
    host.addController(this);
  }

  /** Whether `result` belongs to the draft as it is now. */
  get isCurrent(): boolean {
    return this.#shown === this.state().draft;
  }

  hostUpdate(): void {
    const { draft } = this.state();
    if (draft === this.#wanted) return;
    this.#wanted = draft;
    clock.cancel(this.#timer);
    this.#timer = clock.after(this.result === null ? 0 : DEBOUNCE_MS, () => void this.#make(draft));
  }

  hostDisconnected(): void {
    clock.cancel(this.#timer);
    this.#wanted = null;
    this.#download.abort();
    this.#download = new AbortController();
    this.#worker.engine.discard();
  }

  async #make(draft: JobDraft): Promise<void> {
    const result = await this.#preview(draft).catch(errorText);
    this.#show(draft, result);
    if (draft !== this.#wanted || typeof result === "string" || !failsOnlyInReduce(result)) return;

    // If the check does not finish, nothing is known, and the preview stays as it is.
    const problem = await this.#confirm(draft).catch(() => null);
    if (problem) this.#show(draft, { ...result, problem });
  }

  #show(draft: JobDraft, result: Preview | string): void {
    if (draft !== this.#wanted) return;
    this.result = result;
    this.loaded = null;
    this.#shown = draft;
    this.host.requestUpdate();
  }

  /**
   * Runs the whole job, and returns the problem that would make it fail. The preview's groups lack the values of later
   * records, so a correct `reduce`, such as that of a join, can fail on them.
   */
  async #confirm(draft: JobDraft): Promise<Problem | null> {
    const job = await this.state().job();
    const length = job.inputs.reduce((sum, { text }) => sum + text.length, 0);
    if (draft !== this.#wanted || length > MAX_CONFIRMED_LENGTH) return null;

    const { isPython } = this.state();
    const problem = await this.#inTime(this.#worker.splitbrain.findJobProblem(job));
    // A mapper in Python may need whole files, which only Run gives it.
    return isPython && problem?.task?.phase !== "reduce" ? null : problem;
  }

  async #preview(draft: JobDraft): Promise<Preview | string> {
    const { engine, splitbrain } = this.#worker;
    // Only the end of its worker stops a program that is still at an earlier preview.
    if (this.#running) engine.discard();
    const job = await this.state().job();
    const progress = (fraction: number) => {
      if (draft !== this.#wanted) return;
      this.loaded = fraction;
      this.host.requestUpdate();
    };
    const python = await pythonFor(programsOf(job), { progress, signal: this.#download.signal });
    if (python && !engine.interprets) progress(1);
    // After the element has gone, a call would start a worker that nobody ends.
    if (draft === this.#wanted) await splitbrain.allowPrograms(python);
    if (draft !== this.#wanted) return "";
    if (python) engine.interprets = true;
    return this.#inTime(
      python
        ? splitbrain.previewPython({ ...job, inputs: job.inputs.slice(0, PREVIEWED_RECORDS + 1) }, PREVIEWED_RECORDS)
        : splitbrain.previewJob(cutForPreview(job, PREVIEWED_RECORDS), PREVIEWED_RECORDS),
    );
  }

  /** Waits for a call of the worker. Ends the worker and throws if the call takes too long. */
  async #inTime<T>(call: Promise<T>): Promise<T> {
    let isLate = false;
    const watchdog = realClock.after(MAX_PREVIEW_MS, () => {
      isLate = true;
      this.#worker.engine.discard();
    });
    this.#running = call;
    try {
      return await call;
    } catch (error) {
      throw isLate ? new Error(TOO_LATE) : error;
    } finally {
      realClock.cancel(watchdog);
      if (this.#running === call) this.#running = null;
    }
  }
}

function failsOnlyInReduce({ problem, reduce }: Preview): boolean {
  if (problem || !reduce) return false;
  return reduce.problem !== null || reduce.groups.some((group) => group.problem !== null);
}

/**
 * Returns the job with as much of its input as a preview of `limit` records needs. One more record tells the engine
 * that there are more.
 */
function cutForPreview(job: JobInput, limit: number): JobInput {
  const byLine = job.records === "lines";
  const inputs = job.inputs
    .filter(({ text }) => text !== "" || !byLine)
    .slice(0, limit + 1)
    .map((input) => ({
      ...input,
      text: byLine ? firstLines(input.text, limit + 1) : input.text.slice(0, PREVIEW_LENGTH),
    }));
  return { ...job, inputs };
}

function firstLines(text: string, count: number): string {
  let end = 0;
  for (let line = 0; line < count && end < text.length; line++) end = text.indexOf("\n", end) + 1 || text.length;
  return text.slice(0, end);
}
