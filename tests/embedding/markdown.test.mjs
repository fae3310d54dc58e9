// Authors paste the HTML examples of the manuals into Markdown, where a blank line ends a block of HTML.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { HtmlRenderer, Parser } from "commonmark";

const ROOT = new URL("../../", import.meta.url);

/** Returns the elements of an example that CommonMark does not pass on character for character. */
function damagedElements(example) {
  const post = new Parser().parse(`A paragraph.\n\n${example}\nAnother paragraph.\n`);
  const page = new HtmlRenderer().render(post);
  const elements = example.match(/<([\w-]+)[\s>].*?<\/\1>/gs);
  assert.ok(elements, `This example has no complete element:\n${example}`);
  return elements.filter((element) => !page.includes(element));
}

test("every HTML example of the manuals and READMEs passes through CommonMark unchanged", () => {
  const listing = execFileSync("git", ["ls-files", "docs/*.md", "*README.md"], { cwd: ROOT, encoding: "utf8" });
  const names = listing.trim().split("\n");
  const documents = names.map((name) => readFileSync(new URL(name, ROOT), "utf8"));
  const examples = documents.flatMap((document) => document.match(/(?<=```html\n).*?(?=```)/gs) ?? []);

  assert.match(examples.join(""), /text\/splitbrain-story/);
  assert.match(examples.join(""), /text\/splitbrain-protocol/);
  assert.deepEqual(examples.flatMap(damagedElements), []);
});

const STORY = `<split-brain figure>
  <script type="text/splitbrain-story">
    title Three servers elect a leader
    servers 3
    until a leader
    > One server has the votes of a majority.
  </script>
</split-brain>
`;

test("an inline story survives only without blank lines, and not directly below a line of text", () => {
  assert.deepEqual(damagedElements(STORY), []);
  assert.equal(damagedElements(STORY.replace("servers 3\n", "servers 3\n\n")).length, 1);
  assert.equal(damagedElements(`Look:\n${STORY}`).length, 1);
});
