// The moves of the node or the message that was clicked in a picture, next to it. A presentation has no inspector, so
// there an ordinary run gets the inspector's main actions in this menu.

import type { Flight, Node } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, query } from "lit/decorators.js";
import { type ActionButton, flightButtons, nodeButtons } from "../../../model/action-buttons.js";
import {
  clientMoves,
  DELIVER_ALL,
  type Move,
  messageDetails,
  messageMoves,
  pairMoves,
  rpcName,
  serverMoves,
  shownName,
} from "../../../model/by-hand.js";
import type { Box } from "../../../model/geometry/geometry.js";
import { jobNodeMoves } from "../../../model/job-moves.js";
import type { Selection } from "../../../model/selection.js";
import { displayName, nodeOf } from "../../../model/view.js";
import { boxOf } from "../../../ui/dom/box.js";
import { send } from "../../../ui/dom/dom.js";
import { consume, indexAfterKey } from "../../../ui/dom/focus.js";
import { Panel } from "../../../ui/panel.js";
import { besideNode } from "../ring/beside-node.js";
import { drawMove, moveStyle } from "./move-button.js";

/** What was clicked, and where it is in the window. */
export interface Clicked {
  readonly target: NonNullable<Selection>;
  readonly box: Box;
  /** The element that gets the focus back. */
  readonly opener: HTMLOrSVGElement | null;
}

/** The least distance from the edges of the window, in pixels. */
const MARGIN = 4;

@customElement("sb-move-menu")
export class MoveMenu extends Panel {
  static override styles = [
    moveStyle,
    css`
      [popover] {
        inset: auto;
        max-width: calc(100vw - 8px);
        max-height: calc(100dvh - 8px);
        margin: 0;
        padding: 0;
        border: 1px solid var(--accent);
        border-radius: 10px;
        background: var(--card);
        color: var(--ink);
        box-shadow: 0 4px 16px rgb(0 0 0 / 0.2);
      }
      .menu {
        display: grid;
        gap: 2px;
        min-width: 132px;
        max-width: 240px;
        padding: 4px;
        zoom: var(--presented, 1);
      }
      p {
        margin: 2px 8px;
        font-size: 12px;
        overflow-wrap: anywhere;
      }
      .menu button {
        justify-content: start;
        border-color: var(--card);
      }
      hr {
        width: 100%;
        margin: 0;
        border: 0;
        border-top: 1px solid var(--line);
      }
    `,
  ];

  @property({ attribute: false }) clicked!: Clicked;
  /** Whether a leader takes commands directly, and not only from clients. */
  @property({ type: Boolean }) commands = false;
  /** Whether the page has no list of messages, no Undo and no inspector beside the picture. */
  @property({ type: Boolean }) alone = false;
  @query("[popover]") private popup!: HTMLElement;

  override connectedCallback() {
    super.connectedCallback();
    // A message is chosen as the pointer goes down. The browser would close a popover of its own when it goes up.
    const closeIfOutside = (event: Event) => event.composedPath().includes(this) || this.#close(false);
    window.addEventListener("pointerdown", closeIfOutside, { capture: true, signal: this.signal });
    window.addEventListener("resize", () => this.#close(false), { signal: this.signal });
  }

  override render() {
    const { frame } = this.view;
    const { target } = this.clicked;
    const node = "node" in target ? nodeOf(frame, target.node) : undefined;
    const flight = "flight" in target ? frame.flights.find(({ id }) => id === target.flight) : undefined;
    const name = node ? displayName(node) : "this message";
    return html`<div popover="manual" role="dialog" aria-label="Moves of ${name}" @keydown=${this.#onKey} @click=${this.#onClick}>
      <div class="menu small">
        ${frame.byHand ? this.#drawByHand(node, flight) : this.#drawActions(node, flight)}
      </div></div>`;
  }

  #drawByHand(node: Node | undefined, flight: Flight | undefined): TemplateResult {
    return html`${node ? this.#drawNode(node) : nothing} ${flight ? this.#drawMessage(flight) : nothing}
      <hr />${this.alone ? this.#drawRunMoves() : this.#drawInspect()}`;
  }

  #drawActions(node: Node | undefined, flight: Flight | undefined): TemplateResult {
    const { frame, now } = this.view;
    const buttons = node ? nodeButtons(frame, node) : flight ? flightButtons(frame, now, flight) : [];
    const drawButton = ({ name, title, actions, why }: ActionButton) =>
      html`<button title=${why ?? title} aria-disabled=${Boolean(why)}
        @click=${() => why || void this.connection.act(...actions)}>${name}</button>`;
    const heading = node ? displayName(node) : flight ? rpcName(flight) : "That message is no longer in flight";
    return html`<p><b>${heading}</b></p>${buttons.map(drawButton)}`;
  }

  #drawMoves(moves: readonly Move[]): unknown {
    return moves.map((move) => drawMove(this.connection, move));
  }

  #drawNode(node: Node): TemplateResult {
    const { view } = this;
    const ofJob = ["coordinator", "worker", "store"].includes(node.kind);
    const others =
      node.kind === "client" ? clientMoves(view.frame, node) : serverMoves(view.frame, node, this.commands);
    return html`<p><b>${displayName(node)}</b></p>${this.#drawMoves(ofJob ? jobNodeMoves(view, node) : others)}`;
  }

  #drawMessage(flight: Flight): TemplateResult {
    const { frame } = this.view;
    const { from, to } = flight;
    const [deliverPair] = pairMoves(frame, [Math.min(from, to), Math.max(from, to)]);
    return html`<p><b>${rpcName(flight)}</b> ${shownName(frame, from)} → ${shownName(frame, to)}<br />
        <span class="soft">${messageDetails(flight).join(", ")}</span></p>
      ${this.#drawMoves([...messageMoves(frame, flight), { ...deliverPair, name: deliverPair.label }])}`;
  }

  #drawRunMoves(): TemplateResult {
    const { connection } = this;
    const { flights, byHand } = this.view.frame;
    return html`${drawMove(connection, { ...DELIVER_ALL, isPossible: flights.length > 0 })}
      <button title="Take the last move back" aria-disabled=${!byHand?.undo} @click=${() => void connection.stepBack()}>Undo</button>`;
  }

  #drawInspect(): TemplateResult {
    return html`<button title="Show its state and further actions" @click=${() => send(this, "sb-select", this.clicked.target)}>Inspect</button>`;
  }

  protected override updated(changed: Map<PropertyKey, unknown>) {
    const { popup } = this;
    if (!changed.has("clicked") || !this.isConnected) return;
    popup.togglePopover(true);

    const { box } = this.clicked;
    const room = { x: MARGIN, y: MARGIN, width: innerWidth - 2 * MARGIN, height: innerHeight - 2 * MARGIN };
    const { x, y } = besideNode(boxOf(popup), box, [box], room);
    Object.assign(popup.style, { left: `${x}px`, top: `${y}px` });
    this.#buttons[0]?.focus({ preventScroll: true });
  }

  get #buttons(): HTMLElement[] {
    return [...this.renderRoot.querySelectorAll("button")];
  }

  #onClick({ target }: Event): void {
    if ((target as Element).closest("button:not([aria-disabled=true])")) this.#close(true);
  }

  #onKey(event: KeyboardEvent): void {
    const buttons = this.#buttons;
    const at = buttons.indexOf(event.target as HTMLElement);
    const next = buttons[indexAfterKey(event.key, at, buttons.length, { ArrowDown: 1, ArrowUp: -1 }) ?? -1];
    if (next) consume(event, () => next.focus());
    else if (event.key === "Escape" || event.key === "Tab") consume(event, () => this.#close(true));
  }

  #close(returnsFocus: boolean): void {
    if (returnsFocus) this.clicked.opener?.focus({ preventScroll: true });
    this.dispatchEvent(new Event("sb-close"));
  }
}
