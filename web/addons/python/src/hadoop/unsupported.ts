// Refuses or reports the settings that would change a job on Hadoop, and that Splitbrain cannot apply.

import { sentence } from "@splitbrain/shared/format.js";
import { newNameOf, SETTING } from "@splitbrain/shared/jobs/hadoop-names.js";
import type { Module } from "../../../../modules/script/src/module/host.js";
import type { Setting } from "./settings.js";
import { CLASSES, type Remarks } from "./shuffle.js";

/** Settings that change a job's records on Hadoop, or stop it there. The patterns match `name=value`. */
const UNSUPPORTED = [
  /^textinputformat\.record\.delimiter=(?!\n$)/,
  /^mapred\.(?:input\.format|output\.format|mapper|combiner|reducer|output\.value\.groupfn)\.class=/,
  /^mapreduce\.job\.(?:inputformat|outputformat|map|combine|reduce|partitioner|output\.group\.comparator)\.class=/,
  /^(?:mapreduce\.input\.linerecordreader\.line|mapred\.linerecordreader)\.maxlength=/,
  /^stream\.(?:map|reduce)\.(?:input|output)=(?!text$)/,
  /^stream\.map\.input\.ignoreKey=false/i,
  /^stream\.recordreader\./,
];

const OTHER_INPUT_FORMAT =
  "With any format but TextInputFormat, Hadoop begins each line of the mapper's input with a key, such as its byte offset, and a tab";

export function isUnsupported([name, value]: Setting): boolean {
  const classes = CLASSES.get(newNameOf(name));
  return classes ? !classes.includes(value.trim()) : UNSUPPORTED.some((pattern) => pattern.test(`${name}=${value}`));
}

/** Adds the remarks on one setting, or throws to refuse it. */
export function review(module: Module, [name, value]: Setting, remarks: Remarks): void {
  if (name.endsWith(".separator") && value === "\\t")
    remarks.notes.push(`The setting ${name} is a backslash and a t, as on Hadoop. For a tab, leave it out.`);
  if (!isUnsupported([name, value])) return;

  const problem = `${name}=${JSON.stringify(value)} is not supported`;
  const advice = adviceOn(name);
  if (!mustRun(module, name)) throw new Error(`the setting ${problem}: ${advice}`);
  remarks.warnings.push(
    `The setting ${problem} and is ignored, so Hadoop may fail or give other records. ${sentence(advice)}`,
  );
}

/** Adds a warning about a setting with an invalid value, or throws to refuse it. */
export function rejectValue(module: Module, name: string, problem: string, { warnings }: Remarks): void {
  if (!mustRun(module, name)) throw new Error(problem);
  warnings.push(`${sentence(problem)} It is ignored here, but Hadoop may fail.`);
}

/** Stored runs and stories can have any parameter, and anything in JOBCONF but a comparator. Such a job must run. */
function mustRun({ settings = [], params = {} }: Module, name: string): boolean {
  const isFromCode = !settings.some((setting) => setting.name === name);
  return Object.hasOwn(params, name) || (isFromCode && !name.includes("comparator"));
}

function adviceOn(name: string): string {
  if (/input\.?format\.class$/.test(name)) return `remove it. ${OTHER_INPUT_FORMAT}`;
  if (name === "mapreduce.job.partitioner.class") return `Streaming takes its partitioner from ${SETTING.partitioner}`;
  const known = CLASSES.get(newNameOf(name))?.[0];
  return known ? `use ${known}` : "remove it";
}
