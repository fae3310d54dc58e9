// The README's two commands for wasm-pack, exactly as they are typed, in a clean clone of the last commit.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { PUBLIC_CALLS } from "../../tools/public-calls.mjs";
import { scratch } from "../embedding/support/packed.mjs";
import { launchChromium } from "../support/browser.mjs";
import { CHECK_SCRIPT, checkDrawing, SCRIPT } from "./drawing.mjs";
import { follow, section } from "./path.mjs";

const ROOT = join(import.meta.dirname, "../..");
const clone = scratch();
const run = (cwd, program, ...words) => execFileSync(program, words, { cwd, encoding: "utf8" });
run(ROOT, "git", "clone", "--quiet", ".", clone);

/** tools/wasm-pack.sh only puts the tools on the PATH. */
function typed(command) {
  assert.ok(readFileSync(join(clone, "README.md"), "utf8").includes(command), `the README has ${command}`);
  return run(clone, "tools/wasm-pack.sh", ...command.split(" ").slice(1));
}

function packedFiles(root) {
  const packages = JSON.parse(run(root, "npm", "pack", "./web/pkg", "--dry-run", "--json", "--ignore-scripts"));
  // npm 12 prints an object by name, and earlier versions an array.
  const [{ name, files }] = Object.values(packages);
  return { name, files: files.map(({ path, size }) => `${path} ${size}`) };
}

test("wasm-pack build gives a module that steps and takes faults, and changes no tracked file", async () => {
  typed("wasm-pack build web --target web");
  assert.equal(run(clone, "git", "status", "--porcelain"), "");

  const { default: init, Playground } = await import(pathToFileURL(join(clone, "web/pkg/splitbrain_web.js")));
  await init({ module_or_path: readFileSync(join(clone, "web/pkg/splitbrain_web_bg.wasm")) });
  const cluster = Playground.open(Playground.defaultConfig());
  cluster.runUntil(2_000_000);
  const first = cluster.frame().leader;
  assert.notEqual(first, null);

  cluster.act({ do: "crash", node: first });
  cluster.runUntil(4_000_000);
  assert.ok(![null, first].includes(cluster.frame().leader), "another server leads");
});

test("that module has the calls of the manuals, and no others", async () => {
  const { default: _init, ...exported } = await import(pathToFileURL(join(clone, "web/pkg/splitbrain_web.js")));
  const methodsOf = (name) =>
    [exported[name], exported[name].prototype]
      .flatMap((owner) => Object.getOwnPropertyNames(owner))
      .filter((method) => !/^(__|(constructor|free|length|name|prototype)$)/.test(method))
      .map((method) => `${name}.${method}`);

  const calls = Object.keys(exported).flatMap((name) => [name, ...methodsOf(name)]);
  assert.deepEqual(calls.sort(), PUBLIC_CALLS.splitbrain.toSorted());
});

test("the example of in-your-project.md runs on that module", () => {
  follow(section("in-your-project", "wasm-pack"), clone);
});

test("the manual's drawing compiles against that module, and runs on it", async (t) => {
  const folder = scratch();
  cpSync(join(clone, "web/pkg"), join(folder, "node_modules/splitbrain"), { recursive: true });
  writeFileSync(join(folder, "drawing.mjs"), SCRIPT);
  const options = "--target esnext --module esnext --moduleResolution bundler";
  run(folder, join(ROOT, "node_modules/.bin/tsc"), ...options.split(" "), ...CHECK_SCRIPT, "drawing.mjs");

  const browser = await launchChromium();
  t.after(() => browser.close());
  await checkDrawing(folder, "./node_modules/splitbrain/splitbrain_web.js", async (address) => {
    const page = await browser.newPage();
    await page.goto(address);
    return page;
  });
});

test("after it, npm ci works, and the package has the same files", () => {
  run(clone, "npm", "ci");
  // The copy stands for minutes of compiling, and replaces nothing that wasm-pack wrote.
  cpSync(join(ROOT, "web/pkg"), join(clone, "web/pkg"), { recursive: true, force: false });
  run(clone, "make", "package-sources");
  assert.deepEqual(packedFiles(clone), packedFiles(ROOT));
});

test("wasm-pack test passes in headless Chrome", () => {
  assert.match(typed("wasm-pack test --headless --chrome web"), /test result: ok\. [1-9]\d* passed/);
});
