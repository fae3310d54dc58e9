// The shell commands that run the draft outside the page.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import { isPython } from "@splitbrain/shared/jobs/language.js";
import { pipeFor, shellPath } from "@splitbrain/shared/jobs/pipe.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { hasCombiner, scriptsOf } from "@splitbrain/shared/jobs/scripts.js";
import { separate } from "@splitbrain/shared/jobs/side-data.js";
import { type JobDraft, paramsOf } from "../job-draft.js";
import { withArguments } from "./scripts.js";

/** More files than this stand for a folder. */
const MAX_NAMED_FILES = 3;

export const programFilesOf = ({ program }: JobDraft, code: string): string[] =>
  isPython(code) ? scriptsOf(code).map(({ name }) => name) : [`${exampleNamed(program) ? program : "program"}.js`];

export function commandsFor(draft: JobDraft, code = ""): { job: string; stream: string } {
  const { reduceTasks, records, combine, skipHeader, skipBadRecords } = draft;
  const program = (isPython(code) ? scriptsOf(code).map(withArguments) : programFilesOf(draft, code))
    .map(shellPath)
    .join(" ");
  const combiner = combine ? "--combiner on" : isPython(code) && hasCombiner(code) && "--combiner off";
  const input = inputsOf(draft);
  const params = Object.entries(draft.params).map(
    ([name, value]) => value !== "" && `--param ${shellPath(`${name}=${value}`)}`,
  );
  const reading = [
    records === "whole" && "--records whole",
    skipHeader && "--skip-header",
    skipBadRecords && "--skip-bad-records",
    ...params,
  ];
  const command = (...words: (string | false)[]) => ["npx splitbrain", ...words.filter(Boolean)].join(" ");
  return {
    job: command("job", program, input, `--reduce-tasks ${reduceTasks}`, combiner, ...reading),
    stream: isPython(code) ? pipeOf(draft, code) : command("stream all", program, input, "--plain", ...reading),
  };
}

function pipeOf(draft: JobDraft, code: string): string {
  const params = paramsOf(draft, code);
  try {
    const input = inputsOf({ ...draft, files: separate(code, draft.files, params).inputs }).replace(/\/$/, "/*");
    return pipeFor(code, draft.skipHeader ? `<(tail -q -n +2 ${input})` : input, params);
  } catch (error) {
    return `# ${sentence(errorText(error))}`;
  }
}

function inputsOf({ input, files }: JobDraft): string {
  if (input !== "own" || files.length === 0) return "input.txt";
  return files.length > MAX_NAMED_FILES ? "input/" : files.map(({ name }) => shellPath(name)).join(" ");
}
