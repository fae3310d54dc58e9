// What this browser remembers of a visitor from the first screen: whether the ways in were shown, and whether all details are.

import { store, stored } from "./dom/storage.js";

/** Where the browser keeps the progress through the lessons. */
export const LESSONS_KEY = "splitbrain.course";
const DETAILS_KEY = "splitbrain.details";

/** Returns true if the visitor has neither begun a lesson nor left the welcome screen before. */
export const isFirstVisit = (): boolean => stored(LESSONS_KEY) === null;

/** Records the visit in local storage, so that the welcome screen is not shown again. */
export function noteVisit(): void {
  // An empty record of the lessons marks the visit.
  if (isFirstVisit()) store(LESSONS_KEY, "{}");
}

/** Returns true if the visitor last chose the view with all details. */
export const wantsDetails = (): boolean => stored(DETAILS_KEY) === "all";
/** Saves whether the visitor chose the view with all details. */
export const keepDetails = (all: boolean): void => store(DETAILS_KEY, all ? "all" : "few");
