// What `splitbrain test` prints while it runs: every verdict of the first seed, and after that only what is new.

import { FAILURE_CLASSES, titleOf, wordsFor } from "@splitbrain/shared/failure-class.js";
import { bytes, count, sentencesOf } from "@splitbrain/shared/format.js";
import type { Result } from "../run-test.js";
import type { Run, Test } from "../tests.js";
import { type Schedule, timeLeftText } from "./schedule.js";

const LABEL_WIDTH = 7;

export class ProgressPrinter {
  /** Keys for the sentences, and for each test's verdicts with their causes, that have been printed. */
  readonly #printed = new Set<string>();
  /** The tests that have failed so far. A pass with another seed would read as their verdict. */
  readonly #failing = new Set<Test>();
  readonly #ofFirstSeed: Result[] = [];

  constructor(private readonly schedule: Schedule) {}

  /** Returns the lines for a run that has just ended, if any. `places` returns where its failure can be seen. */
  of(run: Run, result: Result, places: () => readonly string[]): string[] {
    const warnings = this.#notYetPrinted(result.warnings ?? []);
    return [
      ...this.#verdict(run, result, places),
      ...warnings.flatMap((warning) => entry("WARN", warning)),
      ...(run.seed === this.schedule.seeds.from ? this.#afterFirstSeed(result) : []),
    ];
  }

  #verdict(run: Run, result: Result, places: () => readonly string[]): string[] {
    const { test, seed } = run;
    const { verdict, failure, whySkipped = "" } = result;
    if (verdict === "passed") {
      if (this.schedule.failedLastTime.includes(run)) return entry("ok", `${test.title} now passes with seed ${seed}`);
      const isNews = seed === this.schedule.seeds.from && !this.#failing.has(test);
      return isNews ? entry("ok", `${test.title}  (${figuresOf(result)})`) : [];
    }
    if (!this.#isNew(test.name, verdict, failure ? wordsFor(failure).label : "", failure?.cause ?? result.cause))
      return [];
    if (result.class === "limit") {
      const lines = this.#notYetPrinted([whySkipped, FAILURE_CLASSES.limit.sentence]);
      return entry(
        "LIMIT",
        `${test.title} is not tested with seed ${seed}${lines.length > 0 ? "" : ", as above"}`,
        ...lines,
      );
    }
    if (failure === null) return entry("skip", `${test.title} skips itself${whySkipped && `: ${whySkipped}`}`);
    this.#failing.add(test);
    const at = failure.at === null ? "" : `, at ${failure.at.toFixed(3)} s`;
    const heading = `${test.title} fails with seed ${seed}${at}: ${titleOf(failure)}`;
    // Failures are equal if they differ only in numbers other than those of lines. A deadlock has its holder in the
    // second line, and the waiters after it depend on the interleaving.
    const lines = failure.why.split("\n");
    const firstLines = lines.slice(0, 2).join("\n");
    if (!this.#isNew(failure.class, failure.cause, firstLines.replace(/(?<!\.go:\d*)\d+/g, "")))
      return entry("FAIL", `${heading}, as above`);

    const details = this.#notYetPrinted(lines);
    const omission = details.join("\n") === failure.why ? "" : ", partly as above";
    const { sentence, label } = wordsFor(failure);
    if (this.#isNew(sentence)) return entry("FAIL", heading + omission, ...details, sentence, ...places());
    return entry("FAIL", `${heading} (${label})${omission}`, ...details, ...places());
  }

  /** Returns these lines without the sentences that have been printed. */
  #notYetPrinted(lines: readonly string[]): string[] {
    const newSentences = (line: string) => splitLine(line).filter((sentence) => this.#isNew(sentence));
    return lines.map((line) => newSentences(line).join(" ")).filter(Boolean);
  }

  /** Returns the interim result if this was the last run of the first seed, and more runs follow. */
  #afterFirstSeed(result: Result): string[] {
    const { tests, seeds, done, total } = this.schedule;
    this.#ofFirstSeed.push(result);
    if (this.#ofFirstSeed.length < tests.length || done === total) return [];
    const results = this.#ofFirstSeed;
    const passed = results.filter(({ verdict }) => verdict === "passed").length;
    const failed = results.filter(({ verdict }) => verdict === "failed").length;
    const notTested = results.filter((one) => one.class === "limit").length;
    const counts = [
      passedText(passed, tests.length),
      ...(failed > 0 ? [`${failed} failed`] : []),
      ...(notTested > 0 ? [`${notTested} not tested`] : []),
    ];
    const rest = count(seeds.to - seeds.from, "more seed");
    return [
      "",
      `Seed ${seeds.from}: ${counts.join(", ")}.`,
      `Trying ${rest}, ${timeLeftText(this.schedule)}. Only new results are printed. Ctrl+C stops with a summary.`,
    ];
  }

  #isNew(...parts: readonly (string | undefined)[]): boolean {
    const key = JSON.stringify(parts);
    return !this.#printed.has(key) && Boolean(this.#printed.add(key));
  }
}

/** Splits a line into sentences. An item of a list, which describes one goroutine, stays whole. */
const splitLine = (line: string): string[] => (line.startsWith("- ") ? [line] : sentencesOf(line, ".?"));

/** Says how many tests have passed: `all 28 tests passed`, `3 of 28 tests passed`. */
export function passedText(passed: number, tests: number): string {
  if (passed < tests) return `${passed} of ${count(tests, "test")} passed`;
  return `${["the test", "both tests"][tests - 1] ?? `all ${tests} tests`} passed`;
}

/** Returns lines with a label in the margin of the first. */
export const entry = (label: string, ...lines: readonly string[]): string[] =>
  lines.map((line, i) => (i === 0 ? label : "").padEnd(LABEL_WIDTH) + line);

/** Formats the virtual time of a run, and its traffic if that was counted. */
const figuresOf = ({ figures: [seconds = 0, , requests, size] }: Result): string =>
  [`${seconds.toFixed(1)} s`, ...(requests ? [count(requests, "request")] : []), ...(size ? [bytes(size)] : [])].join(
    ", ",
  );
