// Nothing that is narrated changes or loses the visitor's runs, branches or drafts, however they move through the page.

import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { expect, test } from "vitest";
import { runDraft } from "../src/features/mapreduce/run.js";
import { jobStateOf } from "../src/features/mapreduce/state.js";
import { DEMONSTRATIONS } from "../src/model/demonstrations.js";
import { TOUR } from "../src/model/labs.js";
import { withPlace } from "../src/model/places.js";
import { advance, connectTo, viewOf } from "./connection.js";
import { rest } from "./demonstrating.js";
import { stored, Tab } from "./tab.js";

const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 3) }, (_, i) => i + 1);
const MOVES = 40;
const OWN_PLACES = ["raft", "kv", "mapreduce"] as const;
const LESSONS = ["raft/election", "kv/retry", "mapreduce/backup", "without/one-vote-a-term"];

/** Returns all that the visitor has made in a place. */
async function workIn(tab: Tab, place: (typeof OWN_PLACES)[number]) {
  const connection = await tab.page.runOf(place);
  const { branches, config } = viewOf(connection);
  const { source, draft } = jobStateOf(connection);
  const job = place === "mapreduce" && { source, combine: draft.combine, input: draft.input };
  const { acts } = JSON.parse(connection.recorded ?? "");
  return { acts, config, branches: branches.length, replaced: connection.replacedRuns.length, job };
}

/** Returns a tab in which the visitor has made two branches, put keys with a rule off, and run a program of their own. */
async function tabWithWork(): Promise<Tab> {
  const tab = new Tab();
  await tab.move(0);
  const raft = tab.workspace.connection;
  await advance(raft, 1_000_000);
  await raft.act({ do: "crash", node: 0 });
  await raft.seek(500_000);
  await raft.act({ do: "crash", node: 1 });
  expect(viewOf(raft).branches).toHaveLength(2);

  await tab.go("#kv");
  const service = tab.workspace.connection;
  await service.act({ do: "put", client: 3, key: "x", value: "precious" });
  await service.act({ do: "put", client: 4, key: "cart", value: "milk" });
  await service.act({ do: "rule", rule: "reads-through-the-log", on: false });
  await advance(service, 3_000_000);

  await tab.go("#mapreduce");
  const state = jobStateOf(tab.workspace.connection);
  state.editProgram(`// My own.\n${state.source}`);
  await runDraft(tab.workspace.connection);
  expect(state.submission).toEqual({ kind: "none" });
  return tab;
}

const storeOf = ({ workspace }: Tab) => viewOf(workspace.connection).frame.nodes[0]?.server?.store;

const crashedIn = ({ workspace }: Tab): string[] =>
  viewOf(workspace.connection).frame.nodes.flatMap(({ name, status }) => (status === "down" ? name : []));

/** Returns the link to a run of three servers, which was saved in Raft after a crash of S3. */
async function linkOfOther(): Promise<string> {
  const theirs = await connectTo("kv");
  await theirs.act({ do: "crash", node: 2 });
  return PREFIX + (await encode(withPlace(await theirs.savedRun(), "raft")));
}

test.each([2, 3])("“my run” goes round %i runs, and loses none, also over a reload", async (runs) => {
  const tab = new Tab();
  await tab.move(0);
  for (let node = 0; node < runs; node++) {
    const { connection } = tab.workspace;
    if (node > 0) await connection.openKeepingPrevious(viewOf(connection).config);
    await connection.act({ do: "crash", node });
  }

  const seen: string[] = [];
  for (let click = 0; click < runs; click++) {
    await tab.workspace.connection.reopenPreviousRun();
    await tab.reload();
    seen.push(...crashedIn(tab));
  }
  expect(seen).toEqual(runs === 2 ? ["S1", "S2"] : ["S2", "S1", "S3"]);
});

test("“my run” removes a shared link from the address, and keeps the changes to the shared run", async () => {
  const tab = new Tab();
  await tab.move(0);
  const { connection } = tab.workspace;
  await connection.act({ do: "crash", node: 0 });
  const link = await linkOfOther();
  await tab.go(link);
  await connection.act({ do: "crash", node: 1 });
  expect([tab.workspace.place, tab.address]).toEqual(["raft", link]);

  await connection.reopenPreviousRun();
  expect([tab.address, crashedIn(tab)]).toEqual(["#raft", ["S1"]]);
  await connection.reopenPreviousRun();
  expect(crashedIn(tab)).toEqual(["S2", "S3"]);
});

test("a link stays in the address over a reload, until a new run replaces its run", async () => {
  const tab = new Tab();
  const address = `${await linkOfOther()}&view=diagram`;
  tab.replace(address);
  await tab.move(0);
  await tab.reload();
  expect(tab.address).toBe(address);

  const { connection } = tab.workspace;
  await connection.open(viewOf(connection).config);
  expect(tab.address).toBe("#raft/diagram");
});

test("a demonstration of Put leaves the visitor's keys alone, by whichever way they return", async () => {
  const tab = await tabWithWork();
  await tab.go("#kv");
  const store = storeOf(tab);
  expect(store?.map(([key, value]) => `${key} ${value}`)).toEqual(["cart milk", "x precious"]);
  const watch = async () => {
    for (let stop = 2; stop <= 6; stop++) {
      tab.workspace.story?.advance();
      await rest(tab.workspace.connection);
    }
    expect(storeOf(tab)?.[0]?.slice(0, 2)).toEqual(["x", "ab"]);
  };

  for (const leave of [() => tab.press(null), () => tab.go("#kv"), () => tab.move(-1)]) {
    await tab.press({ place: "kv", name: "operations" });
    await watch();
    expect(tab.address).toBe("#kv/show/operations/6");
    await leave();
    expect([tab.address, storeOf(tab)]).toEqual(["#kv", store]);
  }
});

test("free play after a demonstration outlasts further demonstrations and a reload", async () => {
  const tab = new Tab();
  await tab.move(0);
  await tab.go("#raft/show/election");
  await rest(tab.workspace.connection);
  await tab.workspace.connection.act({ do: "crash", node: 2 });

  await tab.press({ place: "raft", name: "reboot" });
  await rest(tab.workspace.connection);
  await tab.reload();
  await tab.go("#story");
  expect(tab.workspace.story).toBeNull();
  expect(viewOf(tab.workspace.connection).frame.nodes[2]?.status).toBe("down");
});

test("an edit of a demonstration's job leaves the visitor's program and text alone", async () => {
  const tab = await tabWithWork();
  const own = jobStateOf(tab.workspace.connection);
  own.pasted.edit("Oslo 3");
  const before = [own.source, own.pasted.text, own.own.draft.asides.length];

  await tab.go("#mapreduce/show/map-and-reduce/2");
  await tab.workspace.story?.tryIt();
  const tried = jobStateOf(tab.workspace.connection);
  tried.editProgram(`${tried.source} `);
  tried.pasted.edit("word");
  expect([own.source, own.pasted.text, own.own.draft.asides.length]).toEqual(before);
});

test.each(SEEDS)(
  "a random walk through cards, lessons, tabs, Back and reload changes nothing (seed %i)",
  async (seed) => {
    let state = seed;
    const pick = <T>(choices: readonly T[]): T => {
      state = (state * 48_271) % 2_147_483_647;
      return choices[(state >> 8) % choices.length] as T;
    };
    const tab = await tabWithWork();
    const work = () => Promise.all(OWN_PLACES.map((place) => workIn(tab, place)));
    const before = await work();
    const drafts = () => [...stored].filter(([key]) => key.startsWith("splitbrain.job-"));
    const draftsBefore = drafts();

    const moves: Record<string, () => unknown> = {
      card: () => tab.go(pick(TOUR).address),
      lesson: () => tab.go(`#story=${pick(LESSONS)}`),
      tab: () => tab.go(`#${pick(OWN_PLACES)}`),
      "Show me": () => {
        const place = pick(OWN_PLACES);
        return (
          tab.page.workspace &&
          tab.press({ place, name: pick(Object.keys(DEMONSTRATIONS[place])), isWithoutRule: pick([true, false]) })
        );
      },
      Next: async () => {
        const story = tab.page.workspace?.isNarrating && tab.workspace.story;
        if (!story) return;
        await story.arrive();
        story.advance();
      },
      close: () => tab.page.workspace?.isNarrating && tab.press(null),
      "Try it yourself": () => tab.page.workspace?.isQuiet && tab.workspace.story?.tryIt(),
      back: () => tab.move(-1),
      forward: () => tab.move(1),
      reload: () => tab.reload(),
    };
    const walked: string[] = [];
    for (let i = 0; i < MOVES; i++) {
      const move = pick(Object.keys(moves));
      await moves[move]?.();
      // The visitor may leave in the middle of a stop.
      await rest(tab.page.connection, 100, pick([0, 3, 20]));
      walked.push(`${move} → ${tab.address}`);
      const { notice } = tab.page.connection;
      expect(notice?.kind === "error" && notice.text, walked.join("\n")).toBe(false);
      expect([await work(), drafts()], walked.join("\n")).toEqual([before, draftsBefore]);
    }
  },
);
