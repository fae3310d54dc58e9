// Parses the command-line arguments of `splitbrain test`. A *lab* is a part of the Raft assignment in MIT's course 6.5840.

import { availableParallelism } from "node:os";
import { errorText } from "../parse-and-format/format.js";
import { inYears } from "../view-model/years.js";
import { flag, Misuse, oneFile, parsed, text } from "./command.js";

export interface Seeds {
  readonly from: number;
  readonly to: number;
}

export interface Options {
  /** The student's program. */
  readonly file: string;
  /** Whether to run the tests in the program instead of ours. */
  readonly own: boolean;
  readonly year: number;
  /** The engine's names of the labs to test. */
  readonly labs: readonly string[];
  /** What the name of a test must contain. */
  readonly run: RegExp;
  readonly seeds: Seeds;
  readonly adversary: boolean;
  readonly jobs: number;
  /** The seconds that a run may take on this computer. */
  readonly timeout: number;
  readonly out: string;
  readonly json: boolean;
}

/** The year in which MIT renamed its labs on Raft. The engine has the earlier names. */
const RENAMED = 2024;

/** The engine's names of the labs on Raft. */
export const LABS: readonly string[] = ["2A", "2B", "2C", "2D"];

/** The values of options that are not given. */
export const DEFAULT = { suite: LABS.join(","), year: "2026", seeds: "10", timeout: "300", out: "splitbrain-failures" };

const KNOWN = {
  own: flag,
  suite: { ...text, default: DEFAULT.suite },
  run: { ...text, default: "" },
  year: { ...text, default: DEFAULT.year },
  seeds: { ...text, default: DEFAULT.seeds },
  "no-adversary": flag,
  jobs: text,
  timeout: { ...text, default: DEFAULT.timeout },
  out: { ...text, default: DEFAULT.out },
  json: flag,
} as const;

/** Parses and checks the command-line arguments of `splitbrain test`. Throws a usage error for a wrong one. */
export function optionsOf(args: readonly string[]): Options {
  const { values, positionals } = parsed(args, KNOWN);
  const file = oneFile(positionals, "program", "test raft.wasm");
  const year = positiveInteger("year", values.year);
  return {
    file,
    own: values.own,
    year,
    labs: values.suite.split(",").map((name) => labOf(name, year)),
    run: pattern(values.run),
    seeds: seedsOf(values.seeds),
    adversary: !values["no-adversary"],
    jobs: values.jobs === undefined ? availableParallelism() : positiveInteger("jobs", values.jobs),
    timeout: positiveInteger("timeout", values.timeout),
    out: values.out,
    json: values.json,
  };
}

/** Parses the value of `--option` as a whole number from 1 to 9,999,999. Throws a usage error otherwise. */
function positiveInteger(option: string, given: string): number {
  if (!/^[1-9]\d{0,6}$/.test(given)) throw new Misuse(`--${option} is a whole number from 1 on, not “${given}”.`);
  return Number(given);
}

/** Parses the value of `--seeds`: a range such as `501-1000`, or `500` for the seeds 1 to 500. */
function seedsOf(given: string): Seeds {
  const [, first, last] = /^(?:(\d{1,9})-)?(\d{1,9})$/.exec(given) ?? [];
  const seeds = { from: Number(first ?? 1), to: Number(last) };
  if (last === undefined || seeds.from > seeds.to)
    throw new Misuse(`--seeds is a number of seeds, such as 500, or a range, such as 7-7 or 501-1000, not “${given}”.`);
  return seeds;
}

/** Compiles the value of `--run` as a regular expression that ignores case. */
function pattern(given: string): RegExp {
  try {
    return new RegExp(given, "i");
  } catch (error) {
    throw new Misuse(`--run is no regular expression: ${errorText(error)}.`);
  }
}

/** Renames a lab or a test for a year of MIT's course: `2A` becomes `3A` from 2024 on. */
export const named = (name: string, year: number): string =>
  inYears(name, year < RENAMED ? "until-2023" : "since-2025");

/**
 * Returns the engine's name for a lab as it was called in `year`. The names 2A to 2D are accepted in every year. Throws `Misuse` for an
 * unknown lab.
 */
function labOf(name: string, year: number): string {
  const wanted = name.trim().toUpperCase();
  const lab = LABS.find((lab) => wanted === lab || wanted === named(lab, year));
  if (lab !== undefined) return lab;
  const known = LABS.map((lab) => named(lab, year)).join(", ");
  throw new Misuse(`The course of ${year} has no lab “${name}” on Raft. Choose from ${known}.`);
}
