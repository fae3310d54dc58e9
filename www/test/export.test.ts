import { expect, test } from "vitest";
import { wrap } from "../src/features/run/export/caption.js";
import { svgDocument, tag } from "../src/features/run/export/svg.js";
import { SvgContext } from "../src/features/run/export/svg-context.js";

test("an SVG picture holds text as text, and nothing that XML forbids", () => {
  const ctx = new SvgContext();
  ctx.fillText("<a> & b\0\u001b\ud800\u202e🐋", 1, 2);
  const svg = svgDocument({ width: 10, height: 10, markup: ctx.markup(), ground: "#fff", title: "1 < 2" });
  expect(svg).toContain(`>&lt;a&gt; &amp; b${"\ufffd".repeat(4)}🐋</text>`);
  expect(svg).toContain("<title>1 &lt; 2</title>");
  expect(tag("g", { id: '" onload="<' })).toBe('<g id="&quot; onload=&quot;&lt;"/>');
});

test("a caption breaks at spaces, and within a word only if that is longer than a line", () => {
  const fits = (line: string) => line.length <= 8;
  expect(wrap(" S1 leads\nterm two ", fits)).toEqual(["S1 leads", "term two"]);
  expect(wrap("a linearizability test", fits)).toEqual(["a linear", "izabilit", "y test"]);
  expect(wrap("", fits)).toEqual([]);
});
