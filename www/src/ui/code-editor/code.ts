// An editor for programs and for stories, made of CodeMirror.

import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput, indentUnit } from "@codemirror/language";
import { type Diagnostic, lintGutter, setDiagnostics } from "@codemirror/lint";
import { Compartment, EditorState, type Extension } from "@codemirror/state";
import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import type { ScriptProblem } from "@splitbrain/shared/internal/engine.js";
import type { Forms } from "@splitbrain/shared/internal/extras.js";
import type { Language } from "@splitbrain/shared/jobs/language.js";
import { type CSSResultGroup, css, LitElement, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import { tracked } from "../../engine/clock.js";
import { INVISIBLE } from "./load.js";
import { story } from "./story.js";
import { colours, theme } from "./style.js";

@customElement("sb-code")
export class Code extends LitElement {
  static override styles: CSSResultGroup = css`
    :host {
      display: block;
      min-width: 0;
    }
  `;

  /** The text. A change from outside can be undone like a typed one. */
  @property() code = "";
  @property() language: Language = "javascript";
  @property() label = "Program";
  @property({ type: Boolean }) readonly = false;
  /** What can be written, if the text is a story and not a program. */
  @property({ attribute: false }) forms: readonly Forms[] | null = null;
  /** An error, shown at its line. */
  @property({ attribute: false }) problem: ScriptProblem | null = null;

  /** Whether the editor scrolls to each new error. */
  protected readonly scrollsToProblem: boolean = true;
  readonly #naming = new Compartment();
  readonly #language = new Compartment();
  #view: EditorView | null = null;

  /** CodeMirror's editor; null while the element is not in the page. */
  protected get view(): EditorView | null {
    return this.#view;
  }

  /** Returns what a subclass adds to the configuration. */
  protected more(): Extension {
    return [];
  }

  /** Creates the editor again if the element returns to the page, because leaving the page destroyed it. */
  override connectedCallback() {
    super.connectedCallback();
    if (this.hasUpdated) this.firstUpdated();
  }

  /** Creates CodeMirror's editor with `code` in it, and marks any error. */
  protected override firstUpdated() {
    this.#view = new EditorView({
      // The editor's style sheets become adopted style sheets of this root, which the content security policy allows.
      root: this.renderRoot as ShadowRoot,
      parent: this.renderRoot,
      state: EditorState.create({ doc: this.code, extensions: this.#extensions() }),
    });
    this.#showProblem();
    void this.#chooseLanguage();
  }

  /** If Python's parser cannot be downloaded, the code has no colours. */
  async #chooseLanguage() {
    if (this.forms || import.meta.env.WITHOUT_PYTHON) return;
    const { language } = this;
    const support =
      language === "python" ? (await tracked(import("./python.js")).catch(() => null))?.python : javascriptLanguage;
    const view = this.#view;
    if (view && language === this.language && support !== this.#language.get(view.state))
      view.dispatch({ effects: this.#language.reconfigure(support ?? []) });
  }

  /** Returns the CodeMirror configuration: language, highlighting, keys, and the listener that sends `edit` events. */
  #extensions() {
    return [
      // By default the editor does not mark all characters that reverse the direction of text.
      highlightSpecialChars({ specialChars: INVISIBLE }),
      lineNumbers(),
      history(),
      indentOnInput(),
      bracketMatching(),
      highlightActiveLine(),
      this.forms ? story(this.forms) : this.#language.of(javascriptLanguage),
      indentUnit.of("  "),
      EditorView.lineWrapping,
      EditorState.readOnly.of(this.readonly),
      this.#naming.of(this.#attributes()),
      colours,
      theme,
      lintGutter(),
      this.more(),
      keymap.of([
        { key: "Mod-Enter", run: () => this.#dispatch("run") },
        ...defaultKeymap,
        ...historyKeymap,
        ...(this.readonly ? [] : [indentWithTab]),
      ]),
      // Keys typed here are not shortcuts of the page.
      EditorView.domEventHandlers({ keydown: (event) => this.#stopKey(event), beforeinput: replaceSelection }),
      EditorView.updateListener.of((update) => {
        if (!update.docChanged) return;
        this.code = update.state.doc.toString();
        this.dispatchEvent(new CustomEvent("edit", { detail: this.code }));
      }),
    ];
  }

  /** Returns the extension that tells screen readers the editor's label, and whether it is read-only. */
  #attributes() {
    return EditorView.contentAttributes.of({ "aria-label": this.label, "aria-readonly": String(this.readonly) });
  }

  /** Hides a key from the page's shortcuts. Returns false, so that CodeMirror still handles the key. */
  #stopKey(event: KeyboardEvent): boolean {
    event.stopPropagation();
    return false;
  }

  /** Sends an event from this element. Returns true, which tells CodeMirror that the key was handled. */
  #dispatch(what: "run"): boolean {
    this.dispatchEvent(new CustomEvent(what));
    return true;
  }

  /** Passes changes of `label`, `code`, `language` and `problem` on to CodeMirror. */
  protected override updated(changed: PropertyValues) {
    const view = this.#view;
    if (!view) return;
    if (changed.has("label")) view.dispatch({ effects: this.#naming.reconfigure(this.#attributes()) });
    if (changed.has("code") && view.state.doc.toString() !== this.code)
      view.dispatch({ changes: replacement(view.state.doc.toString(), this.code) });
    if (changed.has("language")) void this.#chooseLanguage();
    if (changed.has("problem")) this.#showProblem();
  }

  /** Marks `problem` in the editor and scrolls to it. Without a problem, removes the mark. */
  #showProblem() {
    const view = this.#view;
    if (!view) return;
    const { problem } = this;
    const at = problem && this.#rangeOf(problem);
    const found: Diagnostic[] =
      problem && at ? [{ from: at.from, to: at.to, severity: "error", message: problem.message }] : [];
    view.dispatch(setDiagnostics(view.state, found));
    if (at && this.scrollsToProblem) view.dispatch({ effects: EditorView.scrollIntoView(at.from, { y: "center" }) });
  }

  /**
   * Returns the character offsets of the word at a problem's column, or of its whole line; null if it has no line or
   * the editor is not ready.
   */
  #rangeOf({ line, column }: ScriptProblem): { from: number; to: number } | null {
    const doc = this.#view?.state.doc;
    if (!doc || line === null || line < 1) return null;
    const { from, to, text } = doc.line(Math.min(line, doc.lines));
    if (column === null) return { from, to };
    const start = Math.min(from + Math.max(0, column - 1), to);
    const word = /^\w+/.exec(text.slice(start - from))?.[0].length ?? 1;
    return start === to ? { from: Math.max(from, to - 1), to } : { from: start, to: Math.min(to, start + word) };
  }

  /** Focuses the editor, and puts the caret at the error, if there is one. */
  override focus() {
    const at = this.problem && this.#rangeOf(this.problem);
    if (at) this.#view?.dispatch({ selection: { anchor: at.from }, scrollIntoView: true });
    this.#view?.focus();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#view?.destroy();
    this.#view = null;
  }
}

/**
 * Returns the one change that turns a text into another. It leaves out their common ends, so that the editor does not
 * scroll.
 */
function replacement(old: string, next: string) {
  const most = Math.min(old.length, next.length);
  let from = 0;
  while (from < most && old[from] === next[from]) from++;
  let commonSuffix = 0;
  while (from + commonSuffix < most && old.at(-1 - commonSuffix) === next.at(-1 - commonSuffix)) commonSuffix++;
  return { from, to: old.length - commonSuffix, insert: next.slice(from, next.length - commonSuffix) };
}

/**
 * Replaces the selected text with the typed text, and returns true; false if it leaves the input to the browser.
 * Chromium's own replacement sets a style attribute, which violates the content security policy.
 */
function replaceSelection(event: InputEvent, view: EditorView): boolean {
  const { inputType, data, isComposing } = event;
  if (inputType !== "insertText" || !data || isComposing || view.state.readOnly) return false;
  // The editor's own selection may be out of date here. `getSelection` of a shadow root exists in Chromium only, which
  // is where it is needed.
  const selection = (view.root as Partial<Document>).getSelection?.();
  if (!selection || selection.rangeCount === 0) return false;
  const range = selection.getRangeAt(0);
  if (range.collapsed || !view.contentDOM.contains(range.commonAncestorContainer)) return false;
  const from = view.posAtDOM(range.startContainer, range.startOffset);
  const to = view.posAtDOM(range.endContainer, range.endOffset);
  view.dispatch({
    changes: { from, to, insert: data },
    selection: { anchor: from + data.length },
    scrollIntoView: true,
    userEvent: "input.type",
  });
  event.preventDefault();
  return true;
}
