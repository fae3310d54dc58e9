// Judges a visitor's code by the levels of a challenge. It needs no page: it calls the extras, in a worker or directly.
// The extras are the part of the engine that runs searches. The exam is code that is added to the visitor's: it sends the requests and
// checks the answers. A `Future` is the result of one run on one seed, and a figure is a measurement, such as the median wait.

import type { Future, Terms } from "splitbrain/extras";
import type { Extras } from "../../engine/worker/contract.js";
import { type Challenge, examined, type Figure, type Level } from "./challenges.js";

/** The exam's last check. It fails on purpose when all others have held, with the exam's figures as JSON in its reason: see proctor.js. */
const OVER = "the exam is over";

/** A rule that a run has broken. */
export interface Breach {
  readonly seed: number;
  readonly rule: string;
  readonly why: string;
}

/** The worst value of a figure in all runs, and the seed of that run. */
export interface Reached {
  readonly value: number;
  readonly seed: number;
}

/** What the runs of a level have shown. They end at the first breach. */
export interface Verdict {
  readonly breach: Breach | null;
  /** Empty after a breach, because the figures of a wrong solution say nothing. */
  readonly figures: Readonly<Partial<Record<Figure, Reached>>>;
}

/** Returns the limits of a level, each with its worst value and whether that is under the limit. Both are undefined if not measured. */
export function goalsOf(level: Level, verdict?: Verdict) {
  return (Object.entries(level.under ?? {}) as [Figure, number][]).map(([figure, limit]) => {
    const reached = verdict?.figures[figure];
    return { figure, limit, reached, isMet: reached && reached.value < limit };
  });
}

/** Whether no run broke a rule, and every figure of the level stayed under its limit. */
export const passes = (level: Level, verdict: Verdict): boolean =>
  verdict.breach === null && goalsOf(level, verdict).every(({ isMet }) => isMet);

/** Returns why the code cannot take the exam, as a sentence; null if it can. */
export async function refusal(extras: Extras, challenge: Challenge, code: string): Promise<string | null> {
  const [level] = challenge.levels;
  // The code alone comes first, so that a bracket that is left open is not blamed on the exam.
  // `examined` adds the level's exam to the code.
  for (const protocol of level ? [code, examined(code, challenge, level, false)] : []) {
    const { runs, mistake } = await extras.tryProtocol(protocol, challenge.nodes);
    if (runs) continue;
    const { line, message = "it does not load" } = mistake ?? {};
    if (line && line <= code.split("\n").length) return `Line ${line}: ${message}`;
    // If the code lacks a handler for one of the exam's requests, the engine says `client: there is no ask("name", …)`.
    return message.replace(/^client: there is no/, "The exam needs");
  }
  return null;
}

/** Runs the code under the exam of a level, once for each seed, until a run breaks a rule. `onRun` is called after each run. */
export async function judgeLevel(
  extras: Extras,
  challenge: Challenge,
  level: Level,
  code: string,
  onRun: () => void = () => {},
): Promise<Verdict> {
  const run = await openCluster(extras, level, examined(code, challenge, level, false));
  const figures: Partial<Record<Figure, Reached>> = {};
  let breach: Breach | null = null;
  for (let seed = 1; seed <= level.runs && !breach; seed++) {
    const [future] = (await extras.futures(run, runSettingsOf(level), seed, 1)) as [Future];
    breach = breachIn(future);
    for (const [figure, value] of breach ? [] : figuresOf(future)) {
      if (value > (figures[figure]?.value ?? -1)) figures[figure] = { value, seed };
    }
    onRun();
  }
  await run.free();
  return { breach, figures: breach ? {} : figures };
}

/** Returns one run of a level as a script. It opens at the step that broke a rule, or else at its end. */
export async function scriptOf(extras: Extras, challenge: Challenge, level: Level, code: string, seed: number) {
  // With `true`, the exam checks the answers during the run, so that the run can stop at the first wrong one. That is slower.
  const run = await openCluster(extras, level, examined(code, challenge, level, true));
  const script = await extras.future(run, runSettingsOf(level), seed);
  await run.free();
  return script;
}

/** Creates a simulation of the level's cluster at time zero, whose nodes run `code`. The caller must `free` it. */
function openCluster(extras: Extras, { nodes, latency, loss = 0 }: Level, code: string) {
  // A level gives milliseconds. The engine takes the shortest and the longest latency in microseconds.
  const network = latency === undefined ? {} : { latency: [latency * 1000, latency * 1000] as [number, number] };
  const protocol = { nodes, script: { code } };
  return extras.Playground.open({ servers: 0, clients: 0, workers: 0, protocol, loss, ...network });
}

/** Returns the length (in microseconds) and the kinds of fault of a level's runs, as the engine takes them. */
const runSettingsOf = ({ lasts, troubles = [] }: Level): Terms => ({
  lasts: lasts * 1000,
  troubles: [...troubles],
  busy: false,
});

/**
 * Returns the rule that a run has broken; null if all held. Every run that reaches its end breaks at least `OVER`. So a run that broke
 * nothing was given up for having too many steps, which counts as a breach too.
 */
function breachIn({ seed, broken, costs }: Future): Breach | null {
  if (broken) return broken.property === OVER ? null : { seed, rule: broken.property, why: broken.why };
  const why = `The run was given up after ${costs?.steps.toLocaleString("en")} steps. Send fewer messages, or set longer timers.`;
  return { seed, rule: "the run comes to an end", why };
}

/** Returns the figures of a run in which all rules held: those of the engine, and those of the exam. */
function figuresOf({ broken, costs, waited }: Future): [Figure, number][] {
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
