// Inside a server that runs the visitor's own Raft: what it printed, where it stands in the source code, and its state
// as Go prints it.

import { seconds } from "@splitbrain/shared/format.js";
import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import type { GuestState, Printed } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Connected } from "../../../ui/panel.js";

@customElement("sb-guest-state")
export class GuestStateView extends Connected {
  static override styles = css`
    ul {
      margin: 6px 0;
    }
    li {
      margin: 0 0 8px;
    }
    code,
    pre {
      font: 11px/1.5 var(--mono);
      overflow-wrap: anywhere;
    }
    pre {
      max-height: 200px;
      white-space: pre-wrap;
    }
    .printed {
      max-height: 260px;
      overflow: auto;
    }
    .printed pre {
      max-height: none;
      tab-size: 2;
    }
    .frame {
      display: block;
    }
  `;

  @property({ type: Number }) node: NodeId = 0;
  /** The step that is shown; the server is asked again at another one. */
  @property({ type: Number }) step = 0;
  @property({ type: Boolean }) playing = false;
  @state() private guestState: GuestState | null = null;
  @property({ type: Boolean }) down = false;
  @state() private printed: readonly Printed[] = [];
  @state() private open = false;

  /**
   * While the run is paused, fetches the data again after a change of the server, the step or the folding, and when
   * playing has stopped.
   */
  protected override updated(changed: PropertyValues<this>) {
    const triggers: ReadonlySet<PropertyKey> = new Set(["node", "step", "playing", "open"]);
    const isOutdated = [...changed.keys()].some((name) => triggers.has(name));
    // While time passes, the answer would be old before it could be read.
    if (!this.playing && isOutdated) void this.#fetchDetails();
  }

  /** Fetches the server's output and, if that section is open, its goroutines. An outdated answer is dropped. */
  async #fetchDetails() {
    const { node, step } = this;
    const printed = await this.connection.printed(node).catch(() => []);
    const guestState = this.open ? await this.connection.guestState(node).catch(() => null) : null;
    if (node === this.node && step === this.step) Object.assign(this, { guestState, printed });
  }

  /** Draws two folding sections: the server's output, which is unfolded for a crashed server, and its goroutines. */
  override render() {
    return html`<details ?open=${this.down}>
      <summary>What it printed</summary>
      ${this.playing ? html`<p class="soft">Pause to see it.</p>` : this.#drawOutput()}
    </details>${this.#drawGoroutinesSection()}`;
  }

  #drawOutput() {
    if (this.printed.length === 0) return html`<p class="soft">Nothing until this step.</p>`;
    const drawPrinted = ({ at, step, text }: Printed) =>
      html`<li><button class="link" title="Go to this step"
        @click=${() => void this.connection.seek(at, step)}>step ${step}, ${seconds(at)}</button><pre>${text.trimEnd()}</pre></li>`;
    return html`<ul class="printed" aria-label="What it printed, the latest first">${this.printed.toReversed().map(drawPrinted)}</ul>`;
  }

  #drawGoroutinesSection() {
    return html`<details ?hidden=${this.down} @toggle=${(event: Event) => {
      this.open = (event.target as HTMLDetailsElement).open;
    }}>
      <summary>Stack traces in your code</summary>
      ${this.playing ? html`<p class="soft">Pause to see it.</p>` : this.guestState ? this.#drawGoroutines(this.guestState) : nothing}
    </details>`;
  }

  #drawGoroutines({ state, goroutines, stacks: all }: GuestState) {
    return html`
      <ul aria-label="Goroutines">${all.map(
        ({ waits, frames }) =>
          html`<li><span class="soft">${waits}</span>${frames.map(
            ({ name, place }) => html`<code class="frame">${place} ${name}</code>`,
          )}</li>`,
      )}</ul>
      ${all.length === 0 ? html`<p class="soft">None of its goroutines is in your code now.</p>` : nothing}
      <details><summary>All goroutines, as Go prints them</summary><pre tabindex="0">${goroutines}</pre></details>
      <details><summary>Its state, as Go prints it</summary><pre tabindex="0">${state}</pre></details>`;
  }
}
