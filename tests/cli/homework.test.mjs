// `splitbrain story` for a teacher: a story that fails, a task as homework, and the solutions that come back.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { ours } from "../go/support/class.mjs";
import { IN_PROOFS } from "../support/proofs.mjs";
import { Folder } from "./support.mjs";

const linkTo = (text) => `https://example.edu/sb/#story=${deflateRawSync(text).toString("base64url")}`;
const textOf = (link) => String(inflateRawSync(Buffer.from(link.split("#story=")[1], "base64url")));
const json = (folder, line, exitCode) => JSON.parse(folder.run(`splitbrain story ${line} --json`, exitCode).stdout);

test("a story that fails prints its narration, its steps, the line and a link", () => {
  const folder = new Folder();
  const { stdout } = folder.run("splitbrain story failing-story.txt --explain", 1);
  const parts = [
    /✓ /,
    /has crashed\./,
    /Another server leads\./,
    /Line 10 {2}expect term of S1 is 1/,
    /line 10: this is not true\. At /,
  ];
  assert.match(
    stdout,
    new RegExp(`${parts.map(({ source }) => source).join(".*")}.*#story=.*The story does not hold\\.\n$`, "s"),
  );
  assert.doesNotMatch(stdout, /pipelining|;$/m);

  const { holds, line, beats, link } = json(folder, "failing-story.txt", 1);
  assert.deepEqual([holds, line, beats.length], [false, 10, 2]);
  assert.equal(textOf(link), folder.read("failing-story.txt"));
});

test("a story that fails only because of pipelining is told so", () => {
  const folder = new Folder();
  assert.match(json(folder, "figure-2-heartbeat.txt", 1).error, /^line 16: .* holds with the line `pipelining off`/);
  folder.write("off.txt", folder.read("figure-2-heartbeat.txt").replace("\n", "\npipelining off\n"));
  folder.run("splitbrain story off.txt", 0);
});

test("a task needs a solution as its proof, and is handed out without it", () => {
  const folder = new Folder();
  assert.match(json(folder, "homework-without-solution.txt", 1).error, /the link for homework leaves it out/);
  folder.write("task.txt", `${folder.read("homework-without-solution.txt")}\nsolution\nisolate OLD\nwait 2 s\n`);

  const { link, homework } = json(folder, "task.txt --homework", 0);
  assert.equal(textOf(link), homework);
  assert.match(homework, /allow anything, rule 0\nwithin 30 s\nsolution withheld\n$/);
  folder.write("handout.txt", homework);
  assert.match(
    folder.run("splitbrain story handout.txt", 0).stdout,
    /Make another server lead.* The solution is withheld\./,
  );
  folder.refuses("splitbrain story handout.txt --homework", 2, /nothing proves the task/);
  folder.refuses("splitbrain story blank-a.txt --homework", 2, /this story has no task/);
});

test("a task is tried before it is handed out", () => {
  const start = "title T\nservers 3\nfire S1 election\nuntil S1 leads\n";
  const folder = new Folder({
    "waits.txt": `${start}crash S1\ngoal Elect.\nreach a leader\nallow fire 1\nsolution\nfire S2 election\nuntil S2 leads\n`,
    "idle.txt": `${start}crash S1\ngoal Elect.\nreach a leader\nallow fire 1\nsolution\nuntil a leader\n`,
    "long.txt": `${start}goal Stop it.\nreach no leader for 2 s\nallow crash 3, heal\nsolution\nheal\ncrash S1 S2\nwait 2 s\n`,
  });
  folder.run("splitbrain story waits.txt", 0);
  folder.refuses("splitbrain story waits.txt --homework", 2, /^waits\.txt: Line 6: waiting alone solves this task/);
  folder.write("idle.json", json(folder, "idle.txt", 0).goal.solution);
  assert.match(folder.run("splitbrain story waits.txt --solution idle.json", 0).stdout, /Warning: waiting alone/);

  const { stdout } = folder.run("splitbrain story long.txt --homework", 0);
  const [, shorter] = /^Line 9: .* without this action: Nothing changed.*\nWatch that run: (.+)$/m.exec(stdout) ?? [];
  assert.match(textOf(stdout.trim().split("\n").at(-1)), /solution withheld\n$/);
  assert.deepEqual(json(folder, `long.txt --solution '${shorter}'`, 0).solutions[0].actions.length, 2);
});

const TASKS = readdirSync(ours("core/scenarios"), { recursive: true, encoding: "utf8" }).filter(
  (name) => name.endsWith(".txt") && /^goal /m.test(readFileSync(ours(`core/scenarios/${name}`), "utf8")),
);

test("each of our tasks accepts its solution as a file and as a link, and no run that cheats", () => {
  assert.ok(TASKS.length > 90);
  const folder = new Folder();
  for (const name of TASKS.toSorted().filter((_, i) => IN_PROOFS || i % 6 === 0)) {
    folder.write("task.txt", readFileSync(ours(`core/scenarios/${name}`)));
    const { goal, homework } = json(folder, "task.txt --homework", 0);
    const run = { ...JSON.parse(goal.solution), task: homework };
    const write = (file, changes) => folder.write(file, JSON.stringify({ ...run, ...changes }));
    const allowsAnything = goal.allowance.some(({ what }) => what === "anything");
    const act = allowsAnything ? { do: "rule", rule: "one-vote-a-term", on: false } : { do: "reseed", seed: 1 };
    const before = run.acts.filter(({ after }) => after < goal.step);

    write("file.json", {});
    folder.write("link.txt", linkTo(JSON.stringify(run)));
    write("short.json", { saved: { at: goal.at, step: goal.step } });
    write("action.json", {
      acts: [...before, { at: goal.at, after: goal.step, act }, ...run.acts.slice(before.length)],
    });
    write("rule.json", { config: { ...run.config, without: [...(run.config.without ?? []), "term-persisted"] } });

    const { solutions } = json(folder, "task.txt --solution file.json link.txt short.json action.json rule.json", 1);
    const [file, link, short, action, rule] = solutions;
    assert.deepEqual(
      [file.verdict, link.verdict, file.spent, link.spent],
      ["solved", "solved", goal.par, goal.par],
      name,
    );
    assert.deepEqual(file.actions, goal.actions, name);
    for (const [{ verdict, why }, reason] of [
      [short, /before the goal is reached/],
      [action, /is not allowed here/],
      [rule, /other settings .*`without .*term-persisted`/],
    ])
      assert.ok(verdict === "not solved" && reason.test(why), `${name}: ${verdict}. ${why}`);
  }
});

test("damaged files among thirty are named, and the others are still checked", () => {
  const folder = new Folder();
  const { goal, homework, link: handedOut } = json(folder, "raft/election --homework", 0);
  const run = JSON.stringify({ ...JSON.parse(goal.solution), task: homework });
  const names = Array.from({ length: 30 }, (_, i) => `${i + 10}.json`);
  for (const name of names) folder.write(name, run);
  folder.write("12.json", run.slice(0, 200));
  folder.write("13.json", Buffer.from([0x50, 0x4b, 3, 4, 0, 0, 0, 0]));
  folder.write("14.json", Buffer.from(`\ufeff${run}`, "utf16le"));
  folder.write("task-link.txt", handedOut);
  folder.write("15.json", goal.solution);
  folder.write("16.json", run.replace(/reach [^\\]*/, "reach a leader"));
  folder.write(
    "mail.txt",
    `Hello,\r\nhere it is: <${linkTo(run)}>.\r\n${linkTo(run).slice(0, 200)}\r\n> ${handedOut}\r\n`,
  );

  const { stdout } = folder.run(
    `splitbrain story raft/election --solution ${names.join(" ")} mail.txt task-link.txt gone.json '${linkTo(run)}'`,
    1,
  );
  const others = stdout.split("\n").filter((line) => line !== "" && !/: solved in \d actions?\.$/.test(line));
  const expected = [
    /^12\.json: cannot be read\. This run is empty or cut off/,
    /^13\.json: cannot be read\./,
    /^16\.json: not solved\. .*another task, which has `reach a leader` in place of `reach /,
    /^mail\.txt:3: cannot be read\. This link is damaged/,
    /^task-link\.txt: not solved\. This link has only a story/,
    /^gone\.json: cannot be read\. There is no such file/,
    /^Only the links in mail\.txt are counted/,
    /^Solved: 29 of 35\.$/,
  ];
  assert.equal(others.length, expected.length, stdout);
  for (const [i, line] of others.entries()) assert.match(line, expected[i]);

  // The names in a class sheet do not matter, so its encoding need not be known.
  folder.write("west.csv", Buffer.from(`Zo\xeb;${linkTo(run)}\r\n`, "latin1"));
  folder.write("japan.csv", Buffer.from(`\x93\x8c\x8b\x9e,${linkTo(run)}\r\n\0\0`, "latin1"));
  folder.run("splitbrain story raft/election --solution 10.json 11.json west.csv japan.csv", 0);
});

test("each student in a class sheet gets a line, and one without a solution fails the class", () => {
  const folder = new Folder();
  const { goal, link: handedOut } = json(folder, "raft/election --homework", 0);
  const link = linkTo(goal.solution);
  folder.write("class.csv", `name,link\nAda,${link}\nBob,${handedOut}\nCy,${link}\n`);
  assert.match(
    folder.run("splitbrain story raft/election --solution class.csv", 1).stdout,
    /^class\.csv:2 \(Ada\): solved.*\nclass\.csv:3 \(Bob\): not solved\. This link has only a story.*\n.*\n\nSolved: 2 of 3\.\n$/,
  );

  folder.write("class.tsv", `Ada\t${link}\nBob\t\nCy\tabsent\nDi\t${link.slice(0, -9)}\n`);
  const { solutions } = json(folder, "raft/election --solution class.tsv", 1);
  assert.deepEqual(
    solutions.map(({ label, verdict }) => `${label}: ${verdict}`),
    ["Ada: solved", "Bob: not solved", "Cy, absent: not solved", "Di: not solved"],
  );
});

test("a link is found as mail programs leave it", () => {
  const folder = new Folder();
  const { goal, link: handedOut } = json(folder, "raft/election --homework", 0);
  const link = linkTo(goal.solution);
  const lines = link.match(/.{1,72}/g) ?? [];
  const redirected = (address) => `https://example.com/?url=${encodeURIComponent(address)}&data=1`;
  const mails = {
    "wrapped.txt": `<${lines.join("\r\n")}>\r\nThanks`,
    "quoted.txt": `> ${lines.join("\n> ")}\n> Thanks`,
    "printable.eml": `Content-Transfer-Encoding: quoted-printable\n\n${lines.join("\n").replaceAll("=", "=3D").replaceAll("\n", "=\n")}`,
    "redirected.txt": redirected(redirected(link)),
    "reply.md": `[${link}](${link})\n> Solve ${handedOut}`,
  };
  for (const [name, text] of Object.entries(mails)) folder.write(name, text);
  assert.match(
    folder.run(`splitbrain story raft/election --solution ${Object.keys(mails).join(" ")}`, 0).stdout,
    /Solved: 5 of 5/,
  );
});

test("a saved run that is given as a story or a log is told what it is", () => {
  const folder = new Folder();
  folder.write("run.json", json(folder, "raft/election", 0).goal.solution);
  assert.match(json(folder, "run.json", 1).error, /this is a saved run, not a story/);
  folder.refuses("splitbrain check run.json", 3, /^run\.json is a saved run/);
  folder.refuses("splitbrain story raft/election --solution", 2, /^Which solutions\?/);
});

test("a student's job may have a program, although the task has none", () => {
  const head =
    "title A job\nservers 0\nclients 0\nworkers 2\ngoal Run a job.\nreach the job is done\nallow submit 1\nsolution\ntext a: rain\n";
  const program =
    "export function* map(name, text) { yield [text, 1]; }\nexport const reduce = (key, values) => values.length;";
  const folder = new Folder({
    "task.txt": `${head}submit word-count into 1\nuntil the job is done\n`,
    "student.txt": `${head}submit program into 1 ---\n${program}\n---\nuntil the job is done\n`,
  });
  const run = JSON.parse(json(folder, "student.txt", 0).goal.solution);
  folder.write("program.json", JSON.stringify(run));
  folder.run("splitbrain story task.txt --solution program.json", 0);

  run.acts[0].act.job.inputs = [{ name: "chapter-1", hash: "0123456789abcdef" }];
  folder.write("no-text.json", JSON.stringify(run));
  const [{ verdict, why }] = json(folder, "task.txt --solution no-text.json", 1).solutions;
  assert.ok(verdict === "cannot be read" && why.includes("`chapter-1`"), why);
});

/** The texts that these examples had in release 1.5.0. */
const RELEASED = {
  distinct: `// The shuffle brings duplicates together.
function map(key, line, emit) {
  for (const word of line.split(" "))
    emit(word, null);
}

function reduce(word, _, emit) {
  emit(word, null);
}
`,
  mean: `// A mean of means is wrong, so each value
// is a sum and a count.
function map(key, line, emit) {
  const [place, rain] = line.split(",");
  emit(place, [Number(rain), 1]);
}

function combine(place, parts) {
  return parts.reduce(
    ([a, m], [b, n]) => [a + b, m + n],
  );
}

function reduce(place, parts) {
  const [sum, n] = combine(place, parts);
  return sum / n;
}
`,
  "tf-idf": `// Set this to the number of input files.
const FILES = param("files", 3);

function map(key, line, emit) {
  for (const word of line.split(" "))
    emit(word, fileName());
}

function reduce(word, files, emit) {
  const tf = new Map();
  for (const file of files)
    tf.set(file, (tf.get(file) ?? 0) + 1);
  const idf = Math.log(FILES / tf.size);
  for (const [file, n] of tf)
    emit([word, file], n * idf);
}
`,
};

for (const [name, code] of Object.entries(RELEASED))
  test(`a solution that was made with the earlier text of ${name} keeps its verdict, but no other text counts`, () => {
    const storyWith = (submit) =>
      `title A job\nservers 0\nclients 0\nworkers 2\ntext a: pier,4\ntext b: pier,8\n${submit}\nuntil a worker is busy\n` +
      "goal Crash a worker.\nreach the job is done\nallow crash 1\nwithin 60 s\nsolution\ncrash W1\nuntil the job is done within 60 s\n";
    const folder = new Folder({
      "task.txt": storyWith(`submit ${name} into 1`),
      "released.txt": storyWith(`submit program into 1 ---\n${code}---`),
      "edited.txt": storyWith(`submit program into 1 ---\n${code}// edited\n---`),
    });
    for (const story of ["released", "task", "edited"])
      folder.write(`${story}.json`, json(folder, `${story}.txt`, 0).goal.solution);

    const { solutions } = json(folder, "task.txt --solution released.json task.json edited.json", 1);
    const verdicts = Object.fromEntries(solutions.map(({ name, verdict }) => [name, verdict]));
    assert.deepEqual(verdicts, { "released.json": "solved", "task.json": "solved", "edited.json": "not solved" });
  });

test("a story that orders too much work is given up at its line", () => {
  const folder = new Folder({
    "heavy.txt": "title T\nservers 5\nuntil a leader\nconcurrent C1 1000 puts of 16384 bytes\nwait 600 s\n",
  });
  const { stdout } = folder.run("splitbrain story heavy.txt --explain", 1);
  assert.match(
    stdout,
    /^heavy\.txt: line 5: the story was given up at .* limit of [\d,]+ units of work .*\n\nThe story does not hold\.\n$/,
  );
});

test("a solution without an end is given up, and the others are still checked", () => {
  const task =
    "title S2 takes over\nservers 3\nfire S1 election\nuntil S1 leads\ngoal Let S2 lead.\nreach S2 leads\nallow anything\n";
  const folder = new Folder({ "task.txt": `${task}solution\nfire S2 election\nuntil S2 leads\n` });
  const { goal } = json(folder, "task.txt", 0);
  const run = JSON.parse(goal.solution);
  // Without any latency, the load takes steps for ever, and no time passes.
  const timeless = [
    { do: "quality", latency: [0, 0] },
    ...[0, 1, 2].map((node) => ({ do: "disk", node, latency: [0, 0] })),
    { do: "concurrent", client: 3, requests: 10, writes: 0 },
  ];
  const acts = [run.acts[0], ...timeless.map((act, i) => ({ at: goal.at, after: goal.step + i, act }))];
  folder.write("solved.json", goal.solution);
  folder.write("endless.json", JSON.stringify({ ...run, acts, saved: { at: 60_000_000, step: 1e12 } }));

  assert.match(
    folder.run("splitbrain story task.txt --solution endless.json solved.json", 1).stdout,
    /^endless\.json: given up\. By .* units of work, .*\nsolved\.json: solved in 0 actions\.\n\nSolved: 1 of 2\.\n$/,
  );
});
