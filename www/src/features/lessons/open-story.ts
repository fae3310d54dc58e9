// An open story: what it has narrated and asked so far, and how its run plays on. What a stop shows follows from its
// moment, so that a user can go back and forth.

import type { Goal, Question, StopSubject, Story, StoryFailure } from "@splitbrain/shared/internal/extras.js";
import { countActionsAfter, withoutLaterActions } from "@splitbrain/shared/saved-run.js";
import type { Connection } from "../../engine/connection.js";
import type { PlaybackTiming } from "../../engine/player.js";
import { type ListedStory, OWN_STORY } from "../../engine/stories.js";
import type { Allowed } from "../../model/allowed-actions.js";
import type { ReaderProgress, SuspendedStory } from "../../model/bookmark.js";
import { type DemonstrationRef, demonstrationOf } from "../../model/demonstrations.js";
import type { StoryPicture } from "../../model/emphasis.js";
import {
  answeredAt,
  askedAt,
  isReached,
  isSamePosition,
  nextPosition,
  type RunPosition,
  type Stop,
  stopAt,
} from "../../model/narration.js";
import type { Tab } from "../../model/parts.js";
import { isSimplified, type Spotlight, spotlightsOf } from "../../model/spotlight.js";
import type { View } from "../../model/view.js";
import { prefersReducedMotion } from "../../ui/dom/dom.js";
import type { Lesson } from "./contents.js";
import { FAST, Task } from "./task.js";

/** The way to a stop on the screen lasts long enough to be seen, but not much longer than its sentence is read. */
const ON_SCREEN: PlaybackTiming = { headStartMs: 2_500, minMs: 1_500 };

/** Where a story stands among the others. */
export interface StoryContext {
  /** Its entry in the list of stories; null for a quiz, which is in no list. */
  readonly listed: ListedStory | null;
  /** Whether Learn lists it. Only such a story gets a bookmark. */
  readonly isInCatalogue?: boolean;
  readonly hasProtocol?: boolean;
  /** The rule in which its two runs differ, if it has two. */
  readonly rule?: string;
  /** Its place among the lessons; null if it is in no chapter. */
  readonly lesson: Lesson | null;
  /** The lesson after it. */
  readonly next: Lesson | null;
}

/** A question that the user has answered or skipped. */
export interface Answered {
  readonly question: Question;
  /** The place of the user's answer in the list of choices; null if the question was skipped. */
  readonly answer: number | null;
  /** The stop at which it was asked. */
  readonly stop: number;
  /** Whether the run has reached the moment that shows the right answer. */
  readonly isKnown: boolean;
}

export class OpenStory {
  readonly title: string;
  readonly paper: string;
  /** The address of the bug report that the story retells. The engine has checked that it begins with `https://`. */
  readonly report: string | null;
  readonly stops: readonly Stop[];
  /** One for each stop. */
  readonly spotlights: readonly Spotlight[];
  readonly questions: readonly Question[];
  /** The takeaway. */
  readonly take: string | null;
  /** The stop whose picture shows the takeaway; null if that is told at the end. */
  readonly takeawayStop: Stop | null;
  /** The task at the end, in which the user acts. */
  readonly task: Task | null;
  /** The run of the story. */
  readonly script: string;
  readonly end: RunPosition;
  /** The line at which the story ends early. */
  readonly failure: StoryFailure | null;
  /** The panel that the story is about, which opens with it. */
  readonly panel: Tab | null;
  readonly shows: StoryPicture;
  readonly context: StoryContext;
  /** Whether it is one of our lessons in an author's page. */
  readonly isEmbeddedLesson: boolean;
  /** Whether it is told on the screen, and not in the column. Its task is always in the column. */
  readonly fillsScreen: boolean;
  /** Whether the screen draws a row for each server's log. */
  readonly showsRows: boolean;
  /** Null unless it is one of our demonstrations. */
  readonly demonstration: DemonstrationRef | null;
  branch = 0;
  /** The index of the choice that is selected but not yet submitted; null if none is selected. */
  picked: number | null = null;
  /** Called whenever something changed that is not in the view. */
  changed: () => void = () => {};

  readonly #connection: Connection;
  /** The way that the run was last sent on. The text of its end is shown from its beginning. */
  #transition: { readonly from: RunPosition; readonly to: RunPosition; hasBegun: boolean } | null = null;
  /** The answers that were given, as places in the list of choices; null if a question was skipped. */
  readonly #answers = new Map<Question, number | null>();
  /** The stop at which the user changed the run; null if it was not changed. */
  #divergedAt: RunPosition | null = null;
  /** The question whose verdict the user has yet to read. The story waits for that. */
  #unread: Question | null = null;
  /** The questions whose verdict the user has read. */
  readonly #read = new Set<Question>();

  constructor(
    connection: Connection,
    story: Pick<Story, "title" | "paper" | "panel" | "stops" | "questions" | "take" | "goal" | "end" | "script"> &
      Partial<Pick<Story, "report" | "failure" | "marks" | "takeawayStop" | keyof StoryPicture>>,
    context: StoryContext = { listed: null, lesson: null, next: null },
  ) {
    this.#connection = connection;
    this.script = story.script;
    this.shows = {
      picture: story.picture ?? undefined,
      select: story.select ?? undefined,
      follow: story.follow ?? undefined,
    };
    this.title = story.title;
    this.paper = story.paper;
    this.report = story.report ?? null;
    this.stops = story.stops;
    this.questions = story.questions;
    this.take = story.take;
    this.takeawayStop = this.stops[story.takeawayStop ?? -1] ?? null;
    this.task = story.goal && new Task(connection, this, story.goal);
    this.end = story.end;
    this.failure = story.failure ?? null;
    this.panel = story.panel as Tab | null;
    this.context = context;
    this.demonstration = demonstrationOf(context.listed?.name ?? "");

    const isLesson = connection.isInLaboratory && !this.isQuiz && !context.hasProtocol;
    const onlyShows =
      story.stops.some(({ subjects }) => subjects.length > 0) && story.questions.length === 0 && !story.goal;
    this.isEmbeddedLesson = !connection.isInLaboratory && context.listed?.name !== OWN_STORY && !this.demonstration;
    // An author cannot edit our lessons, so their lines must not take away the buttons and panels that the author chose.
    this.fillsScreen = isLesson || (onlyShows && !this.isEmbeddedLesson);
    this.showsRows = isLesson && (story.picture ?? story.panel) === "logs";
    this.spotlights = spotlightsOf(story, this.showsRows);
  }

  /** Creates a story that is only one question, about the run that is open. */
  static quiz(connection: Connection, question: Question): OpenStory {
    const story = {
      title: "Quiz",
      paper: "",
      panel: null,
      stops: [{ ...answeredAt(question), paragraphs: [], subjects: [], mentioned: [] }],
      questions: [question],
      take: null,
      goal: null,
      script: "",
    };
    const quiz = new OpenStory(connection, { ...story, end: answeredAt(question) });
    quiz.branch = connection.view?.frame.moment.branch ?? 0;
    return quiz;
  }

  get goal(): Goal | null {
    return this.task?.goal ?? null;
  }

  get isQuiz(): boolean {
    return this.context.listed === null;
  }

  /** The rule that the story is about, if it has a run without it and one with it. */
  get rule(): string | undefined {
    return this.context.rule ?? this.context.listed?.missingRule;
  }

  // ── What a moment shows ────────────────────────────────────────────────────────────────────────────────────────

  /** Whether the run is still the story's own. */
  isFollowed(view: View): boolean {
    return this.#divergedAt === null && view.frame.moment.branch === this.branch;
  }

  /** Whether the screen tells it now. */
  isNarrating(view: View): boolean {
    return this.fillsScreen && this.isFollowed(view) && !this.isTask(view);
  }

  /**
   * Returns the index of the stop at the moment shown. If the user has changed the run, it is the stop of the first
   * change.
   */
  stopAt(view: View): number {
    return this.#divergedAt === null ? stopAt(this.stops, view.frame.moment) : stopAt(this.stops, this.#divergedAt);
  }

  /** Returns true if the run has set out for a stop, and has yet to reach it. */
  isInTransition(view: View): boolean {
    const transition = this.#transition;
    const { moment } = view.frame;
    if (!transition) return false;
    const isInside = this.isFollowed(view) && isReached(moment, transition.from) && !isReached(moment, transition.to);
    // A way counts once: a reader who rewinds into it later gets the text of that moment.
    if (transition.hasBegun && !isInside) this.#transition = null;
    transition.hasBegun ||= isInside;
    return isInside;
  }

  /** Returns the moment whose text is shown: the stop that the run is on its way to, or else the moment itself. */
  destination(view: View): RunPosition {
    const { at, step } = (this.isInTransition(view) && this.#transition?.to) || view.frame.moment;
    return { at, step };
  }

  /** Returns the index of the stop whose text is shown. */
  shownStop(view: View): number {
    return this.isInTransition(view) ? stopAt(this.stops, this.destination(view)) : this.stopAt(view);
  }

  /** Returns the paragraphs of the stop that is told. Those that tell an answer wait until the reader has given one. */
  paragraphs(view: View): readonly string[] {
    const stop = this.stops[this.shownStop(view)];
    if (!stop) return [];
    const isAnsweredHere = (question: Question) =>
      isSamePosition(askedAt(question), stop) && isSamePosition(answeredAt(question), stop);
    const open = this.questions.find((question) => !this.#answers.has(question) && isAnsweredHere(question));
    return open ? stop.paragraphs.slice(0, open.paragraphsBefore) : stop.paragraphs;
  }

  /** Returns true if the takeaway has a stop of its own, and is told now: after the paragraphs and any verdict there. */
  isAtTakeaway(view: View): boolean {
    const { takeawayStop } = this;
    if (!takeawayStop || !this.isFollowed(view) || this.#unread || this.#isHeadedForQuestion(view)) return false;
    return isSamePosition(takeawayStop, this.destination(view));
  }

  /** The takeaway, unless it has a stop before the end. */
  get closingTakeaway(): string | null {
    return this.takeawayStop ? null : this.take;
  }

  /** Returns true if nothing follows the text that is shown. */
  isHeadedForEnd(view: View): boolean {
    return !this.#unread && !this.#isHeadedForQuestion(view) && this.#nextAfter(this.destination(view)) === null;
  }

  #isHeadedForQuestion(view: View): boolean {
    return this.#askedAt(this.destination(view)) !== null;
  }

  /** Returns the subjects for which the picture is chosen. */
  subjectsToDraw(view: View): readonly StopSubject[] {
    // Without highlights, the rows of the service show less of Raft than the ring does. The laboratory returns to it too.
    const isReadersTurn = !this.isFollowed(view) || this.isTask(view);
    if (this.isEmbeddedLesson && isReadersTurn) return [];
    return this.spotlights[0]?.ofStory ?? [];
  }

  /** Returns what the picture highlights. A question must not be given away, and in a task the reader decides. */
  spotlight(view: View): Spotlight | null {
    const spotlight = this.spotlights[this.shownStop(view)];
    if (!spotlight || !this.isFollowed(view) || this.isTask(view)) return null;
    const isAsking = this.#isHeadedForQuestion(view);
    const isPast = !isReached(spotlight, view.frame.moment);
    const hasQuestion = isAsking || this.#unread !== null;
    // The nodes that a sentence mentions are only a guess at its subject.
    if (spotlight.subjects.length === 0 && (hasQuestion || isPast))
      return isSimplified(spotlight) ? { ...spotlight, mentioned: [], isAsking } : null;
    // On the way to an answer, the run leaves the messages and the step of the question behind.
    if (this.#unread && isPast)
      return { ...spotlight, subjects: spotlight.subjects.filter(({ is }) => is !== "message" && is !== "step") };
    return isAsking ? { ...spotlight, isAsking } : spotlight;
  }

  /** Returns the question that waits for an answer at the moment shown; null if there is none. */
  asked(view: View): Question | null {
    return this.isFollowed(view) ? this.#askedAt(view.frame.moment) : null;
  }

  /** Returns the unanswered question that is asked by this moment, and not revealed before it. */
  #askedAt(moment: RunPosition): Question | null {
    const isOpen = (question: Question) =>
      !this.#answers.has(question) && isReached(moment, askedAt(question)) && isReached(answeredAt(question), moment);
    return this.#unread ? null : (this.questions.find(isOpen) ?? null);
  }

  /** The question that the reader has answered or skipped, until they have read its verdict. */
  get pending(): Question | null {
    return this.#unread;
  }

  /**
   * Returns the latest question with the user's answer. Returns null if it is unanswered, or once the stop after it
   * has ended.
   */
  answered(view: View): Answered | null {
    const { moment, end } = view.frame;
    const question = this.questions.findLast((one) => isReached(moment, askedAt(one)));
    const answer = question && this.#answers.get(question);
    if (!question || answer === undefined) return null;
    const stop = stopAt(this.stops, askedAt(question));
    if (this.stopAt(view) - stop > 1) return null;
    // `end` is the furthest moment that the run has reached, so an answer stays revealed when the user goes back.
    return { question, answer, stop, isKnown: isReached(end, answeredAt(question)) };
  }

  /**
   * Returns the user's last answer from the moment at which the run reveals the right one until the user goes on, at
   * any moment shown.
   */
  verdict(view: View): Answered | null {
    const question = this.#unread;
    if (!question || !isReached(view.frame.end, answeredAt(question))) return null;
    const stop = stopAt(this.stops, askedAt(question));
    return { question, answer: this.#answers.get(question) ?? null, stop, isKnown: true };
  }

  hasHadVerdict(question: Question): boolean {
    return this.#read.has(question);
  }

  /** Returns true if the reader has come to the story's task, and no question is open. */
  isTask(view: View): boolean {
    const { task } = this;
    if (!task || this.asked(view)) return false;
    const isOnlyTask = this.questions.length === 0 && isReached(this.beginning, task.goal);
    // A shared run may end before the task begins, and still has a verdict.
    if (isOnlyTask || task.isEntered || task.shared) return true;
    return !this.fillsScreen && !task.isAhead(view);
  }

  /** Returns the actions that the open task allows; null if no task is open, so that everything is allowed. */
  allowed(view: View): Allowed | null {
    return this.task && this.isTask(view) ? this.task.allowed(view) : null;
  }

  /** Returns true if a story without a task has been followed to its end, and no question is open. */
  isOver(view: View): boolean {
    return (
      this.goal === null && this.isFollowed(view) && this.asked(view) === null && isReached(view.frame.moment, this.end)
    );
  }

  /** Returns true once the run has been at the story's end or has left the story, unless a question has the card. */
  isShown(view: View): boolean {
    if (this.asked(view) || this.verdict(view)) return false;
    return !this.isFollowed(view) || isReached(view.frame.end, this.goal ?? this.end);
  }

  /** Returns true if the run stands where a line of the story has failed. */
  isAtFailure(view: View): boolean {
    return this.failure !== null && this.isOver(view);
  }

  // ── Going on ───────────────────────────────────────────────────────────────────────────────────────────────────

  /** Selects the choice with this index in the open question. `advance` submits it. */
  pick(choice: number): void {
    this.picked = choice;
    this.changed();
  }

  /**
   * Plays to the story's next stop, question or verdict. An open question first gets the picked answer, if there is
   * one. Returns false if nothing follows, or if the user has changed the run.
   */
  advance(): boolean {
    const { view } = this.#connection;
    const verdict = view && this.verdict(view);
    if (verdict) return this.#leaveVerdict(verdict, view);
    if (!view || !this.isFollowed(view)) return false;
    const asked = this.asked(view);
    if (asked) {
      this.#answers.set(asked, this.picked);
      this.#unread = asked;
      this.picked = null;
      this.changed();
      // The moment shown already reveals the answer, so the run stays here while the user reads it.
      if (isReached(view.frame.moment, answeredAt(asked))) return true;
    }
    return this.#playTo(this.next(view));
  }

  /**
   * Closes a verdict. Plays on, unless the moment of the answer has something new to read: a stop, a question, the
   * task or the end.
   */
  #leaveVerdict({ question, stop }: Answered, view: View): boolean {
    this.#closeVerdict();
    if (this.isQuiz || !this.isFollowed(view)) return false;
    // The user may have gone back to the step that decided the question.
    const hasGoneBack = !isReached(view.frame.moment, answeredAt(question));
    const from = hasGoneBack ? answeredAt(question) : view.frame.moment;
    const isAskedThere = this.questions.some((one) => !this.#answers.has(one) && isReached(from, askedAt(one)));
    const shownStop = this.stops.find((one) => isSamePosition(one, from));
    const hasText = (shownStop?.paragraphs.length ?? 0) > (question.paragraphsBefore ?? 0);
    const hasTake = this.takeawayStop !== null && isSamePosition(this.takeawayStop, from);
    if (stopAt(this.stops, from) === stop && !hasText && !hasTake && !isAskedThere && !isReached(from, this.end))
      return this.#playTo(this.#nextAfter(from));
    if (hasGoneBack) this.#connection.goTo(from.at, from.step);
    return true;
  }

  #closeVerdict(): void {
    if (this.#unread) this.#read.add(this.#unread);
    this.#unread = null;
    this.changed();
  }

  #playTo(next: RunPosition | null): boolean {
    const connection = this.#connection;
    const from = connection.view?.frame.moment;
    if (!next || !from) return false;
    // The text after a question would give its answer away.
    this.#transition = this.#unread ? null : { from, to: next, hasBegun: true };
    this.changed();
    // A step of 0 means that only the time matters.
    connection.playTo(next.at, next.step || undefined, this.fillsScreen ? ON_SCREEN : {});
    if (this.fillsScreen && prefersReducedMotion()) void this.arrive();
    return true;
  }

  /** Jumps to the stop that the run is on its way to. */
  async arrive(): Promise<void> {
    const connection = this.#connection;
    await connection.arrive();
    // The run may have been paused on its way.
    const { view } = connection;
    if (view && this.isInTransition(view)) await this.#jumpTo(this.destination(view));
  }

  async #jumpTo({ at, step }: RunPosition): Promise<void> {
    this.#connection.pause();
    await this.#connection.seek(at, step);
  }

  /** Plays the way to this stop or verdict once more. */
  async replay(): Promise<void> {
    const { view } = this.#connection;
    const index = view ? this.shownStop(view) : 0;
    const question = this.#unread;
    const from = question ? askedAt(question) : this.stops[index - 1];
    const to = question ? answeredAt(question) : this.stops[index];
    if (!from || !to) return;
    this.#transition = question ? null : { from, to, hasBegun: false };
    await this.#jumpTo(from);
    if (!isReached(from, to)) this.#playTo(to);
  }

  /** Plays to the answer of the open question, without a guess. */
  reveal(): void {
    this.picked = null;
    this.advance();
  }

  /**
   * Returns the moment at which playing pauses next: a stop, a question, the moment that reveals its answer, or the
   * end. Returns null after the end.
   */
  next(view: View): RunPosition | null {
    if (this.task?.isAhead(view) && this.isTask(view) && !this.#unread) return this.task.goal;
    return this.#nextAfter(view.frame.moment);
  }

  #nextAfter(moment: RunPosition): RunPosition | null {
    const ofQuestions = this.questions.flatMap((question) => {
      if (!this.#answers.has(question)) return [askedAt(question), answeredAt(question)];
      return this.#read.has(question) ? [] : [answeredAt(question)];
    });
    return nextPosition([...this.stops, ...ofQuestions, this.end], moment);
  }

  /** Goes back to this stop, or to the one before. From a verdict it goes to the question, which is open again. */
  async back(): Promise<void> {
    const { view } = this.#connection;
    if (!view) return;
    const question = this.#unread;
    if (question) {
      this.#withdrawAnswer(question);
      return this.#returnTo(askedAt(question));
    }

    const stopIndex = this.shownStop(view);
    const stop = this.stops[stopIndex];
    // If the run is past the stop's own moment, it goes back to that moment. If it is exactly there, it goes to the
    // stop before.
    const to = stop && !isReached(stop, this.destination(view)) ? stop : this.stops[stopIndex - 1];
    this.#transition = null;
    if (to) await this.#returnTo(to);
  }

  /** Jumps to a moment of the narration, which then takes the place of the task. */
  async #returnTo(position: RunPosition): Promise<void> {
    await this.#jumpTo(position);
    await this.#closeTask();
  }

  /** Call it after the run has moved: in the column, any redraw at the task's moment enters the task again. */
  async #closeTask(): Promise<void> {
    if (!this.task?.isEntered) return;
    this.task.isEntered = false;
    await this.#connection.refresh();
  }

  /**
   * Goes to a stop, counted from 1, and marks earlier unanswered questions as skipped. It plays to the next stop, and
   * jumps to any other. Throws if there is no such stop.
   */
  async seek(number: number): Promise<void> {
    const stop = this.stops[number - 1];
    const { view } = this.#connection;
    if (!stop || !view) throw new Error(`This story has no such stop. Choose one from 1 to ${this.stops.length}.`);
    this.#transition = null;
    this.#unread = null;
    this.#read.clear();
    // A question that the user jumps over is skipped. It is asked when the user goes back.
    for (const question of this.questions) {
      // In the column of an author's page, a question that its own moment answers counts as jumped over.
      const isAhead = this.fillsScreen && isReached(askedAt(question), stop);
      if (isAhead || !isReached(stop, answeredAt(question))) this.#answers.delete(question);
      else if (!this.#answers.has(question)) this.#answers.set(question, null);
    }

    // `number` counts from 1 and `stopAt` from 0.
    const isNextStop = number === this.stopAt(view) + 2;
    const hasOwnRun = this.isFollowed(view) && !this.waitsAtTask;
    if (hasOwnRun && isNextStop && !this.fillsScreen && !prefersReducedMotion())
      this.#connection.playTo(stop.at, stop.step || undefined, FAST);
    else if (hasOwnRun) await this.#jumpTo(stop);
    else await this.openRun(this.script, stop);
    await this.#closeTask();
  }

  /**
   * Notes that the user has done something to the cluster. Before the end of the story, the run then no longer follows
   * it.
   */
  acted(): void {
    const { view } = this.#connection;
    if (!view) return;
    this.#settleAnswer(view);
    if (!isReached(view.frame.moment, this.end) && !this.isTask(view)) this.leave();
  }

  /** Closes the verdict. If the run has yet to reveal the answer, the question is asked again on the reader's return. */
  #settleAnswer(view: View): void {
    if (this.#unread && !this.verdict(view)) this.#withdrawAnswer(this.#unread);
    this.#closeVerdict();
  }

  #withdrawAnswer(question: Question): void {
    this.#answers.delete(question);
    this.#unread = null;
  }

  /** Notes that the run no longer follows the story, which waits at the stop that is told, or at its task. */
  leave(): void {
    const { view } = this.#connection;
    if (view) this.#settleAnswer(view);
    if (view && this.isTask(view)) this.task?.leave();
    else this.#divergedAt ??= (view && this.stops[this.shownStop(view)]) ?? null;
    this.changed();
  }

  /** Lets the reader play on from this stop, without the story's later actions. The story waits here. */
  async tryIt(): Promise<void> {
    const connection = this.#connection;
    await this.arrive();
    const savedRun = await connection.savedRun();
    const moment = connection.view?.frame.moment;
    if (moment && countActionsAfter(savedRun, moment.step) > 0)
      await connection.openStory(this, withoutLaterActions(savedRun), moment);
    // The column of an author's page has no room for the way back.
    if (connection.isInLaboratory || this.fillsScreen) connection.leaveStory();
    connection.endNarration();
  }

  /** Goes back to where the user has left the story: a stop of its own run, or their attempt at its task. */
  async resume(): Promise<void> {
    const left = this.task?.left;
    await this.openRun(left?.script ?? this.script, left ?? this.#divergedAt ?? this.end);
  }

  get waitsAtTask(): boolean {
    return Boolean(this.task?.left);
  }

  /** Returns the name of the button that calls `resume`. */
  resumeLabel(view: View): string {
    return this.waitsAtTask ? "Back to the task" : `Back to stop ${this.shownStop(view) + 1}`;
  }

  // ── Leaving and returning ──────────────────────────────────────────────────────────────────────────────────────

  get beginning(): RunPosition {
    return this.stops[0] ?? this.end;
  }

  /** Returns true if the story is as it opens for a new reader. */
  isUntouched(view: View): boolean {
    return this.#answers.size === 0 && !this.task?.hints && isReached(this.beginning, view.frame.moment);
  }

  get reading(): ReaderProgress {
    return {
      answers: [...this.#answers].map(([question, choice]) => [this.questions.indexOf(question), choice]),
      unread: this.#unread && this.questions.indexOf(this.#unread),
      hints: this.task?.hints ?? 0,
      isAtTask: this.task?.isEntered ?? false,
    };
  }

  /** Returns the moment of the story's own run at which the reader would go on: a stop, question, verdict or task. */
  lastStop(view: View): RunPosition {
    const verdict = this.verdict(view);
    if (verdict) return answeredAt(verdict.question);
    const moment = (this.isTask(view) ? this.goal : this.#divergedAt) ?? view.frame.moment;
    let last = this.beginning;
    for (const place of [...this.stops, ...this.questions, this.goal ?? this.end])
      if (isReached(moment, place) && isReached(place, last)) last = place;
    return { at: last.at, step: last.step };
  }

  suspend(): SuspendedStory {
    const { name, shownRule, isSecondRun } = this.context.listed ?? {};
    return { ...this.reading, ...this.task?.suspend(), divergedAt: this.#divergedAt, name, shownRule, isSecondRun };
  }

  /** Replaces what the reader has done by `saved`, for a run that is at `moment`. */
  restore(saved: Partial<SuspendedStory>, moment: RunPosition): void {
    this.#unread = this.questions[saved.unread ?? -1] ?? null;
    this.#divergedAt = saved.divergedAt ?? null;
    if (this.task) {
      this.task.hints = saved.hints ?? 0;
      this.task.isEntered = saved.isAtTask ?? (!this.#unread && isReached(moment, this.end));
      this.task.restore(saved);
    }
    this.picked = null;
    this.#answers.clear();
    this.#read.clear();

    const choices = new Map(saved.answers);
    const reached = this.#divergedAt ?? moment;
    for (const [i, question] of this.questions.entries()) {
      // A question whose answer has played out counts as skipped. It would otherwise be asked below that answer.
      const isRevealed = isReached(reached, answeredAt(question)) && !isReached(askedAt(question), reached);
      if (!choices.has(i) && !isRevealed) continue;
      this.#answers.set(question, choices.get(i) ?? null);
      if (question !== this.#unread) this.#read.add(question);
    }
    this.changed();
  }

  /** Goes back to the beginning, and forgets all answers. */
  async startOver(): Promise<void> {
    await this.openRun(this.script, this.beginning);
    this.restore({ isAtTask: false }, this.beginning);
    // The layout around the card depends on whether a question is open.
    await this.#connection.refresh();
  }

  /**
   * Opens the run `savedRun` (the story's own, or one of its task) at the moment `from`. The run then counts as following
   * the story again.
   */
  async openRun(savedRun: string, from: RunPosition): Promise<void> {
    this.#divergedAt = null;
    this.#transition = null;
    this.branch = 0;
    await this.#connection.openStory(this, savedRun, from);
    if (this.task) this.task.left = null;
    this.changed();
  }

  /** Goes on from the last stop on the screen to the task. */
  async beginTask(): Promise<void> {
    await this.arrive();
    if (this.task) this.task.isEntered = true;
    await this.#connection.refresh();
  }

  /** Checks the task if it is in front. The column has no button that leads to it, so this also enters it. */
  async checkTask(): Promise<void> {
    const { view } = this.#connection;
    if (!this.task || !view || !this.isTask(view)) return;
    if (!this.#unread) this.task.isEntered = true;
    await this.task.check();
  }
}
