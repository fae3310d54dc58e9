// A user's program: its steps, and the process that plays each role in them.

import { errorText } from "@splitbrain/shared/format.js";
import { NEW_NAMES, SETTING } from "@splitbrain/shared/jobs/hadoop-names.js";
import {
  isBuiltIn,
  isNone,
  type Pipeline,
  pipelineOf,
  type Role,
  type Script,
  type StreamingStep,
  scriptsOf,
} from "@splitbrain/shared/jobs/scripts.js";
import type { Module } from "../../../modules/script/src/module/host.js";
import { runOnAnyDate } from "./dates.js";
import { resolve } from "./files.js";
import { type Configured, type ConfiguredStep, configure } from "./hadoop/job.js";
import { frozenVariablesOf, type Task, variablesOf } from "./hadoop/variables.js";
import { runOnEncodedInput } from "./input-encoding.js";
import type { Machine } from "./machine.js";
import { type Result, runProcess, type Step } from "./process.js";

export interface Program {
  readonly isMrjob: boolean;
  /** True for a stored run of release 1.1, which must replay exactly as it ran. */
  readonly isFrozen: boolean;
  /** The result of checking the program. After a failure the program has no steps. */
  readonly checked: Result;
  readonly steps: readonly ConfiguredStep[];
  /** Runs one role of a step. A role that the step lacks copies its input. */
  run(task: Task, role: Role, pieces: readonly string[], split?: Split): Result;
}

/** Where a mapper's input comes from. */
interface Split {
  readonly file?: string;
  readonly startsFile?: boolean;
}

const MAX_STEPS = 100;
const ROLES: readonly Role[] = ["mapper", "combiner", "reducer"];
/** The entries of `sys.path`. Python would import modules from a ZIP archive with such a name. */
const SEARCHED_PATHS = /^\/(?:job|lib|lib\/python.*)$/;
const SILENT: Result = { stdout: [], stderr: [], notes: [] };

export function loadProgram(machine: Machine, module: Module): Program {
  const {
    code,
    files = {},
    params = {},
    language,
    settings,
    repeatedParams,
    binaryFiles,
    encodings,
    revision,
  } = module;
  const isFrozen = !language;
  const listed = scriptsOf(code);
  const scripts = listed.filter(({ name }) => !isBuiltIn(name));
  // The reader of a link consents to the code, and sees no side file.
  const isCode = (path: string) => /\.pyc?$/.test(path) || (!isFrozen && SEARCHED_PATHS.test(path));
  const hidden = Object.keys({ ...files, ...binaryFiles }).find((name) => isCode(resolve(name)));
  if (hidden) return refused(`${hidden} cannot be a side file: name it with the other files of the program`);

  let pipeline: Pipeline;
  try {
    pipeline = pipelineOf(listed);
  } catch (error) {
    return refused(errorText(error));
  }
  const isMrjob = !Array.isArray(pipeline);
  const command = (step: number, role: Role) => {
    const script = (Array.isArray(pipeline) ? pipeline[step]?.[role] : pipeline) as Script;
    const newNames = isFrozen ? undefined : Object.fromEntries(NEW_NAMES);
    return {
      scripts,
      script,
      isMrjob,
      files,
      params,
      language,
      settings,
      repeatedParams,
      binaryFiles,
      encodings,
      newNames,
      revision,
    };
  };

  const checked = runProcess(machine, command(0, "mapper"), []);
  if (checked.failure) return failed(checked);
  // The files of Streaming scripts tell their steps, and an mrjob job reports them when it is checked.
  const steps = Array.isArray(pipeline) ? pipeline.map(stepOf) : (checked.steps ?? []);
  if (steps.length === 0 || steps.length > MAX_STEPS)
    return refused(
      `the job has ${steps.length} steps, and needs from 1 to ${MAX_STEPS}: define mapper, reducer or steps`,
    );

  let job: Configured;
  try {
    job = isFrozen ? withoutSettings(steps) : configure(module, steps, isMrjob);
  } catch (error) {
    return refused(errorText(error));
  }

  return {
    isMrjob,
    isFrozen,
    checked: {
      ...checked,
      notes: [...checked.notes, ...job.notes],
      warnings: [...(checked.warnings ?? []), ...job.warnings],
    },
    steps: job.steps,
    run(task, role, pieces, { file, startsFile } = {}) {
      const step = job.steps[task.step];
      const ofRole = command(task.step, role);
      if (!step?.roles.includes(role) || isBuiltIn(ofRole.script.name)) return copied(pieces);
      // A combiner may have left no line, and then no process starts.
      if (pieces.length === 0 && !isFrozen) return SILENT;

      const address = isMrjob && file !== undefined ? `file://${file}` : file;
      const environment = isFrozen ? frozenVariablesOf(role, address) : variablesOf(step.settings, task, role, address);
      const encoding = task.step === 0 && file !== undefined ? encodings?.[file] : undefined;
      // No task has a negative seed.
      const reseeded = task.otherSeed ? { seed: -task.otherSeed, ignoresOwnSeed: true } : {};
      const seeds = { seed: revision ? seedOf(task, role) : undefined, hashSeed: task.hashSeed, ...reseeded };
      const run = encoding ? runOnEncodedInput : runProcess;
      const ofTask = { ...ofRole, step: task.step, role, environment, encoding, startsFile, ...seeds };
      const runLater = (dateOffset: number) => run(machine, { ...ofTask, dateOffset }, pieces);
      return (revision ?? 0) >= 2 ? runOnAnyDate(runLater) : runLater(0);
    },
  };
}

/** Returns another number for each process of a job. A task that runs again gets the same, and so repeats its output. */
function seedOf({ step, number }: Task, role: Role): number {
  return (number * MAX_STEPS + step) * ROLES.length + ROLES.indexOf(role);
}

function withoutSettings(steps: readonly Step[]): Configured {
  return { steps: steps.map((step) => ({ ...step, settings: [], shuffle: {} })), notes: [], warnings: [] };
}

/** Returns the result of a process that copies its input. */
function copied(pieces: readonly string[]): Result {
  const stdout = pieces.map((text, piece) => ({ piece, lines: text.split("\n").slice(0, -1) }));
  return { ...SILENT, stdout };
}

function stepOf(step: StreamingStep): Step {
  const roles = (Object.keys(step) as Role[]).filter((role) => step[role] && !isNone(step[role].name));
  const jobconf = step.reducer && isNone(step.reducer.name) ? { [SETTING.reduceTasks]: "0" } : {};
  return { name: roles.map((role) => step[role]?.name).join(" | "), roles, sortsValues: false, jobconf };
}

const refused = (message: string): Program => failed({ ...SILENT, failure: { kind: "program", message } });

function failed(checked: Result): Program {
  return { isMrjob: false, isFrozen: false, checked, steps: [], run: () => checked };
}
