// What the panels of all searches share. `features/analysis/search/long-wait.ts` is a short example of a search with its
// panel.

import { css, html, nothing } from "lit";
import type { Start } from "../engine/extras.js";
import type { RunSearch } from "../engine/run-search.js";
import type { Search } from "../engine/search.js";
import { Panel } from "./panel.js";

export const findingStyle = css`
  .finding {
    border-left: 3px solid var(--broken);
    padding: 2px 0 2px 8px;
    margin: 12px 0 0;
    text-wrap: pretty;
  }
`;

export abstract class SearchPanel extends Panel {
  static override styles = findingStyle;

  /** The panel is redrawn whenever one of these searches changes. */
  protected abstract readonly searches: readonly RunSearch<unknown>[];
  /** A selector for the result, if that is to be scrolled into view when a search ends. */
  protected readonly scrollsTo: string | null = null;

  #wasRunning = false;

  protected override willUpdate() {
    for (const search of this.searches) {
      if (!this.hasUpdated) search.redraws(this);
      search.follow(this.connection);
    }
  }

  protected override updated() {
    const isRunning = this.searches.some((search) => search.isRunning);
    if (this.scrollsTo && this.#wasRunning && !isRunning)
      this.renderRoot.querySelector(this.scrollsTo)?.scrollIntoView({ block: "nearest" });
    this.#wasRunning = isRunning;
  }

  protected async startHere(): Promise<Start> {
    this.connection.pause();
    const savedRun = await this.connection.savedRun();
    const { at, step } = (this.connection.view ?? this.view).frame.moment;
    return { script: savedRun, programs: this.connection.programs === "run", place: { at, step } };
  }

  /** Opens a saved run as a branch of the run shown. A notice shows any error. */
  protected async openBranch(savedRun: string | Promise<string>, name: string): Promise<void> {
    try {
      await this.connection.branchAs(await savedRun, name);
    } catch (error) {
      this.connection.showError(error);
    }
  }
}

interface StatusOptions {
  /** The names of the row and of its bar, for screen readers. */
  readonly label: string;
  readonly bar?: string;
  /** The tooltip of the button Cancel, and whether that button is disabled. */
  readonly cancel?: string;
  readonly isStopping?: boolean;
  /** Whether screen readers announce the progress. */
  readonly isAnnounced?: boolean;
}

/** Draws the progress of a running search with a Cancel button, or the error that ended it, or else nothing. */
export function statusOf(search: Search, options: StatusOptions) {
  const { progress, problem } = search;
  if (!progress) return problem ? html`<p role="alert" class="broken">${problem}</p>` : nothing;
  const { label, bar = label, cancel = "Stop here; results so far are kept", isStopping, isAnnounced } = options;
  return html`<div class="going" role="group" aria-label=${label}>
    <span role=${isAnnounced ? "status" : nothing}>${progress.words}</span>
    <button title=${cancel} ?disabled=${isStopping} @click=${() => search.cancel()}>Cancel</button>
    <progress aria-label=${bar} max=${progress.of ?? nothing} value=${progress.done ?? nothing}></progress></div>`;
}
