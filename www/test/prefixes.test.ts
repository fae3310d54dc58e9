// The vendor prefixes that the build adds to Lit's style sheets.

import { expect, test } from "vitest";
import { prefixes, withPrefixes } from "../build/prefixes.js";

test.each([
  [".a { user-select: all; }", ".a { -webkit-user-select: all; user-select: all; }"],
  [".a { cursor: text; user-select: none }", ".a { cursor: text; -webkit-user-select: none; user-select: none }"],
  [
    "/* Why. */\n backdrop-filter: blur(2px);",
    "/* Why. */\n -webkit-backdrop-filter: blur(2px); backdrop-filter: blur(2px);",
  ],
])("%s gets what Safari needs", (css, expected) => {
  expect(withPrefixes(css)).toBe(expected);
});

test.each([
  "a:hover { color: light-dark(#000, #fff); & b { appearance: none; } }",
  "@container (max-width: 820px) { :host { --user-select: none; -webkit-line-clamp: 2; } }",
])("%s stays as it is", (css) => {
  expect(withPrefixes(css)).toBe(css);
});

test("only the templates of style sheets change, around their expressions", () => {
  const { handler } = prefixes.transform as { handler(code: string, id: string): string };
  const module = (prefixed: string) =>
    `const text = "{ user-select: all; }"; css\`a { top: \${TOP}px; ${prefixed}user-select: all; }\`;`;
  expect(handler(module(""), "style.ts")).toBe(module("-webkit-user-select: all; "));
});
