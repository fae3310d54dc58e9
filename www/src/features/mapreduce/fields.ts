// The contents of the job form. They outlive the form, and the program and the pasted text are drafts, which survive a reload too.

import type { Collection } from "@splitbrain/shared/saved-run.js";
import type { JobInput } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import type { AppName } from "../../model/jobs.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { draftAt } from "../../ui/drafts/store.js";

const files: Record<string, string> = import.meta.glob("../../../../web/script/examples/*.js", {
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

export interface JobFields {
  app: AppName;
  /** The pattern of the distributed grep. */
  pattern: string;
  readonly program: Draft;
  text: Collection | "own";
  readonly pasted: Draft;
  files: readonly Input[];
  /** What the decoder has assumed about the files. */
  notes: readonly string[];
  reduceTasks: number;
  records: JobInput["records"];
  combine: boolean;
  skipBadRecords: boolean;
  /** The job that was submitted last, so that it can be submitted again. */
  last: JobInput | null;
}

const fieldsByConnection = new WeakMap<Connection, JobFields>();

/** Returns the job form of a cluster. It begins with the user's own program and text, if there are drafts of them. */
export function fieldsOf(connection: Connection): JobFields {
  const fields = fieldsByConnection.get(connection) ?? initialFields(connection.draftScope);
  fieldsByConnection.set(connection, fields);
  return fields;
}

function initialFields(scope: string): JobFields {
  const [program, pasted] = [draftAt(`splitbrain.job-program/${scope}`), draftAt(`splitbrain.job-text/${scope}`)];
  program.original = EXAMPLES[0]?.code ?? "";
  for (const { code } of EXAMPLES) program.supplied.add(code);
  return {
    app: program.supplied.has(program.text) && program.asides.length === 0 ? "word-count" : "script",
    pattern: "whale",
    program,
    text: pasted.text === "" && pasted.asides.length === 0 ? "chapters" : "own",
    pasted,
    files: [],
    notes: [],
    reduceTasks: 10,
    records: "whole",
    combine: false,
    skipBadRecords: false,
    last: null,
  };
}

/** Converts the form's choice of application to the engine's format, with the grep pattern or the user's code. */
export function appOf({ app, pattern, program }: JobFields): JobInput["app"] {
  if (app === "grep") return { grep: { pattern } };
  return app === "script" ? { script: { code: program.text } } : app;
}
