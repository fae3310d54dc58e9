// The cluster that a job needs, and whether the open run has it.

import type { Config, Micros } from "@splitbrain/shared/internal/engine.js";
import { backupAfterFor } from "@splitbrain/shared/jobs/plan.js";
import { isOver } from "../../model/jobs.js";
import { isSubmitting, type View } from "../../model/view.js";

/** The settings that cannot change during a run. */
export interface Cluster {
  readonly mapReduce: "lab" | "paper";
  readonly workers: number;
  readonly backupTasks: boolean;
  /** Only a story or a link can give the lab local disks. */
  readonly intermediate: "shared" | "local";
  readonly coordinator: "plain" | "replicated";
}

/** What the engine advises for a job. */
interface Needs {
  readonly taskTimeout: Micros;
  readonly racks?: Config["topology"];
}

/** The task timeout that the user has asked for; null leaves it to the open run. */
export type TimeoutChoice = Micros | "automatic" | null;

/** What a draft knows about the task timeout. */
export interface Timeouts {
  /** The user's choice. It outlasts Run. */
  readonly taskTimeout: TimeoutChoice;
  /** The timeout that Run last stretched for a large job. A run does not record where its timeout came from. */
  readonly stretchedTimeout: Micros | null;
}

export const MAX_WORKERS = 32;
/** The engine's limits. */
export const MIN_TIMEOUT: Micros = 1_000;
export const MAX_TIMEOUT: Micros = 3_600_000_000;
/** The timeout of MIT's lab. */
export const USUAL_TIMEOUT: Micros = 10_000_000;
/** The Raft servers that keep the state of a replicated coordinator. */
const SERVERS = 3;

/** Returns the cluster on which a draft would run, if the open run has `config`. */
export function clusterOf({ cluster }: { readonly cluster: Partial<Cluster> }, config: Config): Cluster {
  return {
    mapReduce: config.mapReduce ?? "lab",
    workers: config.workers,
    backupTasks: typeof config.backupAfter === "number",
    intermediate: config.intermediate ?? "shared",
    coordinator: config.coordinator ?? "plain",
    ...cluster,
  };
}

/** Returns how the next job gets its timeout. One that was stretched for an earlier job is fitted to the next one anew. */
export function timeoutChoiceOf({ taskTimeout, stretchedTimeout }: Timeouts, config: Config): TimeoutChoice {
  const wasStretched = config.taskTimeout === stretchedTimeout;
  return taskTimeout ?? (wasStretched ? "automatic" : null);
}

/** Returns true if the step from `before` to the next job's cluster `after` stretches the timeout for that job. */
export function hasStretched(draft: Timeouts, before: Config, after: Config): boolean {
  const choice = timeoutChoiceOf(draft, before);
  const isFitted = choice === "automatic" || (choice === null && after.taskTimeout !== before.taskTimeout);
  return isFitted && (after.taskTimeout ?? USUAL_TIMEOUT) > USUAL_TIMEOUT;
}

/** Returns `config` changed to `cluster`, for a job with these `needs`. All else stays. */
export function configFor(config: Config, cluster: Cluster, needs: Needs, choice: TimeoutChoice = null): Config {
  const { mapReduce, workers, intermediate, coordinator, backupTasks } = cluster;
  const automatic = choice === null ? timeoutFor(config, needs.taskTimeout) : needs.taskTimeout;
  const taskTimeout = typeof choice === "number" ? choice : automatic;
  const keptBackup = taskTimeout === config.taskTimeout ? config.backupAfter : null;
  const backupAfter = backupTasks ? (keptBackup ?? backupAfterFor(automatic)) : null;
  const servers = serversFor(config, cluster);
  const topology = topologyFor(config, cluster, needs);
  const isSmaller = workers < config.workers || servers < config.servers;
  return {
    ...config,
    longPoll: true,
    mapReduce,
    workers,
    intermediate,
    coordinator,
    taskTimeout,
    backupAfter,
    servers,
    // The engine refuses a placement that names a node which is gone.
    topology: topology && isSmaller ? { ...topology, placement: {} } : topology,
  };
}

/** The racks come and go with the switch to the paper. Any other topology stays. */
function topologyFor({ mapReduce, topology }: Config, wanted: Cluster, { racks }: Needs): Config["topology"] {
  if (wanted.mapReduce === mapReduce) return topology;
  if (wanted.mapReduce === "paper") return topology ?? racks;
  return mapReduce === "paper" && String(topology?.sites) === String(racks?.sites) ? null : topology;
}

/** The timeout that a lesson or a link has brought stays, unless it is too short for a large job. */
function timeoutFor({ taskTimeout = USUAL_TIMEOUT }: Config, needed: Micros): Micros {
  const isTooShort = needed > Math.max(taskTimeout, USUAL_TIMEOUT);
  return isTooShort ? needed : taskTimeout;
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

export const isUnderWay = ({ frame }: View): boolean => isSubmitting(frame) || !isOver(frame.job);

/**
 * Returns why the open cluster could not finish any job; null if it could. Faults that a job survives are no reason.
 */
export function breakdownOf({ config, frame, flow }: View): string | null {
  const up = (kind: string) => frame.nodes.filter((node) => node.kind === kind && node.status === "up").length;
  if (up("worker") === 0) return "no worker is up";
  if (up("coordinator") === 0) return "no coordinator is up";
  if (up("store") === 0) return "Storage is not up";
  if (config.coordinator === "replicated" && 2 * up("server") <= config.servers)
    return "no majority of the servers is up";
  return flow?.workers.every(({ status, cutOff }) => status !== "up" || cutOff) ? "every worker is cut off" : null;
}
