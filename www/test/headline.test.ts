import { describe, expect, test } from "vitest";
import {
  GLANCE_MS,
  type Held,
  hold,
  MIN_READING_MS,
  readingTime,
  type Sentence,
} from "../src/features/run/headline/hold.js";
import { headline } from "../src/model/headline.js";
import type { View } from "../src/model/view.js";

test("the headline tells a single step, however quiet, and else the latest event", () => {
  const frame = { headline: "S1 leads.", headlineStep: 7, section: "§5.2", moment: { step: 9, at: 0, branch: 0 } };
  const told = (kind: string, number = 9) => ({ kind, number, text: "S2 appended entry 1.", section: "§5.3" });
  const after = (before: unknown, ...steps: unknown[]) => headline({ before, frame, steps } as unknown as View).text;
  for (const kind of ["replication", "quiet", "disk"]) expect(after([], told(kind))).toBe("S2 appended entry 1.");
  expect(after(null, told("replication"))).toBe("S1 leads.");
  expect(after([], told("replication", 8))).toBe("S1 leads.");
  expect(after([])).toBe("S1 leads.");
});

const routine = (text: string): Sentence => ({ text, isDecisive: false });
const decisive = (text: string): Sentence => ({ text, isDecisive: true });

/** Plays for 20 s in frames of 20 ms, and returns each sentence that was shown with the time at which it appeared. */
function play(sentenceAt: (ms: number) => Sentence): [string, number][] {
  const shown: [string, number][] = [];
  let held: Held<Sentence> | null = null;
  for (let ms = 0; ms < 20_000; ms += 20) {
    held = hold(held, sentenceAt(ms), ms);
    if (held.shown.text !== shown.at(-1)?.[0]) shown.push([held.shown.text, ms]);
  }
  return shown;
}

describe("while the run plays", () => {
  test("sentences that change in every frame are shown for two seconds each, and each is new when it appears", () => {
    expect(play((ms) => routine(`${ms}`))).toEqual(Array.from({ length: 10 }, (_, i) => [`${i * 2_000}`, i * 2_000]));
  });

  test("a long sentence stays longer than a short one, and a decisive one longer still", () => {
    const long = "x".repeat(90);
    expect(readingTime(routine("x"))).toBe(MIN_READING_MS);
    expect(readingTime(routine(long))).toBeGreaterThan(3_000);
    expect(readingTime(decisive(long))).toBeGreaterThan(readingTime(routine(long)));
  });

  test("a decisive sentence that lasts one frame is shown soon, and stays", () => {
    const shown = play((ms) => (ms === 100 ? decisive("duplicate") : routine(`${ms}`)));
    expect(shown[1]).toEqual(["duplicate", GLANCE_MS]);
    expect(shown[2]?.[1]).toBe(GLANCE_MS + readingTime(decisive("duplicate")));
  });

  test("decisive sentences keep their order, and each can be read", () => {
    const told = ["lost", "elected", "skipped"];
    const shown = play((ms) => (ms < 300 ? decisive(told[Math.floor(ms / 100)] ?? "") : routine("calm")));
    expect(shown.map(([text]) => text)).toEqual([...told, "calm"]);
    expect(shown.slice(0, 3).map(([, ms]) => ms)).toEqual([0, 2_000, 4_000]);
  });

  test("in a flood of decisive sentences the headline does not fall ever further behind", () => {
    for (const [text, ms] of play((ms) => decisive(`${ms - (ms % 200)}`)))
      expect(ms - Number(text)).toBeLessThan(4_001);
  });

  test("a decisive sentence that lasts is shown once", () => {
    expect(play((ms) => (ms < 100 ? routine("calm") : decisive("elected")))).toHaveLength(2);
  });
});

test("the count of a job's tasks is never held, but another sentence waits", () => {
  const progress = (text: string): Sentence => ({ text, isDecisive: false, isProgress: true });
  const held = hold(null, progress("58 of 135 maps are done."), 0);
  expect(hold(held, progress("74 of 135 maps are done."), 1).shown.text).toMatch(/^74/);
  expect(hold(held, progress("0 of 6 reduces are done."), 1).shown.text).toMatch(/^58/);
});
