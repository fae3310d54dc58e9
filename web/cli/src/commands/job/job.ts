// `splitbrain job`: runs a MapReduce job on the simulated cluster, and writes its output. A worker runs it, so that
// this thread can show the progress and take a signal.

import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { bytes, count } from "@splitbrain/shared/format.js";
import { type JobInput, Playground } from "@splitbrain/shared/internal/extras.js";
import { adviceFor } from "@splitbrain/shared/jobs/advice.js";
import { compareOutput } from "@splitbrain/shared/jobs/expected.js";
import { outputName } from "@splitbrain/shared/jobs/file-names.js";
import { buildModule, type Module } from "@splitbrain/shared/jobs/module/build.js";
import { MAX_PAGE_BYTES, planFor } from "@splitbrain/shared/jobs/plan.js";
import { appOf } from "@splitbrain/shared/jobs/programs.js";
import { type InputFile, inputsOf, totalBytes } from "@splitbrain/shared/jobs/splits.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import type { Arguments } from "../../arguments.js";
import { interruption, type Outcome, UsageError } from "../../command.js";
import { loadEngine } from "../../engine.js";
import { Progress } from "../../io/progress.js";
import { printNote, writeData } from "../../io/terminal.js";
import { inputPaths } from "../../jobs/input-paths.js";
import { problemLines, skippedLines } from "../../jobs/problem.js";
import { type ProgramSource, programIn, programOf, recordsIn, requireTables } from "../../jobs/program-source.js";
import { sideDataOf } from "../../jobs/side-data.js";
import { optimiseInOwnThread } from "../../tiering.js";
import { readExpected, readInputs, readSideFiles, withoutExpected } from "./inputs.js";
import { type Options, optionsOf, type Values } from "./options.js";
import { JobFolder, SAVED_RUN } from "./output.js";
import { section, shortSummary, verboseSummary } from "./summary.js";
import { exitCodeOf, findingLines, verdictLines } from "./verdict.js";
import type { Result, Task, WorkerMessage } from "./worker.js";

const WORKER = new URL("./job-worker.js", import.meta.url);
const STANDARD_OUTPUT = "-";
const EXAMPLE = "as in “splitbrain job word-count book.txt”";
const SKIPS_QUOTED = 3;
const OUT_OF_MEMORY =
  "The simulated cluster has run out of memory, because it keeps every pair. " +
  "Try --combiner on, or for JavaScript “splitbrain stream all”, which takes any size.";

export async function run({ values, operands, given }: Arguments<"job">): Promise<Outcome> {
  if (operands.length === 0)
    throw new UsageError(`Which program? Name an example, a .js file or .py files, ${EXAMPLE}.`);
  const { source, named } = programIn(operands, values.pattern);
  if (named.length === 0) throw new UsageError(`Which input? Name files, folders or -, ${EXAMPLE}.`);
  const options = optionsOf(values);
  const isPrinted = values.out === STANDARD_OUTPUT;
  if (isPrinted && (values.json || values["save-run"]))
    throw new UsageError(`--${values.json ? "json" : "save-run"} needs a folder for the output, not --out -.`);
  if (source.code === null && (options.reduceTasks === 0 || options.settings.length > 0))
    throw new UsageError(`${source.name} is built into the engine, so it takes neither -D nor --reduce-tasks 0.`);

  const program = programOf(source);
  const paths = inputPaths(named, isPrinted ? undefined : values.out);
  const { sidePaths, params, inputs } = sideDataOf(program, paths, values);
  const side = await readSideFiles(sidePaths, program.language);
  const mapped = withoutExpected(inputs, values.expect);
  requireTables(source, mapped);
  const { files, skippedFiles } = await readInputs(mapped, program.language, values["skip-bad-files"]);
  const expectedTexts = values.expect === undefined ? null : await readExpected(values.expect);
  const module = buildModule(program, { inputs: files, side, params, settings: options.settings });
  const folder = isPrinted ? undefined : new JobFolder(values.out, !given.includes("out"));
  const task = taskFor(source, module, files, values, options);

  folder?.begin();
  optimiseInOwnThread();
  const progress = new Progress("starting the cluster");
  const result = await Promise.race([runInWorker(task, source, progress), interruption()]).finally(() =>
    progress.end(),
  );
  if (typeof result === "number")
    return {
      lines: isPrinted ? [] : [`Interrupted (${progress.line}). No file was written.`],
      json: { program: source.name, interrupted: true },
      exitCode: result,
    };

  const { job, output, failure, skipped, leftOut, faults, fingerprint, savedRun, chain, reads, trial } = result;
  const findings = trial?.findings ?? [];
  const notes = [...(trial?.advice ?? []), ...(trial?.notes ?? []), ...notesOnOptions(source, options, result)];
  const texts = output?.files.map(({ text }) => text);
  const expected = texts && expectedTexts ? compareOutput(texts, expectedTexts) : null;
  const earlier = folder?.finish(output, savedRun);
  if (isPrinted) output?.files.every(({ text }) => writeData(text));
  const input = { files: files.length, bytes: totalBytes(files), splits: result.splits };
  // `skipped` has only the records of the last job of a chain.
  const quotedSkips = skipped.length === 0 && leftOut?.first ? [leftOut.first] : skipped.slice(0, SKIPS_QUOTED);
  const lines = [
    ...(values.verbose ? verboseSummary(source.name, input, task, result) : shortSummary(source.name, input, result)),
    ...section("Skipped", skippedLines(source, quotedSkips)),
    ...section("Notes", notes),
    ...(folder ? filesWritten(folder, result) : []),
    ...section("Earlier", earlier === undefined ? [] : [`the previous job's files have moved to ${earlier}`]),
    ...findings.flatMap(findingLines),
    "",
    ...verdictLines(result, expected, values),
    ...(failure ? problemLines(source, failure) : []),
  ];
  if (isPrinted) await printNote(lines);
  const json = {
    program: source.name,
    outcome: output ? (output.equal ? "equal" : "different") : job.phase === "failed" ? "failed" : "stuck",
    input: { ...input, skippedFiles },
    seed: options.seed,
    fingerprint,
    duration: job.doneAt === null ? null : job.doneAt - job.submittedAt,
    faults,
    redone: { timedOut: job.reissued, lost: job.lost, backups: job.backups },
    reads,
    counters: Object.fromEntries(job.counters.map(({ name, value }) => [name, value])),
    files: output?.files.map(({ name }) => join(values.out, name)) ?? [],
    lines: output?.lines ?? null,
    savedRun: savedRun === undefined ? null : join(values.out, SAVED_RUN),
    failure,
    skipped,
    leftOut: leftOut ?? null,
    notes: [...findings.map(({ text }) => text), ...notes],
    chain,
    trial,
    expected,
  };
  return { lines: isPrinted ? [] : lines, json, exitCode: exitCodeOf(result, expected, values) };
}

/** Returns notes on options that are missing or had no effect. */
function notesOnOptions(
  { example, code, language }: ProgramSource,
  { combine, reduceTasks }: Options,
  { reduceCounts }: Result,
): string[] {
  const notes: string[] = [];
  const definesCombine = !example && language === "javascript" && /\bcombine\s*[(=:]/.test(code ?? "");
  const hasShuffle = [...reduceCounts].some((tasks) => tasks > 0);
  if (definesCombine && combine === undefined && hasShuffle)
    notes.push("The combiner is off. To use combine, add --combiner on.");

  const stated = [...reduceCounts].find((tasks) => tasks !== reduceTasks);
  if (reduceTasks !== undefined && stated !== undefined)
    notes.push(
      `The program or a setting asks for ${count(stated, "reduce task")}, which overrides --reduce-tasks ${reduceTasks}.`,
    );
  return notes;
}

/** Splits the files and completes the options, as the page does. It prints the page's advice on the input. */
function taskFor(
  source: ProgramSource,
  module: Module,
  files: readonly InputFile[],
  values: Values,
  options: Options,
): Task {
  if (values["save-run"] && totalBytes(files) > MAX_PAGE_BYTES)
    throw new UsageError(`The page opens jobs of at most ${bytes(MAX_PAGE_BYTES)}, so leave out --save-run.`);
  const { example, code, language } = source;
  const records = recordsIn(values.records) ?? example?.records ?? "lines";
  const splitting = { records, example, language };
  const skipsHeader = values["skip-header"];
  const inputs = files.map((file) => ({ ...file, skipsHeader }));
  void printNote(
    adviceFor(inputs, splitting).map(({ kind, text, example }) =>
      [
        text,
        kind === "header" && !skipsHeader && "Add --skip-header to leave it out.",
        example && `Try the program ${example}.`,
      ]
        .filter(Boolean)
        .join(" "),
    ),
  );
  const hasSideData = Object.keys({ ...module.files, ...module.params }).length > 0 || module.settings !== undefined;
  const isPlainExample = example && language === "javascript" && (code === null || !hasSideData);
  const job: JobInput = {
    app: isPlainExample
      ? appOf(example, { pattern: values.pattern, records, reduceTasks: options.reduceTasks })
      : { module },
    records,
    ...planFor(files, { ...splitting, code, reduceTasks: options.reduceTasks, combine: options.combine }),
    skipBadRecords: values["skip-bad-records"],
    inputs: inputsOf(inputs, splitting),
  };
  loadEngine();
  const config: Task["config"] = {
    servers: 0,
    clients: 0,
    workers: options.workers,
    seed: options.seed,
    mapReduce: options.mapReduce,
    topology: options.mapReduce === "paper" ? Playground.preset("racks").topology : null,
    intermediate: values["local-disks"] ? "local" : "shared",
    longPoll: true,
  };
  const { faults, taskTimeout } = options;
  return {
    job,
    config,
    taskTimeout,
    faults,
    isOwn: !example,
    hasBackups: values["backup-tasks"],
    savesRun: values["save-run"],
  };
}

const runInWorker = (task: Task, source: ProgramSource, progress: Progress): Promise<Result> =>
  new Promise((resolve, reject) => {
    let hasStarted = false;
    // With `stderr`, what the engine prints when it fails does not reach the terminal.
    new Worker(WORKER, { workerData: task, stderr: true })
      .on("error", (error: NodeJS.ErrnoException) => {
        // If a module gets no memory to start with, a smaller job would not help.
        if (error instanceof RangeError && !hasStarted) return reject(error);
        reject(isTrap(error) || error.code === "ERR_WORKER_OUT_OF_MEMORY" ? new UsageError(OUT_OF_MEMORY) : error);
      })
      .on("exit", () => reject(new Error("the worker thread ended without a result")))
      .on("message", (message: WorkerMessage) => {
        hasStarted = true;
        if ("progress" in message) progress.show(message.progress);
        else if ("printed" in message) void printNote(message.printed);
        else if ("result" in message) resolve(message.result);
        else {
          const [first = "", ...more] = problemLines(source, message.refusal);
          reject(new UsageError(first, more));
        }
      });
  });

function filesWritten(folder: JobFolder, { output, savedRun }: Result): string[] {
  const { path } = folder;
  const last = (output?.files.length ?? 0) - 1;
  const isEarlier = folder.earlierFiles().some((name) => name !== SAVED_RUN);
  const written = output
    ? `${count(output.lines, "line")} in ${join(path, outputName(0))}${last > 0 ? ` to ${outputName(last)}` : ""}`
    : `none${isEarlier ? `; the files in ${path} are of an earlier job` : ""}`;
  const saved = `${join(path, SAVED_RUN)}; type “splitbrain play”, and drop this file on the page`;
  return [...section("Output", [written]), ...section("Run", savedRun === undefined ? [] : [saved])];
}
