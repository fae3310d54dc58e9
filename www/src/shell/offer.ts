// What this browser remembers of a visitor from the first screen: whether the ways in were shown, and whether all details are.

/** Where the browser keeps the progress of the course. */
export const COURSE_KEY = "splitbrain.course";
const DETAILS_KEY = "splitbrain.details";

function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

function store(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    // Without storage the choice lasts until the page is closed.
  }
}

/** Whether this is a first visit: nobody has begun the course or chosen a way in. */
export const isFirstVisit = (): boolean => stored(COURSE_KEY) === null;

export function noteVisit(): void {
  if (isFirstVisit()) store(COURSE_KEY, "{}");
}

export const wantsDetails = (): boolean => stored(DETAILS_KEY) === "all";
export const keepDetails = (all: boolean): void => store(DETAILS_KEY, all ? "all" : "few");
