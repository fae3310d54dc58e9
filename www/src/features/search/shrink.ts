// Minimizes a run that breaks a property, and draws the progress, the result and its buttons. A *script* is a saved run, its *acts* are
// its faults and requests, and *beats* are the sentences that describe what happens in it.

import { count } from "@splitbrain/shared/format.js";
import { encode, PREFIX, ShareError } from "@splitbrain/shared/link.js";
import { protocolIn } from "@splitbrain/shared/saved-run.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { SmallRun } from "splitbrain/extras";
import { RunSearch } from "../../engine/run-search.js";
import { SLICE_MS } from "../../engine/search.js";
import { Connected } from "../../ui/panel.js";
import { statusOf } from "../../ui/search-panel.js";
import { wordsFor } from "./labels.js";

class Shrinking extends RunSearch {
  /** The name of the broken property; null before the first search. */
  property: string | null = null;
  /** The smallest run, after the end, with the number of acts that the run had at first. */
  found: (SmallRun & { readonly before: number }) | null = null;
  isStopping = false;

  /**
   * Minimizes the run in `script` so that it still breaks `property`, and stores the result in `found`. Does nothing if a search is
   * running.
   */
  async begin(script: string, property: string): Promise<void> {
    if (this.isRunning) return;
    Object.assign(this, { property, found: null, isStopping: false });
    await this.workIn(script, async ([extras]) => {
      this.report({ words: "Replaying the run…" });
      // Loads the JavaScript interpreter. No consent is asked, because a run with a protocol is open only if its code may run.
      if (protocolIn(script)) await extras.allowPrograms();
      const smaller = await new extras.Smaller(script, property);
      // `acts` counts the acts of the smallest run so far. `advanceFor` returns false when no smaller run is left to try.
      const before = await smaller.acts();
      do {
        const [acts, tried] = await Promise.all([smaller.acts(), smaller.tried()]);
        this.report({ words: `${count(before, "act")} → ${acts}, after ${count(tried, "smaller run")}` });
      } while (!this.isStopping && (await smaller.advanceFor(SLICE_MS)));
      this.found = { ...(await smaller.result()), before };
    });
  }

  protected forget(): void {
    Object.assign(this, { property: null, found: null });
  }

  /** Stops after the call that is under way, because the worker must still hand over the smallest run so far. */
  override cancel(): void {
    this.isStopping = true;
    // Reporting the same progress again redraws the Cancel button, now disabled.
    this.report(this.progress);
  }
}

export const shrinking = new Shrinking();

@customElement("sb-smaller")
export class SmallerRun extends Connected {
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

  /** The name of the broken property. */
  @property() broken = "";
  /** The run; null for the one that is shown. */
  @property({ attribute: false }) script: string | null = null;
  @state() private statusText = "";
  /** The text that the browser refused to put on the clipboard; empty if there is none. */
  @state() private textToCopyByHand = "";

  constructor() {
    super();
    shrinking.redraws(this);
  }

  /** Drops the minimized run if the open run now has another protocol. */
  protected override willUpdate() {
    shrinking.follow(this.connection);
  }

  /** Draws the minimized run for the property `broken`, or the progress towards it, or else the button that starts minimizing. */
  override render() {
    const { property, found, isRunning, isStopping } = shrinking;
    const isSameProperty = property === this.broken;
    if (isSameProperty && found) return this.#drawResult(found, found.before);
    const cancel = "Keeps the smallest run so far";
    const status = statusOf(shrinking, { label: "Making this run small", cancel, isStopping, isAnnounced: true });
    if (isSameProperty && isRunning) return status;
    return html`<button title="Looks for the fewest acts that break the same ${wordsFor(this.connection.view).property}"
        ?disabled=${isRunning} @click=${this.#begin}>Make this run small</button>
      ${isSameProperty ? status : nothing}`;
  }

  /** Draws the minimized run: its size, its events and its buttons. `before` is the number of actions in the original run. */
  #drawResult({ acts, servers, clients, beats, script }: SmallRun, before: number) {
    const { property } = wordsFor(this.connection.view);
    const nodes = protocolIn(script)?.nodes;
    const cluster = nodes ? count(nodes, "node") : `${count(servers, "server")} and ${count(clients, "client")}`;
    const size = acts < before ? `${count(acts, "act")} instead of ${before}` : count(acts, "act");
    return html`<p><strong>${size}</strong>, with ${cluster}:</p>
      <ol tabindex="0" aria-label="What happens">${beats.map((beat) => html`<li>${beat}</li>`)}</ol>
      <div class="row">
        <button class="primary" title="Opens the small run where the ${property} breaks" @click=${this.#open}>Open it</button>
        <button @click=${this.#copyLink}>Copy the link</button>
        <button title="A scenario that fails when the ${property} holds" @click=${this.#copyTest}>Copy as a test</button>
        <button title="Looks again, in the run that is open now" @click=${this.#begin}>Again</button>
      </div>
      <p class="soft" role="status">${this.statusText}</p>
      ${this.textToCopyByHand ? html`<textarea readonly rows="3" aria-label="To copy" .value=${this.textToCopyByHand}></textarea>` : nothing}`;
  }

  /** Pauses, and starts to minimize the run in `script`, or else the run that is shown. */
  async #begin() {
    this.statusText = "";
    this.textToCopyByHand = "";
    this.connection.pause();
    await shrinking.begin(this.script ?? (await this.connection.script()), this.broken);
  }

  /** Opens the minimized run in the simulator. */
  #open() {
    const small = shrinking.found?.script;
    // With "run", the protocol's code runs without asking the visitor for consent again.
    if (small) void this.connection.openFound(small, protocolIn(small) ? "run" : null);
  }

  /** Copies a link that opens the minimized run, or says why no link could be made. */
  async #copyLink() {
    const script = shrinking.found?.script ?? "";
    try {
      await this.#copy(`${location.origin}${location.pathname}${PREFIX}${await encode(script)}`);
    } catch (error) {
      this.statusText = error instanceof ShareError ? error.message : "The link could not be made.";
    }
  }

  /** Copies the minimized run as the text of a test scenario. */
  #copyTest() {
    void this.#copy(shrinking.found?.test ?? "");
  }

  /** Copies text to the clipboard. If the browser refuses, shows the text selected in a field. */
  async #copy(text: string) {
    this.textToCopyByHand = "";
    try {
      await navigator.clipboard.writeText(text);
      this.statusText = "Copied.";
    } catch {
      this.statusText = "The browser did not let this page copy. Press Ctrl C (⌘ C) to copy the selected text.";
      this.textToCopyByHand = text;
      await this.updateComplete;
      const field = this.renderRoot.querySelector("textarea");
      field?.focus();
      field?.select();
    }
  }
}
