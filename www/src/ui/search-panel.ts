// What the panels of all searches share. `hunt.ts` is a short example of a search with its panel.

import { css, html, nothing } from "lit";
import type { Start } from "../engine/extras.js";
import { RunSearch } from "../engine/run-search.js";
import type { Search } from "../engine/search.js";
import { Panel } from "./panel.js";

/** The box around what a search has found. */
export const findingStyle = css`
  .finding {
    border-left: 3px solid var(--broken);
    padding: 2px 0 2px 10px;
    margin: 12px 0 0;
    text-wrap: pretty;
  }
`;

/** The panel of a search from the moment shown. */
export abstract class SearchPanel extends Panel {
  static override styles = findingStyle;

  /** The panel is redrawn whenever one of these searches changes. */
  protected abstract readonly searches: readonly Search[];

  /** Subscribes to the searches. Lets each drop its results if the open run now has another protocol than the one that it searched. */
  protected override willUpdate() {
    for (const search of this.searches) {
      if (!this.hasUpdated) search.redraws(this);
      if (search instanceof RunSearch) search.follow(this.connection);
    }
  }

  /** Pauses the run, and returns the starting point for a search: the run's script, whether its programs may run, and the moment shown. */
  protected async startHere(): Promise<Start> {
    this.connection.pause();
    const script = await this.connection.script();
    const { at, step } = (this.connection.view ?? this.view).frame.moment;
    return { script, programs: this.connection.programs === "run", place: { at, step } };
  }

  /** Opens a found run (its saved JSON, `script`) as an alternative branch of the run shown, called `name`. A notice shows any error. */
  protected async openBranch(script: string | Promise<string>, name: string): Promise<void> {
    try {
      await this.connection.branchAs(await script, name);
    } catch (error) {
      this.connection.tellError(error);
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
