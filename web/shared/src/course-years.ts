// MIT's labs over the years: their names, and which tests they had.
// The engine's tests of Raft and of the service with sessions have the names that they had
// until 2023; those that are new since 2025 have the names of today.

/** The first and the last year whose tests are known. Other years have the tests of the nearest of the two. */
export const FIRST_YEAR = 2020;
export const LATEST_YEAR = 2026;

/**
 * The first year of each part or test that the course did not have in 2020. A test is named by its function in the
 * engine.
 */
const FIRST_YEARS: Readonly<Record<string, number>> = {
  "job-count": 2021,
  "early-exit": 2021,
  TestManyElections2A: 2021,
  TestFollowerFailure2B: 2023,
  TestLeaderFailure2B: 2023,
  "2D": 2021,
  TestSnapshotAllCrash2D: 2022,
  TestSnapshotInit2D: 2023,
  TestSpeed3A: 2021,
  TestSpeed3B: 2021,
};

/**
 * Returns the first year in which the course had the test or the suite `name`, or the suite at the end of that name.
 */
export const firstYearOf = (name: string): number => FIRST_YEARS[name] ?? FIRST_YEARS[name.slice(-2)] ?? FIRST_YEAR;

/** Returns true if the course of `year` had the test or the suite `name`. */
export const existsIn = (name: string, year: number): boolean => firstYearOf(name) <= Math.max(year, FIRST_YEAR);

/**
 * Returns the year until 2023 whose course has exactly these Go tests; undefined if the names do not show one for sure.
 */
export function yearOfTests(names: readonly string[]): number | undefined {
  // These are the last tests of 2020 in Raft and in the service. A file without them is not the course's whole file.
  if (names.includes("TestUnreliableChurn2C")) return Math.max(...names.map(firstYearOf));
  const isService = names.includes("TestSnapshotRecoverManyClients3B");
  return isService && !names.includes("TestSpeed3A") ? FIRST_YEAR : undefined;
}

/** The years in which the labs had the same numbers. */
const SPANS = ["since-2025", "in-2024", "until-2023"] as const;
export type Years = (typeof SPANS)[number];

export const yearsAround = (year: number): Years =>
  year >= 2025 ? "since-2025" : year === 2024 ? "in-2024" : "until-2023";

/** The number of each lab of the engine, in the years that had it. */
const LABS: Readonly<Record<string, Partial<Record<Years, string>>>> = {
  "1": { "since-2025": "1", "in-2024": "1", "until-2023": "1" },
  "2": { "since-2025": "2" },
  "2A": { "since-2025": "3A", "in-2024": "3A", "until-2023": "2A" },
  "2B": { "since-2025": "3B", "in-2024": "3B", "until-2023": "2B" },
  "2C": { "since-2025": "3C", "in-2024": "3C", "until-2023": "2C" },
  "2D": { "since-2025": "3D", "in-2024": "3D", "until-2023": "2D" },
  "3A": { "in-2024": "4A", "until-2023": "3A" },
  "3B": { "in-2024": "4B", "until-2023": "3B" },
  "4A": { "since-2025": "4A" },
  "4B": { "since-2025": "4B" },
  "4C": { "since-2025": "4C" },
  "5A": { "since-2025": "5A" },
  "5B": { "since-2025": "5B" },
  "5C": { "since-2025": "5C" },
};

/**
 * Lists the labs of these years in order. `suite` is a lab's name in the engine, and `lab` its number in those years.
 */
export const labsOf = (years: Years): readonly { readonly suite: string; readonly lab: string }[] =>
  Object.entries(LABS)
    .flatMap(([suite, numbers]) => (numbers[years] === undefined ? [] : [{ suite, lab: numbers[years] }]))
    .sort((a, b) => (a.lab < b.lab ? -1 : 1));

/** Returns `years` if the course had the lab `suite` then, else the latest years in which it had that lab. */
export const yearsWith = (suite: string, years: Years): Years =>
  [years, ...SPANS].find((years) => LABS[suite]?.[years] !== undefined) ?? years;

/**
 * Renumbers the part in a name for the given years: `TestReElection2A` becomes `TestReElection3A` from 2024 on. A part
 * that these years did not have keeps its name.
 */
export const inYears = (name: string, years: Years): string =>
  name.replace(/\d[A-D]\b/, (suite) => LABS[suite]?.[years] ?? suite);
