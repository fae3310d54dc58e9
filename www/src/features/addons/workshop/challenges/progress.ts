// The levels of the challenges that the user has passed. They are kept in this browser; without storage until the page
// is closed.

import { store, stored } from "../../../../ui/dom/storage.js";
import type { Challenge, Level } from "./challenges.js";

const KEY = "splitbrain.challenges";

const passedHere = new Set<string>();

export const hasPassed = (challenge: Challenge, level: Level): boolean => passed().has(idOf(challenge, level));

export const levelsPassed = (challenge: Challenge): number =>
  challenge.levels.filter((level) => hasPassed(challenge, level)).length;

export function rememberPass(challenge: Challenge, level: Level): void {
  passedHere.add(idOf(challenge, level));
  store(KEY, [...passed()].join("\n"));
}

/**
 * Returns the ids of all passed levels. It reads the storage (one id on each line) each time, because another tab may
 * have added some.
 */
const passed = () => new Set([...(stored(KEY)?.split("\n") ?? []), ...passedHere]);

const idOf = (challenge: Challenge, level: Level) => `${challenge.name}/${level.name}`;
