// The language of stories in the editor: its colours, and the completion of its lines. The engine says what each line is.

import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { highlightingFor } from "@codemirror/language";
import { type EditorState, type Line, type Range, StateEffect, StateField, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin } from "@codemirror/view";
import { type Tag, tags } from "@lezer/highlight";
import type { Forms, StoryLineKind } from "@splitbrain/shared/internal/extras.js";
import { splitbrain } from "../../engine/extras.js";

/** Returns no kinds if the worker was stopped. The next edit asks again. */
const lineKindsOf = (text: Text): Promise<StoryLineKind[]> =>
  splitbrain.storyLineKinds(text.toString()).catch(() => []);

const FIRST_WORD_AND_NUMBERS = [
  [/^\s*\S+/g, tags.keyword],
  [/\b\d+\b/g, tags.number],
] as const;

/** The parts of each kind of line that get a colour. */
const COLOURED: Record<StoryLineKind, readonly (readonly [RegExp, Tag])[]> = {
  comment: [[/.+/g, tags.comment]],
  prose: [[/.+/g, tags.string]],
  facts: FIRST_WORD_AND_NUMBERS,
  instruction: FIRST_WORD_AND_NUMBERS,
  block: [],
};

function coloursOf(state: EditorState, { from, text }: Line, kind: StoryLineKind): Range<Decoration>[] {
  return COLOURED[kind].flatMap(([pattern, tag]) => {
    const mark = Decoration.mark({ class: highlightingFor(state, [tag]) ?? "" });
    return [...text.matchAll(pattern)].map(({ index, 0: part }) =>
      mark.range(from + index, from + index + part.length),
    );
  });
}

const setColours = StateEffect.define<DecorationSet>();

/** Until the engine has answered, the earlier colours move with the text. */
const colours = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (earlier, { effects, changes }) => effects.find((one) => one.is(setColours))?.value ?? earlier.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

async function colour(view: EditorView): Promise<void> {
  const { state } = view;
  const kinds = await lineKindsOf(state.doc);
  if (view.state.doc !== state.doc || kinds.length === 0) return;

  const ranges = kinds.flatMap((kind, index) => coloursOf(state, state.doc.line(index + 1), kind));
  view.dispatch({ effects: setColours.of(Decoration.set(ranges, true)) });
}

const colouring = ViewPlugin.define((view) => {
  void colour(view);
  return { update: ({ docChanged }) => void (docChanged && colour(view)) };
});

/** Returns the completions at the caret: facts in a line that takes them, nothing in a block, and else whole lines. */
async function complete(forms: readonly Forms[], context: CompletionContext): Promise<CompletionResult | null> {
  const { doc } = context.state;
  const { from, text, number } = doc.lineAt(context.pos);
  const before = text.slice(0, context.pos - from);
  if (before.trim() === "" && !context.explicit) return null;
  const kind = (await lineKindsOf(doc))[number - 1];
  if (kind === "block") return null;

  const factPrefix = kind === "facts" ? /^\s*\S+ (?:not )?/.exec(before)?.[0] : undefined;
  const chapters = forms.filter(({ written }) => written === (factPrefix === undefined ? "lines" : "facts"));
  const entries = chapters.flatMap((chapter) => chapter.entries);
  return {
    from: from + (factPrefix ?? /^\s*/.exec(before)?.[0] ?? "").length,
    options: entries.map(({ example, means }) => ({ label: example, detail: means.replaceAll("`", "") })),
    validFor: /^.*$/,
  };
}

/** Returns CodeMirror's extensions for a story: colours, and completion from the grammar `forms`. */
export const story = (forms: readonly Forms[]) => [
  colours,
  colouring,
  autocompletion({ override: [(context) => complete(forms, context)], icons: false }),
];
