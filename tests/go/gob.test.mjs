// The faster encoding/gob with which the command builds, compared with Go's own. It needs the programs gobs and gobs-fast in target/go.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { run } from "./support/own.mjs";

test("the faster gob writes the same bytes, reads the same values and gives the same errors", () => {
  assert.ok(readFileSync(new URL("../../target/go/gobs-fast.wasm", import.meta.url)).includes("gob.encodeElements"));
  const [own, fast] = ["gobs", "gobs-fast"].map((program) =>
    ["TestStreams", "TestDamagedStreams"].flatMap((name) => {
      const { outcome, output } = run(program, name);
      assert.equal(outcome, "passed", output);
      return output.split("\n").filter((line) => !line.startsWith("--- PASS"));
    }),
  );
  assert.ok(own.some((line) => line.includes("type not registered for interface")));
  assert.deepEqual(fast, own);
});
