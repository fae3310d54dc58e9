// The two causes of a snapshot: maxraftstate, which all servers share, and a request to one server.

import type { Action, NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { customElement, query, state } from "lit/decorators.js";
import { whyNoSnapshot } from "../../../../model/action-buttons.js";
import { sizeInWords } from "../../../../model/service/wording.js";
import { nodeOf } from "../../../../model/view.js";
import { Dialog } from "../../../../ui/dialog.js";

/** The engine refuses a lower limit. */
const MIN_BYTES = 256;

@customElement("sb-snapshots")
export class SnapshotDialog extends Dialog {
  protected readonly heading = "Snapshots";
  @state() private server: NodeId = 0;
  @query("input") private input!: HTMLInputElement;

  showFor(server: NodeId): void {
    this.server = server;
    this.show();
  }

  protected override body() {
    const { view } = this;
    const node = view && nodeOf(view.frame, this.server);
    if (!node) return html``;
    const size = node.server?.stateBytes ?? null;
    const isFixed = !!view.config.program;
    const scope = isFixed
      ? "With your own code, choose it in New run."
      : "It applies to all servers from now on. Leave it empty for no limit.";
    const obstacle = whyNoSnapshot(node);
    return html`<p>When a server's log nears maxraftstate, the server replaces its applied entries with a snapshot.
        ${size === null ? nothing : `${node.name}'s log has ${sizeInWords(size)} now, including its term and vote.`}</p>
      <label class="field">maxraftstate, bytes
        <input type="number" min=${MIN_BYTES} ?disabled=${isFixed} placeholder="no limit" aria-describedby="scope"
          .value=${String(view.frame.maxRaftState ?? "")} /></label>
      <p id="scope" class="fine">${scope}</p>
      <div class="row end">
        <button ?disabled=${obstacle !== null} title=${obstacle ?? `${node.name} does not wait for the limit`}
          @click=${() => this.#act({ do: "take-snapshot", node: node.id })}>Snapshot ${node.name} now</button>
        <button class="primary" ?disabled=${isFixed} title="Keep this run, and change its limit (Enter)" @click=${this.#setLimit}>Set maxraftstate</button>
      </div>`;
  }

  #setLimit() {
    const { input } = this;
    if (input.reportValidity()) this.#act({ do: "max-raft-state", bytes: input.value ? input.valueAsNumber : null });
  }

  #act(action: Action) {
    this.close();
    void this.connection.act(action);
  }
}
