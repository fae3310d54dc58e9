// The shell commands that run the draft outside the page.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import { SETTING } from "@splitbrain/shared/jobs/hadoop-names.js";
import type { Program } from "@splitbrain/shared/jobs/language.js";
import { formatSettings } from "@splitbrain/shared/jobs/module/settings.js";
import { pipeFor, shellPath } from "@splitbrain/shared/jobs/pipe.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { hasCombiner, scriptsOf } from "@splitbrain/shared/jobs/scripts.js";
import { separate } from "@splitbrain/shared/jobs/side-data.js";
import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import { skippingOf } from "../input/headers.js";
import { readableFiles } from "../input/splits.js";
import { type JobDraft, paramsOf, settingsOf } from "../job-draft.js";
import { withArguments } from "./python-files.js";
import { reduceTasksOf } from "./reduce-tasks.js";

/** More files than this stand for a folder. */
const MAX_NAMED_FILES = 3;
const ALWAYS_SHUFFLES = "# “splitbrain stream all” always shuffles, so it needs a job with reduce tasks.";
const MIXED_HEADERS = "# A command skips the header of every file, or of none.";
const INVALID_SETTINGS = "# Correct the Hadoop settings first.";

export const programFilesOf = ({ program }: JobDraft, { code, language }: Program): string[] =>
  language === "python"
    ? scriptsOf(code).map(({ name }) => name)
    : [`${exampleNamed(program) ? program : "program"}.js`];

/** `inputFiles` say whose headers are skipped. */
export function commandsFor(
  draft: JobDraft,
  program: Program,
  inputFiles: readonly InputFile[] = [],
): { job: string; stream: string } {
  const { settings, problem } = settingsOf(draft);
  if (problem) return { job: INVALID_SETTINGS, stream: INVALID_SETTINGS };
  const skipping = skippingOf(inputFiles);
  if (skipping === "some") return { job: MIXED_HEADERS, stream: MIXED_HEADERS };

  const skipHeader = skipping === "all";
  const { records, combine, skipBadRecords } = draft;
  const isPython = program.language === "python";
  const names = isPython ? scriptsOf(program.code).map(withArguments) : programFilesOf(draft, program);
  const paths = names.map(shellPath).join(" ");
  const input = inputsOf({ ...draft, files: readableFiles(draft, program) });
  const { count, isFixed } = reduceTasksOf(draft, program);
  const combiner = combine ? "--combiner on" : isPython && hasCombiner(program.code) && "--combiner off";
  const params = Object.entries(paramsOf(draft, program)).flatMap(([name, values]) =>
    [values].flat().map((value) => `--param ${shellPath(`${name}=${value}`)}`),
  );
  const reading = [
    records === "whole" && "--records whole",
    skipHeader && "--skip-header",
    skipBadRecords && "--skip-bad-records",
    ...params,
  ];
  const command = (...words: (string | false)[]) => ["npx splitbrain", ...words.filter(Boolean)].join(" ");
  const job = command(
    "job",
    paths,
    input,
    !isFixed && `--reduce-tasks ${count}`,
    combiner,
    ...reading,
    formatSettings(settings),
  );
  if (isPython) return { job, stream: pipeOf(draft, program, skipHeader) };
  return {
    job,
    stream: count === 0 ? ALWAYS_SHUFFLES : command("stream all", paths, input, "--plain", ...reading),
  };
}

function pipeOf(draft: JobDraft, program: Program, skipHeader: boolean): string {
  const params = paramsOf(draft, program);
  const noShuffle = reduceTasksOf(draft, program).count === 0 ? [{ name: SETTING.reduceTasks, value: "0" }] : [];
  const settings = [...noShuffle, ...settingsOf(draft).settings];
  try {
    const files = separate(program, readableFiles(draft, program), params).inputs;
    const input = inputsOf({ ...draft, files }).replace(/\/$/, "/*");
    return pipeFor(program.code, skipHeader ? withoutHeaders(input) : input, params, settings);
  } catch (error) {
    return `# ${sentence(errorText(error))}`;
  }
}

/** As in the page, a file's header is its first line with any text. */
const withoutHeaders = (paths: string): string =>
  String.raw`<(for f in ${paths}; do awk 'data; /[^ \t\r]/ { data = 1 }' < "$f"; done)`;

function inputsOf({ input, files }: JobDraft): string {
  if (input !== "own" || files.length === 0) return "input.txt";
  return files.length > MAX_NAMED_FILES ? "input/" : files.map(({ name }) => shellPath(name)).join(" ");
}
