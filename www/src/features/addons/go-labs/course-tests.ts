// MIT's tests, run on our own systems.

import { existsIn, labsOf, yearsAround } from "@splitbrain/shared/course-years.js";
import type { LabOutcome, LabTest } from "@splitbrain/shared/internal/extras.js";
import { bundledTexts } from "../../../engine/bundled-texts.js";
import { cancelExtras, extras } from "../../../engine/extras.js";
import { Search } from "../../../engine/search.js";
import { YEAR_OF_LABS } from "../../../model/labs.js";
import { courseYear, KNOWN_YEARS } from "./year-choice.js";

/** Which tests are listed. */
export interface Selection {
  readonly year: number;
  /** The number of a lab in that year. Without it, all labs are listed. */
  readonly lab?: number;
  /** The name of a test that is marked. */
  readonly marked?: string;
}

/** Whether the course of `year` had this test, in that lab if one is given. */
export function isSelected(test: LabTest, { year, lab }: Selection): boolean {
  const part = labsOf(yearsAround(year)).find(({ suite }) => suite === test.suite);
  if (!part || !existsIn(test.function, year)) return false;
  return lab === undefined || part.lab.startsWith(String(lab));
}

/** Sums up the results of `listed` tests. It is only good if every one of them has run and passed. */
export function summaryOf(listed: number, outcomes: readonly LabOutcome[]) {
  const passed = outcomes.filter(({ report }) => report.verdict.kind === "passed").length;
  const notRun = listed - outcomes.length;
  const words = `${passed} of ${listed} passed${notRun > 0 ? `, ${notRun} not run` : ""}`;
  if (passed < outcomes.length) return { words, tone: "broken" };
  return { words, tone: notRun > 0 ? "warn" : "good" };
}

class MitTests extends Search {
  readonly outcomes = new Map<string, LabOutcome>();
  /** The seed of all `outcomes`. It is kept with them, because they outlive the panel. Null while it is invalid. */
  seed: number | null = 1;
  /** The rules without which all `outcomes` were run. */
  #without: readonly string[] = [];
  /** Whether the tests run without the rules that are off in the run shown. */
  usesRulesOff = true;
  tests: readonly LabTest[] = [];
  /** What a link or a button has asked for. It holds until the visitor chooses a year. */
  selection: Selection | null = null;
  /** Whether the panel has yet to bring the selection into view. */
  isSelectionNew = false;

  protected override readonly timeoutMs = 60_000;
  protected override readonly keepsWorkers = true;

  /** Fetches the list of tests into `tests`, unless that was done before. An error is stored in `problem`. */
  async list(): Promise<void> {
    if (this.tests.length > 0) return;
    try {
      this.tests = await extras.tests();
      this.problem = null;
    } catch (error) {
      this.problem ??= this.explain(error);
      // A worker does not try again to import a module that it could not fetch.
      cancelExtras();
    }
    // Reporting the same progress again redraws the elements that show the tests.
    this.report(this.progress);
  }

  /** Has the panel bring these tests into view, as soon as it is shown. It also runs them, unless one is marked. */
  show(selection: Selection): void {
    this.selection = selection;
    this.isSelectionNew = true;
    this.redraw();
  }

  /** Shows a lab under the number that Learn gives it. */
  showLab(lab?: number): void {
    this.show({ year: YEAR_OF_LABS, lab });
  }

  /** Marks a test in the visitor's year, or else in the latest year that had it. */
  showTest(test: LabTest): void {
    const year = [courseYear(), ...KNOWN_YEARS].find((year) => isSelected(test, { year })) ?? courseYear();
    this.show({ year, marked: test.name });
  }

  forget(): void {
    this.outcomes.clear();
    this.redraw();
  }

  /** Names the rules that are switched off. Results of other rules say nothing about these, and are dropped. */
  leaveOut(rules: readonly string[]): void {
    if (this.isRunning || rules.join() === this.#without.join()) return;
    this.#without = rules;
    this.forget();
  }

  /** Runs tests on the real protocol, whichever rules are off in the run shown. */
  runWithAllRules(tests: readonly LabTest[]): Promise<void> {
    if (this.isRunning) this.cancel();
    this.usesRulesOff = false;
    this.leaveOut([]);
    return this.run(tests);
  }

  /** Runs tests one after another, and stores their results in `outcomes`. Does nothing without a seed. */
  async run(tests: readonly LabTest[]): Promise<void> {
    const { seed } = this;
    if (seed === null) return;
    for (const test of tests) this.outcomes.delete(test.name);
    await this.work(async ([extras]) => {
      for (const [done, { name, suite }] of tests.entries()) {
        this.report({ words: shortTitle(name), done, of: tests.length });
        // Suite 1 is the MapReduce lab. Only its tests need input texts: the chapters of Moby Dick.
        const chapters = suite === "1" ? (await bundledTexts("chapters")).map(({ text }) => text) : [];
        this.outcomes.set(name, await extras.run(name, seed, [...this.#without], chapters));
      }
    });
  }
}

export const mit = new MitTests();

/**
 * The name of a test without its suite, which the heading shows: `Test (2A): initial election`,
 * `Test: one client (3A)`.
 */
export const shortTitle = (name: string) =>
  name
    .replace(/^Test(?: \(\w+\))?:? /, "")
    .replace(/ \((?:\d[A-D]|reliable network)\)$/, "")
    .replace(/ \(\d[A-D]\)$/, "");
