// The manuals in `docs` as pages of the site, so that Help can link to them wherever the site is hosted.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Marked } from "marked";

const from = (path: string) => join(import.meta.dirname, path);
const NAMES = readdirSync(from("../../docs")).flatMap((file) => /^(.+)\.md$/.exec(file)?.[1] ?? []);
const textOf = (name: string) => readFileSync(from(`../../docs/${name}.md`), "utf8");
const titleOf = (markdown: string) => /^# (.+)/m.exec(markdown)?.[1];

const marked = new Marked({
  renderer: {
    // The manuals link to each other's headings by the anchors that GitHub gives them.
    heading: (text, level, raw) =>
      `<h${level} id="${raw
        .toLowerCase()
        .replace(/[^\w -]/g, "")
        .replaceAll(" ", "-")}">${text}</h${level}>`,
    link(href, _title, text) {
      const address = href.replace(/^([\w-]+)\.md/, "$1.html");
      // The source code is not part of the site.
      return /^(https?:|#|[\w-]+\.html)/.test(address) ? `<a href="${address}">${text}</a>` : text;
    },
  },
});

const page = (markdown: string) => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self'">
<title>${titleOf(markdown)} · Splitbrain</title>
<link rel="icon" href="icon.svg">
<link rel="stylesheet" href="style.css">
<header><nav><ul><li><a href="../">Splitbrain</a></li><li><a href="manuals.html">Manuals</a></li></ul></nav></header>
<main>${marked.parse(markdown)}</main>
</html>`;

const STYLE = `:root { --measure: 54rem; }
body > * { max-width: var(--measure); overflow-wrap: break-word; }
h2 { margin-top: 1.6em; }
table { display: block; overflow-x: auto; }`;

interface Group {
  readonly purpose: string;
  readonly names: readonly string[];
}

/** Reads the groups of manuals from the README's table, so that the site and the README have one list. */
function manualGroups(): Group[] {
  const readme = readFileSync(from("../../README.md"), "utf8");
  const table = readme.slice(readme.indexOf("## Manuals"));

  return [...table.matchAll(/^\| (.+?) \| (\[.+) \|$/gm)].map(([, purpose = "", links = ""]) => ({
    purpose,
    names: links.match(/(?<=\(docs\/)[\w-]+(?=\.md\))/g) ?? [],
  }));
}

function listOf({ purpose, names }: Group): string {
  const items = names.map((name) => `- [${titleOf(textOf(name))}](${name}.md)`);
  return `## ${purpose}\n\n${items.join("\n")}`;
}

export const manualIndex = () => page(["# Manuals", ...manualGroups().map(listOf)].join("\n\n"));

/** The files that the index leads to. */
export const MANUALS = [
  ...NAMES.map((name) => ({ file: `docs/${name}.html`, make: () => page(textOf(name)) })),
  { file: "docs/style.css", make: () => readFileSync(from("../learn/learn.css"), "utf8") + STYLE },
  { file: "docs/icon.svg", make: () => readFileSync(from("../src/app/icon.svg")) },
];
