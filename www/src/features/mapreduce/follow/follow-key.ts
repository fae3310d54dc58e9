// The field in which a user names a key, and that key's way through the job.

import { html, nothing } from "lit";
import { customElement, query, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { clock, type Timer } from "../../../engine/clock.js";
import type { FlowJob, Lineage } from "../../../model/job.js";
import { flowKeyOf } from "../../../model/jobs.js";
import { partitionHue } from "../../../model/partition-hue.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { hues } from "../../../ui/style/controls.js";
import { jobStateOf } from "../state.js";
import { LineageController, otherSpellings } from "./lineage.js";
import { quoted } from "./sentence.js";
import { type Row, type Step, stepsOf } from "./steps.js";
import { followStyle } from "./style.js";

const TYPING_PAUSE_MS = 300;
/** The most frequent keys of the largest partitions are suggested. */
const SUGGESTED_PARTITIONS = 2;
const KEYS_PER_PARTITION = 2;
/** The steps from this index on belong to one partition, and have its hue. */
const FIRST_STEP_OF_PARTITION = 2;

@customElement("sb-follow-key")
export class FollowKey extends Panel {
  static override styles = [hues, followStyle];

  /** What stands in the field but is not followed yet. */
  @state() private typed: string | null = null;
  @state() private suggested: readonly string[] = [];
  @query("input") private field!: HTMLInputElement;
  readonly #lineage = new LineageController(this);
  #typing: Timer | undefined;
  /**
   * The last key that was followed from here. It stays in the field if the job spells it otherwise, so that the user can
   * type on.
   */
  #entered = "";
  #suggestedFor = "";
  /** The key whose steps were last scrolled into sight. */
  #revealed: string | null = null;

  protected override willUpdate() {
    void this.#suggest();
  }

  protected override updated() {
    const key = jobStateOf(this.connection).followedKey;
    const lineage = this.#lineage.value;
    this.toggleAttribute("following", key !== null);
    if (key === null) this.#revealed = null;
    if (key === this.#revealed || !lineage) return;
    this.#revealed = key;
    // A story must stay in sight, and the field must not jump at each letter of a word.
    if (this.connection.story || (!lineage.found && this.shadowRoot?.activeElement === this.field)) return;
    // An author's page is scrolled as little as possible.
    this.scrollIntoView({ block: this.connection.draftScope === "" ? "start" : "nearest" });
  }

  async #suggest() {
    const job = this.view.flow?.job;
    const hasKeys = job && job.mapsDone > 0;
    const wanted = hasKeys ? `${flowKeyOf(this.view)} ${job.phase === "map"}` : "";
    if (wanted === this.#suggestedFor) return;
    this.#suggestedFor = wanted;
    const sizes = hasKeys ? [...job.partitionBytes.entries()] : [];
    const largest = sizes.sort(([, one], [, other]) => other - one).slice(0, SUGGESTED_PARTITIONS);
    const answers = await Promise.all(
      largest.map(([reduce]) => this.connection.jobs.heaviestKeys(reduce, KEYS_PER_PARTITION).catch(() => null)),
    );
    if (wanted === this.#suggestedFor)
      this.suggested = answers.flatMap((answer) => answer?.heaviest.map(({ key }) => key) ?? []);
  }

  override render() {
    const key = jobStateOf(this.connection).followedKey;
    const isEntered = key !== null && otherSpellings(this.#entered).includes(key);
    const stopButton = html`<button type="button" aria-label="Stop following" title="Stop following this key"
      @click=${() => this.#choose(null)}>✕</button>`;
    return html`<form @submit=${this.#onSubmit}>
        <input class=${key === null ? "" : "followed"} aria-label="Key to follow" placeholder="Type a key, or click one in the picture"
          autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go"
          .value=${live(this.typed ?? (isEntered ? this.#entered : key) ?? "")} @input=${this.#onInput} />
        ${key === null ? nothing : stopButton}
      </form>
      ${key === null ? this.#drawKeys(this.suggested) : this.#drawAnswer(key)}`;
  }

  #drawAnswer(key: string) {
    const job = this.view.flow?.job;
    const { value, progress } = this.#lineage;
    if (!job) return html`<p class="fine status">Run the job to see where ${quoted(key)} goes.</p>`;
    if (!value && progress === null) return nothing;
    if (!value)
      return html`<progress class="status" aria-label="Looking for the key" value=${progress ?? 0}></progress>`;
    if (value.found || value.mapsPending > 0) return this.#drawSteps(value, job);
    return html`<p class="fine status" role="status">No map task emitted ${quoted(key)}. A key must match exactly, including case.</p>
      ${this.#drawKeys(value.near.length > 0 ? value.near : this.suggested)}`;
  }

  #drawKeys(keys: readonly string[]) {
    if (keys.length === 0) return nothing;
    const button = (key: string) =>
      html`<button aria-label="Follow ${key}" @click=${() => this.#choose(key)}>${key === "" ? "“”" : key}</button>`;
    return html`<div class="row small keys"><span class="fine">Try</span>${keys.map(button)}</div>`;
  }

  #drawSteps(lineage: Lineage, job: FlowJob) {
    const { reduce } = lineage.partition;
    const hue = (i: number) => (i >= FIRST_STEP_OF_PARTITION && reduce !== null ? `h${partitionHue(reduce)}` : "");
    const steps = stepsOf(lineage, job, this.view);
    return html`<ol aria-label="The path of ${quoted(lineage.key)}">${steps.map((step, i) => drawStep(step, hue(i)))}</ol>`;
  }

  #onInput(event: Event) {
    this.typed = textOf(event);
    clock.cancel(this.#typing);
    this.#typing = clock.after(TYPING_PAUSE_MS, () => this.#follow(this.typed || null));
  }

  #onSubmit(event: Event) {
    event.preventDefault();
    this.#follow(this.field.value || null);
  }

  /** The pressed button goes away, so the focus moves to the field. On a phone that would open the keyboard. */
  #choose(key: string | null) {
    if (matchMedia("(hover: hover)").matches) this.field.focus({ preventScroll: true });
    this.#follow(key);
  }

  #follow(key: string | null) {
    clock.cancel(this.#typing);
    this.typed = null;
    this.#entered = key ?? "";
    jobStateOf(this.connection).follow(key);
  }
}

function drawStep({ title, isReached, text, rows, more, conclusion, interruptions }: Step, hue: string) {
  return html`<li class="${hue} ${isReached ? "" : "ahead"}">
    <p><b>${title}.</b> ${text}</p>
    ${rows?.length ? html`<div class="data">${rows.map(drawRow)}${more ? html`<div class="soft">${more}</div>` : nothing}</div>` : nothing}
    ${conclusion ? html`<p>${conclusion}</p>` : nothing} ${interruptions?.map((one) => html`<p class="setback">${one}</p>`)}
  </li>`;
}

function drawRow({ label, parts, by }: Row) {
  const attempt = html`<span class="by"
    title="The attempt whose output counted"><span class="hidden-text">committed by </span>${by} <span aria-hidden="true">✓</span></span>`;
  return html`<div>${label ? html`<span class="soft">${label}</span> ` : nothing}
    <span class="parts">${parts.map((part, i) => (i % 2 === 1 ? html`<mark>${part}</mark>` : part))}</span>
    ${by ? attempt : nothing}</div>`;
}
