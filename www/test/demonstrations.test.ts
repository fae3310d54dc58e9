// How a reader moves through the demonstrations, with the page's own router and player, and the real engine.

import { DEMONSTRATION_STORIES } from "@splitbrain/shared/examples/demonstrations.js";
import { expect, test } from "vitest";
import { recentSteps } from "../src/features/run/steps/recent.js";
import {
  addressOfDemonstration,
  DEMONSTRATIONS,
  type DemonstrationRef,
  demonstrationAt,
  demonstrationOf,
  storyOf,
  titleOf,
} from "../src/model/demonstrations.js";
import { TOUR } from "../src/model/labs.js";
import { advance, connectTo, viewOf } from "./connection.js";
import { rest } from "./demonstrating.js";
import { start } from "./reader.js";

/** On the page's clock. A reader should not wait longer for the picture of a sentence. */
const MAX_TRANSITION_MS = 7_000;

test("every demonstration has a story with its title, and every story a demonstration", () => {
  for (const [name, text] of DEMONSTRATION_STORIES)
    expect(text).toContain(`title ${titleOf(demonstrationOf(name) ?? expect.unreachable(name))}\n`);
  for (const [place, titles] of Object.entries(DEMONSTRATIONS))
    for (const name of Object.keys(titles))
      for (const isWithoutRule of [false, true])
        expect([...DEMONSTRATION_STORIES.keys()]).toContain(
          storyOf({ place, name, isWithoutRule } as DemonstrationRef),
        );
});

test.each([...DEMONSTRATION_STORIES.keys()])(
  "Next and the address give the same run at every stop of %s",
  async (name) => {
    const ref = demonstrationOf(name) as DemonstrationRef;
    const { connection, navigation, seen, next } = await start(addressOfDemonstration(ref));
    const stops = [await seen()];
    while (!navigation.isAtEnd) {
      await next();
      expect(await rest(connection, 50)).toBeLessThan(MAX_TRANSITION_MS);
      stops.push(await seen());
    }
    expect(stops).toHaveLength(navigation.stops?.count ?? 0);
    expect([viewOf(connection).branches.length, connection.isOwnRun, connection.notice]).toEqual([1, false, null]);

    const linked = await start("#story=raft/election");
    for (const [index, stop] of [...stops.entries()].reverse()) {
      await linked.tab.go(addressOfDemonstration({ ...ref, stop: index + 1 }));
      expect(stop.run.fingerprint).toBeTruthy();
      expect(await linked.seen()).toEqual(stop);
    }
  },
);

test("the sentence comes first, the motion follows, and Again repeats it", async () => {
  const { connection, navigation, press, next } = await start("#raft/show/election/3");
  const status = () => viewOf(connection).frame.nodes[0]?.status;
  for (const go of [next, () => press(navigation.stops?.again)]) {
    await go();
    expect([navigation.slide?.text?.slice(0, 10), status(), connection.playing]).toEqual(["S1 crashes", "up", true]);
    await rest(connection);
    expect([navigation.stops?.position, status()]).toEqual([4, "down"]);
  }
});

test("each press of Next goes one stop on, however quickly it follows, also into the next card", async () => {
  const { tab, connection, navigation, next } = await start("#raft/show/election/3");
  for (let i = 0; i < 5; i++) navigation.stops?.next?.go?.();
  await next();
  expect(tab.address).toBe("#raft/show/replication/2");

  // A pause on the way changes nothing about that.
  await rest(connection, 100, 2);
  connection.pause();
  await next();
  expect(tab.address).toBe("#raft/show/replication/3");
});

test("Back undoes a press on the way too, and crosses into the previous card", async () => {
  const { tab, navigation, press, next } = await start("#raft/show/replication");
  await next();
  await press(navigation.stops?.back);
  expect(tab.address).toBe("#raft/show/replication");
  await press(navigation.stops?.back);
  expect(tab.address).toBe("#raft/show/election/7");
  await tab.go(TOUR[0]?.address ?? "");
  expect(navigation.stops?.back).toBeNull();
});

test.each([2, 7])(
  "after an action at stop %i the card waits, also over a reload, and has its stop again",
  async (stop) => {
    const { tab, connection, seen } = await start(`#raft/show/replication/${stop}`);
    const before = await seen();
    await connection.act({ do: "crash", node: 2 });
    await tab.reload();
    const { workspace } = tab;
    const status = () => viewOf(workspace.connection).frame.nodes[2]?.status;
    expect([tab.address, workspace.isNarrating, status()]).toEqual([before.address, false, "down"]);

    await workspace.connection.waitingStory?.resume();
    expect([workspace.isNarrating, JSON.parse(await workspace.connection.savedRun())]).toEqual([true, before.run]);
    expect(workspace.connection.replacedRuns, "the visitor's changes are kept").toHaveLength(1);
  },
);

test("Try it yourself goes on from the stop, without the story's later actions", async () => {
  const { tab, connection, navigation, press } = await start("#raft/show/election/2");
  await press(navigation.stops?.tryIt);
  expect([tab.workspace.isNarrating, connection.playsOn]).toEqual([false, true]);
  connection.pause();
  await advance(connection, 2_000_000);
  expect(viewOf(connection).frame.leader).toBe(0);
});

test("addresses are read as they are written, and only known names are demonstrations", () => {
  const ref = { place: "kv", name: "retry", isWithoutRule: true, stop: 3 } as const;
  expect(demonstrationAt(addressOfDemonstration(ref))).toEqual(ref);
  for (const address of ["#raft/show/constructor", "#raft/show/retry", "#constructor/show/name", "#kv/show/"])
    expect(demonstrationAt(address), address).toBeNull();
  expect(new Set(TOUR.map(({ address }) => demonstrationAt(address)?.name)).size).toBe(TOUR.length);
});

test("“What just happened” lists only one of the followers of a new leader", async () => {
  const connection = await connectTo("raft");
  await advance(connection, 1_000_000);
  const texts = recentSteps(viewOf(connection), 3).map(({ text }) => text);
  expect(texts.filter((text) => text.includes("follows"))).toHaveLength(1);
});
