// Makes a run that breaks a property small, so that its story is short: progress, the result, and what can be done with it.

import { css, html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { SmallRun } from "splitbrain/extras";
import type { Connection } from "../engine/connection.js";
import { count } from "../model/format.js";
import { encode, PREFIX, ShareError } from "../model/share.js";
import { controls } from "../style/controls.js";
import { shrinking } from "./shrinking.js";

@customElement("sb-smaller")
export class SmallerRun extends LitElement {
  static override styles = [
    controls,
    css`
      :host {
        display: block;
        margin-top: 8px;
      }
      .going {
        margin: 0;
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
    `,
  ];

  @property({ attribute: false }) connection!: Connection;
  /** The name of the broken property. */
  @property() broken = "";
  /** The run; null for the one that is shown. */
  @property({ attribute: false }) script: string | null = null;
  @state() private said = "";
  /** What the browser did not let the page copy. */
  @state() private refused = "";
  readonly #changed = () => this.requestUpdate();

  override connectedCallback() {
    super.connectedCallback();
    shrinking.watchers.add(this.#changed);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    shrinking.watchers.delete(this.#changed);
  }

  override render() {
    const progress = shrinking.progress?.property === this.broken ? shrinking.progress : null;
    if (progress?.found) return this.#found(progress.found, progress.before ?? progress.found.acts);
    if (progress && shrinking.isRunning) {
      const { before, acts, tried } = progress;
      const far =
        before === null
          ? "Replaying the run…"
          : `${count(before, "act")} → ${acts}, after ${count(tried, "smaller run")}`;
      return html`<div class="going" role="group" aria-label="Making this run small">
        <span role="status">${far}</span>
        <button title="Keeps the smallest run so far" ?disabled=${shrinking.isStopping} @click=${() => shrinking.stop()}>Cancel</button>
        <progress aria-label="Making this run small"></progress></div>`;
    }
    return html`<button title="Looks for the fewest acts that break the same property" ?disabled=${shrinking.isRunning} @click=${this.#begin}>Make this run small</button>
      ${progress?.problem ? html`<p class="hold" role="alert">${progress.problem}</p>` : nothing}`;
  }

  #found({ acts, servers, clients, beats }: SmallRun, before: number) {
    const size = acts < before ? `${count(acts, "act")} instead of ${before}` : count(acts, "act");
    return html`<p><strong>${size}</strong>, with ${count(servers, "server")} and ${count(clients, "client")}:</p>
      <ol tabindex="0" aria-label="What happens">${beats.map((beat) => html`<li>${beat}</li>`)}</ol>
      <div class="row">
        <button class="primary" title="Opens the small run where the property breaks" @click=${this.#open}>Open it</button>
        <button @click=${this.#copyLink}>Copy the link</button>
        <button title="A scenario that fails when the property holds" @click=${this.#copyTest}>Copy as a test</button>
        <button title="Looks again, in the run that is open now" @click=${this.#begin}>Again</button>
      </div>
      <p class="soft" role="status">${this.said}</p>
      ${this.refused ? html`<textarea readonly rows="3" aria-label="To copy" .value=${this.refused}></textarea>` : nothing}`;
  }

  async #begin() {
    this.said = "";
    this.refused = "";
    this.connection.pause();
    await shrinking.begin(this.script ?? (await this.connection.script()), this.broken);
  }

  #open() {
    const small = shrinking.progress?.found?.script;
    if (small) void this.connection.openFound(small).catch(() => {});
  }

  async #copyLink() {
    const script = shrinking.progress?.found?.script ?? "";
    try {
      await this.#copy(`${location.origin}${location.pathname}${PREFIX}${await encode(script)}`);
    } catch (error) {
      this.said = error instanceof ShareError ? error.message : "The link could not be made.";
    }
  }

  #copyTest() {
    void this.#copy(shrinking.progress?.found?.test ?? "");
  }

  async #copy(text: string) {
    this.refused = "";
    try {
      await navigator.clipboard.writeText(text);
      this.said = "Copied.";
    } catch {
      this.said = "The browser did not let this page copy. Press Ctrl C (⌘ C) to copy the selected text.";
      this.refused = text;
      await this.updateComplete;
      const field = this.renderRoot.querySelector("textarea");
      field?.focus();
      field?.select();
    }
  }
}
