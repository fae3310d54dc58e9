// The sentence above the picture, with a hint. The box has a fixed height, so the picture never moves. The text flows
// around the element's children.

import { inWords, list } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { customElement, property, query } from "lit/decorators.js";
import type { Connection } from "../../../engine/connection.js";
import { electionAfterFault, type Headline, headline, hintOf } from "../../../model/headline.js";
import type { View } from "../../../model/view.js";
import { send } from "../../../ui/dom/dom.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Styled } from "../../../ui/panel.js";
import { headlineStyle } from "./style.js";

interface HeadlineWithHint extends Headline {
  readonly hint: string;
}

/** The values of the attribute `size`, in the order in which they are tried. The last one cuts the text off. */
const SIZES = ["large", "medium", "small", "cut"];
const STARTING: HeadlineWithHint = { text: "The cluster is starting.", hint: "", step: null, section: null };

@customElement("sb-headline")
export class HeadlineBox extends Styled {
  static override styles = headlineStyle;

  /** The connection changes without becoming another object, so this element is drawn whenever its parent is. */
  @property({ attribute: false, hasChanged: () => true }) connection!: Connection;
  @property({ attribute: false }) view: View | null = null;
  /** Whether this is in an author's page, which has headings of its own and less room. */
  @property({ type: Boolean, reflect: true }) embedded = false;
  /** Whether the visitor makes the moves. The hint then explains the last one. */
  @property({ attribute: false }) isByHand = false;
  /** A sentence that takes the place of the run's own. */
  @property({ attribute: false }) instead: Omit<HeadlineWithHint, "section"> | null = null;
  @query(".text") private text!: HTMLElement;
  @query("h1") private heading!: HTMLElement;
  @query(".hint") private hint!: HTMLElement;
  @query("[popover]") private whole!: HTMLElement;

  #measured = "";

  constructor() {
    super();
    new Resized(this, () => this.#measure());
  }

  get #content(): HeadlineWithHint {
    const { view, connection, instead } = this;
    if (!view) return STARTING;
    if (instead) return { ...instead, section: null };
    const { subject } = connection;
    if (subject) return { ...subject, hint: subject.hint ?? hintOf(view), step: null };
    const own = headline(view);
    return { ...own, step: own.step ?? electionAfterFault(view), hint: hintOf(view) };
  }

  override render() {
    const { text, hint, step, section } = this.#content;
    const isBroken = (this.view?.frame.verdict.broken ?? 0) > 0;
    const checks = html`<button class="link" title="Show the violated property and its step" @click=${() => send(this, "sb-tab", "checks")}>Checks</button>`;
    const drawWhy = (step: number) =>
      html`<button class="link" title="Show the chain of causes (w)" @click=${() => send(this, "sb-why", step)}>Why?</button>`;
    const links = html`<span class="links">
      <button class="link more" title="Show the whole text" @click=${this.#showWhole}>More</button>
      ${isBroken && !this.embedded ? checks : nothing}
      ${step === null || this.embedded ? nothing : drawWhy(step)}
      ${section === null || this.embedded ? nothing : html`<span class="section">${section}</span>`}</span>`;
    // The links are about the sentence. After the warning about a rule, they would read as that rule's source.
    const linksLead = Boolean(this.view?.frame.rulesOff.length);
    return html`<div class="text"><slot></slot><h1 role=${this.embedded ? "presentation" : nothing}>${text}</h1>
      <p>${linksLead ? links : nothing} <span class="hint">${this.#drawHint(hint, isBroken)}</span> ${linksLead ? nothing : links}</p></div>
      <div popover role="status"></div>`;
  }

  /** Draws the second line, with its most urgent part first, because its end may be cut off. */
  #drawHint(hint: string, isBroken: boolean) {
    const { notice, story } = this.connection;
    const rulesOff = this.view?.frame.rulesOff.map((rule) => `“${inWords(rule)}”`) ?? [];
    const warning =
      rulesOff.length > 0
        ? html`<span class="warning" role="note">⚠&nbsp;Not the real protocol: ${list(rulesOff)} ${rulesOff.length > 1 ? "are" : "is"} off.</span>`
        : nothing;
    if (notice?.kind === "failure") return html`<span class="broken" role="alert">${notice.text}</span> ${warning}`;
    if (isBroken) return html`<span class=${this.instead ? "" : "broken"}>${hint}</span> ${warning}`;
    // In a story the hint could give away the answer to a question.
    const hasHint = this.isByHand || !(story || this.embedded);
    return html`${warning} ${hasHint ? html`<span>${hint}</span>` : nothing}`;
  }

  protected override updated() {
    if (this.text.textContent !== this.#measured) this.#measure();
  }

  /** Chooses the largest size at which all of the text fits. */
  #measure() {
    const { text } = this;
    if (!text) return;
    this.#measured = text.textContent ?? "";
    for (const size of SIZES) {
      this.setAttribute("size", size);
      if (text.offsetHeight <= this.clientHeight) break;
    }
  }

  /** Shows a copy of the text, which stays as it is while the run plays on. */
  readonly #showWhole = () => {
    const { left, top, width } = this.getBoundingClientRect();
    this.whole.textContent = `${this.heading.textContent}\n${this.hint.textContent?.trim()}`;
    Object.assign(this.whole.style, { left: `${left + 8}px`, top: `${top + 4}px`, width: `${width - 16}px` });
    this.whole.showPopover();
  };
}
