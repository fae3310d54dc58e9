// The history of the open run, and whether it is linearizable. The laboratory shows the verdict and leaves the chart to
// the place Histories. An embedded cluster has no such place, so it shows the chart here.

import type { ClientOperation } from "@splitbrain/shared/internal/engine.js";
import type { HistoryOperation } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { DEFAULT_MIX, toggled } from "../../../model/load.js";
import { highlightOf, isOperation } from "../../../model/operation-trace.js";
import { PLACES } from "../../../model/places.js";
import { send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import type { Theme } from "../../../ui/style/palette.js";
import { drawOperationTime } from "../../key-value/picture/operation-time.js";
import { drawStops, stopsStyle } from "../../key-value/picture/stops.js";
import { BARS } from "./drawn/addresses.js";
import { historiesOf, usersHistories } from "./histories.js";
import "./operations.js";
import { clock } from "../../../engine/clock.js";
import { drawSaveButtons, drawUnfinished, drawVerdict, verdictStyle } from "./verdict.js";

/** A trace through the cluster is available for this many operations of the run. */
const FOLLOWED = 256;

const DRAW_LINK = html`<a href=${BARS} title="Is it linearizable? What can a read return?">Draw a history…</a>`;

@customElement("sb-history")
export class HistoryPanel extends Panel {
  static override styles = [
    stopsStyle,
    verdictStyle,
    css`
      sb-history-operations + section {
        border-top: 1px solid var(--line);
      }
      a {
        display: inline-flex;
        align-items: center;
        min-height: var(--touch);
        margin: 8px 16px 0 0;
        color: var(--accent);
      }
    `,
  ];

  @property() theme: Theme = "light";
  @state() private chosen: HistoryOperation | null = null;

  readonly #need = new ShownNeed(this);
  #isEmbedded = false;
  /** The run and the clients' progress at the last check, as JSON. A difference means that the history has changed. */
  #checkedState = "";
  /** False during a check and the pause after it. */
  #mayCheckAgain = true;
  /** The operation that is highlighted on the stage. */
  #highlightedTrace: ClientOperation | undefined;

  override connectedCallback() {
    super.connectedCallback();
    this.#isEmbedded = (this.getRootNode() as ShadowRoot).host.hasAttribute("embedded");
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#histories.releaseWorker();
    this.#checkedState = "";
  }

  protected override willUpdate(changed: PropertyValues) {
    // The panel may be in the page before its code is there, and has its properties only from now on.
    if (changed.has("connection")) {
      this.#histories.redraws(this);
      this.#checkedState = "";
    }
    this.#need.declare(this.#isEmbedded && this.#histories.source ? { operations: FOLLOWED } : null);
  }

  /** Keeps the verdict up to date with the run, and highlights the selected operation's trace on the stage. */
  protected override updated() {
    void this.#recheckIfChanged();
    const operation = this.#chosenTrace;
    if (operation === this.#highlightedTrace) return;
    this.#highlightedTrace = operation;
    send(this, "sb-highlight", operation ? highlightOf(operation) : null);
  }

  /**
   * Checks the run's history again if a client has sent or completed an operation. Does nothing while an operation is
   * selected, or shortly after the last check.
   */
  async #recheckIfChanged() {
    // `incarnation` counts a client's starts, and `next` is the number of its next operation. `view.opened` identifies the
    // run.
    const clients = this.view.frame.nodes.map(
      ({ client }) => client && [client.incarnation, client.next, client.pending?.number],
    );
    const currentState = JSON.stringify([this.view.opened, this.view.frame.moment.branch, clients]);
    const isBusy = !this.#mayCheckAgain || this.#histories.isRunning || this.chosen !== null;
    if (!this.isConnected || !this.#hasOperations || isBusy || currentState === this.#checkedState) return;
    this.#checkedState = currentState;
    this.#mayCheckAgain = false;
    const begun = clock.now();
    await this.#histories.openRun(this.connection, true);
    // A long run takes long to read, and the cluster needs the processor too.
    clock.after(500 + 4 * (clock.now() - begun), () => {
      this.#mayCheckAgain = true;
      this.requestUpdate();
    });
  }

  get #histories() {
    return historiesOf(this.connection);
  }

  get #hasOperations(): boolean {
    // The number of the next operation (`next`) and the count of the client's starts (`incarnation`) both begin at 1.
    return this.view.frame.nodes.some((node) => node.client && (node.client.next > 1 || node.client.incarnation > 1));
  }

  override render() {
    const histories = this.#histories;
    // The way back to a selected operation may lead through a moment before the first one.
    if (!this.#hasOperations && this.chosen === null) return this.#drawNoOperationsYet();
    // The verdict of a moment ago stays while the next one is computed, so that the panel does not flicker.
    const unfinished = histories.isRunning && histories.lastVerdict ? null : drawUnfinished(histories);
    if (this.#isEmbedded) return html`${this.#drawOperations()}${unfinished ?? drawVerdict(histories)}`;
    const buttons = html`${this.#drawErrorButton()} ${drawSaveButtons(histories)}
      <a href=${PLACES.histories.address} title="Shows these operations in a wide chart and as a table"
        @click=${() => void usersHistories.openRun(this.connection)}>Open in Histories</a> ${DRAW_LINK}`;
    return unfinished ?? drawVerdict(histories, buttons);
  }

  /** Draws a button that goes to the answer that no order explains, and follows its operation. */
  #drawErrorButton() {
    const { judged, operations = [] } = this.#histories.lastVerdict ?? {};
    const blamed = operations[judged?.keys.find(({ verdict }) => verdict === "no")?.blamed ?? -1];
    if (!blamed?.origin) return nothing;
    const { origin, returned, called } = blamed;
    const show = () => {
      this.connection.goTo(returned ?? called, origin.returnedStep ?? origin.calledStep);
      send(this, "sb-follow", origin);
    };
    return html`<p><button class="primary" title="Go to the answer that no order explains" @click=${show}>Jump to the first error</button></p>`;
  }

  /** Draws the placeholder before the first operation, with a button that starts the clients. */
  #drawNoOperationsYet() {
    const clients = this.view.frame.nodes.filter((node) => node.client);
    /** Toggles the usual steady load on every client, which starts it on an idle one, and plays the run. */
    const startClients = () => {
      void this.connection.act(...clients.map((node) => toggled(node, DEFAULT_MIX)));
      this.connection.play();
    };
    return html`<section><div class="empty"><p>No client has sent a request yet.
      When one does, its operations are checked here.</p>
      ${
        clients.length > 0
          ? html`<button title="Each client writes and reads a few keys, again and again" @click=${startClients}>Let the clients work</button>`
          : nothing
      }</div>${this.#isEmbedded ? nothing : DRAW_LINK}</section>`;
  }

  #drawOperations() {
    if (this.#histories.operations.length === 0) return nothing;
    return html`<sb-history-operations .histories=${this.#histories} .theme=${this.theme} .now=${this.view.now} .go=${this.connection.goTo}
      @chosen=${(event: CustomEvent<HistoryOperation | null>) => {
        this.chosen = event.detail;
      }}>${this.#drawChosenTrace()}</sb-history-operations>`;
  }

  /**
   * The selected operation's path through the cluster; undefined if it has not begun at the moment shown, or is not
   * among the last `FOLLOWED`.
   */
  get #chosenTrace(): ClientOperation | undefined {
    const origin = this.chosen?.origin;
    return origin ? this.view.operations.find((one) => isOperation(one, origin)) : undefined;
  }

  /**
   * Draws the selected operation's path through the cluster, or a button that goes to a moment at which the path is
   * known.
   */
  #drawChosenTrace() {
    const operation = this.chosen;
    const origin = operation?.origin;
    if (!origin) return nothing;
    const clientOperation = this.#chosenTrace;
    if (clientOperation)
      return [
        drawStops(clientOperation, this.connection, this.view),
        drawOperationTime(clientOperation, this.connection, this.view),
      ];
    const [at, step] =
      operation.returned === null || origin.returnedStep === null
        ? [operation.called, origin.calledStep]
        : [operation.returned, origin.returnedStep];
    return html`<p><button title="Go to this operation, to see its attempts, its log entry and its commit"
      @click=${() => this.connection.goTo(at, step)}>Trace it</button></p>`;
  }
}
