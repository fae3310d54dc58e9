// Random search (Monte Carlo): simulates many random continuations of the run from the moment shown, and reports how
// they end.

import { count, seconds } from "@splitbrain/shared/format.js";
import type { RandomRun, RandomRunOptions, Share } from "@splitbrain/shared/internal/extras.js";
import { addFaults, type FaultCount } from "@splitbrain/shared/search-verdict.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { ExtrasWorker, openRun, type RunWithConsent, type Start, seek } from "../../../engine/extras.js";
import { perConnection } from "../../../engine/per-connection.js";
import { RunSearch } from "../../../engine/run-search.js";
import type { Extras } from "../../../engine/worker/contract.js";
import type { RunPosition } from "../../../model/narration.js";
import {
  decisive,
  type Outcome,
  outcomes,
  turningPoint,
  type ViolatedProperty,
  violations,
  WAITS,
} from "../../../model/outcomes.js";
import { nameIn } from "../../../model/view.js";
import { coverageStyle, drawCoverage } from "../../../ui/coverage.js";
import { isChecked, textOf } from "../../../ui/dom/dom.js";
import { SearchPanel, statusOf } from "../../../ui/search-panel.js";
import { type Costs, costsOf, drawCosts } from "./costs.js";
import { ensureJob } from "./job.js";
import { doubtAbout, leftOutOf, propertyName, type RunCounts } from "./labels.js";

type FaultCategory = RandomRunOptions["faultCategories"][number];

const FAULT_CATEGORIES: readonly { readonly id: FaultCategory; readonly name: string; readonly title: string }[] = [
  { id: "crashes", name: "crashes", title: "Nodes crash, restart, pause and slow down" },
  { id: "partitions", name: "split networks", title: "The network is split, and links are cut or hold what is sent" },
  {
    id: "messages",
    name: "lost and late messages",
    title: "Messages are lost, duplicated, corrupted, delayed or reordered",
  },
  { id: "timers", name: "timers and clocks", title: "Timers fire early or late, and clocks drift" },
  { id: "disks", name: "slow disks", title: "Writes are slow, or lost in a crash" },
];

const LENGTHS = [1, 5, 20];
const COUNTS = [200, 2_000, 10_000];

/** How many runs a worker simulates between two reports. */
const BATCH_SIZE = 10;

/**
 * For `trace`: the steps sampled before it bisects, the runs that each worker simulates from a step, and their length
 * in microseconds.
 */
const FIRST_SAMPLED_STEPS = 9;
const RUNS_PER_WORKER = 30;
const SAMPLE_DURATION = 5_000_000;

/** An item with its estimated share of all runs. */
type Estimated<T> = T & { readonly share: Share };

interface Result {
  readonly start: Start;
  readonly options: RandomRunOptions;
  outcomes: readonly Estimated<Outcome>[];
  violations: readonly Estimated<ViolatedProperty>[];
  costs: Costs | null;
  counts: RunCounts;
  faults: readonly FaultCount[];
}

/** A violation in an open run. */
interface Failure extends RunPosition {
  readonly property: string;
  /** The number of the run. */
  readonly opened: number;
}

class RandomSearch extends RunSearch<Result> {
  /** The shares of failing runs from some moments before the failure `traced`, in order of time. */
  samples: readonly Estimated<RunPosition>[] = [];
  traced: Failure | null = null;

  protected override readonly maxWorkers = 8;

  /** Simulates one random run for each seed from 1 to `seeds`. */
  begin(start: Start, options: RandomRunOptions, seeds: number): Promise<void> {
    const counts = { tried: 0, givenUp: 0, discarded: 0 };
    const result: Result = { start, options, outcomes: [], violations: [], costs: null, counts, faults: [] };
    const runs: RandomRun[] = [];
    const updateResult = async (extras: Extras) => {
      result.costs = costsOf(runs);
      counts.tried = runs.length;
      counts.discarded = runs.filter(({ costs }) => costs?.discarded).length;
      counts.givenUp = runs.filter(({ costs }) => costs?.givenUp).length;
      [result.outcomes, result.violations] = await Promise.all([
        withShares(extras, outcomes(runs), runs.length),
        withShares(extras, violations(runs), runs.length),
      ]);
    };
    let next = 1;
    const takeSeeds = async (extras: Extras) => {
      const run = await openRun(extras, start);
      while (next <= seeds) {
        const first = next;
        next += BATCH_SIZE;
        const batch = await extras.randomRuns(run, options, first, Math.min(BATCH_SIZE, seeds - first + 1));
        for (const { faults, ...randomRun } of batch) {
          runs.push(randomRun);
          result.faults = addFaults(result.faults, faults);
        }
        await updateResult(extras);
        this.#reportDone(runs.length, seeds, "run");
      }
    };
    return this.start(start.script, result, async (workers) => {
      await Promise.all(workers.map(takeSeeds));
      // The counts of two workers can overtake each other.
      await updateResult(workers[0]);
    });
  }

  /**
   * Finds the step after which a failure was hard to avoid. It samples random runs from evenly spaced steps before the
   * failure, then bisects to the step at which the share of failing runs reaches a half.
   */
  trace(saved: RunWithConsent, failure: Failure): Promise<void> {
    this.samples = [];
    this.traced = failure;
    const options: RandomRunOptions = {
      lasts: SAMPLE_DURATION,
      faultCategories: FAULT_CATEGORIES.map(({ id }) => id),
      busy: true,
    };
    const lastStep = failure.step - 1;
    const firstSteps = Array.from({ length: FIRST_SAMPLED_STEPS }, (_, i) =>
      Math.round((lastStep * i) / (FIRST_SAMPLED_STEPS - 1)),
    );
    // For the progress bar: the first samples, and those of the bisection between two of them.
    const expectedSamples = FIRST_SAMPLED_STEPS + Math.ceil(Math.log2(lastStep / (FIRST_SAMPLED_STEPS - 1) + 1));
    return this.start(saved.script, this.result, async (workers) => {
      const start = { ...saved, place: { at: 0, step: 0 } };
      const opened = await Promise.all(workers.map(async (extras) => ({ extras, run: await openRun(extras, start) })));
      const addSample = async (step: number) => {
        const place = { at: failure.at, step };
        const batches = opened.map(async ({ extras, run }, i) => {
          await seek(run, place);
          return extras.randomRuns(run, options, 1 + i * RUNS_PER_WORKER, RUNS_PER_WORKER);
        });
        const all = (await Promise.all(batches)).flat();
        const hits = all.filter(({ broken }) => broken?.property === failure.property).length;
        const added = await withShares(workers[0], [{ ...place, hits }], all.length);
        this.samples = [...this.samples, ...added].sort((a, b) => a.step - b.step);
        this.#reportDone(Math.min(this.samples.length, expectedSamples), expectedSamples, "sample");
      };
      for (const step of new Set(firstSteps)) await addSample(step);
      for (let gap = turningPoint(this.samples); gap; gap = turningPoint(this.samples))
        await addSample(Math.floor((gap[0] + gap[1]) / 2));
    });
  }

  /**
   * Simulates the run of one seed again, and returns it as a saved run. It uses another worker, so a running search is
   * not disturbed.
   */
  async savedRun({ start, options }: Result, seed: number): Promise<string> {
    const { extras, engine } = new ExtrasWorker(this.timeoutMs, { showsProgress: true });
    try {
      return await extras.savedRandomRun(await openRun(extras, start), options, seed);
    } finally {
      engine.end();
    }
  }

  override forget(): void {
    this.samples = [];
    this.traced = null;
    super.forget();
  }

  #reportDone(done: number, of: number, unit: string): void {
    this.report({ words: `${done} of ${count(of, unit)}`, done, of });
  }
}

/**
 * Returns the items, each with the `share` that its `hits` among `of` runs give: an estimate with a confidence
 * interval.
 */
async function withShares<T extends { readonly hits: number }>(extras: Extras, items: readonly T[], of: number) {
  const shares = await extras.shares(new Uint32Array(items.map(({ hits }) => hits)), of);
  return items.map((item, i) => ({ ...item, share: shares[i] as Share }));
}

const searchOf = perConnection(() => new RandomSearch());

@customElement("sb-random-search")
export class RandomSearchPanel extends SearchPanel {
  static override styles = css`
    ${coverageStyle}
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
      margin-bottom: 8px;
    }
    h3 {
      margin: 12px 0 4px;
    }
    li {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto auto;
      gap: 2px 12px;
      align-items: baseline;
      padding: 4px 0;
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

  @state() private faults: ReadonlySet<FaultCategory> = new Set(FAULT_CATEGORIES.map(({ id }) => id));
  @state() private lasts = 5;
  @state() private runCount = 2_000;
  @state() private busy = true;
  /** What happened in the step that made the failure likely. */
  @state() private decisiveStepText: string | null = null;

  protected get searches() {
    return [searchOf(this.connection)];
  }

  override render() {
    const { isRunning, result } = searchOf(this.connection);
    const isProtocol = !!this.view.frame.protocol;
    return html`<section aria-label="Random search">
      <h2>Random search</h2>
      <p>Simulates many random runs from this moment, with faults at the worst moments, and shows how they end.
        Anything pending, such as ${isProtocol ? "a timer or a planned request" : "an election timer"}, stays as it is.
        ${isProtocol ? "Then the faults stop, and each run continues until all properties are checked." : nothing}</p>
      <fieldset class="row" aria-label="What may go wrong">
        ${FAULT_CATEGORIES.map(
          ({ id, name, title }) =>
            html`<label title=${title}><input type="checkbox" .checked=${this.faults.has(id)}
              @change=${(event: Event) => this.#setFault(id, isChecked(event))} />${name}</label>`,
        )}
        <label title="Every client sends one operation after another. Otherwise clients keep doing what they do now"
          ?hidden=${isProtocol}><input type="checkbox" .checked=${this.busy}
          @change=${(event: Event) => {
            this.busy = isChecked(event);
          }} />busy clients</label>
      </fieldset>
      <div class="row">
        ${this.#dropDown("runs", COUNTS, this.runCount, (runCount) => {
          this.runCount = runCount;
        })}
        ${this.#dropDown("seconds each", LENGTHS, this.lasts, (lasts) => {
          this.lasts = lasts;
        })}
        <button class="primary" ?disabled=${isRunning} title="Simulate these runs in the background. The run shown does not change"
          @click=${this.#search}>Search</button>
      </div>
      ${statusOf(searchOf(this.connection), { label: "Searching", bar: "Runs done" })}
      ${result ? this.#drawResult(result) : nothing}
    </section>
    ${this.#turningPointSection()}`;
  }

  #turningPointSection() {
    const { isRunning, samples, traced } = searchOf(this.connection);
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
    const property = propertyName(this.view, failure.property);
    return html`<section aria-label="When did it become likely?">
      <h2>When did it become likely?</h2>
      <p>${property} was violated at ${seconds(at)}. Random runs from earlier moments show after which step that was hard to avoid.</p>
      <div class="row"><button ?disabled=${isRunning} title="Simulate random runs from moments before the failure"
        @click=${() => void this.#trace(currentFailure ?? failure)}>Find the step</button></div>
      ${isRunning || samples.length === 0 ? nothing : html`<p role="status">${this.#describeTurningPoint(decisive(samples)?.step)}</p>`}
      ${
        samples.length === 0
          ? nothing
          : html`<ul aria-label="The share of runs that violate it">${samples.map(
              ({ step, share }) =>
                html`<li class="bad"><span>after step ${step}</span>${this.#percent(share)}
                  <button class="link" title="Go to this step" @click=${() => void this.#goTo(step)}>Go there</button>
                  <progress max="1000" .value=${share.seen} aria-hidden="true"></progress></li>`,
            )}</ul>`
      }
    </section>`;
  }

  /** Says after which step most runs failed. `step` is undefined if there is no such step. */
  #describeTurningPoint(step: number | undefined) {
    if (step === undefined) return "Most runs avoided it until the very last step.";
    if (step === 0) return "It was likely from the beginning.";
    return html`After <button class="link" title="Go to this step" @click=${() => void this.#goTo(step)}>step ${step}</button>
      most runs violated it${this.decisiveStepText ? html`: ${this.decisiveStepText}` : "."}`;
  }

  async #goTo(step: number) {
    // `why` returns the step itself, and then its causes. Step 0 is the start of the run.
    const [described] = step > 0 ? await this.connection.why(step) : [];
    this.connection.goTo(described?.at ?? 0, step);
  }

  /** Searches for the step that made a failure likely, and stores that step's description in `decisiveStepText`. */
  async #trace(failure: Failure) {
    this.decisiveStepText = null;
    await searchOf(this.connection).trace(await this.startHere(), failure);
    const gap = decisive(searchOf(this.connection).samples);
    if (gap && gap.step > 0) this.decisiveStepText = (await this.connection.why(gap.step))[0]?.text ?? null;
  }

  #dropDown(name: string, all: readonly number[], chosen: number, choose: (one: number) => void) {
    return html`<label class="row"><select aria-label=${name} @change=${(event: Event) => choose(Number(textOf(event)))}>
      ${all.map((one) => html`<option value=${one} ?selected=${one === chosen}>${one.toLocaleString("en")}</option>`)}</select> ${name}</label>`;
  }

  #setFault(category: FaultCategory, on: boolean) {
    const faults = new Set(this.faults);
    if (on) faults.add(category);
    else faults.delete(category);
    this.faults = faults;
  }

  readonly #search = async () => {
    if (!(await ensureJob(this.connection))) return;
    const options = { lasts: this.lasts * 1_000_000, faultCategories: [...this.faults], busy: this.busy };
    await searchOf(this.connection).begin(await this.startHere(), options, this.runCount);
  };

  /**
   * Draws how the runs ended: the violations, the final leaders or a protocol's costs, and the clients' longest waits.
   */
  #drawResult(result: Result) {
    const { start, options, outcomes, violations, costs, counts, faults } = result;
    if (outcomes.length === 0 && violations.length === 0) return nothing;
    // A user's protocol has no Raft leader, and no waits if no run had a request.
    const leaders = outcomes.filter(({ about }) => about === "leader" && !this.view.config.protocol);
    const waits = outcomes.filter(({ about }) => about === "wait" && costs?.perRequest !== null);
    const open = (seed: number) =>
      this.openBranch(
        searchOf(this.connection).savedRun(result, seed),
        `Random run ${seed} from ${seconds(start.place.at)}`,
      );
    const shareWithExample = ({ share, seed }: Estimated<{ seed: number }>) => html`${this.#percent(share)}
      <button class="link" title="Open such a run as a branch of this run" @click=${() => void open(seed)}>Open one</button>
      <progress max="1000" .value=${share.seen} aria-hidden="true"></progress>`;
    const list = (label: string, items: Result["outcomes"], name: (one: Outcome) => string) =>
      html`<ul aria-label=${label}>${items.map((one) => html`<li>${name(one)}${shareWithExample(one)}</li>`)}</ul>`;
    const drawNoViolation = () => {
      const { isRunning } = searchOf(this.connection);
      const text = isRunning
        ? "Nothing so far."
        : (doubtAbout(counts) ?? "No run violated a property. This is evidence, not proof.");
      return html`<p role="status">${text}</p>`;
    };
    const drawViolation = (one: Result["violations"][number]) =>
      html`<li class="bad"><strong>${propertyName(this.view, one.property)}</strong>${shareWithExample(one)}<span class="why soft">${one.why}</span></li>`;
    return html`<h3>Violations from ${seconds(start.place.at)}</h3>
      ${
        violations.length === 0
          ? drawNoViolation()
          : html`<ul aria-label="Violated properties">${violations.map(drawViolation)}</ul>`
      }
      ${
        leaders.length === 0
          ? nothing
          : html`<h3>Who leads after ${seconds(options.lasts)} more</h3>
            ${list("Leaders", leaders, ({ which }) => (which === null ? "no leader" : nameIn(this.view.frame, which)))}`
      }
      ${drawCoverage(faults, leftOutOf(counts))}
      ${costs ? drawCosts(costs) : nothing}
      ${
        waits.length === 0
          ? nothing
          : html`<h3>The longest wait ${costs ? "for an answer" : "of a client"}</h3>
        ${list("Waits", waits, ({ which }) => WAITS[which ?? 0]?.name ?? "")}`
      }`;
  }

  /** Draws a share and its 95 % confidence interval, all given in thousandths, as percentages. */
  #percent({ seen, least, most }: Share) {
    const percent = (thousandths: number) => (thousandths / 10).toFixed(thousandths < 100 ? 1 : 0);
    return html`<span class="share" title="The estimated share, with its 95 % confidence interval">${percent(seen)} %
      <span class="soft">(${percent(least)} to ${percent(most)})</span></span>`;
  }
}
