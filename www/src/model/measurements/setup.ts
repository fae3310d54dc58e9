// The set-up of an experiment's run, and what is measured in it. The run is an ordinary one with recorded actions, so
// the page can replay it.

import type { Config, JobInput, Micros } from "@splitbrain/shared/internal/engine.js";
import type { JobBytes } from "../job.js";

/** All that decides a run, except for its seed. */
export type Setup = ElectionSetup | ServiceSetup | JobSetup;

export interface ElectionSetup {
  readonly kind: "election";
  readonly config: Partial<Config>;
  /** Whether every follower has a log of another length, as in the paper. */
  readonly logsDiffer: boolean;
}

export interface ServiceSetup {
  readonly kind: "service";
  readonly config: Partial<Config>;
  /** The number of requests that are open at a time. They all come from C1. */
  readonly clients: number;
  /** The puts among a thousand operations. The others are gets. */
  readonly writes: number;
  readonly valueBytes: number;
  /** The first server of this site stands for election at once. Without a site S1 does. */
  readonly leaderSite?: string;
  readonly slowFollowers?: number;
  /** Whether the run lasts a minute, in which the timeouts decide who leads, and the leader crashes once. */
  readonly hasFailover?: boolean;
}

export interface JobSetup {
  readonly kind: "job";
  readonly config: Partial<Config>;
  readonly job: JobInput;
  /** The computing speed of W1, in percent of that of the other workers. */
  readonly stragglerSpeed?: number;
  /** The number of workers that are killed when half of the maps are done. */
  readonly killed?: number;
  /**
   * Whether the run records its `timeSeries`. It is then timed from its first map task, because the paper's input is
   * already stored.
   */
  readonly isSampled?: boolean;
}

export type Metric =
  | "downtime"
  | "terms"
  | "throughput"
  | "median"
  | "p99"
  | "outage"
  | "duration"
  | "shuffled"
  | "localMaps";

export interface Outcome {
  /** The measured figures. A run that has failed has none. */
  readonly figures?: Partial<Record<Metric, number>>;
  /** Why there are no figures. */
  readonly failure?: string;
  /** The moment at which the run opens, if that is not its end. */
  readonly opensAt?: Micros;
  readonly timeSeries?: JobTimeSeries;
}

/** The outcome of the run with this seed. */
export interface Measurement extends Outcome {
  readonly seed: number;
}

/** A job over time, from its first map task. */
export interface JobTimeSeries {
  readonly duration: Micros;
  readonly killedAfter: Micros | null;
  readonly backups: number;
  /** The number of completed maps that ran again. */
  readonly lost: number;
  /** The bytes so far, at intervals of `SAMPLE_EVERY` until after the end. */
  readonly samples: readonly JobBytes[];
}

/**
 * The interval between a job's samples, which is about the time of one map task of the sort. The workers end their
 * tasks together, so with a shorter interval the rates would jump up and down.
 */
export const SAMPLE_EVERY: Micros = 220_000;
/** A longer wait for an answer counts as time without service. */
export const MAX_NORMAL_WAIT: Micros = 1_000_000;
/** The time that a write takes on a slow follower. */
export const SLOW_WRITE: Micros = 100_000;
