// What waits for the visitor besides the servers: the timers of the clients, and the messages by pair of nodes.

import { count } from "@splitbrain/shared/format.js";
import type { Flight, Frame, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import {
  DELIVER_ALL,
  DROP_ALL,
  type Move,
  messageDetails,
  messageMoves,
  pairMoves,
  rpcName,
  sendMoves,
  shownName,
  timerMoves,
  type WaitingPair,
  waitingPairs,
} from "../../../model/by-hand.js";
import { stateOf } from "../../../model/network.js";
import { nodeOf } from "../../../model/view.js";
import { addFocusFallback } from "../../../ui/dom/focus-fallback.js";
import { Panel } from "../../../ui/panel.js";
import { hues } from "../../../ui/style/controls.js";
import { hue } from "../../../ui/style/palette.js";
import { messagesStyle } from "./messages-style.js";
import { drawMove, moveStyle } from "./move-button.js";
import { arrangeRows } from "./rows.js";

/** A pair lists this many messages at a time. Under load it can have thousands. */
const PAGE = 20;

type Row = { readonly key: string } & (
  | { readonly kind: "pair"; readonly pair: WaitingPair }
  | { readonly kind: "client"; readonly node: Node }
);

const keyOf = ({ between }: WaitingPair): string => between.join();

function waitingRows(frame: Frame): Row[] {
  const clients = frame.nodes.filter((node) => node.kind === "client" && timerMoves(node).length > 0);
  return [
    ...waitingPairs(frame).map((pair): Row => ({ key: keyOf(pair), kind: "pair", pair })),
    ...clients.map((node): Row => ({ key: node.name, kind: "client", node })),
  ];
}

@customElement("sb-waiting-messages")
export class WaitingMessages extends Panel {
  static override styles = [hues, moveStyle, messagesStyle];

  /** How many messages the visitor wants to see of each pair that they have unfolded. */
  readonly #listed = new Map<string, number>();

  /** The pairs and the clients in their order on the screen. */
  #rows: Row[] = [];
  /** The rows for which something waits. The others only keep the row under the pointer in its place. */
  #waiting: Row[] = [];
  /** The elements that a finger has touched last. Not every browser lets them match `:hover`. */
  #touched: EventTarget[] = [];

  constructor() {
    super();
    addFocusFallback(this, "h2");
  }

  override connectedCallback() {
    super.connectedCallback();
    const noteTouch = (event: PointerEvent): void => {
      this.#touched = event.pointerType === "mouse" ? [] : event.composedPath();
    };
    this.ownerDocument.addEventListener("pointerdown", noteTouch, { capture: true, signal: this.signal });
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    const before = changed.get("view");
    const isNewRun = changed.has("view") && before?.opened !== this.view.opened;
    if (isNewRun) this.#listed.clear();
    if (!isNewRun && before?.frame === this.view.frame) return;

    const cards = isNewRun ? [] : [...this.renderRoot.querySelectorAll(".card")];
    const pointed = cards.findIndex((card) => card.matches(":hover") || this.#touched.includes(card));
    this.#waiting = waitingRows(this.view.frame);
    this.#rows = arrangeRows(this.#rows, this.#waiting, pointed);
  }

  override render() {
    const { connection, view } = this;
    const { flights, byHand } = view.frame;
    const isPossible = flights.length > 0;
    const isIdle = this.#rows.length === 0 && !byHand?.undo;
    const rows = repeat(
      this.#rows,
      ({ key }) => key,
      (row) => this.#drawRow(row),
    );
    return html`<div class="small" role="group" aria-label="Waiting messages">
      <div class="top">
        <h2 tabindex="-1">${isPossible ? count(flights.length, "message waits", "messages wait") : "No message waits"}</h2>
        ${drawMove(connection, { ...DELIVER_ALL, isPossible }, { className: "primary" })} ${drawMove(connection, { ...DROP_ALL, isPossible })}
      </div>
      ${this.#rows.length > 0 ? html`<ul>${rows}</ul>` : nothing}
      ${isIdle ? html`<p class="empty">Nothing happens until you make a move. Click a node to see its moves.</p>` : nothing}
    </div>`;
  }

  #drawMoves(moves: readonly Move[]): TemplateResult {
    return html`<div class="moves">${moves.map((move) => drawMove(this.connection, move))}</div>`;
  }

  #drawRow(row: Row): TemplateResult {
    const waits = this.#waiting.includes(row);
    if (row.kind === "client") return this.#drawClient(row.node, waits);
    return this.#drawPair(waits ? row.pair : { ...row.pair, flights: [] });
  }

  #drawClient(node: Node, waits: boolean): TemplateResult {
    const pending = node.client?.pending;
    const activity = pending ? `${pending.text} · attempt ${pending.attempt}` : "for its timer";
    const drawMoves = (moves: readonly Move[]) =>
      this.#drawMoves(moves.map((move) => ({ ...move, isPossible: waits })));
    const toServers = sendMoves(this.view.frame, node).map((move) => ({ ...move, name: move.short ?? move.name }));
    return html`<li class="card client"><div class="line">
        <div class="about"><b>${node.name} ${waits ? "waits" : "no longer waits"}</b><small title=${activity}>${activity}</small></div>
        ${drawMoves(timerMoves(node))}</div>
      ${pending ? html`<div class="line"><small class="about" aria-hidden="true">Send it to</small>${drawMoves(toServers)}</div>` : nothing}</li>`;
  }

  #drawPair(pair: WaitingPair): TemplateResult {
    const { frame } = this.view;
    const { between, flights } = pair;
    const listed = this.#listed.get(keyOf(pair)) ?? 0;
    const isOpen = listed > 0;
    const names = between.map((id) => shownName(frame, id)).join(" ⇄ ");
    const obstacle = this.#obstacleOf(pair);
    const kinds = [...new Set(flights.map(rpcName))].join(", ") || "no message waits";
    const moves = pairMoves(frame, between).map((move) => ({ ...move, isPossible: flights.length > 0 }));
    return html`<li class="card"><div class="line">
        <button class="fold" aria-expanded=${isOpen} title="${isOpen ? "Hide" : "Show"} ${count(flights.length, "message")}: ${kinds}"
          @click=${() => this.#list(pair, isOpen ? 0 : PAGE)}><span aria-hidden="true">${isOpen ? "▾" : "▸"}</span>
          <span class="about"><b>${names} <span class="tally">${flights.length}</span></b>
            <small class=${obstacle ? "warn" : ""}>${obstacle ?? kinds}</small></span></button>
        ${this.#drawMoves(moves)}</div>
      ${isOpen ? this.#drawMessages(pair, listed) : nothing}</li>`;
  }

  /** Says why a message of this pair may not be received; null if nothing is in its way. */
  #obstacleOf({ between, flights }: WaitingPair): string | null {
    const { frame } = this.view;
    const away = between.map((id) => nodeOf(frame, id)).find((node) => node?.status !== "up");
    if (away) return `${shownName(frame, away.id)} ${away.status === "down" ? "has crashed" : "is paused"}`;
    return flights.some(({ from, to }) => stateOf(frame, from, to) === "cut") ? "the link is cut" : null;
  }

  #drawMessages(pair: WaitingPair, listed: number): TemplateResult {
    const hidden = pair.flights.length - listed;
    const more = html`<button class="more" @click=${() => this.#list(pair, listed + PAGE)}>Show more (${hidden} left)</button>`;
    // Without keys the focus stays in place, where the next message or the reply moves up.
    return html`<ol>${pair.flights.slice(0, listed).map((flight) => this.#drawMessage(flight))}</ol>
      ${hidden > 0 ? more : nothing}`;
  }

  #drawMessage(flight: Flight): TemplateResult {
    const { frame } = this.view;
    return html`<li class="message h${hue(flight.term)}">
      <div><i class=${flight.reply ? "reply" : ""}></i>${rpcName(flight)}
        <span class="soft">${shownName(frame, flight.from)} → ${shownName(frame, flight.to)}</span></div>
      <div class="arguments">${messageDetails(flight).map((field) => html`<span>${field}</span> `)}</div>
      ${this.#drawMoves(messageMoves(frame, flight))}</li>`;
  }

  #list(pair: WaitingPair, messages: number): void {
    this.#listed.set(keyOf(pair), messages);
    this.requestUpdate();
  }
}
