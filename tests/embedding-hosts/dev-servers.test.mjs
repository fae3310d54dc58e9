// The element under the development servers of Astro and Vite 6, without configuration. Both bundle it into a cache,
// away from its files. tests/embedding has the current Vite.

import assert from "node:assert/strict";
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { packed } from "../embedding/support/packed.mjs";
import { ELEMENT, page, runsProtocol, works } from "../embedding/support/reader.mjs";
import { example, startServer } from "./support.mjs";

const { folder } = packed();
const at = (path) => join(folder, path);
cpSync(new URL("../../target/npm-hosts/node_modules", import.meta.url), at("node_modules"), {
  recursive: true,
  verbatimSymlinks: true,
});

async function worksUnder(program, words, site) {
  const address = await startServer(
    at(`node_modules/.bin/${program}`),
    [...words, "--host", "127.0.0.1", "--port", "0"],
    site,
    { ASTRO_TELEMETRY_DISABLED: "1", ASTRO_DISABLE_UPDATE_CHECK: "true" },
  );
  await works(address);
  await runsProtocol(address);
  assert.ok(existsSync(join(site, "node_modules/.vite/deps/splitbrain_element.js")), "the element was pre-bundled");
}

test("astro dev", async () => {
  cpSync(example("astro"), folder, { recursive: true });
  await worksUnder("astro", ["dev"], folder);
});

test("Vite 6 with a base path, in a monorepo whose packages are not beside the cache", async () => {
  mkdirSync(at("site"));
  writeFileSync(at("package.json"), '{ "workspaces": ["site"] }');
  writeFileSync(at("site/package.json"), "{}");
  writeFileSync(at("site/index.html"), page(ELEMENT, '<script type="module" src="./main.js"></script>'));
  writeFileSync(at("site/main.js"), 'import "splitbrain/element";\n');
  await worksUnder("vite", ["--base", "/course/"], at("site"));
});
