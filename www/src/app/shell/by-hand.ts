// The switch “By hand”, and where a workspace puts the moves while it is on. Their code is downloaded on demand.

import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { tracked } from "../../engine/clock.js";
import type { Clicked } from "../../features/run/by-hand/move-menu.js";
import { canBeDriven } from "../../model/last-move.js";
import type { Selection } from "../../model/selection.js";
import { boxOf } from "../../ui/dom/box.js";
import { isChecked } from "../../ui/dom/dom.js";
import { Resized } from "../../ui/dom/resized.js";
import type { Workspace } from "../workspace.js";
import { Controller, redraws } from "./controller.js";

type Drawing = TemplateResult | typeof nothing;

/** The picture of the service has room for moves in a workspace of this many pixels, and with this many servers. */
const SERVICE = { minWidth: 1200, maxServers: 5 };
/** In Data flow, the boxes have room for moves in a workspace of `others` pixels, and `perWorker` for each worker. */
const FLOW = { others: 820, perWorker: 112 };
/** The size of a clicked message, in pixels. */
const MESSAGE_SIZE = 16;

export class ByHand extends Controller {
  @redraws private width = 0;
  /** The node or message whose moves are offered, with the frame in which it was clicked. */
  @redraws private menu: (Clicked & { readonly moment: string }) | null = null;
  #pointer = { x: 0, y: 0 };
  /** The number of the last run that has offered its moves. */
  #run: number | null = null;

  constructor(workspace: Workspace) {
    super(workspace);
    new Resized(workspace, (width) => {
      this.width = width;
    });
    const notePointer = ({ clientX: x, clientY: y }: PointerEvent): void => {
      this.#pointer = { x, y };
    };
    workspace.addEventListener("pointerdown", notePointer, { capture: true });
  }

  /** Whether the run waits for the visitor's moves. A narration, or the replay of earlier moves, comes first. */
  get #waits(): boolean {
    const { connection, story, hasTools } = this.workspace;
    const { view, playing } = connection;
    if (!view?.frame.byHand || !hasTools || playing) return false;
    return story?.isShown(view) ?? true;
  }

  /** Whether the lists and the buttons of the moves are shown. A presentation has only the moves in the picture. */
  get isOn(): boolean {
    return this.#waits && !this.workspace.isOnScreen;
  }

  /** Whether the faults scroll with the column. In a narrow window, the reason for a move needs their room. */
  get hasFaultsInColumn(): boolean {
    const { place, panels } = this.workspace;
    return this.isOn && place !== null && panels.isNarrow;
  }

  /** Where the nodes' buttons are: in rows with the logs, in the picture's own rows or boxes, or below the picture. */
  get placement(): "rows" | "service" | "boxes" | "below" | null {
    const { pictures, connection, isHome } = this.workspace;
    const config = connection.view?.config;
    if (!this.isOn || isHome || !config) return null;
    if (pictures.shown === "flow") {
      const hasRoom =
        config.coordinator !== "replicated" && this.width >= FLOW.others + config.workers * FLOW.perWorker;
      return hasRoom ? "boxes" : null;
    }
    if (config.servers === 0) return null;
    if (pictures.shown === "ring") return "rows";

    const servers = connection.view?.logs.rows.length ?? 0;
    return pictures.shown === "service" && this.width >= SERVICE.minWidth && servers <= SERVICE.maxServers
      ? "service"
      : "below";
  }

  /** Downloads the elements when a run first needs them. */
  load(): void {
    const { connection } = this.workspace;
    if (!connection.view || !this.#waits || this.#run === connection.view.opened) return;
    this.#run = connection.view.opened;
    tracked(import("../../features/run/by-hand/elements.js")).catch(connection.showError);
  }

  async set(on: boolean): Promise<void> {
    const { connection } = this.workspace;
    connection.pause();
    const action = { do: "by-hand", on } as const;
    await (on ? connection.act(action) : connection.actAndPlay(action));
  }

  /** Whether the run has the switch. */
  get isOffered(): boolean {
    const { connection, system, place } = this.workspace;
    const { view } = connection;
    if (!view) return false;

    const isLab = place !== "labs" && (system === "raft" || system === "kv" || system === "mapreduce");
    return Boolean(view.frame.byHand) || (isLab && canBeDriven(view.config));
  }

  get #moment(): string {
    const { view } = this.workspace.connection;
    // An ordinary run plays on while its menu is open.
    return JSON.stringify([view?.opened, view?.frame.byHand && view.frame.moment]);
  }

  /** A presentation has no inspector, so it has the menu in an ordinary run too. */
  get #offersMenu(): boolean {
    const { presenter, asks, connection } = this.workspace;
    return this.#waits || (presenter.isOn && !asks && !connection.view?.frame.byHand);
  }

  /** Offers the moves of what was clicked in the picture. Returns false if the click also selects it, as usual. */
  offerMoves(event: CustomEvent<Selection>): boolean {
    const { detail: target } = event;
    const picture = event.target as Element;
    if (!target || !this.#offersMenu || !picture.closest(".picture")) return false;

    const node =
      "node" in target ? picture.shadowRoot?.querySelector<HTMLElement>(`[data-node="${target.node}"]`) : null;
    const { x, y } = this.#pointer;
    const atPointer = { x: x - MESSAGE_SIZE / 2, y: y - MESSAGE_SIZE / 2, width: MESSAGE_SIZE, height: MESSAGE_SIZE };
    const box = node ? boxOf(node) : atPointer;
    this.menu = { target, box, opener: node ?? this.workspace, moment: this.#moment };
    return this.#waits;
  }

  closeMenu(): void {
    this.menu = null;
  }

  get hasMenu(): boolean {
    return this.#offersMenu && this.menu?.moment === this.#moment;
  }

  drawMenu(): Drawing {
    const { connection, system } = this.workspace;
    if (!this.hasMenu) return nothing;
    return html`<sb-move-menu .connection=${connection} .view=${connection.view} .clicked=${this.menu}
      ?commands=${system !== "kv"} ?alone=${!this.isOn} @sb-close=${() => this.closeMenu()}></sb-move-menu>`;
  }

  drawSwitch(): Drawing {
    if (!this.isOffered) return nothing;
    return html`<label class="switch by-hand-switch" title="You deliver every message and fire every timer">
      <input type="checkbox" role="switch" .checked=${live(Boolean(this.workspace.connection.view?.frame.byHand))}
        @change=${(event: Event) => void this.set(isChecked(event))} />By hand</label>`;
  }

  /** Draws Undo and Redo for the time bar. Where the column has no head, a run that was by hand has its switch here. */
  drawTimeControls(): Drawing {
    const { connection, place, story, isHome } = this.workspace;
    const { view } = connection;
    if (view?.opened !== this.#run) return nothing;

    const hasHead = place && !story && !isHome;
    const isAllowed = story?.allowed(view)?.some("by-hand") ?? true;
    return html`${this.isOn ? html`<sb-undo slot="by-hand" .connection=${connection} .view=${view}></sb-undo>` : nothing}
      ${hasHead || !isAllowed ? nothing : this.drawSwitch()}`;
  }

  /** Draws the waiting messages, and below them the steps of the last move. */
  drawMessages(): Drawing {
    const { connection, place } = this.workspace;
    const { view } = connection;
    if (!view || !this.isOn) return nothing;

    const { byHand, moment, hint, uncommitted } = view.frame;
    const part = place ? nothing : "panel";
    const lastMove = byHand?.undo
      ? html`<sb-explained-steps part=${part} heading="This move" .connection=${connection} .view=${view}
          .first=${byHand.undo.step + 1} .last=${moment.step}
          .remark=${uncommitted === hint ? null : uncommitted}></sb-explained-steps>`
      : nothing;
    return html`<sb-waiting-messages part=${part} .connection=${connection} .view=${view}></sb-waiting-messages>${lastMove}`;
  }

  drawServers(): Drawing {
    const { connection, system } = this.workspace;
    const { placement } = this;
    if (placement !== "rows" && placement !== "below") return nothing;
    return html`<sb-server-rows .connection=${connection} .view=${connection.view} ?logs=${placement === "rows"}
      ?commands=${system !== "kv"} @click=${() => this.#showMessages()}></sb-server-rows>`;
  }

  /** Below the picture, the column has room for its head or for the messages that a server's move sends. */
  #showMessages(): void {
    const { place, panels, story, renderRoot } = this.workspace;
    const messages = renderRoot.querySelector(".column > sb-waiting-messages");
    const column = messages?.parentElement;
    if (!place || story || !panels.isNarrow || !column) return;
    column.scrollTop += boxOf(messages).y - boxOf(column).y;
  }

  /** Draws the children of Data flow, which has a slot in each node's box. */
  drawForFlow(): TemplateResult[] {
    const { connection } = this.workspace;
    const { view } = connection;
    if (!view || this.placement !== "boxes") return [];

    const nodes = view.frame.nodes.filter(({ kind }) => kind !== "server" && kind !== "client");
    return nodes.map(
      (node) =>
        html`<sb-job-node-moves slot=${node.name} .connection=${connection} .view=${view} .node=${node}></sb-job-node-moves>`,
    );
  }

  /** Draws the children of the service's picture, which has a slot in each row. */
  drawForService(): TemplateResult[] {
    const { connection, system } = this.workspace;
    const { view } = connection;
    if (!view || this.placement !== "service") return [];

    const servers = view.frame.nodes.filter(({ kind }) => kind === "server");
    return servers.map(
      (node) => html`<sb-server-moves slot=${node.name} .connection=${connection} .view=${view} .node=${node} changes
        ?commands=${system !== "kv"}></sb-server-moves>`,
    );
  }
}
