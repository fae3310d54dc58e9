// The element and the frame in the pages of others, with nothing but the packed npm package and the built site.

import assert from "node:assert/strict";
import { cpSync, createReadStream, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { packed } from "./support/packed.mjs";
import { ELEMENT, open, page, read, STORY, served, whenOver, works } from "./support/reader.mjs";

const SITE = fileURLToPath(new URL("../../www/dist", import.meta.url));
const SCRIPT = '<script type="module" src="./splitbrain/element/element.js"></script>';

const { folder, home } = packed();
/** A folder in a folder, as a page in the middle of an author's site. */
const place = join(folder, "site/some/where");
mkdirSync(place, { recursive: true });
cpSync(home, join(place, "splitbrain"), { recursive: true });
const write = (name, text) => writeFileSync(join(place, name), text);

/** The policies in the reference, in order: for files of the page's own origin, and for those of another. */
const [OWN, OTHER] = readFileSync(new URL("../../docs/reference/embedding.md", import.meta.url), "utf8").match(
  /^script-src .*$/gm,
);

const policy = (rules) =>
  `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; base-uri 'none'; ${rules}">`;

write("plain.html", page(ELEMENT, SCRIPT));

test("a plain page, in a subfolder of a server without special headers", async () => {
  await works(`${await served(join(folder, "site"))}some/where/plain.html`);
});

test("two elements and a frame of another origin are independent, under a strict policy", async () => {
  const other = await served(SITE);
  const frame = `<iframe title="A cluster" src="${other}embed.html#story=${STORY}&controls=step,crash" width="700" height="200"></iframe>`;
  const free = `<split-brain id="second" controls="crash"></split-brain>`;
  const all = `${ELEMENT}</section><section>${free}</section><section id="framed">
    <a href="#splitbrain:beat-4">in the frame</a> <button data-splitbrain="crash S1">crash there</button>${frame}`;
  write("three.html", page(all, SCRIPT, policy(`${OWN}; frame-src ${other}`)));
  const { tab, wrong } = await open(`${await served(place)}three.html`);
  await read(tab);
  const second = tab.locator("#second");
  await second.getByRole("button", { name: /^S\d, leader/ }).waitFor();
  assert.equal(await second.getByRole("button", { name: /crashed/ }).count(), 0);

  const framed = tab.frameLocator("iframe");
  await tab.locator("iframe").scrollIntoViewIfNeeded();
  await framed.getByText("In term 1 all of them received").waitFor();
  await tab.getByRole("link", { name: "in the frame" }).click();
  await framed.locator('progress[title^="Stop 4 of"]').waitFor({ state: "attached" });
  await tab.getByRole("button", { name: "crash there" }).click();
  await framed.getByRole("button", { name: /^S1, crashed/ }).waitFor();
  assert.equal(await second.getByRole("button", { name: /crashed/ }).count(), 0);
  // The frame becomes as high as what it shows.
  const isWhole = () => window.innerHeight > 300 && document.documentElement.scrollHeight <= window.innerHeight;
  await tab.frames()[1].waitForFunction(isWhole);
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("an element and a frame take the same commands from JavaScript and tell the same events, and the element has the page's style", async () => {
  const other = await served(SITE);
  const frame = `<iframe title="A cluster" loading="lazy" src="${other}embed.html#story=${STORY}"></iframe>`;
  const style = `<style>split-brain { --accent: rgb(1, 2, 3); } split-brain::part(controls) { background: rgb(4, 5, 6); }</style>`;
  write("script.html", page(`${ELEMENT}${frame}`, SCRIPT, style));
  const { tab, wrong } = await open(`${await served(place)}script.html`);
  const reported = await tab.evaluate(async () => {
    const { connect } = await import("./splitbrain/element/element.js");
    const received = [];
    const element = document.querySelector("split-brain");
    for (const cluster of [element, connect(document.querySelector("iframe"))]) {
      const events = [];
      for (const name of ["beat", "leader", "commit", "violation"])
        cluster.addEventListener(name, ({ detail }) => events.push([name, detail]));
      // A command waits for those before it.
      void cluster.do("open raft/election-restriction-rule-off");
      await cluster.do("beat 3");
      const refusal = await cluster.do("crash everybody").catch((error) => error.message);
      received.push({ events: [...events], refusal });
    }
    await element.do("open raft/figure-7");
    await element.do("beat 2");
    await element.do("crash everybody").catch(() => {});
    return received;
  });
  // The refused command did not carry the story past the beat that it was playing to.
  await tab.locator("split-brain").locator('progress[title^="Stop 2 of"]').waitFor({ state: "attached" });
  assert.equal(await tab.locator("split-brain").getByRole("button", { name: "Pause" }).count(), 0);
  const colour = (one) => getComputedStyle(one).backgroundColor;
  const controls = tab.locator("split-brain").getByRole("group", { name: "Controls" });
  assert.equal(await controls.getByRole("button", { name: "Play" }).evaluate(colour), "rgb(1, 2, 3)");
  assert.equal(await controls.evaluate(colour), "rgb(4, 5, 6)");
  for (const { events, refusal } of reported) {
    const last = (name) => events.findLast((event) => event[0] === name)?.[1];
    assert.deepEqual(last("beat"), { beat: 3, of: 3 });
    assert.equal(last("leader").term, 2);
    assert.ok(last("commit").index > 1);
    assert.match(last("violation").property, /^[a-z-]+$/);
    assert.match(refusal, /`everybody` is not a node.* `S1`/);
  }
  await tab.locator("split-brain").evaluate((one) => one.setAttribute("buttons", "stpe"));
  await tab.getByText("`stpe` is not a control: did you mean `step`?").waitFor();
  // A cluster keeps nothing in the storage of an author's page.
  assert.equal(await tab.evaluate(() => localStorage.length), 0);
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("a story that is opened again reports its leader again", async () => {
  write("again.html", page(ELEMENT, SCRIPT));
  const { tab } = await open(`${await served(place)}again.html`);
  const leaders = await tab.evaluate(async () => {
    await customElements.whenDefined("split-brain");
    const element = document.querySelector("split-brain");
    await element.do("open challenges/no-leader");
    const leaders = [];
    element.addEventListener("leader", ({ detail }) => leaders.push(detail));
    await element.do("open challenges/no-leader");
    return leaders;
  });
  assert.deepEqual(leaders, [{ name: "S3", term: 1 }]);
  await tab.close();
});

test("files of another origin need the policy that the reference gives", async () => {
  const server = createServer((request, response) => {
    const type = request.url.endsWith(".wasm") ? "application/wasm" : "text/javascript";
    response.writeHead(200, { "access-control-allow-origin": "*", "content-type": type });
    createReadStream(join(home, request.url)).pipe(response);
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  whenOver(() => server.close());
  const other = `http://127.0.0.1:${server.address().port}`;
  const rules = OTHER.replaceAll("https://example.org", other);
  write(
    "other.html",
    page(ELEMENT, `<script type="module" src="${other}/element/element.js"></script>`, policy(rules)),
  );
  await works(`${await served(place)}other.html`);
});

test("a cluster costs next to nothing before it is near the window, and pauses while it is away", async () => {
  const high = '<div style="height:3000px"></div>';
  write("far.html", page(`${high}<split-brain></split-brain>${high}`, SCRIPT));
  const address = await served(place);
  const { tab, wrong } = await open("about:blank");
  const fetched = [];
  tab.on("response", (response) => fetched.push(response));
  await tab.goto(`${address}far.html`, { waitUntil: "networkidle" });
  const code = fetched.filter((response) => !response.url().endsWith(".html") && response.url().startsWith("http"));
  const sizes = await Promise.all(code.map(async (response) => gzipSync(await response.body()).length));
  const size = sizes.reduce((a, b) => a + b, 0);
  assert.ok(size > 0 && size < 20_000, `${size} bytes, compressed`);
  assert.equal(tab.workers().length, 0);

  const cluster = tab.locator("split-brain");
  await cluster.scrollIntoViewIfNeeded();
  await cluster.getByRole("button", { name: "Pause" }).waitFor();
  await cluster.evaluate((one) => window.scrollBy(0, one.getBoundingClientRect().bottom + 10));
  await cluster.getByRole("button", { name: "Play" }).waitFor();
  await cluster.scrollIntoViewIfNeeded();
  await cluster.getByRole("button", { name: "Pause" }).waitFor();
  // What the text does to it meanwhile changes nothing about that, and what cannot be done stops nothing.
  await tab.evaluate(() => window.scrollTo(0, 0));
  await cluster.getByRole("button", { name: "Play" }).waitFor();
  await cluster.evaluate((one) => one.do("crash leader"));
  await cluster.getByRole("button", { name: "Play" }).waitFor();
  await cluster.scrollIntoViewIfNeeded();
  await cluster.getByRole("button", { name: "Pause" }).waitFor();
  await cluster.evaluate((one) => one.do("crash everybody").catch(() => {}));
  await cluster.getByText("`everybody` is not a node").waitFor();
  await cluster.getByRole("button", { name: "Pause" }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("a story by hand gives the reader the moves, and leaves the arrow keys to the page", async () => {
  const manual = readFileSync(new URL("../../docs/reference/embedding.md", import.meta.url), "utf8");
  const [example] = /<split-brain [^`]*by-hand on[^`]*<\/split-brain>/.exec(manual);
  write("by-hand.html", page(example, SCRIPT, policy(OWN)));
  const { tab, wrong } = await open(`${await served(place)}by-hand.html`);
  await tab.getByRole("button", { name: "S2: Timeout" }).click();
  await tab.getByText("2 messages wait").waitFor();
  await tab.keyboard.press("ArrowLeft");
  await tab.getByRole("button", { name: "Deliver all" }).click();
  await tab.getByRole("button", { name: "S2: Command" }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});
