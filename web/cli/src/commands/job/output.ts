// The folder with the output of a job. As in Hadoop, `_SUCCESS` is written last, and says that the latest job has
// succeeded, and that its files are complete.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { JobOutput } from "@splitbrain/shared/internal/extras.js";
import { isOutputName } from "@splitbrain/shared/jobs/file-names.js";
import { OutputFolder } from "../../io/output.js";

const SUCCESS = "_SUCCESS";
export const SAVED_RUN = "_run.json";
/** A job leaves out such a name if it reads this folder, because of the underscore. */
const EARLIER = /^_earlier-(\d+)$/;

/** The constructor and the methods throw `UsageError`. */
export class JobFolder {
  readonly #folder: OutputFolder;
  #hadSuccess = false;

  /**
   * Checks that the folder can be written, and has no file that would look like output and is not ours. It changes
   * nothing. A folder that the user has not named `keepsEarlier` jobs, since unrelated jobs share it.
   */
  constructor(
    readonly path: string,
    private readonly keepsEarlier: boolean,
  ) {
    this.#folder = new OutputFolder(path, () => false);
    this.#folder.check(this.earlierFiles());
  }

  /** Returns the files of an earlier job. */
  earlierFiles(): string[] {
    return this.#folder.names().filter((name) => isOutputName(name) || name === SUCCESS || name === SAVED_RUN);
  }

  /** Removes `_SUCCESS` before the job runs, so that a job which fails or is killed leaves none. */
  begin(): void {
    this.#hadSuccess = this.earlierFiles().includes(SUCCESS);
    if (!this.#hadSuccess) return;
    this.#folder.remove([SUCCESS]);
    this.#folder.compact();
  }

  /** Writes the files of the job that has ended. Returns the folder to which the earlier ones have moved, if they have. */
  finish(output: JobOutput | undefined, savedRun: string | undefined): string | undefined {
    const files = new Map(output?.files.map(({ name, text }) => [name, text]));
    if (savedRun !== undefined) files.set(SAVED_RUN, savedRun);
    // A failed job must not destroy the last good output.
    const replaced = this.earlierFiles().filter((name) => output || this.keepsEarlier || files.has(name));
    this.#folder.check(replaced);

    const isLost = (name: string) => String(this.#read(name)) !== files.get(name);
    const copy = this.keepsEarlier && replaced.some(isLost) ? this.#copyAside(replaced) : undefined;
    this.#folder.remove(replaced);
    for (const [name, text] of files) this.#folder.write(name, text);
    if (output?.equal) this.#folder.write(SUCCESS, "");
    this.#folder.compact();
    return copy;
  }

  #read(name: string): Buffer {
    return readFileSync(join(this.path, name));
  }

  /** Copies files into a new subfolder, and returns its path. */
  #copyAside(names: readonly string[]): string {
    const numbers = this.#folder.names().map((name) => Number(EARLIER.exec(name)?.[1] ?? 0));
    const copy = this.#folder.subfolder(`_earlier-${Math.max(0, ...numbers) + 1}`);
    for (const name of names) copy.write(name, this.#read(name));
    if (this.#hadSuccess) copy.write(SUCCESS, "");
    copy.compact();
    return copy.path;
  }
}
