// Removes comments and layout from Lit's `css` templates, which the minifier leaves alone because they are strings.

import type { Plugin } from "vite";

/** Matches a template unless another one is nested in it. */
const TEMPLATE = /\bcss`(?:[^`$]|\$\{[^`{}]*\})*`/g;

/** It relies on the formatter's one declaration a line, and so never has to look into a value or a selector. */
function compact(template: string): string {
  return template
    .replace(/^ *\/\*[\s\S]*?\*\/\n/gm, "")
    .replace(/^( *[\w-]+): /gm, "$1:")
    .replace(/;\n *\}/g, "}")
    .replace(/ ?([{};,])\n */g, "$1");
}

export const compactStyles = (code: string): string => code.replace(TEMPLATE, compact);

export const styles: Plugin = {
  name: "styles",
  apply: "build",
  transform: { filter: { id: /\.ts$/, code: "css`" }, handler: compactStyles },
};
