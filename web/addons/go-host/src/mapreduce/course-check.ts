// Checks a job as the course's test of one year does: at its moment, and only for what it looks at. If that test
// passes, wrong output is still a failure, of the class `missed`. Any other defect is a warning, and fails “faults at
// the worst moments”.

import { SECOND } from "../system/event-queue.js";
import type { Phase } from "./faults.js";
import { type Job, MAX_STEPS } from "./job.js";
import { firstMismatch, type OutputNames, outputFiles, outputLines } from "./output.js";
import { after, type Outcome, type Problem } from "./problem.js";
import type { JobProcess } from "./process.js";
import {
  cannotGoOn,
  changedLater,
  exitedEarly,
  mappedTwice,
  notEnded,
  notParallel,
  parallelCalls,
  wrongEnd,
  wrongOutput,
} from "./symptoms.js";
import { type Conditions, type CourseTest, GO_TESTS_SINCE } from "./years.js";

/**
 * A job in which map and reduce are not called for this long is given up. No year's script has allowed more for a whole
 * job.
 */
const MAX_IDLE = 180 * SECOND;

const hasEnded = (process: JobProcess | undefined): boolean => Boolean(process?.ending);

export const checkAsCourse = (job: Job, test: CourseTest, conditions: Conditions, year: number): Outcome =>
  new CourseCheck(job, test, conditions, year).outcome();

class CourseCheck {
  readonly #job: Job;
  readonly #test: CourseTest;
  readonly #conditions: Conditions;
  readonly #year: number;
  /**
   * Whether the test is a Go test, which waits for the coordinator and looks at its exit code. The script does neither.
   */
  readonly #isGoTest: boolean;
  readonly #names: OutputNames;

  constructor(job: Job, test: CourseTest, conditions: Conditions, year: number) {
    this.#job = job;
    this.#test = test;
    this.#conditions = conditions;
    this.#year = year;
    this.#isGoTest = year >= GO_TESTS_SINCE;
    this.#names = this.#isGoTest ? "go tests" : "script";
  }

  outcome(): Outcome {
    const job = this.#job;
    const problem = this.#test === "early-exit" ? this.#checkEarlyExit() : this.#checkOutput();
    if (problem !== null) return { failure: { class: "course", ...problem }, warnings: [] };
    this.#run(() => hasEnded(job.coordinator));
    const missed = wrongOutput(job, this.#names) && this.#explain();
    return missed
      ? { failure: { class: "missed", ...missed }, warnings: [] }
      : { failure: null, warnings: this.#warnings() };
  }

  /** Runs the job until `isOver`, or until the test would have ended its processes. */
  #run(isOver: () => boolean): void {
    const job = this.#job;
    const deadline = () => Math.min(this.#conditions.limit * SECOND, (job.calls.at(-1)?.to ?? 0) + MAX_IDLE);
    const stops = () => isOver() || hasEnded(job.coordinator);
    for (let time = -1; time < deadline() && !stops(); ) {
      time = deadline();
      job.run(time, stops);
    }
    if (hasEnded(job.coordinator))
      job.runAfterwards(isOver, this.#isGoTest ? { time: MAX_IDLE, steps: MAX_STEPS } : undefined);
  }

  #runUntilOutputIsRead(): void {
    const job = this.#job;
    const { readsAfter, workers, laterWorkers = 0 } = this.#conditions;
    if (readsAfter === "coordinator") this.#run(() => hasEnded(job.coordinator));
    else if (readsAfter === "all") this.#run(() => job.processes.every(hasEnded));
    else this.#run(() => hasEnded(job.workers[workers - 1]));
    // Further workers can only change something while the coordinator still hands out tasks.
    if (laterWorkers === 0 || !hasEnded(job.workers.at(-1)) || hasEnded(job.coordinator) || job.doneAt !== null) return;
    for (let i = 0; i < laterWorkers; i++) job.startWorker();
    this.#run(() => hasEnded(job.workers.at(-1)));
  }

  #checkOutput(): Problem | null {
    this.#runUntilOutputIsRead();
    return cannotGoOn(this.#job) ?? this.#wrongExit() ?? this.#unmetCondition();
  }

  /**
   * The output must not change after the first exit of any process. The course does not compare it with a sequential
   * run.
   */
  #checkEarlyExit(): Problem | null {
    const job = this.#job;
    const output = () => outputLines(outputFiles(job, this.#names)).sort().join("\n");
    this.#run(() => job.processes.some(hasEnded));
    const before = output();
    const hadFiles = outputFiles(job, this.#names).size > 0;
    const early = exitedEarly(job, job.workers.find(hasEnded), this.#names) ?? wrongEnd(job, this.#names);
    if (this.#isGoTest && !hadFiles) return this.#explain(early);
    this.#runUntilOutputIsRead();
    const problem = cannotGoOn(job) ?? this.#wrongExit();
    if (problem !== null) return problem;
    if (output() !== before) return early ?? changedLater(job, this.#names);
    const left = this.#isGoTest ? job.workers.find((worker) => !hasEnded(worker)) : undefined;
    if (left === undefined) return null;
    const why = `${left.name} did not exit after the coordinator had exited. The course's test waits for every worker.`;
    return { cause: "never exits", why };
  }

  #wrongExit(): Problem | null {
    const job = this.#job;
    return this.#isGoTest && job.coordinator.ending?.kind !== "exited" ? this.#explain() : null;
  }

  /**
   * Looks at the output as the course's test does. Three tests search it for a few lines, and the others compare all of
   * it.
   */
  #unmetCondition(): Problem | null {
    const job = this.#job;
    const files = outputFiles(job, this.#names);
    const keys = outputLines(files).map((line) => line.split(" ", 1)[0] ?? "");
    const linesFor = (wanted: readonly string[]) => keys.filter((key) => wanted.includes(key)).length;
    switch (this.#test) {
      case "map-parallelism":
        if (linesFor(["a", "b"]) !== 2) return this.#explain();
        // The Go test only counts the workers that have called map.
        return this.#isGoTest && this.#callers("map") > 1 ? null : notParallel(job, "map");
      case "reduce-parallelism": {
        const parallel = parallelCalls(job, "reduce").map(({ subject }) => subject);
        if (linesFor(parallel) >= 2) return null;
        return firstMismatch(job, files) ? this.#explain() : notParallel(job, "reduce");
      }
      case "job-count":
        if (linesFor(["a"]) === 1) return mappedTwice(job);
        // The script of 2021 passes if its comparison breaks for want of a single number.
        return this.#year === 2021 ? null : this.#explain();
      default:
        return firstMismatch(job, files) && this.#explain();
    }
  }

  #callers(phase: Phase): number {
    return new Set(this.#job.calls.filter((call) => call.phase === phase).map(({ worker }) => worker)).size;
  }

  /**
   * Says why the output is wrong or the coordinator has not ended well; null if neither is so. `early` is what was seen
   * at the first exit.
   */
  #explain(early: Problem | null = null): Problem | null {
    const job = this.#job;
    const stopped = cannotGoOn(job) ?? early;
    if (stopped !== null) return stopped;
    if (hasEnded(job.coordinator)) return wrongEnd(job, this.#names);
    const last = job.workers.at(-1);
    const isRead = this.#conditions.readsAfter === "last worker" && last?.ending?.at === job.events.now;
    if (!isRead) return notEnded(job, this.#names);
    const problem = exitedEarly(job, last, this.#names);
    return problem && after(`The course's script reads the output as soon as ${last.name} has exited.`, problem);
  }

  #warnings(): string[] {
    const job = this.#job;
    const warnings: string[] = [];
    const kind = job.coordinator.ending?.kind;
    const cause = notEnded(job, this.#names)?.cause;
    if (cause !== undefined) {
      const unreported = " A reduce task without keys was handed out repeatedly, and never reported.";
      const hint = cause === "never reports a task" ? unreported : "";
      warnings.push(
        `Done() never returned true, although the output was complete.${hint} ` +
          "The course's script ends the coordinator at its time limit, and accepts the output.",
      );
    } else if (kind !== "exited")
      warnings.push(
        `The coordinator ${job.coordinator.ending?.verb} ${job.coordinator.ending?.details}. ` +
          "The course's script accepts this, because the output was complete.",
      );
    if (this.#test === "map-parallelism" && notParallel(job, "map"))
      warnings.push("No two workers were in map at the same time. The course's test only counts the workers.");
    return warnings;
  }
}
