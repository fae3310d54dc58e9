// What the page shows at a moment and what it leaves out, as far as that needs no browser.

import type { Action } from "@splitbrain/shared/internal/engine.js";
import init, { Playground } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { course } from "../build/course.js";
import { EXPERIMENTS } from "../src/features/analysis/experiment/presets/all.js";
import { isChallenge, lessons } from "../src/features/lessons/contents.js";
import { catalogueOf, ofKind } from "../src/features/lessons/entries.js";
import { besideNode } from "../src/features/run/ring/beside-node.js";
import { Allowed } from "../src/model/allowed-actions.js";
import { faultsOf } from "../src/model/fault-table.js";
import { networkInWords } from "../src/model/repairs.js";

await init();

function frameAfter(...actions: Action[]) {
  const run = Playground.open({ servers: 5, clients: 1, workers: 0 });
  run.runUntil(1_000_000, 60_000);
  for (const action of actions) run.act(action);
  return run.frame();
}

test("a task offers only the faults and the sections that it allows, until its moves are spent", () => {
  const frame = frameAfter();
  const task = (what: string, done = 0) => new Allowed([{ what, most: 1 }], [done]);
  const offered = (allowed: Allowed) =>
    faultsOf({ frame })
      .filter((one) => allowed.accepts(one))
      .map(({ label }) => label);
  expect(offered(task("partition"))).toEqual(["Partition…", "Build a bridge"]);
  expect(offered(task("partition", 1))).toEqual([]);
  expect((["raft", "kv", "rules", "steps"] as const).filter((one) => task("put").hides(one))).toEqual([
    "raft",
    "rules",
  ]);
});

test("blocked links are described by their nodes", () => {
  const cut = (from: number, to: number): Action => ({ do: "link", from, to, state: "cut" });
  expect(networkInWords(frameAfter(cut(2, 0), cut(0, 2), cut(2, 4), cut(4, 2)))).toBe("S3 is cut off from S1 and S5");
  expect(networkInWords(frameAfter(cut(2, 0)))).toBe("Messages from S3 to S1 are blocked");
  expect(networkInWords(frameAfter(cut(0, 1), cut(1, 0), cut(2, 3)))).toBe("Messages are blocked on 2 links");
});

test("a menu goes beside its node, inside the picture and clear of other nodes", () => {
  const box = (x: number, width = 100) => ({ x, y: 0, width, height: 100 });
  const node = box(200);
  expect(besideNode(box(0), node, [node], box(0, 500)).x).toBe(304);
  expect(besideNode(box(0), node, [node, box(350)], box(0, 500)).x).toBe(96);
  expect(besideNode(box(0), node, [node], box(0, 350)).x).toBe(96);
});

const listing = course();
const catalogue = catalogueOf(listing);

test("a lesson has the number that the catalogue gives it", () => {
  for (const { story, chapter, number, of } of lessons(listing).filter(({ story }) => !isChallenge(story))) {
    const names = ofKind(catalogue, "Lesson")
      .filter((one) => one.chapter === chapter.title)
      .map(({ name }) => name);
    expect([number, of], story.name).toEqual([names.indexOf(story.name) + 1, names.length]);
  }
});

test("an experiment in the catalogue has its title there, and leads on to the next lesson", () => {
  const all = ofKind(catalogue, "Lesson");
  for (const [name, { title, nextLesson }] of EXPERIMENTS) {
    const at = all.findIndex((one) => one.name === `experiment/${name}`);
    expect([title, nextLesson]).toEqual(at < 0 ? [title, undefined] : [all[at]?.title, all[at + 1]?.name]);
  }
});
