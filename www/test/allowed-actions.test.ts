import { readdirSync, readFileSync } from "node:fs";
import type { Action, Frame, Node } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, test } from "vitest";
import { nodeButtons } from "../src/model/action-buttons.js";
import { Allowed, kindOf } from "../src/model/allowed-actions.js";
import { toggles, whyNothing } from "../src/model/toggles.js";

const node = (id: number, more: object = {}) =>
  ({
    id,
    name: `S${id + 1}`,
    kind: "server",
    status: "up",
    timers: [{ name: "election", firesAt: 9 }],
    ...more,
  }) as Node;
const frame = (...nodes: Node[]) => ({ nodes, links: [] }) as unknown as Frame;
const cut = (from: number, to: number): Action => ({ do: "link", from, to, state: "cut" });

describe("a key that does nothing", () => {
  const all = frame(
    node(0),
    node(1, { timers: [] }),
    node(2, { status: "down", timers: [] }),
    node(3, { status: "paused" }),
  );

  test("says why there is no timer to run out", () => {
    expect(whyNothing(all, 0, "fire")).toBeNull();
    expect(whyNothing(all, 1, "fire")).toMatch(/^S2 has just started/);
    expect(whyNothing(all, 2, "fire")).toMatch(/^S3 has crashed/);
    expect(whyNothing(all, 3, "fire")).toMatch(/^S4 is paused/);
    expect(whyNothing(all, 2, "crash")).toBeNull();
  });
  test("belongs to a button that is there all the same, with that reason", () => {
    const [waiting] = nodeButtons(all, all.nodes[1] as Node).filter(({ name }) => name.includes("timer"));
    expect(waiting).toMatchObject({ name: "Fire election timer", why: whyNothing(all, 1, "fire") });
  });
  test("is the election timer's, even if another one stands first", () => {
    const both = frame(node(0, { timers: [{ name: "heartbeat" }, { name: "election" }] }));
    expect(toggles(both, 0).fire).toEqual([{ do: "fire", node: 0, timer: "election" }]);
  });
});

describe("what a task allows", () => {
  const some = [
    { what: "cut", most: 2 },
    { what: "heal", most: null },
  ];

  test("an act that would end the attempt is refused with a reason, in plain words", () => {
    const allowed = new Allowed(some, [0, 0]);
    expect(allowed.refusal([cut(0, 1), { do: "heal" }])).toBeNull();
    expect(allowed.refusal([{ do: "crash", node: 0 }])).toBe(
      "This task does not let you crash a node. You may cut a link and heal the network.",
    );
    expect(allowed.has([{ do: "crash", node: 0 }])).toBe(false);
  });
  test("a link that is cut both ways counts once, as for the judge", () => {
    const allowed = new Allowed(some, [1, 3]);
    expect(allowed.refusal([cut(0, 1), cut(1, 0)])).toBeNull();
    expect(allowed.refusal([cut(0, 1), cut(0, 2)])).toMatch(/only twice/);
    expect(new Allowed(some, [2, 0]).refusal([cut(0, 1)])).toMatch(/only twice/);
  });
  test("“anything” stands for what is not named, and 0 forbids", () => {
    const most = [
      { what: "rule", most: 0 },
      { what: "anything", most: 1 },
    ];
    expect(new Allowed(most, [0, 0]).refusal([{ do: "crash", node: 0 }])).toBeNull();
    expect(new Allowed(most, [0, 1]).refusal([{ do: "crash", node: 0 }])).not.toBeNull();
    expect(new Allowed(most, [0, 0]).refusal([{ do: "rule", rule: "one-vote", on: false }])).toMatch(/switch a rule/);
  });
  test("a change of maxraftstate is allowed by the word that stories use for it", () => {
    const allowed = new Allowed([{ what: "maxraftstate", most: 1 }], [0]);
    expect(allowed.refusal([{ do: "max-raft-state", bytes: 800 }])).toBeNull();
  });
  test("every act of the page's stories has a name in plain words", () => {
    const folder = new URL("../../core/scenarios/", import.meta.url);
    const words = readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".txt"))
      .flatMap((name) => readFileSync(new URL(name, folder), "utf8").match(/(?<=^allow ).+$/gm) ?? [])
      .flatMap((line) => line.split(",").map((one) => one.trim().split(" ")[0] ?? ""));
    expect(words.length).toBeGreaterThan(50);
    // A name says what one does; a word of the language of stories alone would not.
    expect(words.filter((word) => !kindOf(word).name.includes(" "))).toEqual([]);
  });
});
