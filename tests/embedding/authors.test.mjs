// What the element promises to the author of a page: it keeps to its room, follows text wherever that stands, and tells
// stories of the author's own.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { inProofs } from "../support/proofs.mjs";
import { EDITOR, typeIntoEditor } from "./support/editor.mjs";
import { packed } from "./support/packed.mjs";
import { open, STORY, served } from "./support/reader.mjs";

const { folder, home } = packed();
const place = join(folder, "site");
mkdirSync(place);
renameSync(home, join(place, "splitbrain"));
const write = (name, text) => writeFileSync(join(place, name), text);

const SCRIPT = '<script type="module" src="./splitbrain/element/element.js"></script>';
const page = (body, head = "") =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>A text</title>` +
  `<link rel="icon" href="data:,">${head}</head><body>${body}${SCRIPT}</body></html>`;

const address = await served(place);

/** Opens a page with this body. */
async function visit(name, body, head) {
  write(name, page(body, head));
  return open(`${address}${name}`);
}

const leader = (cluster) => cluster.getByRole("button", { name: /^S\d, leader/ }).first();
const atStop = (cluster, number) =>
  cluster.locator(`progress[title^="Stop ${number} of"]`).waitFor({ state: "attached" });
const box = (one) => one.evaluate((element) => element.getBoundingClientRect().toJSON());

/** Fails if a box reaches out of another, but for a pixel. */
function isInside(inner, outer, what) {
  const isIn =
    inner.left > outer.left - 1 &&
    inner.top > outer.top - 1 &&
    inner.right < outer.right + 1 &&
    inner.bottom < outer.bottom + 1;
  assert.ok(isIn, `${what}: ${JSON.stringify(inner)} in ${JSON.stringify(outer)}`);
}

test("a cluster fills its column, and what is opened in it stays inside, in a transformed slide too", async () => {
  const scaled = ";transform:scale(1.2);transform-origin:0 0;margin-bottom:200px";
  const column = (width) =>
    `<div style="width:${width}px${width === 500 ? scaled : ""}"><split-brain controls="break timeline"></split-brain></div>`;
  const { tab, wrong } = await visit("columns.html", [380, 500, ...inProofs(620), 800].map(column).join(""));
  for (const cluster of await tab.locator("split-brain").all()) {
    await cluster.scrollIntoViewIfNeeded();
    await leader(cluster).waitFor();
    const around = await box(cluster);
    // Nothing is left blank between the stage and the controls below it.
    const [stage, faults, controls] = await Promise.all(
      ["sb-stage", "sb-fault-bar", "[part=controls]"].map((part) => box(cluster.locator(part).first())),
    );
    assert.ok(
      faults.top - stage.bottom < 4 && controls.top - faults.bottom < 4,
      "the stage ends where the rest begins",
    );
    assert.ok(around.bottom - controls.bottom < 4, "the rest ends where the element ends");
    assert.ok(stage.height > 150, `the stage is ${stage.height} pixels high`);

    await leader(cluster).click();
    const inspector = cluster.locator("sb-inspector");
    await cluster.getByRole("group", { name: /^Actions for S/ }).waitFor();
    const part = await box(cluster.locator(".side"));
    assert.ok(
      part.left > around.left - 1 && part.right < around.right + 1,
      "the inspector is as wide as the element at most",
    );
    assert.equal(await inspector.evaluate((one) => getComputedStyle(one).position), "static");
    await inspector.getByRole("button", { name: "Close the inspector" }).click();

    await cluster.getByRole("button", { name: /^More faults/ }).click();
    // The clicks may have scrolled the page, so the element is measured again.
    isInside(await box(cluster.getByRole("menu")), await box(cluster), "the menu");
    await tab.keyboard.press("Escape");
  }
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("the timeline of a cluster as high as the manual's has a row for each server", async () => {
  const style = "<style>body { max-width: 800px } split-brain { height: 80vh }</style>";
  const { tab } = await visit(
    "timeline.html",
    `<split-brain story="raft/election" controls="timeline"></split-brain>`,
    style,
  );
  const cluster = tab.locator("split-brain");
  await cluster.locator("sb-timeline").evaluate((timeline) => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    window.rows = {};
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
      if (/^S\d$/.test(text) && timeline.shadowRoot.contains(this.canvas)) window.rows[text] = y;
      fillText.call(this, text, x, y);
    };
  });
  await cluster.evaluate((one) => one.do("beat 4"));
  await tab.waitForFunction(() => Object.keys(window.rows).length === 5);
  const rows = await tab.evaluate(() => Object.values(window.rows).sort((a, b) => a - b));
  // The name of a server takes 11 pixels.
  assert.ok(rows[4] - rows[0] >= 4 * 11, `rows at ${rows}`);
  isInside(await box(cluster.locator("sb-timeline")), await box(cluster), "the timeline");
  await tab.close();
});

test("text steers a cluster in a shadow root, also one that comes later", async () => {
  const body = `<section><p>Go to <a href="#splitbrain:beat-3">its third beat</a>.</p><div id="host"></div></section>
    <script type="module">
      const root = document.querySelector("#host").attachShadow({ mode: "open" });
      root.innerHTML = '<split-brain story="${STORY}"></split-brain><p><button data-splitbrain="beat 2">from inside</button></p>';
    </script>`;
  const { tab, wrong } = await visit("shadow.html", body);
  await tab.getByRole("link", { name: "third beat" }).click();
  await atStop(tab, 3);
  await tab.getByRole("button", { name: "from inside" }).click();
  await atStop(tab, 2);
  await tab.evaluate((story) => {
    const section = document.createElement("section");
    section.innerHTML = `<p data-splitbrain="beat 4">Later text.</p><split-brain id="late" story="${story}"></split-brain>`;
    document.body.prepend(section);
  }, STORY);
  await atStop(tab.locator("#late"), 4);
  assert.deepEqual(wrong, []);
  await tab.close();
});

const OWN = `title A crashed leader is replaced
servers 3

until a leader
> Somebody leads.
crash leader
until a leader within 5 s
> Another one leads.
`;

test("a story of an author's own is a file, stands between the tags, or comes as a code or a text", async () => {
  write("lost-leader.txt", OWN);
  const inline = `<script type="text/splitbrain-story">\n${OWN.replace("Somebody", "A server")}</script> Three servers elect one.`;
  const { tab, wrong } = await visit(
    "own.html",
    `<split-brain id="file" story="lost-leader.txt"></split-brain><div style="height:3000px"></div><split-brain id="tags">${inline}</split-brain>`,
  );
  await tab.locator("#file").getByText("Somebody leads.").waitFor();
  assert.equal(await tab.locator("#tags").innerText(), "Three servers elect one.");
  await tab.locator("#tags").scrollIntoViewIfNeeded();
  await tab.locator("#tags").getByText("A server leads.").waitFor();

  // An author changes the file and reloads the page.
  write("lost-leader.txt", OWN.replace("Somebody", "One of three"));
  await tab.reload();
  const cluster = tab.locator("#file");
  await cluster.scrollIntoViewIfNeeded();
  await cluster.getByText("One of three leads.").waitFor();

  const sendCommand = (command) =>
    cluster.evaluate(
      (one, command) =>
        one.do(command).then(
          () => "",
          (error) => error.message,
        ),
      command,
    );
  const code = deflateRawSync(OWN.replace("Somebody", "Whoever was first")).toString("base64url");
  for (const link of [`story=${code}`, `#story=${code}`]) {
    await sendCommand("open raft/figure-7");
    assert.equal(await sendCommand(`open ${link}`), "");
    await cluster.getByText("Whoever was first leads.").waitFor();
  }
  assert.equal(await sendCommand(`open ${OWN}`), "");
  await cluster.getByText("Somebody leads.").waitFor();
  assert.deepEqual(wrong, []);

  // What is wrong is said with the file, the line and the reason.
  write("wrong.txt", OWN.replace("crash leader", "crush leader"));
  assert.match(
    await sendCommand("open wrong.txt"),
    /^wrong\.txt, line 6: `crush` is not a valid first word: did you mean `crash`/,
  );
  assert.match(await sendCommand("open none.txt"), /There is no file “none\.txt” here: the site answered 404/);
  assert.match(await sendCommand("open own.html"), /There is a web page and no story at \/own\.html/);
  assert.match(await sendCommand("open https://example.org/a.txt"), /is not on the site of this page/);
  assert.match(await sendCommand("baet 3"), /`baet` is not a command: did you mean `beat`\?/);
  assert.match(await sendCommand("crsh leader"), /did you mean `crash`\?/);
  assert.match(await sendCommand("picture rign"), /did you mean `ring`\?/);
  for (const name of ["raft/electon", "election"])
    assert.match(await sendCommand(`open ${name}`), /is not a story: did you mean .*`raft\/election`/);
  await tab.close();
});

test("the panel History shows the history of this run, and nothing of files", async () => {
  const { tab, wrong } = await visit("history.html", `<split-brain panel="history"></split-brain>`);
  const cluster = tab.locator("split-brain");
  await leader(cluster).waitFor();
  await cluster.getByText("No client has sent a request yet").waitFor();
  await cluster.evaluate((one) => one.do("put C1 x 1"));
  await cluster.getByText("Linearizable.").waitFor();
  await cluster.getByRole("button", { name: "As a table" }).or(cluster.getByText("As a table")).first().click();
  await cluster
    .getByRole("cell", { name: /write 1|put x 1/ })
    .first()
    .waitFor();
  assert.equal(await cluster.getByText(/Open a file|64 MiB/).count(), 0);
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("the panel Key/value shows the stores", async () => {
  const { tab, wrong } = await visit("stores.html", `<split-brain panel="kv"></split-brain>`);
  const cluster = tab.locator("split-brain");
  await cluster.evaluate((one) => one.do("put C1 colour red"));
  await cluster
    .locator("sb-service")
    .getByText(/^colour: red/)
    .first()
    .waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("the panel MapReduce shows the data flow, and text runs a job and follows a key", async () => {
  const body = `<split-brain panel="mapreduce" controls="timeline" style="height: 640px"></split-brain>`;
  const { tab, wrong } = await visit("job.html", body);
  const cluster = tab.locator("split-brain");
  const sendCommand = (command) => cluster.evaluate((one, command) => one.do(command), command);
  await assert.rejects(
    sendCommand("run word-cuont"),
    /`word-cuont` is not an example program: did you mean `word-count`/,
  );
  for (const command of ["run word-count", "pause", "skip 5 s", "follow whale"]) await sendCommand(command);
  await cluster.locator("sb-data-flow").getByText("mr-out-0").waitFor();
  await cluster.locator("sb-follow-key").getByText("whale 4").first().waitFor();
  await cluster.getByRole("option", { name: /^W\d: map \d, .* committed/ }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("the whole laboratory leaves the address, the history and the title to the page around it", async () => {
  const style = "<style>split-brain::part(controls) { background: rgb(4, 5, 6); }</style>";
  const { tab, wrong } = await visit("all.html", `<split-brain controls="all" story="${STORY}"></split-brain>`, style);
  const windowState = () => tab.evaluate(() => [location.href, history.length, document.title]);
  await tab.getByRole("region", { name: "Story" }).waitFor();
  const before = await windowState();
  await tab.getByRole("link", { name: "MapReduce" }).click();
  await tab.getByRole("button", { name: /^W1, / }).waitFor();
  const controls = tab.getByRole("group", { name: "Controls" });
  assert.equal(await controls.evaluate((one) => getComputedStyle(one).backgroundColor), "rgb(4, 5, 6)");
  assert.deepEqual(await windowState(), [`${address}all.html`, before[1], "A text"]);
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("a page that is written from right to left does not turn the cluster round, but told text follows its own language", async () => {
  const story = OWN.replace("Somebody leads.", "خادم واحد يقود.");
  const body = `<div dir="rtl"><split-brain controls="timeline"><script type="text/splitbrain-story">${story}</script></split-brain></div>`;
  const { tab } = await visit("right.html", body);
  const cluster = tab.locator("split-brain");
  const paragraph = cluster.getByText("خادم واحد يقود.");
  await paragraph.waitFor();
  assert.equal(
    await cluster.getByRole("slider", { name: "Time" }).evaluate((one) => getComputedStyle(one).direction),
    "ltr",
  );
  assert.equal(await paragraph.evaluate((one) => getComputedStyle(one).unicodeBidi), "plaintext");
  await tab.close();
});

test("on slides, text takes effect when it is shown, and the arrow keys go on turning them after a click", async () => {
  const reveal = dirname(createRequire(import.meta.url).resolve("reveal.js"));
  cpSync(reveal, join(place, "reveal"), { recursive: true });
  const slides = `<div class="reveal"><div class="slides">
    <section><h2>First</h2></section>
    <section><split-brain story="${STORY}"></split-brain>
      <p class="fragment" data-splitbrain="beat 2">Second beat.</p><p class="fragment" data-splitbrain="beat 4">Fourth beat.</p></section>
    <section><h2>Last</h2></section></div></div>
    <script type="module">
      import Reveal from "./reveal/reveal.mjs";
      await Reveal.initialize({ transition: "none" });
    </script>`;
  const { tab, wrong } = await visit("slides.html", slides, '<link rel="stylesheet" href="./reveal/reveal.css">');
  const cluster = tab.locator("split-brain");
  await tab.locator(".reveal.ready").waitFor();
  await tab.keyboard.press("ArrowRight");
  await atStop(cluster, 1);
  await tab.keyboard.press("ArrowRight");
  await atStop(cluster, 2);
  // The lecturer uses the cluster and goes on.
  await cluster.getByRole("button", { name: /^S1, / }).click();
  await tab.keyboard.press("ArrowRight");
  await atStop(cluster, 4);
  await tab.keyboard.press("ArrowLeft");
  await atStop(cluster, 2);
  await tab.keyboard.press("ArrowRight");
  await tab.keyboard.press("ArrowRight");
  await tab.getByRole("heading", { name: "Last" }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

/** Waits until nothing scrolls or clips any part of these elements out of the window or out of a box around them. */
async function areInSight(tab, locator) {
  await locator.first().waitFor();
  await locator.evaluateAll((all) => {
    const hidden = new Set(all);
    window.hiddenParts = hidden;
    const onChange = (entries) => {
      for (const { target, intersectionRatio } of entries) hidden[intersectionRatio < 0.98 ? "add" : "delete"](target);
    };
    const observer = new IntersectionObserver(onChange, { threshold: 0.98 });
    for (const one of all) observer.observe(one);
  });
  await tab.waitForFunction(() => window.hiddenParts.size === 0);
}

test("in a column of 650 px a question and its buttons are in sight, and the names of a job's nodes fit their boxes", async () => {
  const { tab, wrong } = await visit(
    "narrow.html",
    `<div style="width:650px"><split-brain story="raft/election" controls="step crash" panel="logs"></split-brain>
      <split-brain story="mapreduce/one-word" controls="step timeline"></split-brain></div>`,
  );
  const [raft, job] = await tab.locator("split-brain").all();
  const question = (cluster) => cluster.getByRole("region", { name: "Story" }).locator("h3, label, button.primary");
  await areInSight(tab, question(raft));
  await raft.getByRole("button", { name: "Skip", exact: true }).click();
  await areInSight(tab, raft.getByRole("region", { name: "Story" }).locator("button.primary:enabled"));

  await job.evaluate((one) => one.scrollIntoView());
  for (const name of [/coordinator/, /^Storage/]) {
    const node = job.getByRole("button", { name }).first();
    // The box of a range includes text that overflows or is clipped.
    const text = await node.evaluate((one) => {
      const range = new Range();
      range.selectNodeContents(one);
      return range.getBoundingClientRect().toJSON();
    });
    isInside(text, await box(node), `${name}`);
  }
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("the diagram is a picture that the text can change, and the wheel over it scrolls the page", async () => {
  const { tab, wrong } = await visit(
    "diagram.html",
    `<a href="#splitbrain:picture-ring">ring</a><split-brain story="${STORY}" picture="diagram"></split-brain><p style="height:200vh"></p>`,
  );
  const cluster = tab.locator("split-brain");
  const diagram = cluster.getByLabel("Space-time diagram");
  await areInSight(tab, diagram);
  await diagram.hover();
  await tab.mouse.wheel(0, 50);
  await tab.waitForFunction(() => scrollY > 0);
  await tab.getByRole("link", { name: "ring" }).click();
  await diagram.waitFor({ state: "detached" });
  await cluster.evaluate((one) => one.setAttribute("picture", "pie"));
  await cluster.getByText("`pie` is not a picture").waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("an absolute link steers if it names this page, and is followed if it names another", async () => {
  write("other.html", page(""));
  const link = (name) => `<a href="${address}${name}.html#splitbrain:beat-4">${name}</a>`;
  const { tab } = await visit(
    "here.html",
    `${link("here")} ${link("other")}<split-brain story="${STORY}"></split-brain>`,
  );
  await atStop(tab, 1);
  await tab.getByRole("link", { name: "here", exact: true }).click();
  await atStop(tab, 4);
  assert.equal(tab.url(), `${address}here.html`);
  await tab.getByRole("link", { name: "other", exact: true }).click();
  await tab.waitForURL(/other.html/);
  await tab.close();
});

test("markup that the element ignores gets a warning, and that of frameworks gets none", async () => {
  const story = "title x\nservers 3\nuntil a leader\n> hi";
  const cases = [
    ['figure src="raft/election">', /no attribute “src”. Did you mean “story”/],
    ['button="step crash">', /no attribute “button”. Did you mean “buttons”/],
    ['figure story="raft/election" buttons="step">', /A figure ignores “buttons”/],
    ['figure story="raft/election" panel="logs">', /A figure ignores “panel”/],
    ['caption="Hello" actions="crash leader" autoplay>', /Only a figure has “caption”, “actions”, “autoplay”/],
    ["controls>", /“controls” has no value/],
    [`figure><script type="text/splitbrain">${story}</script>`, /type “text\/splitbrain” is ignored/],
    [`figure>${story}`, /The text between the tags is not run/],
    ['id="a" class="wide" style="" tabindex="0" data-v-1 _ngcontent-c1 confirm>Five servers, with a title here.', null],
  ];
  const { tab, wrong } = await visit("ignored.html", "");
  for (const [markup, warning] of cases) {
    await tab.evaluate(async (html) => {
      document.body.innerHTML = html;
      await document.body.firstChild.start();
    }, `<split-brain ${markup}</split-brain>`);
    assert.match(wrong.splice(0).join("\n"), warning ? new RegExp(`^.*${warning.source}.*$`) : /^$/, markup);
  }
  await tab.close();
});

test("keys that are typed into the editor or the console do not reach the site", async () => {
  const listener = `<script>heard = [];
    for (const type of ["keydown", "keypress", "keyup"]) addEventListener(type, ({ key }) => heard.push(key));</script>`;
  const elements = `${EDITOR}<split-brain panel="kv"></split-brain>`;
  const { tab } = await visit("keys.html", elements, listener);
  await typeIntoEditor(tab);
  await tab.locator("split-brain").last().scrollIntoViewIfNeeded();
  await tab.getByRole("textbox", { name: "Operation" }).pressSequentially("get s");
  assert.deepEqual(await tab.evaluate(() => heard), []);

  await tab.evaluate(() => document.activeElement.blur());
  await tab.keyboard.press("s");
  assert.deepEqual(await tab.evaluate(() => heard), ["s", "s", "s"]);
  await tab.close();
});
