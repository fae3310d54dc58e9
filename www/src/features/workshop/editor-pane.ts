// The left half of the workshop: the editor, a line that says what has become of the text, and the reference of all words.
// The user edits a protocol, a JavaScript program for the simulated nodes. Its “words” are the built-in functions. `bench.workshop` holds
// the text, what it began as (`source`), and the search for a failing run. An act is a fault or a request in the run.

import { css, html, LitElement, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import type { ScriptProblem } from "splitbrain";
import "../../ui/drafts/status.js";
import { count, cut, sentence } from "@splitbrain/shared/format.js";
import type { View } from "../../model/view.js";
import { NOT_FETCHED } from "../../ui/panel.js";
import { controls } from "../../ui/style/controls.js";
import { type Vocabulary, vocabulary } from "./api.js";
import type { Knowledge } from "./completion.js";
import { beatsStyle, drawBeats } from "../../ui/counterexample.js";
import type { Outcome } from "./counterexample-search.js";
import type { ProtocolCode } from "./editor.js";
import { difference } from "./edits.js";
import { shelf } from "./examples.js";
import type { Bench } from "./layout.js";
import { drawReference } from "./reference.js";
import { fileNameOf, originalOf, STARTER } from "./sources.js";

/** What follows a mistake, by where it has shown. */
const CONSEQUENCES = {
  loading: "The last version that worked goes on.",
  stage: "A node has crashed with this.",
  trial: "A node crashed with this in a trial run.",
};

@customElement("sb-desk")
export class Desk extends LitElement {
  static override styles = [
    controls,
    beatsStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        min-width: 0;
        min-height: 0;
        background: var(--card);
      }
      sb-protocol-code,
      .waiting {
        flex: 1 1 0;
        min-height: 96px;
      }
      .waiting {
        margin: 0;
        padding: 16px;
      }
      sb-draft-status[shown] {
        flex: none;
        max-height: 45%;
        overflow: auto;
        padding: 8px 12px;
        border-top: 1px solid var(--line);
      }
      .bar {
        flex: none;
        padding: 6px 12px;
        border-top: 1px solid var(--line);
        font-size: 12.5px;
      }
      .bar > p {
        flex: 1 1 180px;
        overflow-wrap: anywhere;
      }
      .reference,
      .found {
        flex: 0 1 38%;
        min-height: 0;
        overflow: auto;
        padding: 12px 16px;
        border-top: 1px solid var(--line);
        background: var(--ground);
        font-size: 12.5px;
        outline-offset: -2px;
      }
      sb-draft-status[shown] ~ .reference {
        flex-basis: 22%;
      }
      .found {
        flex: 0 1 auto;
        max-height: 50%;
      }
      @container (max-width: 1000px) {
        .found {
          display: none;
        }
      }
      .reference h3 {
        margin: 12px 0 4px;
      }
      .reference dl {
        grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
        gap: 4px 12px;
        font: inherit;
      }
      .reference dt {
        color: var(--accent);
      }
      .reference dt,
      code {
        font: 12px/1.5 var(--mono);
      }
    `,
  ];

  @property({ attribute: false }) bench!: Bench;
  @property({ attribute: false }) view: View | null = null;
  @property({ type: Boolean }) playing = false;
  /** The words; null until they and the editor are there. */
  @state() private words: Vocabulary | null = null;
  @state() private hasFailed = false;
  /** Whether the reference is open; null until the visitor has chosen. */
  @state() private wantsReference: boolean | null = null;
  @query("sb-protocol-code") editor!: ProtocolCode | null;

  #problem: ScriptProblem | null = null;
  #lastOutcome: Outcome | null = null;
  #isSubscribed = false;

  /** Subscribes, once, to the workshop, which holds the text, its run and the search. Then starts to fetch the editor. */
  override connectedCallback() {
    if (!this.#isSubscribed) this.bench.workshop.redraws(this);
    this.#isSubscribed = true;
    super.connectedCallback();
    void this.#load();
  }

  /** Fetches the editor's code and the built-in words of a protocol. Sets `hasFailed` if the editor cannot be fetched. */
  readonly #load = async () => {
    try {
      // `shelf` fetches the example protocols, and with them `types`, the declarations of the built-in words.
      const [listed] = await Promise.all([shelf().catch(() => null), import("./editor.js")]);
      this.words = vocabulary(listed?.types ?? "");
    } catch {
      this.hasFailed = true;
    }
  };

  /** When a search has just found a failing run, closes the reference to make room for it, and scrolls to the visitor's first change. */
  protected override willUpdate() {
    const { search, source, text } = this.bench.workshop;
    const isNew = search.outcome !== this.#lastOutcome;
    this.#lastOutcome = search.outcome;
    if (!isNew || !search.outcome?.found) return;
    if (this.wantsReference) this.wantsReference = null;
    // Only an example has `changes`, its prepared edits.
    const line = source?.changes.length ? difference(originalOf(source), text)?.line : undefined;
    if (line) void this.updateComplete.then(() => this.editor?.reveal(line));
  }

  /** Scrolls the editor to the handler that has just run, after the user has made a single step forward or back. */
  protected override async updated(changed: PropertyValues<this>) {
    const before = changed.get("view");
    const { view, editor } = this;
    const line = view?.frame.protocol?.line;
    // `opened` numbers the runs, so another number means that another run was opened.
    if (!before || !line || !editor || this.playing || before.opened !== view.opened) return;
    await editor.updateComplete;
    // A view has `before`, the nodes before the last step, only after a single step forward.
    const hasSteppedForward = Boolean(view.before);
    const hasSteppedBack = view.frame.moment.step === before.frame.moment.step - 1;
    if (hasSteppedForward || hasSteppedBack) editor.reveal(line);
  }

  /** Opens or closes the reference. */
  readonly toggleWords = () => {
    this.wantsReference = !this.#showsReference;
  };

  /** Whether the reference is open. Until the visitor chooses, it is open only for the starter program, while no failing run is found. */
  get #showsReference(): boolean {
    const { source, outcome } = this.bench.workshop;
    return this.wantsReference ?? (source === STARTER && !outcome?.found);
  }

  /** Draws the editor, the status line with its buttons, and below them the reference or the failing run that a search has found. */
  override render() {
    // `isLaboratory` is true in the full application, and false when it is embedded in another page.
    const { workshop, isLaboratory } = this.bench;
    const { source, draft, text } = workshop;
    if (!source || !draft || !this.words)
      return html`<p class="waiting soft" role="status">${this.hasFailed ? NOT_FETCHED : "Fetching the editor…"}</p>`;
    const found = isLaboratory ? workshop.outcome?.found : null;
    const isExample = source.changes.length > 0;
    const editor = html`<sb-protocol-code
      .label=${`Program: ${source.title}`}
      .code=${text}
      .known=${this.#editorKnowledge(this.words)}
      .original=${isExample ? originalOf(source) : null}
      .running=${!this.playing && workshop.isCurrent ? (this.view?.frame.protocol?.line ?? null) : null}
      .problem=${this.#currentProblem()}
      @edit=${(event: CustomEvent<string>) => workshop.type(event.detail)}
      @run=${this.bench.test}
    ></sb-protocol-code>`;
    // Each source has an editor of its own, so that undo never brings the text of another.
    return html`${keyed(draft.key, editor)}
      <sb-draft-status .draft=${draft} .file=${fileNameOf(source)}
        @restore=${(event: CustomEvent<string>) => workshop.replace(event.detail)}></sb-draft-status>
      <div class="bar row small">
        <p role="status">${this.#status()}</p>
        ${!isLaboratory && isExample ? this.bench.changeButton() : nothing}
        ${
          isLaboratory && isExample && text === source.code
            ? html`<button title="Open a short program to write your own protocol in" @click=${this.#startOwn}>Write your own</button>`
            : nothing
        }
        ${
          text === source.code
            ? nothing
            : html`<button title="Put back the code that this began as. Your text is set aside"
                @click=${() => workshop.replace(source.code)}>Restore the original</button>`
        }
        <button aria-expanded=${this.#showsReference} title=${this.bench.withKey("Every word that a protocol can use", "k")} @click=${this.toggleWords}
          >Reference <span aria-hidden="true">${this.#showsReference ? "▾" : "▴"}</span></button>
      </div>
      ${
        this.#showsReference
          ? html`<div class="reference" role="group" aria-label="Reference" tabindex="0">${drawReference(this.words)}</div>`
          : nothing
      }
      ${
        // The reference takes its place when the visitor asks for that.
        found && !this.#showsReference
          ? html`<div class="found" role="group" aria-label="The small run" tabindex="0"><h3>The run that breaks it</h3>${drawBeats(found.beats)}</div>`
          : nothing
      }`;
  }

  /** Opens the visitor's own protocol, which begins as the starter. */
  readonly #startOwn = () => {
    const { workshop } = this.bench;
    workshop.open(STARTER).catch((error: unknown) => workshop.connection.tellError(error));
  };

  /** Draws the status line: a mistake in the text, a warning that acts were left out, or whether it runs. */
  #status() {
    const { workshop } = this.bench;
    const { mistake, leftOut } = workshop;
    if (mistake) {
      const { line, message, where } = mistake;
      const hasLine = line !== null && line <= workshop.text.split("\n").length;
      const place = hasLine
        ? html`<button class="link" title="Put the caret there" @click=${() => this.editor?.goTo(line)}>Line ${line}</button> is wrong.`
        : nothing;
      // With a line, the editor shows the sentence.
      return html`<span class="hold" aria-hidden="true">⚠</span> ${place}
        <span class=${hasLine ? "hidden-text" : ""}>${sentence(message)}</span> ${CONSEQUENCES[where]}`;
    }
    if (leftOut > 0)
      return html`<span class="hold">${count(leftOut, "act")} of the run before ${leftOut === 1 ? "is" : "are"} left out: this version
        lacks the request, message, timer or node.</span>`;
    // The stage does not run the text in the editor, and no run of that text is about to start.
    if (!workshop.isCurrent && !workshop.isPending)
      return html`The stage shows another version. <button class="link" title="Run the text in the editor" @click=${() => workshop.set({})}>Run mine</button>`;
    return html`<span class="soft">Runs again at each pause in typing, with the same faults.</span>`;
  }

  /** Returns the error to mark in the editor; null if no line has one. An unchanged error is the same object, which avoids a redraw. */
  #currentProblem(): ScriptProblem | null {
    const { mistake, text } = this.bench.workshop;
    const line = mistake?.line ?? null;
    if (!mistake || line === null || line > text.split("\n").length) return null;
    const message = /[.!?]$/.test(mistake.message) ? mistake.message : `${mistake.message}.`;
    if (this.#problem?.line !== line || this.#problem.message !== message)
      this.#problem = { line, column: null, message };
    return this.#problem;
  }

  /** Returns what the editor needs for suggestions and tooltips: the built-in words, and the fields of a node's state. */
  #editorKnowledge(words: Vocabulary): Knowledge {
    const { fields, connection } = this.bench.workshop;
    /** Says whether a field is on the disk or in memory, and its current value at up to seven nodes. */
    const aboutField = (name: string) => {
      const frame = connection.view?.frame;
      const values = (frame?.nodes ?? []).flatMap((node) => {
        const value = node.shown?.fields.find(([field]) => field === name)?.[1];
        return value === undefined ? [] : `${node.name}: ${cut(value, 40)}`;
      });
      const place = frame?.protocol?.onDisk.includes(name) ? "On the disk." : "In memory.";
      return `${place} ${values.slice(0, 7).join(" · ")}`;
    };
    return { vocabulary: words, fields, aboutField };
  }
}
