// What Back, Next, Again and "Try it yourself" do in a story, on the screen and in the column alike. In a presentation
// without a story, they go by one step.

import { markFinished, updateBookmark } from "../../features/lessons/bookmarks.js";
import { cardOf } from "../../features/lessons/card.js";
import { addressOf, EXPERIMENTS } from "../../features/lessons/contents.js";
import type { Answered, OpenStory, StoryContext } from "../../features/lessons/open-story.js";
import { addressOfDemonstration, LAST_STOP } from "../../model/demonstrations.js";
import { type LabItem, TOUR } from "../../model/labs.js";
import { answeredAt, isReached, isSamePosition } from "../../model/narration.js";
import type { View } from "../../model/view.js";
import { send } from "../../ui/dom/dom.js";
import { consume } from "../../ui/dom/focus.js";
import type { StepperButton, Stops } from "../../ui/stepper.js";
import { demonstrate } from "../shell/screen.js";
import type { Workspace } from "../workspace.js";
import { originOf, switchRun } from "./links.js";
import { awaitsJob, primaryActionOf } from "./presentation-bar.js";
import { type Slide, slidesOf } from "./slides.js";

/** Returns what follows a lesson in the catalogue, where an experiment may come between two stories. */
function following({ lesson, next }: StoryContext): { title: string; address: string } | null {
  const experiment = lesson && EXPERIMENTS[lesson.story.name];
  return experiment ?? (next && { title: next.story.title, address: addressOf(next.story) });
}

const hostOf = (element: Element): HTMLElement => (element.getRootNode() as ShadowRoot).host as HTMLElement;

/** Passes on the keys of the whole page around an element of a workspace, before the page takes them for shortcuts. */
export function listenToPage(element: Element, signal: AbortSignal, listener: (event: KeyboardEvent) => void): void {
  const workspace = hostOf(element) as Workspace;
  // After a click on a link the frame has the focus. An embedded cluster has no frame.
  const page = workspace.place ? hostOf(workspace) : workspace;
  page.addEventListener("keydown", listener, { capture: true, signal });
}

export class StoryNavigation {
  /** The index of the slide that is shown, and the stop that it belongs to. */
  #slide = { stop: "", index: 0 };
  /** A press waits for those before it, so that each one counts. It acts on the story that is open by then. */
  #presses: Promise<void> = Promise.resolve();
  /** Whether Back has opened this card at its end, which the reader need not have seen. */
  #hasGoneBack = false;

  /** The screen shows the texts of a stop one after the other, and the column all at once. */
  constructor(
    private readonly workspace: Workspace,
    private readonly layout: "screen" | "column" = "screen",
  ) {}

  /** The story that is told. The screen tells no quiz, and no story whose run the visitor has changed. */
  get story(): OpenStory | null {
    const { story, view } = this.workspace.connection;
    if (!story || !view) return null;
    return this.layout === "column" || (!story.isQuiz && story.isFollowed(view)) ? story : null;
  }

  /** The index of the story's card in the tour; -1 if it is none. An author's page has no tour. */
  get card(): number {
    const name = this.workspace.place && this.story?.demonstration?.name;
    return TOUR.findIndex((card) => card.name === name);
  }

  get #view(): View {
    return this.workspace.connection.view as View;
  }

  /** An author has built the page around the controls that the column of an element has, so it gets no others. */
  get #isEmbeddedColumn(): boolean {
    return this.layout === "column" && !this.workspace.place;
  }

  // ── Slides ─────────────────────────────────────────────────────────────────────────────────────────────────────

  #slidesOf(story: OpenStory): Slide[] {
    const { connection, presenter } = this.workspace;
    const slides = slidesOf(story, this.#view, { isPlaying: connection.playing, isPresented: presenter.isOn });
    const { at, step } = story.destination(this.#view);
    const stop = `${this.#view.opened} ${at} ${step}`;
    const wanted = stop === this.#slide.stop ? this.#slide.index : 0;
    this.#slide = { stop, index: this.layout === "column" ? slides.length - 1 : Math.min(wanted, slides.length - 1) };
    return slides;
  }

  /** Undefined without a story. */
  get slide(): Slide | undefined {
    const { story } = this;
    return story ? this.#slidesOf(story)[this.#slide.index] : undefined;
  }

  #hasNextSlide(story: OpenStory): boolean {
    const { length } = this.#slidesOf(story);
    return this.#slide.index < length - 1;
  }

  /** Shows the slide with this index, or the last one if there are fewer. */
  #showSlide(story: OpenStory, index: number): void {
    const { length } = this.#slidesOf(story);
    this.#slide.index = Math.min(index, length - 1);
  }

  /** Goes to the next slide of this stop. Returns false if there is none, or if the run is playing. */
  nextSlide(): boolean {
    const { story } = this;
    if (!story || this.workspace.connection.playing || !this.#hasNextSlide(story)) return false;
    this.#press(() => this.#next());
    return true;
  }

  get isAtEnd(): boolean {
    const { story } = this;
    if (!story) return false;
    if (this.layout === "screen") return !this.#hasNextSlide(story) && story.isHeadedForEnd(this.#view);
    const card = cardOf(story, this.#view);
    return "isEnd" in card && card.isEnd;
  }

  /** Checks the story's task, saves the reader's place, and ticks a finished story. Call it whenever the story is drawn. */
  recordProgress(): void {
    const { story, place, opener, connection } = this.workspace;
    if (!story || !connection.view) return;
    void story.checkTask();
    updateBookmark(story, connection.view);
    if (place && this.isAtEnd && !this.#hasGoneBack && !opener.isOpening) markFinished(story);
  }

  // ── The buttons ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Null in the column during a task, which has buttons of its own, and while a quiz waits for the run's answer. */
  get stops(): Stops | null {
    const { story, workspace } = this;
    if (!story) return this.#stopsOfFreePlay();

    const view = this.#view;
    const next = this.#nextButton(story);
    const { shows } = cardOf(story, view);
    const hasOnlyNext = story.isQuiz || (this.layout === "column" && shows === "task");
    if (hasOnlyNext) return next && { position: 0, count: 0, back: null, next, tryIt: null };

    const position = story.shownStop(view) + 1;
    const isFollowed = story.isFollowed(view);
    const isFirst = isReached(story.beginning, story.destination(view)) && !story.pending;
    const hasEarlierSlide = this.layout === "screen" && this.#slide.index > 0;
    const keepsAnswer = this.#isEmbeddedColumn && shows === "verdict";
    const goesBack = isFollowed && !keepsAnswer && (!isFirst || hasEarlierSlide || this.card > 0);
    const again = isFollowed && (position > 1 || story.pending) ? () => this.#press(() => this.story?.replay()) : null;
    const canTry = this.#isEmbeddedColumn ? this.isAtEnd : !workspace.presenter.isOn;
    return {
      position,
      count: story.stops.length,
      back: goesBack ? () => this.#press(() => this.#back()) : null,
      next,
      again: this.#isEmbeddedColumn ? undefined : again,
      tryIt: canTry ? () => this.#press(() => this.story?.tryIt()) : null,
    };
  }

  #stopsOfFreePlay(): Stops {
    const { connection } = this.workspace;
    const waiting = connection.waitingStory;
    const next = waiting
      ? {
          label: waiting.resumeLabel(this.#view),
          title: "Go on with the story",
          go: () => this.#press(() => waiting.resume()),
        }
      : this.#stepInFreePlay();
    return { position: 0, count: 0, back: () => void connection.stepBack(), next, tryIt: null };
  }

  /** By hand nothing happens without a move, so the only way forward is a move that was taken back. */
  #stepInFreePlay(): StepperButton | null {
    const { connection } = this.workspace;
    if (awaitsJob(this.workspace, this.#view)) return primaryActionOf(this.workspace, this.#view);

    const byHand = connection.view?.frame.byHand;
    const go = (): void => void connection.step();
    if (!byHand) return { label: "Step", title: "Take one step", go };
    return { label: "Redo", title: "Make the move again that Back has taken back", go: byHand.redo ? go : null };
  }

  #nextButton(story: OpenStory): StepperButton | null {
    const { connection } = this.workspace;
    const { shows } = cardOf(story, this.#view);
    const go = () => this.#press(() => this.#next());
    if (this.slide?.question)
      return { label: "See what happens", title: "Run to the answer", go: this.#needsChoice(story) ? null : go };
    if (shows === "verdict")
      return story.isQuiz
        ? { label: "Play on", title: "Continue the run", go: () => connection.endNarration() }
        : { label: "Continue", title: "Continue the story", go };
    if (story.isQuiz) return null;

    if (this.isAtEnd) {
      const atEnd = this.#buttonAtEnd(story);
      return atEnd && { ...atEnd, go: atEnd.go && go };
    }
    if (shows === "task" && this.layout === "column") return null;
    if (!story.isFollowed(this.#view))
      return { label: "Back to the story", title: "Return to the story's own run", go: () => void story.resume() };
    return { label: "Next", title: "Go to the next stop", go };
  }

  /** A lecturer asks the room, and goes on with a clicker. Any other reader chooses an answer, or skips the question. */
  #needsChoice(story: OpenStory): boolean {
    return story.picked === null && !this.workspace.presenter.isOn;
  }

  /** Lets a digit pick an answer to the open question. */
  pickByDigit(event: KeyboardEvent): void {
    const [target] = event.composedPath();
    if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
    if (target.matches("input:not([type=radio], [type=range], [type=checkbox]), textarea, select, dialog *")) return;
    const choice = Number(event.key) - 1;
    if (this.slide?.question?.choices[choice]) consume(event, () => this.story?.pick(choice));
  }

  // ── Presses ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Resolves when every press so far has taken effect. */
  get settled(): Promise<void> {
    return this.#presses;
  }

  #press(action: () => unknown): void {
    const { workspace } = this;
    this.#presses = this.#presses
      .then(() => workspace.opener.settled)
      .then(action)
      .catch(workspace.connection.showError)
      .then(() => {
        workspace.requestUpdate();
        this.story?.changed();
      });
  }

  async #next(): Promise<unknown> {
    const { story, workspace } = this;
    if (!story) return;
    this.#hasGoneBack = false;
    this.#foldCauses();
    if (this.isAtEnd) return this.#buttonAtEnd(story)?.go?.();

    const before = cardOf(story, this.#view).shows;
    const isPlayingToAnswer = story.pending !== null && before !== "verdict" && workspace.connection.playing;
    await story.arrive();
    // What the reader has yet to see is a stop of its own.
    if (isPlayingToAnswer) return;
    if (this.#hasNextSlide(story)) return this.#showSlide(story, this.#slide.index + 1);
    const card = cardOf(story, this.#view);
    if (card.shows !== before && card.shows !== "stop") return;
    if (card.shows === "question" && this.#needsChoice(story)) return;

    story.advance();
    if (card.shows === "verdict") await this.#afterVerdict(story, card.given);
  }

  /** The causes belong to the text that the reader leaves, even if the run stays at its moment. */
  #foldCauses(): void {
    if (this.workspace.place) this.workspace.panels.fold("steps");
  }

  /** Passes over the slides that came before the question. */
  async #afterVerdict(story: OpenStory, { question, stop }: Answered): Promise<void> {
    // The verdict may have followed an operation. What comes next is about others.
    send(this.workspace, "sb-follow", null);
    if (story.isInTransition(this.#view)) return;
    // The reader may have gone back to the step that decided the question.
    const { at, step } = answeredAt(question);
    if (!isReached(this.#view.frame.moment, { at, step })) await this.workspace.connection.seek(at, step);
    const asking = story.stops[stop];
    if (!asking || story.shownStop(this.#view) !== stop) return;
    // After a stop's own moment, only its last paragraph has a slide.
    this.#showSlide(story, isSamePosition(asking, { at, step }) ? (question.paragraphsBefore ?? 0) : 1);
  }

  async #back(): Promise<void> {
    const { story, card } = this;
    if (!story) return;
    this.#foldCauses();
    const previous = TOUR[card - 1];
    if (this.layout === "screen" && this.slide && this.#slide.index > 0) this.#slide.index--;
    else if (previous && story.shownStop(this.#view) === 0) {
      this.#hasGoneBack = true;
      this.#open(previous, LAST_STOP);
    } else {
      await story.back();
      const takeaways = story.isAtTakeaway(this.#view) ? 1 : 0;
      this.#showSlide(story, story.paragraphs(this.#view).length + takeaways - 1);
    }
  }

  /** Returns where the end of a story leads. */
  #buttonAtEnd(story: OpenStory): (Omit<StepperButton, "go"> & { readonly go: (() => unknown) | null }) | null {
    const { workspace, card } = this;
    const { context } = story;
    const goTo = (address: string) => () => send(workspace, "sb-go", address);
    if (story.goal && !story.isTask(this.#view) && !workspace.presenter.isOn)
      return { label: "Your task", title: "Solve it in free play", go: () => this.#beginTask(story) };
    if (context.rule && !context.listed?.isSecondRun)
      return { label: "Now with the rule", title: "Play it with the rule on", go: () => switchRun(workspace) };

    const next = card < 0 ? undefined : TOUR[card + 1];
    if (next)
      return { label: `Next: ${next.title}`, title: "Open the next demonstration", go: () => this.#open(next, 1) };
    if (card >= 0) return { label: "Finish the tour", title: "Go to Learn", go: goTo("#learn/labs") };
    const lesson = workspace.place && !context.rule ? following(context) : null;
    if (lesson) return { label: `Next: ${lesson.title}`, title: "Open the next lesson", go: goTo(lesson.address) };

    if (this.layout === "column") return null;
    if (this.close || workspace.presenter.isOn) return { label: "Done", title: "End the story", go: this.close };
    return { label: "Start over", title: "Go to the first stop", go: () => story.seek(1) };
  }

  async #beginTask(story: OpenStory): Promise<void> {
    await story.beginTask();
    // The button that has the focus disappears with the screen.
    this.workspace.focus({ preventScroll: true });
  }

  /** Returns to where the visitor was; null if there is no such place, or a presentation is on. */
  get close(): (() => void) | null {
    const { workspace, story } = this;
    if (workspace.presenter.isOn) return null;
    if (workspace.place && story && !story.demonstration)
      return () => send(workspace, "sb-go", originOf(story, workspace).address);
    const canGoBack = workspace.place !== null || workspace.connection.replacedRuns.length > 0;
    return canGoBack ? () => demonstrate(workspace, null) : null;
  }

  #open({ place, name }: LabItem, stop: number): void {
    send(this.workspace, "sb-go", addressOfDemonstration({ place, name, stop }));
  }
}
