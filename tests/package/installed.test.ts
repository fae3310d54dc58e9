// What a user has after `npm install` in an empty folder: from the tarball, or with PROOFS=1 from the last commit of
// the repository.

import { spawn, spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { serve } from "../../tools/serve.mjs";
import { installed, packed } from "../embedding/support/packed.mjs";
import { launchChromium } from "../support/browser.mjs";
import { SHORT_RUN } from "../support/command.mjs";
import { count } from "../support/count.mjs";
import { CHECK_SCRIPT, COPIED_MODULE, checkDrawing, SCRIPT } from "./drawing.mjs";
import { FROM_GIT } from "./manual.js";

const ROOT = join(import.meta.dirname, "../..");
const { folder, home } = process.env.PROOFS ? installed(FROM_GIT) : packed();
const COMMAND = join(folder, "node_modules/.bin/splitbrain");

// This browser finds no host by its name, and so has no network beyond this machine.
const args = ["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.*"];
const browser = await launchChromium({ args });
afterAll(() => browser.close());

const read = (...path: string[]) => readFileSync(join(...path), "utf8");
const write = (name: string, contents: string | Uint8Array) => writeFileSync(join(folder, name), contents);
const run = (program: string, ...words: string[]) => spawnSync(program, words, { cwd: folder, encoding: "utf8" });
const blocks = (text: string, language: string) =>
  [...text.matchAll(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "gs"))].map(([, code = ""]) => code);

function splitbrain(...words: string[]) {
  count("command");
  return run(process.execPath, SHORT_RUN, COMMAND, ...words);
}

function compile(...words: string[]): void {
  const options =
    "--strict --skipLibCheck false --target es2022 --module esnext --moduleResolution bundler --lib es2023,dom";
  const compiled = run(join(ROOT, "node_modules/.bin/tsc"), ...options.split(" "), ...words);
  expect(compiled).toMatchObject({ status: 0, stdout: "" });
}

/** Starts a command that goes on until it is stopped. */
function start(...words: string[]) {
  count("command");
  const child = spawn(COMMAND, words, { cwd: folder });
  onTestFinished(() => void child.kill());
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text) => {
      output += text;
    });
  const says = async (what: RegExp) => {
    await expect.poll(() => output).toMatch(what);
    return what.exec(output)?.[0] ?? "";
  };
  return { child, says };
}

async function open(address: string) {
  count("visit");
  const page = await browser.newPage();
  page.setDefaultTimeout(90_000);
  onTestFinished(() => page.close());
  await page.goto(address);
  return page;
}

const LEADER = { name: /^S\d, leader/ };
const [EXAMPLE = ""] = blocks(read(home, "README.md"), "js");
const [, STORY = "", COUNT_STORY = ""] = blocks(read(ROOT, "docs/reference/scenarios.md"), "text");

test("npx finds the command, which knows its version and has help for each of its commands", () => {
  const { version } = JSON.parse(read(ROOT, "web/pkg/package.json"));
  expect(run("npx", "--offline", "--", "splitbrain", "--version").stdout).toBe(`${version}\n`);
  const overview = splitbrain().stdout;
  for (const name of ["play", "test", "file", "check", "search", "story"]) {
    expect(overview).toContain(`splitbrain ${name}`);
    expect(splitbrain(name, "--help").stdout).toContain(`Usage: splitbrain ${name}`);
  }
});

test("no name in the package, its element or its site begins with _ or a dot, which Jekyll would leave out", () => {
  const paths = readdirSync(home, { recursive: true, encoding: "utf8" });
  expect(paths).toEqual(expect.arrayContaining(["element/element.js", "page/splitbrain.js"]));
  expect(paths.filter((path) => /(^|\/)[_.]/.test(path))).toEqual([]);
});

test("the package has no large file twice", () => {
  const files = readdirSync(home, { recursive: true, encoding: "utf8" });
  const large = files.filter((path) => statSync(join(home, path)).size > 500_000);
  const hashes = large.map((path) => hash("sha256", readFileSync(join(home, path))));

  expect(large).toEqual(expect.arrayContaining(["splitbrain_bg.wasm", "labs_bg.wasm", "script_bg.wasm"]));
  expect(large.filter((_, index) => hashes.indexOf(hashes[index] ?? "") !== index)).toEqual([]);
});

test("the package lacks the types of our own page and command", () => {
  expect(readdirSync(join(ROOT, "web/pkg"))).toContain("internal");
  expect(readdirSync(home)).not.toContain("internal");
});

test("a run of `simulate` and a model of the interpreter fit the calls of the other modules", () => {
  outputOf(`
    import { History, JobReader } from "splitbrain/extras";
    import { Model } from "splitbrain/script";
    import { simulate } from "splitbrain/simulation";
    const run = await simulate();
    new JobReader().flow(run);
    const model = new Model("const initial = 0; const step = (state) => [true, state];");
    const events = '{"process":0,"type":"invoke","f":"add"}\\n{"process":0,"type":"ok","f":"add"}';
    History.open(new TextEncoder().encode(events), {}, model).judge(1_000, () => {});`);
});

test("play shows a leader without a network, and opens the link of a story", async () => {
  const address = await start("play", "--port", "0").says(/http:\/\/127\.0\.0\.1:\d+\//);
  const page = await open(address);
  await page.getByRole("button", LEADER).waitFor();
  expect((await fetch(`${address}offline.js`)).status).toBe(204);
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);

  write("story.txt", STORY);
  const link = splitbrain("story", "story.txt", "--base", address).stdout.trim().split("\n").at(-1) ?? "";
  await (await open(link)).getByRole("region", { name: "Story" }).getByText("Who can still elect a leader?").waitFor();
});

test("play listens at another address only when asked to", async () => {
  const usual = await start("play", "--port", "0").says(/http:\S+/);
  await expect(fetch(usual.replace("127.0.0.1", "127.0.0.2"))).rejects.toThrow();
  const asked = await start("play", "--port", "0", "--host", "127.0.0.2").says(/http:\/\/127\.0\.0\.2\S+/);
  expect((await fetch(asked)).ok).toBe(true);
});

test("story prints the beats and the question, however the file was saved, and says whether it holds", () => {
  write("story.txt", STORY);
  const { status, stdout } = splitbrain("story", "story.txt");
  expect(status).toBe(0);
  expect(stdout).toMatch(/ s {2}S\d led, and has just crashed.*✗ No.*✓ Yes.*Task.*\n#story=[\w-]+\n$/s);
  for (const encoding of ["utf8", "utf16le"] as const) {
    write("windows.txt", Buffer.from(`\ufeff${STORY.replaceAll("\n", "\r\n")}`, encoding));
    expect(splitbrain("story", "windows.txt").stdout).toBe(stdout);
  }
  write("wrong.txt", "title Too soon\nexpect a leader\n");
  expect(splitbrain("story", "wrong.txt")).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^wrong.txt: line 2/m),
  });
  expect(splitbrain("story", "missing.txt")).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/no such file/),
  });
});

test("story runs a protocol, and --protocol puts another program in its place", () => {
  write("count.txt", COUNT_STORY);
  expect(splitbrain("story", "count.txt").stdout).toMatch(/N1 has counted to five.*The story holds/s);
  write("fixed.js", COUNT_STORY.split("---\n")[1]?.replace("memory(", "disk(") ?? "");
  expect(splitbrain("story", "count.txt", "--protocol", "fixed.js")).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^count.txt: line 14: this is not true.*N1 state.count is 5/m),
  });
});

test("story runs a job in Python", () => {
  const mapper = "import sys\nfor line in sys.stdin:\n    print(line.upper())";
  write(
    "python.txt",
    `title Python\nworkers 2\ntext a: b\nsubmit program into 1 ---\n${mapper}\n---\nuntil the job is done\n`,
  );
  expect(splitbrain("story", "python.txt").stdout).toContain("The story holds.");
});

test("story --watch runs it again when an editor replaces the file", async () => {
  write("draft.txt", "title Too soon\nexpect a leader\n");
  const { says } = start("story", "draft.txt", "--watch");
  await says(/does not hold/);
  write("draft.new", STORY);
  renameSync(join(folder, "draft.new"), join(folder, "draft.txt"));
  await says(/The story holds/);
});

test("search finds a bug, with a link that the page opens and a test that passes after the fix", async () => {
  const address = await start("play", "--port", "0").says(/http:\/\/127\.0\.0\.1:\d+\//);
  write("register.js", read(ROOT, "tests/cli/inputs/register.js"));
  const { status, stdout } = splitbrain("search", "register.js", "--json", "--base", address);
  expect(status).toBe(1);
  const { link, test: saved } = JSON.parse(stdout).searches[0].counterexample;
  const page = await open(link);
  await page.getByRole("button", { name: "Run this code" }).click();
  await page.getByRole("button", { name: /^N\d, crashed/ }).waitFor();
  const regression = () => splitbrain("story", saved.file, "--protocol", "register.js").status;
  expect(regression()).toBe(1);
  write("register.js", read(folder, "register.js").replace("memory(", "disk("));
  expect(regression()).toBe(0);
});

const event = (process: number, type: string, f: string, value: unknown) =>
  `{:process ${process} :type :${type} :f :${f} :value ${value}}\n`;
const done = (f: string, value: number) => event(0, "invoke", f, value) + event(0, "ok", f, value);

test("check has an exit code for each verdict", () => {
  write("good.edn", done("write", 1) + done("read", 1));
  write("stale.edn", done("write", 1) + done("write", 2) + done("read", 1));
  write("empty.edn", "");
  write("zero.edn", done("read", 0));
  write("sum.js", 'const initial = 0, step = (n, o) => (o.f === "read" ? [o.output === n, n] : [true, n + o.input]);');
  write("endless.js", "const initial = 0;\nfunction step() { for (;;); }");
  for (const [words, code, output] of [
    ["empty.edn", 3, /history is empty/],
    ["zero.edn", 2, /^undecided.*linearizable if the register began with 0.*\n.*add --initial='0'/],
    ["zero.edn --initial 0", 0, /^linearizable/],
    ["good.edn --model sum.js", 0, /^linearizable/],
    ["stale.edn --model sum.js", 1, /nothing explains line 6/],
    ["good.edn --model sum.js --memory 0", 2, /give more with --memory/],
    ["good.edn --model endless.js", 3, /your model.*ran for too long.*write 1/],
    ["good.edn --porcupine drawn.json", 0, /^linearizable \(operations: 2,/],
    ["stale.edn", 1, /nothing explains line 6: process 0: read → 1/],
    ["good.edn --steps 0", 2, /^undecided/],
    ["good.edn --model queue", 3, /^good.edn: line 1.*:enqueue/],
    ["good.edn --model tree", 3, /no model `tree`/],
    ["--steps 1", 3, /Which history/],
  ] as const) {
    const { status, stdout, stderr } = splitbrain("check", ...words.split(" "));
    expect([status, stdout + stderr]).toEqual([code, expect.stringMatching(output)]);
  }
  expect(read(folder, "drawn.json")).toContain("PartialLinearizations");
});

test("check tells its progress into a pipe, and how far it came when it is stopped", async () => {
  // Sixty calls that overlap can stand in too many orders, none of which explains the last read.
  const all = (type: string) =>
    Array.from({ length: 60 }, (_, i) => event(i + 1, type, "cas", `[${i % 3} ${(i + 1) % 3}]`)).join("");
  write("hard.edn", done("write", 0) + all("invoke") + all("ok") + done("read", 1));
  const { child, says } = start("check", "hard.edn", "--steps", "100000000000");
  await says(/[\d,]+ steps, 0 of 1 key/);
  child.kill("SIGTERM");
  expect(await once(child, "close")).toEqual([143, null]);
  await says(/undecided: interrupted \([\d,]+ steps/);
});

test("the README's example prints what the README says, and the licences are there", () => {
  write("example.mjs", EXAMPLE);
  expect(run(process.execPath, "example.mjs").stdout).toBe(blocks(read(home, "README.md"), "text")[0]);
  for (const licence of ["LICENSE-APACHE", "LICENSE-MIT"]) expect(read(home, licence)).toMatch(/\S/);
  expect(read(home, "THIRD-PARTY-NOTICES.txt")).toBe(read(home, "page/THIRD-PARTY-NOTICES.txt"));
});

test("the examples of the manuals are strict TypeScript, also for a compiler that checks the package's types", () => {
  const examples = blocks(read(ROOT, "docs/reference/embedding.md"), "js");
  expect(examples).toHaveLength(2);
  write("examples.ts", examples.join("").replaceAll(/(querySelector\(.*?\))/g, "$1!"));
  write("library.ts", EXAMPLE + ["labs", "script", "widget"].map((name) => `import "splitbrain/${name}";\n`).join(""));
  compile("--noEmit", "examples.ts", "library.ts");
});

const GUIDE = read(ROOT, "docs/reference/library.md");
const [
  KEY_VALUE_TEST = "",
  MEMBERS = "",
  RULE = "",
  FIGURE = "",
  JOB = "",
  PYTHON_JOB = "",
  EXPLANATION = "",
  FLOW = "",
  REGIONS = "",
] = blocks(GUIDE, "ts");

/** Compiles and runs a program for Node, and returns what it prints. */
function outputOf(program: string): string {
  write("program.mts", program);
  compile("--types", "node", "--typeRoots", join(ROOT, "node_modules/@types"), "program.mts");
  const result = run(process.execPath, SHORT_RUN, "program.mjs");
  expect(result).toMatchObject({ status: 0, stderr: "" });
  return result.stdout;
}

test("the guide's cluster in three regions survives the loss of one", () => {
  expect(REGIONS).toContain("three-regions");
  expect(outputOf(REGIONS)).toBe("");
});

test("the guide's key/value test passes in ten lines, and its job prints what the guide says", () => {
  expect(KEY_VALUE_TEST.trim().split("\n").length).toBeLessThanOrEqual(10);
  expect(outputOf(KEY_VALUE_TEST)).toBe("");
  expect(outputOf(JOB)).toBe(blocks(GUIDE, "text")[0]);
});

test("the guide's frame is part of a real one", () => {
  const frame = outputOf(`
    import { simulate } from "splitbrain/simulation";
    const run = await simulate({ servers: 3, clients: 1, workers: 0 });
    run.call({ do: "put", client: "C1", key: "x", value: "1" });
    run.do("cut S1 -> S2");
    const frame = run.frame();
    console.log(JSON.stringify({ ...frame, nodes: frame.nodes.filter(({ id }) => id === frame.leader) }));`);
  expect(JSON.parse(frame)).toMatchObject(JSON.parse(blocks(GUIDE, "json")[0] ?? ""));
});

test("the guide's programs change the members and switch off a rule", () => {
  expect(MEMBERS).toContain("add S4");
  expect(outputOf(MEMBERS)).toBe("");
  expect(RULE).toContain("duplicate-detection off");
  expect(outputOf(RULE)).toBe("");
});

test("the guide's program finds out why a vote was refused", () => {
  expect(EXPLANATION).toContain("run.explain(");
  expect(outputOf(EXPLANATION)).toBe("");
});

test("the guide's job in Python prints what the guide says, and the package has Python once", () => {
  expect(outputOf(PYTHON_JOB)).toBe(blocks(GUIDE, "text")[1]);
  expect(readdirSync(home, { recursive: true }).filter((file) => file.includes("pyodide"))).toHaveLength(1);
});

test("the guide's table has every fault, in a form that compiles and runs", () => {
  const faults = [...GUIDE.matchAll(/^\| `(\{ do: (".*?").*?)` \|/gm)];
  outputOf(`
    import type { Fault } from "splitbrain";
    import { simulate } from "splitbrain/simulation";
    const listed: Record<Fault["do"], true> = { ${faults.map(([, , name]) => `${name}: true`)} };
    const run = await simulate();
    const { id } = run.until(({ flights }) => flights.length > 0).flights[0];
    ${faults.map(([, fault]) => `run.act(${fault}); run.runFor(0);`).join("\n")}`);
});

test("the guide's tutorial page fits the types, labels RPCs, follows a put and crashes a server", async () => {
  write("drawing.mjs", SCRIPT);
  compile(...CHECK_SCRIPT, "drawing.mjs");
  expect(splitbrain("copy", "splitbrain").status).toBe(0);
  await checkDrawing(folder, COPIED_MODULE, open);
});

test("the guide's flow of a job has the attempt of a crashed worker, and the sizes of the shuffle", () => {
  const stdout = outputOf(FLOW);
  expect(stdout).toMatch(/^map (\d) W\d \d+ \d+ crashed\nmap \1 W\d \d+ \d+ committed$/m);
  expect(stdout).toMatch(/^done( \d+){4}$/m);
});

test("the element and the guide's figures work in a plain page, and it can be imported without a page", async () => {
  outputOf(FIGURE);
  const figures = read(folder, "index.html").replace(
    "splitbrain/splitbrain.js",
    "node_modules/splitbrain/element/element.js",
  );
  write("index.html", `${figures}<split-brain></split-brain>`);
  const site = await serve(folder, 0);
  onTestFinished(site.close);
  const page = await open(site.address);
  const elements = page.locator("split-brain");
  await elements.nth(0).locator("figcaption").getByText("The other two are still a majority.").waitFor();
  await elements
    .nth(1)
    .locator("figcaption")
    .getByText(/term 2/)
    .waitFor();
  await elements.nth(2).scrollIntoViewIfNeeded();
  await elements.nth(2).getByRole("button", LEADER).waitFor();
  write("render.mjs", 'import { SplitBrain, steer } from "splitbrain/element"; steer(SplitBrain);');
  expect(run(process.execPath, "render.mjs").status).toBe(0);
});
