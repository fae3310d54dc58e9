// The contents of the job form. They are kept while the page is open, also when another panel is shown, and stored nowhere else.

import type { JobInput } from "splitbrain";
import type { AppName } from "../view-model/jobs.js";
import type { Collection } from "../view-model/saved.js";

const files: Record<string, string> = import.meta.glob("../../../web/script/examples/*.js", {
  query: "?raw",
  import: "default",
  eager: true,
});

export interface Example {
  readonly name: string;
  readonly code: string;
}

/** The name of an example: the comment in its first line, or else its file name. */
const exampleName = (path: string, code: string) => {
  const name =
    /^\/\/ (\S.{2,60})\n/.exec(code)?.[1] ?? (/([^/]+)\.js$/.exec(path)?.[1] ?? path).replaceAll(/[-_]/g, " ");
  return name.charAt(0).toUpperCase() + name.slice(1);
};

/** The examples. Word count comes first, since it is the best known. */
export const EXAMPLES: readonly Example[] = Object.entries(files)
  .map(([path, code]): Example => ({ name: exampleName(path, code), code }))
  .sort((one, other) => Number(/^word count/i.test(other.name)) - Number(/^word count/i.test(one.name)));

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

/** Converts the form's choice of application to the engine's format, with the grep pattern or the user's code. */
export function appOf({ app, pattern, code }: Draft): JobInput["app"] {
  if (app === "grep") return { grep: { pattern } };
  return app === "script" ? { script: { code } } : app;
}
