// The search through the futures of the moment shown: what may go wrong, how far it is, and how the futures end.

import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import type { Share, Terms } from "splitbrain/extras";
import { isChecked, textOf } from "../dom/dom.js";
import { type Failure, futures, type Odds } from "../engine/futures.js";
import { nameIn } from "../engine/view.js";
import { count, inWords, seconds } from "../model/format.js";
import { decisive, WAITS } from "../model/odds.js";
import { Panel } from "../panels/panel.js";
import { controls } from "../style/controls.js";

type Trouble = Terms["troubles"][number];

const TROUBLES: readonly { readonly id: Trouble; readonly name: string; readonly title: string }[] = [
  { id: "crashes", name: "crashes", title: "Servers and clients crash, restart, pause and slow down" },
  { id: "partitions", name: "split networks", title: "The network is split, and links are cut or hold what is sent" },
  { id: "messages", name: "lost and late messages", title: "Messages are lost, copied, damaged, late, or overtake" },
  { id: "timers", name: "timers and clocks", title: "Timers run out early or late, and clocks drift" },
  { id: "disks", name: "slow disks", title: "Writes are slow, or lost in a crash" },
];

const LENGTHS = [1, 5, 20];
const COUNTS = [200, 2_000, 10_000];

@customElement("sb-futures")
export class FuturesView extends Panel {
  static override styles = [
    controls,
    css`
      fieldset {
        border: 0;
        padding: 0;
        margin: 0 0 10px;
        display: flex;
        flex-wrap: wrap;
        gap: 4px 16px;
      }
      fieldset label {
        display: inline-flex;
        align-items: center;
        gap: 6px;
        min-height: max(24px, var(--touch));
      }
      .row {
        flex-wrap: wrap;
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
        color: var(--soft);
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
    `,
  ];

  @state() private troubles: ReadonlySet<Trouble> = new Set(TROUBLES.map(({ id }) => id));
  @state() private lasts = 5;
  @state() private many = 2_000;
  @state() private busy = true;
  /** What happened in the step that made the failure likely. */
  @state() private decided: string | null = null;

  override connectedCallback() {
    super.connectedCallback();
    futures.changed = () => this.requestUpdate();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    futures.changed = () => {};
  }

  override render() {
    const { running, problem } = futures;
    return html`<section aria-label="Search from here">
      <h2>Search from here</h2>
      <p>The run can go on in many ways from this moment. Try some of them, with trouble at the worst moments, and see how they end. What is under way, such as an election timer, stays as it is.</p>
      <fieldset aria-label="What may go wrong">
        ${TROUBLES.map(
          ({ id, name, title }) =>
            html`<label title=${title}><input type="checkbox" .checked=${this.troubles.has(id)} @change=${(event: Event) => this.#allow(id, isChecked(event))} />${name}</label>`,
        )}
        <label title="Every client sends one operation after another. Otherwise clients go on as they do now"><input type="checkbox" .checked=${this.busy} @change=${(
          event: Event,
        ) => {
          this.busy = isChecked(event);
        }} />busy clients</label>
      </fieldset>
      <div class="row">
        ${this.#choice("futures", COUNTS, this.many, (many) => {
          this.many = many;
        })}
        ${this.#choice("seconds each", LENGTHS, this.lasts, (lasts) => {
          this.lasts = lasts;
        })}
        <button class="primary" ?disabled=${running !== null} title="Run these futures in the background; the run shown stays as it is" @click=${this.#search}>Search</button>
      </div>
      ${
        running
          ? html`<div class="row" role="group" aria-label="Searching"><progress max=${running.of || 1} .value=${running.done} aria-label="Futures run"></progress>
            <span>${running.of === 0 ? "Starting…" : `${running.done} of ${count(running.of, "future")}`}</span>
            <button title="Stop here; results so far are kept" @click=${() => futures.cancel()}>Cancel</button></div>`
          : nothing
      }
      ${problem ? html`<p role="alert" class="broken">${problem}</p>` : nothing}
      ${this.#results()}
    </section>
    ${this.#likely()}`;
  }

  /** For a run that broke a property: the odds on the way there. */
  #likely() {
    const { running, chances, traced } = futures;
    const broken = this.view.checks.find((check) => check.violation !== null);
    const now = broken?.violation && { ...broken.violation, property: broken.name, opened: this.view.opened };
    // The table stays when the user goes back to a moment before the failure.
    const failure = traced?.opened === this.view.opened ? traced : now;
    if (!failure) return nothing;
    const { at } = failure;
    return html`<section aria-label="When did it become likely?">
      <h2>When did it become likely?</h2>
      <p>${inWords(failure.property)} broke at ${seconds(at)}. Futures of earlier moments show after which step that was hard to avoid.</p>
      <div class="row"><button ?disabled=${running !== null} title="Run some futures of moments before the failure" @click=${() => void this.#trace(now ?? failure)}>Find the step</button></div>
      ${running || chances.length === 0 ? nothing : html`<p role="status">${this.#verdict(decisive(chances)?.step)}</p>`}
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

  #verdict(step: number | undefined) {
    if (step === undefined) return "Most futures avoided it until the very last step.";
    if (step === 0) return "It was likely from the beginning.";
    return html`After <button class="link" title="Go to this step" @click=${() => void this.#goTo(step)}>step ${step}</button> most futures broke it${this.decided ? html`: ${this.decided}` : "."}`;
  }

  async #goTo(step: number) {
    const [told] = step > 0 ? await this.connection.why(step) : [];
    this.connection.goTo(told?.at ?? 0, step);
  }

  async #trace(failure: Failure) {
    this.connection.pause();
    this.decided = null;
    await futures.trace(await this.connection.script(), failure, this.connection.programs === "run");
    const gap = decisive(futures.chances);
    if (gap && gap.step > 0) this.decided = (await this.connection.why(gap.step))[0]?.text ?? null;
  }

  #choice(name: string, all: readonly number[], chosen: number, choose: (one: number) => void) {
    return html`<label class="row"><select aria-label=${name} @change=${(event: Event) => choose(Number(textOf(event)))}>
      ${all.map((one) => html`<option value=${one} ?selected=${one === chosen}>${one.toLocaleString("en")}</option>`)}</select> ${name}</label>`;
  }

  #allow(trouble: Trouble, on: boolean) {
    const troubles = new Set(this.troubles);
    if (on) troubles.add(trouble);
    else troubles.delete(trouble);
    this.troubles = troubles;
  }

  readonly #search = async () => {
    this.connection.pause();
    const script = await this.connection.script();
    const terms = { lasts: this.lasts * 1_000_000, troubles: [...this.troubles], busy: this.busy };
    const { at, step } = this.connection.view?.frame.moment ?? this.view.frame.moment;
    await futures.search(script, { at, step }, terms, this.many, this.connection.programs === "run");
  };

  #results() {
    const { from, odds, broken, running } = futures;
    if (!from || (odds.length === 0 && broken.length === 0)) return nothing;
    const leaders = odds.filter(({ about }) => about === "leader");
    const waits = odds.filter(({ about }) => about === "wait");
    const after = `${seconds(from.terms.lasts)} more`;
    return html`<h3>From ${seconds(from.place.at)}, what breaks</h3>
      ${
        broken.length === 0
          ? html`<p role="status">${running ? "Nothing so far." : "No future broke a property. That is a good sign, and no proof."}</p>`
          : html`<ul aria-label="Broken properties">${broken.map(
              ({ property, why, share, seed }) =>
                html`<li class="bad"><strong>${inWords(property)}</strong>${this.#share(share, seed)}<span class="why">${why}</span></li>`,
            )}</ul>`
      }
      ${leaders.length === 0 ? nothing : html`<h3>Who leads after ${after}</h3>${this.#ends("Leaders", leaders, ({ which }) => (which === null ? "nobody" : nameIn(this.view.frame, which)))}`}
      ${waits.length === 0 ? nothing : html`<h3>The longest wait of a client</h3>${this.#ends("Waits", waits, ({ which }) => WAITS[which ?? 0]?.name ?? "")}`}`;
  }

  #ends(label: string, ends: readonly Odds[], name: (one: Odds) => string) {
    return html`<ul aria-label=${label}>${ends.map((one) => html`<li>${name(one)}${this.#share(one.share, one.seed)}</li>`)}</ul>`;
  }

  /** A share with its bounds, and the button that opens such a future. */
  #share(share: Share, seed: number) {
    return html`${this.#percent(share)}
      <button class="link" title="Open such a future as a branch of this run" @click=${() => void this.#open(seed)}>Open one</button>
      <progress max="1000" .value=${share.seen} aria-hidden="true"></progress>`;
  }

  #percent({ seen, least, most }: Share) {
    const percent = (thousandths: number) => (thousandths / 10).toFixed(thousandths < 100 ? 1 : 0);
    return html`<span class="share" title="In 95 of 100 searches the true share is between these bounds">${percent(seen)} % <span class="soft">(${percent(least)} to ${percent(most)})</span></span>`;
  }

  async #open(seed: number) {
    try {
      const script = await futures.script(seed, this.connection.programs === "run");
      await this.connection.branchAs(script, `Future ${seed} from ${seconds(futures.from?.place.at ?? 0)}`);
    } catch (error) {
      this.connection.tellError(error);
    }
  }
}
