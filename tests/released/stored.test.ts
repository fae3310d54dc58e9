// What a release has saved opens in every later one, whole, and ends where it ended.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import init, { Playground } from "splitbrain";
import initLabs, * as labs from "splitbrain/labs";
import { expect } from "vitest";
import { guestFile } from "../../www/src/connection/guest.js";
import { Program } from "../../www/src/go-runtime/program.js";
import { errorText } from "../../www/src/parse-and-format/format.js";
import { decode, PREFIX, STORY } from "../../www/src/view-model/share.js";
import { ROOT, stillOpens } from "./promise.js";

interface Saved {
  readonly script: string;
  readonly end: { readonly at: number; readonly step: number };
  readonly fingerprint: string;
}

interface Links {
  readonly runs: Record<string, string>;
  readonly stories: string[];
}

/** Stories that go another way because a mistake was corrected, with their new fingerprints. The story and the changelog must say so. */
const CORRECTED: Record<string, string> = {
  "raft/heartbeat-check": "911dc0a4c423a055",
  "raft/members-crash": "e2bdc7d2c8448226",
  "raft/members-joint": "7239e05654f7d0f5",
  "raft/members-leader-removed": "68ca2a8076badb19",
};

await Promise.all([init(), initLabs()]);

function expectEnd(script: string, { end, fingerprint }: Saved, name: string): void {
  const run = Playground.fromScript(script, [], false);
  const { step } = run.runUntil(end.at, 120_000).moment;
  expect([step, run.fingerprint()], name).toEqual([end.step, fingerprint]);
  // A field that is read and then forgotten would be lost when the run is saved again.
  const { config, acts } = JSON.parse(script);
  expect(JSON.parse(run.script()), name).toMatchObject({ config, acts });
  run.free();
}

stillOpens("each saved run ends where it ended", ({ files, json }) => {
  for (const file of files("runs", ".json")) {
    const saved = json<Saved>(`runs/${file}`);
    expectEnd(saved.script, saved, file);
  }
});

stillOpens("each link opens the same run", async ({ json }) => {
  for (const [name, link] of Object.entries(json<Links>("links.json").runs))
    expectEnd(await decode(link.slice(PREFIX.length)), json(`runs/${name}.json`), name);
});

stillOpens("every story that had an address still has it", ({ json }) => {
  const isGone = (link: string) => !existsSync(join(ROOT, "core/scenarios", `${link.slice(STORY.length)}.txt`));
  expect(json<Links>("links.json").stories.filter(isGone)).toEqual([]);
});

function told(text: string) {
  try {
    const { script, beats, questions, goal } = labs.story(text);
    const { fingerprint } = JSON.parse(script);
    return { fingerprint, beats: beats.length, questions: questions.length, par: goal?.par ?? null };
  } catch (error) {
    return { refused: errorText(error) };
  }
}

stillOpens("the text of each story gives the same run, beats, questions and task", ({ json }) => {
  const stories = json<{ name: string; text: string; fingerprint: string }[]>("stories.json");
  expect(stories.map(({ name, text }) => ({ name, ...told(text) }))).toEqual(
    stories.map(({ text, ...story }) => ({ ...story, fingerprint: CORRECTED[story.name] ?? story.fingerprint })),
  );
  for (const { name, text } of stories.filter(({ name }) => name in CORRECTED)) {
    expect(labs.story(text).corrected, name).toMatch(/^Line \d+/);
    expect(readFileSync(join(ROOT, "CHANGELOG.md"), "utf8")).toContain(name);
  }
});

stillOpens("each failure of a user's Raft fails again in the same step", async ({ files, path, text }) => {
  for (const file of files("failures", ".json")) {
    const script = text(`failures/${file}`);
    const { config, saved, fingerprint } = JSON.parse(script);
    const bytes = new Uint8Array(gunzipSync(readFileSync(path(`failures/${config.program.name}.gz`))));
    labs.setGuestProgram((await guestFile(config.program.name, bytes)).hash, Program.read(bytes));
    const run = labs.Playground.fromScript(script, [], false);
    while (!run.seek(saved.at, saved.step, 1000).done);
    expect([run.fingerprint(), run.checks().every(({ holds }) => holds)], file).toEqual([fingerprint, false]);
  }
});
