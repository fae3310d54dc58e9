// The options of `splitbrain job` that describe the cluster, its settings and its faults.

import { errorText } from "@splitbrain/shared/format.js";
import type { Micros } from "@splitbrain/shared/internal/extras.js";
import { SETTING } from "@splitbrain/shared/jobs/hadoop-names.js";
import { parseSetting, type Setting } from "@splitbrain/shared/jobs/module/settings.js";
import type { Arguments } from "../../arguments.js";
import { UsageError } from "../../command.js";
import { numberIn } from "../../option-values.js";
import { FAULTS } from "../table.js";
import type { FaultKind } from "./faults.js";

export type Values = Arguments<"job">["values"];

const MAX_WORKERS = 32;
const MAX_REDUCE_TASKS = 1_000;
const MAX_TIMEOUT_SECONDS = 3_600;
const SECOND: Micros = 1_000_000;

export interface Options {
  readonly mapReduce: "lab" | "paper";
  readonly workers: number;
  readonly seed: number;
  readonly faults: readonly FaultKind[];
  readonly settings: readonly Setting[];
  /** Undefined where the size of the input decides. */
  readonly reduceTasks: number | undefined;
  readonly combine: boolean | undefined;
  readonly taskTimeout: Micros | undefined;
}

/** Throws `UsageError` for a value that is not allowed. */
export function optionsOf(values: Values): Options {
  const { workers, seed, faults, "reduce-tasks": reduceTasks, "task-timeout": timeout, combiner } = values;
  if (combiner !== undefined && combiner !== "on" && combiner !== "off")
    throw new UsageError(`--combiner is on or off, not “${combiner}”.`);
  const mapReduce = values["as-in"];
  if (mapReduce !== "lab" && mapReduce !== "paper")
    throw new UsageError(`--as-in is lab or paper, not “${mapReduce}”.`);
  if (mapReduce === "paper" && timeout !== undefined)
    throw new UsageError(
      "With --as-in paper, the coordinator pings the workers and tasks never time out. Leave out --task-timeout.",
    );
  return {
    mapReduce,
    workers: numberIn("workers", workers, 1, MAX_WORKERS),
    seed: numberIn("seed", seed, 0, Number.MAX_SAFE_INTEGER),
    faults: faults === undefined ? [] : faultsIn(faults),
    settings: settingsIn(values),
    reduceTasks: reduceTasks === undefined ? undefined : numberIn("reduce-tasks", reduceTasks, 0, MAX_REDUCE_TASKS),
    combine: combiner === undefined ? undefined : combiner === "on",
    taskTimeout: timeout === undefined ? undefined : SECOND * numberIn("task-timeout", timeout, 1, MAX_TIMEOUT_SECONDS),
  };
}

function settingsIn({ jobconf = [], partitioner }: Values): Setting[] {
  const ofPartitioner = partitioner === undefined ? [] : [{ name: SETTING.partitioner, value: partitioner }];
  try {
    return [...ofPartitioner, ...jobconf.map(parseSetting)];
  } catch (error) {
    throw new UsageError(`-D: ${errorText(error)}`);
  }
}

function faultsIn(list: string): FaultKind[] {
  const names = list.split(",").map((name) => name.trim());
  const unknown = names.find((name) => name !== "all" && !FAULTS.some((kind) => kind === name));
  if (unknown !== undefined)
    throw new UsageError(`--faults is all, or some of ${FAULTS.join(",")}. There is no fault “${unknown}”.`);
  return FAULTS.filter((kind) => names.includes(kind) || names.includes("all"));
}
