import { expect, test } from "vitest";
import { explainRace, type Failure } from "../src/diagnosis/race.js";
import type { LineTable } from "../src/runtime/lines.js";

const MS = 1_000_000;

/** A table in which a code position is its own line. */
const lines = {
  frameAt: (line: number) => ({ calls: [{ name: "6.5840/raft.deliver", file: "raft/raft.go", line }] }),
} as unknown as LineTable;

/**
 * Explains a run of S1 in which the goroutines 1 and 2 are delayed until 40 ms, and goroutine 3 overtakes the send of the
 * first. The failure needs the delay of `culprit`, or none.
 */
function explain(culprit: number | null, setting: Partial<Failure> = {}): string {
  const action = (goroutine: number, at: number) => ({ goroutine, at: at * MS, positions: [10 * goroutine] });
  const failsAgain: Failure["failsAgain"] = (journalOf) => {
    const journal = journalOf(1);
    journal.server = 0;
    for (const goroutine of [1, 2]) {
      const delay = { ...action(goroutine, goroutine), before: "send", until: 40 * MS } as const;
      if (!journal.omits(delay)) journal.delays.push(delay);
    }
    journal.deliveries.push({ ...action(1, 40), channel: 1, index: 5, isSnapshot: true });
    // This send on another channel overtakes nothing.
    journal.deliveries.push({ ...action(4, 10), channel: 2, index: 6, isSnapshot: false });
    journal.deliveries.push({ ...action(3, 20), channel: 1, index: 6, isSnapshot: false });
    return culprit === null || journal.delays.some(({ goroutine }) => goroutine === culprit);
  };
  return explainRace({ at: 40 * MS, servers: [], isOfService: false, failsAgain, ...setting }, lines).join("\n");
}

test("of two delays, only the one that the failure needs is named", () => {
  expect(explain(1)).toMatch(/needs a delay.*raft\.go:10.*snapshot up to index 5.*index 6 in deliver \(raft\.go:30/s);
  expect(explain(1)).not.toContain("raft.go:20");
});

test("if each of two delays in one line is enough for the failure, the first is named", () => {
  const failsAgain: Failure["failsAgain"] = (journalOf) => {
    const journal = journalOf(1);
    journal.server = 0;
    const delayOf = (goroutine: number) =>
      ({ goroutine, at: goroutine * MS, until: 40 * MS, before: "lock", positions: [10] }) as const;
    journal.delays.push(...[1, 2].map(delayOf).filter((delay) => !journal.omits(delay)));
    journal.locks.push({ goroutine: 3, at: 20 * MS, positions: [30] });
    return journal.delays.length > 0;
  };
  expect(explain(null, { failsAgain })).toContain("At 0.001 s");
});

test("no delay is named if the failure stays without it, or is of another server", () => {
  expect(explain(null)).not.toContain("delay");
  expect(explain(1, { servers: [2] })).toBe("");
});

test("an early delay is only a possible cause, and only if it has reordered the deliveries to a service", () => {
  const at = 5_000 * MS;
  expect(explain(1, { at, isOfService: true })).toMatch(/may be the cause.*raft\.go:10.*raft\.go:30/s);
  expect(explain(2, { at, isOfService: true })).toBe("");
  expect(explain(1, { at })).toBe("");
});
