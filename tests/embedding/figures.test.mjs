// Figures in an author's page, with the files that `splitbrain copy` provides: the site without its front page.

import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { marked } from "marked";
import { scratch } from "./support/packed.mjs";
import { open, served } from "./support/reader.mjs";

const folder = scratch();
const copy = (from, to, filter) =>
  cpSync(new URL(from, import.meta.url), join(folder, to), { recursive: true, filter });
copy("../../www/dist", "splitbrain", (path) => !/dist.(index\.html|offline\.js|go)$/.test(path));
copy("../../web/pkg/widget/widget.js", "widget.js", () => true);
copy("inputs/saved-run.json", "saved-run.json", () => true);
const address = await served(folder);

const SCRIPT = '<script type="module" src="splitbrain/splitbrain.js"></script>';
const FAR = '<div style="height:4000px"></div>';
const EXAMPLES = /```html\n(.*?)```/s.exec(
  readFileSync(new URL("../../docs/reference/figures.md", import.meta.url), "utf8"),
)[1];

function visit(name, body) {
  const head = '<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><body style="max-width:680px">';
  writeFileSync(join(folder, name), head + body);
  return open(address + name);
}

const button = (root, name) => root.getByRole("button", { name, exact: true });
const ready = (root) => root.locator("sb-figure[ready]").waitFor();
const heightOf = (figure) => figure.evaluate((element) => element.offsetHeight);
const command = (figure, text) => figure.evaluate((element, text) => element.do(text), text);

test("the manual's figures print their last moment without a visit, and fit a phone", async () => {
  const frame = `<iframe src="${await served(folder)}splitbrain/embed.html#story=kv/retry&view=ring&figure" height="480"></iframe>`;
  const { tab, wrong } = await visit("manual.html", FAR + EXAMPLES + frame + FAR);
  await tab.frameLocator("iframe").locator("sb-figure[ready] sb-stage .server.leader").waitFor({ state: "attached" });
  const [raft, kv, job] = await tab.locator("split-brain").all();
  for (const figure of [raft, kv, job]) await ready(figure);
  assert.equal(await raft.getByRole("slider").inputValue(), "0", "autoplay waits for the reader");
  await tab.evaluate(() => window.dispatchEvent(new Event("beforeprint")));
  await tab.emulateMedia({ media: "print" });
  await raft.locator(".poster .server.leader").waitFor();
  await kv.locator(".poster .server-row").first().waitFor();
  await job.locator(".poster").getByText("[1,1,1]").waitFor();
  assert.equal(await tab.getByRole("slider").count(), 0);
  await tab.evaluate(() => window.dispatchEvent(new Event("afterprint")));
  await tab.emulateMedia({ media: "screen" });

  await tab.setViewportSize({ width: 390, height: 750 });
  await tab.waitForFunction(
    (drawing) => drawing.style.zoom === "1" && drawing.offsetHeight <= drawing.parentElement.offsetHeight,
    await job.locator(".drawing.down").elementHandle(),
  );
  assert.equal(await job.locator(".worker.busy").count(), 0, "no worker of a finished job is still reporting");
  await job.hover();
  const before = await tab.evaluate(() => scrollY);
  await tab.mouse.wheel(0, 100);
  await tab.waitForFunction((y) => scrollY > y, before);
  await raft.scrollIntoViewIfNeeded();
  await tab.waitForFunction((slider) => slider.value > 0, await raft.getByRole("slider").elementHandle());
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("a figure keeps its height through beats and actions, explains mistakes, and opens in the playground", async (t) => {
  const { tab, wrong } = await visit(
    "actions.html",
    `${SCRIPT}<split-brain figure story="raft/election" to="beat 2" select="S2" actions="Stop it: crash leader"></split-brain>`,
  );
  const figure = tab.locator("split-brain");
  const set = (name, value) => figure.evaluate((element, pair) => element.setAttribute(...pair), [name, value]);
  await ready(figure);
  const [height, caption] = [await heightOf(figure), await figure.locator("figcaption p").textContent()];
  await figure.getByRole("slider").press("Home");
  await figure.getByText(caption).waitFor({ state: "detached" });
  assert.equal(await heightOf(figure), height);
  await figure.getByRole("slider").press("End");
  await button(figure, "Stop it").click();
  await figure.locator(".server.down").waitFor();
  assert.equal(await heightOf(figure), height);
  await button(figure, "Reset").click();
  await figure.getByText(caption).waitFor();
  assert.equal(await figure.locator(".server.down").count(), 0);

  await assert.rejects(command(figure, "beat 3"), /does not include beat 3/);
  await assert.rejects(command(figure, "rerun"), /needs an editor/);
  await set("picture", "flow");
  await figure.getByRole("alert").getByText("This run has no picture “flow”").waitFor();
  await tab.emulateMedia({ reducedMotion: "reduce" });
  await set("picture", "ring");
  await set("autoplay", "");
  await command(figure, "pause");
  assert.equal(await figure.getByRole("slider").inputValue(), "1000", "reduced motion shows the end");
  assert.deepEqual(wrong, []);

  const [playground] = await Promise.all([tab.waitForEvent("popup"), button(figure, "Open in the playground").click()]);
  await playground.locator("sb-page").getByRole("button", { name: /^S2,/, pressed: true }).waitFor();
  await playground.close();

  const show = (html) => tab.locator("body").evaluate((body, html) => body.setHTMLUnsafe(html), html);
  await t.test("a saved run's file is shown at its moment, in a figure and in a cluster", async () => {
    for (const attributes of ["figure", 'controls="step"', 'controls="editor"']) {
      await show(`<split-brain ${attributes} story="saved-run.json"></split-brain>`);
      await command(figure, "pause");
      // A cluster has no clock, but it names the rule that the run switches off near its end.
      await figure
        .getByText(attributes === "figure" ? "1.715 s" : "“Current term commit” is off")
        .first()
        .waitFor();
      assert.equal(await figure.getByRole("alert").count(), 0);
    }
  });

  await t.test("a mistyped control or panel gets the nearest word, also before the engine has loaded", async () => {
    await show('<split-brain controls="crash stpe"></split-brain>');
    await figure.getByText("`stpe` is not a control: did you mean `step`?").waitFor();
    await show('<split-brain story="raft/election" panel="histroy"></split-brain>');
    await figure.getByText("`histroy` is not a panel: did you mean `history`?").waitFor();
  });

  await t.test("a text that Markdown has changed gets the cause, and the remedy works", async () => {
    const inline = readFileSync(new URL("inputs/inline.md", import.meta.url), "utf8");
    await show(marked.parse(inline));
    await figure.getByText("Markdown has changed the story between the tags. Remove all blank lines").waitFor();
    await assert.rejects(command(figure, "open raft/electon"), /did you mean `raft\/election`/);
    await show(marked.parse(inline.replaceAll("\n\n", "\n")));
    await figure.getByText("One server has the votes of a majority.").waitFor();

    // MDX makes elements of the lines.
    await show('<split-brain><script type="text/splitbrain-protocol"></script></split-brain>');
    await figure.evaluate((element) => {
      const copy = element.cloneNode(true);
      copy.firstChild.appendChild(document.createElement("p")).append("start(() => ");
      element.replaceWith(copy);
    });
    await figure.getByText("In MDX, write protocol={`…`}").waitFor();
  });

  await t.test("an element that is defined while the page is parsed waits for the text between its tags", async () => {
    await tab.setContent('<split-brain><script type="text/splitbrain-story">title Late</script></split-brain>');
    assert.ok(await figure.evaluate((element) => element.matches(":state(story)")));
  });
  await tab.close();
});

test("a figure in a frame runs a stranger's program only after consent, and loops", async () => {
  writeFileSync(join(folder, "splitbrain/own.js"), 'show(() => "it runs");\n');
  const { tab, wrong } = await open(`${address}splitbrain/embed.html#protocol=own.js&figure&to=5ms&loop`);
  await button(tab, "Review the code").click();
  assert.equal(await tab.locator("sb-stage").count(), 0);
  await button(tab, "Run this code").click();
  await button(tab, "Play").click();
  await button(tab, "Pause").waitFor();
  const slider = await tab.getByRole("slider").elementHandle();
  await tab.waitForFunction(({ value }) => value === "1000", slider);
  await tab.waitForFunction(({ value }) => value !== "1000", slider);
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("a notebook's figure opens the playground over its page, and a plain cluster takes the same pictures", async () => {
  const { tab, wrong } = await visit(
    "notebook.html",
    `<main></main><script type="module">import widget from "./widget.js";
      const traits = { figure: true, autoplay: false, story: "kv/retry", from_: "beat 2" };
      widget.render({ model: { get: (name) => traits[name] }, el: document.querySelector("main") });</script>`,
  );
  await tab.locator('main > [from="beat 2"]:not([autoplay])').waitFor();
  const element = tab.locator("main > *");
  await button(element, "Open in the playground").click();
  await tab.getByRole("dialog", { name: "Playground" }).getByRole("group", { name: "Server S1" }).waitFor();
  await button(tab, "← Back to the figure").click();
  await element.evaluate((one) => one.setAttribute("playground", "javascript:void 0//"));
  await command(element, "beat 2");
  await button(element, "Open in the playground").click();
  await element.getByText("must be an HTTP or HTTPS address").first().waitFor();
  await element.evaluate((one) => {
    for (const name of ["figure", "from", "playground"]) one.removeAttribute(name);
    one.setAttribute("select", "S3");
  });
  await element.getByRole("button", { name: /^S3,/, pressed: true }).waitFor();
  await command(element, "picture logs");
  await element.getByRole("group", { name: "Logs" }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("an article's figures open at their first stop, keep their values whole, and ignore its indent", async () => {
  const article = readFileSync(new URL("inputs/article.html", import.meta.url), "utf8");
  const stepped = article.replace("figure picture", "figure stepped picture");
  writeFileSync(join(folder, "article.html"), `${stepped}<style>body { text-indent: 2em }</style>`);
  // The article names no icon, and a missing one would be an error in the console.
  writeFileSync(join(folder, "favicon.ico"), "");
  const { tab, wrong } = await open(`${address}article.html`);
  const [minority, olive] = [tab.locator("#minority"), tab.locator("#olive")];
  await ready(minority);
  await minority.getByText("1 of 5").waitFor();
  assert.equal(await minority.locator("figcaption").evaluate((caption) => getComputedStyle(caption).textIndent), "0px");
  await olive.scrollIntoViewIfNeeded();
  await button(olive, "Deliver all").click();
  await command(minority, "beat 4");

  for (const width of [1366, 390]) {
    await tab.setViewportSize({ width, height: 750 });
    for (const [figure, text] of [
      [minority, /^(put order |order=)hawaii$/],
      [minority, /^(put order |order=)funghi$/],
      [olive, "pizza: base+olive"],
    ]) {
      const value = await figure.getByText(text, { exact: true }).first().elementHandle();
      await tab.waitForFunction((span) => !span.isConnected || span.scrollWidth <= span.clientWidth, value);
    }
  }
  assert.deepEqual(wrong, []);
});

test("a demonstration is a figure too, with the subject and the explanation of its stop", async () => {
  const { tab, wrong } = await visit(
    "card.html",
    `${SCRIPT}<split-brain figure stepped story="demonstrations/log-repair"></split-brain>`,
  );
  const figure = tab.locator("split-brain");
  await ready(figure);
  await command(figure, "beat 4");
  await figure.locator(".stage .vacant.missing").waitFor();
  await figure.getByText("Does it have entry 3, of term 2?").waitFor();
  assert.deepEqual(wrong, []);
});
