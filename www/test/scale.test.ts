import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { BREAK_POINTS, SPACINGS, TYPE_SIZES } from "../src/ui/style/scale.js";

const RULES: [declaration: RegExp, allows: (pixels: number) => boolean][] = [
  // What follows a slash is the line height.
  [/(?<![\w-])font(-size)?:[^;\n/]*(?=.*;)/g, (size) => TYPE_SIZES.includes(size)],
  [
    /(?<![\w-])(padding|margin|(row-|column-)?gap)[a-z-]*:[^;\n]*(?=;)/g,
    (size) => SPACINGS.includes(size) || size > Math.max(...SPACINGS),
  ],
  [/\(max-width:.*?\)/g, (width) => BREAK_POINTS.includes(width)],
  [/\(min-width:.*?\)/g, (width) => BREAK_POINTS.includes(width - 1)],
];

const offScale = (source: string) =>
  RULES.flatMap(([declaration, allows]) =>
    (source.match(declaration) ?? []).filter(
      (text) => !text.includes("calc(") && text.match(/[\d.]+(?=px)/g)?.some((size) => !allows(Number(size))),
    ),
  );

test("every style sheet keeps to the sizes of ui/style/scale.ts", () => {
  const root = join(import.meta.dirname, "../src");
  const files = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((file) => /\.(ts|css)$/.test(file));
  expect(files.length).toBeGreaterThan(100);
  expect(
    files.flatMap((file) => offScale(readFileSync(join(root, file), "utf8")).map((text) => `${file}: ${text}`)),
  ).toEqual([]);
});

test.each([
  "font-size: 12.5px;",
  "font: 600 15px/16px serif;",
  "margin-top: -7px;",
  "gap: 4px 10px;",
  "(max-width: 760px)",
  "(min-width: 820px)",
])("%s is refused", (text) => {
  expect(offScale(text)).toHaveLength(1);
});
