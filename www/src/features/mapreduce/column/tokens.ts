// Highlights JavaScript with the editor's parser, but without the editor, which is four times as large.

import { highlightCode, tagHighlighter, tags } from "@lezer/highlight";
import { parser } from "@lezer/javascript";

const KINDS = tagHighlighter([
  { tag: tags.keyword, class: "keyword" },
  { tag: [tags.string, tags.regexp], class: "text" },
  { tag: [tags.number, tags.bool, tags.null], class: "literal" },
  { tag: tags.function(tags.definition(tags.variableName)), class: "defined" },
  { tag: tags.comment, class: "soft" },
]);

export function tokensOf(code: string): { text: string; kind: string }[] {
  const tokens: { text: string; kind: string }[] = [];
  const add = (text: string, kind = "") => tokens.push({ text, kind });
  highlightCode(code, parser.parse(code), KINDS, add, () => add("\n"));
  return tokens;
}
