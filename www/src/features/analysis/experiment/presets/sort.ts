// The MapReduce paper's three sorts (§5.3 to 5.5, Figure 3). docs/reference/costs.md derives the parameters from the paper's.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import { inputsOf } from "@splitbrain/shared/jobs/splits.js";
import type { JobSetup } from "../../../../model/measurements/setup.js";
import { sampleFiles } from "../../../mapreduce/input/samples.js";
import type { Design, Experiment, Question, Setting } from "../experiment.js";
import { increase, percentMore } from "../metrics.js";
import { medianOf } from "../points.js";
import { configured, numeric } from "../settings.js";

const RACKS = ["Rack 1", "Rack 2", "Rack 3", "Rack 4"];

/** The paper's cluster (§5.1), with 1/87 of its machines, 1/33 of its rates and 1/30 of its delays. */
export const PAPER_CLUSTER: Partial<Config> = {
  servers: 0,
  clients: 0,
  workers: 20,
  mapReduce: "paper",
  latency: [7, 17],
  diskLatency: [330, 330],
  bandwidth: 3_800_000,
  diskBandwidth: 900_000,
  topology: { sites: RACKS, roundTrips: RACKS.map(() => RACKS.map(() => 0)), bandwidth: 1_600_000 },
};

const NORMAL = "normal";
const NO_BACKUPS = "no backup tasks";
const KILLED = "2 workers killed";

const EXECUTION: Setting<JobSetup> = {
  label: "Execution",
  values: [NORMAL, NO_BACKUPS, KILLED],
  read: () => NORMAL,
  apply: (setup, value) => {
    if (value === NO_BACKUPS) return configured(setup, { backupAfter: null });
    return { ...setup, killed: value === KILLED ? 2 : 0 };
  },
};

const STRAGGLER = numeric<JobSetup>(
  "Straggler's speed, %",
  [3, 10, 33, 100],
  [1, 100],
  ({ stragglerSpeed }) => stragglerSpeed,
  (setup, stragglerSpeed) => ({ ...setup, stragglerSpeed }),
);

/** Two times count as the same if they differ by no more than this many percent of the normal time. */
const SAME_WITHIN = 5;

const question: Question = {
  text: "Which makes the sort take longer?",
  choices: [
    "Killing 2 workers, because their finished maps must run again",
    "Switching off backup tasks, because the job waits for the straggler",
    "Both cost about the same, because the job waits for a few tasks either way",
  ],
  judge(points) {
    const [normal, noBackups, killed] = points.map((point) => medianOf(point, "duration"));
    if (!normal || !noBackups || !killed) return null;

    const figures =
      `Without backup tasks the time changed by ${increase(noBackups, normal)}, ` +
      `and with killed workers by ${increase(killed, normal)}.`;
    const verdict = (right: number, why: string) => ({ right, because: `${figures} ${why}` });

    const difference = percentMore(noBackups, normal) - percentMore(killed, normal);
    if (Math.abs(difference) <= SAME_WITHIN)
      return verdict(2, "Waiting for this straggler takes about as long as running the lost maps again.");
    if (difference > 0)
      return verdict(1, "Lost maps run again at full speed, but the job cannot end before the straggler's last task.");
    return verdict(0, "Running the lost maps again takes longer than waiting for this straggler.");
  },
};

export const SORT: Experiment<JobSetup> = {
  title: "What slows a sort more: a straggler or a crash?",
  about:
    "The MapReduce paper sorts a terabyte on 1,800 machines (§5.3 to 5.5). Here 20 workers sort 11 MB, and one is slow: a straggler.",
  nextLesson: "mapreduce/locality",
  question,
  design: async (): Promise<Design<JobSetup>> => ({
    base: {
      kind: "job",
      // A map task takes about as long as `backupAfter`.
      config: { ...PAPER_CLUSTER, backupAfter: 200_000 },
      // The keys reach 48 of the 64 partitions.
      job: { app: "sort", reduceTasks: 64, inputs: inputsOf(await sampleFiles("sort-records"), { records: "whole" }) },
      stragglerSpeed: 10,
      isSampled: true,
    },
    settings: [EXECUTION, STRAGGLER],
    metrics: ["duration", "localMaps"],
    seeds: () => 3,
  }),
  published: [
    {
      source: "The paper",
      values: {
        [NORMAL]: { statement: "891 s" },
        [NO_BACKUPS]: { statement: "1,283 s, +44\u00a0%" },
        [KILLED]: { statement: "933 s, +5\u00a0%" },
      },
    },
  ],
  notes: [
    {
      heading: "The same proportions as in the paper",
      text:
        "Splits have 64 KB instead of 64 MB, and each worker gets about 8.5 maps and 2.4 reduce tasks with data. " +
        "The coordinator pings its workers, maps run near their input, and the shuffle begins after the first map.",
      describes: () => true,
    },
    {
      heading: "Killed workers lose their maps",
      text:
        "Half-way through the maps, 2 of the 20 workers are killed and restarted; the paper killed 200 of 1,746. " +
        "Their finished maps are lost and run again.",
      describes: (setups) => setups.some(({ killed }) => killed),
    },
    {
      heading: "The straggler decides the figure",
      text:
        "The paper does not say how slow its stragglers were. " +
        "The cost of running without backup tasks follows that speed, so any match with +44 % is a coincidence.",
      describes: (setups) => setups.some(({ config }) => config.backupAfter === null),
    },
  ],
};
