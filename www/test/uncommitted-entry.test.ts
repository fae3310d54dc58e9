import type { LogRow, Node } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { inWords, uncommittedEntryOf } from "../src/model/uncommitted-entry.js";

const FIVE = { voters: [0, 1, 2, 3, 4], next: null };

const leader = (change: object, matched: readonly number[]): Node => {
  const progress = matched.map((matchIndex, i) => ({ peer: i + 1, matchIndex, nextIndex: matchIndex + 1 }));
  const server = { role: "leader", term: 3, lastIndex: 5, lastLogTerm: 3, commitIndex: 4, progress, ...change };
  return { id: 0, status: "up", server } as unknown as Node;
};

test("the leader and the followers that acknowledged an entry are counted", () => {
  const uncommitted = uncommittedEntryOf(leader({}, [5, 4, 4, 0]), [], FIVE);
  expect(uncommitted).toEqual({ index: 5, held: [0, 1], groups: [{ held: 2, of: 5, needs: 3 }], isOld: false });
  expect(uncommitted && inWords(uncommitted)).toBe("2 of 5, needs 3");
});

test("a leader that writes in parallel counts once, and only when its write is done", () => {
  const held = (matchIndex: number) =>
    uncommittedEntryOf(leader({ progress: [{ peer: 0, matchIndex }] }, []), [], FIVE)?.held;
  expect([held(4), held(5)]).toEqual([[], [0]]);
});

test("of several entries the first counts", () => {
  expect(uncommittedEntryOf(leader({ commitIndex: 2 }, [5, 3, 2, 2]), [], FIVE)).toMatchObject({
    index: 3,
    held: [0, 1, 2],
  });
});

test("an entry of an earlier term is not committed by counting", () => {
  const logs = [{ server: 0, entries: [{ index: 4, term: 2 }] }] as unknown as LogRow[];
  const uncommitted = uncommittedEntryOf(leader({ commitIndex: 3 }, [4, 4, 0, 0]), logs, FIVE);
  expect(uncommitted && inWords(uncommitted)).toBe("3 of 5 copies, of an old term");
});

test("nothing is on its way at a follower, at a crashed server, or when all is committed", () => {
  expect(uncommittedEntryOf(leader({ role: "follower" }, []), [], FIVE)).toBeNull();
  expect(uncommittedEntryOf({ ...leader({}, []), status: "down" }, [], FIVE)).toBeNull();
  expect(uncommittedEntryOf(leader({ commitIndex: 5 }, [5, 5]), [], FIVE)).toBeNull();
});

test("while the members change, the old ones and the new ones are counted on their own", () => {
  const uncommitted = uncommittedEntryOf(leader({}, [5, 4, 5, 0]), [], { voters: [0, 1, 2], next: [2, 3, 4] });
  expect(uncommitted && inWords(uncommitted)).toBe("2 of 3 old, 1 of 3 new");
});
