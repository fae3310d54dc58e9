import { randomBytes } from "node:crypto";
import { Playground, story } from "@splitbrain/shared/internal/extras.js";
import { decode, PREFIX } from "@splitbrain/shared/link.js";
import { expect, onTestFinished, test, vi } from "vitest";
import { SECOND, simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });

const CLUSTER = { servers: 3, clients: 1, workers: 0 };
const error = (code: string, message: RegExp) =>
  expect.objectContaining({ code, message: expect.stringMatching(message) });
const narrationOf = (text: string) => story(text).beats.map((paragraph) => paragraph.text);

function fingerprintOf(savedRun: string) {
  const run = Playground.fromScript(savedRun, [], true);
  const { at, step } = JSON.parse(savedRun).saved;
  run.seek(at, step);
  return run.fingerprint();
}

test("lines take the steps of a story with the same lines, and a name lasts from one call to the next", async () => {
  const lines = [
    "until a leader",
    "name OLD the leader",
    "crash leader",
    "put C1 x 1",
    "until not C1 waits",
    "restart OLD",
    "wait 1 s",
  ];
  const run = await simulate(CLUSTER);
  for (const line of lines) run.do(line);
  expect(run.fingerprint()).toBe(fingerprintOf(story(`title T\nservers 3\n${lines.join("\n")}`).script));
});

test.each([
  ["crsh S1", "invalid-argument", /`crash`/],
  ["servers 5", "invalid-argument", /is a setting/],
  ["question Who leads?", "invalid-argument", /whole story/],
  [{ do: "heal" }, "invalid-argument", /must be a string/],
  ["crash leader", "refused", /no server leads/],
  ["until S9 leads", "refused", /S9/],
  ["wait 1 ms\n  until two leaders within 1 s", "timeout", /^`until two leaders within 1 s`: /],
  ["expect a leader", "expectation-failed", /not true/],
])("%j fails with %s, and the run goes on", async (lines, code, message) => {
  const run = await simulate(CLUSTER);
  expect(() => run.do(lines as string)).toThrow(error(code, message));
  expect(run.untilLeader()).toMatch(/^S/);
});

test("the calls that take no lines say what they take", async () => {
  const run = await simulate(CLUSTER);
  expect(() => run.until("a leader" as never)).toThrow(error("invalid-argument", /takes a function/));
  expect(() => run.call("put C1 x 1" as never)).toThrow(error("invalid-argument", /takes an object/));
});

test("a syntax error plays no line, and a refused line leaves those before it", async () => {
  const run = await simulate(CLUSTER);
  expect(() => run.do("crash S1\nnonsense")).toThrow();
  expect(run.frame().nodes[0]?.status).toBe("up");
  expect(() => run.do("crash S1\nrestart S2")).toThrow();
  expect(run.frame().nodes[0]?.status).toBe("down");
});

test("lines never let a reply pass that was to be dropped", async () => {
  const run = await simulate(CLUSTER);
  run.dropNextReply({});
  expect(() => run.do("put C1 x 1\nwait 2 s")).toThrow(error("refused", /dropNextReply/));
});

test("texts wait for their job, also after it was refused", async () => {
  const run = await simulate({ servers: 0, clients: 0, workers: 2 });
  run.do("text a: oslo,3\ntext b: oslo,5");
  expect(() => run.do("submit mean into 9999")).toThrow(error("refused", /9/));
  run.do("submit mean into 1\nuntil the job is done");
  expect(run.jobOutput()?.files[0]?.text).toMatch(/^oslo 4/);
});

test("a line that waits in vain names a job that has failed meanwhile, but not an earlier one", async () => {
  const run = await simulate({ servers: 0, clients: 0, workers: 2 });
  run.do("wait 1 s\ntext a: not a row\nsubmit sales-by-product into 1");
  expect(() => run.do("until the job is done")).toThrow(error("job-failed", /a cell is missing/));
  expect(() => run.do("until W1 crashed")).toThrow(error("timeout", /W1/));
});

test("a story waits for the end of a job, also after a fault", async () => {
  const run = await simulate({ servers: 0, clients: 0, workers: 2 });
  run.do("text a: rain\nsubmit word-count into 1\nuntil a worker is busy\ncrash W1\nuntil the job is done within 60 s");
  expect(run.story()).toMatch(/^crash W1\nuntil the job is done.*\n$/m);
});

test("notes are counted again after going back in time", async () => {
  const run = await simulate(CLUSTER);
  const retry =
    "put C1 x 1\nuntil an answer to C1 is on its way\ndrop the answer to C1\nuntil S3 noted answered-before";
  run.call({ do: "get", client: "C1", key: "x" });
  const { at } = run.frame().moment;
  run.do(retry);
  run.seek(at);
  run.do("expect not S3 noted answered-before");
  run.do(retry);
  expect(run.branches().map(({ label }) => label)).toEqual(["Original run", "put C1 x 1"]);
});

test.each([1, 2, 3, 4, 5])(
  "the link and the story repeat a run of lines and calls, with each paragraph at its moment (seed %i)",
  async (seed) => {
    const run = await simulate({ ...CLUSTER, spares: 1, seed });
    const moves = [
      () => {},
      () => run.untilLeader(),
      () => run.do("add S4 by leader"),
      () => run.runFor(SECOND),
      () => run.runFor(1),
      () => run.act({ do: "crash", node: "leader" }),
      () => run.call({ do: "put", client: "C1", key: "x", value: "1" }),
    ];
    const beats = moves.map((move, i) => {
      move();
      run.do(`> Paragraph ${i}.`);
      const { at, step } = run.frame().moment;
      return { at, step, text: `Paragraph ${i}.` };
    });

    const result = story(run.story("Four servers"));
    expect(result).toMatchObject({ title: "Four servers", beats });
    expect(fingerprintOf(result.script)).toBe(run.fingerprint());

    const link = await run.link();
    expect(fingerprintOf(await decode(link.slice(PREFIX.length)))).toBe(run.fingerprint());
    expect(await run.link("https://example.org/play/#raft")).toBe(`https://example.org/play/${link}`);
  },
);

test("a story has only the narration on the way to the present moment", async () => {
  const run = await simulate(CLUSTER);
  run.do("wait 1 s\n> Both.\nwait 2 s\n> First branch.");
  run.seek(2 * SECOND);
  expect(narrationOf(run.story())).toEqual(["Both."]);

  run.do("crash S1\n> Second branch.\nwait 5 s");
  expect(narrationOf(run.story())).toEqual(["Both.", "Second branch."]);

  run.seek(SECOND / 2);
  run.do("> Added later.");
  run.switchBranch(0);
  run.seek(4 * SECOND);
  expect(narrationOf(run.story())).toEqual(["Added later.", "Both.", "First branch."]);
});

test("a written story warns that it leaves out `show` lines, and only if there were some", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const run = await simulate(CLUSTER);
  run.do("wait 1 s\n> The logs show nothing yet.");
  run.story();
  expect(warn).not.toHaveBeenCalled();

  run.do("wait 1 s\n  show S1\n> This is S1.");
  const opened = await simulate("title T\nshow S1\n> This is S1.");
  const named = await simulate("raft/election");
  for (const one of [run, opened, named]) {
    warn.mockClear();
    expect(one.story()).not.toMatch(/^show /m);
    expect(warn.mock.calls).toEqual([[expect.stringContaining("leaves out the `show` lines")]]);
  }
});

test("a line in a job's input is no `show` line", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const job = (line: string) => `text notes.txt ---\n${line}\n---\nsubmit word-count into 1\nuntil the job is done`;

  const opened = await simulate(`title T\nservers 0\nclients 0\nworkers 1\n${job("show must go on")}`);
  const played = await simulate({ servers: 0, clients: 0, workers: 1 });
  played.do(job("  show S1"));
  for (const run of [opened, played]) run.story();
  expect(warn).not.toHaveBeenCalled();
});

test("a title cannot add lines to a story", async () => {
  const run = await simulate(CLUSTER);
  expect(() => run.story("T\nseed 9")).toThrow(error("refused", /one line/));
});

test("a run that does not fit into a link is refused with the alternative", async () => {
  const run = await simulate({ servers: 0, clients: 0, workers: 1 });
  run.submit({ app: "word-count", reduceTasks: 1, inputs: [{ name: "a", text: randomBytes(70_000).toString("hex") }] });
  await expect(run.link()).rejects.toThrow(error("refused", /script\(\)/));
});

test("a story's run goes on with its names, and keeps its title, picture and narration", async () => {
  const run = await simulate("title Mine\npicture logs\nuntil a leader\nname OLD the leader\ncrash OLD\n> Down.");
  run.do("restart OLD\n> Up.");
  expect(story(run.story())).toMatchObject({
    title: "Mine",
    picture: "logs",
    beats: [{ text: "Down." }, { text: "Up." }],
  });
  await expect(simulate("title T\nexpect a leader")).rejects.toMatchObject({ code: "invalid-story", line: 2 });
});
