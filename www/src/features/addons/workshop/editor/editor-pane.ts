// The left half of the workshop: the editor, its status line, and the API reference. A wide page shows the
// counterexample here too, so that the stage keeps its size.

import { errorText } from "@splitbrain/shared/format.js";
import type { ScriptProblem } from "@splitbrain/shared/internal/engine.js";
import { css, html, LitElement, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import "../../../../ui/drafts/status.js";
import { count, cut, sentence } from "@splitbrain/shared/format.js";
import { runsLeftOut, verdictWithoutFailure } from "@splitbrain/shared/search-verdict.js";
import { tracked } from "../../../../engine/clock.js";
import type { View } from "../../../../model/view.js";
import { type CopyStatus, drawCopyButtons, drawEvents, eventsStyle } from "../../../../ui/counterexample.js";
import { coverageStyle, drawCoverage } from "../../../../ui/coverage.js";
import { controls } from "../../../../ui/style/controls.js";
import { difference } from "../edits.js";
import { loadExamples } from "../examples.js";
import type { WorkshopLayout } from "../layout.js";
import type { SearchResult } from "../search/counterexample-search.js";
import { fileNameOf, OWN, originalOf, STARTER } from "../sources.js";
import { type Api, parseApi } from "./api.js";
import type { EditorContext } from "./completion.js";
import type { ProtocolCode } from "./editor.js";
import { drawReference } from "./reference.js";

/** The consequence of an error, by where it occurred. */
const CONSEQUENCES = {
  loading: "The last version that worked goes on.",
  stage: "A node has crashed with this.",
  check: "A node crashed with this in a short test run.",
};

@customElement("sb-editor-pane")
export class EditorPane extends LitElement {
  static override styles = [
    controls,
    eventsStyle,
    coverageStyle,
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
        font-size: 12px;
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
        font-size: 12px;
        outline-offset: -2px;
      }
      sb-draft-status[shown] ~ .reference {
        flex-basis: 22%;
      }
      .found {
        flex: 0 1 auto;
        max-height: 50%;
      }
      @container (max-width: 820px) {
        .found {
          display: none;
        }
      }
      .found h3 {
        flex: 1;
        margin: 0;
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
      .reference .option {
        padding-left: 16px;
        color: var(--ink);
      }
      .reference dt,
      code {
        font: 12px/1.5 var(--mono);
      }
    `,
  ];

  @property({ attribute: false }) layout!: WorkshopLayout;
  @property({ attribute: false }) view: View | null = null;
  @property({ type: Boolean }) playing = false;
  /** Null until the API and the editor are downloaded. */
  @state() private api: Api | null = null;
  @state() private loadFailure: string | null = null;
  /** Whether the reference is open; null until the user has chosen. */
  @state() private wantsReference: boolean | null = null;
  @state() private copyStatus: CopyStatus = "";
  @query("sb-protocol-code") editor!: ProtocolCode | null;

  #problem: ScriptProblem | null = null;
  #lastResult: SearchResult | null = null;
  #isSubscribed = false;

  override connectedCallback() {
    if (!this.#isSubscribed) this.layout.workshop.redraws(this);
    this.#isSubscribed = true;
    super.connectedCallback();
    void this.#load();
  }

  readonly #load = async () => {
    try {
      const [listed] = await Promise.all([loadExamples().catch(() => null), tracked(import("./editor.js"))]);
      this.api = parseApi(listed?.types ?? "");
    } catch (error) {
      this.loadFailure = errorText(error);
    }
  };

  /**
   * When a search has just ended, closes the reference to make room for its result. A counterexample also scrolls to
   * the user's first change.
   */
  protected override willUpdate() {
    const { searchResult, source, text } = this.layout.workshop;
    const isNew = searchResult !== this.#lastResult;
    this.#lastResult = searchResult;
    if (!isNew || !searchResult) return;
    this.copyStatus = "";
    if (this.wantsReference) this.wantsReference = null;
    if (!searchResult.found) return;
    // Only an example has `changes`, its prepared edits.
    const line = source?.changes.length ? difference(originalOf(source), text)?.line : undefined;
    if (line) void this.updateComplete.then(() => this.editor?.reveal(line));
  }

  /** Scrolls the editor to the handler that has just run, after the user has made a single step forward or back. */
  protected override async updated(changed: PropertyValues<this>) {
    const before = changed.get("view");
    const { view, editor } = this;
    const line = view?.frame.protocol?.line;
    if (!before || !line || !editor || this.playing || before.opened !== view.opened) return;
    await editor.updateComplete;
    // A view has `before`, the nodes before the last step, only after a single step forward.
    const hasSteppedForward = Boolean(view.before);
    const hasSteppedBack = view.frame.moment.step === before.frame.moment.step - 1;
    if (hasSteppedForward || hasSteppedBack) editor.reveal(line);
  }

  readonly toggleReference = () => {
    this.wantsReference = !this.#showsReference;
  };

  /**
   * Whether the reference is open. Until the user chooses, it is open only for the starter program, while no search has
   * a result.
   */
  get #showsReference(): boolean {
    const { source, searchResult } = this.layout.workshop;
    return this.wantsReference ?? (source?.code === STARTER.code && !searchResult);
  }

  override render() {
    const { workshop, isLaboratory } = this.layout;
    const { source, draft, text, isCurrent } = workshop.document;
    if (!source || !draft || !this.api)
      return html`<p class="waiting soft" role="status">${this.loadFailure ?? "Downloading the editor…"}</p>`;
    const result = isLaboratory ? workshop.searchResult : null;
    const isExample = source.changes.length > 0;
    const editor = html`<sb-protocol-code
      .label=${`Program: ${source.title}`}
      .code=${text}
      .known=${this.#editorContext(this.api)}
      .original=${isExample ? originalOf(source) : null}
      .running=${!this.playing && isCurrent ? (this.view?.frame.protocol?.line ?? null) : null}
      .problem=${this.#currentProblem()}
      @edit=${(event: CustomEvent<string>) => workshop.type(event.detail)}
      @run=${this.layout.test}
    ></sb-protocol-code>`;
    // Each source has an editor of its own, so that undo never brings the text of another.
    return html`${keyed(draft.key, editor)}
      <sb-draft-status .draft=${draft} .file=${fileNameOf(source)} ?deletable=${source.key.startsWith(OWN)}
        @restore=${(event: CustomEvent<string>) => workshop.replace(event.detail)}></sb-draft-status>
      <div class="bar row small">
        <p role="status">${this.#status()}</p>
        ${!isLaboratory && isExample ? this.layout.changeButton() : nothing}
        ${
          isLaboratory && isExample && text === source.code && !source.key.startsWith(OWN)
            ? html`<button title="Open a short program to write your own protocol in" @click=${this.#startOwn}>Write your own</button>`
            : nothing
        }
        ${
          text === source.code
            ? nothing
            : html`<button title="Put back the code that this began as. Your text is set aside"
                @click=${() => workshop.replace(source.code)}>Restore the original</button>`
        }
        <button aria-expanded=${this.#showsReference} title=${this.layout.withKey("The API of protocols", "k")} @click=${this.toggleReference}
          >Reference <span aria-hidden="true">${this.#showsReference ? "▾" : "▴"}</span></button>
      </div>
      ${
        this.#showsReference
          ? html`<div class="reference" role="group" aria-label="Reference" tabindex="0">${drawReference(this.api)}</div>`
          : nothing
      }
      ${
        // The reference takes its place when the user asks for that.
        result && !this.#showsReference ? this.#drawResult(result) : nothing
      }`;
  }

  #drawResult({ found, heading, totals, properties }: SearchResult) {
    const title = found
      ? (heading ?? "Counterexample")
      : sentence(verdictWithoutFailure(totals, properties.length).text);
    const show = (status: CopyStatus) => {
      this.copyStatus = status;
    };
    return html`<div class="found" role="group" aria-label=${found ? "Counterexample" : "Result of the search"} tabindex="0">
      <div class="row small"><h3>${title}</h3>${found ? drawCopyButtons(found, show, { file: this.layout.workshop.fileName }) : nothing}</div>
      <p class="fine" aria-live="polite">${this.copyStatus}</p>
      ${found ? drawEvents(found.beats) : nothing} ${drawCoverage(totals.faults, runsLeftOut(totals))}</div>`;
  }

  /** Opens the user's own protocol, which begins as the starter. */
  readonly #startOwn = () => {
    const { workshop } = this.layout;
    workshop.open(STARTER).catch((error: unknown) => workshop.connection.showError(error));
  };

  /** Draws the status line: an error in the text, a warning that actions were left out, or whether it runs. */
  #status() {
    const { workshop } = this.layout;
    const { mistake } = workshop;
    const { leftOut } = workshop.run;
    if (mistake) {
      const { line, message, where } = mistake;
      const hasLine = line !== null && line <= workshop.text.split("\n").length;
      const place = hasLine
        ? html`<button class="link" title="Put the caret there" @click=${() => this.editor?.goTo(line)}>Line ${line}</button> is wrong.`
        : nothing;
      // With a line, the editor shows the sentence.
      return html`<span class="warn" aria-hidden="true">⚠</span> ${place}
        <span class=${hasLine ? "hidden-text" : ""}>${sentence(message)}</span> ${CONSEQUENCES[where]}`;
    }
    if (leftOut > 0)
      return html`<span class="warn">${count(leftOut, "action")} of the previous run ${leftOut === 1 ? "is" : "are"} left out: this version
        lacks the request, message, timer or node.</span>`;
    // The stage does not run the text in the editor, and no run of that text is about to start.
    if (!workshop.document.isCurrent && !workshop.isPending)
      return html`The stage shows another version. <button class="link" title="Run the text in the editor" @click=${() => workshop.set({})}>Run mine</button>`;
    return html`<span class="soft">Runs again at each pause in typing, with the same faults.</span>`;
  }

  /**
   * Returns the error to mark in the editor; null if no line has one. An unchanged error is the same object, which
   * avoids a redraw.
   */
  #currentProblem(): ScriptProblem | null {
    const { mistake, text } = this.layout.workshop;
    const line = mistake?.line ?? null;
    if (!mistake || line === null || line > text.split("\n").length) return null;
    const message = /[.!?]$/.test(mistake.message) ? mistake.message : `${mistake.message}.`;
    if (this.#problem?.line !== line || this.#problem.message !== message)
      this.#problem = { line, column: null, message };
    return this.#problem;
  }

  /** Returns what the editor needs for suggestions and tooltips: the API, and the fields of a node's state. */
  #editorContext(api: Api): EditorContext {
    const { checks, connection } = this.layout.workshop;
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
    const nodes = (connection.view?.frame.nodes ?? []).filter(({ kind }) => kind === "node").map(({ name }) => name);
    return { api, nodes, fields: checks.fields, aboutField };
  }
}
