// The folder with the output of a job. As in Hadoop, `_SUCCESS` is written last, and says that the files are complete
// and of one job.

import type { JobOutput } from "splitbrain/extras";
import { OutputFolder } from "../../io/output.js";

const SUCCESS = "_SUCCESS";
export const SAVED_RUN = "_run.json";
const OF_A_JOB = /^(mr-out-\d+|_SUCCESS|_run\.json)$/;

/** The constructor and the methods throw `UsageError`. */
export class JobFolder {
  readonly #folder: OutputFolder;

  /**
   * Checks that the folder can be written, and has no file that would look like output and is not ours. It changes
   * nothing.
   */
  constructor(readonly path: string) {
    this.#folder = new OutputFolder(path, () => false);
    this.#folder.check(this.earlierFiles());
  }

  /** Returns the files of an earlier job. `_SUCCESS` is the first, so that it is removed first. */
  earlierFiles(): string[] {
    return this.#folder.names().filter((name) => OF_A_JOB.test(name));
  }

  /** Replaces all files of an earlier job. Without output, only its saved run is replaced. */
  replace(output: JobOutput | undefined, savedRun: string | undefined): void {
    const earlier = this.earlierFiles().filter((name) => output || name === SAVED_RUN);
    this.#folder.check(earlier);
    this.#folder.remove(earlier);
    for (const { name, text } of output?.files ?? []) this.#folder.write(name, text);
    if (savedRun !== undefined) this.#folder.write(SAVED_RUN, savedRun);
    if (output?.equal) this.#folder.write(SUCCESS, "");
    this.#folder.compact();
  }
}
