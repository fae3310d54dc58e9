import { expect, test } from "vitest";
import { compactStyles } from "../build/styles.js";

test("a style loses its comments and layout, and keeps the spaces that mean something", () => {
  const style = `css\`
    /* Two
       lines. */
    @container \${PHONE} {
      a :hover,
      b
        c {
        content: "a: b; /* c */";
        width: calc(1px + 2px);
      }
    }
  \``;
  expect(compactStyles(style).replace(/\s+/g, " ")).toBe(
    `css\` @container \${PHONE}{a :hover,b c{content:"a: b; /* c */";width:calc(1px + 2px)}}\``,
  );
});

test("other templates stay as they are", () => {
  const code = "html`<pre>a {\n  b: c;\n}</pre>`";
  expect(compactStyles(code)).toBe(code);
});
