// A Monte Carlo search and its panel. It simulates many *futures*, which are random continuations of the run from the moment shown, and
// reports how they end.
//
// `Terms` are the settings of a future: its length and the kinds of fault (*troubles*). A `Share` is an estimated fraction of the futures
// with its confidence interval, in thousandths. The futures run in web workers: `crew` is all of them, and `extras` is the remote
// interface of one. A *script* is a saved run.

import { count, seconds } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import type { Future, Share, Terms } from "splitbrain/extras";
import { ExtrasWorker, openRun, type SavedRun, type Start, seek } from "../../engine/extras.js";
import { RunSearch } from "../../engine/run-search.js";
import type { Extras } from "../../engine/worker/contract.js";
import type { Place } from "../../model/narration.js";
import { decisive, type Found, found, type Outcome, outcomes, turningPoint, WAITS } from "../../model/outcomes.js";
import { nameIn } from "../../model/view.js";
import { isChecked, textOf } from "../../ui/dom/dom.js";
import { SearchPanel, statusOf } from "../../ui/search-panel.js";
import { type Costs, costsOf, drawCosts } from "./costs.js";
import { givenUpInWords, wordsFor } from "./labels.js";

type Trouble = Terms["troubles"][number];

const TROUBLES: readonly { readonly id: Trouble; readonly name: string; readonly title: string }[] = [
  { id: "crashes", name: "crashes", title: "Nodes crash, restart, pause and slow down" },
  { id: "partitions", name: "split networks", title: "The network is split, and links are cut or hold what is sent" },
  { id: "messages", name: "lost and late messages", title: "Messages are lost, copied, damaged, late, or overtake" },
  { id: "timers", name: "timers and clocks", title: "Timers run out early or late, and clocks drift" },
  { id: "disks", name: "slow disks", title: "Writes are slow, or lost in a crash" },
];

const LENGTHS = [1, 5, 20];
const COUNTS = [200, 2_000, 10_000];

/** How many futures a worker runs between two reports. */
const BATCH_SIZE = 10;

/** For `trace`: the steps sampled before it bisects, the futures that each worker runs from a step, and their length in microseconds. */
const FIRST_SAMPLED_STEPS = 9;
const FUTURES_PER_WORKER = 30;
const SAMPLE_DURATION = 5_000_000;

/** An outcome, and its share of all futures. */
interface Odds extends Outcome {
  readonly share: Share;
}

/** A moment before a failure, and the share of its futures that fail. */
interface Chance extends Place {
  readonly share: Share;
}

/** A property that broke in an open run. */
interface Failure extends Place {
  readonly property: string;
  /** The number of the run. */
  readonly opened: number;
}

class Futures extends RunSearch {
  /** The moment that was searched from, and how. */
  from: (Start & { readonly terms: Terms }) | null = null;
  odds: readonly Odds[] = [];
  /** Each property that was broken, with its share. */
  broken: readonly (Found & { readonly share: Share })[] = [];
  /** What a user's protocol has spent. */
  costs: Costs | null = null;
  /** The number of futures that were too long to be judged. */
  givenUp = 0;
  /** The shares of failing futures at some moments before a failure, in the order of time. */
  chances: readonly Chance[] = [];
  /** The failure that these are about. */
  traced: Failure | null = null;

  protected override readonly mostWorkers = 8;

  /** Simulates one continuation (“future”) of the run for each seed from 1 to `seeds`. `terms` sets their length and their faults. */
  async begin(start: Start, terms: Terms, seeds: number): Promise<void> {
    Object.assign(this, { from: { ...start, terms }, odds: [], broken: [], costs: null, givenUp: 0 });
    const futures: Future[] = [];
    let next = 1;
    /** Lets one worker (`extras`) simulate batches of the remaining seeds until none is left, and updates the results after each batch. */
    const takeSeeds = async (extras: Extras) => {
      const run = await openRun(extras, start);
      while (next <= seeds) {
        const first = next;
        next += BATCH_SIZE;
        futures.push(...(await extras.futures(run, terms, first, Math.min(BATCH_SIZE, seeds - first + 1))));
        await this.#updateResults(extras, futures);
        this.#reportDone(futures.length, seeds);
      }
    };
    await this.workIn(start.script, async (crew) => {
      await Promise.all(crew.map(takeSeeds));
      // The counts of two workers can overtake each other.
      await this.#updateResults(crew[0], futures);
    });
  }

  /**
   * Finds the step after which a failure was hard to avoid. It samples futures from evenly spaced steps before the failure, then
   * bisects to the step at which the share of failing futures reaches a half.
   */
  trace(saved: SavedRun, failure: Failure): Promise<void> {
    this.chances = [];
    this.traced = failure;
    const terms: Terms = { lasts: SAMPLE_DURATION, troubles: TROUBLES.map(({ id }) => id), busy: true };
    const lastStep = failure.step - 1;
    const firstSteps = Array.from({ length: FIRST_SAMPLED_STEPS }, (_, i) =>
      Math.round((lastStep * i) / (FIRST_SAMPLED_STEPS - 1)),
    );
    // For the progress bar: the first samples, and those of the bisection between two of them.
    const expectedSamples = FIRST_SAMPLED_STEPS + Math.ceil(Math.log2(lastStep / (FIRST_SAMPLED_STEPS - 1) + 1));
    return this.workIn(saved.script, async (crew) => {
      const start = { ...saved, place: { at: 0, step: 0 } };
      const opened = await Promise.all(crew.map(async (extras) => ({ extras, run: await openRun(extras, start) })));
      /** Samples futures from this step in all workers, and adds the share that breaks the property to `chances`. */
      const addChance = async (step: number) => {
        const place = { at: failure.at, step };
        const samples = opened.map(async ({ extras, run }, i) => {
          await seek(run, place);
          return extras.futures(run, terms, 1 + i * FUTURES_PER_WORKER, FUTURES_PER_WORKER);
        });
        const all = (await Promise.all(samples)).flat();
        const hits = all.filter(({ broken }) => broken?.property === failure.property).length;
        const added = await withShares(crew[0], [{ ...place, hits }], all.length);
        this.chances = [...this.chances, ...added].sort((a, b) => a.step - b.step);
        this.#reportDone(Math.min(this.chances.length, expectedSamples), expectedSamples);
      };
      for (const step of new Set(firstSteps)) await addChance(step);
      // `gap` is the two sampled steps between which the share reaches a half; null when no step is left between them.
      for (let gap = turningPoint(this.chances); gap; gap = turningPoint(this.chances))
        await addChance(Math.floor((gap[0] + gap[1]) / 2));
    });
  }

  /**
   * Simulates the future with this seed again, from the start of the last search, and returns its script. A running search is not
   * disturbed. Throws if nothing was searched yet.
   */
  async script(seed: number): Promise<string> {
    const { from } = this;
    if (!from) throw new Error("Nothing was searched yet.");
    const { extras, engine } = new ExtrasWorker(this.patience);
    try {
      return await extras.future(await openRun(extras, from), from.terms, seed);
    } finally {
      engine.end();
    }
  }

  /** Drops the results. The base class calls this when the user's protocol has changed. */
  protected forget(): void {
    Object.assign(this, { from: null, odds: [], broken: [], costs: null, chances: [], traced: null });
  }

  /** Shows the progress of the search in the panel: `done` out of `of`. */
  #reportDone(done: number, of: number): void {
    this.report({ words: `${done} of ${count(of, "future")}`, done, of });
  }

  /** Sets `odds`, `broken` and `costs` from the futures so far. */
  async #updateResults(extras: Extras, futures: readonly Future[]): Promise<void> {
    this.costs = costsOf(futures);
    this.givenUp = futures.filter(({ costs }) => costs?.givenUp).length;
    [this.odds, this.broken] = await Promise.all([
      withShares(extras, outcomes(futures), futures.length),
      withShares(extras, found(futures), futures.length),
    ]);
  }
}

/** Returns the items, each with the `share` that its `hits` among `of` futures give: an estimate with a confidence interval. */
async function withShares<T extends { readonly hits: number }>(extras: Extras, items: readonly T[], of: number) {
  const shares = await extras.shares(new Uint32Array(items.map(({ hits }) => hits)), of);
  return items.map((item, i) => ({ ...item, share: shares[i] as Share }));
}

const futures = new Futures();

@customElement("sb-futures")
export class FuturesView extends SearchPanel {
  static override styles = css`
    fieldset.row {
      gap: 4px 16px;
    }
    fieldset label {
      display: inline-flex;
      align-items: center;
      gap: 6px;
      min-height: max(24px, var(--touch));
    }
    .row {
      margin-bottom: 10px;
    }
    h3 {
      margin: 14px 0 4px;
    }
    li {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto auto;
      gap: 2px 12px;
      align-items: baseline;
      padding: 5px 0;
      border-top: 1px solid var(--line);
    }
    .why {
      grid-column: 1 / -1;
    }
    .share {
      font-variant-numeric: tabular-nums;
      text-align: right;
    }
    li progress {
      grid-column: 1 / -1;
      height: 4px;
    }
    .bad progress {
      --accent: var(--broken);
    }
  `;

  @state() private troubles: ReadonlySet<Trouble> = new Set(TROUBLES.map(({ id }) => id));
  @state() private lasts = 5;
  @state() private futureCount = 2_000;
  @state() private busy = true;
  /** What happened in the step that made the failure likely. */
  @state() private decisiveStepText: string | null = null;

  protected readonly searches = [futures];

  /** Draws the form of the search, its progress and its results, and the section about when a failure became likely. */
  override render() {
    const { isRunning } = futures;
    const isProtocol = !!this.view.frame.protocol;
    return html`<section aria-label="Search from here">
      <h2>Search from here</h2>
      <p>The run can go on in many ways from this moment. Try some of them, with trouble at the worst moments, and see how they end.
        What is under way, such as ${isProtocol ? "a timer or a planned request" : "an election timer"}, stays as it is.
        ${isProtocol ? "Then the trouble ends, and each future goes on until all claims are judged." : nothing}</p>
      <fieldset class="row" aria-label="What may go wrong">
        ${TROUBLES.map(
          ({ id, name, title }) =>
            html`<label title=${title}><input type="checkbox" .checked=${this.troubles.has(id)}
              @change=${(event: Event) => this.#setTrouble(id, isChecked(event))} />${name}</label>`,
        )}
        <label title="Every client sends one operation after another. Otherwise clients go on as they do now"
          ?hidden=${isProtocol}><input type="checkbox" .checked=${this.busy}
          @change=${(event: Event) => {
            this.busy = isChecked(event);
          }} />busy clients</label>
      </fieldset>
      <div class="row">
        ${this.#dropDown("futures", COUNTS, this.futureCount, (futureCount) => {
          this.futureCount = futureCount;
        })}
        ${this.#dropDown("seconds each", LENGTHS, this.lasts, (lasts) => {
          this.lasts = lasts;
        })}
        <button class="primary" ?disabled=${isRunning} title="Run these futures in the background; the run shown stays as it is"
          @click=${this.#search}>Search</button>
      </div>
      ${statusOf(futures, { label: "Searching", bar: "Futures run" })}
      ${this.#results()}
    </section>
    ${this.#turningPointSection()}`;
  }

  /** If the run broke a property, draws the share of futures that break it from each sampled earlier step. */
  #turningPointSection() {
    const { isRunning, chances, traced } = futures;
    const broken = this.view.checks.find((check) => check.violation !== null);
    const currentFailure = broken?.violation && {
      ...broken.violation,
      property: broken.name,
      opened: this.view.opened,
    };
    // The table stays when the user goes back to a moment before the failure.
    const failure = traced?.opened === this.view.opened ? traced : currentFailure;
    if (!failure) return nothing;
    const { at } = failure;
    return html`<section aria-label="When did it become likely?">
      <h2>When did it become likely?</h2>
      <p>${wordsFor(this.view).named(failure.property)} broke at ${seconds(at)}. Futures of earlier moments show after which step that was hard to avoid.</p>
      <div class="row"><button ?disabled=${isRunning} title="Run some futures of moments before the failure"
        @click=${() => void this.#trace(currentFailure ?? failure)}>Find the step</button></div>
      ${isRunning || chances.length === 0 ? nothing : html`<p role="status">${this.#turningPointInWords(decisive(chances)?.step)}</p>`}
      ${
        chances.length === 0
          ? nothing
          : html`<ul aria-label="The share of futures that break it">${chances.map(
              ({ step, share }) =>
                html`<li class="bad"><span>after step ${step}</span>${this.#percent(share)}
                  <button class="link" title="Go to this step" @click=${() => void this.#goTo(step)}>Go there</button>
                  <progress max="1000" .value=${share.seen} aria-hidden="true"></progress></li>`,
            )}</ul>`
      }
    </section>`;
  }

  /** Says after which step most futures failed. `step` is undefined if there is no such step. */
  #turningPointInWords(step: number | undefined) {
    if (step === undefined) return "Most futures avoided it until the very last step.";
    if (step === 0) return "It was likely from the beginning.";
    return html`After <button class="link" title="Go to this step" @click=${() => void this.#goTo(step)}>step ${step}</button>
      most futures broke it${this.decisiveStepText ? html`: ${this.decisiveStepText}` : "."}`;
  }

  /** Looks up the time of a step, and moves the run there. */
  async #goTo(step: number) {
    // `why` returns the step itself, and then its causes. Step 0 is the start of the run.
    const [described] = step > 0 ? await this.connection.why(step) : [];
    this.connection.goTo(described?.at ?? 0, step);
  }

  /** Searches for the step that made a failure likely, and stores that step's description in `decisiveStepText`. */
  async #trace(failure: Failure) {
    this.decisiveStepText = null;
    await futures.trace(await this.startHere(), failure);
    // The first sampled step from which on at least half of the futures fail.
    const gap = decisive(futures.chances);
    if (gap && gap.step > 0) this.decisiveStepText = (await this.connection.why(gap.step))[0]?.text ?? null;
  }

  /** Draws a drop-down list of the numbers `all`, followed by the label `name`. */
  #dropDown(name: string, all: readonly number[], chosen: number, choose: (one: number) => void) {
    return html`<label class="row"><select aria-label=${name} @change=${(event: Event) => choose(Number(textOf(event)))}>
      ${all.map((one) => html`<option value=${one} ?selected=${one === chosen}>${one.toLocaleString("en")}</option>`)}</select> ${name}</label>`;
  }

  /** Switches a kind of fault on or off for the next search. */
  #setTrouble(trouble: Trouble, on: boolean) {
    const troubles = new Set(this.troubles);
    if (on) troubles.add(trouble);
    else troubles.delete(trouble);
    this.troubles = troubles;
  }

  /** Starts the search from the moment shown, with the settings in the form. */
  readonly #search = async () => {
    const terms = { lasts: this.lasts * 1_000_000, troubles: [...this.troubles], busy: this.busy };
    await futures.begin(await this.startHere(), terms, this.futureCount);
  };

  /** Draws how the futures ended: the broken properties, the final leaders or a protocol's costs, and the clients' longest waits. */
  #results() {
    const { from, odds, broken, costs, isRunning } = futures;
    const words = wordsFor(this.view);
    if (!from || (odds.length === 0 && broken.length === 0)) return nothing;
    // A user's protocol has no Raft leader, and no waits if no future had a request. An outcome's `which` is the leader's id, or an index
    // into `WAITS`, the ranges of waiting times.
    const leaders = odds.filter(({ about }) => about === "leader" && !this.view.config.protocol);
    const waits = odds.filter(({ about }) => about === "wait" && costs?.perRequest !== null);
    const after = `${seconds(from.terms.lasts)} more`;
    return html`<h3>From ${seconds(from.place.at)}, what breaks</h3>
      ${
        broken.length === 0
          ? html`<p role="status">${isRunning ? "Nothing so far." : `No future broke a ${words.property}. That is a good sign, and no proof.`}</p>`
          : html`<ul aria-label="Broken ${words.properties}">${broken.map(
              ({ property, why, share, seed }) =>
                html`<li class="bad"><strong>${words.named(property)}</strong>${this.#shareWithExample(share, seed)}<span class="why soft">${why}</span></li>`,
            )}</ul>`
      }
      ${
        leaders.length === 0
          ? nothing
          : html`<h3>Who leads after ${after}</h3>
            ${this.#outcomeList("Leaders", leaders, ({ which }) => (which === null ? "nobody" : nameIn(this.view.frame, which)))}`
      }
      ${futures.givenUp > 0 ? html`<p class="hold">${givenUpInWords(futures.givenUp)}</p>` : nothing}
      ${costs ? drawCosts(costs) : nothing}
      ${
        waits.length === 0
          ? nothing
          : html`<h3>The longest wait ${costs ? "for an answer" : "of a client"}</h3>
        ${this.#outcomeList("Waits", waits, ({ which }) => WAITS[which ?? 0]?.name ?? "")}`
      }`;
  }

  /** Draws a list of outcomes, each with its share of all futures. */
  #outcomeList(label: string, items: readonly Odds[], name: (one: Odds) => string) {
    return html`<ul aria-label=${label}>${items.map((one) => html`<li>${name(one)}${this.#shareWithExample(one.share, one.seed)}</li>`)}</ul>`;
  }

  /** Draws a share with its confidence interval, and a button that opens the future with this seed as an example. */
  #shareWithExample(share: Share, seed: number) {
    return html`${this.#percent(share)}
      <button class="link" title="Open such a future as a branch of this run" @click=${() => void this.#openFuture(seed)}>Open one</button>
      <progress max="1000" .value=${share.seen} aria-hidden="true"></progress>`;
  }

  /** Draws a share and its 95 % confidence interval, all given in thousandths, as percentages. */
  #percent({ seen, least, most }: Share) {
    const percent = (thousandths: number) => (thousandths / 10).toFixed(thousandths < 100 ? 1 : 0);
    return html`<span class="share" title="In 95 of 100 searches the true share is between these bounds">${percent(seen)} %
      <span class="soft">(${percent(least)} to ${percent(most)})</span></span>`;
  }

  /** Opens the future with this seed as a branch of the run. */
  #openFuture(seed: number) {
    return this.openBranch(futures.script(seed), `Future ${seed} from ${seconds(futures.from?.place.at ?? 0)}`);
  }
}
