// “Same faults, two protocols”: this run, and beside it the run that another protocol has under the same actions. Both
// go by one clock.

import { count, errorText, seconds, sentence, span } from "@splitbrain/shared/format.js";
import type { Check } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { ExtrasWorker } from "../../../engine/extras.js";
import { Cancelled } from "../../../engine/watchdog.js";
import type { View } from "../../../model/view.js";
import { Panel } from "../../../ui/panel.js";
import type { Theme } from "../../../ui/style/palette.js";
import { SecondConnection } from "./second-connection.js";
import { besideStyle } from "./style.js";

/** The protocol on the other side. It runs without a question, so its code must be ours or the visitor's own. */
export interface OtherProtocol {
  readonly title: string;
  readonly code: string;
}

const REQUESTS = 6;

/**
 * Returns what the client shows: a summary (`role`), and its requests with their answers (`fields`). Undefined without
 * a client.
 */
const clientOf = ({ frame }: View) => frame.nodes.find(({ kind }) => kind === "caller")?.shown;

@customElement("sb-two-protocols")
export class TwoProtocols extends Panel {
  static override styles = [
    besideStyle,
    css`
      .bar {
        padding: 8px 0 0;
      }
      .both {
        flex: none;
        grid-template: auto auto auto / minmax(0, 1fr) minmax(0, 1fr);
        gap: 0 16px;
      }
      sb-stage {
        height: clamp(250px, 38vh, 440px);
      }
      li,
      .spent {
        margin: 0;
        font-size: 12px;
        overflow-wrap: anywhere;
      }
      .spent {
        margin-bottom: 4px;
        font-weight: 600;
      }
      li {
        padding-left: 16px;
      }
      li > [aria-hidden] {
        float: left;
        margin-left: -16px;
      }
      table {
        flex: none;
        table-layout: fixed;
        font: 12px/1.4 var(--mono);
      }
      td,
      th {
        padding-block: 1px;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      thead th {
        border-bottom: 1px solid var(--line);
      }
      @container (max-width: 820px) {
        .both section {
          margin-bottom: 12px;
        }
      }
    `,
  ];

  @property() theme: Theme = "light";
  /** The title of the protocol of this run. */
  @property() name = "This protocol";
  @property({ attribute: false }) other!: OtherProtocol;

  /** What is drawn. Both sides change together, so that their clocks always agree. */
  @state() private pair: { readonly here: View; readonly there: View } | null = null;
  /** The number of actions that are not possible in the other run. */
  @state() private leftOut = 0;
  @state() private problem: string | null = null;

  #engines: { readonly secondConnection: SecondConnection; readonly worker: ExtrasWorker } | null = null;
  /** What the other run was made from. */
  #otherRunSource: { readonly changes: number; readonly code: string } | null = null;
  #isFollowing = false;

  /** Creates the second engine, which holds the other run, and the worker that saves that run as JSON. */
  override connectedCallback() {
    super.connectedCallback();
    // Tells the user why a click on the other run does nothing.
    const refuse = () =>
      this.connection.showNotice(
        `${this.other.title} is read-only. Whatever you do to ${this.name} also happens to it.`,
      );
    this.#engines = { secondConnection: new SecondConnection(refuse), worker: new ExtrasWorker() };
    this.#otherRunSource = null;
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#engines?.secondConnection.end();
    this.#engines?.worker.engine.end();
    this.#engines = null;
  }

  /** Brings the other run to the moment that this one shows, in the background. */
  protected override willUpdate() {
    void this.#follow();
  }

  /**
   * Whether the other run was made, or is being made, from the current state of this run and the current code of
   * `other`.
   */
  get #isOtherRunCurrent(): boolean {
    return this.#otherRunSource?.changes === this.view.changes && this.#otherRunSource.code === this.other.code;
  }

  /**
   * Makes the other run anew if this one has changed, and moves it to the moment shown. Moments that pass meanwhile are
   * skipped.
   */
  async #follow() {
    if (this.#isFollowing) return;
    this.#isFollowing = true;
    try {
      // Repeats until the element is removed, or the other run is current and has either failed or caught up with the
      // view.
      while (this.#engines && !(this.#isOtherRunCurrent && (this.problem || this.view === this.pair?.here))) {
        const { secondConnection, worker } = this.#engines;
        if (!this.#isOtherRunCurrent) await this.#openOtherRun(secondConnection, worker);
        const here = this.view;
        // The runs have no step in common (-1), so only their times are matched.
        if ((await secondConnection.follow(here, -1)) && secondConnection.view)
          this.pair = { here, there: secondConnection.view };
      }
    } catch (error) {
      if (this.#engines && !(error instanceof Cancelled)) this.problem = sentence(errorText(error));
    } finally {
      this.#isFollowing = false;
    }
  }

  /** Opens the run of the other protocol, with the actions of this one, in the second engine. */
  async #openOtherRun(secondConnection: SecondConnection, { splitbrain }: ExtrasWorker) {
    const { changes, config, frame, now } = this.view;
    const { code } = this.other;
    if (code !== this.#otherRunSource?.code) this.pair = null;
    this.#otherRunSource = { changes, code };
    this.problem = null;
    const [savedRun] = await Promise.all([this.connection.savedRun(frame.moment.branch), splitbrain.allowPrograms()]);
    // This repeats the run with the other code: the same seed, and the same actions at the same times.
    const rerun = await splitbrain.withProtocol(savedRun, code, config.protocol?.nodes ?? 0);
    await secondConnection.openProtocol(rerun.script, { at: now });
    this.leftOut = rerun.leftOut;
  }

  override render() {
    const { pair, leftOut, other } = this;
    const here = (this.problem ? null : pair?.here) ?? this.view;
    const there = this.problem ? null : (pair?.there ?? null);
    const missing = `${other.title} has no such message or timer for ${count(leftOut, "action")}`;
    return html`<div class="row small bar">
        <p><b>Same faults, two protocols</b> <time>${seconds(here.now)}</time>
          ${leftOut > 0 ? html`<span class="warn" role="status">· ${missing}</span>` : nothing}</p>
        <button title="Show only ${this.name} again" @click=${() => this.dispatchEvent(new CustomEvent("sb-close"))}>Close the comparison</button>
      </div>
      ${this.problem ? html`<p class="problem warn" role="alert">${this.problem}</p>` : nothing}
      <div class="both">${this.#drawSide(this.name, here, null)} ${this.#drawSide(other.title, there, this.#engines?.secondConnection ?? null)}</div>
      ${there ? this.#drawAnswers(here, there) : nothing}`;
  }

  /**
   * Draws one cluster with its properties and its costs. `secondConnection` is null for this run, and `view` is null while the
   * other run is made.
   */
  #drawSide(name: string, view: View | null, secondConnection: SecondConnection | null) {
    const refuse = secondConnection?.refuseInput ?? nothing;
    return html`<section role="group" aria-label=${name}>
      <h2>${name}</h2>
      ${
        view
          ? html`<sb-stage .connection=${secondConnection ?? this.connection} .view=${view} .playing=${this.connection.playing} .theme=${this.theme}
                @click=${refuse} @keydown=${refuse} @sb-select=${refuse}></sb-stage>
              <div><p class="spent">${describeCosts(view)}</p><ul aria-label="Properties">${view.checks.map(drawProperty)}</ul></div>`
          : html`<p class="soft" role="status" ?hidden=${this.problem !== null}>Running it under the same faults…</p>`
      }
    </section>`;
  }

  #drawAnswers(here: View, there: View) {
    const answers = [here, there].map((view) => new Map(clientOf(view)?.fields));
    // Reads the number that follows the first character of a request's label, to sort the newest first.
    // A label is `r`, the request's number and its text: `r12 …`.
    const number = (request: string) => Number.parseInt(request.slice(1), 10);
    const requests = [...new Set(answers.flatMap((all) => [...all.keys()]))].sort((a, b) => number(b) - number(a));
    if (requests.length === 0) return nothing;
    return html`<table aria-label="Answers">
      <thead><tr><th scope="col">latest requests</th><th scope="col">${this.name}</th><th scope="col">${this.other.title}</th></tr></thead>
      <tbody>${requests.slice(0, REQUESTS).map(
        (request) => html`<tr><th scope="row" title=${request}>${request}</th>
          ${answers.map((all) => html`<td title=${all.get(request) ?? nothing}>${all.get(request) ?? "not asked"}</td>`)}</tr>`,
      )}</tbody></table>`;
  }
}

/**
 * Draws a property with a sign: it is violated, it is undecided, it holds, or it has yet to come true. `claim.isTrueNow`
 * says whether it is true at this moment.
 */
function drawProperty({ name, holds, violation, claim }: Check) {
  if (violation)
    return html`<li class="broken"><span aria-hidden="true">✕</span> ${name}: violated at ${seconds(violation.at)}</li>`;
  if (!holds)
    return html`<li><span class="soft" aria-hidden="true">?</span> ${name}<span class="soft">: cannot tell</span></li>`;
  if (claim?.isTrueNow === false)
    return html`<li><span class="soft" aria-hidden="true">…</span> ${name}<span class="soft">: not yet</span></li>`;
  if (claim?.isTrueNow)
    return html`<li><span class="good" aria-hidden="true">✓</span> ${name}<span class="soft">: true now</span></li>`;
  return html`<li><span class="good" aria-hidden="true">✓</span> ${name}<span class="hidden-text">: holds</span></li>`;
}

/**
 * Says how many requests a run has answered so far, how many messages it has sent, and the median wait for an answer.
 */
function describeCosts(view: View): string {
  const { messages = 0, median = null } = view.frame.protocol ?? {};
  const waited = median === null ? "" : `median latency ${span(median)}`;
  // The client's `role` is a text such as `3 of 5 answered`.
  return [clientOf(view)?.role, count(messages, "message"), waited].filter(Boolean).join(" · ");
}
