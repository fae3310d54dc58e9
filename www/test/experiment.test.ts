// The experiment on election timeouts, on the real engine.

import init, { Playground } from "splitbrain";
import { beforeAll, expect, test } from "vitest";
import { CHOICES, verdictOn } from "../src/features/experiment/elections/question.js";
import { isSameRange, type Range, statisticsOf, withTrials } from "../src/features/experiment/elections/series.js";
import { playTrial, type TrialSettings, trialConfig } from "../src/model/election-trial.js";

beforeAll(() => init());

const settingsOf = (electionTimeout: Range, logsDiffer = true): TrialSettings => ({
  electionTimeout,
  latency: [6_500, 7_500],
  logsDiffer,
});

function played(settings: TrialSettings, seed: number) {
  const run = Playground.open(trialConfig(settings, seed));
  return { run, trial: playTrial(run, settings, seed) };
}

function seriesOf(range: Range, length: number) {
  const settings = settingsOf(range);
  return withTrials(
    { settings, trials: [] },
    Array.from({ length }, (_, i) => played(settings, i + 1).trial),
  );
}

test.each([
  [150_000, 300_000],
  [12_000, 24_000],
  [12_000, 12_000],
])("at %i to %i µs the leader of term 1 crashes, and its followers' logs differ only if they should", (from, to) => {
  for (const logsDiffer of [true, false])
    for (let seed = 1; seed <= 3; seed++) {
      const { run, trial } = played(settingsOf([from, to], logsDiffer), seed);
      run.seek(trial.crashedAt, undefined, 60_000);
      const [old, ...followers] = run.frame().nodes;
      expect(old?.status).toBe("down");
      expect(old?.durable?.term).toBe(1);
      expect(followers.map(({ server }) => server?.lastIndex)).toEqual(logsDiffer ? [1, 2, 3, 4] : [4, 4, 4, 4]);
    }
});

test("a saved trial replays to a leader at exactly the measured time, and only a long log wins", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { run, trial } = played(settingsOf([150_000, 160_000]), seed);
    const replay = Playground.fromScript(run.script(), [], false);
    const electedAt = trial.crashedAt + (trial.downtime ?? NaN);
    replay.seek(electedAt - 1, undefined, 60_000);
    expect(replay.frame().leader).toBeNull();
    replay.seek(electedAt, undefined, 60_000);
    const { leader, nodes } = replay.frame();
    expect([3, 4]).toContain(leader);
    expect(nodes[leader ?? 0]?.server?.term).toBe(1 + trial.terms);
  }
});

test("a trial without a leader is the worst, and leaves the mean unknown", () => {
  const trial = (seed: number, downtime: number | null) => ({ seed, downtime, crashedAt: 0, terms: 1 });
  const series = withTrials({ settings: settingsOf([1, 2]), trials: [] }, [trial(1, 30), trial(2, 10), trial(3, 50)]);
  expect(statisticsOf(series)).toEqual({ median: 30, mean: 30, worst: 50 });
  expect(statisticsOf(withTrials(series, [trial(4, null), trial(5, null)]))).toEqual({
    median: 50,
    mean: NaN,
    worst: Infinity,
  });
});

test("every answer gets its verdict from the trials", () => {
  const measured = CHOICES.map(({ range }) => ({ range, statistics: statisticsOf(seriesOf(range, 9)) }));
  const lookUp = (range: Range) => measured.find((one) => isSameRange(one.range, range))?.statistics ?? null;
  const verdicts = CHOICES.map(({ range }) => verdictOn(range, lookUp));
  expect(verdicts.map((verdict) => verdict?.isRight)).toEqual([false, false, true]);
  expect(verdicts[0]?.text).toMatch(/150–150 ms took over 10 s, but 150–300 ms took \d+ ms/);
  expect(verdictOn([150_000, 300_000], () => null)).toBeNull();
});
