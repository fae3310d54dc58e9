// The names of the course's labs on Raft in a year. The engine has those that they had until 2023.

import { inYears } from "../model/years.js";
import { Misuse } from "./command.js";

const RENAMED = 2024;

/** The engine's names. */
export const LABS: readonly string[] = ["2A", "2B", "2C", "2D"];

/** A name of the engine's as it is in this year. */
export const named = (name: string, year: number): string =>
  inYears(name, year < RENAMED ? "until-2023" : "since-2025");

/** The engine's name of a lab. The old names are understood in every year, since they cannot mean anything else. */
export function labOf(name: string, year: number): string {
  const wanted = name.trim().toUpperCase();
  const lab = LABS.find((lab) => wanted === lab || wanted === named(lab, year));
  if (lab !== undefined) return lab;
  const known = LABS.map((lab) => named(lab, year)).join(", ");
  throw new Misuse(`The course of ${year} has no lab “${name}” on Raft. Choose from ${known}.`);
}
