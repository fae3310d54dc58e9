// Fetches what the picture needs besides the view: the records of a small job, and the splits of the draft.

import type { InputText } from "@splitbrain/shared/internal/engine.js";
import type { Connection } from "../../../engine/connection.js";
import type { AllRecords, FlowJob } from "../../../model/job.js";
import type { JobState } from "../state.js";
import type { DraftShape } from "../summary/figures.js";

/** A job with more input is summarized, because the boxes would show only a small part of it. */
export const MAX_DETAILED_BYTES = 1_500;
const MAX_RECORDS = 1_000;

export class Sources {
  #records: { readonly job: string; readonly all: AllRecords | null } | null = null;
  #askedVersion = "";
  #isAsking = false;
  #shape: { readonly inputs: readonly InputText[]; readonly value: DraftShape } | null = null;
  #draft: { readonly promise: Promise<InputText[]>; inputs: readonly InputText[] | null; problem: unknown } | null =
    null;

  constructor(private readonly changed: () => void) {}

  /**
   * Returns the newest records of a job, and asks for newer ones if its version has changed. Returns undefined before
   * the first answer, and null if the job has too many. `run` tells the runs of a connection apart.
   */
  records(
    connection: Connection,
    run: number,
    { id, submittedAt, inputBytes, version }: FlowJob,
  ): AllRecords | null | undefined {
    const job = `${run} ${id} ${submittedAt} ${inputBytes}`;
    if (!this.#isAsking && this.#askedVersion !== `${job} ${version}`) {
      this.#askedVersion = `${job} ${version}`;
      void this.#ask(connection, job);
    }
    return this.#records?.job === job ? this.#records.all : undefined;
  }

  async #ask(connection: Connection, job: string): Promise<void> {
    const asked = connection.view;
    this.#isAsking = true;
    // The connection has shown the error.
    const all = await connection.jobs.allRecords(MAX_RECORDS).catch(() => undefined);
    this.#isAsking = false;
    const { view } = connection;
    const isSameJob = view?.opened === asked?.opened && view?.flow?.job?.submittedAt === asked?.flow?.job?.submittedAt;
    if (!isSameJob) this.#askedVersion = "";
    else if (all !== undefined) this.#records = { job, all };
    this.changed();
  }

  /** Returns the splits of the draft, or why it has none. While new ones load, the old ones stay. */
  draft(state: JobState): { readonly inputs: readonly InputText[] | null; readonly problem: unknown } {
    const promise = state.inputs();
    if (this.#draft?.promise === promise) return this.#draft;
    const draft = { promise, inputs: this.#draft?.inputs ?? null, problem: null as unknown };
    this.#draft = draft;
    void promise
      .then(
        (inputs) => Object.assign(draft, { inputs }),
        (problem) => Object.assign(draft, { inputs: null, problem }),
      )
      .then(this.changed);
    return draft;
  }

  /** Returns the sizes of a draft's splits. They are counted once, because the text may have megabytes. */
  shapeOf(inputs: readonly InputText[], reduces: number): DraftShape {
    const last = this.#shape?.inputs === inputs ? this.#shape.value : null;
    if (last?.reduces === reduces) return last;
    const encoder = new TextEncoder();
    const splits =
      last?.splits ??
      inputs.map(({ name, text, firstLine = 1 }) => ({
        name,
        firstLine,
        lines: text.replace(/\n$/, "").split("\n").length,
        bytes: encoder.encode(text).length,
      }));
    this.#shape = { inputs, value: { splits, reduces } };
    return this.#shape.value;
  }
}
