// Work that ends late, such as a call of the engine or a download, does not undo what the visitor has done meanwhile.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "vite";
import { describe, expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { runDraft } from "../src/features/mapreduce/run.js";
import { jobStateOf } from "../src/features/mapreduce/state.js";
import { addServer } from "../src/features/raft/add-server.js";
import type { RunPlace } from "../src/model/places.js";
import { unlessDismissed } from "../src/ui/dom/late-opening.js";
import { connectTo, runUntil, viewOf } from "./connection.js";

function runOwnText(connection: Connection): Promise<unknown> {
  const state = jobStateOf(connection);
  state.chooseInput({ input: "own" });
  state.pasted.edit("to be or not to be");
  return runDraft(connection);
}

/** Work after which the run plays. */
const WORK: [string, RunPlace, (connection: Connection) => Promise<unknown>][] = [
  ["an action", "raft", (connection) => connection.actAndPlay({ do: "heal" })],
  ["a new run", "raft", (connection) => connection.open({ ...viewOf(connection).config, seed: 2 })],
  ["a new server", "raft", addServer],
  ["a job", "mapreduce", runOwnText],
];

/** The ways in which the visitor stops a run that plays. */
const STOPS: Record<string, (connection: Connection) => unknown> = {
  Pause: (connection) => connection.toggle(),
  "a step": (connection) => connection.step(),
  "a step back": (connection) => connection.stepBack(),
  "a click on the timeline": (connection) => connection.goTo(viewOf(connection).now),
};

describe.each(WORK)("%s", (_, place, work) => {
  async function pausedRun(): Promise<Connection> {
    const connection = await connectTo(place);
    if (place === "raft") await runUntil(connection, ({ frame }) => frame.leader !== null);
    return connection;
  }

  test("plays, also if the page has stopped the run for a reason of its own", async () => {
    const connection = await pausedRun();
    const working = work(connection);
    connection.autoPause();
    await working;
    expect(connection.playing).toBe(true);
  });

  test.each(Object.entries(STOPS))("does not play after %s", async (_, stop) => {
    const connection = await pausedRun();
    const working = work(connection);
    connection.play();
    await Promise.all([stop(connection), working]);
    expect(connection.playing).toBe(false);
  });
});

interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly callee?: SyntaxNode;
}

const childrenOf = (node: SyntaxNode): SyntaxNode[] =>
  Object.values(node)
    .flat()
    .filter((value) => value?.type !== undefined);

/** Returns the calls that start playback directly, after an `await` in their function or in a callback of `then`. */
function latePlays(code: string): string[] {
  if (!code.includes(".play")) return [];
  const textOf = (node?: SyntaxNode) => (node ? code.slice(node.start, node.end) : "");
  const found: string[] = [];

  function visit(node: SyntaxNode, scope: { isLate: boolean }): void {
    const callee = textOf(node.callee);
    if (scope.isLate && /(connection|player)\.(play|playTo)$/.test(callee)) found.push(textOf(node));
    for (const child of childrenOf(node))
      visit(child, child.type.includes("Function") ? { isLate: callee.endsWith(".then") } : scope);
    scope.isLate ||= node.type === "AwaitExpression";
  }

  visit(parseSync("source.ts", code).program, { isLate: false });
  return found;
}

test("the page plays after an await only through deferPlayback", () => {
  const wrong = "async function f() { connection.play(); await g(); connection.playTo(1); }";
  expect(latePlays(wrong)).toEqual(["connection.playTo(1)"]);
  expect(latePlays("g().then(() => this.player.play());")).toEqual(["this.player.play()"]);

  const sources = join(import.meta.dirname, "../src");
  const files = readdirSync(sources, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  const found = files.flatMap((file) =>
    latePlays(readFileSync(join(sources, file), "utf8")).map((call) => `${file}: ${call}`),
  );
  expect(found).toEqual([]);
});

describe("a dialog whose code is on the way", () => {
  const keyboard = new EventTarget();
  vi.stubGlobal("addEventListener", keyboard.addEventListener.bind(keyboard));
  const press = (key: string) => keyboard.dispatchEvent(Object.assign(new Event("keydown"), { key }));

  test.each([
    ["x", "code"],
    ["Escape", undefined],
  ])("after the key %s gets %s", async (key, expected) => {
    const opening = unlessDismissed(Promise.resolve("code"));
    press(key);
    expect(await opening).toBe(expected);
  });

  test("opens only for the latest request", async () => {
    const requests = ["first", "second"].map((code) => unlessDismissed(Promise.resolve(code)));
    expect(await Promise.all(requests)).toEqual([undefined, "second"]);
  });
});
