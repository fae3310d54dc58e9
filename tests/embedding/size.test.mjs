// What a page with figures downloads, counted by a server that compresses and allows caching, as static hosts do.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname } from "node:path";
import { test } from "node:test";
import { deflateRawSync, gzipSync } from "node:zlib";
import init, { Playground } from "splitbrain";
import { open, whenOver } from "./support/reader.mjs";

/** 15 % above the bytes that were last measured. If the element has grown for a good reason, raise it. */
const ALARM_BYTES = 1_920_000;
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".wasm": "application/wasm" };

await init();
const run = Playground.open({ ...Playground.defaultConfig(), workers: 0 });
run.runUntil(1_000_000, 60_000);

const FIGURES = [
  'story="raft/election" actions="crash leader"',
  'story="own.txt"',
  'story="kv/retry" picture="service"',
  `story="#run=${deflateRawSync(run.script()).toString("base64url")}" picture="diagram"`,
];

/** Serves a page with the figures, and the files of `folder`. `sent` gets each file whenever it is sent. */
async function host(folder, script) {
  const own = {
    "/post.html": `<!doctype html><link rel="icon" href="data:,"><script type="module" src="${script}"></script>
      ${FIGURES.map((attributes) => `<split-brain figure ${attributes}></split-brain>`).join("")}`,
    "/own.txt": "title A\npicture logs\nselect S2\nuntil a leader\n> No workers submit a program here.\n",
  };
  const sent = [];
  const server = createServer(({ url }, response) => {
    const body = gzipSync(own[url] ?? readFileSync(new URL(folder + url, import.meta.url)));
    sent.push({ url, bytes: body.length });
    const type = TYPES[extname(url)] ?? "text/plain";
    response.writeHead(200, { "content-type": type, "content-encoding": "gzip", "cache-control": "max-age=600" });
    response.end(body);
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  whenOver(() => server.close());
  return { sent, address: `http://127.0.0.1:${server.address().port}/post.html` };
}

for (const [folder, script] of [
  ["../../www/dist", "splitbrain.js"],
  ["../../web/pkg", "element/element.js"],
])
  test(`all figures of Raft and key/value together download one engine and little else, with ${script}`, async (t) => {
    const { sent, address } = await host(folder, script);
    const { tab, wrong } = await open(address);
    const figures = await tab.locator("split-brain").all();
    for (const figure of figures) {
      await figure.scrollIntoViewIfNeeded();
      await figure.evaluate((one) => one.do("pause"));
    }
    const command = (text) => figures[0].evaluate((one, text) => one.do(text), text);
    await assert.rejects(command("explode"), /is not a command/);
    await assert.rejects(command("crash everybody"), /`everybody` is not a node/);
    await command("crash leader");

    const total = sent.reduce((sum, { bytes }) => sum + bytes, 0);
    t.diagnostic(`${total} bytes in ${sent.length} files`);
    assert.ok(total <= ALARM_BYTES, sent.map(({ url, bytes }) => `${bytes} ${url}`).join("\n"));
    assert.deepEqual(wrong, []);
    await tab.close();
  });
