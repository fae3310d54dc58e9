// The job that Run would submit, as the user has set it up.

import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import type { Config, Text } from "splitbrain";

/** The settings that belong to the cluster. They cannot change during a run. */
export interface Cluster {
  readonly workers: number;
  readonly backupTasks: boolean;
  readonly intermediate: "shared" | "local";
  readonly coordinator: "plain" | "replicated";
}

export interface JobDraft {
  /** The name of a program that comes with the page, or "script" for the user's own. */
  readonly program: string;
  /** What the distributed grep looks for. */
  readonly pattern: string;
  /** The name of a sample, "own" for `files` and the pasted text, or "run" for `brought`. */
  readonly input: string;
  readonly files: readonly InputFile[];
  /** The input of a job that came with a link or a lesson. */
  readonly brought: readonly Text[];
  readonly skipHeader: boolean;
  readonly reduceTasks: number;
  readonly records: "whole" | "lines";
  readonly combine: boolean;
  readonly skipBadRecords: boolean;
  /** What the user wants changed in the cluster of the open run. */
  readonly cluster: Partial<Cluster>;
}

export const FIRST_DRAFT: JobDraft = {
  program: "word-count",
  pattern: "whale",
  input: "chapters",
  files: [],
  brought: [],
  skipHeader: false,
  reduceTasks: 2,
  records: "whole",
  combine: false,
  skipBadRecords: false,
  cluster: {},
};

/** Returns the cluster on which the draft would run, if the open run has `config`. */
export function clusterOf({ cluster }: Pick<JobDraft, "cluster">, config: Config): Cluster {
  return {
    workers: config.workers,
    backupTasks: typeof config.backupAfter === "number",
    intermediate: config.intermediate ?? "shared",
    coordinator: config.coordinator ?? "plain",
    ...cluster,
  };
}
