// Snippets from Share, pasted unchanged into new sites of Docusaurus and Quarto, and read on a phone. The sites follow
// the recipes in docs/reference/embedding.md. Screenshots are left in target/host-screenshots.

import assert from "node:assert/strict";
import { execFileSync, execSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { packed, scratch } from "../embedding/support/packed.mjs";
import { open, served } from "../embedding/support/reader.mjs";
import { assertLegible } from "./legible.mjs";
import { CAPTION, copySnippets } from "./snippets.mjs";
import { example } from "./support.mjs";

const TARGET = example("../../target");
const MANUAL = readFileSync(example("../../docs/reference/embedding.md"), "utf8");
const JOB_CAPTION = "All 4 “whale” pairs meet";
const CAPTIONS = [/S\d/, CAPTION, JOB_CAPTION, "Two are a majority."];

const { folder } = packed();
cpSync(join(TARGET, "docusaurus/node_modules"), join(folder, "node_modules"), {
  recursive: true,
  verbatimSymlinks: true,
});
const playground = await served(example("../../www/dist"));
const usualSnippets = await copySnippets(playground);

/** Returns the first block of code in `language` below a heading of the manual. */
const recipe = (heading, language) => MANUAL.split(`# ${heading}\n`)[1].split(`\`\`\`${language}\n`)[1].split("```")[0];

/** Runs a line of the shell. `npx` may use only what is installed. */
function run(command, cwd) {
  const env = { ...process.env, npm_config_yes: "false", npm_config_offline: "true", NO_UPDATE_NOTIFIER: "1" };
  execSync(command, { cwd, env, stdio: "pipe", encoding: "utf8" });
}

/** Writes a page of Markdown, with a blank line between its parts. */
function writePage(path, ...parts) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${parts.join("\n\n")}\n`);
}

/** Writes a page with the four elements, and another with the frame, which must work without our script. */
function paste({ raft, keyValue, job, story, frame }, pathOf) {
  writePage(pathOf("figures"), "# Figures", raft, "A put:", keyValue, "A job:", job, "A story:", story);
  writePage(pathOf("frame"), "# A frame", frame, "[To the figures](../figures/)");
}

async function openOnPhone(address) {
  const { tab, wrong } = await open("about:blank");
  await tab.setViewportSize({ width: 390, height: 750 });
  // An emulated preference would hide the theme that a page passes to its frames.
  await tab.emulateMedia({ colorScheme: null });
  // Quarto's themes import fonts from another site.
  await tab.route("https://fonts.googleapis.com/**", (route) => route.fulfill({ contentType: "text/css", body: "" }));
  await tab.goto(address);
  return { tab, wrong };
}

/** Checks the figures in `scope`, which is a tab or a frame in it, in both themes. */
async function readFigures({ tab, name, setTheme }, page, captions, scope = tab) {
  for (const theme of ["light", "dark"]) {
    await setTheme(tab, theme);
    for (const [index, caption] of captions.entries())
      await assertLegible(scope.locator("sb-figure").nth(index), caption, theme);
    await tab.evaluate(() => scrollTo({ top: 0, behavior: "instant" }));
    await tab.screenshot({ path: join(TARGET, `host-screenshots/${name}-${page}-${theme}.png`), fullPage: true });
  }
}

async function setDocusaurusTheme(tab, theme) {
  await tab.locator('html[data-has-hydrated="true"]').waitFor();
  await tab.getByRole("button", { name: "Toggle navigation bar" }).click();
  // The switch has a third position, which follows the system.
  while ((await tab.locator("html").getAttribute("data-theme-choice")) !== theme)
    await tab.getByRole("button", { name: /^Switch between dark and light mode/ }).click();
  await tab.getByRole("button", { name: "Close navigation bar" }).click();
  await tab.locator(".navbar-sidebar").waitFor({ state: "hidden" });
}

async function setQuartoTheme(tab, theme) {
  if ((await tab.locator(`body.quarto-${theme}`).count()) === 0)
    await tab.locator(".quarto-color-scheme-toggle").click();
}

const PROTOCOL_IN_MDX = `<split-brain figure to="1 s" caption="Three greetings" protocol={\`
const heard = memory({ from: [] });
start(() => send(others, "hello"));

on("hello", (_, from) => heard.from.push(from));
show(() => "heard " + heard.from.length);
\`} />`;

const savedRunAt = (path) => `<split-brain figure story="${path}saved-run.json" follow="whale"></split-brain>`;

/** Creates a site with the snippets, builds it, and returns its address. */
async function publishDocusaurus(name, base, snippets) {
  run(`npx create-docusaurus ${name} classic --javascript --skip-install --package-manager npm`, folder);
  const site = join(folder, name);
  const config = join(site, "docusaurus.config.js");
  writeFileSync(config, readFileSync(config, "utf8").replace("baseUrl: '/'", `baseUrl: '${base}'`));
  run(recipe("Docusaurus", "sh"), site);
  appendFileSync(join(site, "src/css/custom.css"), recipe("Docusaurus", "css"));

  const pathOf = (page) => join(site, `docs/week-1/${page}/index.mdx`);
  paste(snippets, pathOf);
  writePage(pathOf("inline"), "# Inline", recipe("Markdown and MDX", "mdx"), PROTOCOL_IN_MDX, savedRunAt(base));
  cpSync(example("saved-run.json"), join(site, "static/saved-run.json"));

  run("npm run build", site);
  return servedUnder(base, join(site, "build"));
}

async function servedUnder(base, built) {
  const root = scratch();
  // A browser asks for this file if a page names no icon, and logs an error if it is missing.
  writeFileSync(join(root, "favicon.ico"), "");
  cpSync(built, join(root, base), { recursive: true });
  return new URL(base, await served(root)).href;
}

for (const [name, base] of Object.entries({ docusaurus: "/", "docusaurus-base": "/course/" }))
  test(`a new site of Docusaurus at ${base}`, async () => {
    const snippets = base === "/" ? usualSnippets : await copySnippets(playground, `${base}splitbrain/`);
    const address = await publishDocusaurus(name, base, snippets);
    const { tab, wrong } = await openOnPhone(`${address}docs/week-1/frame/`);
    const site = { tab, name, setTheme: setDocusaurusTheme };
    await readFigures(site, "frame", [JOB_CAPTION], tab.frameLocator("iframe"));

    const loadedAt = await tab.evaluate(() => performance.timeOrigin);
    await tab.getByRole("link", { name: "To the figures" }).click();
    await readFigures(site, "figures-navigated", CAPTIONS);
    await tab.goBack();
    await readFigures(site, "frame-navigated", [JOB_CAPTION], tab.frameLocator("iframe"));
    assert.equal(await tab.evaluate(() => performance.timeOrigin), loadedAt, "no other document was loaded");

    await tab.goto(`${address}docs/week-1/figures/`);
    await readFigures(site, "figures", CAPTIONS);

    await tab.goto(`${address}docs/week-1/inline/`);
    await readFigures(site, "inline", ["One server has the votes of a majority.", "Three greetings", JOB_CAPTION]);
    await tab.locator(".picture text", { hasText: "heard 2" }).first().waitFor();
    assert.deepEqual(wrong, []);
    await tab.close();
  });

test("a new site of Quarto, under a base path", async () => {
  const { folder: cwd } = packed();
  run(recipe("Quarto", "sh"), cwd);
  writeFileSync(join(cwd, "_quarto.yml"), recipe("Quarto", "yaml"));
  paste(usualSnippets, (page) => join(cwd, `week-1/${page}/index.qmd`));
  execFileSync("micromamba", ["run", "--prefix", join(TARGET, "quarto"), "quarto", "render"], { cwd, stdio: "pipe" });

  const address = await servedUnder("/course/", join(cwd, "_site"));
  const { tab, wrong } = await openOnPhone(`${address}week-1/frame/`);
  const site = { tab, name: "quarto", setTheme: setQuartoTheme };
  await readFigures(site, "frame", [JOB_CAPTION], tab.frameLocator("iframe"));
  await tab.getByRole("link", { name: "To the figures" }).click();
  await readFigures(site, "figures", CAPTIONS);
  assert.deepEqual(wrong, []);
  await tab.close();
});
