// Searches from the moment shown for a run that breaks a property, and minimizes that run. The search runs in web workers: `crew`
// is all of them, and `extras` is the remote interface of one.

import { count, seconds } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { HuntFind } from "splitbrain/extras";
import { openRun, type Start } from "../../engine/extras.js";
import { RunSearch } from "../../engine/run-search.js";
import { SLICE_MS } from "../../engine/search.js";
import type { Extras } from "../../engine/worker/contract.js";
import { SearchPanel, statusOf } from "../../ui/search-panel.js";
import { givenUpInWords, wordsFor } from "./labels.js";
import { shrinking } from "./shrink.js";

/** The search ends after so many runs if nothing breaks. */
const MAX_RUNS = 1_000_000;

class Hunt extends RunSearch {
  /** Where the last search started; null before the first one. */
  start: Start | null = null;
  tried = 0;
  /** The number of runs that were too long to be judged. */
  givenUp = 0;
  found: HuntFind | null = null;

  /** Each worker needs up to 300 MB. */
  protected override readonly mostWorkers = 4;

  /**
   * Searches from `start` for a run that breaks a property, with another seed in each worker, until one is done. The result is in `found`.
   */
  begin(start: Start): Promise<void> {
    Object.assign(this, { start, tried: 0, givenUp: 0, found: null });
    return this.workIn(start.script, (crew) =>
      Promise.race(crew.map((extras, i) => this.#search(extras, start, i + 1))),
    );
  }

  protected forget(): void {
    Object.assign(this, { start: null, tried: 0, givenUp: 0, found: null });
  }

  /** Searches in the worker `extras`, until its search is done or all workers together have tried `MAX_RUNS` runs. */
  async #search(extras: Extras, start: Start, seed: number): Promise<void> {
    const hunt = await new extras.Hunt(await openRun(extras, start), seed);
    let alreadyCounted = { tried: 0, givenUp: 0 };
    while (this.tried < MAX_RUNS) {
      const { tried, givenUp, found, done } = await hunt.advance(SLICE_MS);
      this.tried += tried - alreadyCounted.tried;
      this.givenUp += givenUp - alreadyCounted.givenUp;
      alreadyCounted = { tried, givenUp };
      // `done` means that the broken property matters outside the servers. Such a find ends the search, and replaces one that concerns only
      // the servers' internal state.
      if (done || !this.found) this.found = found;
      if (done) return;
      this.report({ words: count(this.tried, "run"), done: this.tried, of: MAX_RUNS });
    }
  }
}

const hunt = new Hunt();

@customElement("sb-hunt")
export class HuntView extends SearchPanel {
  static override styles = css`
    :host([brief]) section {
      padding: 0;
      border: 0;
    }
    .finding p {
      margin: 0;
    }
  `;

  /** Whether only the button and what was found are shown. */
  @property({ type: Boolean, reflect: true }) brief = false;

  /** The search, and the minimizing (`shrinking`) of the run that it finds. */
  protected readonly searches = [hunt, shrinking];

  /** Draws the button that starts the search, its progress, and the failing run or that nothing broke. */
  override render() {
    const { isRunning, tried, found, problem, start } = hunt;
    const { property } = wordsFor(this.view);
    return html`<section aria-label="Break it">
      ${
        this.brief
          ? nothing
          : html`<h2>Break it</h2>
      <p>Looks for the crashes, splits and late messages that break a ${property} from this moment on.
        It ${this.view.frame.protocol ? "tries one run after another" : "goes on from what led furthest"}, and makes the run that it finds small.</p>`
      }
      ${
        isRunning
          ? nothing
          : html`<div class="row"><button class="primary"
            title="Looks in the background for the crashes, splits and late messages that break a ${property} from this moment on. The run shown stays as it is"
            @click=${this.begin}>Find a run that breaks it</button></div>`
      }
      ${statusOf(hunt, { label: "Trying to break it", bar: "Runs tried", cancel: "Stop here; what was found is kept" })}
      ${found ? this.#drawFinding(found) : nothing}
      ${
        start && !found && !isRunning && !problem
          ? html`<p role="status">Nothing broke in ${count(tried, "run")} from ${seconds(start.place.at)}.
            That is a good sign, and no proof. ${this.view.frame.protocol ? "Change a line" : "Switch a rule off"}, and look again.
            ${givenUpInWords(hunt.givenUp)}</p>`
          : nothing
      }
    </section>`;
  }

  /** Draws the broken property that was found and, after the search, the minimized run. */
  #drawFinding({ property, why, script }: HuntFind) {
    const isSmall = shrinking.property === property && shrinking.found !== null;
    return html`<div class="finding">
      <p role="status"><strong>${wordsFor(this.view).named(property)}</strong>
        can break${isSmall ? ". This small run shows it from the beginning:" : `: ${why}`}</p>
      ${
        hunt.isRunning
          ? html`<p class="soft" ?hidden=${!!this.view.frame.protocol}>This is a promise among the servers.
            The search goes on for a run in which it matters to others.</p>`
          : html`<sb-smaller .connection=${this.connection} broken=${property} .script=${script}></sb-smaller>`
      }
    </div>`;
  }

  /** Searches from the moment shown, then minimizes the failing run if one was found. */
  readonly begin = async () => {
    await hunt.begin(await this.startHere());
    if (hunt.found) await shrinking.begin(hunt.found.script, hunt.found.property);
  };
}
