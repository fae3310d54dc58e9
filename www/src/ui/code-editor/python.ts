// Python in the editor. A program's files stand in one text, and each counts its lines from 1, as in the user's own editor.

import { pythonLanguage } from "@codemirror/lang-python";
import { indentUnit } from "@codemirror/language";
import { type EditorState, type Extension, StateField } from "@codemirror/state";
import { Decoration, EditorView, lineNumbers } from "@codemirror/view";
import { scriptsOf } from "@splitbrain/shared/jobs/scripts.js";

const headersIn = ({ doc }: EditorState): number[] =>
  scriptsOf(doc.toString()).flatMap(({ firstLine }) => (firstLine > 1 ? firstLine - 1 : []));

/** The numbers of the lines that name a file. */
const headers = StateField.define({
  create: headersIn,
  update: (lines, change) => (change.docChanged ? headersIn(change.state) : lines),
});

function formatNumber(line: number, state: EditorState): string {
  // The gutter measures its width with a number beyond the last line.
  const header = line > state.doc.lines ? 0 : (state.field(headers).findLast((one) => one <= line) ?? 0);
  return line === header ? "" : String(line - header);
}

const HEADER = Decoration.line({ class: "cm-file" });

export const python: Extension = [
  pythonLanguage,
  // Python refuses a mixture of tabs and spaces.
  indentUnit.compute(["doc"], ({ doc }) => /:\n(\t| +)\S/.exec(doc.toString())?.[1] ?? "    "),
  headers,
  lineNumbers({ formatNumber }),
  EditorView.decorations.compute([headers], (state) =>
    Decoration.set(state.field(headers).map((line) => HEADER.range(state.doc.line(line).from))),
  ),
  EditorView.theme({
    ".cm-file": { boxShadow: "inset 0 -1px var(--line)" },
    ".cm-file span": { color: "var(--ink)", fontStyle: "normal", fontWeight: "600" },
  }),
];
