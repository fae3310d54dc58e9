// The dialog that partitions the cluster: each node goes to one side, or to none and then reaches all others.

import type { Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { groups } from "../../../model/partition.js";
import { Dialog } from "../../../ui/dialog.js";
import { isChecked } from "../../../ui/dom/dom.js";

const LETTERS = "ABCDEFGHI";

@customElement("sb-partition")
export class PartitionDialog extends Dialog {
  static override styles = css`
    table {
      width: auto;
    }
    td,
    th {
      padding: 0;
      height: max(30px, var(--touch));
      min-width: 44px;
      text-align: center;
      vertical-align: middle;
    }
    tbody th {
      text-align: left;
      color: var(--ink);
      padding-right: 16px;
      white-space: nowrap;
    }
    label {
      display: grid;
      place-content: center;
      height: 100%;
    }
  `;
  /** The side of each node; nodes on no side are missing. */
  @state() private sides = new Map<NodeId, number>();
  @state() private count = 2;

  protected get heading(): string {
    return this.view?.frame.protocol ? "Partition the nodes" : "Partition the servers";
  }

  /** Opens the dialog with the current partition or, if there is none, with the leader in a minority. */
  override show() {
    const frame = this.view?.frame;
    const currentSides = frame ? groups(frame) : [];
    if (currentSides.length > 1) this.#setSides(currentSides);
    else this.#suggestMinority();
    super.show();
  }

  /** The Raft servers, or the nodes that run a user's protocol. */
  get #servers(): readonly Node[] {
    return this.view?.frame.nodes.filter(({ kind }) => kind === "server" || kind === "node") ?? [];
  }

  /** The nodes that can be put on a side: servers and clients. */
  get #nodes(): readonly Node[] {
    // A "node" runs a user's protocol, and the "caller" is the client of such nodes.
    return this.view?.frame.nodes.filter(({ kind }) => ["server", "client", "node", "caller"].includes(kind)) ?? [];
  }

  /** Fills the table with one side for each group of nodes. It always has at least two sides. */
  #setSides(groups: readonly (readonly NodeId[])[]) {
    this.count = Math.max(2, groups.length);
    this.sides = new Map(groups.flatMap((group, side) => group.map((id) => [id, side] as const)));
  }

  /** The servers in the order of the ring, beginning with the leader. */
  get #fromLeader(): NodeId[] {
    const ids = this.#servers.map((node) => node.id);
    const at = Math.max(0, ids.indexOf(this.view?.frame.leader ?? 0));
    return [...ids.slice(at), ...ids.slice(0, at)];
  }

  #suggestMinority() {
    const ids = this.#fromLeader;
    const minoritySize = Math.floor((ids.length - 1) / 2);
    this.#setSides([ids.slice(0, minoritySize), ids.slice(minoritySize)]);
  }

  /** Fills in two sides, and leaves one server on neither, so that only this server reaches both. */
  #suggestBridge() {
    const ids = this.#fromLeader;
    const half = Math.ceil(ids.length / 2) - 1;
    this.#setSides([ids.slice(0, half), ids.slice(half + 1)]);
  }

  protected body() {
    const nodes = this.#nodes;
    const letters = [...LETTERS.slice(0, this.count)];
    // Draws the checkbox that puts `node` on the side with the index `side` and the name `letter`.
    const checkbox = (
      node: Node,
      letter: string,
      side: number,
    ) => html`<td><label><input type="checkbox" .checked=${this.sides.get(node.id) === side}
      aria-label="${node.name} on side ${letter.toLowerCase()}" title="${node.name} on side ${letter}" @change=${(
        event: Event,
      ) => {
        const sides = new Map(this.sides);
        if (isChecked(event)) sides.set(node.id, side);
        else sides.delete(node.id);
        this.sides = sides;
      }} /></label></td>`;
    const first = this.view?.frame.protocol ? "First node" : "Leader";
    const obstacle = this.#groups.length < 2 ? "At least two sides need a node" : null;
    const unassigned = nodes.filter((node) => !this.sides.has(node.id));
    return html`
      <div class="row" role="group" aria-label="Begin with">
        <button title="The ${first.toLowerCase()} with fewer than half" @click=${() => this.#suggestMinority()}>${first} in a minority</button>
        <button
          ?disabled=${this.#servers.length < 3}
          title="One server reaches both sides, which cannot reach each other"
          @click=${() => this.#suggestBridge()}
        >Bridge</button>
        <button title="No server reaches any other" @click=${() => this.#setSides(this.#servers.map((node) => [node.id]))}>Cut off all</button>
        ${
          this.count < Math.min(LETTERS.length, this.#servers.length)
            ? html`<button title="Add another side" @click=${() => this.count++}>Add a side</button>`
            : nothing
        }
      </div>
      <div class="scroll"><table aria-label="Sides">
        <thead><tr><td></td>${letters.map((letter) => html`<th scope="col"><span class="hidden-text">Side</span> ${letter}</th>`)}</tr></thead>
        <tbody>${nodes.map(
          (
            node,
          ) => html`<tr><th scope="row">${node.name}${node.id === this.view?.frame.leader ? html` <span class="soft">leader</span>` : nothing}</th>
            ${letters.map((letter, i) => checkbox(node, letter, i))}</tr>`,
        )}</tbody></table></div>
      <p class="soft">No message passes between the sides. ${
        unassigned.length === 0
          ? ""
          : `On no side, so they reach every node: ${unassigned.map((node) => node.name).join(", ")}.`
      }</p>
      ${this.drawButtons("Partition", "Cut every link between the sides", obstacle, () => this.#applyPartition())}`;
  }

  /** The sorted nodes of each side that is not empty. */
  get #groups(): NodeId[][] {
    const groups = Array.from({ length: this.count }, (_, side) =>
      [...this.sides].filter(([, on]) => on === side).map(([id]) => id),
    );
    return groups.filter((group) => group.length > 0).map((group) => group.sort((a, b) => a - b));
  }

  #applyPartition() {
    this.close();
    // A partition does not change the links of nodes on no side, so links that an earlier partition cut are opened
    // first.
    const heal = (this.view?.frame.links.length ?? 0) > 0 ? [{ do: "heal" as const }] : [];
    void this.connection.act(...heal, { do: "partition", groups: this.#groups });
  }
}
