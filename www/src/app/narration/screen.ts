// The screen of a story and of a presentation: one sentence, the picture, the side box and the stepper. All of it grows
// with its room. The picture is this element's child.

import { inWords, seconds } from "@splitbrain/shared/format.js";
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { clock } from "../../engine/clock.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import { ownStory } from "../../features/lessons/own-story.js";
import "../../features/lessons/question.js";
import "../../features/lessons/verdict.js";
import "../../features/run/by-hand/move-menu.js";
import { headline } from "../../model/headline.js";
import { LABS, TOUR } from "../../model/labs.js";
import { isSimplified } from "../../model/spotlight.js";
import type { View } from "../../model/view.js";
import { boxOf } from "../../ui/dom/box.js";
import { send } from "../../ui/dom/dom.js";
import { consume } from "../../ui/dom/focus.js";
import { Resized } from "../../ui/dom/resized.js";
import { Styled } from "../../ui/panel.js";
import type { Narrating, Stops } from "../../ui/stepper.js";
import "../../ui/stepper.js";
import type { Workspace } from "../workspace.js";
import { drawComparisons, drawOtherRun, drawReportLink, drawSkip, drawStartOver, originOf } from "./links.js";
import type { MomentCode } from "./moment-code.js";
import "./moment-code.js";
import "./picture-key.js";
import { drawFreePlayButtons } from "./presentation-bar.js";
import { drawReasonBox, drawSideBox, hasSideBox } from "./side-box.js";
import { sentencesOf } from "./slides.js";
import { listenToPage, StoryNavigation } from "./story-navigation.js";
import { screenStyle } from "./style.js";

/** The smallest text on a phone, in pixels. */
const MIN_TEXT = 12.1;
/** The smallest text is these parts of the width and the height. In a presentation of 1280 × 720 it has 20 pixels. */
const TEXT_SHARE = { usual: { width: 84, height: 39 }, presented: { width: 63.5, height: 35.7 } };
/** The size of the smallest text before it is enlarged, in pixels. */
const DESIGNED = { screen: 12, flow: 12, simplified: 11, usual: 10 };
/** A longer sentence is set smaller. */
const LONG_SENTENCE = 165;
/** The page's keys that work in a presentation. Others would change what is hidden behind it. */
const PAGE_KEYS = " ,.a[]pmhcitns?";

const isLong = (sentence: string): boolean => sentence.length > LONG_SENTENCE;

function isOnNode(event: KeyboardEvent): boolean {
  const [target] = event.composedPath();
  return target instanceof Element && target.matches("[role=button]");
}

/** Draws the longest sentence of each size unseen, so that the picture keeps its place from stop to stop. */
function drawRoomForSentences(story: OpenStory): TemplateResult {
  const sentences = sentencesOf(story).sort((one, other) => other.length - one.length);
  return html`<div class="room long" data-text=${sentences.find(isLong) ?? ""}></div>
    <div class="room" data-text=${sentences.find((sentence) => !isLong(sentence)) ?? ""}></div>`;
}

@customElement("sb-screen")
export class Screen extends Styled implements Narrating {
  static override styles = screenStyle;

  /** The workspace changes without becoming another object, so this element is drawn whenever it is. */
  @property({ attribute: false, hasChanged: () => true }) workspace!: Workspace;
  /** Set only so that the headline follows the time between two steps. */
  @property({ attribute: false }) view: View | null = null;
  @state() private size = { width: 0, height: 0 };
  @query("sb-moment-code") private code!: MomentCode | null;
  #navigation!: StoryNavigation;
  /** What the side box held when it was last brought into sight. */
  #shownInBox: unknown;
  /** Whether Tab was pressed since the last click. A node that was only clicked leaves the arrow keys to the clicker. */
  #hasTabbed = false;

  constructor() {
    super();
    new Resized(this, (width, height) => {
      this.size = { width, height };
    });
  }

  override connectedCallback() {
    super.connectedCallback();
    listenToPage(this, this.signal, (event) => this.#navigation?.pickByDigit(event));
    window.addEventListener("keydown", this.#onPresentationKey, { capture: true, signal: this.signal });
    const noteClick = (): void => {
      this.#hasTabbed = false;
    };
    window.addEventListener("pointerdown", noteClick, { capture: true, signal: this.signal });
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.workspace.style.removeProperty("--presented");
  }

  get stops(): Stops | null {
    return this.#navigation?.stops ?? null;
  }

  /** On a phone a detail, such as the causes of a step, takes a third of the screen. The picture then gets the rest. */
  get #isAboveDetail(): boolean {
    const { panels, place, presenter } = this.workspace;
    return place !== null && !presenter.isOn && panels.isNarrow && panels.detail !== null;
  }

  nextSlide(): boolean {
    return this.#navigation?.nextSlide() ?? false;
  }

  protected override willUpdate() {
    this.#navigation ??= new StoryNavigation(this.workspace);
    const { story } = this.workspace;
    if (story) story.changed = () => this.requestUpdate();
    this.toggleAttribute("above-detail", this.#isAboveDetail);
  }

  protected override firstUpdated() {
    // The button that has opened a story is gone. An author's page keeps its focus while a story loads.
    const { place, presenter, connection } = this.workspace;
    const takesFocus = !presenter.isOn && (place !== null || connection.replacedRuns.length > 0);
    if (takesFocus) clock.beforePaint(() => this.renderRoot.querySelector<HTMLElement>("sb-stepper")?.focus());
  }

  protected override updated() {
    const { workspace, size } = this;
    const { presenter, pictures, spotlight } = workspace;
    const share = TEXT_SHARE[presenter.isOn ? "presented" : "usual"];
    const text = Math.max(MIN_TEXT, Math.min(size.width / share.width, size.height / share.height));
    const design = pictures.shown === "flow" ? "flow" : isSimplified(spotlight) ? "simplified" : "usual";
    this.style.setProperty("--zoom", String(text / DESIGNED.screen));
    this.style.setProperty("--picture-zoom", String(text / DESIGNED[design]));
    // The dialogs are outside this element.
    workspace.style.setProperty("--presented", String(presenter.isOn ? text / DESIGNED.screen : 1));

    this.#navigation.recordProgress();
    this.#scrollToSideBox();
  }

  /** On a phone the box can outgrow its room below the picture, which then scrolls away as little as is needed. */
  #scrollToSideBox(): void {
    const { question, given } = this.#navigation.slide ?? {};
    const content = !this.#isAboveDetail && (question ?? (given?.isKnown && given.question.choices));
    if (content === this.#shownInBox) return;
    this.#shownInBox = content;
    // The elements within the box draw themselves after the screen.
    clock.beforePaint(() => {
      const bottomOf = (selector: string) => boxOf(this.renderRoot.querySelector(selector) ?? this).bottom;
      const middle = this.renderRoot.querySelector<HTMLElement>(".middle");
      middle?.style.setProperty("--unused", `${content ? Math.floor(bottomOf("header") - bottomOf("h1")) : 0}px`);
      // The key comes after the box, and is no reason to scroll the picture away.
      const key = this.renderRoot.querySelector(".aside sb-picture-key");
      const keyHeight = key ? boxOf(key).height : 0;
      middle?.scrollTo({ top: content ? middle.scrollHeight - middle.clientHeight - keyHeight : 0 });
    });
  }

  override render() {
    const { connection, presenter, place, opener, pictures } = this.workspace;
    const { view } = connection;
    if (!view) return nothing;

    const { story, slide } = this.#navigation;
    const text = slide?.text ?? headline(view).text;
    const label = slide?.label ? html`<span class="label">${slide.label}:</span> ` : nothing;
    const isLesson = place && !presenter.isOn && !story?.demonstration;
    const name = isLesson ? "Story" : "Demonstration";
    const hasKey = story && !story.demonstration;
    const key = hasKey ? html`<sb-picture-key .connection=${connection} .screen=${this}></sb-picture-key>` : nothing;
    return html`<div class="screen" role=${isLesson ? "region" : "group"} aria-label=${presenter.isOn ? "Presentation" : name} aria-busy=${opener.isOpening}>
      <header part="story">
        <div class="words">
          <p class="title">${this.#drawTitle(story, view)}</p>
          <div class="sentence" aria-live="polite">
            <h1 class=${isLong(text) ? "long" : ""} role=${place ? nothing : "presentation"}>${label}${text}</h1>
            ${story ? drawRoomForSentences(story) : nothing}
          </div>
        </div>
        ${
          presenter.isOn
            ? html`<sb-moment-code .connection=${connection} .view=${view}
          .system=${this.workspace.system}></sb-moment-code>`
            : this.#drawCorner(story)
        }
      </header>
      <div class="middle ${pictures.shown === "flow" ? "scrolling" : ""}">
        <div class="enlarged"><slot></slot>${story && hasSideBox(story, this.workspace) ? nothing : key}</div>
        ${story && slide ? drawSideBox(this.workspace, story, slide, key) : drawReasonBox(connection, view)}
      </div>
      <slot name="messages"></slot>
      <sb-stepper .stops=${this.stops}>${presenter.isOn ? this.#drawPresentationButtons(story, view) : this.#drawSideways(story)}</sb-stepper>
    </div>`;
  }

  #drawTitle(story: OpenStory | null, view: View): TemplateResult {
    const { card } = this.#navigation;
    const lab = LABS.find(({ items }) => items.some((item) => item === TOUR[card]));
    const title = lab ? html`Lab ${lab.number}<span class="lab">, ${lab.title}</span>: ${story?.title}` : story?.title;
    const role = this.workspace.place && !story?.demonstration ? "heading" : undefined;
    return html`${title ? html`<b role=${role ?? nothing} aria-level=${role ? 2 : nothing}>${title}</b>` : nothing} ${this.#drawSubtitle(story, view)}`;
  }

  #drawSubtitle(story: OpenStory | null, view: View): TemplateResult {
    // The side box names the rule that the story is about.
    const rulesOff = view.frame.rulesOff.filter((rule) => rule !== story?.rule);
    const rules = rulesOff.map((rule) => `“${inWords(rule)}”`).join(", ");
    if (rules) return html`<span class="warn" role="note">without the rule ${rules}</span>`;

    const { card } = this.#navigation;
    const source = story?.paper ?? headline(view).section ?? seconds(view.now);
    return card >= 0 ? html`<span>${card + 1} of ${TOUR.length}</span>` : html`<span class="source">${source}</span>`;
  }

  /** Draws the way out. A lesson, which keeps the reader's answers, also has Start over. */
  #drawCorner(story: OpenStory | null): unknown {
    const { workspace } = this;
    const { close } = this.#navigation;
    if (!story || !close) return nothing;
    if (!workspace.place || story.demonstration)
      return html`<div class="corner"><button aria-label="End the demonstration" title="Go back to where you were"
        @click=${close}>✕</button></div>`;

    const { address, action } = originOf(story, workspace);
    return html`<div class="corner">${drawStartOver(story, workspace)}
      <a href=${address || "#"} aria-label=${action} title=${action}>✕</a></div>`;
  }

  /** Names the most serious violation, whose nodes the picture marks. A demonstration says that in its sentences. */
  #drawViolation(story: OpenStory): unknown {
    const { connection, panels } = this.workspace;
    const worst = connection.view?.frame.worst;
    if (!worst || story.demonstration) return nothing;
    return html`<button class="link violated" title=${worst.text}
      @click=${() => panels.toggle("checks")}>Violated: ${inWords(worst.name)}</button>`;
  }

  #drawPresentationButtons(story: OpenStory | null, view: View): TemplateResult {
    const { connection } = this.workspace;
    const heal = html`<button class="link" title="Open all links (h)" @click=${() => void connection.act({ do: "heal" })}>Heal</button>`;
    return html`${story ? nothing : html`<div class="free-play" slot="navigation">${drawFreePlayButtons(this.workspace, view)}</div>`}
      ${view.frame.links.length > 0 ? heal : nothing}
      <button class="link" title="The link to this moment as a QR code, as large as the window (q)" @click=${() => this.code?.toggle()}>QR code</button>
      <button class="link" title="Leave the presentation" @click=${this.#leavePresentation}>Esc leaves</button>`;
  }

  /** Draws the other ways from a stop. The last one offers runs to compare it with, the lessons about it, and its text. */
  #drawSideways(story: OpenStory | null): unknown {
    const { workspace } = this;
    const { slide, isAtEnd, card } = this.#navigation;
    // An author's own story has only the stepper.
    if (!story || !(workspace.place || story.demonstration)) return nothing;
    if (slide?.question) return [this.#drawViolation(story), drawSkip(story)];

    const always = [this.#drawViolation(story), drawReportLink(story.report), drawOtherRun(story, workspace, isAtEnd)];
    if (!isAtEnd) return always;
    const more = html`<a href="#learn/labs/${TOUR[card]?.name}" title="Lessons, questions and articles about this">Learn more</a>`;
    const edit = html`<button class="link" title="Copy this story into the editor" @click=${() => this.#edit(story)}>Edit</button>`;
    return [always, drawComparisons(story, workspace), card < 0 ? nothing : more, workspace.place ? edit : nothing];
  }

  #edit({ context }: OpenStory): void {
    if (!context.listed) return;
    ownStory.begin(context.listed.text);
    send(this.workspace, "sb-go", "#learn/write");
  }

  readonly #leavePresentation = (): void => {
    if (this.code?.isLarge) this.code.toggle();
    else this.workspace.presenter.set(false);
  };

  /** A clicker must work wherever the focus is, so a presentation takes its keys before the page does. */
  readonly #onPresentationKey = (event: KeyboardEvent): void => {
    if (!this.workspace.presenter.isOn || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.composedPath().some((one) => one instanceof HTMLDialogElement) || this.workspace.byHand.hasMenu) return;
    this.#hasTabbed ||= event.key === "Tab";
    if (this.#hasTabbed && event.key.startsWith("Arrow") && isOnNode(event)) return;

    const goForward = () => this.stops?.next?.go?.();
    const goBack = () => this.stops?.back?.();
    const act = {
      ArrowRight: goForward,
      PageDown: goForward,
      ArrowLeft: goBack,
      PageUp: goBack,
      Escape: this.#leavePresentation,
      q: () => this.code?.toggle(),
    }[event.key];
    const isChoice = this.#navigation.slide?.question?.choices[Number(event.key) - 1];
    if (act) consume(event, act);
    else if (event.key.length === 1 && !PAGE_KEYS.includes(event.key) && !isChoice) event.stopPropagation();
  };
}
