// The card of a story in the column: in an author's page, beside a protocol's editor, for a quiz and for every task.

import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { clock } from "../../engine/clock.js";
import { type Card, cardOf } from "../../features/lessons/card.js";
import { isChallenge } from "../../features/lessons/contents.js";
import "../../features/lessons/failure.js";
import type { Goal } from "../../features/lessons/goal.js";
import "../../features/lessons/goal.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import "../../features/lessons/question.js";
import { cardStyle } from "../../features/lessons/style.js";
import type { Task } from "../../features/lessons/task.js";
import "../../features/lessons/verdict.js";
import { drawSubjectStep } from "../../features/run/steps/subject.js";
import { isNarrow, send } from "../../ui/dom/dom.js";
import { Panel } from "../../ui/panel.js";
import type { Narrating, Stops } from "../../ui/stepper.js";
import "../../ui/stepper.js";
import type { Workspace } from "../workspace.js";
import { drawComparisons, drawOtherRun, drawReportLink, drawSkip, drawStartOver, originOf } from "./links.js";
import { narratorStyle } from "./narrator-style.js";
import { listenToPage, StoryNavigation } from "./story-navigation.js";

const takeaway = (take: string | null) =>
  take ? html`<p class="take"><span class="label">Takeaway</span>${take}</p>` : nothing;

const isEnd = (card: Card) => "isEnd" in card && card.isEnd;

@customElement("sb-narrator")
export class Narrator extends Panel implements Narrating {
  static override styles = [cardStyle, narratorStyle];

  @property({ attribute: false }) workspace!: Workspace;

  #navigation!: StoryNavigation;
  #card: Card | null = null;
  /** What the card showed when it was last brought into sight. */
  #contentKey = "";
  /** How far the task had come when it was last brought into sight. */
  #taskKey = "";
  readonly #columnObserver = new ResizeObserver(() => this.#showWhatIsAsked());

  /** In an author's page the story is not part of a chapter, and that page must not be scrolled. */
  get #isEmbedded() {
    return this.hasAttribute("embedded");
  }

  /** By hand, a task that is under way needs the waiting messages. A phone has no room for both, and puts those first. */
  get #followsMessages(): boolean {
    const task = this.#card?.shows === "task" ? this.#card.task : null;
    return Boolean(task?.isOpen && task.hasBegun(this.view) && this.view.frame.byHand) && isNarrow();
  }

  override connectedCallback() {
    super.connectedCallback();
    listenToPage(this, this.signal, (event) => this.#navigation?.pickByDigit(event));
    // A notice, or a picture that arrives late, takes room from the column.
    if (this.parentElement) this.#columnObserver.observe(this.parentElement);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#columnObserver.disconnect();
  }

  protected override willUpdate() {
    this.#navigation ??= new StoryNavigation(this.workspace, "column");
    const { story } = this.connection;
    if (story) story.changed = () => this.requestUpdate();
    this.#card = story && cardOf(story, this.view);
    // An embedded cluster on a phone puts an open question before everything else.
    this.toggleAttribute("asks", this.#card?.shows === "question");
    this.toggleAttribute("after-messages", this.#followsMessages);
  }

  /** Scrolls new content into view, checks the story's task, and saves the reader's progress. */
  protected override updated() {
    const { story } = this.connection;
    if (!story || !this.#card) return;
    this.#scrollToNewContent(story, this.#card);
    if (this.#card.shows === "task") this.#followTask(this.#card.task);
    this.#navigation.recordProgress();
  }

  /** Brings the task's status back into sight after each action, whose controls may have scrolled it away. */
  #followTask(task: Task): void {
    const key = `${task.isAhead(this.view)} ${task.hasBegun(this.view)} ${task.judged?.done}`;
    if (key === this.#taskKey) return;
    this.#taskKey = key;
    // The console below the card is in use, and must stay where it is.
    if (!task.usesConsole) clock.beforePaint(() => this.#showWhatIsAsked());
  }

  /**
   * Brings the card into sight when it has something new to read. An inspector that is still open at the end is closed.
   */
  #scrollToNewContent(story: OpenStory, card: Card) {
    const stop = card.shows === "verdict" ? card.given.stop : story.shownStop(this.view);
    const key = `${story.title} ${card.shows} ${stop} ${isEnd(card)} ${story.task?.judged?.state === "failed"} ${this.#followsMessages}`;
    if (key === this.#contentKey) return;
    // A phone has little room, so the header and the title scroll away once they have been read.
    const skipsTitle = isNarrow() && (stop > 0 || card.shows === "verdict" || isEnd(card));
    this.#contentKey = key;
    if (isEnd(card) && !story.shows.select) send(this, "sb-select", null);
    // The title of a story with two runs stays, because it says which one is playing.
    const top = (skipsTitle && this.renderRoot.querySelector(story.context.rule ? "h2" : "progress")) || this;
    // The elements within the card draw themselves after it.
    clock.beforePaint(() => {
      if (this.#isEmbedded) this.parentElement?.scrollTo({ top: 0 });
      else top.scrollIntoView({ block: "start" });
      this.#showWhatIsAsked();
    });
  }

  #showWhatIsAsked(): void {
    this.#showAboveButtons();
    // Once the reader has selected a node, its actions matter more.
    if (this.#followsMessages) this.parentElement?.scrollTo({ top: 0 });
    else if (!this.#isEmbedded && !this.workspace.selection.selected)
      this.renderRoot.querySelector<Goal>("sb-goal")?.showTask();
  }

  /** Scrolls the column as little as is needed to show an open question or a stop's takeaway with the buttons, or at least its beginning. */
  #showAboveButtons() {
    const column = this.parentElement;
    const part = this.renderRoot.querySelector<HTMLElement>("sb-question, .words .take");
    if (!column || !part) return;
    // Unlike bounding boxes, offsets are not scaled on a slide.
    const bottom = this.offsetTop + this.offsetHeight;
    column.scrollTop = Math.min(part.offsetTop, bottom - column.clientHeight);
  }

  override render() {
    const { story } = this.connection;
    const card = this.#card;
    if (!story || !card) return nothing;
    const { stops } = this;
    const stepper = stops
      ? html`<sb-stepper class="next-buttons" .stops=${stops}>${card.shows === "question" ? drawSkip(story) : nothing}</sb-stepper>`
      : nothing;
    if (story.isQuiz) return html`<div role="region" aria-label="Quiz">${this.#content(story, card)} ${stepper}</div>`;
    const { config } = this.view;
    const design = `as in the ${config.mapReduce ?? "lab"}`;
    const isDesignInHeader = !story.context.lesson && story.paper.includes(design);
    return html`<div role="region" aria-label=${this.#isEmbedded ? `Story: ${story.title}` : "Story"}>
      ${this.#isEmbedded ? nothing : this.#header(story)}
      <h2>${story.title}</h2>
      ${config.workers > 0 && !this.#isEmbedded && !isDesignInHeader ? html`<div class="fine">MapReduce ${design}</div>` : nothing}
      ${this.#progressBar(story, card)}
      <div class="words" aria-live="polite">${"paragraphs" in card ? card.paragraphs.map((one) => html`<p>${one}</p>`) : nothing}
        ${card.shows === "stop" ? takeaway(card.take) : nothing}</div>
      ${drawSubjectStep(this.connection, story.spotlight(this.view))}
      ${this.#content(story, card)} ${isEnd(card) ? this.#ending(story) : nothing} ${stepper} ${this.#ruleNote(story, card)}
    </div>`;
  }

  /** A task is one more part of the bar, after the stops. */
  #progressBar(story: OpenStory, card: Card) {
    const stop = story.shownStop(this.view) + 1;
    const { length } = story.stops;
    const isTaskDone = card.shows === "task" && card.isEnd;
    return html`<progress max=${length + (story.goal ? 1 : 0)} .value=${stop + (isTaskDone ? 1 : 0)} aria-label="Stop"
      title="Stop ${stop} of ${length}${story.goal ? ", and a task" : ""}"></progress>`;
  }

  get stops(): Stops | null {
    return this.#navigation?.stops ?? null;
  }

  /** Draws the rule in which a story's two runs differ, and a shortcut to the other run. */
  #ruleNote(story: OpenStory, card: Card) {
    const rule = this.view.rules.find(({ name }) => name === story.context.rule);
    if (!rule) return nothing;
    return html`<p class="fine try"><b>The rule is ${rule.on ? "on" : "off"}:</b> “${rule.sentence}”
      ${drawOtherRun(story, this.workspace, isEnd(card))}</p>`;
  }

  #content(story: OpenStory, card: Card) {
    const { connection, view } = this;
    switch (card.shows) {
      case "question":
        return html`<sb-question .story=${story} .question=${card.question} .picked=${story.picked}></sb-question>`;
      case "verdict":
        return html`<sb-answer .connection=${connection} .given=${card.given}></sb-answer>`;
      case "task":
        return html`<sb-goal .connection=${connection} .task=${card.task} .attempt=${card.task.attempt} .hints=${card.task.hints}
          .isAhead=${card.task.isAhead(view)} .hasBegun=${card.task.hasBegun(view)} .playing=${connection.playing}></sb-goal>`;
      case "stop":
        if (story.isAtFailure(view)) return html`<sb-story-failure .story=${story}></sb-story-failure>`;
        if (!story.isQuiz && !story.isFollowed(view))
          return html`<p class="soft">You changed this run, so it no longer follows the story.</p>`;
        return card.given ? html`<sb-answer .connection=${connection} .given=${card.given}></sb-answer>` : nothing;
    }
  }

  /** Draws the way back to the catalogue, and the story's place in it. A task has no stepper, so its way out is here. */
  #header(story: OpenStory) {
    const { context, paper, report } = story;
    const origin = originOf(story, this.workspace);
    const { lesson } = context;
    const position = lesson
      ? `${isChallenge(lesson.story) ? "Challenge" : lesson.chapter.title} ${lesson.number}/${lesson.of}`
      : html`${paper}${report ? html` · ${drawReportLink(report)}` : nothing}`;
    const freePlay = html`<button class="link" title="Experiment with this run. The task waits for your return"
      @click=${this.#playFreely}>Free play</button>`;
    return html`<header><a href=${origin.address || "#"} aria-label=${origin.action}>← ${origin.name}</a>
      <span>${position}</span>
      ${drawStartOver(story, this.workspace)}
      ${this.#card?.shows === "task" ? freePlay : nothing}</header>`;
  }

  #playFreely(): void {
    // The button disappears, and would take the focus with it.
    this.workspace.focus({ preventScroll: true });
    this.connection.leaveStory();
  }

  /** Draws the end of a story: its takeaway, and what it can be compared with. */
  #ending(story: OpenStory) {
    const comparisons = drawComparisons(story, this.workspace);
    return [takeaway(story.closingTakeaway), ...comparisons.map((link) => html`<p class="try">${link}</p>`)];
  }
}
