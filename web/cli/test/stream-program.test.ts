// `stream` runs a program in Node's own engine. These tests compare it with the page's interpreter.

import { expect, test } from "vitest";
import { fieldOf, textOf } from "../src/commands/stream/pairs.js";
import { inPage, inStream, withMap } from "./engines.js";

const VALUES =
  String.raw`"a"; ""; "1"; "-"; "true"; "null"; '"'; "{"; "a\\b"; 1; -0; 0.1 + 0.2; 1e21; 1e-7; true; 10n; NaN; 1 / 0; null;
  undefined; Symbol(); () => 1; []; [1, "a", null]; [undefined]; [, 1]; [NaN]; ({ b: 1, a: [{}], 2: 0 }); ({ a: undefined }); ({ a: "\ud800" });
  new Map(); [new Set()]; new (class {})(); Object.create(null); ({ toJSON: () => 1 }); new String("a"); /a/; (1234.5).toLocaleString();
  ["a", "B", "é"].sort((a, b) => a.localeCompare(b)); "I".toLocaleLowerCase("tr"); typeof console.log; typeof Uint8Array; typeof eval;
  typeof WebAssembly; Date.now(); Math.random(); require("fs"); Intl`.split(/;\s+/);

test.each(VALUES)("%s is the same key and the same value, or is refused in the same words", (value) => {
  for (const code of [withMap(`emit(${value}, 1)`), withMap(`emit(1, ${value})`)])
    expect(inStream(code)).toEqual(inPage(code));
});

test.each([
  "function reduce() {}",
  "const map = 1, reduce = () => 1",
  "count('a')",
  "async function map() {} function reduce() {}",
  "function* map() { yield 1 } function reduce() {}",
  ...["count(1)", "count('a', -1)", "count('a', 0.5)", "count('a'.repeat(101))", "throw 1", "throw ''", "throw {}"].map(
    withMap,
  ),
  withMap("Promise.resolve().then(() => {})"),
])("%s is refused in the same words", (code) => {
  expect(inStream(code)).toEqual({ error: expect.any(String) });
  expect(inStream(code)).toEqual(inPage(code));
});

test("every text has a field of its own, which has no tab and no line break", () => {
  const pieces = ["", "a", '"', "\\", "\t", "t", "\ud800", "\\t"];
  const texts = pieces.flatMap((a) => pieces.flatMap((b) => pieces.flatMap((c) => pieces.map((d) => a + b + c + d))));
  for (const text of [...texts, ...texts.map(fieldOf), ...texts.map((text) => JSON.stringify(text))]) {
    expect(textOf(Buffer.from(fieldOf(text)).toString())).toBe(text);
    expect(fieldOf(text)).not.toMatch(/[\t\n\r]/);
  }
});
