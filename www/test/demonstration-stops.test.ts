// How a reader moves through a demonstration, with the page's own player and the real engine.

import { expect, test } from "vitest";
import { openDemonstration } from "../src/app/navigation/demonstration.js";
import type { Connection } from "../src/engine/connection.js";
import { Runner } from "../src/engine/demonstrations/runner.js";
import { positionOf } from "../src/engine/demonstrations/stops.js";
import { OF_SERVICE } from "../src/features/key-value/demonstrations/all.js";
import { type Demonstration, PRODUCER } from "../src/features/key-value/demonstrations/staging.js";
import { OF_RAFT } from "../src/features/raft/demonstrations/all.js";
import { recentSteps } from "../src/features/run/steps/recent.js";
import { LABS } from "../src/model/labs.js";
import { routeOf } from "../src/model/places.js";
import { advance, connectTo, viewOf } from "./connection.js";
import { mockFrames } from "./frames.js";

const drawFrameAfter = mockFrames();

/** Draws frames until the run pauses. Returns the headlines that were shown on the way. */
async function rest(connection: Connection) {
  const headlines = new Set<string | undefined>();
  for (;;) {
    do await new Promise(setImmediate);
    while (!connection.isIdle);
    if (!connection.playing) return [...headlines];
    headlines.add(connection.demonstration?.subject?.text);
    drawFrameAfter(100);
  }
}

async function start(connection: Connection, demonstration: Demonstration) {
  connection.askedOperations = 8;
  const runner = new Runner(connection, PRODUCER, () => {});
  await runner.start(demonstration);
  await rest(connection);
  const next = () => {
    runner.next();
    return rest(connection);
  };
  const seen = () => ({ ...positionOf(viewOf(connection)), headline: runner.subject?.text });
  return { runner, next, seen };
}

test("every line waits for Next, and its sentence stays until the next stop", async () => {
  const { runner, next, seen } = await start(await connectTo("raft"), OF_RAFT["two-leaders"]);
  for (const reached of [1, 2, 3, 4]) {
    const { headline } = seen();
    expect([runner.reached, runner.conclusion]).toEqual([reached, null]);
    expect(await next()).toEqual([headline]);
    expect(seen().headline).not.toBe(headline);
  }
  expect(runner.conclusion).toContain("cannot commit");
});

test.each([OF_RAFT.reboot, OF_SERVICE.retry, OF_SERVICE.linearizability])(
  "Back and Replay come to the same stops of $title, without a branch",
  async (demonstration) => {
    const connection = await connectTo("kv");
    const { runner, next, seen } = await start(connection, demonstration);
    const stops = [seen()];
    while (!runner.conclusion) {
      await next();
      stops.push(seen());
      await runner.back();
      expect(seen()).toEqual(stops.at(-2));
      await next();
      expect(seen()).toEqual(stops.at(-1));
    }
    expect(stops).toHaveLength(demonstration.steps.length);

    await runner.replay();
    await rest(connection);
    expect([seen(), runner.conclusion]).toEqual([stops[0], null]);
    await runner.finish();
    expect(viewOf(connection).branches).toHaveLength(1);
  },
);

test("the visitor's own run is kept once, however many addresses of demonstrations follow", async () => {
  const connection = await connectTo("raft");
  await connection.act({ do: "crash", node: 3 });
  const own = connection.recorded;
  for (let i = 0; i < 3; i++) {
    await openDemonstration(connection, "raft", "reboot");
    expect(connection.askedDemonstration).toBe("reboot");
    await start(connection, OF_RAFT.reboot);
  }
  expect(connection.replacedRuns.map(({ script }) => script)).toEqual([own]);

  await connection.act({ do: "crash", node: 4 });
  await openDemonstration(connection, "raft", "reboot");
  expect(connection.replacedRuns).toHaveLength(2);
});

test("ending a demonstration does not move a run that has replaced its own", async () => {
  const connection = await connectTo("raft");
  const { runner } = await start(connection, OF_RAFT.reboot);
  await openDemonstration(connection, "raft", "election");
  const { now } = viewOf(connection);
  await runner.finish();
  expect(viewOf(connection).now).toBe(now);
});

test("an unknown demonstration is an error, and leaves the run alone", async () => {
  const connection = await connectTo("raft");
  await openDemonstration(connection, "raft", "constructor");
  expect(connection.notice?.text).toBe("Raft has no demonstration “constructor”.");
  expect(viewOf(connection).opened).toBe(1);
});

test("each of the labs' 18 items has a demonstration of its own", () => {
  const names = LABS.flatMap(({ items }) => items.flatMap(({ address }) => routeOf(address)?.demonstration ?? []));
  expect(new Set(names).size).toBe(18);
});

test("“What just happened” lists only one of the followers of a new leader", async () => {
  const connection = await connectTo("raft");
  await advance(connection, 1_000_000);
  const texts = recentSteps(viewOf(connection), 3).map(({ text }) => text);
  expect(texts.filter((text) => text.includes("follows"))).toHaveLength(1);
});
