// Runs the experiment's trials in a worker, and keeps their results while the user watches one of them.

import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { Search } from "../../../engine/search.js";
import type { TrialSettings } from "../../../model/election-trial.js";
import { isSameRange, type Range, rangeName, type Series, trialCount, withTrials } from "./series.js";

/** What is the same for all ranges in the chart. */
export type Conditions = Omit<TrialSettings, "electionTimeout">;

export const LATENCIES = {
  steady: [6_500, 7_500],
  varying: [1_000, 13_000],
} as const satisfies Record<string, Conditions["latency"]>;

const BATCH = 50;

export class Trials extends Search {
  conditions: Conditions = { latency: LATENCIES.steady, logsDiffer: true };
  series: readonly Series[] = [];
  /** The range whose curve and slowest trials are shown. */
  shown: Range | null = null;

  protected override readonly keepsWorkers = true;

  of(range: Range | null): Series | undefined {
    return this.series.find(({ settings }) => range && isSameRange(settings.electionTimeout, range));
  }

  isComplete(range: Range): boolean {
    return this.of(range)?.trials.length === trialCount(range);
  }

  /** Shows the first of `ranges`, and runs the trials that each of them still lacks. */
  async run(...ranges: Range[]): Promise<void> {
    this.shown = ranges[0] ?? null;
    await this.work(async ([worker]) => {
      for (const range of ranges) {
        const total = trialCount(range);
        let series = this.of(range) ?? { settings: { ...this.conditions, electionTimeout: range }, trials: [] };
        while (series.trials.length < total) {
          const done = series.trials.length;
          this.report({ words: `${rangeName(range)}: ${done} of ${total} trials`, done, of: total });
          series = withTrials(series, await worker.runElectionTrials(series.settings, done + 1, BATCH));
          this.#keep(series);
        }
      }
    });
  }

  /** Runs all ranges again, since curves of different conditions would not be comparable. */
  async change(conditions: Partial<Conditions>): Promise<void> {
    const { shown } = this;
    const others = this.series.map(({ settings }) => settings.electionTimeout).filter((range) => range !== shown);
    this.cancel();
    this.conditions = { ...this.conditions, ...conditions };
    this.series = [];
    if (shown) await this.run(shown, ...others);
    else this.redraw();
  }

  /** Returns the URL fragment of a trial's run; undefined after an error. */
  linkTo({ settings }: Series, seed: number): Promise<string | undefined> {
    return this.work(async ([worker]) => PREFIX + (await encode(await worker.saveElectionTrial(settings, seed))));
  }

  #keep(series: Series): void {
    const old = this.of(series.settings.electionTimeout);
    this.series = old ? this.series.map((one) => (one === old ? series : one)) : [...this.series, series];
  }
}
