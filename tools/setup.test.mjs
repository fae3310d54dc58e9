import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

test("all missing tools are named at once, before anything is compiled", (context) => {
  const bin = mkdtempSync(join(tmpdir(), "splitbrain-"));
  context.after(() => rmSync(bin, { recursive: true }));
  const basics = ["bash", "dirname", "sed", "seq"];
  for (const name of basics)
    symlinkSync(execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim(), join(bin, name));
  const parts = ["wasm-pack", "rust", "wasm-target", "node", "go", "browser"];
  const env = { PATH: bin, HOME: bin };
  const { status, stderr } = spawnSync(join(import.meta.dirname, "setup.sh"), parts, { env, encoding: "utf8" });
  assert.equal(status, 1);
  for (const tool of [/Rust is missing/, /C compiler is missing/, /Node.js with npm is missing/, /Go .* is missing/])
    assert.match(stderr, tool);
  assert.doesNotMatch(stderr, /building|not found/);
  assert.deepEqual(readdirSync(bin).sort(), basics);
});
