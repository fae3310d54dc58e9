// What waits for the visitor besides the servers: the timers of the clients, and the messages by pair of nodes.

import { count } from "@splitbrain/shared/format.js";
import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import type { Flight, Node } from "splitbrain";
import {
  DELIVER_ALL,
  DROP_ALL,
  type Move,
  messageMoves,
  pairMoves,
  rpcName,
  timerMoves,
  type WaitingPair,
  waitingPairs,
} from "../../../model/by-hand.js";
import { stateOf } from "../../../model/network.js";
import { nameIn, nodeOf } from "../../../model/view.js";
import { addFocusFallback } from "../../../ui/dom/focus-fallback.js";
import { Panel } from "../../../ui/panel.js";
import { hues } from "../../../ui/style/controls.js";
import { hue } from "../../../ui/style/palette.js";
import { messagesStyle } from "./messages-style.js";
import { drawMove, moveStyle } from "./move-button.js";

/** A pair lists this many messages at a time. Under load it can have thousands. */
const PAGE = 20;
/** The first pair unfolds by itself if it has at most this many messages. More would push the other pairs out of sight. */
const MAX_UNFOLDED = 2;

const keyOf = ({ between }: WaitingPair): string => between.join();

@customElement("sb-waiting-messages")
export class WaitingMessages extends Panel {
  static override styles = [hues, moveStyle, messagesStyle];

  /** Whether there is so little room that no pair unfolds by itself. */
  @property({ type: Boolean }) folded = false;

  /** How many messages the visitor wants to see of a pair; 0 for one that they have folded. */
  readonly #listed = new Map<string, number>();

  constructor() {
    super();
    addFocusFallback(this, "h2");
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    if (changed.has("view") && changed.get("view")?.opened !== this.view.opened) this.#listed.clear();
  }

  override render() {
    const { connection, view } = this;
    const { flights, nodes } = view.frame;
    const isPossible = flights.length > 0;
    const clients = nodes.filter((node) => node.kind === "client" && timerMoves(node).length > 0);
    const isIdle = !isPossible && clients.length === 0 && !view.frame.byHand?.undo;
    const pairs = repeat(waitingPairs(view.frame), keyOf, (pair, position) => this.#drawPair(pair, position === 0));
    return html`<div class="small" role="group" aria-label="Waiting messages">
      <div class="top">
        <h2 tabindex="-1">${isPossible ? count(flights.length, "message waits", "messages wait") : "No message waits"}</h2>
        ${drawMove(connection, DELIVER_ALL, { look: "primary", isPossible })} ${drawMove(connection, DROP_ALL, { isPossible })}
      </div>
      ${isPossible ? html`<ul>${pairs}</ul>` : nothing}
      ${clients.map((client) => this.#drawClient(client))}
      ${isIdle ? html`<p class="empty">Nothing happens until you make a move. Send a command, or let a server time out.</p>` : nothing}
    </div>`;
  }

  #drawMoves(moves: readonly Move[]): TemplateResult {
    return html`<div class="moves">${moves.map((move) => drawMove(this.connection, move))}</div>`;
  }

  #drawClient(node: Node): TemplateResult {
    const pending = node.client?.pending;
    const activity = pending ? `${pending.text} · attempt ${pending.attempt}` : "for its timer";
    return html`<div class="card line"><div class="about"><b>${node.name} waits</b><small title=${activity}>${activity}</small></div>
      ${this.#drawMoves(timerMoves(node))}</div>`;
  }

  #drawPair(pair: WaitingPair, isFirst: boolean): TemplateResult {
    const { frame } = this.view;
    const { between, flights } = pair;
    const unfolds = isFirst && !this.folded && flights.length <= MAX_UNFOLDED;
    const listed = this.#listed.get(keyOf(pair)) ?? (unfolds ? PAGE : 0);
    const isOpen = listed > 0;
    const names = between.map((id) => nameIn(frame, id)).join(" ⇄ ");
    const obstacle = this.#obstacleOf(pair);
    const kinds = [...new Set(flights.map(rpcName))].join(", ");
    return html`<li class="card"><div class="line">
        <button class="fold" aria-expanded=${isOpen} title="${isOpen ? "Hide" : "Show"} ${count(flights.length, "message")}: ${kinds}"
          @click=${() => this.#list(pair, isOpen ? 0 : PAGE)}><span aria-hidden="true">${isOpen ? "▾" : "▸"}</span>
          <span class="about"><b>${names} <span class="tally">${flights.length}</span></b>
            <small class=${obstacle ? "hold" : ""}>${obstacle ?? kinds}</small></span></button>
        ${this.#drawMoves(pairMoves(frame, pair))}</div>
      ${isOpen ? this.#drawMessages(pair, listed) : nothing}</li>`;
  }

  /** Says why a message of this pair may not be received; null if nothing is in its way. */
  #obstacleOf({ between, flights }: WaitingPair): string | null {
    const { frame } = this.view;
    const away = between.map((id) => nodeOf(frame, id)).find((node) => node?.status !== "up");
    if (away) return `${away.name} ${away.status === "down" ? "has crashed" : "is paused"}`;
    return flights.some(({ from, to }) => stateOf(frame, from, to) === "cut") ? "the link is cut" : null;
  }

  #drawMessages(pair: WaitingPair, listed: number): TemplateResult {
    const hidden = pair.flights.length - listed;
    const more = html`<button class="more" @click=${() => this.#list(pair, listed + PAGE)}>Show more (${hidden} left)</button>`;
    // Without keys the focus stays in place, where the next message or the reply moves up.
    return html`<ol @click=${() => this.#list(pair, listed)}>${pair.flights.slice(0, listed).map((flight) => this.#drawMessage(flight))}</ol>
      ${hidden > 0 ? more : nothing}`;
  }

  #drawMessage(flight: Flight): TemplateResult {
    const { frame } = this.view;
    return html`<li class="message h${hue(flight.term)}">
      <div><i class=${flight.reply ? "reply" : ""}></i>${rpcName(flight)}
        <span class="soft">${nameIn(frame, flight.from)} → ${nameIn(frame, flight.to)}</span></div>
      <div class="arguments">${flight.rpc?.fields.map((field) => html`<span>${field}</span> `)}</div>
      ${this.#drawMoves(messageMoves(frame, flight))}</li>`;
  }

  /** Records the visitor's choice. A move on a single message counts as one, so that its pair stays unfolded. */
  #list(pair: WaitingPair, messages: number): void {
    this.#listed.set(keyOf(pair), messages);
    this.requestUpdate();
  }
}
