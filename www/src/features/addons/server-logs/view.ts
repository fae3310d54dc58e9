// The place Server logs, for a user's own servers: the answer, the picture and the lines, with a column of panels
// beside them.

import { isUnderstood } from "@splitbrain/shared/addons/server-logs/answer.js";
import { count, errorText, sentence } from "@splitbrain/shared/format.js";
import type { Rule } from "@splitbrain/shared/internal/engine.js";
import type { LogPlay } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { type Connection, Handled } from "../../../engine/connection.js";
import { preview } from "../../../engine/preview.js";
import { listedAs, listing } from "../../../engine/stories.js";
import { isNarrow } from "../../../ui/dom/dom.js";
import { consume, indexAfterKey, keys } from "../../../ui/dom/focus.js";
import { isForLaboratory } from "../../../ui/dom/laboratory-event.js";
import type { Theme } from "../../../ui/style/palette.js";
import { openStory } from "../../lessons/contents.js";
import { drawHeadline, drawStory } from "./answer.js";
import type { Drawn } from "./drawn.js";
import { lineLink, ReadingElement } from "./element.js";
import { reading } from "./reading.js";
import { drawReport } from "./report.js";
import { saveReport } from "./save.js";
import { addText, drawFiles, drawStorageFailure, drawWelcome, fileChoice } from "./sources.js";
import { viewStyle } from "./style.js";
import "./lines.js";
import "./picture.js";
import "./pattern-editor.js";

const TABS = ["Report", "What happened", "Patterns", "Files"] as const;
type Tab = (typeof TABS)[number];

/** Starts the engine, so that it is there when files come. */
export const warmUp = (): void => reading.warmUp();

/** Takes the files that were dropped on the page, and the encoded patterns in its address, which may be empty. */
export async function receive(
  files: readonly File[],
  code: string,
  entries?: readonly (FileSystemEntry | null)[],
): Promise<void> {
  if (files.length > 0 || code) await reading.add(files, code, entries);
}

@customElement("sb-server-logs")
export class ServerLogsView extends ReadingElement {
  static override styles = viewStyle;

  @property({ attribute: false }) connection!: Connection;
  @property() theme: Theme = "light";
  @state() private tab: Tab = "Report";
  /** What came of “Play this here”, and for which reading. */
  @state() private played: { readonly of: Drawn; readonly play: LogPlay } | null = null;
  @state() private opensStory = false;
  @state() private rules: readonly Rule[] = [];

  /** The files for which the panel was last chosen. */
  #files: unknown = null;

  constructor() {
    super();
    this.addEventListener(
      "sb-picture",
      () => isNarrow() && this.renderRoot.querySelector("sb-logs-picture, sb-log-lines")?.scrollIntoView(),
    );
  }

  /**
   * Listens to the document, since the focus may be on no control: for example after the button that had it has gone.
   */
  override connectedCallback() {
    super.connectedCallback();
    document.addEventListener("keydown", this.#onKeyDown);
    document.addEventListener("paste", this.#onPaste);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    document.removeEventListener("keydown", this.#onKeyDown);
    document.removeEventListener("paste", this.#onPaste);
  }

  /** New files open with their report, or with their sentences if none of them is understood. */
  protected override willUpdate() {
    const { drawn, files, isRunning } = reading;
    if (files.length === 0) this.tab = "Report";
    if (!drawn || isRunning || files === this.#files) return;
    this.#files = files;
    if (this.rules.length === 0 && drawn.report.verdicts.some(({ findings }) => findings.length > 0))
      void this.#loadRules();
    if (!isUnderstood(drawn.report)) this.tab = "Patterns";
    else if (this.tab !== "Files") this.tab = "Report";
  }

  /** Without the rules, a finding names its rule and does not quote it. */
  async #loadRules() {
    const [view] = await preview({ workers: 0 }).catch(() => []);
    this.rules = view?.rules ?? [];
  }

  // ── Drawing ────────────────────────────────────────────────────────────────────────────────────────────────────

  override render() {
    const { drawn } = reading;
    return html`<div class="main ${drawn ? "" : "alone"}">${drawn ? this.#drawLogs(drawn) : this.#drawWithoutLogs()}</div>
      ${drawn ? this.#drawSide(drawn) : nothing} ${this.#drawMessages()}`;
  }

  #drawActions(drawn: Drawn) {
    return html`<div class="row actions">${fileChoice("Add files…")}
      ${
        drawn.length > 0
          ? html`<button title="Downloads the report as Markdown with an SVG picture, in one .zip (s)" @click=${this.#save}>Save report</button>
            <button class="primary" title="Replays the elections of these logs on the built-in Raft, as far as it behaves the same (p)"
              aria-busy=${this.opensStory} @click=${this.#play}>${this.opensStory ? "Opening…" : "Play this here"}</button>`
          : nothing
      }</div>`;
  }

  #drawLogs(drawn: Drawn) {
    return html`<div class="top">${drawHeadline(drawn)} ${this.#drawActions(drawn)} ${drawStorageFailure()}</div>
      ${drawn.length > 0 ? html`<sb-logs-picture .drawn=${drawn} .theme=${this.theme}></sb-logs-picture>` : nothing}
      ${isUnderstood(drawn.report) ? nothing : html`<p class="empty">The diagram appears here as you add patterns.</p>`}
      <sb-log-lines .drawn=${drawn}></sb-log-lines>`;
  }

  #drawWithoutLogs() {
    const { files, isRunning } = reading;
    if (files.length === 0) return drawWelcome();
    return html`<div class="welcome">
      <h1>${isRunning ? "Your logs are being read." : "Your logs are not read yet."}</h1>
      ${
        isRunning
          ? nothing
          : html`<p><button class="primary" title="Reads these files from their beginning"
        @click=${() => void reading.setFiles(files)}>Read them</button></p>${drawFiles()}`
      }
    </div>`;
  }

  #drawSide(drawn: Drawn) {
    const onKeyDown = (event: KeyboardEvent) => {
      const next = indexAfterKey(event.key, TABS.indexOf(this.tab), TABS.length, { ArrowRight: 1, ArrowLeft: -1 });
      if (next === null) return;
      consume(event, () => this.#show(TABS[next] as Tab));
      this.renderRoot.querySelector<HTMLElement>(`#tab-${next}`)?.focus();
    };
    return html`<div class="side" role="region" aria-label="Panels of the logs">
      <div class="tabs" role="tablist" aria-label="Panels of the logs" @keydown=${onKeyDown}>${TABS.map(
        (
          tab,
          i,
        ) => html`<button role="tab" id="tab-${i}" aria-controls="panel" aria-selected=${tab === this.tab} tabindex=${tab === this.tab ? 0 : -1}
          title="${tab} (${i + 1})" @click=${() => this.#show(tab)}>${tab}</button>`,
      )}</div>
      ${keyed(
        this.tab,
        html`<div class="panel" role="tabpanel" id="panel"
        aria-labelledby="tab-${TABS.indexOf(this.tab)}" tabindex="0">${this.#drawPanel(drawn)}</div>`,
      )}
    </div>`;
  }

  #drawPanel(drawn: Drawn) {
    if (this.tab === "Patterns") return html`<sb-log-patterns></sb-log-patterns>`;
    if (this.tab === "Files") return drawFiles();
    if (this.tab === "What happened") return drawStory(drawn);
    const links = {
      rules: this.rules,
      openStory: (name: string) => void this.#openOurStory(name),
    };
    return html`${this.played?.of === drawn ? drawPlayed(this.played.play) : nothing} ${keyed(drawn, drawReport(drawn, links))}`;
  }

  #drawMessages() {
    const { progress, problem, refusals, note, older, files } = reading;
    if (progress)
      return html`<div class="message going" role="group" aria-label="Reading the logs"><span>${progress.words}</span>
        <button title="Stops reading. The files stay (Escape)" @click=${() => reading.cancel()}>Cancel</button>
        <progress aria-label="Reading the logs" max="1" value=${progress.done ?? nothing}></progress></div>`;
    const errors = [...refusals, ...(problem ? [problem] : [])];
    if (errors.length === 0 && !note && older.length === 0) return nothing;
    const onlyNew = () => void reading.setFiles(files.filter((file) => !older.includes(file)));
    return html`<div class="message ${errors.length > 0 ? "error" : ""}" role=${errors.length > 0 ? "alert" : "status"}>
      <div>${[...errors, ...(note ? [note] : [])].map((text) => html`<p>${text}</p>`)}${
        older.length > 0
          ? html`<p>The new logs are checked with the ${count(older.length, "earlier file")}, as one run of one cluster.
              <button class="link" title="Removes the earlier files" @click=${onlyNew}>Read only the new ones</button></p>`
          : nothing
      }</div>
      <button aria-label="Dismiss" title="Dismiss (Escape)" @click=${() => reading.dismiss()}>✕</button></div>`;
  }

  // ── Doing ──────────────────────────────────────────────────────────────────────────────────────────────────────

  #show(tab: Tab) {
    this.tab = tab;
  }

  readonly #save = async () => {
    try {
      if (reading.drawn?.length) await saveReport(reading.drawn);
    } catch (error) {
      reading.problem = sentence(errorText(error));
      reading.redraw();
    }
  };

  /** Opens the elections of the logs as a story, and says where it stops. Without any election, the panel says why. */
  readonly #play = () =>
    this.#openAsStory(async () => {
      const of = reading.drawn;
      const play = await reading.play();
      if (!of || !play) return;
      this.played = { of, play };
      this.tab = "Report";
      if (play.elections === 0 && !play.stop) return;
      await openStory(this.connection, listedAs(play.story));
      const { stop } = play;
      if (!stop) return;
      const where = `This story stops at ${reading.nameOf(stop.place)} of your logs.`;
      this.connection.showNotice(`${where} ${sentence(stop.why_in_story)}`);
      reading.chooseFact(stop.fact);
    });

  /** Opens one of our stories by its name, which may lack its folder. */
  #openOurStory(wanted: string) {
    return this.#openAsStory(async () => {
      const listed = (await listing()).stories.find(({ name }) => name === wanted || name.endsWith(`/${wanted}`));
      if (!listed) throw new Error(`There is no story “${wanted}” here.`);
      await openStory(this.connection, listed);
    });
  }

  /** Calls `open`. The frame shows a story that it opens, and Back returns from there. An error is shown here. */
  async #openAsStory(open: () => Promise<void>) {
    if (this.opensStory || reading.isRunning) return;
    this.opensStory = true;
    try {
      await open();
    } catch (error) {
      if (!(error instanceof Handled)) reading.problem = sentence(errorText(error));
    } finally {
      this.opensStory = false;
    }
  }

  readonly #keys = keys({
    o: () => this.renderRoot.querySelector<HTMLElement>("input[type=file]")?.click(),
    p: () => reading.drawn?.length && void this.#play(),
    s: () => void this.#save(),
    u: () => reading.patterns.canUndo && void reading.undo(),
    Escape: () => (reading.isRunning ? reading.cancel() : reading.dismiss()),
    ...Object.fromEntries(TABS.map((tab, i) => [i + 1, () => this.#show(tab)])),
  });

  /** A key that went to the body comes a second time, because `main.ts` passes it on to the page. */
  readonly #onKeyDown = (event: KeyboardEvent) =>
    event.target === document.body || !isForLaboratory(event) || this.#keys(event);

  /** Reads what is pasted outside a field: files, or the text of a log. */
  readonly #onPaste = (event: ClipboardEvent) => {
    const [target] = event.composedPath();
    if (!isForLaboratory(event)) return;
    if (!event.clipboardData || (target instanceof Element && target.matches("input, textarea"))) return;
    if (event.clipboardData.files.length > 0) void reading.add([...event.clipboardData.files]);
    else addText(event.clipboardData.getData("text"));
  };
}

const playedToTheEnd = ({ elections }: LogPlay) =>
  elections === 0
    ? "These logs contain no election that can be replayed."
    : `The built-in Raft replays the ${count(elections, "election")} in your logs as this story.`;

function drawPlayed(play: LogPlay) {
  const { stop, remarks } = play;
  return html`<section class="played" aria-label="Played here"><h2>Played here</h2>
    <p role="status">${stop ? html`The story stops at ${lineLink(stop.place)}. ${sentence(stop.why)}` : playedToTheEnd(play)}</p>
    ${remarks.map((remark) => html`<p class="soft">${remark}</p>`)}</section>`;
}
