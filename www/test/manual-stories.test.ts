// Every story in the Markdown files and in the tutorials holds without a warning, and so do the lines of stories in the
// library's examples. Lines without a title run as a story too. With the comment `# …`, they are a fragment and only
// have to parse.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { language, story, storyJobsAreBuiltIn } from "@splitbrain/shared/internal/extras.js";
import { transformSync } from "esbuild";
import { marked } from "marked";
import { afterEach, describe, expect, test, vi } from "vitest";
import { simulate } from "../../web/simulation/simulation.js";

vi.setConfig({ testTimeout: 60_000 });
afterEach(() => vi.restoreAllMocks());

// The first call loads the engine and the interpreters.
(await simulate()).free();

interface Example {
  /** A `program` opens a run with the library. A `fragment` is lines that need others around them. */
  readonly kind: "story" | "fragment" | "program";
  readonly text: string;
  /** The text with its tags or its call, if it has any. */
  readonly written?: string;
}

const ROOT = join(import.meta.dirname, "../..");
const SOURCES = ["*.md", "www/learn/*.html", "www/learn/*.txt", ":!tests/stored/*/*"];

/** A story in an element: between its tags, or in MDX as its attribute. */
const IN_ELEMENT = /<script type="text\/splitbrain-story">(.*?)<\/script>|story=\{`(\s*\n.*?)`\}/gs;
const CALL_OF_DO = /\w+\.do\((["`])(.*?)\1\)/gs;
const FRAGMENT_MARK = /^\s*# …/m;

/** Signs of a story that do not depend on the blocks of a file. Each must lie in an example that was found. */
const SIGNS = {
  "a title": /(?:^[\s>]*|["'>]|[({=]\s*`)title \S/gm,
  "a story's script": /<script[^>]*splitbrain-story[^>]*>\s*\n/g,
  "lines for the library": /^\s*\w+\.do\(|\bsimulate\(["`][^"`]*\s/gm,
};

const firstWordOf = (line: string): string => line.trim().split(" ")[0] ?? "";
const LINE_CHAPTERS = language().filter(({ written }) => written === "lines");
const FIRST_WORDS = new Set(LINE_CHAPTERS.flatMap(({ entries }) => entries.map(({ example }) => firstWordOf(example))));

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");
const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;

function files(): string[] {
  const listing = ["ls-files", "--cached", "--others", "--exclude-standard", "--", ...SOURCES];
  const names = execFileSync("git", listing, { cwd: ROOT, encoding: "utf8" }).trim().split("\n");
  return names.filter((file) => existsSync(join(ROOT, file)));
}

function examplesIn(file: string, source: string): Example[] {
  const inElements = [...source.matchAll(IN_ELEMENT)].map(
    ([written, inTags, inAttribute]): Example => ({ kind: "story", text: inTags ?? inAttribute ?? "", written }),
  );
  const blocks = blocksIn(file, source.replaceAll(IN_ELEMENT, ""));
  return [...inElements, ...blocks.flatMap(examplesInBlock)];
}

function blocksIn(file: string, source: string): string[] {
  if (file.endsWith(".txt")) return [source];
  if (file.endsWith(".html")) return [...source.matchAll(/<pre\b.*?<\/pre>/gs)].map(([pre]) => textOfHtml(pre));

  const blocks: string[] = [];
  marked.walkTokens(marked.lexer(source), (token) => {
    if (token.type === "code") blocks.push(token.text);
  });
  return blocks;
}

function textOfHtml(html: string): string {
  const escaped = html.replaceAll(/<.*?>/gs, "");
  return escaped.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&");
}

function examplesInBlock(text: string): Example[] {
  const hasLines = count(text, SIGNS["lines for the library"]) > 0;
  if (hasLines && text.includes("simulate(")) return [{ kind: "program", text }];
  if (hasLines)
    return [...text.matchAll(CALL_OF_DO)].map(([written, , text = ""]) => ({ kind: "fragment", text, written }));

  const words = text.split("\n").map(firstWordOf);
  const significant = words.filter((word) => word !== "" && word !== "#");
  const isTerminalSession = significant[0] === "$";
  if (isTerminalSession) return [];

  const known = significant.filter((word) => FIRST_WORDS.has(word));
  // A majority is enough, so that a misspelt line does not hide its block.
  const isStory = significant[0] === "title" || known.length > significant.length / 2;
  return isStory ? [{ kind: FRAGMENT_MARK.test(text) ? "fragment" : "story", text }] : [];
}

/** Returns the signs that a file has more often than its examples. */
function signsOutside(source: string, examples: readonly Example[]): string[] {
  const found = examples.map(({ text, written = text }) => written).join("\n");
  const missed = Object.entries(SIGNS).filter(([, sign]) => count(source, sign) > count(found, sign));
  return missed.map(([name]) => name);
}

async function check({ kind, text }: Example): Promise<void> {
  if (kind === "program") return runProgram(text);

  const titled = /^\s*title /m.test(text) ? text : `title Untitled\n${text}`;
  // This call only parses. If it refuses a fragment, playing the fragment tells why.
  if (kind === "fragment" && storyJobsAreBuiltIn(titled)) return;
  expect(story(titled, true).warnings ?? []).toEqual([]);
}

/** Runs an example of the library with stand-ins for its imports, so that it writes no file and prints nothing. */
async function runProgram(code: string): Promise<void> {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const names = { assert, simulate, writeFileSync: vi.fn(), console: { log: vi.fn() } };
  const body = code.replaceAll(/^import .*/gm, "");
  const script = transformSync(body, { loader: "ts", target: "es2022" }).code;
  const program = new Function(...Object.keys(names), `return (async () => {${script}})()`);

  await program(...Object.values(names));
  expect(warn.mock.calls).toEqual([]);
}

const MANUALS = files().map((file) => {
  const source = read(file);
  return { file, source, examples: examplesIn(file, source) };
});

for (const { file, examples } of MANUALS)
  for (const [index, example] of examples.entries()) {
    const name = /^\s*title (.+)/m.exec(example.text)?.[1] ?? `example ${index + 1}`;
    test(`${file}: the ${example.kind} “${name}” holds without a warning`, () => check(example));
  }

test("no story stands where this test does not find it", () => {
  const missed = MANUALS.flatMap(({ file, source, examples }) =>
    signsOutside(source, examples).map((sign) => `${file}: ${sign}`),
  );
  expect(missed).toEqual([]);

  const withExamples = MANUALS.filter(({ examples }) => examples.length > 0).map(({ file }) => file);
  expect(withExamples).toEqual(expect.arrayContaining(["docs/start.md", "www/learn/stories/election.txt"]));
});

describe("a mistake is noticed", () => {
  test.for([
    ["in an indented story", "a.md", "    title A\n    expect a leader", /line 2/],
    ["in a list", "a.md", "- Try:\n\n  ```text\n  title A\n  expect a leader\n  ```", /line 2/],
    ["in a script", "a.md", '```html\n<script type="text/splitbrain-story">title A\nwiat 1 s</script>\n```', /wiat/],
    ["in MDX", "a.md", "<split-brain story={`\ntitle A\nwiat 1 s\n`} />", /wiat/],
    ["in a tutorial", "a.html", "<pre><code>title A\n&gt; Now.\nexpect a leader</code></pre>", /line 3/],
    ["without a title", "a.md", "    crash S1\n    expect a leader", /line 3/],
    ["in a fragment", "a.md", "    # …\n    crash leader\n    wiat 1 s\n    heal", /wiat/],
    ["in a call without its run", "a.md", '    run.do("wiat 1 s");', /wiat/],
    ["in a program", "a.md", '    const run = await simulate();\n    run.do("expect a leader");', /expect a leader/],
    ["that is only a warning", "a.md", "    title A\n    partition S1", /to deeply equal/],
    ["that a program only warns of", "a.md", '    await simulate("title A\\npartition S1");', /to deeply equal/],
  ] as const)("%s", async ([, file, source, error]) => {
    await expect(Promise.all(examplesIn(file, source).map(check))).rejects.toThrow(error);
  });

  test.for([
    "Write this:\n\ntitle A\nservers 3",
    "<script type='text/splitbrain-story'>\nservers 3\n</script>",
    "    const text = `title A\n    servers 3`;",
    "    run.do(lines);",
  ])("in the place of %j", (source) => {
    expect(signsOutside(source, examplesIn("a.md", source))).toHaveLength(1);
  });
});

test("a fragment need not hold by itself", async () => {
  const examples = examplesIn("a.md", "    # …\n    crash leader");
  expect(examples).toMatchObject([{ kind: "fragment" }]);
  await Promise.all(examples.map(check));
});
