// How a tab keeps its runs for a reload, with maps in place of the browser's storage.

import { beforeEach, expect, test, vi } from "vitest";
import { RunPersistence } from "../src/app/shell/reload.js";
import { LargeRun, removeOldRuns } from "../src/engine/large-runs.js";
import type { SavedSession } from "../src/engine/session-run.js";
import { advance, connect, connectTo, viewOf } from "./connection.js";

vi.mock("idb-keyval", () => import("./database.js"));

const database = (await import("./database.js")).database.entries;
beforeEach(() => database.clear());

/** Makes session storage name this entry of the database as the script of each place. */
const referTo = (entry: string) =>
  vi.stubGlobal("sessionStorage", { getItem: () => JSON.stringify({ run: { script: { entry } }, left: [] }) });

test("an action rewrites only its own branch, and an entry that has vanished is written again", async () => {
  const run = new LargeRun();
  await run.write(["first", "second"]);
  const key = run.written.get("first");
  await run.write(["first", "changed"]);
  expect([...database.values()]).toEqual(["first", "changed"]);
  expect(run.written.get("first")).toBe(key);

  database.clear();
  await run.write(["first"]);
  expect([...database.values()]).toEqual(["first"]);
});

test.each([
  ["a reloaded tab replaces its entries", "reload", ["new"]],
  ["a duplicated tab leaves the original's entries alone", "back_forward", ["old", "new"]],
])("%s", async (_, type, kept) => {
  vi.spyOn(performance, "getEntriesByType").mockReturnValue([{ type } as PerformanceNavigationTiming]);
  database.set("key", "old");
  const run = new LargeRun();
  await run.read(["key"]);
  await run.write(["new"]);
  // Another reload at this point would still look for the old entry.
  expect([...database.values()]).toEqual(["old", "new"]);
  await run.write(["new"]);
  expect([...database.values()]).toEqual(kept);
});

test("a reloaded tab makes room if a second copy of its run does not fit", async () => {
  vi.spyOn(performance, "getEntriesByType").mockReturnValue([{ type: "reload" } as PerformanceNavigationTiming]);
  database.set("key", "old");
  const run = new LargeRun();
  await run.read(["key"]);
  vi.spyOn(database, "set").mockImplementationOnce(() => {
    throw new Error("full");
  });
  await expect(run.write(["new"])).rejects.toThrow("full");
  expect([...database.values()]).toEqual(["old"]);

  vi.spyOn(database, "set").mockImplementationOnce((key, savedRun) => {
    expect(database.size).toBe(0);
    return database.set(key, savedRun);
  });
  await run.write(["new"]);
  expect([...database.values()]).toEqual(["new"]);
});

test("only the old runs of other tabs are cleaned up", async () => {
  const kept = ["splitbrain.run/1/own", `splitbrain.run/${Date.now()}/recent`, "splitbrain.raft"];
  for (const key of [...kept, "splitbrain.run/1/other"]) database.set(key, "");
  referTo("splitbrain.run/1/own");
  await removeOldRuns();
  expect([...database.keys()]).toEqual(kept);
});

test.each([true, false])("a reload remembers whether the run is the visitor's own (%s)", async (isOwn) => {
  const storage = new Map<string, string>();
  vi.stubGlobal("sessionStorage", { getItem: storage.get.bind(storage), setItem: storage.set.bind(storage) });
  const before = await connectTo("raft");
  if (isOwn) await before.act({ do: "crash", node: 0 });
  new RunPersistence("raft", before, () => "").save();

  const after = connect();
  const persistence = new RunPersistence("raft", after, () => "");
  await persistence.restore((await persistence.read()) as SavedSession);
  await after.openKeepingPrevious(viewOf(after).config);
  expect(after.replacedRuns).toHaveLength(isOwn ? 1 : 0);
});

test("a run whose entry is gone is reported as lost", async () => {
  referTo("gone");
  const connection = await connectTo("raft");
  expect(await new RunPersistence("raft", connection, () => "").read()).toBeNull();
  expect(connection.notice?.text).toMatch(/could not keep/);
});

test("steps save nothing, and blocked storage is reported once, at the first action", async () => {
  const setItem = vi.fn(() => {
    throw new Error("blocked");
  });
  vi.stubGlobal("sessionStorage", { setItem });
  const connection = await connectTo("raft");
  const persistence = new RunPersistence("raft", connection, () => "");
  const follow = async (change: Promise<unknown>) => {
    await change;
    persistence.follow();
    await connection.refresh();
  };
  persistence.follow();
  await follow(advance(connection, 500_000));
  expect(setItem).not.toHaveBeenCalled();

  await follow(connection.act({ do: "crash", node: 0 }));
  expect(connection.notice?.text).toMatch(/^A reload may lose this run/);
  connection.dismiss();
  await follow(connection.act({ do: "crash", node: 1 }));
  expect(connection.notice).toBeNull();
});
