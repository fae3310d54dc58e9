// The snippets that Share and the story editor copy.

import { storyOutline } from "@splitbrain/shared/internal/engine.js";
import { decode, STORY } from "@splitbrain/shared/link.js";
import { marked } from "marked";
import { expect, test } from "vitest";
import { storyForms } from "../src/app/share/story-forms.js";
import { DEFAULT_FOLDER, type Embedding, elementSnippet, frameSnippet, storyEmbedding } from "../src/model/snippet.js";
import "./connection.js";

const FIGURE: Embedding = {
  link: "#run=a_b-c",
  attributes: { figure: "", picture: "flow", select: undefined },
  title: "A job",
  frameHeight: 820,
};

const embeddingOf = (text: string, stops: number) => storyEmbedding(text, storyOutline(text), stops);

const unescaped = (text = ""): string =>
  text.replaceAll(/&amp;|&#(\d+);/g, (_, code) => (code ? String.fromCharCode(Number(code)) : "&"));

test("the element comes with the line that loads it, and the frame has no style and no handler", () => {
  expect(elementSnippet(FIGURE, DEFAULT_FOLDER).split("\n").slice(0, 2)).toEqual([
    '<script type="module" async src="/splitbrain/splitbrain.js"></script>',
    '<split-brain figure picture="flow" story="#run=a_b-c">',
  ]);
  expect(frameSnippet(FIGURE, "/blog/sb")).toBe(
    '<iframe title="A job" width="100%" height="820" frameBorder="0" src="/blog/sb/embed.html#run=a_b-c&amp;figure=&amp;picture=flow"></iframe>',
  );
});

test.each(['</script><b>"&amp;', "{{< x >}} {% y %} `code` *a* $b$ [c](d) \\", "one\n\n    two\r\n> 鯨"])(
  "the caption %j passes through Markdown as text",
  (caption) => {
    const embedding = { ...FIGURE, attributes: { caption }, title: caption };
    for (const write of [elementSnippet, frameSnippet]) {
      const snippet = write(embedding, DEFAULT_FOLDER);
      expect(marked.parse(`Before\n${snippet}\n\nAfter`)).toBe(`<p>Before</p>\n${snippet}\n\n<p>After</p>\n`);
      expect(snippet).not.toMatch(/[{}`]/);
      expect(unescaped(/ (?:caption|title)="([^"]*)"/.exec(snippet)?.[1])).toBe(caption);
    }
  },
);

test("a story travels whole in its link, and is a figure unless it needs the narrator", async () => {
  const text = "title {A} story\n\n> `One` <b>\n";
  const { link, attributes } = await embeddingOf(text, 1);
  expect(await decode(link.slice(STORY.length))).toBe(text);
  expect(attributes).toEqual({ figure: "" });
  expect((await embeddingOf(`${text}question Who leads?`, 2)).attributes).toEqual({ buttons: "step crash" });
});

test("a figure with several stops opens at the first", async () => {
  expect((await embeddingOf("> One.\nwait 1 s\n> Two.\n", 2)).attributes).toEqual({ figure: "", stepped: "" });
});

test.each([
  ["", [["The whole story", true]]],
  [
    "question Who?\ngoal Win.\n",
    [
      ["The whole story", false],
      ["Without its questions or task", true],
    ],
  ],
  ["text notes.txt ---\ngoal of the day\nquestion marks\nagain and again\n---\n", [["The whole story", true]]],
  ["again with one-vote-a-term\n", [["The whole story", false]]],
])("Share offers the whole story first, and names what a figure leaves out (%j)", async (lines, offered) => {
  const forms = await storyForms(`title A story\n${lines}`, 2);
  expect(forms.map(({ label, attributes }) => [label, "figure" in attributes])).toEqual(offered);
});

test.each(["crash S1", "crash S1\nwait 1 s"])(
  "a figure without its task does not hold the solution %j",
  async (solution) => {
    const text = `title A story\ngoal Stop S1.\nreach S1 crashed\nallow crash 1\nsolution\n${solution}\n`;
    const forms = await storyForms(text, 2);
    const texts = await Promise.all(forms.map(({ link }) => decode(link.slice(STORY.length))));
    expect(texts.map((one) => one.includes("crash S1"))).toEqual([true, false]);
    expect(forms.map(({ hasSolution }) => hasSolution)).toEqual([true, false]);
  },
);
