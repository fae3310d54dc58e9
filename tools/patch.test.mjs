import assert from "node:assert/strict";
import { test } from "node:test";
import { checkReplaced, patched } from "./patch.mjs";

test("a patch replaces every match with the text as it is", () => {
  assert.equal(patched("a b a", "a", "$&"), "$& b $&");
  assert.equal(patched("a1 a2", /a\d/g, "c"), "c c");
});

test("a patch that matches nothing fails, and names what it looked for", () => {
  assert.throws(() => patched("let wasm;", "var wasm;", "x"), /var wasm;/);
});

test("a placeholder that is left in a bundle fails, and its file is named", () => {
  const bundle = { "a.js": { type: "chunk", code: "f(`shared:labs`)" }, "b.wasm": { type: "asset" } };
  assert.throws(() => checkReplaced(bundle, "shared:labs"), /a\.js/);
  checkReplaced(bundle, "shared:script");
});
