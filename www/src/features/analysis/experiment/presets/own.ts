// The experiments whose base is the user's own run. They take its settings and the rules that are off, but none of its
// faults.

import { bytes, count, inWords, list } from "@splitbrain/shared/format.js";
import { mayCut } from "@splitbrain/shared/jobs/splits.js";
import { mixOf, withOrderedLinks } from "../../../../model/load.js";
import type { JobSetup, ServiceSetup } from "../../../../model/measurements/setup.js";
import { splitOptionsOf } from "../../../mapreduce/input/splits.js";
import { checkedJob, configOfDraft } from "../../../mapreduce/run.js";
import { jobStateOf } from "../../../mapreduce/state.js";
import type { Design, Experiment } from "../experiment.js";
import {
  BATCHING,
  CLIENTS,
  COMBINER,
  clientRegion,
  leaderRegion,
  READS,
  SERVERS,
  splitSize,
  WORKERS,
  WRITES,
} from "../settings.js";
import { PUTS, THROUGHPUT } from "./service.js";

const rulesText = (off: readonly string[]): string =>
  off.length > 0 ? ` Switched off: ${list(off.map(inWords))}.` : "";

export const OWN: Readonly<Record<string, Experiment>> = {
  kv: {
    title: "Your key/value cluster",
    about:
      "Take the settings of your run in Key/value. Vary its servers, clients, read mode, leader's region or batching.",
    place: "kv",
    async design({ connection }): Promise<Design<ServiceSetup>> {
      if (!connection?.view) throw new Error("Key/value has no run yet. Start one there first.");
      const { config, frame } = connection.view;
      if (config.service === "versions")
        throw new Error(
          "Concurrent requests need sessions, and your run uses versions. Choose sessions under New run in Key/value.",
        );

      const sites = config.topology?.sites ?? [];
      const regions = sites.length > 1 ? [leaderRegion(sites), clientRegion(sites)] : [];
      return {
        base: {
          ...PUTS,
          clients: 10,
          writes: mixOf(frame.nodes).writes,
          config: withOrderedLinks({ ...config, clients: config.clients || 1, without: frame.rulesOff }),
        },
        settings: [CLIENTS, SERVERS, READS, ...regions, BATCHING, WRITES],
        // An overloaded leader can lose its followers, which the terms show.
        metrics: [...THROUGHPUT.metrics, "terms"],
        seeds: THROUGHPUT.seeds,
        summary:
          "These runs have the settings of your run in Key/value, without its faults. " +
          `Each client sends its next request as soon as it has an answer.${rulesText(frame.rulesOff)}`,
      };
    },
  },
  job: {
    title: "Your MapReduce job",
    about: "Take your program, input and cluster from MapReduce. Vary its workers, split size or combiner.",
    place: "mapreduce",
    async design({ connection }): Promise<Design<JobSetup>> {
      if (!connection?.view) throw new Error("MapReduce has no run yet. Start one there first.");
      const { frame } = connection.view;
      const state = jobStateOf(connection);
      const { draft } = state;
      const { job, needsWholeFiles } = await checkedJob(connection);
      const config = { ...(await configOfDraft(connection, job)), without: frame.rulesOff };

      const options = splitOptionsOf(draft);
      const files = mayCut(options) && !needsWholeFiles ? state.inputFiles : [];
      const splitSettings = files.length > 0 ? [splitSize(files, options)] : [];

      const size = bytes(job.inputs.reduce((sum, { text }) => sum + text.length, 0));
      const splits = count(job.inputs.length, "split");
      const reduceTasks = count(job.reduceTasks, "reduce task");
      const fixedSplitsText =
        splitSettings.length > 0
          ? ""
          : " The split size is fixed, because the program reads whole files or the splits came with a run.";

      return {
        base: { kind: "job", config, job },
        settings: [WORKERS, ...splitSettings, COMBINER],
        metrics: config.mapReduce === "paper" ? ["duration", "shuffled", "localMaps"] : ["duration", "shuffled"],
        seeds: () => 3,
        summary:
          `Your job reads ${size} in ${splits}, and has ${reduceTasks}. ` +
          `It runs as in the ${config.mapReduce ?? "lab"}, without faults.${fixedSplitsText}${rulesText(frame.rulesOff)}`,
      };
    },
  },
};
