// The language of stories in the editor: its colours, and the completion of its lines.

import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { StreamLanguage } from "@codemirror/language";
import type { Forms } from "splitbrain/extras";

const lines = StreamLanguage.define({
  name: "story",
  // `mark` is the line that ends the program which the story holds, while that is read.
  startState: () => ({ mark: "" }),
  /**
   * Reads the next piece of a line, and returns the name of its colour; null for plain text, such as a program inside
   * the story.
   */
  token(stream, state) {
    if (stream.sol()) {
      if (state.mark !== "") {
        stream.skipToEnd();
        if (stream.string.trim() === state.mark) state.mark = "";
        return null;
      }
      // A line such as `program END` begins a program, which goes on until the line `END`.
      state.mark = /^\s*program (\S+)\s*$/.exec(stream.string)?.[1] ?? "";
      stream.eatSpace();
      if (stream.match(/^#.*/)) return "comment";
      if (stream.match(/^(?:>|question |answer |take |hint ).*/)) return "string";
      if (stream.match(/^\S+/)) return "keyword";
    }
    if (stream.match(/^\d+\b/)) return "number";
    stream.eat(/./);
    stream.eatWhile(/\w/);
    return null;
  },
});

/** The words after which a fact follows. */
const BEFORE_FACT = /^\s*(?:until|expect|reach) (?:not )?/;

/**
 * Returns the completions at the caret: conditions after `until`, `expect` or `reach`, else whole lines. `forms` is the
 * grammar.
 */
function complete(forms: readonly Forms[], context: CompletionContext): CompletionResult | null {
  const { from, text } = context.state.doc.lineAt(context.pos);
  const before = text.slice(0, context.pos - from);
  const factPrefix = BEFORE_FACT.exec(before)?.[0];
  if (before.trim() === "" && !context.explicit) return null;
  // Each chapter of the grammar says in `written` whether its entries are whole lines or facts, which are the
  // conditions.
  const chapters = forms.filter(({ written }) => written === (factPrefix === undefined ? "lines" : "facts"));
  const entries = chapters.flatMap((chapter) => chapter.entries);
  return {
    from: from + (factPrefix ?? /^\s*/.exec(before)?.[0] ?? "").length,
    options: entries.map(({ example, means }) => ({ label: example, detail: means.replaceAll("`", "") })),
    validFor: /^.*$/,
  };
}

/**
 * Returns CodeMirror's extensions for a story (a scenario written line by line): colours, and completion from the
 * grammar `forms`.
 */
export const story = (forms: readonly Forms[]) => [
  lines,
  autocompletion({ override: [(context) => complete(forms, context)], icons: false }),
];
