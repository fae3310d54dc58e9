// One run of the Raft paper's experiment on election timeouts (§9.3): a leader crashes, and the time until the next
// one is measured.

import { span } from "@splitbrain/shared/format.js";
import type { Config, Micros, Playground } from "@splitbrain/shared/internal/extras.js";
import type { ElectionSetup, Outcome } from "./setup.js";

/** A run fails if it has no leader for this long. The paper reports no time above 10 s either. */
export const MAX_DOWNTIME: Micros = 10_000_000;

const LEADER = 0;
const FOLLOWERS = [1, 2, 3, 4];
/** The first election and the logs are made on a fast network, where they succeed with any timeout. */
const SET_UP_LATENCY: [Micros, Micros] = [50, 50];
const SET_UP_PHASE: Micros = 2_000;

/** Crashes the leader, and waits for the next. The run ends soon after the election, and opens at the crash. */
export function playElection(run: Playground, { logsDiffer }: ElectionSetup): Outcome {
  const config = run.config();
  const crashedAt = broadcastAndCrash(run, config, logsDiffer);
  let marksRead = run.marks(0).length;

  // The strides double, so that a long run takes few calls.
  for (let waited = config.electionTimeout[1]; ; waited = Math.min(2 * waited, MAX_DOWNTIME)) {
    run.runUntil(crashedAt + waited);
    const marks = run.marks(marksRead);
    marksRead += marks.length;

    const elected = marks.find(({ kind }) => kind === "leader");
    if (elected) {
      const downtime = elected.at - crashedAt;
      // The crashed leader had term 1.
      const terms = (elected.term ?? 1) - 1;
      return { opensAt: crashedAt, figures: { downtime, terms } };
    }
    if (waited >= MAX_DOWNTIME)
      return { opensAt: crashedAt, failure: `no leader was elected within ${span(MAX_DOWNTIME)}` };
  }
}

/**
 * Elects S1, fills the logs, has S1 send one heartbeat to all, and crashes it before its next. Returns the time of the
 * crash.
 */
function broadcastAndCrash(run: Playground, { heartbeat, latency, seed }: Config, logsDiffer: boolean): Micros {
  run.act({ do: "quality", latency: SET_UP_LATENCY });
  run.act({ do: "fire", node: LEADER, timer: "election" });
  run.runUntil(SET_UP_PHASE);
  const now = fillLogs(run, logsDiffer);

  run.act({ do: "quality", latency });
  run.act({ do: "fire", node: LEADER, timer: "heartbeat" });

  const crashedAt = now + Math.floor(uniform(seed) * heartbeat);
  run.runUntil(crashedAt);
  if (logsDiffer) run.act({ do: "heal" });
  run.act({ do: "crash", node: LEADER });
  return crashedAt;
}

/**
 * Has the leader append an entry for each follower, and returns the time. With `logsDiffer`, one more follower is cut
 * off after each entry, so that no two followers have logs of the same length.
 */
function fillLogs(run: Playground, logsDiffer: boolean): Micros {
  // A leader that hears its followers would repair their logs before it crashes.
  if (logsDiffer) for (const from of FOLLOWERS) run.act({ do: "link", from, to: LEADER, state: "cut" });

  let now = SET_UP_PHASE;
  for (const follower of FOLLOWERS) {
    run.act({ do: "start", node: LEADER, command: `x=${follower}` });
    now += SET_UP_PHASE / 2;
    run.runUntil(now);
    if (logsDiffer) run.act({ do: "link", from: LEADER, to: follower, state: "cut" });
  }

  if (logsDiffer) for (const to of FOLLOWERS) run.act({ do: "link", from: LEADER, to, state: "open" });
  return now;
}

/** Returns a number from 0 to 1. Multiples of the golden ratio cover that interval evenly, for any run of seeds. */
const uniform = (seed: number): number => (seed * 0.618_033_988_75) % 1;
