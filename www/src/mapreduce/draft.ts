// The contents of the job form. They are kept while the page is open, also when another panel is shown, and stored nowhere else.

import type { JobInput } from "splitbrain";
import type { AppName } from "../model/jobs.js";
import type { Collection } from "../model/saved.js";
import { EXAMPLES } from "./examples.js";

export type Input = JobInput["inputs"][number];

export interface Draft {
  app: AppName;
  /** The pattern of the distributed grep. */
  pattern: string;
  code: string;
  text: Collection | "own";
  pasted: string;
  files: readonly Input[];
  reduceTasks: number;
  records: JobInput["records"];
  combine: boolean;
  skipBadRecords: boolean;
  /** The job that was submitted last, so that it can be submitted again. */
  last: JobInput | null;
}

export const draft: Draft = {
  app: "word-count",
  pattern: "whale",
  code: EXAMPLES[0]?.code ?? "",
  text: "chapters",
  pasted: "",
  files: [],
  reduceTasks: 10,
  records: "whole",
  combine: false,
  skipBadRecords: false,
  last: null,
};

export function appOf({ app, pattern, code }: Draft): JobInput["app"] {
  if (app === "grep") return { grep: { pattern } };
  return app === "script" ? { script: { code } } : app;
}
