// A protocol in the page of an author, and in a program, from the package as a stranger installs it.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { deflateRawSync } from "node:zlib";
import { copyInto, packed } from "./support/packed.mjs";
import { open, served } from "./support/reader.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const { folder, home } = packed();
const write = (name, text) => writeFileSync(join(folder, name), text);
const address = await served(folder);

/** Returns the examples of a manual that are in this language. */
const examples = (file, language) =>
  [...readFileSync(file, "utf8").matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, "gms"))].map(
    ([, text]) => text,
  );

/** Opens a page with this body. */
function visit(name, body, module = "element/element.js") {
  const head = '<meta charset="utf-8"><title>A text</title><link rel="icon" href="data:,">';
  const script = `<script type="module" src="node_modules/splitbrain/${module}"></script>`;
  write(name, `<!doctype html><html lang="en"><head>${head}</head><body>${body}${script}</body></html>`);
  return open(`${address}${name}`);
}

const REGISTER = `const state = disk({ value: 0 });
ask("set", (value, request) => {
  state.value = value;
  answer(request, "ok");
});
show(() => "has " + state.value);
always("nothing is lost", () => !asked.some((one) => one.answered) || everywhere(() => state.value).some(Boolean));
`;
write("register.js", REGISTER);

/** Gives a command, and returns its error; empty if it has none. */
const sendCommand = (cluster, command) =>
  cluster.evaluate(
    (one, command) =>
      one.do(command).then(
        () => "",
        (error) => error.message,
      ),
    command,
  );
const node = (cluster, label) => cluster.getByRole("button", { name: new RegExp(`^${label}`) }).waitFor();
const editor = (cluster) => cluster.getByRole("textbox", { name: /^Program/ });

test("each element of a page keeps its reader's changes over a reload, until the reader restores the program", async () => {
  const element = '<split-brain protocol="register.js" nodes="2" style="height:500px"></split-brain>';
  const { tab, wrong } = await visit("two.html", element + element);
  const [first, second] = await tab.locator("split-brain").all();
  await node(second, "N2, has 0");
  assert.equal(await second.getByRole("button", { name: /^N\d,/ }).count(), 2);
  await editor(second).fill(REGISTER.replace('"has "', '"holds "'));
  await node(second, "N2, holds 0");

  // Meanwhile the author publishes another version.
  write("register.js", REGISTER.replace('"has "', '"keeps "'));
  await tab.reload();
  await node(second, "N2, holds 0");
  await second.getByText("The author has changed this program").waitFor();
  await node(first, "N2, keeps 0");
  await second.getByRole("button", { name: "Dismiss" }).click();
  await second.getByRole("button", { name: "Restore" }).click();
  await node(second, "N2, keeps 0");
  await second.getByText("Your earlier text is set aside.").waitFor();
  const keys = await tab.evaluate(() => Object.keys(localStorage));
  assert.equal(
    keys.find((key) => key.startsWith("splitbrain.protocol/")),
    undefined,
  );
  write("register.js", REGISTER);
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("text asks and crashes the nodes, changes their program, and is told what is wrong with a command", async () => {
  const links = `<a href="#splitbrain:ask-N2-set-7">Ask</a> <button data-splitbrain='change "disk(" to "memory("'>Forget</button>`;
  const { tab, wrong } = await visit("steer.html", `${links}<split-brain protocol="register.js"></split-brain>`);
  const cluster = tab.locator("split-brain");
  await cluster.evaluate((one) =>
    one.addEventListener("violation", ({ detail }) => (document.title = detail.property)),
  );
  await tab.getByRole("link", { name: "Ask" }).click();
  for (const command of ["skip 1 s", "crash N2", "skip 1 s"]) assert.equal(await sendCommand(cluster, command), "");
  await node(cluster, "N2, crashed, has 7");

  // The same request and the same crash happen to the changed program. A second click does not take the change back.
  await tab.getByRole("button", { name: "Forget" }).dblclick();
  assert.equal(await sendCommand(cluster, "skip 600 s"), "");
  await node(cluster, "N2, crashed, has 0");
  await tab.waitForFunction(() => document.title === "nothing is lost");
  assert.match(await editor(cluster).innerText(), /^const state = memory\(/);
  assert.equal(await sendCommand(cluster, "restore"), "");
  await node(cluster, "N2, has 0");
  assert.match(await editor(cluster).innerText(), /^const state = disk\(/);
  assert.deepEqual(wrong, []);

  for (const [command, error] of [
    ["change disk to memory", /^Write this command as in: change "/],
    ["change 'value' to 'x'", /“value” occurs more than once/],
    ["change 'tape' to 'paper'", /“tape” is not in the program/],
    ["show 'tape'", /“tape” is not in the program/],
    ["skip soon", /^Say how much time/],
    ["ask N1 get", /get/],
    ["chnage", /`chnage` is not a command: did you mean `change`/],
    ["change 'disk(' to 'disk(('", /cannot run\. Line 1: /],
  ])
    assert.match(await sendCommand(cluster, command), error);
  await tab.close();
});

test("the manual's program between the tags runs, and an author is told of each error", async () => {
  const example = examples(join(ROOT, "docs/reference/embedding.md"), "html").find((one) =>
    one.includes("splitbrain-protocol"),
  );
  const { tab } = await visit("tags.html", example);
  const cluster = tab.locator("split-brain");
  assert.equal(await sendCommand(cluster, "skip 1 s"), "");
  await node(cluster, "N3, heard 2");
  assert.match(await editor(cluster).innerText(), /^const heard.*\nstart/);
  assert.equal((await cluster.boundingBox()).height, 720);

  const set = (name, value) => cluster.evaluate((one, given) => one.setAttribute(...given), [name, value]);
  write("wrong.js", REGISTER.replace("value = value", "value = = value"));
  for (const [protocol, error] of [
    ["wrong.js", /^“wrong\.js”: This protocol cannot run\. Line 3: /],
    ["none.js", /There is no file “none\.js” here: the site answered 404/],
    ["tags.html", /There is a web page and no protocol at \/tags\.html/],
    [`${await served(folder)}register.js`, /is not on the site of this page/],
    ["pacsos", /`pacsos` is not a file or an example protocol.* `paxos`/],
  ]) {
    await set("protocol", protocol);
    await cluster.getByRole("alert").getByText(error).waitFor();
  }
  await set("protocol", "paxos");
  await cluster.getByRole("button", { name: "Change one thing…" }).waitFor();
  await set("nodes", "5");
  await node(cluster, "N5, promised");
  await set("nodes", "many");
  await cluster.getByRole("alert").getByText("“many” is not a valid number of nodes").waitFor();
  await tab.close();
});

const STORY = `title A value on a disk
protocol given
change '"has "' to '"stores "'

> Nothing is stored.
ask N1 set 4
until client has the answer "ok"
expect N1 state.value is 4
> N1 has stored it.
`;

test("a story tells of the element's protocol, and comes back after the reader has edited that", async () => {
  write("story.txt", STORY);
  const { tab, wrong } = await visit(
    "story.html",
    '<split-brain protocol="register.js" story="story.txt"></split-brain>',
  );
  const cluster = tab.locator("split-brain");
  await cluster.getByText("Nothing is stored.").waitFor();
  await editor(cluster).fill(REGISTER.replace('"has "', '"holds "'));
  await node(cluster, "N1, holds 0");
  assert.equal(await sendCommand(cluster, "beat 2"), "");
  await cluster.getByText("N1 has stored it.").waitFor();
  await node(cluster, "N1, stores 4");

  await tab.reload();
  await cluster.getByText("Nothing is stored.").waitFor();
  await cluster.getByRole("button", { name: "Run mine" }).click();
  await node(cluster, "N1, holds 0");
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("a program in the address of a frame waits for a click, but an example does not", async () => {
  copyInto(folder, "splitbrain");
  const frame = (fragment) => open(`${address}splitbrain/embed.html#${fragment}`);
  const code = (story) => deflateRawSync(story).toString("base64url");
  const changed = "title Changed\nprotocol given\nchange '`promised ' to '`swore '\n\n> Told.\n";
  for (const [fragment, label] of [
    ["protocol=/register.js&nodes=4", "N4, has 0"],
    [`protocol=paxos&story=${code(changed)}`, "N1, swore 0"],
    [`story=${code(changed.replace("given", "paxos"))}`, "N1, swore 0"],
  ]) {
    const { tab, wrong } = await frame(fragment);
    const interpreters = [];
    tab.context().on("request", (request) => request.url().includes("script_bg") && interpreters.push(request));
    const agree = tab.getByRole("button", { name: "Run this code" });
    await agree.click({ trial: true });
    assert.equal(interpreters.length, 0);
    await agree.click();
    await node(tab, label);
    assert.notEqual(interpreters.length, 0);
    assert.deepEqual(wrong, []);
    await tab.close();
  }
  const { tab } = await frame("protocol=paxos");
  await node(tab, "N3, promised");
  const refusal = tab.evaluate(() =>
    document
      .querySelector("split-brain")
      .do(`change "acceptor = disk" to "acceptor = (0, disk)"`)
      .catch((error) => error.message),
  );
  assert.match(await refusal, /asks before it runs code/);
  await editor(tab).waitFor();
  await tab.close();
});

test("the module that holds all its files runs a protocol too", async () => {
  const { tab, wrong } = await visit("widget.html", '<split-brain protocol="paxos"></split-brain>', "widget/widget.js");
  await node(tab, "N3, promised");
  await editor(tab).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("the README's protocol prints what the README says", () => {
  const readme = join(home, "README.md");
  write("example.mjs", examples(readme, "js")[1]);
  const printed = execFileSync(process.execPath, ["example.mjs"], { cwd: folder, encoding: "utf8" });
  assert.equal(printed, examples(readme, "text")[1]);
});

test("an editor finds the protocol API, and the one error in its use", () => {
  write("typed.js", `/// <reference types="splitbrain/protocol" />\n${REGISTER}after("soon", "retry");\n`);
  const options = "--noEmit --allowJs --checkJs --module nodenext typed.js".split(" ");
  const { stdout } = spawnSync(join(ROOT, "node_modules/.bin/tsc"), options, { cwd: folder, encoding: "utf8" });
  assert.match(stdout, /^typed\.js\(9,7\): error TS2345: .*\n$/);
});

test("the later names of the API have types, and clash with none of an earlier protocol", () => {
  const errors = (types, code) => {
    write("later.js", `/// <reference types="${types}" />\n${code}\n`);
    const options = "--noEmit --allowJs --checkJs --module preserve later.js".split(" ");
    return spawnSync(join(ROOT, "node_modules/.bin/tsc"), options, { cwd: folder, encoding: "utf8" }).stdout;
  };
  assert.equal(errors("splitbrain/protocol", "const role = 1, isUp = 2; function cluster() {}"), "");
  const code = 'cluster({ a: ["A"] }); start(() => note(role), { at: "a" });\nassume({ links: "lifo" });';
  assert.match(errors("splitbrain/protocol/all", code), /^later\.js\(3,/);
});

test("a protocol takes its size from cluster(…), also in a story and against the attribute", async () => {
  write("named.js", `cluster(["Lock", "Store", "Alice", "Bob"]);\n${REGISTER}`);
  write("named.txt", "title Bob counts\nprotocol given\n\nask Bob set 5\nwait 1 s\n> Bob has five.\n");
  for (const [attributes, label] of [
    ['nodes="2"', "Bob, has 0"],
    ['story="named.txt"', "Bob, has 5"],
  ]) {
    const { tab, wrong } = await visit("named.html", `<split-brain protocol="named.js" ${attributes}></split-brain>`);
    await node(tab, label);
    await editor(tab).fill(`cluster(["Carol"]);\n${REGISTER}`);
    await node(tab, "Carol, has 0");
    assert.deepEqual(wrong, []);
    await tab.close();
  }
});
