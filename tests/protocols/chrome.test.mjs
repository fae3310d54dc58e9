// Each example protocol keeps its properties on many seeds under faults, and Chrome takes the same steps as the native
// engine.
//
//   RUNNER=target/release/runner SEEDS=1000 CHROME=/path/to/chromium node --test tests/protocols

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { serve } from "../../tools/serve.mjs";
import { launchChromium } from "../support/browser.mjs";

const { RUNNER, SEEDS } = process.env;
const server = await serve("web/pkg", 0);
const browser = await launchChromium();
after(() => Promise.all([browser.close(), server.close()]));

const page = await browser.newPage();
// The modules must be loaded from a document of their own origin. Any document will do.
await page.goto(`${server.address}package.json`);

/** Replays saved runs in the page, and returns the fingerprint at the end of each. */
async function replay(savedRuns) {
  const [extras, script] = [await import("/labs.js"), await import("/script.js")];
  await Promise.all([extras.default(), script.default()]);
  extras.setProtocolInterpreter(script.runProtocol);
  return savedRuns.map((json) => {
    const run = extras.Playground.fromScript(json, [], true);
    const { at, step } = JSON.parse(json).saved;
    while (!run.seek(at, step, 60_000).done);
    const fingerprint = run.fingerprint();
    run.free();
    return fingerprint;
  });
}

for (const { name, nodes } of JSON.parse(readFileSync("core/example-protocols/index.json", "utf8"))) {
  test(`${name}: ${SEEDS} seeds violate no property, and have the same fingerprints in Chrome`, async () => {
    // The program ends with an error if a property is violated.
    const flags = [`core/example-protocols/${name}.js`, "--nodes", String(nodes), "--count", SEEDS, "--scripts"];
    const printed = execFileSync(RUNNER, ["protocol", ...flags], { encoding: "utf8", maxBuffer: 1 << 30 });
    const savedRuns = printed.split("\n").filter((line) => line.startsWith("{"));
    const native = savedRuns.map((json) => JSON.parse(json).fingerprint);
    assert.equal(new Set(native).size, Number(SEEDS));
    assert.deepEqual(await page.evaluate(replay, savedRuns), native);
  });
}
