// The links, stories and log patterns of a release mean the same in every later one. runs.test.ts has its saved runs.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exampleStories } from "@splitbrain/shared/examples.js";
import { errorText } from "@splitbrain/shared/format.js";
import { decode, PREFIX, STORY } from "@splitbrain/shared/link.js";
import { expect } from "vitest";
import { addressOf, routeOf } from "../../www/src/model/places.js";
import { engine, labs } from "./modules.js";
import { having, havingKey, LATEST, RELEASES, ROOT, type Saved, some, stillOpens } from "./releases.js";

interface Links {
  readonly runs: Record<string, string>;
  readonly stories: string[];
  readonly demonstrations: string[];
}

/**
 * Stories that go another way because a mistake was corrected, with their new fingerprints. The story and the changelog
 * must say so.
 */
const CORRECTED: Record<string, Record<string, string>> = {
  "37cb9c0": {
    "raft/heartbeat-check": "911dc0a4c423a055",
    "raft/members-crash": "e2bdc7d2c8448226",
    "raft/members-joint": "7239e05654f7d0f5",
    "raft/members-leader-removed": "68ca2a8076badb19",
  },
};

/** Stories that submit an example whose text has changed, with their new fingerprints, which cover that text. */
const WITH_CHANGED_EXAMPLE: Record<string, Record<string, string>> = {
  "4aedf8d1": { "mapreduce/pagerank": "de1dd94f910a3ed0", "own/program": "884185823d4588cf" },
};

stillOpens("each link holds its saved run", async ({ json }) => {
  for (const [name, link] of some(Object.entries(json<Links>("links.json").runs))) {
    // The view may follow the run.
    const [code = ""] = link.slice(PREFIX.length).split("&");
    expect(await decode(code), name).toBe(json<Saved>(`runs/${name}.json`).script);
  }
});

stillOpens("every story that had an address still has it", async ({ json }) => {
  const stories = await exampleStories(engine);
  const isGone = (link: string) => !stories.get(link.slice(STORY.length));
  expect(some(json<Links>("links.json").stories).filter(isGone)).toEqual([]);
});

stillOpens(
  "every demonstration that had an address still has it",
  ({ json }) => {
    for (const address of some(json<Links>("links.json").demonstrations)) {
      expect(addressOf(routeOf(address) ?? expect.unreachable(address))).toBe(address);
    }
  },
  havingKey("links.json", "demonstrations"),
);

/** The stored fingerprints include the texts of errors, unless the story says otherwise. */
const withTextsOfErrors = (text: string): string =>
  /^stable-fingerprint /m.test(text) ? text : text.replace(/^title .*$/m, "$&\nstable-fingerprint off");

/** A story gets the latest revision unless it names one. Every stored story has its stored steps in revision 3. */
const withReleasedRevision = (text: string): string =>
  /^revision /m.test(text) ? text : text.replace(/^title .*$/m, "$&\nrevision 3");

function summaryOf(module: Pick<typeof engine, "story">, text: string) {
  try {
    const { script, beats, questions, goal, again } = module.story(withTextsOfErrors(text), true);
    const { fingerprint } = JSON.parse(script);
    const secondRun = again ? JSON.parse(again.story.script).fingerprint : undefined;
    return { fingerprint, secondRun, beats: beats.length, questions: questions.length, par: goal?.par ?? null };
  } catch (error) {
    return { refused: errorText(error) };
  }
}

stillOpens("the text of each story gives the same runs, beats, questions and task", ({ commit, json }) => {
  const stories = some(json<{ name: string; text: string; fingerprint: string; secondRun?: string }[]>("stories.json"));
  const corrected = CORRECTED[commit] ?? {};
  const changed = { ...corrected, ...WITH_CHANGED_EXAMPLE[commit] };
  // The two modules are optimised differently, so each tells the stories of some releases.
  const module = commit === LATEST.commit ? engine : labs;
  for (const { name, text, ...stored } of stories) {
    const expected = { ...stored, fingerprint: changed[name] ?? stored.fingerprint };
    const latest = summaryOf(module, text);
    // A later revision may change the steps of a story, and nothing else.
    const { fingerprint, secondRun } = expected;
    expect({ ...latest, fingerprint, secondRun }, name).toEqual(expected);
    if (latest.fingerprint !== fingerprint || latest.secondRun !== secondRun)
      expect(summaryOf(module, withReleasedRevision(text)), name).toEqual(expected);
  }
  for (const { name, text } of stories.filter(({ name }) => name in corrected)) {
    expect(labs.story(text).corrected, name).toMatch(/^Line \d+/);
    expect(readFileSync(join(ROOT, "CHANGELOG.md"), "utf8")).toContain(name);
  }
});

stillOpens(
  "each example protocol has its text, which stories quote",
  ({ files, json }) => {
    for (const name of some(files("runs", ".json").flatMap((file) => /^shelf-(.*)\.json$/.exec(file)?.[1] ?? []))) {
      const { protocol } = JSON.parse(json<Saved>(`runs/shelf-${name}.json`).script).config;
      expect(labs.storyProgram(`title A story\nprotocol ${name}`), name).toMatchObject({
        code: protocol.script.code,
        nodes: protocol.nodes,
      });
    }
  },
  some(RELEASES.filter(({ files }) => files("runs", ".json").some((file) => file.startsWith("shelf-")))),
);

/**
 * Returns each fact as its line, server, kind, term and other server, each verdict with the lines that it names, and
 * the outages.
 */
function resultOf(logs: labs.ServerLogs) {
  const { servers, verdicts, incident } = logs.report();
  const { line, server, kind, kinds, term, other } = logs.facts();
  const name = (index = -1) => servers[index] ?? null;
  return {
    facts: [...line].map((at, i) => [at, name(server[i]), kinds[kind[i] ?? -1], term[i], name(other[i])]),
    verdicts: verdicts.map(({ property, outcome, findings }) => [
      property,
      outcome,
      findings.flatMap(({ places }) => places.map(({ line }) => line)),
    ]),
    outages: incident.outages.map(({ cause, scope, length }) => [cause.id, scope, length?.least]),
  };
}

stillOpens(
  "each log pattern finds the same facts in its log, with the same verdicts and outages",
  ({ files, json, path, text }) => {
    for (const file of files("logs", ".log")) {
      const logs = new labs.ServerLogs();
      logs.add(file, readFileSync(path(`logs/${file}`)));
      logs.setPatterns(text(`logs/${file.replace(/log$/, "lesson")}`));
      while (logs.advance(1 << 20) < 1);
      const recorded = json<{ verdicts: unknown[] }>(`logs/${file.replace(/log$/, "json")}`);
      expect(resultOf(logs), file).toMatchObject({ ...recorded, verdicts: expect.arrayContaining(recorded.verdicts) });
    }
  },
  having("logs"),
);
