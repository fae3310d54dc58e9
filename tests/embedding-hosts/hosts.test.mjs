// The element in a notebook of JupyterLab and in a book of mdBook. The notebook and the book are also examples for authors.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { packed } from "../embedding/support/packed.mjs";
import { open, served, whenOver, works } from "../embedding/support/reader.mjs";

const example = (name) => fileURLToPath(new URL(name, import.meta.url));
/** A program that `make test-hosts` has installed. */
const program = (name) => fileURLToPath(new URL(`../../target/hosts/bin/${name}`, import.meta.url));

const { folder, home } = packed();

/** Starts JupyterLab in the folder and returns its address. */
async function jupyterLab() {
  // The folder is also the home, so that no settings of the machine's user apply.
  const settings = join(folder, ".jupyter/labconfig");
  mkdirSync(settings, { recursive: true });
  // This extension asks for news of Jupyter on another server.
  const disabledExtensions = { "@jupyterlab/apputils-extension:announcements": true };
  writeFileSync(join(settings, "page_config.json"), JSON.stringify({ disabledExtensions }));
  const lab = spawn(
    program("jupyter-lab"),
    ["--no-browser", "--allow-root", "--ip=127.0.0.1", "--port=0", "--IdentityProvider.token="],
    { cwd: folder, env: { PATH: process.env.PATH, HOME: folder }, stdio: ["ignore", "ignore", "pipe"] },
  );
  const ended = once(lab, "exit");
  whenOver(() => lab.kill() && ended);
  return new Promise((found, failed) => {
    let said = "";
    createInterface({ input: lab.stderr }).on("line", (line) => {
      said += `${line}\n`;
      const address = /http:\/\/127\.0\.0\.1:\d+\//.exec(line);
      if (address) found(address[0]);
    });
    ended.then(() => failed(new Error(`JupyterLab has ended:\n${said}`)), failed);
  });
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
  await tab.getByText("In term 1 all of them have got").waitFor();
  await tab.getByRole("button", { name: "Next beat", exact: true }).click();
  const beat = (number) => tab.locator(`progress[title^="Beat ${number} of"]`).waitFor({ state: "attached" });
  await beat(2);
  await tab.getByRole("link", { name: "the end of the story" }).click();
  await beat(7);
  await run('cluster.send("beat 4")');
  await beat(4);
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
