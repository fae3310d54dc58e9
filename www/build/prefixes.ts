// Adds the vendor prefixes that the supported browsers need. Vite does that for style sheets, but does not look into
// Lit's templates. Those have gaps for expressions, so Lightning CSS gets one declaration at a time.

import { transformStyleAttribute } from "lightningcss";
import { type Plugin, parseSync, Visitor } from "vite";

/** The oldest browsers of docs/reference/install.md, as major and minor version. */
const OLDEST = { chrome: [125, 0], firefox: [126, 0], safari: [17, 5], ios_saf: [17, 5] } as const;

/** The same in the form of Vite's `cssTarget`. */
export const CSS_TARGET = Object.entries(OLDEST).map(([name, version]) => name.replace("_saf", "") + version.join("."));

const targets = Object.fromEntries(
  Object.entries(OLDEST).map(([name, [major, minor]]) => [name, (major << 16) | (minor << 8)]),
);

/** A declaration of a standard property whose value has no expression. */
const DECLARATION = /(?<=(?:^|[{;]|\*\/)\s*)([a-z][a-z-]*):\s*([^;{}]+?)(?=\s*[;}])/g;

/** Returns the text of a style sheet, or of a piece of one, with prefixed declarations before those that need them. */
export function withPrefixes(css: string): string {
  return css.replace(DECLARATION, (declaration, property: string, value: string) => {
    const code = Buffer.from(declaration);
    const all = transformStyleAttribute({ code, targets, errorRecovery: true });
    const names = String(all.code).match(new RegExp(`-\\w+-${property}(?=:)`, "g")) ?? [];
    return names.map((name) => `${name}: ${value}; `).join("") + declaration;
  });
}

export const prefixes: Plugin = {
  name: "prefixes",
  transform: {
    filter: { id: /\/www\/src\/.*\.ts$/, code: "css`" },
    handler(code, id) {
      const pieces: string[] = [];
      const visitor = new Visitor({
        TaggedTemplateExpression({ tag, quasi }) {
          if (tag.type === "Identifier" && tag.name === "css")
            pieces.push(...quasi.quasis.map(({ value }) => value.raw));
        },
      });
      visitor.visit(parseSync(id, code).program);
      return pieces.reduce((changed, piece) => changed.replace(piece, () => withPrefixes(piece)), code);
    },
  },
};
