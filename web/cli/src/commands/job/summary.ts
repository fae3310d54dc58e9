// What `splitbrain job` prints about a job that has ended.

import { bytes, count, list, seconds, span } from "@splitbrain/shared/format.js";
import type { Chain } from "@splitbrain/shared/internal/extras.js";
import { titleOf } from "@splitbrain/shared/jobs/chain.js";
import { readsInWords } from "@splitbrain/shared/jobs/reads.js";
import type { FaultKind, InjectedFault } from "./faults.js";
import type { Result, Task } from "./worker.js";

export interface InputSize {
  readonly files: number;
  readonly bytes: number;
  readonly splits: number;
}

const FAULT_TEXTS: Record<FaultKind, string> = {
  crash: "crashed",
  "disk-loss": "crashed and lost its disk",
  pause: "paused",
  straggler: "became 20 times slower",
  isolation: "was cut off",
  "message-loss": "lost 30 % of its messages",
};

/** The counters that every job has. Those of a program are results, so the short summary shows them. */
const ROUTINE_COUNTERS = [
  "map-input-records",
  "map-output-pairs",
  "combine-output-pairs",
  "reduce-input-pairs",
  "reduce-input-groups",
];

/** Returns a section: its first line has the label, and the others are indented as far. */
export const section = (label: string, lines: readonly string[]): string[] =>
  lines.map((line, i) => `${(i === 0 ? label : "").padEnd(10)}${line}`);

/** Returns at most three lines, however many steps, faults and counters the job has. */
export function shortSummary(name: string, input: InputSize, { job, faults, chain }: Result): string[] {
  const ofChain = chain ? ` in the last of ${count(chain.jobs.length, "job")}` : "";
  const repeated = redone(job, false).map((tasks) => `redone: ${tasks}`);
  const incidents = [...(faults.length > 0 ? [`${faults.length} injected`] : []), ...timeouts(job), ...repeated];
  const own = job.counters.filter(({ name }) => !ROUTINE_COUNTERS.includes(name));
  const counted = own.map(({ name, value }) => `${name} ${value}`);
  return [
    ...section("Job", [`${jobLine(name, input)}: ${tasksLine(job)}${ofChain}`]),
    ...section(faults.length > 0 ? "Faults" : "Tasks", incidents.length > 0 ? [incidents.join("; ")] : []),
    ...section("Counters", counted.length > 0 ? [counted.join(", ")] : []),
  ];
}

export function verboseSummary(
  name: string,
  input: InputSize,
  task: Task,
  { job, faults, chain, reads, taskTimeout }: Result,
): string[] {
  const { config } = task;
  const isPaper = config.mapReduce === "paper";
  const cluster = [
    `as in the ${config.mapReduce}`,
    count(config.workers ?? 0, "worker"),
    isPaper || config.intermediate === "local" ? "local disks" : "a shared file system",
    ...(task.hasBackups ? ["backup tasks"] : []),
    ...(isPaper ? [] : [`timeout ${span(taskTimeout)}`]),
    `seed ${config.seed}`,
  ];
  return [
    ...section("Job", [jobLine(name, input)]),
    ...section("Steps", chain ? stepLines(chain) : []),
    ...section("Tasks", [`${tasksLine(job)}${chain ? " in the last job" : ""}`]),
    ...section("Cluster", [cluster.join(", ")]),
    ...section("Reads", reads ? [`${readsInWords(reads)}${chain ? " in the last job" : ""}`] : []),
    ...section("Faults", faults.map(faultLine)),
    ...section("Timeouts", timeouts(job)),
    // A failed worker's running tasks are not counted, so “nothing” could be false as in the paper, or after a timeout.
    ...section("Redone", redone(job, faults.length > 0 && !isPaper && job.reissued === 0)),
    ...section("Counters", counterLines(job.counters)),
  ];
}

const jobLine = (name: string, input: InputSize): string =>
  `${name} on ${count(input.files, "file")} (${bytes(input.bytes)})`;

function tasksLine({ maps, reduces, counters }: Result["job"]): string {
  const combines = counters.some(({ name }) => name === "combine-output-pairs");
  return `${count(maps.length, "map task")}, ${count(reduces.length, "reduce task")}, ${combines ? "with a" : "no"} combiner`;
}

/** A task that has timed out need not run again: its slow worker may still finish first. */
const timeouts = ({ reissued }: Result["job"]): string[] =>
  reissued > 0 ? [`${count(reissued, "task")} timed out`] : [];

const stepLines = (chain: Chain): string[] =>
  chain.jobs.map((job) =>
    [titleOf(job, chain), ...(job.counters ?? []).map(({ name, value }) => `${name} ${value}`)].join("  "),
  );

const faultLine = ({ kind, worker, task, from, to }: InjectedFault): string =>
  `${seconds(from).padStart(9)}  ${worker} ${FAULT_TEXTS[kind]} during ${task}, ${to === null ? "until the end" : `for ${span(to - from)}`}`;

function redone({ lost, backups }: Result["job"], saysNothing: boolean): string[] {
  const parts = [
    ...(lost > 0 ? [`${count(lost, "map task")} whose output was lost`] : []),
    ...(backups > 0 ? [count(backups, "backup task")] : []),
  ];
  return parts.length > 0 ? [list(parts)] : saysNothing ? ["nothing"] : [];
}

function counterLines(counters: Result["job"]["counters"]): string[] {
  const rows = counters.map(({ name, value }) => [value.toLocaleString("en"), name] as const);
  const width = Math.max(0, ...rows.map(([value]) => value.length));
  return rows.map(([value, name]) => `${value.padStart(width)}  ${name}`);
}
