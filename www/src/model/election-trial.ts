// One trial of the Raft paper's experiment on election timeouts (§9.3): a leader crashes, and the time until the next one is measured.
// A trial is an ordinary run with recorded actions, so the page can replay it.

import type { Config, Micros, Playground } from "splitbrain";

export interface TrialSettings {
  readonly electionTimeout: readonly [Micros, Micros];
  /** The shortest and the longest time that a message takes. */
  readonly latency: readonly [Micros, Micros];
  /** Whether every follower has a log of another length, as in the paper. */
  readonly logsDiffer: boolean;
}

export interface Trial {
  readonly seed: number;
  readonly crashedAt: Micros;
  /** The time from the crash to the next leader; null if there was none within `MAX_DOWNTIME`. */
  readonly downtime: Micros | null;
  /** The number of terms that began after the crash. */
  readonly terms: number;
}

/** The paper reports no time above 10 s either. */
export const MAX_DOWNTIME: Micros = 10_000_000;

const LEADER = 0;
const FOLLOWERS = [1, 2, 3, 4];
/** With messages of 7 ms, a round trip and the follower's write take the paper's broadcast time of 15 ms. */
const DISK_LATENCY: [Micros, Micros] = [400, 600];
/** The first election and the logs are made on a fast network, where they succeed with any timeout. */
const SET_UP_LATENCY: [Micros, Micros] = [50, 50];
const SET_UP_PHASE: Micros = 2_000;
/** In real milliseconds; no trial needs so long. */
const BUDGET_MS = 60_000;

export function trialConfig({ electionTimeout, latency }: TrialSettings, seed: number): Partial<Config> {
  return {
    servers: 1 + FOLLOWERS.length,
    clients: 0,
    workers: 0,
    host: "tester",
    seed,
    latency: [...latency],
    diskLatency: DISK_LATENCY,
    heartbeat: heartbeatOf(electionTimeout),
    electionTimeout: [...electionTimeout],
  };
}

const heartbeatOf = ([shortest]: TrialSettings["electionTimeout"]): Micros => Math.round(shortest / 2);

/** Plays a trial in `run`, which was just opened with `trialConfig`. The run ends soon after the election. */
export function playTrial(run: Playground, settings: TrialSettings, seed: number): Trial {
  const crashedAt = broadcastAndCrash(run, settings, seed);
  let marksRead = run.marks(0).length;
  let term = 1;
  // The strides double, so that a long trial takes few calls.
  for (let waited = settings.electionTimeout[1]; ; waited = Math.min(2 * waited, MAX_DOWNTIME)) {
    run.runUntil(crashedAt + waited, BUDGET_MS);
    const marks = run.marks(marksRead);
    marksRead += marks.length;
    for (const mark of marks) {
      if (mark.kind === "leader")
        return { seed, crashedAt, downtime: mark.at - crashedAt, terms: (mark.term ?? term) - 1 };
      term = Math.max(term, mark.term ?? 0);
    }
    if (waited >= MAX_DOWNTIME) return { seed, crashedAt, downtime: null, terms: term - 1 };
  }
}

/** Elects S1, fills the logs, has S1 send one heartbeat to all, and crashes it before its next. Returns the time of the crash. */
function broadcastAndCrash(
  run: Playground,
  { electionTimeout, latency, logsDiffer }: TrialSettings,
  seed: number,
): Micros {
  // The servers boot in the first steps.
  run.runUntil(1, BUDGET_MS);
  run.act({ do: "quality", latency: SET_UP_LATENCY });
  run.act({ do: "fire", node: LEADER, timer: "election" });
  run.runUntil(SET_UP_PHASE, BUDGET_MS);
  // A leader that hears its followers would repair their logs before it crashes.
  if (logsDiffer) for (const from of FOLLOWERS) run.act({ do: "link", from, to: LEADER, state: "cut" });
  let now = SET_UP_PHASE;
  for (const follower of FOLLOWERS) {
    run.act({ do: "start", node: LEADER, command: `x=${follower}` });
    now += SET_UP_PHASE / 2;
    run.runUntil(now, BUDGET_MS);
    if (logsDiffer) run.act({ do: "link", from: LEADER, to: follower, state: "cut" });
  }
  if (logsDiffer) for (const to of FOLLOWERS) run.act({ do: "link", from: LEADER, to, state: "open" });
  run.act({ do: "quality", latency: [...latency] });
  run.act({ do: "fire", node: LEADER, timer: "heartbeat" });
  const crashedAt = now + Math.floor(uniform(seed) * heartbeatOf(electionTimeout));
  run.runUntil(crashedAt, BUDGET_MS);
  if (logsDiffer) run.act({ do: "heal" });
  run.act({ do: "crash", node: LEADER });
  return crashedAt;
}

/** Multiples of the golden ratio cover the interval from 0 to 1 evenly, for any run of seeds. */
const uniform = (seed: number): number => (seed * 0.618_033_988_75) % 1;
