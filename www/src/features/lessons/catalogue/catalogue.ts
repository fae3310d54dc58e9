// The page Learn. The cards of labs 1 to 3 are its index, and everything else is folded below them.

import { errorText } from "@splitbrain/shared/format.js";
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { beforePaint } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { type Listing, listing } from "../../../engine/stories.js";
import type { Busy } from "../../../model/view.js";
import { Connected } from "../../../ui/panel.js";
import { progress } from "../../../ui/progress.js";
import { addressOf } from "../contents.js";
import { catalogueOf, type Entry } from "../entries.js";
import { lessonToResume } from "../resume.js";
import { drawBeyond } from "./beyond.js";
import { drawLabs, drawTour } from "./labs.js";
import { cardOf, REPEATS } from "./material.js";
import { pictureStyle } from "./pictures/picture.js";
import { catalogueStyle } from "./style.js";
import "../story-editor.js";

/** The section that is a page of its own. */
const EDITOR = "write";

/** The lessons of each system have an address, which leads to the system's lab. */
const LAB_OF_SYSTEM: ReadonlyMap<string, string> = new Map([
  ["mapreduce", "lab-1"],
  ["raft", "lab-2"],
  ["key-value", "lab-3"],
]);

/** Returns the card that `labs/CARD`, `questions/STORY` or `stories/STORY` unfolds. */
function cardAt(section: string): string | undefined {
  const name = section.slice(section.indexOf("/") + 1);
  return section.startsWith("labs/") ? name : cardOf(name);
}

/** Returns the ids of the elements that a section may mean, the best one first. */
function targetsOf(section: string): string[] {
  const [list = "", ...name] = section.split("/");
  const repeated = REPEATS.get(name.join("/"));
  return [LAB_OF_SYSTEM.get(section) ?? section, `${list}/${repeated}`, `labs/${cardAt(section)}`, list];
}

@customElement("sb-learn")
export class Learn extends Connected {
  static override styles = [pictureStyle, catalogueStyle];

  /** The section that the address names; empty for the top of the page. */
  @property() section = "";
  /** The run that the user saw last, which the editor can turn into a story. */
  @property({ attribute: false }) visited: Connection | null = null;
  /** The progress bar of the connection, while a story takes long. */
  @property({ attribute: false }) bar: Busy | null = null;
  /** Whether the visitor came with Back or Forward. */
  @property({ attribute: false }) isReturn = false;
  @state() private loaded: { readonly listing: Listing; readonly catalogue: readonly Entry[] } | null = null;
  @state() private problem: string | null = null;
  /** The name of the card whose material is shown. */
  @state() private unfolded: string | null = null;
  #mustScroll = false;
  /** How far the page was scrolled when the visitor left, by the section in its address. */
  readonly #positions = new Map<string, number>();

  /** The progress may have changed while another place was shown. */
  override connectedCallback() {
    super.connectedCallback();
    const scroller = this.parentElement;
    // A scroll event comes with the next frame, and a click may leave the page before that.
    for (const type of ["scroll", "click"])
      scroller?.addEventListener(type, () => this.#positions.set(this.section, scroller.scrollTop), {
        signal: this.signal,
        capture: true,
      });
    this.#mustScroll = true;
    this.requestUpdate();
    if (!this.loaded) void this.#load();
  }

  async #load() {
    this.problem = null;
    try {
      const list = await listing();
      this.loaded = { listing: list, catalogue: catalogueOf(list) };
    } catch (error) {
      this.problem = errorText(error);
    }
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    const isNewVisit = this.#mustScroll && !this.isReturn;
    if (!changed.has("section") && !isNewVisit) return;
    this.#mustScroll = true;
    this.unfolded = cardAt(this.section) ?? this.unfolded;
  }

  protected override updated() {
    if (!this.#mustScroll || !this.loaded) return;
    this.#mustScroll = false;
    if (!this.isReturn) this.#positions.delete(this.section);
    const position = this.#positions.get(this.section);
    if (position !== undefined) this.parentElement?.scrollTo(0, position);
    else this.#showSection();
  }

  /** Unfolds what the address names, scrolls to it, and gives it the focus. */
  #showSection() {
    const [target] = targetsOf(this.section).flatMap((id) => this.shadowRoot?.getElementById(id) ?? []);
    if (!target) return this.scrollIntoView({ block: "start" });

    for (let fold = target.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null)
      fold.open = true;
    // What is unfolded below a card makes sense only together with that card.
    const card = target.closest(".material")?.previousElementSibling;
    (card ?? target).scrollIntoView({ block: "start" });
    target.scrollIntoView({ block: "nearest" });

    // The frame first gives the focus to the new place as a whole.
    const control = target.querySelector<HTMLElement>(":scope > :is(summary, button)") ?? target;
    void beforePaint().then(() => control.focus({ preventScroll: true }));
  }

  override render() {
    if (this.section === EDITOR)
      return html`<sb-own-story .connection=${this.connection} .bar=${this.bar} .visited=${this.visited}></sb-own-story>`;
    if (this.problem)
      return html`<div class="empty"><p role="alert">${this.problem}</p>
        <p><button title="Download the stories again" @click=${() => void this.#load()}>Try again</button></p></div>`;
    if (!this.loaded) return html`<p class="empty" role="status">Loading the lessons…</p>`;

    const { catalogue } = this.loaded;
    return html`<div class="page"><header id="labs"><h1>Labs 1 to 3 of MIT 6.824</h1>
        <p>Each card plays one idea of the labs in a running cluster, and leads on to its lessons.</p>
        <div class="tour">${drawTour()}</div>
        ${drawNextLesson(this.loaded.listing)}</header>
      ${drawLabs(catalogue, this.unfolded, this.#toggle)} ${drawBeyond(catalogue)}
      <p class="write"><a href="#learn/${EDITOR}">Write a story</a> of your own: turn a run into a lesson, and share it as a link.</p></div>`;
  }

  readonly #toggle = async (card: string): Promise<void> => {
    this.unfolded = card === this.unfolded ? null : card;
    await this.updateComplete;
    this.renderRoot.querySelector(".material")?.scrollIntoView({ block: "nearest" });
  };
}

/** A visitor who has begun the lessons need not look for the next one among the cards. */
function drawNextLesson(list: Listing) {
  const next = lessonToResume(list, progress())?.story;
  if (!next) return nothing;
  return html`<p class="resume">You have begun the lessons. <a href=${addressOf(next)}>Continue: ${next.title}</a></p>`;
}
