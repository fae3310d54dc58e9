// The rows of a story: what they have room for, and what they say about the run. The stories run in the real engine.

import type { Frame, LogRow } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { contentsOf } from "../src/features/key-value/picture/contents.js";
import { entryLabelOf } from "../src/model/entry-label.js";
import { isOverruled } from "../src/model/service/evidence.js";
import { omissionsInWords, roomInStory, storyColumns } from "../src/model/service/story-columns.js";
import { layoutOfStory } from "../src/model/service/story-layout.js";
import { blockedLinks } from "../src/model/service/story-links.js";
import { nameInStory } from "../src/model/service/wording.js";
import { type Spotlight, subjectsOf } from "../src/model/spotlight.js";
import { viewOf } from "./connection.js";
import { Tab } from "./tab.js";

/** The picture's box at 1366 × 680 and at 390 × 750, without its key and before the screen enlarges it. */
const LAPTOP = [927, 304] as const;
const BESIDE_BOX = [661, 322] as const;
const PHONE = [354, 396] as const;

async function stopAt(address: string) {
  const tab = new Tab();
  await tab.move(0);
  await tab.go(address);
  const { connection } = tab.workspace;
  connection.need({}, { operations: 8 });
  await connection.refresh();
  const view = viewOf(connection);
  const spotlight = tab.workspace.spotlight as Spotlight;
  const drawnIn = ([width, height]: readonly [number, number]) => {
    const contents = contentsOf(view, spotlight, false);
    const layout = layoutOfStory(width, height, contents);
    return {
      layout,
      columns: storyColumns({ rows: view.logs.rows, committed: view.frame.committed }, contents, [], layout.log),
    };
  };
  const names = (operations = view.operations) =>
    subjectsOf(spotlight, "message").map((message) => nameInStory(message, spotlight.needs.ordinals, operations));
  return { view, drawnIn, names };
}

test("Figure 7 has all twelve columns from its first stop on, on a laptop and on a phone", async () => {
  const first = await stopAt("#story=raft/figure-7");
  const whole = await stopAt("#story=raft/figure-7&stop=5");
  for (const box of [LAPTOP, PHONE]) {
    const { layout, columns } = whole.drawnIn(box);
    expect(first.drawnIn(box)).toEqual({ layout, columns });
    expect(columns).toMatchObject({ first: 1, last: 12 });
    expect([layout.clients, layout.width <= box[0], layout.height <= box[1]]).toEqual([0, true, true]);
  }
});

const measure = (text: string, size: number) => text.length * 0.6 * size;

test("five servers beside the side box have entries with a command and a term", async () => {
  const { layout, columns } = (await stopAt("#story=raft/figure-8-d")).drawnIn(BESIDE_BOX);
  const command = { kind: "put", key: "x", value: "2", version: null } as const;
  const label = entryLabelOf({ term: 2, command }, roomInStory(columns.width, layout.entry), measure);
  expect(label).toEqual({ term: "term 2", command: "put x 2", lines: 2 });
});

test("a cell gives up its command before its term", () => {
  const labelIn = (width: number, height: number) =>
    entryLabelOf({ term: 4, command: { kind: "append", key: "x", value: "1" } }, roomInStory(width, height), measure);
  expect(labelIn(60, 40)).toMatchObject({ term: "term 4", command: "x+1" });
  expect(labelIn(60, 26)).toMatchObject({ term: "term 4", command: "" });
  expect(labelIn(40, 26)).toMatchObject({ term: "t4", command: "" });
  expect(labelIn(22, 40)).toMatchObject({ term: "4", command: "" });
});

test("a log that cannot fit keeps the subject in sight, and says what is left out", () => {
  const rows = [{ first: 1, lastIndex: 60 }] as LogRow[];
  const around = storyColumns({ rows, committed: 60 }, { entries: 60 }, [{ first: 20, last: 21 }], 320);
  expect(around).toMatchObject({ first: 18, last: 23 });
  expect(omissionsInWords(rows, around)).toBe("Not shown: entries 1 to 17 and 24 to 60.");
  expect(omissionsInWords(rows, storyColumns({ rows, committed: 60 }, { entries: 60 }, [], 320))).toBe(
    "Not shown: entries 1 to 54.",
  );
});

test("entries stay committed when the only server that knew it has crashed", async () => {
  const { view } = await stopAt("#raft/show/replication/7");
  expect([view.frame.committed, ...view.logs.rows.map((row) => row.commitIndex)]).toEqual([1, 0, 0, 0]);
  expect((await stopAt("#story=raft/election-restriction")).view.frame.committed).toBe(3);
});

test("the last stop of Log replication commits the old entry with one of the leader's own term", async () => {
  const { view } = await stopAt("#raft/show/replication/8");
  const [, leader, follower] = view.logs.rows;
  expect(leader?.entries.map(({ term }) => term)).toEqual([1, view.frame.nodes[1]?.server?.term]);
  expect([view.frame.committed, leader?.commitIndex, follower?.commitIndex]).toEqual([2, 2, 2]);
});

test("an entry below the mark is told apart from the one that was committed in its place", async () => {
  const { view } = await stopAt("#raft/show/log-repair/3");
  const overruled = view.logs.rows.flatMap((row) => row.entries.filter((entry) => isOverruled(view, entry)));
  expect(overruled.map(({ text }) => text)).toEqual(["put x 2"]);
});

test("two copies of a message have two names, which they keep", async () => {
  expect((await stopAt("#kv/show/stale-snapshot")).names()).toEqual(["1st InstallSnapshot", "2nd InstallSnapshot"]);
  expect((await stopAt("#kv/show/stale-snapshot/4")).names()).toEqual(["2nd InstallSnapshot"]);
});

test("a repeated request shows its number", async () => {
  expect((await stopAt("#kv/show/retry/3")).names()).toEqual(["#1 append x a"]);
});

test("a partition is one line, an isolated server has one sign, and a crashed server has none", () => {
  const servers = [0, 1, 2, 3, 4];
  const between = (side: number[], down: number[] = []) => {
    const nodes = servers.map((id) => ({ id, kind: "server", status: down.includes(id) ? "down" : "up" }));
    const links = servers.flatMap((from) =>
      servers.filter((to) => side.includes(from) !== side.includes(to)).map((to) => ({ from, to, state: "cut" })),
    );
    return blockedLinks({ nodes, links } as Frame, servers);
  };
  expect(between([0, 1])).toEqual({ borders: [1], isolated: [], single: [] });
  expect(between([2])).toEqual({ borders: [], isolated: [2], single: [] });
  expect(between([2], [2])).toEqual({ borders: [], isolated: [], single: [] });
});
