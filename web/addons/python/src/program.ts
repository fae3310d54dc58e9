// A user's program: its steps, and the process that plays each role in them.

import { errorText } from "@splitbrain/shared/format.js";
import { pipelineOf, type Role, type Script, type StreamingStep, scriptsOf } from "@splitbrain/shared/jobs/scripts.js";
import type { Module } from "../../../modules/script/src/module/host.js";
import { resolve } from "./files.js";
import type { Machine } from "./machine.js";
import { type Result, runProcess, type Step } from "./process.js";

export interface Program {
  readonly isMrjob: boolean;
  /** The result of checking it. After a failure it has no steps. */
  readonly checked: Result;
  readonly steps: readonly Step[];
  /** A role that the step lacks copies its input. `file` is the name of a mapper's input. */
  run(step: number, role: Role, pieces: readonly string[], file?: string): Result;
}

const MAX_STEPS = 100;
const SILENT: Result = { stdout: [], stderr: [], notes: [] };

export function loadProgram(machine: Machine, { code, files = {}, params = {} }: Module): Program {
  const scripts = scriptsOf(code);
  // The reader of a link consents to the code, and sees no side file.
  const hidden = Object.keys(files).find((name) => /\.pyc?$/.test(resolve(name)));
  if (hidden) return refused(`${hidden} cannot be a side file: name it with the other files of the program`);
  let pipeline: ReturnType<typeof pipelineOf>;
  try {
    pipeline = pipelineOf(scripts);
  } catch (error) {
    return refused(errorText(error));
  }
  const isMrjob = !Array.isArray(pipeline);
  const command = (step: number, role: Role) => {
    const script = (Array.isArray(pipeline) ? pipeline[step]?.[role] : pipeline) as Script;
    return { scripts, script, isMrjob, files, params };
  };
  const checked = runProcess(machine, command(0, "mapper"), []);
  const steps = checked.failure ? [] : Array.isArray(pipeline) ? pipeline.map(stepOf) : (checked.steps ?? []);
  if (!checked.failure && (steps.length === 0 || steps.length > MAX_STEPS))
    return refused(
      `the job has ${steps.length} steps, and needs from 1 to ${MAX_STEPS}: define mapper, reducer or steps`,
    );
  return {
    isMrjob,
    checked,
    steps,
    run(step, role, pieces, file) {
      if (!steps[step]?.roles.includes(role))
        return { ...SILENT, stdout: pieces.map((text, piece) => ({ piece, lines: text.split("\n").slice(0, -1) })) };
      const address = isMrjob ? `file://${file}` : `${file}`;
      const environment = {
        mapreduce_task_ismap: String(role !== "reducer"),
        ...(file !== undefined && { mapreduce_map_input_file: address, map_input_file: address }),
      };
      return runProcess(machine, { ...command(step, role), step, role, environment }, pieces);
    },
  };
}

function stepOf(step: StreamingStep): Step {
  const roles = (Object.keys(step) as Role[]).filter((role) => step[role]);
  return { name: roles.map((role) => step[role]?.name).join(" | "), roles, sortsValues: true };
}

function refused(message: string): Program {
  const checked: Result = { ...SILENT, failure: { kind: "program", message } };
  return { isMrjob: false, checked, steps: [], run: () => checked };
}
