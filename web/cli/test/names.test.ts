// Examples by their names, and what a mistyped name gets.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exampleProtocols } from "@splitbrain/shared/examples.js";
import { afterAll, expect, test, vi } from "vitest";
import { optionsOf } from "../src/addons/workshop/options.js";
import { parseArguments, refuseCommand } from "../src/arguments.js";
import { UsageError } from "../src/command.js";
import { run } from "../src/commands/story.js";
import { loadEngine, loadInterpreter } from "../src/engine.js";
import { ourStories } from "../src/io/source.js";
import { printNote } from "../src/io/terminal.js";
import { programIn } from "../src/jobs/program-source.js";

vi.mock("../src/io/terminal.js");

// Loading takes seconds on a busy machine, so it is not part of any test.
loadEngine();
loadInterpreter();
const [protocols] = await Promise.all([exampleProtocols(), ourStories()]);

const home = process.cwd();
const folder = mkdtempSync(join(tmpdir(), "splitbrain-names-"));
process.chdir(folder);
mkdirSync("raft");
afterAll(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

const story = (line: string) => run(parseArguments("story", line.split(" ")));
const search = (line: string) => optionsOf(parseArguments("search", line.split(" ")));
const job = async (word: string) => programIn([word], undefined);

test.each(["raft/election", "with/retry"])("the story %s runs, and its link has its name", async (name) => {
  expect(await story(name)).toMatchObject({ exitCode: 0, json: { file: name, link: `#story=${name}`, warnings: [] } });
});

test("--list has the name and the title of each story", async () => {
  const { lines } = await story("--list");
  expect(lines.join("\n")).toMatch(/^raft\/election +\w.*^without\/retry +A lost AppendEntries/ms);
});

test("--protocol runs an example on its own number of nodes", async () => {
  writeFileSync("fifth.txt", "title The fifth node\ncrash N5\n");
  expect((await story("fifth.txt --protocol gossip")).lines).toContain("The story holds with gossip.");
  expect((await story("fifth.txt --protocol paxos")).exitCode).toBe(1);
}, 60_000);

test("a file wins over an example, and a folder does not", async () => {
  writeFileSync("raft/rejoin", "title Mine\n");
  writeFileSync("chain", "");
  expect((await story("raft/rejoin")).lines[0]).toBe("Mine");
  expect((await search("chain --watch")).source).toEqual({ name: "chain" });
  expect((await search("raft")).source.example).toBe(protocols.get("raft"));
});

test.each([
  ["raft/electon", story, /did you mean `raft\/election`\? “splitbrain story --list”/],
  ["figure-7", story, /did you mean `raft\/figure-7`/],
  ["raft/election --protocol gosip", story, /did you mean `gossip`/],
  ["paxso", search, /did you mean `paxos`\? “splitbrain search --help”/],
  ["pagernk", job, /did you mean `pagerank`/],
  ["join-pyton", job, /did you mean `join-python`/],
  ["raft/election.txt", story, /no such file/],
  ["raft", story, /it is a folder/],
  ["raft/election --watch", story, /--watch needs a file of yours/],
  ["paxos --watch", search, /--watch needs a file of yours/],
  ["raft/election --list", story, /--list runs no story/],
])("“%s” is a usage error", async (line, command, reason) => {
  const refused = command(line);
  await expect(refused).rejects.toThrow(UsageError);
  await expect(refused).rejects.toThrow(reason);
});

test.each([
  ["serve", "play"],
  ["start", "play"],
  ["merg", "merge"],
])("the command %s leads to %s", (word, meant) => {
  expect(() => refuseCommand(word)).toThrow(`Did you mean ${meant}?`);
});

test("a story that fails has the warnings that may explain it", async () => {
  writeFileSync("early.txt", "title Early\nisolate S1 S2 S3\nheal after 5 s\nwait 3 s\nexpect no leader\n");
  expect(await story("early.txt")).toMatchObject({ exitCode: 1, json: { warnings: [{ line: 3 }] } });
  expect(printNote).toHaveBeenLastCalledWith([expect.stringContaining("line 3: warning: `after 5 s` is ignored")]);
});

test("a story with a warning holds, and the warning goes to the standard error", async () => {
  writeFileSync("uncut.txt", "title Uncut\nservers 3\npartition S1\n");
  expect(await story("uncut.txt")).toMatchObject({ exitCode: 0, json: { warnings: [{ line: 3 }] } });
  expect(printNote).toHaveBeenLastCalledWith([expect.stringMatching(/^uncut.txt: line 3: warning: .*cuts nothing/)]);
});
