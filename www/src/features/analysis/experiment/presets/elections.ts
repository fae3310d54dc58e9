// The Raft paper's experiment on election timeouts (§9.3, Figure 16).

import { list, span } from "@splitbrain/shared/format.js";
import type { Config } from "@splitbrain/shared/internal/engine.js";
import { MAX_DOWNTIME } from "../../../../model/measurements/election.js";
import type { ElectionSetup } from "../../../../model/measurements/setup.js";
import type { Design, Experiment, Question } from "../experiment.js";
import { medianOf } from "../points.js";
import { choice, configured, electionTimeouts, toggle } from "../settings.js";

const TIMEOUTS = electionTimeouts<ElectionSetup>("12–24", "150–150", "150–155", "150–200", "150–300");
/** With these messages and writes, a round trip and the follower's write take the paper's broadcast time of 15 ms. */
const DELAYS: Readonly<Record<string, Config["latency"]>> = {
  "6.5–7.5 ms": [6_500, 7_500],
  "1–13 ms": [1_000, 13_000],
};
const CONFIG: Partial<Config> = { servers: 5, clients: 0, workers: 0, host: "tester", diskLatency: [400, 600] };

const hasPapersPoint = (setups: readonly ElectionSetup[], range: string): boolean =>
  setups.some((setup) => setup.logsDiffer && TIMEOUTS.read(setup) === range);

const GUESSES = [
  ["150–150", "no server waits longer than it must"],
  ["150–155", "a little randomness breaks the tie"],
  ["150–300", "one server usually times out well before the others"],
] as const;

const question: Question = {
  text: "Which range replaces a leader fastest?",
  choices: GUESSES.map(([range, reason]) => `${range} ms, because ${reason}`),
  judge(points) {
    const pointOf = (range: string) => points.find(({ value }) => value === range);
    const medians = GUESSES.map(([range]) => medianOf(pointOf(range), "downtime") ?? Infinity);
    const times = medians.map((time) => (Number.isFinite(time) ? span(time) : `over ${span(MAX_DOWNTIME)}`));
    const results = GUESSES.map(([range], i) => `${range} ms took ${times[i]}`);
    return {
      right: medians.indexOf(Math.min(...medians)),
      because:
        `In the median run ${list(results)}. Followers that time out together each vote for themselves. ` +
        "Nobody wins that term, and all wait for another timeout.",
    };
  },
};

export const ELECTIONS: Experiment<ElectionSetup> = {
  title: "How random must election timeouts be?",
  about:
    "As in the Raft paper (§9.3, Figure 16), the leader of five servers crashes 1,000 times. Each follower draws its timeout from a range.",
  nextLesson: "raft/stale-leader",
  question,
  design: async (): Promise<Design<ElectionSetup>> => ({
    base: TIMEOUTS.apply({ kind: "election", config: CONFIG, logsDiffer: true }, "150–300"),
    settings: [
      TIMEOUTS,
      toggle(
        "Logs differ in length",
        ({ logsDiffer }) => logsDiffer,
        (setup, logsDiffer) => ({ ...setup, logsDiffer }),
      ),
    ],
    curves: choice(
      "Message delay",
      DELAYS,
      ({ config }) => config.latency,
      (setup, latency) => configured(setup, { latency }),
    ),
    metrics: ["downtime", "terms"],
    // Without randomness a run lasts the full 10 s, so there are fewer, as in the paper.
    seeds: ({ config }) => (new Set(config.electionTimeout).size === 1 ? 100 : 1_000),
  }),
  published: [
    {
      source: "The paper",
      values: {
        "12–24": { statement: "mean 35 ms, worst 152 ms" },
        "150–150": { statement: "consistently over 10 s" },
        "150–155": { statement: "median 287 ms", figures: { downtime: 287_000 } },
        "150–200": { statement: "worst 513 ms" },
        "150–300": { statement: "recommended" },
      },
    },
  ],
  notes: [
    {
      heading: "The same set-up as in the paper",
      text:
        "A broadcast and its replies take 15 ms. The logs differ, so only two of the four followers can win. " +
        "The leader sends one heartbeat to all, and crashes at a random time before its next. " +
        "No setting was tuned towards the paper's figures.",
      describes: (setups) => setups.every(({ logsDiffer }) => logsDiffer),
    },
    {
      heading: "Narrow ranges depend on the network",
      text:
        "Varying delays spread the timeouts too, and the paper does not say how much its delays varied. " +
        "One curve has its result at 150–150 ms, and the other at 150–155 ms. " +
        "The worst case is a single run, so expect it to differ by a few split votes.",
      describes: (setups) => hasPapersPoint(setups, "150–150") && hasPapersPoint(setups, "150–155"),
    },
    {
      heading: "Short timeouts are slower here",
      text:
        "At 12–24 ms a candidate often times out before its votes arrive. " +
        "The paper does not say how its 15 ms divide between network and disk. Here nearly all of it is network.",
      describes: (setups) => hasPapersPoint(setups, "12–24"),
    },
  ],
};
