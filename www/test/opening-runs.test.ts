// Saved runs and links as the page opens them: what comes back, what is refused, and whose code may run.

import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import type { Config } from "@splitbrain/shared/internal/engine.js";
import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { describe, expect, test } from "vitest";
import { openLink } from "../src/app/shell/address.js";
import type { Connection } from "../src/engine/connection.js";
import { moved, periods } from "../src/features/analysis/timeline/periods.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { jobStateOf } from "../src/features/mapreduce/state.js";
import { nextStepFor } from "../src/model/jobs.js";
import { withPlace } from "../src/model/places.js";
import { nameIn } from "../src/model/view.js";
import { advance, connect, connectTo, runUntil, viewOf } from "./connection.js";

/** Unlike `encode`, this packs a text of any size. */
const linkTo = (json: string): string => PREFIX + deflateRawSync(json).toString("base64url");

/** Returns another visitor's connection, which has opened the link to the moment shown. */
async function shared(mine: Connection): Promise<Connection> {
  const theirs = connect();
  await openLink(theirs, PREFIX + (await encode(await mine.savedRun())));
  return theirs;
}

/** Returns a Raft whose leader has crashed a second ago. */
async function afterCrash(): Promise<Connection> {
  const connection = await connectTo("raft");
  await advance(connection, 500_000);
  await connection.act({ do: "crash", node: viewOf(connection).frame.leader ?? 0 });
  await advance(connection, 1_000_000);
  return connection;
}

describe("a link", () => {
  test.each(["kv", "raft"])("tells a figure that its run was saved in %s", async (place) => {
    const connection = await connectTo("raft");
    await openLink(connection, linkTo(withPlace(await connection.savedRun(), place)));
    expect([connection.recordedPlace, connection.notice]).toEqual([place, null]);
  });

  test.each<[string, (json: string) => string, RegExp]>([
    ["that is cut short", (json) => linkTo(json).slice(0, -40), /damaged/],
    ["with changed letters", (json) => linkTo(json).replace(/.{3}$/, "%%%"), /damaged/],
    ["that is empty", () => PREFIX, /damaged/],
    ["that is not ours", () => `${PREFIX}hello`, /damaged/],
    ["longer than any", () => PREFIX + "A".repeat(70_000), /longer than any/],
    ["of ten megabytes", () => linkTo(" ".repeat(10_000_000)), /larger than this page opens from a link/],
    ["to half a run", (json) => linkTo(json.slice(0, json.length / 2)), /^This run is empty or cut off: [a-z ,]+\.$/],
    ["to a run without its end", (json) => linkTo(json.slice(0, -1)), /^This run is empty or cut off: [a-z ,]+\.$/],
    ["to a list", () => linkTo("[]"), /\w+/],
    ["to something else", () => linkTo('{"splitbrain":2}'), /config/],
    ["from a later format", () => linkTo('{"splitbrain":999,"config":{}}'), /format/],
    ["to a cluster of absurd size", (json) => linkTo(json.replace(/"servers":\d+/, '"servers":1000')), /servers/],
  ])("%s is answered with a sentence, and the open run goes on", async (_, linkFrom, sentence) => {
    const connection = await connectTo("raft");
    const before = viewOf(connection);

    await openLink(connection, linkFrom(await connection.savedRun())).catch(connection.showError);
    expect(connection.notice).toEqual({ kind: "error", text: expect.stringMatching(sentence) });

    await connection.step();
    expect(viewOf(connection).opened).toBe(before.opened);
    expect(viewOf(connection).frame.moment.step).toBe(before.frame.moment.step + 1);
  });

  test("that another engine recorded says so, and can be run anyway", async () => {
    const savedRun = JSON.parse(await (await afterCrash()).savedRun());
    expect(savedRun.fingerprint).toMatch(/^[0-9a-f]{16}$/);
    const theirs = connect();

    await openLink(theirs, linkTo(JSON.stringify({ ...savedRun, fingerprint: "0123456789abcdef" })));
    expect(theirs.notice?.text).toMatch(/the engine has changed/);

    theirs.play();
    await advance(theirs, 500_000);
    expect(theirs.playing).toBe(true);
    expect(viewOf(theirs).frame.moment.step).toBeGreaterThan(savedRun.saved.step);
  });

  test("keeps a rule that is off, and leads to its own moment and not to that of the violation", async () => {
    const mine = await connectTo("raft");
    await mine.act({ do: "rule", rule: "one-vote-a-term", on: false });
    for (const { id, server } of viewOf(mine).frame.nodes)
      if (server?.role === "follower") await mine.act({ do: "fire", node: id, timer: "election" });
    await runUntil(mine, ({ frame }) => frame.verdict.broken > 0);
    await advance(mine, 500_000);

    const { frame } = viewOf(await shared(mine));
    expect(frame.rulesOff).toEqual(["one-vote-a-term"]);
    expect(frame.moment).toEqual(viewOf(mine).frame.moment);
  });

  test("keeps a message that was hurried and held", async () => {
    const mine = await connectTo("raft");
    await runUntil(mine, ({ frame }) => frame.flights.length > 0);
    const flight = viewOf(mine).frame.flights[0]?.id ?? 0;
    await mine.act({ do: "flight", flight, fate: { hurry: 1 } }, { do: "flight", flight, fate: "hold" });
    await advance(mine, 500_000);

    const { flights } = viewOf(await shared(mine)).frame;
    expect(flights.map(({ id }) => id)).toContain(flight);
    expect(flights).toEqual(viewOf(mine).frame.flights);
  });

  test("has a moved fault where it was put", async () => {
    const mine = await afterCrash();
    const faultsIn = (connection: Connection) => {
      const { config, frame } = viewOf(connection);
      const nodes = frame.nodes.map(({ id }) => id);
      const { acts } = JSON.parse(connection.recorded ?? "");
      return periods(acts, { config, nodes, name: (node) => nameIn(frame, node) });
    };
    const [crash] = faultsIn(mine);
    if (!crash) throw new Error("The run has no crash.");
    const at = crash.at - 100_000;
    const { json } = moved(await mine.savedRun(), crash, { at, until: crash.until }, viewOf(mine).now);
    await mine.branchAs(json, "earlier");

    expect(faultsIn(await shared(mine))).toMatchObject([{ text: crash.text, at }]);
  });
});

describe("a run with code", () => {
  const WITH_CODE = readFileSync(new URL("../../tests/jobs/own-program.json", import.meta.url), "utf8");
  const savedRun = JSON.parse(WITH_CODE);
  const config: Config = { ...savedRun.config, servers: 1_000 };
  const ABSURD_WITH_CODE = JSON.stringify({ ...savedRun, config });
  const ABSURD = JSON.stringify({ ...savedRun, config, acts: [] });

  async function opened(how: "run" | "refuse"): Promise<Connection> {
    const connection = connect();
    await connection.openSavedRun(WITH_CODE, how);
    return connection;
  }

  function runOwnProgram(connection: Connection): Promise<boolean> {
    jobStateOf(connection).editProgram('const map = (key, line, emit) => emit("own", 1); const reduce = () => 7;');
    return runDraft(connection);
  }

  test("opens at its beginning if the code is refused, and the preview does not get that code", async () => {
    const connection = await opened("refuse");
    expect(viewOf(connection).now).toBe(0);
    expect(jobStateOf(connection).draft.program).toBe("word-count");
  });

  test.each<[string, (connection: Connection) => Promise<void>]>([
    ["a new run", (connection) => connection.open({ ...viewOf(connection).config, servers: 1_000 })],
    ["a saved run without code", (connection) => connection.openSavedRun(ABSURD)],
    ["a saved run whose code was agreed to", (connection) => connection.openSavedRun(ABSURD_WITH_CODE, "run")],
  ])("that was refused still runs none after %s did not open", async (_, openOther) => {
    const connection = await opened("refuse");
    await expect(openOther(connection)).rejects.toThrow(/servers/);

    await runUntil(connection, ({ frame }) => frame.job?.phase === "failed");
    const { job } = viewOf(connection).frame;
    expect(job && nextStepFor(job, connection.programs === "refuse")).toMatch(/opened without running its code/);
    expect(await runOwnProgram(connection)).toBe(false);
    expect(connection.notice?.text).toMatch(/chose not to run/);
  });

  test("that was agreed to stays as it was when others do not open, and still runs programs", async () => {
    const connection = await opened("run");
    const before = viewOf(connection).frame.moment;
    await expect(connection.openSavedRun(ABSURD)).rejects.toThrow(/servers/);
    await expect(connection.openSavedRun(ABSURD_WITH_CODE, "run")).rejects.toThrow(/servers/);
    expect(viewOf(connection).frame.moment).toEqual(before);

    connection.dismiss();
    await connection.step();
    expect(viewOf(connection).frame.moment.step).toBe(before.step + 1);
    expect(connection.notice).toBeNull();

    expect(await runOwnProgram(connection)).toBe(true);
    await runToEnd(connection);
    expect((await connection.jobOutput())?.files.map(({ text }) => text).join("")).toBe("own 7\n");
  });
});
