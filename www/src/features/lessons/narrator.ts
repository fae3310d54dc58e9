// The card of an open story: its narration of the moment shown, its questions, and its task.

import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import type { Action, Frame } from "splitbrain";
import type { Question } from "splitbrain/extras";
import { isOver } from "../../model/jobs.js";
import { nameIn } from "../../model/view.js";
import { openStory } from "./contents.js";
import "./goal.js";
import type { Answered, OpenStory } from "./open-story.js";
import { finish, progress } from "./progress.js";
import { cardStyle } from "./style.js";
import "./question.js";
import { isReached } from "../../model/narration.js";
import { isNarrow, send } from "../../ui/dom/dom.js";
import { Panel } from "../../ui/panel.js";

/** Draws the link to a story's bug report. It names the site, because anybody can write a story. */
function reportLink(report: string | null) {
  if (report === null || !URL.canParse(report)) return nothing;
  return html` · <a href=${report} target="_blank" rel="noopener noreferrer"
    title="Opens ${report} in a new tab">Report at ${new URL(report).host}</a>`;
}

@customElement("sb-narrator")
export class Narrator extends Panel {
  static override styles = [
    cardStyle,
    css`
      :host {
        overflow: auto;
        max-height: 62dvh;
        padding: 12px 16px 14px;
      }
      /* For a task the panels are needed too. */
      :host([task]) {
        max-height: min(62dvh, calc(100dvh - var(--time, 160px) - 190px));
      }
      header {
        display: flex;
        align-items: center;
        gap: 10px;
        font-size: 12.5px;
        color: var(--soft);
      }
      header span:first-child {
        flex: 1;
      }
      header a {
        display: inline-flex;
        align-items: center;
        min-height: var(--touch);
        color: var(--accent);
      }
      /* In an author's page the story is not part of a chapter, and that page must not be scrolled. */
      :host([embedded]) header {
        display: none;
      }
      :host([embedded]) {
        padding: 10px 14px 12px;
      }
      sb-question {
        scroll-margin-bottom: 58px;
      }
      .dots {
        display: flex;
        gap: 4px;
        /* The marks of a long chapter become narrower. */
        max-width: 30%;
      }
      .dots i {
        width: min(18px, 2.5vw);
        height: 5px;
        border-radius: 3px;
        background: var(--line);
      }
      .dots .done {
        background: var(--good);
      }
      .dots .now {
        background: var(--accent);
      }
      h2 {
        font-size: 17px;
        color: var(--ink);
        margin: 0 0 8px;
        text-wrap: balance;
      }
      .words p,
      sb-answer {
        font-size: 14.5px;
        line-height: 1.5;
        margin: 0 0 10px;
      }
      sb-question,
      sb-goal,
      .take {
        margin: 4px 0 12px;
      }
      .take b {
        display: block;
        font-weight: 400;
        font-size: 12.5px;
        color: var(--soft);
      }
      /* The card may be higher than its room: the way on stays in sight. */
      footer {
        position: sticky;
        bottom: -14px;
        padding: 8px 0;
        background: var(--card);
      }
      progress {
        display: block;
        width: calc(100% + 32px);
        height: 3px;
        margin: -12px -16px 10px;
        background: none;
      }
      progress::-webkit-progress-bar {
        background: none;
      }
      .next {
        white-space: normal;
        text-align: left;
      }
      @container (max-width: 1000px) {
        :host,
        :host([task]) {
          max-height: none;
          /* The header covers the top of the window, and the controls of time its bottom. */
          scroll-margin: 124px 0 64px;
        }
      }
    `,
  ];

  #story: OpenStory | null = null;
  /** What the card showed when it was last brought into sight. */
  #contentKey: string | null = null;
  #wasOver = false;

  /** Listens to the keys of the whole page around the card, so that the story's keys work wherever the focus is. */
  override connectedCallback() {
    super.connectedCallback();
    const page = (this.getRootNode() as ShadowRoot).host as HTMLElement;
    page.addEventListener("keydown", this.#keys, { capture: true, signal: this.signal });
  }

  /** Subscribes to a newly opened story, so that the card is redrawn when the story's state changes. */
  protected override willUpdate() {
    const { story } = this.connection;
    if (story && story !== this.#story) story.changed = () => this.requestUpdate();
    this.#story = story;
  }

  /** Scrolls new content into view, checks the story's task, and saves a lesson as finished once its end is reached. */
  protected override updated() {
    const { story } = this.connection;
    this.#scrollToNewContent();
    if (!story) return;
    void story.checkTask();
    const { listed, lesson } = story.context;
    if (listed && lesson && story.isOver(this.view) && !progress().done.has(listed.name)) {
      // Null means that no task was solved, so there is no number of actions to save as a score.
      finish(listed.name, null);
      this.requestUpdate();
    }
  }

  /**
   * If the card's content has changed, scrolls the new part into view. When the story ends, also closes the inspector, which would cover
   * the ending.
   */
  #scrollToNewContent() {
    const { story, playing } = this.connection;
    const isOver = this.renderRoot.querySelector(".take, .next") !== null;
    const isBelowStage = isNarrow() && !this.hasAttribute("embedded");
    // The key changes with playback, the scene, the open question, the task, the revealing of an answer (`isKnown`), and the ending.
    const contentKey =
      story &&
      `${playing} ${story.sceneAt(this.view)} ${story.asked(this.view)?.text} ${this.hasAttribute("task")} ${story.answered(this.view)?.isKnown} ${isOver}`;
    if (contentKey === this.#contentKey) return;
    // When a story opens, the drawing has yet to shrink. So the card's place is not final, and the page must not scroll to it.
    const showsCluster = playing || !this.#contentKey;
    this.#contentKey = contentKey;
    // The summary and the buttons to go on are at the end of the card. An inspector that is still open would cover them.
    const hasJustEnded = isOver && !this.#wasOver;
    this.#wasOver = isOver;
    if (hasJustEnded) send(this, "sb-select", null);
    // The elements within the card draw themselves after it.
    requestAnimationFrame(() => {
      if (hasJustEnded) this.scrollTop = this.scrollHeight;
      // A question is about the cluster above it, so the page scrolls no further than to its end.
      const newContent = this.renderRoot.querySelector("sb-question") ?? this;
      if (isBelowStage)
        // The element before this card is the drawing of the cluster.
        (showsCluster ? this.previousElementSibling : newContent)?.scrollIntoView({
          block: showsCluster ? "start" : "nearest",
        });
    });
  }

  /**
   * Draws the story at the moment shown: the last answer, the scene's text, an open question or task, and the buttons to go on. Also sets
   * the attributes `asks` and `task`, which the layout depends on.
   */
  override render() {
    const { story, playing } = this.connection;
    const { view } = this;
    if (!story) return nothing;
    const sceneIndex = story.sceneAt(view);
    const scene = story.scenes[sceneIndex];
    const asked = story.asked(view);
    const answered = story.answered(view);
    const isTask = story.isTask(view);
    const isEnd = story.isOver(view) || story.judged?.state === "solved" || story.shown;
    // On a phone an open question comes before everything else.
    this.toggleAttribute("asks", asked !== null);
    this.toggleAttribute("task", isTask && !isEnd);
    // Once the visitor has begun the task, the scene's text is hidden to save room.
    const isWorkingOnTask = isTask && story.hasBegun(view);
    // After an answer the scene's text is hidden, because the visitor has read it before answering.
    const isSceneRead = !asked && answered !== null && answered.scene === sceneIndex;
    // Two-phase commit waits where Raft goes on, which is best seen side by side.
    const isTwoPhaseCommit = view.frame.nodes.some(({ kind }) => kind === "participant");
    // The text is dimmed once playback has moved past its scene.
    const isSceneOver = playing && scene !== undefined && !isReached(scene, view.frame.moment) && !asked;
    if (story.isQuiz) return this.#quiz(story, asked, answered);
    return html`<div role="region" aria-label=${this.hasAttribute("embedded") ? `Story: ${story.title}` : "Story"}>
      <progress max=${story.scenes.length} .value=${sceneIndex + 1} aria-label="Beat" title="Beat ${sceneIndex + 1} of ${story.scenes.length}"></progress>
      ${this.#header(story)}
      <h2>${story.title}</h2>
      ${answered && !asked && !isWorkingOnTask ? html`<sb-answer .connection=${this.connection} .given=${answered} ?brief=${isTask}></sb-answer>` : nothing}
      ${
        isWorkingOnTask || isSceneRead
          ? nothing
          : html`<div class="words ${isSceneOver ? "soft" : ""}" aria-live="polite">${scene?.paragraphs.map((one) => html`<p>${one}</p>`)}</div>`
      }
      ${asked ? html`<sb-question .story=${story} .question=${asked} .picked=${story.picked}></sb-question>` : nothing}
      ${
        isTask
          ? html`<sb-goal .connection=${this.connection} .story=${story} .goal=${story.goal} .judged=${story.judged} .hints=${story.hints}></sb-goal>`
          : nothing
      }
      ${
        isTwoPhaseCommit && isEnd
          ? html`<p><button
              class="link"
              title="The same clock, and a cluster of Raft servers"
              @click=${() => send(this, "sb-beside", null)}
            >Show Raft beside it</button></p>`
          : nothing
      }
      ${isEnd && story.take ? html`<p class="take"><b>Takeaway</b>${story.take}</p>` : nothing}
      ${isEnd || !isTask ? html`<footer class="row">${isTask ? nothing : this.#beatButtons(story, sceneIndex)} ${isEnd ? this.#nextButtons(story) : nothing}</footer>` : nothing}
    </div>`;
  }

  /** Draws the card of a quiz: its question, then the answer and the button “Play on”. */
  #quiz(story: OpenStory, asked: Question | null, answered: Answered | null) {
    return html`<div role="region" aria-label="Quiz">
      ${asked ? html`<sb-question .story=${story} .question=${asked} .picked=${story.picked}></sb-question>` : nothing}
      ${answered ? html`<sb-answer .connection=${this.connection} .given=${answered}></sb-answer>` : nothing}
      ${answered?.isKnown ? html`<footer class="row"><button class="primary" title="Continue the run" @click=${this.#playOn}>Play on</button></footer>` : nothing}</div>`;
  }

  /** Opens the list of lessons, and closes the inspector, which would hide the list. */
  readonly #showLessons = () => {
    send(this, "sb-select", null);
    send(this, "sb-tab", "stories");
  };

  readonly #playOn = () => {
    this.connection.endStory();
    this.connection.play();
  };

  /** Draws the card's header: the chapter, the progress in it, and the button that leaves the story. */
  #header({ context: { lesson }, paper, report }: OpenStory) {
    const { done } = progress();
    const names = lesson?.chapter.lessons ?? [];
    return html`<header>
      <span>${
        lesson
          ? html`<button class="link" title="All lessons" @click=${this.#showLessons}>☰ ${lesson.chapter.title} · ${lesson.number} of ${names.length}</button>`
          : html`${paper}${reportLink(report)}`
      }</span>
      ${
        lesson
          ? html`<span class="dots" role="img" aria-label="${names.filter((name) => done.has(name)).length} of ${names.length} done">${names.map(
              (name) => html`<i class=${name === lesson.story.name ? "now" : done.has(name) ? "done" : ""}></i>`,
            )}</span>`
          : nothing
      }
      <button title="Keep the run, and play with it as you like" @click=${() => this.connection.endStory()}>Free play</button></header>`;
  }

  #beatButtons(story: OpenStory, sceneIndex: number) {
    const { view, connection } = this;
    if (!story.isFollowed(view))
      return html`<span class="soft">You changed this run, so it no longer follows the story.</span>
        <button title="Go on with the run of the story" @click=${() => void story.resume()}>Back to the story</button>`;
    // This holds until the run moves past the first scene's moment.
    const isFirst = sceneIndex === 0 && isReached(story.scenes[0] ?? story.end, view.frame.moment);
    const next = story.next(view);
    if (isFirst && story.asked(view)) return nothing;
    return html`<button
      ?disabled=${isFirst}
      aria-label="Back a beat"
      title="Back to the beginning of this beat, or to the one before"
      @click=${() => story.back()}
    >◂ Back</button>
      ${
        story.asked(view) || !next
          ? nothing
          : html`<button
              class="primary"
              ?disabled=${connection.playing}
              aria-label=${connection.playing ? nothing : "Next beat"}
              title="Play to the next beat (Enter)"
              @click=${() => story.goOn()}
            >${connection.playing ? "Playing…" : "Next ▸"}</button>
              <button aria-label="Skip to the next beat" title="Go there at once" @click=${() => connection.goTo(next.at, next.step)}>Skip</button>`
      }`;
  }

  /** Draws the buttons at the end of a story: the next lesson, and a suggested experiment. */
  #nextButtons(story: OpenStory) {
    const { next } = story.context;
    const idea = nextExperiment(this.view.frame);
    return html`${
      next
        ? html`<button
            class="primary next"
            title="${next.chapter.title} (Enter)"
            @click=${() => void openStory(this.connection, next.story)}
          >Next: ${next.story.title}</button>`
        : nothing
    }
      ${
        idea
          ? html`<button
              class="next"
              title="Leave the story and try it on this run"
              @click=${() => this.#runExperiment(idea.actions)}
            >${next ? "Or try: " : "Try: "}${idea.text}</button>`
          : nothing
      }`;
  }

  /** Leaves the story, applies the suggested actions to its run, and plays. */
  #runExperiment(actions: Parameters<Panel["connection"]["act"]>) {
    this.connection.endStory();
    void this.connection.act(...actions);
    this.connection.play();
  }

  /**
   * Handles the story's keys before the page does: a digit picks an answer to the open question, and Enter goes on in the story or to the
   * next lesson.
   */
  readonly #keys = (event: KeyboardEvent) => {
    const { story } = this.connection;
    const target = event.composedPath()[0];
    if (!story || event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
    if (target.matches("input:not([type=radio], [type=range], [type=checkbox]), textarea, select, dialog *")) return;
    const asked = story.asked(this.view);
    const isFreeEnter = event.key === "Enter" && !target.matches("button, a, summary, [role=button]");
    const awaitsAnswer = asked !== null && story.picked === null;
    if (isFreeEnter && !awaitsAnswer) {
      if (this.connection.playing) return;
      const { next } = story.context;
      if (!story.goOn() && next && story.isOver(this.view)) void openStory(this.connection, next.story);
    } else if (asked?.choices[Number(event.key) - 1]) story.pick(Number(event.key) - 1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
}

export interface Experiment {
  /** What to try, as an instruction. */
  readonly text: string;
  readonly actions: Action[];
}

/** Suggests an experiment for the cluster's current state, such as crashing the leader; null if no node suits one. */
export function nextExperiment(frame: Frame): Experiment | null {
  const down = frame.nodes.filter((node) => node.status === "down");
  const busy = frame.nodes.find((node) => node.worker && node.status === "up" && node.worker.task !== null);
  if (busy && !isOver(frame.job))
    return { text: `Crash ${busy.name}, which is running a task`, actions: [crash(busy.id)] };
  const whatToWatch = frame.protocol ? "what the nodes do" : "who follows whom";
  if (frame.links.length > 0) return { text: `Heal the network and see ${whatToWatch}`, actions: [{ do: "heal" }] };
  if (frame.leader !== null && down.length === 0)
    return {
      text: `Crash ${nameIn(frame, frame.leader)}, the leader, and see who leads next`,
      actions: [crash(frame.leader)],
    };
  const [first] = down;
  if (first)
    return { text: `Restart ${first.name} and see how it catches up`, actions: [{ do: "restart", node: first.id }] };
  const other = frame.nodes.find((node) => node.status === "up");
  return other ? { text: `Crash ${other.name} and see what the others do`, actions: [crash(other.id)] } : null;
}

const crash = (node: number): Action => ({ do: "crash", node });
