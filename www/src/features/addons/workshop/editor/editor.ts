// The editor for a protocol. It fills its place, completes and explains the API, and marks lines: the running handler,
// the user's changes, and an error with its sentence.

import { type Extension, type Range, StateEffect, StateField, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, MatchDecorator, ViewPlugin, WidgetType } from "@codemirror/view";
import { css, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Code } from "../../../../ui/code-editor/code.js";
import { paneStyle } from "../../../../ui/code-editor/pane.js";
import { changedLines } from "../edits.js";
import { completionAndHover, type EditorContext } from "./completion.js";

/** The sentence of an error, below its line. */
class Sentence extends WidgetType {
  constructor(readonly text: string) {
    super();
  }

  /** Tells CodeMirror whether another widget shows the same text, so that its element can be reused. */
  override eq(other: Sentence): boolean {
    return other.text === this.text;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement("div"), { className: "sentence", textContent: this.text });
  }
}

const setMarks = StateEffect.define<DecorationSet>();
/** The marked lines in the editor's state. They move with edits, until a `setMarks` effect replaces them. */
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { effects, changes }) => effects.find((effect) => effect.is(setMarks))?.value ?? old.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

@customElement("sb-protocol-code")
export class ProtocolCode extends Code {
  static override styles = [
    Code.styles,
    paneStyle,
    css`
      :host .cm-editor .cm-scroller {
        max-height: none;
        line-height: 1.55;
      }
      :host .cm-editor .cm-content {
        padding: 12px 0;
      }
      :host .cm-editor:not(.cm-focused) .cm-activeLine:not(.edited, .running, .wrong) {
        background: none;
      }
      :host .cm-editor .cm-line.edited {
        background: light-dark(#fff3d1, #2d260e);
      }
      :host .cm-editor .cm-line.running {
        background: color-mix(in oklab, var(--accent), transparent 92%);
        box-shadow: inset 3px 0 var(--accent);
      }
      :host .cm-editor .cm-line.wrong {
        box-shadow: inset 3px 0 var(--warn);
      }
      .word {
        color: var(--accent);
      }
      .sentence,
      .about {
        font: 13px/1.45 system-ui, sans-serif;
        white-space: normal;
        overflow-wrap: anywhere;
      }
      .sentence {
        padding: 4px 8px;
        background: var(--recessed);
        box-shadow: inset 3px 0 var(--warn);
      }
      .about {
        max-width: min(380px, 80vw);
        padding: 6px 8px;
      }
      .cm-completionInfo .about {
        padding: 0;
      }
      .about :is(b, code) {
        font-family: var(--mono);
        font-size: 12px;
      }
      :host .cm-editor .cm-tooltip {
        border-radius: 6px;
        box-shadow: 0 6px 20px rgb(0 0 0 / 0.14);
      }
      /* On a phone almost every line would break. */
      @container (max-width: 520px) {
        :host .cm-editor .cm-scroller {
          overflow-x: auto;
        }
        :host .cm-editor .cm-content {
          flex-shrink: 0;
          white-space: pre;
        }
        :host .cm-editor .cm-gutters {
          background: var(--card);
        }
        .sentence {
          max-width: 78cqw;
        }
      }
    `,
  ];

  @property({ attribute: false }) known!: EditorContext;
  /** The code before the user's changes, if those are to be marked. */
  @property({ attribute: false }) original: string | null = null;
  /** The line of the handler that has just run. */
  @property({ attribute: false }) running: number | null = null;

  /** The user may be typing somewhere else. */
  protected override readonly scrollsToProblem = false;

  /**
   * Returns the CodeMirror extensions that this editor adds to `Code`: marked lines, coloured built-in calls,
   * suggestions, tooltips.
   */
  protected override more(): Extension {
    // Captures the name in a call such as `send(`. Comments and strings match too, so that calls inside them are
    // skipped.
    const words = new MatchDecorator({
      regexp: /\/\/.*|"[^"]*"|(?<![\w.])(\w+)(?=\()/g,
      decoration: ([, name]) =>
        this.known.api.groups.some((group) => group.some((word) => word.name === name))
          ? Decoration.mark({ class: "word" })
          : null,
    });
    const colours = ViewPlugin.define(
      (view) => ({
        found: words.createDeco(view),
        update(update) {
          this.found = words.updateDeco(update, this.found);
        },
      }),
      { decorations: ({ found }) => found },
    );
    // The sentence of an error in the line of the caret stays in sight.
    const margin = EditorView.cursorScrollMargin.of({ x: 5, y: 56 });
    return [
      marks,
      colours,
      margin,
      EditorView.contentAttributes.of({ tabindex: "0" }),
      completionAndHover(() => this.known),
    ];
  }

  /** Marks the lines anew when the code, its original, the running line or the error has changed. */
  protected override updated(changed: PropertyValues) {
    super.updated(changed);
    const { view } = this;
    if (!view || !["code", "original", "running", "problem"].some((name) => changed.has(name))) return;
    view.dispatch({ effects: setMarks.of(Decoration.set(this.#marks(view.state.doc), true)) });
  }

  /** Returns the decorations for the edited lines, the running line, and the wrong line with its error message. */
  #marks(doc: Text): Range<Decoration>[] {
    const has = (line: number | null | undefined): line is number =>
      typeof line === "number" && line >= 1 && line <= doc.lines;
    const marked = (name: string, lines: readonly (number | null | undefined)[]) =>
      lines.filter(has).map((line) => Decoration.line({ class: name }).range(doc.line(line).from));
    const { problem, original } = this;
    const sentence = (text: string) => Decoration.widget({ widget: new Sentence(text), block: true, side: 1 });
    return [
      ...marked("edited", original === null ? [] : changedLines(original, this.code)),
      ...marked("running", [this.running]),
      ...marked("wrong", [problem?.line]),
      ...(problem && has(problem.line) ? [sentence(problem.message).range(doc.line(problem.line).to)] : []),
    ];
  }

  /** Scrolls the editor to a line, if that is out of sight. The page around it does not move. */
  reveal(line: number): void {
    const { view } = this;
    if (!view || line < 1 || line > view.state.doc.lines) return;
    const { top, bottom } = view.lineBlockAt(view.state.doc.line(line).from);
    const { scrollTop, clientHeight } = view.scrollDOM;
    if (top < scrollTop || bottom + clientHeight / 4 > scrollTop + clientHeight)
      view.scrollDOM.scrollTop = top - clientHeight / 3;
  }

  goTo(line: number): void {
    const { view } = this;
    if (!view) return;
    const { from } = view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines)));
    view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: "center" }) });
    view.focus();
  }
}
