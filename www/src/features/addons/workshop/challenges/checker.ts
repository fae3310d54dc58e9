// Tests a user's code at the levels of a challenge. It needs no page: it calls the extras, in a worker or directly.

import type { RandomRun, RandomRunOptions } from "@splitbrain/shared/internal/extras.js";
import type { Extras } from "../../../../engine/worker/contract.js";
import { type Challenge, examined, type Figure, type Level } from "./challenges.js";

/**
 * The exam's last check. It fails on purpose when all others have held, with the exam's figures as JSON in its reason:
 * see proctor.js.
 */
const OVER = "the exam is over";

export interface Violation {
  readonly seed: number;
  readonly rule: string;
  readonly why: string;
}

/** The worst value of a figure in all runs, and the seed of that run. */
export interface Reached {
  readonly value: number;
  readonly seed: number;
}

/** What the runs of a level have shown. They end at the first violation. */
export interface Verdict {
  readonly violation: Violation | null;
  /** Empty after a violation, because the figures of a wrong solution say nothing. */
  readonly figures: Readonly<Partial<Record<Figure, Reached>>>;
}

/**
 * Returns the limits of a level, each with its worst value and whether that is under the limit. Both are undefined if
 * not measured.
 */
export function goalsOf(level: Level, verdict?: Verdict) {
  return (Object.entries(level.under ?? {}) as [Figure, number][]).map(([figure, limit]) => {
    const reached = verdict?.figures[figure];
    return { figure, limit, reached, isMet: reached && reached.value < limit };
  });
}

/** Whether no run broke a rule, and every figure of the level stayed under its limit. */
export const passes = (level: Level, verdict: Verdict): boolean =>
  verdict.violation === null && goalsOf(level, verdict).every(({ isMet }) => isMet);

/** Returns why the code cannot take the exam, as a sentence; null if it can. */
export async function refusal(extras: Extras, challenge: Challenge, code: string): Promise<string | null> {
  const [level] = challenge.levels;
  // The code alone comes first, so that a bracket that is left open is not blamed on the exam.
  for (const protocol of level ? [code, examined(code, challenge, level, false)] : []) {
    const { runs, mistake, assumptions } = await extras.tryProtocol(protocol, challenge.nodes);
    if (assumptions[0]) return `Line ${assumptions[0].line}: each level chooses its own faults, so remove assume(…)`;
    if (runs) continue;
    const { line, message = "it does not load" } = mistake ?? {};
    if (line && line <= code.split("\n").length) return `Line ${line}: ${message}`;
    const missing = protocol === code ? undefined : await missingHandler(extras, challenge, code);
    return missing ? `The exam needs ask("${missing}", …)` : message;
  }
  return null;
}

/** Returns the first request of the challenge for which the code has no handler. The code must load. */
async function missingHandler(extras: Extras, { nodes, requests }: Challenge, code: string) {
  const run = await openCluster(extras, { nodes }, code);
  const handled = (await run.frame()).nodes.flatMap(({ asks = [] }) => asks.map(({ name }) => name));
  await run.free();
  return requests.find(({ ask }) => !handled.includes(ask))?.ask;
}

/**
 * Runs the code under the exam of a level, once for each seed, until a run breaks a rule. `onRun` is called after each
 * run.
 */
export async function testLevel(
  extras: Extras,
  challenge: Challenge,
  level: Level,
  code: string,
  onRun: () => void = () => {},
): Promise<Verdict> {
  const run = await openCluster(extras, level, examined(code, challenge, level, false));
  const figures: Partial<Record<Figure, Reached>> = {};
  let violation: Violation | null = null;
  for (let seed = 1; seed <= level.runs && !violation; seed++) {
    const [result] = (await extras.randomRuns(run, runSettingsOf(level), seed, 1)) as [RandomRun];
    violation = violationIn(result);
    for (const [figure, value] of violation ? [] : figuresOf(result)) {
      if (value > (figures[figure]?.value ?? -1)) figures[figure] = { value, seed };
    }
    onRun();
  }
  await run.free();
  return { violation, figures: violation ? {} : figures };
}

/** Returns one run of a level as a saved run. It opens at the step that broke a rule, or else at its end. */
export async function savedRunOf(extras: Extras, challenge: Challenge, level: Level, code: string, seed: number) {
  // With `true`, the exam checks the answers during the run, so that the run can stop at the first wrong one. That is
  // slower.
  const run = await openCluster(extras, level, examined(code, challenge, level, true));
  const savedRun = await extras.savedRandomRun(run, runSettingsOf(level), seed);
  await run.free();
  return savedRun;
}

/** Creates a simulation of the level's cluster at time zero, whose nodes run `code`. The caller must `free` it. */
function openCluster(
  extras: Extras,
  { nodes, latency, loss = 0 }: Pick<Level, "nodes" | "latency" | "loss">,
  code: string,
) {
  // A level gives milliseconds. The engine takes the shortest and the longest latency in microseconds.
  const network = latency === undefined ? {} : { latency: [latency * 1000, latency * 1000] as [number, number] };
  const protocol = { nodes, script: { code } };
  return extras.Playground.open({
    servers: 0,
    clients: 0,
    workers: 0,
    protocol,
    loss,
    ...network,
  });
}

/** Returns the length (in microseconds) and the kinds of fault of a level's runs, as the engine takes them. */
const runSettingsOf = ({ lasts, faults = [] }: Level): RandomRunOptions => ({
  lasts: lasts * 1000,
  faultCategories: [...faults],
  busy: false,
});

/**
 * Returns the rule that a run has broken; null if all held. Every run that reaches its end breaks at least `OVER`. So a
 * run that broke nothing was given up for having too many steps, which counts as a violation too.
 */
function violationIn({ seed, broken, costs }: RandomRun): Violation | null {
  if (broken) return broken.property === OVER ? null : { seed, rule: broken.property, why: broken.why };
  const why = `The run was given up after ${costs?.steps.toLocaleString("en")} steps. Send fewer messages, or set longer timers.`;
  return { seed, rule: "the run comes to an end", why };
}

/** Returns the figures of a run in which all rules held: those of the engine, and those of the exam. */
function figuresOf({ broken, costs, waited }: RandomRun): [Figure, number][] {
  if (!broken || !costs) return [];
  // The engine's times are in microseconds, and the figures in milliseconds.
  const engineFigures = {
    messages: costs.messages / costs.requests,
    medianWait: costs.median / 1000,
    longestWait: waited / 1000,
  };
  // `broken` is the check `OVER` here, whose reason holds the exam's figures.
  return Object.entries({ ...JSON.parse(broken.why), ...engineFigures }) as [Figure, number][];
}
