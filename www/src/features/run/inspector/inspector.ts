// The inspector: what can be done to the selected node or message, and its state. In a wide window a server's main
// actions appear beside it.

import { span } from "@splitbrain/shared/format.js";
import type { Action, Flight, Frame, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { type ActionButton, flightButtons, moreNodeButtons, nodeButtons } from "../../../model/action-buttons.js";
import type { Allowed } from "../../../model/allowed-actions.js";
import { DISKS, DRIFTS, driftName, rangeName, SLOWNESS } from "../../../model/faults.js";
import { toggled, whyNoChange } from "../../../model/members.js";
import { stateOf } from "../../../model/network.js";
import type { PictureId } from "../../../model/places.js";
import type { Selection } from "../../../model/selection.js";
import { displayName, nameIn, nodeOf } from "../../../model/view.js";
import { boxOf } from "../../../ui/dom/box.js";
import { isNarrow, send } from "../../../ui/dom/dom.js";
import { crashInWrite } from "../faults/apply-offer.js";
import { choiceList, linkTable, linkTableStyle } from "../faults/link-table.js";
import { besideNode } from "../ring/beside-node.js";
import { fate } from "../ring/flights.js";
import "./guest-node.js";
import "./node-state.js";
import { clock, tracked } from "../../../engine/clock.js";
import { Panel } from "../../../ui/panel.js";

const isLinkChanged = (frame: Frame, from: NodeId, to: NodeId) =>
  // `frame.qualities` lists only the links whose quality differs from the configuration.
  stateOf(frame, from, to) !== "open" || frame.qualities.some((link) => link.from === from && link.to === to);

/** Returns true for the nodes that store nothing: a key/value client, and the client of a protocol (`caller`). */
const hasNoDisk = ({ kind }: Node) => kind === "client" || kind === "caller";

/** Returns the inspector's heading, such as `S1, leader in term 2`, `W2, worker` or `W2, crashed`. */
function titleOf(node: Node, { protocol }: Frame): string {
  const name = displayName(node);
  if (node.status !== "up") return `${name}, ${node.status === "down" ? "crashed" : "paused"}`;
  if (node.server) return `${name}, ${node.server.role} in term ${node.server.term}`;
  const isKindPlain = protocol || name !== node.name || name === node.kind;
  return isKindPlain ? name : `${name}, ${node.kind}`;
}

@customElement("sb-inspector")
export class Inspector extends Panel {
  static override styles = [
    linkTableStyle,
    css`
      section {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 8px;
        padding-block: 8px;
      }
      p {
        margin: 0;
        text-wrap: pretty;
      }
      .note {
        font-size: 12px;
      }
      .task button {
        min-height: max(36px, var(--touch));
        white-space: normal;
      }
      details > :not(summary) {
        margin-top: 8px;
      }
      summary {
        color: var(--soft);
        font-size: 12px;
      }
      .flights button {
        display: block;
        margin: 4px 0;
        text-align: left;
        white-space: normal;
        overflow-wrap: anywhere;
      }
      .actions:popover-open {
        display: grid;
        gap: 0;
        inset: auto;
        width: max-content;
        margin: 0;
        padding: 4px;
        border: 1px solid var(--accent);
        border-radius: 10px;
        background: var(--card);
        box-shadow: 0 4px 16px rgb(0 0 0 / 0.2);
      }
      .actions:popover-open button {
        justify-content: space-between;
        border-color: var(--card);
      }
    `,
  ];

  @property({ attribute: false }) selected: Selection = null;
  @property({ type: Boolean }) playing = false;
  /** The picture that is shown, if actions may appear on it. */
  @property({ attribute: false }) shownPicture: PictureId | null = null;
  /** Whether only the state is shown, as during a question. */
  @property({ type: Boolean }) readonly = false;
  /** The node whose link with the selected node is shown. */
  @state() private peer: NodeId | null = null;

  /** The selection that the user has acted on. Its actions leave the picture, so that their effect can be seen. */
  @state() private actedOn: Selection = null;
  #protocolNodeImport: Promise<unknown> | null = null;

  readonly #pictureObserver = new ResizeObserver(() => clock.beforePaint(() => this.#placeActions()));

  get #picture() {
    return (this.getRootNode() as ParentNode).querySelector(".picture");
  }

  override connectedCallback() {
    super.connectedCallback();
    if (this.#picture) this.#pictureObserver.observe(this.#picture);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#pictureObserver.disconnect();
  }

  protected override updated() {
    this.#placeActions();
  }

  /**
   * Moves the main actions next to the selected server. They stay here if the picture does not show it, or is too
   * small.
   */
  #placeActions() {
    const actions = this.renderRoot.querySelector<HTMLElement>(".actions");
    if (!actions) return;
    const picture = this.#picture?.firstElementChild?.shadowRoot;
    const id = this.selected && "node" in this.selected ? this.selected.node : null;
    const isBeside =
      this.shownPicture &&
      this.selected !== this.actedOn &&
      !isNarrow() &&
      nodeOf(this.view.frame, id)?.kind === "server";
    const server = isBeside && picture?.querySelector(`[data-node="${id}"]`);
    actions.popover = server ? "manual" : null;
    if (!server || !picture || !actions.isConnected) return;
    actions.togglePopover(true);
    const nodes = [...picture.querySelectorAll("[data-node]")].map((node) => boxOf(node));
    const { x, y } = besideNode(boxOf(actions), boxOf(server), nodes, boxOf(picture.host));
    Object.assign(actions.style, { left: `${x}px`, top: `${y}px` });
  }

  /** Draws the inspector of the selected node or message, or says that the selected message is no longer on its way. */
  override render() {
    const { frame } = this.view;
    if (this.selected === null) return nothing;
    if ("flight" in this.selected) {
      const id = this.selected.flight;
      const flight = frame.flights.find((one) => one.id === id);
      return flight
        ? this.#flight(flight)
        : this.#drawWithHeading(
            "That message is no longer in flight",
            html`<p class="soft">It was delivered or lost. Step back to catch it again, or select something else.</p>`,
          );
    }
    const node = nodeOf(frame, this.selected.node);
    return node ? this.#node(node) : nothing;
  }

  #drawWithHeading(title: string, body: TemplateResult) {
    return html`<section aria-label="Inspector"><div class="row small"><h2 class="title">${title}</h2>
      <button aria-label="Close the inspector" title="Deselect (Escape)" @click=${() => this.#select(null)}>✕</button></div>${body}</section>`;
  }

  /** Asks the page to select a node or a message; null closes the inspector. */
  #select(selection: Selection) {
    send(this, "sb-select", selection);
  }

  #act(...actions: readonly Action[]) {
    void this.connection.act(...actions);
  }

  /** What the open task allows; null if there is none, and everything can be done. */
  get #allowed(): Allowed | null {
    return this.connection.story?.allowed(this.view) ?? null;
  }

  /**
   * Draws the button for an action. If the action is impossible or the lesson forbids it, the button is disabled and
   * says why.
   */
  #actionButton({ name, title, key, actions, why }: ActionButton) {
    const disabledReason = why ?? this.#allowed?.refusal(actions) ?? null;
    /** Applies the button's actions. During a task in a narrow window, also closes the inspector. */
    const act = () => {
      this.actedOn = this.selected;
      this.#act(...actions);
      // On a phone the inspector covers the task, which says how to go on.
      if (this.#allowed && isNarrow()) this.#select(null);
    };
    return html`<button
      class=${this.#allowed && !disabledReason ? "primary" : ""}
      ?disabled=${disabledReason !== null}
      title=${disabledReason ?? (key ? `${title} (${key})` : title)}
      @click=${act}
    >${name}${key ? html` <kbd aria-hidden="true">${key}</kbd>` : nothing}</button>`;
  }

  /** Draws a row of action buttons for the node or message named `targetName`. The buttons of a task are larger. */
  #actionRow(targetName: string, buttons: readonly ActionButton[], className: "small" | "task" = "small") {
    if (this.readonly) return nothing;
    const drawn = buttons.map((button) => this.#actionButton(button));
    return html`<div class="actions row ${className}" role="group" aria-label="Actions for ${targetName}">${drawn}</div>`;
  }

  /** Draws the buttons that the lesson's task allows, or why there are none. `targetName` names the node or message. */
  #drawAllowedButtons(targetName: string, buttons: readonly ActionButton[], allowed: Allowed) {
    const allowedButtons = buttons.filter(({ actions }) => allowed.has(actions));
    // The requests to a protocol's nodes have a form, and no button here.
    const hasRequestForm = this.view.frame.protocol && this.selected && "node" in this.selected && allowed.some("ask");
    const hasNothingToDo = allowedButtons.length === 0 && !hasRequestForm;
    const reason = allowedButtons.map(({ why, actions }) => why ?? allowed.refusal(actions)).find(Boolean);
    return html`${allowedButtons.length > 0 ? this.#actionRow(targetName, allowedButtons, "task") : nothing}
      ${reason || hasNothingToDo ? html`<p class="soft">${reason ?? `This task allows no action on ${targetName}. ${allowed.describe()}`}</p>` : nothing}`;
  }

  // ── A node ─────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Draws the inspector of a node: its actions, links, messages and state. */
  #node(node: Node) {
    const { protocol } = this.view.frame;
    const title = titleOf(node, this.view.frame);
    if (this.readonly)
      return this.#drawWithHeading(title, protocol ? this.#drawProtocolNode(node, false) : this.#facts(node));
    const allowed = this.#allowed;
    /** Returns true if no task is open, or if it allows one of the kinds of action with these keywords. */
    const isAllowed = (...words: string[]) => !allowed || allowed.some(...words);
    const hasRoom = allowed === null && !isNarrow();
    const buttons = allowed
      ? this.#drawAllowedButtons(node.name, [...nodeButtons(this.view.frame, node), ...moreNodeButtons(node)], allowed)
      : this.#freePlayButtons(node);
    return this.#drawWithHeading(
      title,
      html`${buttons}
        ${protocol ? this.#drawProtocolNode(node, isAllowed("ask")) : this.#lostEntries(node)}
        ${allowed ? this.#drawSpeedSettings(node, allowed) : nothing}
        ${allowed?.some("wipe") ? this.#wipe(node) : nothing}
        ${isAllowed("cut", "open", "hold") ? this.#links(node) : nothing}
        ${isAllowed("drop", "duplicate", "deliver", "release", "delay") ? this.#messages(node, allowed !== null) : nothing}
        ${this.view.config.program && (node.kind === "server" || this.view.config.seating?.service) ? this.#drawGoDetails(node) : nothing}
        ${protocol ? nothing : html`<details ?open=${hasRoom}><summary>State of ${displayName(node)}</summary>${this.#facts(node)}</details>`}`,
    );
  }

  #facts(node: Node) {
    return html`<sb-node-state .connection=${this.connection} .view=${this.view} .node=${node} ?playing=${this.playing}></sb-node-state>`;
  }

  /**
   * Draws the state and the timers of a node of a user's protocol and, with `asks`, the form for a request. The first
   * call imports that element's code.
   */
  #drawProtocolNode(node: Node, asks: boolean) {
    this.#protocolNodeImport ??= tracked(import("./protocol-node.js")).catch(this.connection.showError);
    return html`<sb-protocol-node .connection=${this.connection} .view=${this.view} .node=${node} ?playing=${this.playing} ?asks=${asks}></sb-protocol-node>
      ${this.#facts(node)}`;
  }

  #drawGoDetails({ id, status }: Node) {
    return html`<sb-guest-state
      .connection=${this.connection}
      .node=${id}
      .step=${this.view.frame.moment.step}
      ?down=${status === "down"}
      ?playing=${this.playing}
    ></sb-guest-state>`;
  }

  /** Draws all action buttons for a node, when no lesson's task limits them. */
  #freePlayButtons(node: Node) {
    return html`${this.#actionRow(node.name, nodeButtons(this.view.frame, node))}
      <details><summary>More actions</summary>${this.#drawMoreActions(node)}</details>`;
  }

  /** Draws the less common actions for a node: timers, disk faults, membership and speeds. */
  #drawMoreActions(node: Node) {
    const { id, kind } = node;
    return html`<div class="row small" role="group" aria-label="More actions">
        ${moreNodeButtons(node).map((button) => this.#actionButton(button))}
        ${
          hasNoDisk(node) || this.view.frame.byHand
            ? nothing
            : html`<button
                ?disabled=${node.status === "down"}
                title="Waits for its next write and crashes it there: what is not on disk is lost, and a large file is only partly written"
                @click=${() => void crashInWrite(this.connection, (one) => one.id === id)}
              >Crash in mid-write</button>`
        }
        ${kind === "server" ? this.#membership(node) : nothing}
      </div>
      ${this.#drawSpeedSettings(node, null)} ${this.#wipe(node)}`;
  }

  /**
   * Draws the drop-down lists for a node's disk speed, handling delay and clock. With `allowed`, only those that the
   * task allows.
   */
  #drawSpeedSettings(node: Node, allowed: Allowed | null) {
    const { config } = this.view;
    const { id, name } = node;
    // Both are ranges of a write's duration, compared as text. In the list `DISKS`, null stands for the configured
    // range.
    const usualDisk = String(node.disk) === String(config.diskLatency);
    /** Returns true if no task is open, or if it allows the kind of action with this keyword. */
    const isAllowed = (word: string) => !allowed || allowed.some(word);
    if (!(isAllowed("disk") || isAllowed("slow") || isAllowed("drift"))) return nothing;
    const disk = choiceList(
      `Disk of ${name}`,
      DISKS,
      usualDisk ? null : node.disk,
      rangeName(node.disk),
      !usualDisk,
      (value) => this.#act({ do: "disk", node: id, latency: [...(value ?? config.diskLatency)] }),
    );
    const delay = choiceList(`Handling delay of ${name}`, SLOWNESS, node.slow, span(node.slow), node.slow > 0, (by) =>
      this.#act({ do: "slow", node: id, by }),
    );
    const clock = choiceList(`Clock of ${name}`, DRIFTS, node.drift, driftName(node.drift), node.drift !== 0, (ppm) =>
      this.#act({ do: "drift", node: id, ppm }),
    );
    return html`<div class="fields small" role="group" aria-label="Pace of ${name}">
        ${isAllowed("disk") && !hasNoDisk(node) ? html`<label>Disk write${disk}</label>` : nothing}
        ${isAllowed("slow") ? html`<label>Delay${delay}</label>` : nothing}
        ${isAllowed("drift") ? html`<label>Clock${clock}</label>` : nothing}
      </div>`;
  }

  /**
   * Draws the button that erases the disk of a server or of a protocol's node, with a warning. Draws nothing for other
   * nodes.
   */
  #wipe({ kind, id, name }: Node) {
    if (kind !== "server" && kind !== "node") return nothing;
    return html`<details><summary>Wipe its disk…</summary>
        ${
          kind === "node"
            ? html`<p class="note warn">${name} crashes and loses what it keeps under disk(…) too. Few protocols survive this.</p>`
            : html`<p class="note warn">${name} crashes and restarts without its term, its vote and its log. Raft does not survive this:
          it may vote twice in a term, and entries that it acknowledged may no longer be on a majority.
          A server that lost its disk should join as a new one.</p>`
        }
        <button class="danger" @click=${() => this.#act({ do: "wipe", node: id })}>Wipe disk of ${name}</button></details>`;
  }

  /** Draws the buttons that add or remove a server as a voting member. The user's own Raft has none. */
  #membership({ id }: Node) {
    const { frame, config } = this.view;
    if (config.program) return nothing;
    const { voters } = frame.members;
    const isMember = voters.includes(id);
    const why =
      whyNoChange(this.view) ?? (isMember && voters.length === 1 ? "A cluster needs at least one member." : null);
    return html`<button
      ?disabled=${why !== null}
      title=${why ?? (isMember ? "The others continue without its vote (§6)" : "It gets the log, and then it votes (§6)")}
      @click=${() => this.#act(...toggled(frame, id))}
    >${isMember ? "Remove from" : "Add to"} the cluster</button>
      <button
        title="Choose who votes (m)"
        @click=${() => send(this, "sb-members", null)}
      >Members…<span class="hidden-text"> of the cluster</span> <kbd aria-hidden="true">m</kbd></button>`;
  }

  /** Draws a warning if a server has lost entries that it had acknowledged, because Raft cannot repair that. */
  #lostEntries(node: Node) {
    const { frame } = this.view;
    const lastIndex = node.server?.lastIndex ?? node.durable?.lastIndex;
    const leaderProgress = nodeOf(frame, frame.leader)?.server?.progress.find((one) => one.peer === node.id);
    if (lastIndex === undefined || !leaderProgress || leaderProgress.matchIndex <= lastIndex) return nothing;
    return html`<p class="note warn">${node.name} acknowledged entries up to ${
      leaderProgress.matchIndex
    } and then lost them with its disk. The leader does not know that
      and sends only later entries, so ${node.name} stays behind until another server leads. Raft assumes that disks keep what was written (Figure 2).</p>`;
  }

  #links(node: Node) {
    const { frame, config } = this.view;
    const peers = frame.nodes.filter(({ id }) => node.peers.includes(id));
    // The links that are cut, held or changed in quality are marked, and the first of them is shown by default.
    const unusual = peers.filter(
      (peer) => isLinkChanged(frame, node.id, peer.id) || isLinkChanged(frame, peer.id, node.id),
    );
    const chosen = peers.find((peer) => peer.id === this.peer) ?? unusual[0] ?? peers[0];
    if (!chosen) return nothing;
    return html`<details>
      <summary>Links to other nodes${unusual.length > 0 ? html`: <span class="warn">${unusual.length} changed</span>` : nothing}</summary>
      <div class="row small" role="group" aria-label="Link of ${node.name} with">
        ${peers.map(
          (peer) =>
            html`<button
              aria-pressed=${peer === chosen}
              title="The link between ${node.name} and ${peer.name}"
              class=${unusual.includes(peer) ? "warn" : ""}
              @click=${() => {
                this.peer = peer.id;
              }}
            >${peer.name}</button>`,
        )}
      </div>
      ${linkTable(frame, config, { a: node.id, b: chosen.id }, (action) => this.#act(action), this.#allowed?.some("links"))}</details>`;
  }

  /** Draws the list of messages in flight to and from a node. `isOpen` unfolds the list. */
  #messages(node: Node, isOpen: boolean) {
    const { frame } = this.view;
    const flights = frame.flights.filter((flight) => flight.from === node.id || flight.to === node.id);
    return html`<details class="flights" ?open=${isOpen}><summary>Messages in flight: ${flights.length}</summary>
      ${flights.map(
        (flight) =>
          html`<button @click=${() => {
            this.connection.pause();
            this.#select({ flight: flight.id });
          }}>${nameIn(frame, flight.from)} → ${nameIn(frame, flight.to)}: ${flight.text}</button>`,
      )}</details>`;
  }

  // ── A message ──────────────────────────────────────────────────────────────────────────────────────────────────

  /** Draws the inspector of a message in flight: its actions, its content, and when it arrives. */
  #flight(flight: Flight) {
    const { frame, now } = this.view;
    const buttons = flightButtons(frame, now, flight);
    const allowed = this.#allowed;
    return this.#drawWithHeading(
      `Message from ${nameIn(frame, flight.from)} to ${nameIn(frame, flight.to)}`,
      html`${allowed ? this.#drawAllowedButtons("this message", buttons, allowed) : this.#actionRow("this message", buttons)}
        <dl>
          <dt>kind</dt><dd>${flight.kind}</dd>
          ${frame.protocol ? nothing : html`<dt>term</dt><dd>${flight.term ?? "–"}</dd>`}
          <dt>content</dt><dd>${flight.text}</dd>
          <dt>status</dt><dd>${fate(flight, now)}</dd></dl>`,
    );
  }
}
