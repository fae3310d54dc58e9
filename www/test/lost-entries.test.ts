import type { LogRow } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, it } from "vitest";
import { describeLosses, lostBy, overwrittenAtEnd } from "../src/model/lost-entries.js";

const entry = (index: number, term: number) => ({
  index,
  term,
  text: "put x 1",
  command: { kind: "put", key: "x", value: "1", version: null } as const,
  client: null,
  number: null,
  incarnation: null,
  key: null,
  outcome: null,
});
const entries = (terms: readonly number[], from = 1) => terms.map((term, i) => entry(from + i, term));

/** A server whose log has these terms, and had others from an index on. */
function row(server: number, terms: number[], lost: { from: number; terms: number[]; leader: number | null }): LogRow {
  const lastIndex = terms.length;
  return {
    server,
    first: 1,
    lastIndex,
    commitIndex: 0,
    lastApplied: 0,
    durableIndex: lastIndex,
    entries: entries(terms),
    lost: { at: 1_000, step: 7, leader: lost.leader, entries: entries(lost.terms, lost.from) },
  };
}

const describeLoss = (rows: readonly LogRow[], now = 2_000) =>
  describeLosses(
    rows,
    (one) => lostBy(one, now),
    (node) => `S${node + 1}`,
  );

describe("what logs have lost", () => {
  it("is one sentence for all servers that lost the same", () => {
    const lost = { from: 2, terms: [2], leader: 4 };
    expect(describeLoss([row(1, [1, 3], lost), row(2, [1, 3], lost), { ...row(3, [1, 3], lost), lost: null }])).toEqual(
      ["Entry 2 of term 2 is gone from S2 and S3: S5's entry of term 3 took its place."],
    );
  });

  it("has a reason for each way to lose entries", () => {
    expect(describeLoss([row(0, [1, 4], { from: 2, terms: [2, 3, 3], leader: 1 })])).toEqual([
      "Entries 2 to 4 of terms 2 and 3 are gone from S1: S2's entry of term 4 took their place.",
    ]);
    expect(describeLoss([row(0, [1, 4, 4], { from: 2, terms: [2, 2], leader: 1 })])).toEqual([
      "Entries 2 to 3 of term 2 are gone from S1: the entries of the leader S2 took their place.",
    ]);
    expect(describeLoss([row(0, [1], { from: 2, terms: [1], leader: 1 })])).toEqual([
      "Entry 2 of term 1 is gone from S1: a message from the leader S2 removed it.",
    ]);
    expect(describeLoss([row(0, [1], { from: 2, terms: [1], leader: null })])).toEqual([
      "Entry 2 of term 1 is gone from S1: the server crashed, and its disk does not have it.",
    ]);
  });

  it("names a snapshot that has taken the place of the log", () => {
    const installed = { ...row(0, [], { from: 1, terms: [1], leader: 1 }), first: 2, lastIndex: 1 };
    expect(describeLoss([installed])).toEqual(["Entry 1 of term 1 is gone from S1: the snapshot does not include it."]);
  });

  it("is told for a while only", () => {
    expect(describeLoss([row(0, [1], { from: 2, terms: [1], leader: null })], 4_000_000)).toEqual([]);
  });

  it("lasts while the entry that a leader has put in its place ends the log", () => {
    const overwritten = { from: 2, terms: [1, 1], leader: 1 };
    expect(overwrittenAtEnd(row(0, [1, 2], overwritten))?.entries).toHaveLength(2);
    expect(overwrittenAtEnd(row(0, [1, 2, 2], overwritten))?.entries).toHaveLength(2);
    expect(overwrittenAtEnd(row(0, [1, 2, 2, 2], overwritten))).toBeNull();
    expect(overwrittenAtEnd(row(0, [1, 2], { ...overwritten, leader: null }))).toBeNull();
  });
});
