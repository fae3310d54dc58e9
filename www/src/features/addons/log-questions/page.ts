// The page on which a user draws or pastes logs, and gets the answers while typing.

import { errorText } from "@splitbrain/shared/format.js";
import { encode } from "@splitbrain/shared/link.js";
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { Connection } from "../../../engine/connection.js";
import { extras, openRun } from "../../../engine/extras.js";
import { addressOfRows, PLACES, sharedAddress, withPlace } from "../../../model/places.js";
import { copyOrShow } from "../../../ui/dom/copy.js";
import { send, textOf } from "../../../ui/dom/dom.js";
import { isForLaboratory } from "../../../ui/dom/laboratory-event.js";
import { runFrom } from "./start.js";
import "../../../ui/drafts/status.js";
import type { Drawing } from "@splitbrain/shared/internal/extras.js";
import { draftAt } from "../../../ui/drafts/store.js";
import { Connected } from "../../../ui/panel.js";
import { drawSafety, drawWinners, hasDoubtfulSize } from "./answers.js";
import { type Answers, looksPartial, quickAnswers, searchedAnswers, startingServers } from "./ask.js";
import { drawGrid, type Edit } from "./grid.js";
import { FIGURE_7, PRESETS } from "./presets.js";
import { drawReachability } from "./reachability.js";
import { drawChoice, drawNotes, type Reading } from "./reading.js";
import { drawRepairs, type Repairs } from "./repairs.js";
import { drawingStyle } from "./style.js";

const draft = draftAt("splitbrain.drawing");
draft.original = FIGURE_7;
for (const rows of Object.values(PRESETS)) draft.supplied.add(rows);

/** The sizes for which a run can be searched. The rows can state a larger one. */
const OFFERED_SIZES = [2, 3, 4, 5, 6, 7, 8, 9];

/** Returns the rows below the comments of the user's text. */
function withComments(rows: string): string {
  const comments = draft.text.match(/^\s*#.*/gm) ?? [];
  return [...comments, rows].join("\n");
}

@customElement("sb-drawing")
export class DrawingPage extends Connected {
  static override styles = drawingStyle;

  /** The run whose present moment can be drawn. */
  @property({ attribute: false }) run: Connection | null = null;
  /** The rows of a link, encoded as a query's value. */
  @property() section = "";
  /** The answers about the last rows that could be read. */
  @state() private answers: Answers | null = null;
  @state() private repairs: Repairs | null = null;
  @state() private reading: Reading | null = null;
  @state() private error = "";
  @state() private copied: unknown = nothing;
  #asked: string | null = null;
  /** The text for which the answers hold. */
  #answered: string | null = null;
  /** The name of the server whose repairs the user has asked for. */
  #chosenLeader: string | undefined;
  #isAsking = false;
  /** The number of changes to the drawing that are not yet written as rows. */
  #unwrittenChanges = 0;

  constructor() {
    super();
    draft.listeners.add(() => this.requestUpdate());
  }

  override connectedCallback() {
    super.connectedCallback();
    document.addEventListener("paste", this.#onPaste, { signal: this.signal });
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
    const { text } = draft;
    if (this.#isAsking || text === this.#asked) return;
    this.#isAsking = true;
    this.#asked = text;
    this.copied = nothing;
    try {
      await this.#answer(text);
    } catch (error) {
      this.error = errorText(error);
      this.reading = null;
    }
    this.#isAsking = false;
    this.requestUpdate();
  }

  /** Shows the quick answers, and then those of the search. Stops if the user changes the text meanwhile. */
  async #answer(text: string): Promise<void> {
    // The other readings stay on offer until the user edits the chosen one.
    const { reading } = this;
    const chosen = reading?.readings.find(({ rows }) => withComments(rows) === text)?.rows;
    this.reading = reading?.question && chosen ? { ...reading, chosen } : await extras.readLogs(text);
    this.error = "";
    if (this.reading.mustChoose && !this.reading.chosen) {
      this.answers = null;
      return;
    }

    const quick = await quickAnswers(extras, text);
    if (!(await this.#show(text, quick))) return;
    await this.#show(text, await searchedAnswers(extras, quick));
  }

  /** Shows the answers with their repairs. Returns false if they are about an earlier text. */
  async #show(text: string, answers: Answers): Promise<boolean> {
    const { rows, drawing, leaders } = answers;
    const leader = leaders.find((row) => drawing.names[row] === this.#chosenLeader) ?? leaders[0];
    const repairs = leader === undefined ? null : { leader, followers: await extras.repairsBy(rows, leader) };
    if (text !== draft.text || this.#unwrittenChanges > 0) return false;

    this.answers = answers;
    this.repairs = repairs;
    // The search may still change the size of the cluster, and with it all answers.
    this.#answered = looksPartial(answers) && !answers.reachability ? null : text;
    return true;
  }

  readonly #chooseLeader = (row: number) => {
    this.#chosenLeader = this.answers?.drawing.names[row];
    const { answers } = this;
    // A search that still runs uses the choice when it ends.
    if (answers?.reachability) this.#attempt(() => this.#show(draft.text, answers));
  };

  readonly #chooseReading = (rows: string) => {
    const text = withComments(rows);
    // The user's own text is set aside once. Another reading of it need not be.
    if (this.reading?.chosen) draft.edit(text);
    else draft.replace(text);
  };

  readonly #edit: Edit = (row, change) => this.#change((drawing) => Object.assign(drawing.servers[row] ?? {}, change));

  readonly #resize = (size: number | undefined) => this.#change((drawing) => Object.assign(drawing, { size }));

  /** Changes the drawing, and writes it as rows. A text with more in it than the rows keep is set aside. */
  #change(change: (drawing: Drawing) => void): void {
    this.#attempt(async () => {
      if (!this.answers) return;
      change(this.answers.drawing);
      // The next key may lead into a column that this change has added.
      this.requestUpdate();

      this.#unwrittenChanges++;
      const rows = await extras.rowsOfDrawing(this.answers.drawing).finally(() => this.#unwrittenChanges--);
      const text = withComments(rows);
      // Answers may have been discarded meanwhile, even if the text stays the same.
      this.#asked = null;
      this.requestUpdate();
      if (this.reading?.notes.length) draft.replace(text);
      else draft.edit(text);
    });
  }

  /** Rows that are pasted into a cell, or outside any field, replace the drawing. */
  readonly #onPaste = (event: ClipboardEvent) => {
    const [target] = event.composedPath();
    const isForField = target instanceof Element && target.matches(":read-write:not(.cell input)");
    if (isForField || !isForLaboratory(event)) return;

    const text = event.clipboardData?.getData("text") ?? "";
    if (/^\s*\d*\s*$/.test(text)) return;
    event.preventDefault();
    draft.replace(text);
  };

  #attempt(work: () => Promise<unknown>): void {
    work().catch((error) => this.connection.showError(error));
  }

  readonly #takeMoment = () =>
    this.#attempt(async () => {
      if (!this.run?.view) return;
      const { at, step } = this.run.view.frame.moment;
      const run = await openRun(extras, {
        script: await this.run.savedRun(),
        programs: this.run.programs === "run",
        place: { at, step },
      });
      const drawn = await quickAnswers(extras, await extras.rowsOfRun(run).finally(() => run.free()));
      // The size of a run is known, so the page must not guess another.
      const rows = looksPartial(drawn)
        ? await extras.rowsOfDrawing({ ...drawn.drawing, size: drawn.size })
        : drawn.rows;
      draft.supplied.add(rows);
      draft.replace(rows);
    });

  readonly #start = () =>
    this.#attempt(async () => {
      const logs = this.answers && startingServers(this.answers);
      if (!logs) return;
      const savedRun = withPlace(await runFrom(logs), "raft");
      send(this, "sb-go", sharedAddress(await encode(savedRun)));
    });

  readonly #copyLink = async () => {
    this.copied = await copyOrShow(new URL(addressOfRows(draft.text), location.href).href, "Link to copy");
  };

  #drawSize({ drawing, size }: Answers) {
    const drawn = drawing.servers.length;
    const sizes = new Set([drawn, ...OFFERED_SIZES.filter((offered) => offered > drawn), size]);
    const options = [...sizes].map(
      (one) => html`<option value=${one} .selected=${live(one === drawing.size)}>${one}</option>`,
    );
    return html`<div class="row small"><label>Servers in the cluster
      <select @change=${(event: Event) => this.#resize(Number(textOf(event)) || undefined)}>
        <option value="" .selected=${live(!drawing.size)}>${drawing.size ? "not given" : `${size} (assumed)`}</option>${options}</select></label>
      ${size > drawn ? html`<span class="soft">${size - drawn} not drawn</span>` : nothing}</div>`;
  }

  #drawAnswers(answers: Answers) {
    const host = { connection: this.connection, address: PLACES.drawing.address, resize: this.#resize };
    const repairs = drawRepairs(answers, this.repairs, host, this.#chooseLeader);
    const others = [drawWinners(answers, host), drawSafety(answers, host)];
    // Two rows are usually drawn to ask about the repair.
    return [
      drawReachability(answers, host),
      answers.drawing.servers.length === 2 ? [repairs, others] : [others, repairs],
    ];
  }

  override render() {
    const { answers, error, reading } = this;
    const grid = answers ? [drawGrid(answers.drawing, answers, this.#edit), this.#drawSize(answers)] : nothing;
    const assumed = answers ? html`<b>Assumed:</b> ${answers.assumptions.join(" ")}` : nothing;
    const condition = answers && hasDoubtfulSize(answers) ? ` if there are only ${answers.size} servers` : "";
    const takeMoment = html`<button title="Draws the moment at which you left the run" @click=${this.#takeMoment}>Use the open run</button>`;
    return html`<article>
      <section class="input">
        <div class="row small"><h1>Ask about logs</h1>
          <select aria-label="Figure of the paper" @change=${(event: Event) => draft.replace(textOf(event))}>
            <option disabled .selected=${live(!Object.values(PRESETS).includes(draft.text))}>Your own logs</option>
            ${Object.entries(PRESETS).map(([name, rows]) => html`<option value=${rows} .selected=${live(rows === draft.text)}>${name}</option>`)}</select>
          ${this.run?.view?.config.servers ? takeMoment : nothing}</div>
        <div ?inert=${Boolean(error)}>${grid}</div>
        <label class="field">Each number is a term, and solid entries are safe${condition}. Type terms with spaces between them, or paste one row per server:
          <textarea class="mono" rows="7" wrap="off" spellcheck="false" autocapitalize="off" aria-label="Rows" aria-invalid=${Boolean(error)}
            .value=${live(draft.text)} @focus=${(event: Event) => draft.supplied.has(draft.text) && (event.target as HTMLTextAreaElement).select()}
            @input=${(event: Event) => draft.edit(textOf(event))}></textarea></label>
        ${drawNotes(reading)}
        ${
          error
            ? html`<p class="warn" role="alert">${error}</p>`
            : html`<p class="fine"
                >A row can end with <code>leader</code>, <code>crashed</code>, <code>term 3</code>, <code>vote S2</code> or <code>commit 2</code>.<br />
                ${assumed}</p>`
        }
        <sb-draft-status folded .draft=${draft} file="logs.txt" @restore=${(event: CustomEvent<string>) => draft.replace(event.detail)}></sb-draft-status>
        <div class="row small">
          <button class="primary" ?disabled=${Boolean(error) || !answers || !startingServers(answers)} @click=${this.#start}>Start from these logs</button>
          <button @click=${this.#copyLink}>Copy link</button><span class="fine" role="status">${this.copied}</span></div>
      </section>
      <div class="answers">${drawChoice(reading, this.#chooseReading)}
        <div class="answers" ?inert=${this.#answered !== draft.text}>${answers ? this.#drawAnswers(answers) : nothing}</div></div>
    </article>`;
  }
}
