// The six challenges, as core/example-protocols/challenges has them: each with its task, its levels, a starter, a
// solution and an exam. The exam is code that sends the requests and checks the answers; `proctor.js` is the part that
// runs any exam.

import type { RandomRunOptions } from "@splitbrain/shared/internal/extras.js";
import list from "../../../../../../core/example-protocols/challenges/challenges.json";
import { withExam } from "./exam.js";

/** What a level can set a limit for. All but `messages` are in milliseconds. */
export type Figure = "messages" | "medianWait" | "longestWait" | "medianSpread" | "longestSpread";

/**
 * A cluster, its faults, and the limits that a solution must stay under. The rules of the challenge hold at every
 * level.
 */
export interface Level {
  readonly name: string;
  readonly nodes: number;
  /** How long the requests and the faults go on, in milliseconds. */
  readonly lasts: number;
  /** The number of runs, each with another seed. */
  readonly runs: number;
  /** The milliseconds that every message takes; left out for the usual network. */
  readonly latency?: number;
  /** The share of messages that are lost, per mille. */
  readonly loss?: number;
  /** Never "timers": that would also fire the timers by which the client follows the exam's plan. */
  readonly faults?: readonly Exclude<RandomRunOptions["faultCategories"][number], "timers">[];
  readonly under?: Readonly<Partial<Record<Figure, number>>>;
}

export interface Challenge {
  readonly name: string;
  readonly title: string;
  /** One sentence for a menu. */
  readonly about: string;
  /** The size of the cluster beside the editor. */
  readonly nodes: number;
  /** Paragraphs. In them, in the requests and in the hints, code stands between backticks. */
  readonly task: readonly string[];
  readonly requests: readonly { readonly ask: string; readonly value: string; readonly answer: string }[];
  readonly hints: readonly string[];
  readonly levels: readonly Level[];
  readonly starter: string;
  readonly solution: string;
}

const FOLDER = "../../../../../../core/example-protocols/challenges";
const files = import.meta.glob<string>("../../../../../../core/example-protocols/challenges/**/*.js", {
  query: "?raw",
  import: "default",
  eager: true,
});

export const CHALLENGES: readonly Challenge[] = (list as readonly Omit<Challenge, "starter" | "solution">[]).map(
  (one) => ({ ...one, starter: file(`${one.name}/starter.js`), solution: file(`${one.name}/solution.js`) }),
);

export const credit = "After Gossip Glomers, the challenges by Fly.io and Kyle Kingsbury.";

export const challengeNamed = (name: string): Challenge | undefined => CHALLENGES.find((one) => one.name === name);

/**
 * Joins `code` and the exam of a level into one protocol. With `isWatched` its run can stop at the first wrong answer,
 * but is slower.
 */
export function examined(code: string, challenge: Challenge, level: Level, isWatched: boolean): string {
  /** Returns a bundled file's code without its last semicolon, so that it can stand inside an expression. */
  const expression = (path: string) => file(path).trimEnd().replace(/;$/, "");
  const terms = JSON.stringify({ lasts: level.lasts, loss: level.loss ?? 0, isWatched });
  return withExam(code, `(\n${expression("proctor.js")})(${terms},\n${expression(`${challenge.name}/exam.js`)});\n`);
}

/** Returns the text of a bundled file, by its path in `FOLDER`. Throws if there is none. */
function file(path: string): string {
  const text = files[`${FOLDER}/${path}`];
  if (text === undefined) throw new Error(`The challenges have no file ${path}.`);
  return text;
}
