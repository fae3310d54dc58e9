// Python in the editor. A program's files stand in one text, and each counts its lines from 1, as in the user's own
// editor.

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
  if (line > state.doc.lines) return String(line);
  const header = state.field(headers).findLast((one) => one <= line) ?? 0;
  return line === header ? "" : String(line - header);
}

/** Returns the indentation of the first block, because Python refuses a mixture of tabs and spaces. */
const indentationIn = ({ doc }: EditorState): string => /:\n(\t| +)\S/.exec(doc.toString())?.[1] ?? "    ";

const HEADER = Decoration.line({ class: "cm-file" });

function decorateHeaders(state: EditorState) {
  const starts = state.field(headers).map((line) => state.doc.line(line).from);
  return Decoration.set(starts.map((start) => HEADER.range(start)));
}

export const python: Extension = [
  pythonLanguage,
  indentUnit.compute(["doc"], indentationIn),
  headers,
  lineNumbers({ formatNumber }),
  EditorView.decorations.compute([headers], decorateHeaders),
  EditorView.theme({
    ".cm-file": { boxShadow: "inset 0 -1px var(--line)" },
    ".cm-file span": { color: "var(--ink)", fontStyle: "normal", fontWeight: "600" },
  }),
];
