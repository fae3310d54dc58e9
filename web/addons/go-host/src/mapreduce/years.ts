// How the course has tested lab 1 over the years: with main/test-mr.sh until 2025, and with mr/mr_test.go and
// mr/util.go since 2026.

/** The directory in which the course's script starts every process. */
export const WORKING_DIRECTORY = "/src/main/mr-tmp";

/** Since this year the course's tests are Go tests, and `MakeCoordinator` and `Worker` take the name of a socket. */
export const GO_TESTS_SINCE = 2026;

/** Where the processes start, and how they are told to find the input files. */
export interface Layout {
  readonly coordinator: string;
  readonly workers: string;
  /** The path from the workers' directory to that of the input files. */
  readonly inputs: string;
}

export const SCRIPT_LAYOUT: Layout = { coordinator: WORKING_DIRECTORY, workers: WORKING_DIRECTORY, inputs: ".." };
/**
 * The coordinator stays in the directory of the test, so it finds neither the workers' files nor the inputs by their
 * names.
 */
const GO_TESTS_LAYOUT: Layout = { coordinator: "/src/mr", workers: "/src/mr/mr-tmp-Xq3vT8bk", inputs: "../../main" };

export const layoutIn = (year: number): Layout => (year < GO_TESTS_SINCE ? SCRIPT_LAYOUT : GO_TESTS_LAYOUT);

/**
 * The moment at which a test reads the output: when the coordinator, the worker that was started last, or every process
 * has exited.
 */
export type Moment = "coordinator" | "last worker" | "all";

export interface Conditions {
  readonly workers: number;
  /** The seconds after which the processes are ended. */
  readonly limit: number;
  readonly readsAfter: Moment;
  /** How many more workers start when the last one has exited. */
  readonly laterWorkers?: number;
  /** How many of the first workers are not replaced when they end, in a test with faults. */
  readonly unreplaced?: number;
}

export type CourseTest =
  | "wc"
  | "indexer"
  | "map-parallelism"
  | "reduce-parallelism"
  | "job-count"
  | "early-exit"
  | "crash";

/** `go test` allows ten minutes for all tests together, and the tests set no limit of their own. */
const GO_TEST_LIMIT = 600;

export function conditionsIn(year: number): Readonly<Record<CourseTest, Conditions>> {
  if (year >= GO_TESTS_SINCE) {
    const job = (workers: number): Conditions => ({ workers, limit: GO_TEST_LIMIT, readsAfter: "coordinator" });
    return {
      wc: job(3),
      indexer: job(2),
      "map-parallelism": job(2),
      "reduce-parallelism": job(2),
      "job-count": job(4),
      "early-exit": { ...job(4), readsAfter: "all" },
      crash: job(3),
    };
  }
  const [limit, crashLimit] = year < 2023 ? [180, 180] : [45, 120];
  // The script starts one worker in the background, and waits for the other.
  const pair: Conditions = { workers: 2, limit, readsAfter: "last worker" };
  return {
    wc: { workers: 3, limit, readsAfter: year < 2021 ? "all" : "coordinator" },
    indexer: pair,
    "map-parallelism": pair,
    "reduce-parallelism": pair,
    "job-count": { ...pair, laterWorkers: 2 },
    "early-exit": { workers: 3, limit, readsAfter: "all" },
    crash: { workers: 4, limit: crashLimit, readsAfter: "all", unreplaced: 1 },
  };
}
