// The cluster that a job needs, and whether the open run has it.

import { backupAfterFor, USUAL_TIMEOUT } from "@splitbrain/shared/task-timeout.js";
import type { Config, Micros } from "splitbrain";
import { isOver } from "../../model/jobs.js";
import { isClaiming, type View } from "../../model/view.js";

/** The settings that cannot change during a run. */
export interface Cluster {
  readonly workers: number;
  readonly backupTasks: boolean;
  readonly intermediate: "shared" | "local";
  readonly coordinator: "plain" | "replicated";
}

export const MAX_WORKERS = 32;
/** The Raft servers that keep the state of a replicated coordinator. */
const SERVERS = 3;

/** Returns the cluster on which a draft would run, if the open run has `config`. */
export function clusterOf({ cluster }: { readonly cluster: Partial<Cluster> }, config: Config): Cluster {
  return {
    workers: config.workers,
    backupTasks: typeof config.backupAfter === "number",
    intermediate: config.intermediate ?? "shared",
    coordinator: config.coordinator ?? "plain",
    ...cluster,
  };
}

/** Returns `config` changed to `cluster`, for a job whose tasks need the timeout `needed`. All else stays. */
export function configFor(config: Config, cluster: Cluster, needed: Micros): Config {
  const { workers, intermediate, coordinator, backupTasks } = cluster;
  const taskTimeout = timeoutFor(config, needed);
  const keptBackup = taskTimeout === config.taskTimeout ? config.backupAfter : null;
  const backupAfter = backupTasks ? (keptBackup ?? backupAfterFor(taskTimeout)) : null;
  return {
    ...config,
    workers,
    intermediate,
    coordinator,
    taskTimeout,
    backupAfter,
    servers: serversFor(config, cluster),
  };
}

/** A timeout that was chosen for a lesson or a link stays, unless it is too short for a large job, or was stretched for one. */
function timeoutFor({ taskTimeout = USUAL_TIMEOUT }: Config, needed: Micros): Micros {
  const isTooShort = needed > Math.max(taskTimeout, USUAL_TIMEOUT);
  return isTooShort || taskTimeout > 3 * needed ? needed : taskTimeout;
}

function serversFor({ servers, clients, spares, coordinator }: Config, wanted: Cluster): number {
  if (wanted.coordinator === "replicated") return servers || SERVERS;
  return coordinator === "replicated" && clients === 0 && !spares ? 0 : servers;
}

export function isSameCluster(one: Config, other: Config): boolean {
  const settingsOf = (config: Config) =>
    JSON.stringify([clusterOf({ cluster: {} }, config), config.taskTimeout ?? USUAL_TIMEOUT]);
  return settingsOf(one) === settingsOf(other);
}

export const isUnderWay = ({ frame }: View): boolean => isClaiming(frame) || !isOver(frame.job);

/** Returns why the open cluster could not finish any job; null if it could. Faults that a job survives are no reason. */
export function breakdownOf({ config, frame, flow }: View): string | null {
  const up = (kind: string) => frame.nodes.filter((node) => node.kind === kind && node.status === "up").length;
  if (up("worker") === 0) return "no worker is up";
  if (up("coordinator") === 0) return "no coordinator is up";
  if (up("store") === 0) return "the storage is not up";
  if (config.coordinator === "replicated" && 2 * up("server") <= config.servers)
    return "no majority of the servers is up";
  return flow?.workers.every(({ status, cutOff }) => status !== "up" || cutOff) ? "every worker is cut off" : null;
}
