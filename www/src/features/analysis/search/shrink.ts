// Shrinks a counterexample, and shows the progress and the result.

import { count } from "@splitbrain/shared/format.js";
import { protocolIn } from "@splitbrain/shared/saved-run.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { perConnection } from "../../../engine/per-connection.js";
import { RunSearch, type Shrunk } from "../../../engine/run-search.js";
import { type CopyStatus, drawCopyButtons } from "../../../ui/counterexample.js";
import { Connected } from "../../../ui/panel.js";
import { statusOf } from "../../../ui/search-panel.js";

class Shrinker extends RunSearch<{ readonly property: string; readonly shrunk: Shrunk | null }> {
  /**
   * Shrinks `savedRun` so that it still violates `property`. Does nothing while another run is being
   * shrunk.
   */
  async begin(savedRun: string, property: string): Promise<void> {
    if (this.isRunning) return;
    await this.start(savedRun, { property, shrunk: null }, async ([extras]) => {
      this.result = { property, shrunk: await this.shrink(extras, { script: savedRun, property }) };
    });
  }
}

export const shrinkerOf = perConnection(() => new Shrinker());

@customElement("sb-shrink")
export class ShrinkView extends Connected {
  static override styles = css`
    :host {
      margin-top: 8px;
    }
    p {
      margin: 0;
    }
    ol {
      margin: 8px 0;
      padding-left: 24px;
      list-style: decimal;
      max-height: 320px;
      overflow: auto;
    }
    li {
      padding: 2px 0;
    }
    li:last-child {
      color: var(--broken);
    }
    .row {
      margin-top: 8px;
    }
  `;

  /** The name of the violated property. */
  @property() broken = "";
  /** The run; null for the one that is shown. */
  @property({ attribute: false }) script: string | null = null;
  @state() private copyStatus: CopyStatus = "";

  protected override willUpdate() {
    // The element has no connection yet while it is constructed.
    if (!this.hasUpdated) shrinkerOf(this.connection).redraws(this);
    shrinkerOf(this.connection).follow(this.connection);
  }

  override render() {
    const { result, isRunning, isStopping } = shrinkerOf(this.connection);
    const isSameProperty = result?.property === this.broken;
    if (isSameProperty && result.shrunk) return this.#drawResult(result.shrunk);
    const cancel = "Keeps the smallest run so far";
    const status = statusOf(shrinkerOf(this.connection), {
      label: "Shrinking this run",
      cancel,
      isStopping,
      isAnnounced: true,
    });
    if (isSameProperty && isRunning) return status;
    return html`<button title="Looks for the fewest actions that violate the same property"
        ?disabled=${isRunning} @click=${this.#begin}>Shrink this run</button>
      ${isSameProperty ? status : nothing}`;
  }

  #drawResult(shrunk: Shrunk) {
    const { acts, before, servers, clients, beats, script } = shrunk;
    const nodes = protocolIn(script)?.nodes;
    const cluster = nodes ? count(nodes, "node") : `${count(servers, "server")} and ${count(clients, "client")}`;
    const size = acts < before ? `${count(acts, "action")} instead of ${before}` : count(acts, "action");
    // With "run", the protocol's code runs without asking the user for consent again.
    const open = () => void this.connection.openFound(script, protocolIn(script) ? "run" : null);
    return html`<p><strong>${size}</strong>, with ${cluster}:</p>
      <ol tabindex="0" aria-label="What happens">${beats.map((event) => html`<li>${event}</li>`)}</ol>
      <div class="row">
        <button class="primary" title="Opens the counterexample at the violation" @click=${open}>Open it</button>
        ${drawCopyButtons(shrunk, (status) => {
          this.copyStatus = status;
        })}
        <button title="Search again in the current run" @click=${this.#begin}>Again</button>
      </div>
      <p class="soft" role="status">${this.copyStatus}</p>`;
  }

  async #begin() {
    this.copyStatus = "";
    this.connection.pause();
    await shrinkerOf(this.connection).begin(this.script ?? (await this.connection.savedRun()), this.broken);
  }
}
