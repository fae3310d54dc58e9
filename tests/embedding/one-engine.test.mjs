// A page with an author's own drawing and our figures downloads the engine once.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { test } from "node:test";
import { build } from "vite";
import { codeWith } from "../manuals/blocks.mjs";
import { copyInto, packed } from "./support/packed.mjs";
import { open, whenOver } from "./support/reader.mjs";

const TYPES = { ".html": "text/html", ".js": "text/javascript", ".wasm": "application/wasm" };
const HEAD = '<!doctype html><link rel="icon" href="data:,">';
const FIGURE = '<split-brain figure story="kv/retry"></split-brain>';
const OPEN = "const run = Playground.open({ servers: 3 });";
const DRAW = 'run.step(); document.body.append("The drawing has stepped.");';

const { folder } = packed();

/** Opens the page in `site`, and returns the WebAssembly files that the server has sent once all is drawn. */
async function modulesSent(site, caching) {
  const sent = [];
  const server = createServer(({ url }, response) => {
    if (url.endsWith(".wasm")) sent.push(url);
    response.writeHead(200, { "content-type": TYPES[extname(url)] ?? "text/plain", "cache-control": caching });
    response.end(readFileSync(join(site, url)));
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  whenOver(() => server.close());

  const { tab, wrong } = await open(`http://127.0.0.1:${server.address().port}/index.html`);
  await tab.getByText("The drawing has stepped.").waitFor();
  for (const figure of [0, 1]) await tab.locator("split-brain").nth(figure).locator("sb-figure[ready]").waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
  return sent;
}

test("with copied files, as the manual shows it, even if the server forbids caching", async () => {
  copyInto(folder, "public/splitbrain");
  const example = codeWith("docs/reference/install.md", "/splitbrain/library.js").replace(OPEN, OPEN + DRAW);
  writeFileSync(join(folder, "public/index.html"), HEAD + example + FIGURE);

  assert.match((await modulesSent(join(folder, "public"), "no-store")).join(), /^[^,]+splitbrain_bg[^,]+$/);
});

test("with Vite", async () => {
  const root = join(folder, "vite");
  const imports = 'import init, { Playground } from "splitbrain"; import "splitbrain/element";';
  const script = `<script type="module">${imports} await init(); ${OPEN} ${DRAW}</script>`;
  mkdirSync(root);
  writeFileSync(join(root, "index.html"), HEAD + FIGURE + FIGURE + script);
  await build({ root, configFile: false, logLevel: "error" });

  assert.match((await modulesSent(join(root, "dist"), "max-age=600")).join(), /^[^,]+splitbrain_bg[^,]+$/);
});
