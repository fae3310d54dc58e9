// What the page, an element and a figure say on a host that breaks their files. www/test/load-error.test.ts has the
// causes that need no browser.

import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname } from "node:path";
import { test } from "node:test";
import { ELEMENT, open, page, STORY, whenOver } from "./support/reader.mjs";

const SITE = new URL("../../www/dist", import.meta.url);
const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".wasm": "application/wasm" };
const POST = page(
  `<split-brain figure story="${STORY}"></split-brain>${ELEMENT}`,
  '<script type="module" src="splitbrain.js"></script>',
);

/** Opens a page of the site. The host sends the header `policy`, and lacks the files that match `missing`. */
async function visit(path, { policy = "", missing }) {
  const server = createServer(({ url }, response) => {
    if (missing?.test(url) || url === "/offline.js") return response.writeHead(404).end();
    response.writeHead(200, { "content-type": TYPES[extname(url)] ?? "text/plain", "content-security-policy": policy });
    response.end(url === "/post.html" ? POST : readFileSync(new URL(SITE + url)));
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  whenOver(() => server.close());
  const { tab } = await open(`http://127.0.0.1:${server.address().port}/${path}`);
  return tab;
}

for (const [policy, remedy] of [
  ["default-src 'self'", /Content-Security-Policy.* add 'wasm-unsafe-eval' to script-src/],
  ["worker-src 'none'", /Content-Security-Policy.* add 'self' to worker-src/],
])
  test(`under ${policy}, a figure and an element say what the policy lacks`, async () => {
    const tab = await visit("post.html", { policy });
    for (const selector of ["split-brain[figure]", "split-brain:not([figure])"]) {
      const element = tab.locator(selector);
      await element.scrollIntoViewIfNeeded();
      await element.getByRole("alert").getByText(remedy).waitFor();
    }
    await tab.close();
  });

test("a panel names a missing script that its code imports, also after the notice is dismissed", async () => {
  const cause = /The file \/assets\/linked-\S+ is missing/;
  const tab = await visit("index.html#kv", { missing: /\/linked-/ });
  await tab.getByRole("alert").getByText(cause).waitFor();
  await tab.getByRole("button", { name: "Dismiss" }).click();
  await tab.locator("#section-kv").getByText(cause).waitFor();
  await tab.close();
});
