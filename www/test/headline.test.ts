// The headline and its hint, and how automatic speed waits for them in the real engine.

import { expect, test } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { injectWorkerFault } from "../src/features/mapreduce/worker-faults.js";
import { headline, hintOf } from "../src/model/headline.js";
import { DEFAULT_MIX, startLoad } from "../src/model/load.js";
import { MIN_READING_MS } from "../src/model/reading-time.js";
import { nearestSpeedLevel } from "../src/model/speed.js";
import type { View } from "../src/model/view.js";
import { advance, connectTo, viewOf } from "./connection.js";
import { mockFrames } from "./frames.js";

const drawFrameAfter = mockFrames();
const FRAME_MS = 50;

test("the headline tells a single step, however quiet, and else the latest event", () => {
  const frame = { headline: "S1 leads.", headlineStep: 7, section: "§5.2", moment: { step: 9, at: 0, branch: 0 } };
  const step = (kind: string, number = 9) => ({ kind, number, text: "S2 appended entry 1.", section: "§5.3" });
  const after = (before: unknown, ...steps: unknown[]) => headline({ before, frame, steps } as unknown as View).text;
  for (const kind of ["replication", "quiet", "disk"]) expect(after([], step(kind))).toBe("S2 appended entry 1.");
  expect(after(null, step("replication"))).toBe("S1 leads.");
  expect(after([], step("replication", 8))).toBe("S1 leads.");
  expect(after([])).toBe("S1 leads.");
});

interface Shown {
  readonly text: string;
  /** The views in which the sentence was shown, one for each frame. */
  readonly views: View[];
}

/** Plays for some real seconds, and returns the sentences in their order. */
async function watch(connection: Connection, seconds: number): Promise<Shown[]> {
  const shown: Shown[] = [];
  connection.play();
  for (let ms = 0; ms < seconds * 1_000; ms += FRAME_MS) {
    drawFrameAfter(FRAME_MS);
    while (!connection.isIdle) await new Promise((done) => setTimeout(done));
    const view = viewOf(connection);
    const { text } = headline(view);
    if (text !== shown.at(-1)?.text) shown.push({ text, views: [] });
    shown.at(-1)?.views.push(view);
  }
  connection.pause();
  return shown;
}

async function withCrashedLeader(): Promise<Connection> {
  const connection = await connectTo("raft");
  await advance(connection, 500_000);
  await connection.act({ do: "crash", node: viewOf(connection).frame.leader ?? 0 });
  return connection;
}

const viewsOf = (shown: readonly Shown[], words: string): View[] =>
  shown.filter(({ text }) => text.includes(words)).flatMap(({ views }) => views);

test("at automatic speed each sentence of an election can be read, while the picture moves and shows what it says", async () => {
  const shown = await watch(await withCrashedLeader(), 12);
  for (const words of ["crashed", "asks for votes", "it leads term"])
    expect(viewsOf(shown, words).length * FRAME_MS, words).toBeGreaterThanOrEqual(MIN_READING_MS);

  const election = viewsOf(shown, "asks for votes");
  expect(election.length * FRAME_MS, "the picture has waited").toBeGreaterThan(2_500);
  expect(new Set(election.map(({ now }) => now)).size).toBe(election.length);
  for (const view of election) {
    expect(view.frame.leader).toBeNull();
    expect(hintOf(view)).toMatch(/^A candidate needs/);
  }
});

test("at automatic speed an overwritten entry can be read, although its client retries at once", async () => {
  const connection = await connectTo("raft");
  await advance(connection, 1_000_000);
  const { leader, nodes } = viewOf(connection).frame;
  const client = nodes.find(({ kind }) => kind === "client")?.id ?? 0;
  const others = nodes.map(({ id }) => id).filter((id) => id !== leader && id !== client);
  await connection.act({ do: "put", client, key: "x", value: "0" });
  await advance(connection, 1_000_000);
  await connection.act({ do: "partition", groups: [[leader ?? 0, client], others] });
  await connection.act({ do: "put", client, key: "x", value: "1" });
  await advance(connection, 2_000_000);
  await connection.act({ do: "heal" });
  const overwritten = viewsOf(await watch(connection, 30), "“put x 1”) is overwritten on S");
  expect(overwritten.length * FRAME_MS).toBeGreaterThanOrEqual(MIN_READING_MS);
});

test("a fixed speed waits for no sentence", async () => {
  const connection = await withCrashedLeader();
  const start = viewOf(connection).now;
  connection.setSpeed(nearestSpeedLevel(1));
  const shown = await watch(connection, 2);
  expect(viewOf(connection).now - start).toBeGreaterThan(1_800_000);
  expect(shown.at(-1)?.text).toMatch(/leads term 2\. Its heartbeats/);
});

test("elections that repeat do not stall the run, and their hint says how to end them", async () => {
  const connection = await connectTo("raft");
  for (const node of [0, 1, 2]) await connection.act({ do: "crash", node });
  const elections = viewsOf(await watch(connection, 20), "timed out");
  expect(viewOf(connection).now).toBeGreaterThan(3_000_000);
  expect(new Set(elections.map(hintOf))).toEqual(
    new Set(["Without a majority nothing is committed. Restart a server."]),
  );
});

test("the commits of a steady load do not stall the run", async () => {
  const connection = await connectTo("kv");
  for (const node of viewOf(connection).frame.nodes.filter(({ client }) => client))
    await connection.act(startLoad(node, DEFAULT_MIX));
  await watch(connection, 20);
  expect(viewOf(connection).now).toBeGreaterThan(2_000_000);
});

test.for([
  ["crash-worker", /^W\d crashed\. The coordinator cannot see a crash, so it keeps waiting for map \d\.$/],
  ["slow-worker", /usual speed\. Backup tasks are off, so map \d is delayed\.$/],
] as const)("the hint below the fault %s is about that fault", async ([fault, step]) => {
  const connection = await connectTo("mapreduce");
  await injectWorkerFault(fault, connection);
  expect(`${headline(viewOf(connection)).text} ${hintOf(viewOf(connection))}`).toMatch(step);
});
