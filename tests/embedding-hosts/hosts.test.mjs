// The element in a notebook of JupyterLab, a book of mdBook and a site of MkDocs. These are also examples for authors.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { packed } from "../embedding/support/packed.mjs";
import { open, read, served, works } from "../embedding/support/reader.mjs";
import { example, startServer } from "./support.mjs";

/** A program that `make test-hosts` has installed. */
const program = (name) => fileURLToPath(new URL(`../../target/hosts/bin/${name}`, import.meta.url));

const { folder, home } = packed();

/** Starts JupyterLab in the folder and returns its address. */
function jupyterLab() {
  const settings = join(folder, ".jupyter/labconfig");
  mkdirSync(settings, { recursive: true });
  // This extension asks for news of Jupyter on another server.
  const disabledExtensions = { "@jupyterlab/apputils-extension:announcements": true };
  writeFileSync(join(settings, "page_config.json"), JSON.stringify({ disabledExtensions }));
  const options = ["--no-browser", "--allow-root", "--ip=127.0.0.1", "--port=0", "--IdentityProvider.token="];
  return startServer(program("jupyter-lab"), options, folder);
}

test("a notebook of JupyterLab, where links and Python steer the cluster", async () => {
  cpSync(example("jupyterlab"), folder, { recursive: true });
  const { tab, wrong } = await open(`${await jupyterLab()}lab/tree/figure-7.ipynb`);
  const run = async (cell) => {
    await tab.getByText(cell).click();
    await tab.keyboard.press("Shift+Enter");
  };
  // JupyterLab does not run a cell before it has its kernel.
  await tab.getByText("Python 3 (ipykernel) | Idle").waitFor();
  await run("import anywidget");
  await tab.getByText("In term 1 all of them received").waitFor();
  await tab.getByRole("button", { name: "Next", exact: true }).click();
  const atStop = (number) => tab.locator(`progress[title^="Stop ${number} of"]`).waitFor({ state: "attached" });
  await atStop(2);
  await tab.getByRole("link", { name: "the end of the story" }).click();
  await atStop(7);
  await run('cluster.send("beat 4")');
  await atStop(4);
  await run('cluster.send("crash S1")');
  await tab.getByRole("button", { name: /^S1, crashed/ }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("a book of mdBook", async () => {
  const book = join(folder, "book");
  cpSync(example("mdbook"), book, { recursive: true });
  cpSync(home, join(book, "src/splitbrain"), { recursive: true });
  execFileSync(program("mdbook"), ["build"], { cwd: book, stdio: "pipe" });
  await works(`${await served(join(book, "book"))}figure-7.html`);
});

test("MkDocs Material with instant navigation, which makes links absolute, from the files of `splitbrain copy`", async () => {
  const cwd = join(folder, "mkdocs");
  cpSync(example("mkdocs"), cwd, { recursive: true });
  execFileSync(join(folder, "node_modules/.bin/splitbrain"), ["copy", "docs/splitbrain"], { cwd });
  mkdirSync(join(cwd, "site"));
  const address = await served(join(cwd, "site"));
  execFileSync(program("mkdocs"), ["build"], { cwd, stdio: "pipe", env: { ...process.env, SITE_URL: address } });

  const { tab, wrong } = await open(address);
  // Material navigates instantly only after it has fetched the sitemap.
  await tab.waitForFunction((sitemap) => performance.getEntriesByName(sitemap).length > 0, `${address}sitemap.xml`);
  const loadedAt = await tab.evaluate(() => performance.timeOrigin);
  await tab.getByRole("link", { name: "how logs come to differ" }).click();
  const link = await tab.getByRole("link", { name: "its fourth stop" }).getAttribute("href");
  assert.equal(link, `${address}figure-7/#splitbrain:beat-4`);
  await read(tab);
  assert.equal(tab.url(), `${address}figure-7/`);
  await tab.getByRole("link", { name: "A greeting" }).click();
  await tab.getByRole("button", { name: /^N3, heard 2/ }).waitFor();
  await tab.goBack();
  await read(tab);
  assert.equal(await tab.evaluate(() => performance.timeOrigin), loadedAt);
  assert.deepEqual(wrong, []);
  await tab.close();
});
