// Runs of the key/value service under a closed load.

import { span } from "@splitbrain/shared/format.js";
import type { Frame, Micros, NodeId, Playground } from "@splitbrain/shared/internal/extras.js";
import { MAX_NORMAL_WAIT, type Outcome, type ServiceSetup, SLOW_WRITE } from "./setup.js";

/** A run fails if it has no leader, or no answer, for this long. */
const MAX_SILENCE: Micros = 20_000_000;
/**
 * In a round each client gets one answer. The first rounds are not measured, because the clients look for the leader.
 */
const WARM_UP_ROUNDS = 2;
/** The clients begin in this many groups. */
const GROUPS = 4;
/** The measured rounds hold about this many answers, but are never more than `MAX_ROUNDS`. */
const ANSWERS = 3_000;
const MAX_ROUNDS = 50;
/** A faster network would answer millions of requests before the measured period begins. */
const MIN_LATENCY: Micros = 20;
const MIN_STRIDE: Micros = 20;
const ELECTION_STRIDE: Micros = 10_000;
const WATCH_STRIDE: Micros = 50_000;
const MINUTE: Micros = 60_000_000;
const SILENCE: Outcome = { failure: `no request was answered for ${span(MAX_SILENCE)}` };

/** Measures the steady state. Its length is a number of answers, so it suits a rack as well as five continents. */
export function playService(run: Playground, setup: ServiceSetup): Outcome {
  const { clients, writes, leaderSite, slowFollowers = 0 } = setup;
  if (run.config().latency[1] < MIN_LATENCY)
    return { failure: `the network is too fast to measure: use a latency of ${MIN_LATENCY} µs or more` };

  const allServers = run.frame().nodes.filter(({ kind }) => kind === "server");
  const servers = allServers.slice(0, run.config().servers);
  const leader = servers.find(({ site }) => !leaderSite || site === leaderSite);
  if (!leader)
    return { failure: `no server is in ${leaderSite}: add servers, or choose another region for the leader` };

  const answers = new Answers(run, elect(run, leader.id));
  const firstTerm = highestTerm(run.frame());

  // Until a leader has committed an entry of its term, reads go through the log (§8). Without this put, the first read
  // of every client would queue for the disk, and that queue would outlast the warm-up.
  const { reads } = run.config();
  if (writes < 1000 && (reads === "read-index" || reads === "lease")) {
    run.act({ do: "put", client: "C1", key: "warm-up", value: "1" });
    if (!answers.awaitCount(1)) return SILENCE;
  }

  const followers = servers.filter((server) => server !== leader);
  for (const { id } of followers.slice(0, slowFollowers))
    run.act({ do: "disk", node: id, latency: [SLOW_WRITE, SLOW_WRITE] });
  if (!rampUp(run, answers, setup)) return SILENCE;

  if (!answers.awaitCount(answers.times.length + WARM_UP_ROUNDS * clients)) return SILENCE;

  // The engine keeps latencies by period, so the measurement begins with one.
  const { period } = run.service();
  const from = Math.ceil(answers.now / period) * period;
  answers.runUntil(from);
  const first = answers.times.length;
  const rounds = Math.min(MAX_ROUNDS, Math.ceil(ANSWERS / clients));
  const last = first + clients * rounds;
  if (!answers.awaitCount(last + clients)) return SILENCE;

  // Answers come in batches, so an interval may hold a batch too many or too few. The mean times of two whole rounds
  // have no such error.
  const elapsed = answers.meanTime(last, clients) - answers.meanTime(first, clients);
  // The throughput is in answers per second, with two decimals.
  const throughput = Math.round((1e8 * (last - first)) / elapsed) / 100;

  const frame = run.frame();
  const lastLeader = frame.nodes[frame.leader ?? leader.id];
  if (lastLeader?.site !== leader.site)
    return { failure: `the leader did not stay in ${leader.site}: use a longer election timeout` };

  const { median, p99 } = run.serviceBetween(from, answers.now);
  // The elections that put the leader in its place are not measured.
  const terms = 1 + highestTerm(frame) - firstTerm;
  return { figures: { throughput, median, p99, terms } };
}

/**
 * Starts the clients in groups that are spread over the time of one request. If all began at once, they would travel
 * on as one batch, and the disks of the leader and the followers would take turns. Returns false if no answer comes.
 */
function rampUp(run: Playground, answers: Answers, { clients, writes, valueBytes }: ServiceSetup): boolean {
  const groups = Math.min(GROUPS, clients);
  const start = (group: number) =>
    run.act({ do: "concurrent", client: "C1", requests: Math.ceil((clients * group) / groups), writes, valueBytes });

  const began = answers.now;
  start(1);
  if (!answers.awaitCount(answers.times.length + 1)) return false;
  const pause = Math.ceil((answers.now - began) / groups);
  for (let group = 2; group <= groups; group++) {
    answers.runUntil(answers.now + pause);
    start(group);
  }
  return true;
}

/** Measures a cluster's first minute. Half-way through it, the leader crashes and restarts. */
export function playFailover(run: Playground, { clients, writes, valueBytes }: ServiceSetup): Outcome {
  run.act({ do: "concurrent", client: "C1", requests: clients, writes, valueBytes });
  const answers = new Answers(run, 0);
  answers.watchUntil(MINUTE / 2);

  const { leader } = run.frame();
  if (leader !== null) {
    run.act({ do: "crash", node: leader });
    run.act({ do: "restart", node: leader });
  }
  answers.watchUntil(MINUTE);

  const { times } = answers;
  if (times.length === 0) return { failure: "no request was answered in the whole minute" };

  const waits = [...times, MINUTE].map((at, i) => at - (times[i - 1] ?? 0));
  const outage = waits.filter((wait) => wait > MAX_NORMAL_WAIT).reduce((sum, wait) => sum + wait, 0);
  return { figures: { outage, terms: highestTerm(run.frame()) } };
}

const highestTerm = ({ nodes }: Frame): number => Math.max(...nodes.map(({ server }) => server?.term ?? 0));

/** Makes `node` the leader, and returns the time. It gives up after `MAX_SILENCE`. */
function elect(run: Playground, node: NodeId): Micros {
  run.act({ do: "fire", node, timer: "election" });
  let asked: NodeId | null = null;
  for (let at = ELECTION_STRIDE; ; at += ELECTION_STRIDE) {
    run.runUntil(at);
    const { leader } = run.frame();
    if (leader === node || at > MAX_SILENCE) return at;
    // With leases, servers refuse their votes just after they boot, so another one may win later.
    if (leader !== null && leader !== asked) run.act({ do: "transfer", node: leader, to: node });
    asked = leader;
  }
}

/** Advances a run, and notes when its answers arrive. */
class Answers {
  readonly times: Micros[] = [];

  constructor(
    private readonly run: Playground,
    public now: Micros,
  ) {}

  /** Runs until there are `count` answers, in strides of 1 % of the time so far. Returns false if they stop coming. */
  awaitCount(count: number): boolean {
    const start = this.now;
    while (this.times.length < count) {
      const silence = this.now - (this.times.at(-1) ?? start);
      if (silence > MAX_SILENCE) return false;
      const stride = Math.max(MIN_STRIDE, Math.floor((this.now - start) / 100));
      this.runUntil(this.now + stride);
    }
    return true;
  }

  /** Runs until `end`, whether answers come or not. */
  watchUntil(end: Micros): void {
    while (this.now < end) this.runUntil(Math.min(end, this.now + WATCH_STRIDE));
  }

  /** Returns the mean time of `count` answers, beginning with the one at index `first`. */
  meanTime(first: number, count: number): number {
    const times = this.times.slice(first, first + count);
    return times.reduce((sum, at) => sum + at) / count;
  }

  runUntil(at: Micros): void {
    this.now = at;
    this.run.runUntil(at);
    const { answers } = this.run.serviceBetween(0, at + 1);
    while (this.times.length < answers) this.times.push(at);
  }
}
