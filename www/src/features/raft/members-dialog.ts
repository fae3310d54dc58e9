// The dialog that changes the members of the cluster: which servers vote, and how the cluster goes from the old ones to
// the new ones.

import type { Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { css, html } from "lit";
import { customElement, state } from "lit/decorators.js";
import { changeMembers, countDifferent, whyNoChange } from "../../model/members.js";
import { nameIn } from "../../model/view.js";
import { Dialog } from "../../ui/dialog.js";
import { isChecked } from "../../ui/dom/dom.js";
import { addServer, whyNoServer } from "./add-server.js";

@customElement("sb-members")
export class MembersDialog extends Dialog {
  static override styles = css`
    .servers {
      display: grid;
      grid-template-columns: repeat(auto-fill, minmax(150px, 1fr));
      gap: 4px 12px;
    }
    .servers label,
    .methods label {
      display: flex;
      align-items: center;
      gap: 8px;
      min-height: max(26px, var(--touch));
    }
    legend {
      padding: 0;
      margin-bottom: 4px;
      color: var(--soft);
    }
  `;
  protected readonly heading = "Members of the cluster";
  /** The servers that are to vote. */
  @state() private chosen: ReadonlySet<NodeId> = new Set();
  /** Whether one entry of the log is to be enough, which is safe only for one server. */
  @state() private single = false;

  /** Opens the dialog with the present voters ticked or, during a change of members, the future ones. */
  override show() {
    const members = this.view?.frame.members;
    this.chosen = new Set(members?.next ?? members?.voters);
    super.show();
  }

  get #servers(): readonly Node[] {
    return this.view?.frame.nodes.filter((node) => node.kind === "server") ?? [];
  }

  /** Draws a checkbox for each server, the choice of method, and what the change will do or why it is not possible. */
  protected body() {
    const { view } = this;
    if (!view) return html`<p class="soft">The engine is still starting.</p>`;
    const { leader, members } = view.frame;
    const servers = this.#servers;
    // The number of servers that are added or removed.
    const changedCount = countDifferent(members.voters, [...this.chosen]);
    const single = this.single && changedCount === 1;
    const obstacle =
      whyNoChange(view) ??
      (this.chosen.size === 0
        ? "A cluster needs at least one member."
        : changedCount === 0
          ? `Untick a server to remove it${servers.length > members.voters.length ? ", or tick a spare to add it" : ""}.`
          : null);
    const majority = Math.floor(this.chosen.size / 2) + 1;
    // Draws the radio button of a method: one server at a time if `isSingle` is true, else joint consensus.
    // `explanation` explains it.
    const methodRadio = (
      isSingle: boolean,
      name: string,
      explanation: string,
    ) => html`<label><input type="radio" name="method"
      .checked=${single === isSingle} ?disabled=${isSingle && changedCount > 1} @change=${() => {
        this.single = isSingle;
      }} /><span>${name} <span class="soft">${isSingle && changedCount > 1 ? `not for ${changedCount} servers at once` : explanation}</span></span></label>`;
    // The remarks beside a server's name, such as "leader".
    const remarks = (node: Node) =>
      [
        node.id === leader ? "leader" : "",
        node.status === "down" ? "crashed" : "",
        members.voters.includes(node.id) ? "" : "spare",
      ]
        .filter(Boolean)
        .join(", ");
    const checkbox = (
      node: Node,
    ) => html`<label><input type="checkbox" .checked=${this.chosen.has(node.id)} @change=${(event: Event) => this.#toggle(node.id, isChecked(event))} />
          <span>${node.name} <span class="soft">${remarks(node)}</span></span></label>`;
    const noServer = whyNoServer(this.connection, view);
    const addTitle =
      noServer ??
      "Adds a spare server. If there is none, a copy of this run is replayed with one, without your actions on single messages";
    return html`
      <div class="row"><p>Only members vote and count towards a majority.</p>
        <button ?disabled=${noServer !== null} title=${addTitle} @click=${this.#addServer}>Add a server</button></div>
      <fieldset><legend>Members after the change</legend><div class="servers">${servers.map(checkbox)}</div></fieldset>
      <fieldset class="methods"><legend>Method</legend>
        ${methodRadio(false, "Joint consensus", "two entries; in between, a majority of the old members and one of the new must agree (§6)")}
        ${methodRadio(true, "One server at a time", "one entry; any two majorities then share a server (dissertation §4.1)")}</fieldset>
      <p class="soft" role="status">${
        obstacle ??
        `${nameIn(view.frame, leader)} will start the change. Afterwards, ${majority} of ${this.chosen.size} members are a majority.`
      }</p>
      ${this.drawButtons("Change the members", "Ask the leader to change the members", obstacle, () => this.#change(single))}`;
  }

  #addServer() {
    this.close();
    void addServer(this.connection);
  }

  #toggle(node: NodeId, on: boolean) {
    const chosen = new Set(this.chosen);
    if (on) chosen.add(node);
    else chosen.delete(node);
    this.chosen = chosen;
  }

  /**
   * Closes the dialog, and asks the leader for the chosen members. `single`: with one log entry instead of joint
   * consensus.
   */
  #change(single: boolean) {
    const frame = this.view?.frame;
    this.close();
    if (frame) void this.connection.act(...changeMembers(frame, [...this.chosen], single));
  }
}
