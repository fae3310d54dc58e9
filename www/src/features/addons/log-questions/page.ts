// The page on which a user draws or pastes logs, and gets the answers while typing.

import { errorText } from "@splitbrain/shared/format.js";
import { encode } from "@splitbrain/shared/link.js";
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { Connection } from "../../../engine/connection.js";
import { extras, openRun } from "../../../engine/extras.js";
import { PLACES, sharedAddress } from "../../../model/places.js";
import { copyOrShow } from "../../../ui/dom/copy.js";
import { send, textOf } from "../../../ui/dom/dom.js";
import "../../../ui/drafts/status.js";
import { draftAt } from "../../../ui/drafts/store.js";
import { Connected } from "../../../ui/panel.js";
import { type Answers, drawReachability, drawSafety, drawWinners } from "./answers.js";
import { drawGrid, type Edit } from "./grid.js";
import { FIGURE_7, PRESETS } from "./presets.js";
import { drawingStyle } from "./style.js";

const draft = draftAt("splitbrain.drawing");
draft.original = FIGURE_7;
for (const rows of Object.values(PRESETS)) draft.supplied.add(rows);

@customElement("sb-drawing")
export class DrawingPage extends Connected {
  static override styles = drawingStyle;

  /** The run whose present moment can be drawn. */
  @property({ attribute: false }) run: Connection | null = null;
  /** The rows of a link, encoded as a query's value. */
  @property() section = "";
  /** The answers about the last rows that could be read. */
  @state() private answers: Answers | null = null;
  @state() private error = "";
  @state() private copied: unknown = nothing;
  #asked: string | null = null;
  #isAsking = false;

  constructor() {
    super();
    draft.listeners.add(() => this.requestUpdate());
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    if (changed.has("section") && this.section) draft.replace(this.#linkedRows);
    void this.#ask();
  }

  protected override updated() {
    // Otherwise a reload would bring back the rows of the link.
    if (this.section && draft.text !== this.#linkedRows) send(this, "sb-go", PLACES.drawing.address);
  }

  get #linkedRows(): string {
    return new URLSearchParams(`rows=${this.section}`).get("rows") ?? "";
  }

  async #ask(): Promise<void> {
    const rows = draft.text;
    if (this.#isAsking || rows === this.#asked) return;
    this.#isAsking = true;
    this.#asked = rows;
    this.copied = nothing;
    try {
      const answers = { rows, ...(await extras.askAboutLogs(rows)) };
      if (rows === draft.text) {
        this.answers = answers;
        this.error = "";
        this.answers = { ...answers, reachability: await extras.canArise(rows) };
      }
    } catch (error) {
      this.error = errorText(error);
    }
    this.#isAsking = false;
    this.requestUpdate();
  }

  readonly #edit: Edit = (row, change) =>
    this.#attempt(async () => {
      if (!this.answers) return;
      Object.assign(this.answers.drawing.servers[row] ?? {}, change);
      const comments = draft.text.match(/^\s*#.*/gm) ?? [];
      draft.edit([...comments, await extras.rowsOfDrawing(this.answers.drawing)].join("\n"));
    });

  /** Rows that are pasted into a cell replace the drawing. */
  readonly #onPaste = (event: ClipboardEvent) => {
    const text = event.clipboardData?.getData("text") ?? "";
    if (/^\s*\d*\s*$/.test(text)) return;
    event.preventDefault();
    draft.replace(text);
  };

  #attempt(work: () => Promise<void>): void {
    work().catch((error) => this.connection.showError(error));
  }

  readonly #takeMoment = () =>
    this.#attempt(async () => {
      if (!this.run?.view) return;
      const { at, step } = this.run.view.frame.moment;
      const run = await openRun(extras, {
        script: await this.run.script(),
        programs: this.run.programs === "run",
        place: { at, step },
      });
      const rows = await extras.rowsOfRun(run).finally(() => run.free());
      draft.supplied.add(rows);
      draft.replace(rows);
    });

  readonly #start = () =>
    this.#attempt(async () => {
      const logs = this.answers?.drawing.servers ?? [];
      const run = await extras.Playground.open({ servers: logs.length, workers: 0, logs });
      const script = await run.script().finally(() => run.free());
      send(this, "sb-go", sharedAddress(script, await encode(script), "raft"));
    });

  readonly #copyLink = async () => {
    const rows = String(new URLSearchParams({ "": draft.text })).slice(1);
    this.copied = await copyOrShow(new URL(`${PLACES.drawing.address}/${rows}`, location.href).href, "Link to copy");
  };

  override render() {
    const { answers, error, connection } = this;
    const asker = { connection, address: PLACES.drawing.address };
    const sections = answers
      ? [drawReachability, drawWinners, drawSafety].map((draw) => draw(answers, asker))
      : nothing;
    const takeMoment = html`<button title="Draws the moment at which you left the run" @click=${this.#takeMoment}>Use the open run</button>`;
    return html`<article>
      <section class="input">
        <div class="row small"><h1>Ask about logs</h1>
          <select aria-label="Figure of the paper" @change=${(event: Event) => draft.replace(textOf(event))}>
            <option disabled .selected=${live(!Object.values(PRESETS).includes(draft.text))}>Your own logs</option>
            ${Object.entries(PRESETS).map(([name, rows]) => html`<option value=${rows} .selected=${live(rows === draft.text)}>${name}</option>`)}</select>
          ${this.run?.view?.config.servers ? takeMoment : nothing}</div>
        <div ?inert=${Boolean(error)} @paste=${this.#onPaste}>${answers ? drawGrid(answers.drawing, answers, this.#edit) : nothing}</div>
        <label class="field">Each number is a term, and solid entries are safe. Edit a cell, or paste one row per server:
          <textarea class="mono" rows="7" wrap="off" spellcheck="false" autocapitalize="off" aria-label="Rows" aria-invalid=${Boolean(error)}
            .value=${live(draft.text)} @focus=${(event: Event) => draft.supplied.has(draft.text) && (event.target as HTMLTextAreaElement).select()}
            @input=${(event: Event) => draft.edit(textOf(event))}></textarea></label>
        ${
          error
            ? html`<p class="hold" role="alert">${error}</p>`
            : html`<p class="fine"
                >A row can end with <code>leader</code>, <code>crashed</code>, <code>term 3</code>, <code>vote S2</code> or <code>commit 2</code>.<br />
                <b>Assumed:</b> ${answers?.assumptions.join(" ")}</p>`
        }
        <sb-draft-status .draft=${draft} file="logs.txt" @restore=${(event: CustomEvent<string>) => draft.replace(event.detail)}></sb-draft-status>
        <div class="row small">
          <button class="primary" ?disabled=${Boolean(error) || answers?.contradictions.length !== 0} @click=${this.#start}>Start from these logs</button>
          <button @click=${this.#copyLink}>Copy link</button><span class="fine" role="status">${this.copied}</span></div>
      </section>
      <div class="answers" ?inert=${answers?.rows !== draft.text}>${sections}</div>
    </article>`;
  }
}
