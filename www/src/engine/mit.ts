// The course's tests and the stories. They run in an engine of their own, which is replaced when a run of tests is cancelled.

import type { Remote } from "comlink";
import type { Action } from "splitbrain";
import type { Difference, Forms, Judged, LabOutcome, LabTest, Story } from "splitbrain/extras";
import { errorText } from "../model/format.js";
import { collectionsIn } from "../model/saved.js";
import { storedYears, type Years } from "../model/years.js";
import type { WorkerHost } from "../worker/worker.js";
import { bundledTexts, textsOf } from "./texts.js";
import { Engine, EngineLost } from "./watchdog.js";

/** The time-out of a test, which usually takes a fraction of a second. */
const PATIENCE_MS = 60_000;

class Labs {
  /** The results of the tests that have run, by name. */
  readonly outcomes = new Map<string, LabOutcome>();
  tests: readonly LabTest[] = [];
  /** The years whose labs the visitor has; null until the visitor says so. */
  years: Years | null = storedYears();
  /** The name of a test that the labs panel brings into view when it opens. */
  wanted: string | null = null;
  /** The progress of a run of tests; null if none is running. */
  running: { readonly done: number; readonly of: number; readonly name: string } | null = null;
  /** An error, as a sentence for the user. */
  problem: string | null = null;
  /** Called whenever any of this changed. */
  changed: () => void = () => {};

  readonly #engine = new Engine();
  #turn = 0;

  /** Fetches the list of tests. */
  async list(): Promise<void> {
    if (this.tests.length > 0) return;
    await this.#try(async () => {
      this.tests = await this.#engine.call((host) => host.tests(), PATIENCE_MS);
    });
  }

  /** Runs tests one after another, without the rules in `without`. A second call replaces the first. */
  async run(tests: readonly LabTest[], seed: number, without: readonly string[]): Promise<void> {
    const turn = ++this.#turn;
    for (const [done, { name, suite }] of tests.entries()) {
      if (turn !== this.#turn) return;
      this.running = { done, of: tests.length, name };
      this.changed();
      const went = await this.#try(async () => {
        const chapters = suite === "1" ? (await bundledTexts("chapters")).map(({ text }) => text) : [];
        const outcome = await this.#engine.call(
          (host) => host.runTest(name, seed, [...without], chapters),
          PATIENCE_MS,
        );
        if (turn === this.#turn) this.outcomes.set(name, outcome);
      });
      if (!went) break;
    }
    if (turn !== this.#turn) return;
    this.running = null;
    this.changed();
  }

  /** Stops a run of tests, or of a story. Results so far are kept. */
  cancel(): void {
    this.#turn++;
    this.running = null;
    this.#engine.discard();
    this.changed();
  }

  /** Runs a scenario. An error names the line. */
  story(text: string): Promise<Story> {
    return this.#ask((host) => host.runStory(text));
  }

  /** Writes a run as a scenario. */
  writeStory(script: string, title: string): Promise<string> {
    return this.#ask((host) => host.writeStory(script, title));
  }

  /** Returns what a deed of the scenario language does at the moment at which a run was saved. */
  acts(script: string, deed: string): Promise<Action[]> {
    return this.#ask((host) => host.acts(script, deed));
  }

  /** Returns what can be written in a scenario. */
  language(): Promise<Forms[]> {
    return this.#ask((host) => host.language());
  }

  /** Judges how far a run has come with the goal of a scenario. */
  judge(text: string, script: string): Promise<Judged> {
    return this.#ask((host) => host.judge(text, script));
  }

  /** Returns the first difference between two branches of a run. `programs`: whether user programs in them may run. */
  async difference(here: string, there: string, programs: boolean): Promise<Difference | null> {
    const texts = (await textsOf(collectionsIn(`[${here},${there}]`))).map(({ text }) => text);
    return this.#ask((host) => host.difference(here, there, texts, programs));
  }

  /** Makes a call. An engine that does not answer is replaced, so that the next call has one. */
  async #ask<T>(make: (host: Remote<WorkerHost>) => Promise<T>): Promise<T> {
    try {
      return await this.#engine.call(make, PATIENCE_MS);
    } catch (error) {
      if (error instanceof EngineLost) this.#engine.discard();
      throw error;
    }
  }

  async #try(work: () => Promise<void>): Promise<boolean> {
    const turn = this.#turn;
    try {
      await work();
      this.problem = null;
    } catch (error) {
      // An error of a cancelled run is not shown.
      if (turn !== this.#turn) return false;
      const why = errorText(error);
      this.problem = error instanceof EngineLost ? `The engine stopped: ${why}. Try again.` : why;
      this.#engine.discard();
    }
    this.changed();
    return this.problem === null;
  }
}

/** The only instance. It is kept when another panel is shown. */
export const labs = new Labs();
