// The history panel: the operations of this run's clients, or of a file, as bars over time, and whether they are linearizable.

import { count, cut, seconds, span, trim } from "@splitbrain/shared/format.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import type { Way } from "splitbrain";
import type { JudgedKey, TestNote } from "splitbrain/extras";
import { type Standings, standingsOf } from "../../model/history.js";
import { DEFAULT_MIX, toggled } from "../../model/load.js";
import { highlightOf, isOperation } from "../../model/operation-trace.js";
import { nameIn } from "../../model/view.js";
import { download, send, textOf } from "../../ui/dom/dom.js";
import { statusOf } from "../../ui/search-panel.js";
import type { Theme } from "../../ui/style/palette.js";
import { type HistoryFormat, historiesOf, type Source } from "./histories.js";
import "./chart.js";
import "./source.js";
import { Panel } from "../../ui/panel.js";
import { drawWay, wayStyle } from "../key-value/operation-trace.js";
import type { HistoryChart } from "./chart.js";
import { remarksOn } from "./options.js";
import { headOf, noteOf } from "./record.js";
import { detailsOf, linearized, tableOf } from "./text.js";

/** A trace through the cluster is available for this many operations of the run. */
const FOLLOWED = 256;

/** In the history of a run, a process is the client's node plus this number for each restart of the client. */
const PROCESSES_PER_RESTART = 65_536;

/** The notes of a history that is not the record of a test. */
const NO_NOTES: readonly TestNote[] = [];

const FILES: Readonly<Record<HistoryFormat, { name: string; file: string; title: string }>> = {
  porcupine: {
    name: "Porcupine",
    file: "history.json",
    title: "With its linearizations, in the format of Porcupine's visualisation",
  },
  edn: { name: "EDN", file: "history.edn", title: "As Jepsen's EDN" },
  lines: { name: "JSON lines", file: "history.jsonl", title: "As a line of JSON for each operation" },
};

@customElement("sb-history")
export class HistoryPanel extends Panel {
  static override styles = [
    wayStyle,
    css`
      summary {
        margin: 8px 0 0;
      }
      sb-history-source + section {
        border-top: 1px solid var(--line);
      }
      .verdict {
        font-size: 15px;
        font-weight: 600;
        margin: 0 0 4px;
        text-wrap: pretty;
      }
      .said {
        text-wrap: pretty;
      }
      .said,
      .hold,
      .chosen h3,
      td.mono {
        overflow-wrap: anywhere;
      }
      .over-chart {
        justify-content: space-between;
        margin-bottom: 8px;
      }
      .chosen p:last-child {
        margin: 0;
      }
      tr[aria-current] > :first-child {
        box-shadow:
          -6px 0 0 var(--card),
          -8px 0 0 var(--accent);
      }
      .legend i {
        border: 1.2px solid var(--soft);
        border-radius: 3px;
      }
      .legend .writes {
        background: var(--line);
      }
      .legend .endless {
        border-style: dashed;
        border-right: 0;
      }
      .legend .bad {
        background: var(--broken);
        border-color: var(--broken);
      }
      .legend .effect {
        border: 0;
        border-radius: 0;
        height: 2px;
        background: var(--accent);
        vertical-align: 3px;
      }
    `,
  ];

  @property() theme: Theme = "light";
  @state() private chosen: number | null = null;
  /** The key whose order is drawn; null for all. */
  @state() private keyIndex: number | null = null;
  @state() private page = 0;
  @query("sb-history-chart") private chart!: HistoryChart | null;

  /** Whether the panel is embedded in another site's page. It then opens no files, and checks the run by itself. */
  #isEmbedded = false;
  /** The run and the clients' progress at the last check, as JSON. A difference means that the history has changed. */
  #checkedState = "";
  /** False during a check and the pause after it. */
  #mayCheckAgain = true;

  /** The history and the verdict that the chart shows, and the standings made from them. */
  #drawn: { operations: unknown; judged: unknown; standings: Standings } | null = null;

  /** The operation that is highlighted on the stage. */
  #highlightedTrace: Way | undefined;

  override connectedCallback() {
    super.connectedCallback();
    this.#isEmbedded = (this.getRootNode() as ShadowRoot).host.hasAttribute("embedded");
  }

  /** Stops asking the engine for the operations' traces. An embedded panel also shuts down its checker's worker. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    if (this.#isEmbedded) this.#histories.rest();
    this.connection.operations = 0;
  }

  /** Keeps an embedded panel's verdict up to date with the run, and highlights the selected operation's trace on the stage. */
  protected override updated() {
    if (this.#isEmbedded) void this.#recheckIfChanged();
    const way = this.#chosenTrace;
    if (way === this.#highlightedTrace) return;
    this.#highlightedTrace = way;
    send(this, "sb-highlight", way ? highlightOf(way) : null);
  }

  /**
   * Checks this run's history when the panel opens, if it has operations and no other history is open.
   * An embedded panel uses `#recheckIfChanged`.
   */
  protected override firstUpdated() {
    if (!this.#isEmbedded && this.#histories.source === null && this.#hasOperations) void this.#openRun();
  }

  /**
   * Subscribes to the checker, and asks the engine for the traces of the run's operations. For a new history or verdict, computes each
   * operation's position in the order, and chooses the key whose order is drawn: the first that failed, or the only one.
   */
  protected override willUpdate(changed: PropertyValues) {
    // The panel may be in the page before its code is there, and has its properties only from now on.
    if (changed.has("connection")) this.#histories.redraws(this);
    // `connection.operations` is the number of recent operations whose traces the engine reports; 0 until a panel asks.
    if (this.#isFromRun && this.connection.operations === 0) {
      this.connection.operations = FOLLOWED;
      void this.connection.refresh();
    }
    const { operations, judged } = this.#histories;
    if (this.#drawn?.operations === operations && this.#drawn.judged === judged) return;
    if (this.#drawn?.operations !== operations) {
      this.chosen = null;
      this.page = 0;
    }
    this.#drawn = { operations, judged, standings: standingsOf(operations, judged) };
    const keys = judged?.keys ?? [];
    const failed = keys.findIndex((one) => one.verdict === "no");
    this.keyIndex = failed >= 0 ? failed : keys.length === 1 ? 0 : null;
  }

  /**
   * Checks the run's history again if a client has sent or completed an operation. Does nothing while an operation is selected, or shortly
   * after the last check.
   */
  async #recheckIfChanged() {
    // `life` counts a client's starts, and `next` is the number of its next operation. `view.opened` identifies the run.
    const clients = this.view.frame.nodes.map(
      ({ client }) => client && [client.life, client.next, client.pending?.number],
    );
    const currentState = JSON.stringify([this.view.opened, clients]);
    if (!this.#hasOperations || !this.#mayCheckAgain || currentState === this.#checkedState || this.chosen !== null)
      return;
    this.#checkedState = currentState;
    this.#mayCheckAgain = false;
    const begun = performance.now();
    await this.#openRun({ keepsOld: true });
    // A long run takes long to read, and the cluster needs the processor too.
    setTimeout(
      () => {
        this.#mayCheckAgain = true;
        this.requestUpdate();
      },
      500 + 4 * (performance.now() - begun),
    );
  }

  /** The linearizability checker of this cluster, with the open history and its verdict. */
  get #histories() {
    return historiesOf(this.connection);
  }

  get #hasOperations(): boolean {
    // The number of the next operation (`next`) and the count of the client's starts (`life`) both begin at 1.
    return this.view.frame.nodes.some((node) => node.client && (node.client.next > 1 || node.client.life > 1));
  }

  get #isFromRun(): boolean {
    return this.#histories.source?.kind === "run";
  }

  /** Whether times are microseconds, and not only numbers that count up. */
  get #isTimed(): boolean {
    return this.#isFromRun || (this.#histories.record !== null && this.#histories.record.times !== "order");
  }

  /** Names a process of the history. A client of the run is a new process after each restart: `C1`, then `C1'2`. */
  readonly #processName = (process: number) => {
    // A test's record has its own number for each client.
    if (this.#histories.record) return `C${this.#histories.record.clients[process]}`;
    if (!this.#isFromRun) return String(process);
    const life = Math.floor(process / PROCESSES_PER_RESTART) + 1;
    return `${nameIn(this.view.frame, process % PROCESSES_PER_RESTART)}${life > 1 ? `'${life}` : ""}`;
  };

  readonly #tickLabel = (at: number) => (this.#isTimed ? `${trim(at / 1e6, 4)} s` : String(at));

  /** Draws the choice of a history, the verdict and the chart. An embedded panel has only the chart and the verdict. */
  override render() {
    const { operations, record, tests } = this.#histories;
    const picture = operations.length > 0 || record ? this.#drawChartAndTables() : nothing;
    if (this.#isEmbedded) return html`${picture}${this.#verdict()}`;
    return html`${this.#sources()}${record ? headOf(record, tests, operations.length, this) : nothing}${this.#verdict()}${picture}`;
  }

  // ── Where it comes from ────────────────────────────────────────────────────────────────────────────────────────

  /** Draws the controls that choose a history: this run, a sample, a file or pasted text. */
  #sources() {
    const { source, record } = this.#histories;
    return html`<sb-history-source .source=${source} .record=${record} .hasOperations=${this.#hasOperations}
      @run=${() => void this.#openRun()} @text=${(event: CustomEvent<Source>) => void this.#openText(event.detail)}></sb-history-source>`;
  }

  /** Opens and checks a history from a file or pasted text. With a user's own model, scrolls the verdict into view. */
  async #openText(source: Source) {
    await this.#histories.open(source);
    await this.updateComplete;
    // The editor of a user's model can push the verdict out of sight.
    if (source.kind === "text" && source.code !== null)
      this.renderRoot.querySelector("section p")?.scrollIntoView({ block: "nearest" });
  }

  /** Checks the history of this run up to the moment shown. With `keepsOld`, the old history stays visible meanwhile. */
  async #openRun({ keepsOld = false } = {}) {
    const step = this.view.frame.moment.step;
    const script = await this.connection.script().catch(() => null);
    // The checker replays the saved run. It may run the user programs in it only if the user has allowed them for this run.
    const programs = this.connection.programs === "run";
    if (script !== null) await this.#histories.open({ kind: "run", script, step, programs }, keepsOld);
  }

  // ── The verdict ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Draws the state of the linearizability check: its progress, its error, or its verdict with the download buttons. */
  #verdict() {
    const { isRunning, problem, source, judged, stopped, operations } = this.#histories;
    if (isRunning && !(this.#isEmbedded && operations.length > 0))
      return html`<section>${statusOf(this.#histories, {
        label: "Checking the history",
        cancel: "Stop here; the operations stay",
        isAnnounced: true,
      })}</section>`;
    if (problem)
      return html`<section><p class="hold" role="alert">${source?.kind === "text" ? html`<b>${cut(source.name, 40)}</b>: ` : nothing}${problem}</p></section>`;
    if (this.#isEmbedded && !this.#hasOperations) return this.#drawNoOperationsYet();
    if (!source)
      return html`<section><div class="empty"><p>No history yet. Send some operations under Key/value and look at them here,
        or begin with one of the two samples above: a linearizable history, and one with a stale read.</p></div></section>`;
    if (stopped)
      return html`<section><p class="verdict">Stopped before there was a verdict.</p>
        <p><button title="Search again from the beginning" @click=${() => void this.#histories.check()}>Check it</button></p></section>`;
    if (!judged) return nothing;
    const onKeys = judged.keys.length > 1 ? ` on ${judged.keys.length} keys` : "";
    // `shortage.stuck` means that the search has no memory to go on. EDN is not offered for the models that could not be read back from it.
    const size = `${count(operations.length, "operation")}${onKeys}, ${count(judged.steps, "step")} of the search.`;
    return html`<section role="region" aria-label="Verdict">${linearized(judged, operations, this.#processName)}
      <p class="soft said">${size} ${this.#drawRecheckButton()}</p>
      ${remarksOn(judged, source, (other) => void this.#histories.open(other))}
      ${
        judged.verdict === "undecided" && !judged.shortage?.stuck
          ? html`<p><button class="primary" title="Raise the limit on search steps" @click=${() => void this.#histories.goOn()}>Search ten times longer</button></p>`
          : nothing
      }
      <div class="row" role="group" aria-label="Save it" ?hidden=${this.#isEmbedded}>${(
        Object.keys(FILES) as HistoryFormat[]
      )
        .filter((format) => format !== "edn" || !["versions", "etcd", "own"].includes(judged.model))
        .map(
          (format) =>
            html`<button title=${FILES[format].title} @click=${() => void this.#save(format)}>${FILES[format].name}</button>`,
        )}</div></section>`;
  }

  /** Draws the placeholder of an embedded panel before the first operation, with a button that starts the clients. */
  #drawNoOperationsYet() {
    const clients = this.view.frame.nodes.filter((node) => node.client);
    /** Toggles the usual steady load on every client, which starts it on an idle one, and plays the run. */
    const startClients = () => {
      void this.connection.act(...clients.map((node) => toggled(node, DEFAULT_MIX)));
      this.connection.play();
    };
    return html`<section><div class="empty"><p>No client has asked the servers for anything yet.
      When one does, its operations are shown here as bars over time.</p>
      ${
        clients.length > 0
          ? html`<button title="Each client writes and reads a few keys, again and again" @click=${startClients}>Let the clients work</button>`
          : nothing
      }</div></section>`;
  }

  /** Draws a button that checks the run's history again, if the moment shown is not the one that was checked. */
  #drawRecheckButton() {
    const { source } = this.#histories;
    if (this.#isEmbedded || source?.kind !== "run" || source.step === this.view.frame.moment.step) return nothing;
    return html`<button class="link" title="With the operations up to this moment" @click=${() => void this.#openRun()}>Check this run up to now</button>`;
  }

  async #save(format: HistoryFormat) {
    const text = await this.#histories.write(format);
    if (text !== undefined) download(FILES[format].file, [text]);
  }

  // ── The chart ──────────────────────────────────────────────────────────────────────────────────────────────────

  #drawChartAndTables() {
    const { operations, judged, record } = this.#histories;
    const notes = record?.notes ?? NO_NOTES;
    const note = notes[(this.chosen ?? -1) - operations.length];
    const when = this.#isTimed ? seconds : String;
    const keys = judged?.keys ?? [];
    const failed = keys.find((one) => one.verdict === "no");
    const standings = this.#drawn?.standings ?? { numbers: [], standings: [] };
    // A key's `orders[0]` is its linearization, or the longest partial order if it has none.
    const order = this.keyIndex === null ? [] : (keys[this.keyIndex]?.orders[0] ?? []);
    const now = this.#isFromRun ? this.view.now : null;
    const shown = { operations, standings, name: this.#processName, when };
    return html`<section>
      ${
        keys.length > 1 || failed
          ? html`<div class="row over-chart">
            ${keys.length > 1 ? this.#drawKeyChoice(keys) : nothing}
            ${
              failed
                ? html`<button class="primary" title="Go to the operation that no order explains"
                  @click=${() => this.#showFirstError(failed)}>Jump to the first error</button>`
                : nothing
            }</div>`
          : nothing
      }
      <sb-history-chart .operations=${operations} .notes=${notes} .standings=${standings} .order=${order} .chosen=${this.chosen} .now=${now}
        .name=${this.#processName} .tick=${this.#tickLabel} .theme=${this.theme}
          @choose=${(event: CustomEvent<number>) => {
            this.chosen = event.detail;
          }}></sb-history-chart>
      <ul class="legend">
        ${operations.length > 0 ? html`<li><i></i>reads</li><li><i class="writes"></i>writes</li>` : nothing}
        ${operations.some((one) => one.returned === null) ? html`<li><i class="endless"></i>no answer</li>` : nothing}
        ${order.length > 0 ? html`<li><i class="effect"></i>${failed ? "the longest partial order" : "the order found"}</li>` : nothing}
        ${failed ? html`<li><i class="bad"></i>✕ cannot be placed</li>` : nothing}
      </ul></section>
      ${
        this.chosen === null
          ? nothing
          : html`<section class="chosen" role="region" aria-label=${note ? "Note" : "Operation"} aria-live="polite">${
              note
                ? noteOf(note, when)
                : detailsOf({
                    ...shown,
                    place: this.chosen,
                    judged,
                    length: this.#isTimed ? span : null,
                    go: (at, step) => this.connection.goTo(at, step),
                  })
            }${this.#drawChosenTrace()}</section>`
      }
      ${
        notes.length > 0
          ? html`<section><sb-history-notes .notes=${notes} .times=${record?.times} .when=${when}
            .chosen=${this.chosen === null ? null : this.chosen - operations.length}
            @choose=${(event: CustomEvent<number>) => this.#show(event.detail + operations.length)}></sb-history-notes></section>`
          : nothing
      }
      ${
        operations.length === 0
          ? nothing
          : html`<section><details><summary>As a table</summary>${tableOf({
              ...shown,
              page: this.page,
              chosen: this.chosen,
              turn: (page) => {
                this.page = page;
              },
              choose: (place) => this.#show(place),
            })}</details></section>`
      }`;
  }

  /**
   * The selected operation's path through the cluster; undefined if it has not begun at the moment shown, or is not among the last
   * `FOLLOWED`.
   */
  get #chosenTrace(): Way | undefined {
    // `origin` identifies the operation in the simulated run. An operation from a file has none.
    const origin = this.#histories.operations[this.chosen ?? -1]?.origin;
    return origin ? this.view.operations.find((one) => isOperation(one, origin)) : undefined;
  }

  /** Draws the selected operation's path through the cluster, or a button that goes to a moment at which the path is known. */
  #drawChosenTrace() {
    const operation = this.#histories.operations[this.chosen ?? -1];
    const origin = operation?.origin;
    if (!origin || !this.#isFromRun) return nothing;
    const way = this.#chosenTrace;
    if (way) return drawWay(way, this.connection, this.view);
    const [at, step] =
      operation.returned === null || origin.returnedStep === null
        ? [operation.called, origin.calledStep]
        : [operation.returned, origin.returnedStep];
    return html`<p><button title="Go to this operation, to see its attempts, its log entry and its commit"
      @click=${() => this.connection.goTo(at, step)}>Trace it</button></p>`;
  }

  #drawKeyChoice(keys: readonly JudgedKey[]) {
    return html`<label class="row">order of <select aria-label="Key" title="The key whose order is drawn as a line" @change=${(
      event: Event,
    ) => {
      const at = Number(textOf(event));
      this.keyIndex = at < 0 ? null : at;
    }}><option value="-1" ?selected=${this.keyIndex === null}>no key</option>${keys.map(
      (one, i) =>
        html`<option value=${i} ?selected=${i === this.keyIndex}>${cut(one.key ?? "nil", 20)} (${one.operations})</option>`,
    )}</select></label>`;
  }

  /** Selects a key that is not linearizable, and shows its operation that no order explains. */
  #showFirstError(failed: JudgedKey) {
    if (failed.blamed === null) return;
    this.keyIndex = this.#histories.judged?.keys.indexOf(failed) ?? null;
    this.#show(failed.blamed);
  }

  /** Selects the operation or note with the index `place`, and brings it into view in the chart. */
  #show(place: number) {
    this.chosen = place;
    this.chart?.show(place);
  }
}
