// The settings that experiments vary.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import { type InputFile, inputsOf, type SplitOptions } from "@splitbrain/shared/jobs/splits.js";
import type { JobSetup, ServiceSetup, Setup } from "../../../model/measurements/setup.js";
import { MAX_WORKERS } from "../../mapreduce/cluster.js";
import type { Setting } from "./experiment.js";

const MAX_VALUES = 8;
const MS = 1_000;
const KIB = 1_024;

type Limits = NonNullable<Setting["numbers"]>;

/** Parses what the user has typed for a setting with `numbers`. Throws an error for the user. */
export function valuesIn(text: string, limits: Limits): string[] {
  const withPlainRanges = text.replaceAll(/\s*[-–]\s*/g, "–");
  const words = withPlainRanges.match(/[^\s,;]+/g) ?? [];
  if (words.length === 0 || words.length > MAX_VALUES)
    throw new Error(`Enter 1 to ${MAX_VALUES} values, with commas between them.`);

  const values = new Set(words.map((word) => parseValue(word, limits)));
  return [...values].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
}

/** Parses one number or range. A range is returned with its lower end first. */
function parseValue(word: string, { min, max, areRanges }: Limits): string {
  const ends = word.split("–").map((end) => (/^(0|[1-9]\d*)$/.test(end) ? Number(end) : NaN));
  const isAllowed = ends.length === (areRanges ? 2 : 1) && ends.every((end) => end >= min && end <= max);
  if (!isAllowed) {
    const wanted = areRanges ? "ranges such as 150-300, with ends" : "whole numbers";
    throw new Error(`“${word}” is not allowed. Enter ${wanted} from ${min} to ${max}.`);
  }
  return ends.sort((a, b) => a - b).join("–");
}

/** Returns true if the set-ups differ in a setting. */
export const varies = <S extends Setup>(setting: Setting<S>, setups: readonly S[]): boolean =>
  new Set(setups.map(setting.read)).size > 1;

export const configured = <S extends Setup>(setup: S, change: Partial<Config>): S => ({
  ...setup,
  config: { ...setup.config, ...change },
});

export function numeric<S extends Setup>(
  label: string,
  values: readonly number[],
  [min, max]: readonly [number, number],
  read: (setup: S) => number | undefined,
  apply: (setup: S, value: number) => S,
): Setting<S> {
  return {
    label,
    values: values.map(String),
    numbers: { min, max },
    read: (setup) => String(read(setup) ?? 0),
    apply: (setup, value) => apply(setup, Number(value)),
  };
}

/** Returns a setting with named values. `options` has the meaning of each value. */
export function choice<S extends Setup, T>(
  label: string,
  options: Readonly<Record<string, T>>,
  read: (setup: S) => T | undefined,
  apply: (setup: S, option: T) => S,
): Setting<S> {
  const values = Object.keys(options);
  return {
    label,
    values,
    read: (setup) => values.find((value) => options[value] === read(setup)) ?? "",
    apply: (setup, value) => apply(setup, options[value] as T),
  };
}

export const toggle = <S extends Setup>(
  label: string,
  read: (setup: S) => boolean | undefined,
  apply: (setup: S, isOn: boolean) => S,
): Setting<S> => choice(label, { on: true, off: false }, (setup) => read(setup) ?? false, apply);

/**
 * Changes the number of servers or workers, whose names begin with `letter`. The nodes that go lose their sites too,
 * because the engine refuses a site for a node that does not exist.
 */
function resized<S extends Setup>(setup: S, kind: "servers" | "workers", letter: string, size: number): S {
  const { topology } = setup.config;
  if (!topology) return configured(setup, { [kind]: size });

  const isRemoved = (name: string) => name[0] === letter && Number(name.slice(1)) > size;
  const kept = Object.entries(topology.placement ?? {}).filter(([name]) => !isRemoved(name));
  return configured(setup, { [kind]: size, topology: { ...topology, placement: Object.fromEntries(kept) } });
}

// Raft and the key/value service

/** As in §9.3, the heartbeat interval is half the shortest timeout. */
export const electionTimeouts = <S extends Setup>(...values: string[]): Setting<S> => ({
  label: "Election timeout, ms",
  values,
  // A timeout below 12 ms could run out before the leader's last heartbeat arrives.
  numbers: { min: 12, max: 8_000, areRanges: true },
  read: ({ config }) => config.electionTimeout?.map((end) => end / MS).join("–") ?? "",
  apply: (setup, value) => {
    const [shortest = 0, longest = 0] = value.split("–").map((end) => Number(end) * MS);
    return configured(setup, { electionTimeout: [shortest, longest], heartbeat: shortest / 2 });
  },
});

export const SERVERS = numeric<ServiceSetup>(
  "Servers",
  [1, 3, 5, 7, 9],
  [1, 25],
  ({ config }) => config.servers,
  (setup, servers) => resized(setup, "servers", "S", servers),
);

export const CLIENTS = numeric<ServiceSetup>(
  "Clients",
  [1, 10, 100, 1000],
  [1, 1000],
  ({ clients }) => clients,
  (setup, clients) => ({ ...setup, clients }),
);

export const WRITES = numeric<ServiceSetup>(
  "Writes, %",
  [0, 10, 50, 100],
  [0, 100],
  ({ writes }) => writes / 10,
  (setup, percent) => ({ ...setup, writes: percent * 10 }),
);

export const READS = choice<ServiceSetup, Config["reads"]>(
  "Read mode",
  { "through the log": "log", ReadIndex: "read-index", "under a lease": "lease", "local, maybe stale": "local" },
  ({ config }) => config.reads ?? "log",
  (setup, reads) => configured(setup, { reads }),
);

export const BATCHING = toggle<ServiceSetup>(
  "Batching",
  ({ config }) => config.batching,
  (setup, batching) => configured(setup, { batching }),
);

export const SLOW_FOLLOWERS = numeric<ServiceSetup>(
  "Slow followers",
  [0, 1, 2, 3, 4],
  [0, 4],
  ({ slowFollowers }) => slowFollowers,
  (setup, slowFollowers) => ({ ...setup, slowFollowers }),
);

export const leaderRegion = (sites: readonly string[]): Setting<ServiceSetup> => ({
  label: "Leader's region",
  values: sites,
  read: ({ leaderSite }) => leaderSite ?? sites[0] ?? "",
  apply: (setup, leaderSite) => ({ ...setup, leaderSite }),
});

export const clientRegion = (sites: readonly string[]): Setting<ServiceSetup> => ({
  label: "Clients' region",
  values: sites,
  read: ({ config: { topology } }) => topology?.placement?.C1 ?? topology?.sites[0] ?? "",
  apply: (setup, site) => {
    const { topology } = setup.config;
    return configured(setup, { topology: topology && { ...topology, placement: { ...topology.placement, C1: site } } });
  },
});

// MapReduce

export const WORKERS = numeric<JobSetup>(
  "Workers",
  [1, 2, 4, 8, 16, 32],
  [1, MAX_WORKERS],
  ({ config }) => config.workers,
  (setup, workers) => resized(setup, "workers", "W", workers),
);

export const COMBINER = toggle<JobSetup>(
  "Combiner",
  ({ job }) => job.combine,
  (setup, combine) => ({ ...setup, job: { ...setup.job, combine } }),
);

/** Suggests powers of two up to the size of the largest file, because a split never spans two files. */
export function splitSize(files: readonly InputFile[], options: SplitOptions): Setting<JobSetup> {
  const largest = files.reduce((most, { bytes }) => Math.max(most, bytes), 16);
  const unit = largest > 8 * KIB ? { name: "KiB", bytes: KIB } : { name: "bytes", bytes: 1 };
  const largestValue = 2 ** Math.ceil(Math.log2(Math.min(largest, 1024 * KIB) / unit.bytes));
  const cuttable = files.map((file) => ({ ...file, bundled: false }));

  return {
    label: `Split size, ${unit.name}`,
    values: [16, 8, 4, 2, 1].map((parts) => String(largestValue / parts)),
    numbers: { min: 1, max: 16_384 },
    read: () => "as in the job",
    apply: (setup, size) => {
      const inputs = inputsOf(cuttable, { ...options, splitBytes: Number(size) * unit.bytes });
      return { ...setup, job: { ...setup.job, inputs } };
    },
  };
}
