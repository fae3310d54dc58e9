// Where a reader is in a story, in the form that the browser stores. A question is named by its index in the story.

import type { Question } from "@splitbrain/shared/internal/engine.js";
import { isReached, isSamePosition, type RunPosition, type Stop, stopAt } from "./narration.js";

/** What the reader has answered and seen. */
export interface ReaderProgress {
  /** Each answered question with the index of the reader's choice, or with null if it was skipped. */
  readonly answers: readonly (readonly [question: number, choice: number | null])[];
  /** The question whose verdict the reader has yet to read. */
  readonly unread: number | null;
  /** The number of hints that are shown. */
  readonly hints: number;
  /** Whether the reader has gone on from the last stop to the task. Without it, to reach that stop is enough. */
  readonly isAtTask?: boolean;
}

type StopPlace = readonly [at: number, step: number, ...paragraphs: number[]];
type QuestionPlace = readonly [
  at: number,
  step: number,
  answeredAt: number,
  answeredStep: number,
  rightChoice: number,
  text: number,
];

/** The places at which a reader can be in one version of a story. Each text is given by its checksum. */
export interface Places {
  readonly stops: readonly StopPlace[];
  readonly questions: readonly QuestionPlace[];
  readonly end: readonly [at: number, step: number];
}

/** The place at which an unfinished story opens again, in the story's own run. */
export interface Bookmark extends ReaderProgress, RunPosition {
  /** The story as it was then. With this, the bookmark finds its place however the story has changed. */
  readonly places: Places;
}

/** Releases up to 1.5 stored a checksum of the story in place of `places`. */
export type StoredBookmark = Bookmark | (ReaderProgress & RunPosition & { readonly checksum: number });

/** The reader's run that has solved a task, with the number of actions that count. */
export interface Solution {
  readonly script: string;
  readonly spent: number;
}

/** The run of a task, and the moment at which the reader has left it for free play. */
export interface LeftRun extends RunPosition {
  readonly script: string;
}

/** What a reload keeps of a task. */
export interface SuspendedTask {
  /** Whether the reader watches the author's solution. */
  readonly showsSolution?: boolean;
  /** The run that someone has shared as a solution, while it is shown. */
  readonly sharedRun?: string;
  readonly solution?: Solution;
  readonly leftTask?: LeftRun;
}

/** What a reload keeps beside the run, which may differ from the story's own. */
export interface SuspendedStory extends ReaderProgress, SuspendedTask {
  /** The story's name. Releases up to 1.5 stored none. */
  readonly name?: string;
  /** The stop at which the reader changed the run. */
  readonly divergedAt: RunPosition | null;
  /** The rule, if the story was opened by its “Show me”. */
  readonly shownRule?: string;
  readonly isSecondRun?: boolean;
}

export function checksumOf(text: string): number {
  let sum = 0;
  for (const letter of text) sum = (sum * 31 + letter.charCodeAt(0)) >>> 0;
  return sum;
}

export function placesOf(story: { stops: readonly Stop[]; questions: readonly Question[]; end: RunPosition }): Places {
  return {
    stops: story.stops.map(({ at, step, paragraphs }) => [at, step, ...paragraphs.map(checksumOf)]),
    questions: story.questions.map(({ at, step, answeredAt, answeredStep, choices, text }) => {
      const rightChoice = choices.findIndex(({ right }) => right);
      return [at, step, answeredAt, answeredStep, rightChoice, checksumOf(text)];
    }),
    end: [story.end.at, story.end.step],
  };
}

/** Moves a bookmark to the version of its story that has the places `now`. */
export function movedBookmark(bookmark: Bookmark, now: Places): Bookmark {
  const questions = matchQuestions(bookmark.places.questions, now.questions);
  const answers = bookmark.answers.flatMap(([question, choice]): ReaderProgress["answers"] => {
    const moved = questions[question];
    return moved === undefined ? [] : [[moved, choice]];
  });

  const unread = questions[bookmark.unread ?? -1] ?? null;
  const verdict = now.questions[unread ?? -1];
  const position = verdict ? { at: verdict[2], step: verdict[3] } : movedPosition(bookmark, now, questions);
  return { ...bookmark, ...position, answers, unread, places: now };
}

const positionOf = ([at = 0, step = 0]: readonly number[]): RunPosition => ({ at, step });

/** Returns today's moment for a bookmark at the task, at a stop, at a question between two stops, or at the end. */
function movedPosition(bookmark: Bookmark, now: Places, questions: readonly (number | undefined)[]): RunPosition {
  const { places, isAtTask = true } = bookmark;
  const isHere = (place: readonly number[]) => isSamePosition(positionOf(place), bookmark);
  const isAtStop = places.stops.some(isHere);
  if (isReached(bookmark, positionOf(places.end)) && (isAtTask || !isAtStop)) return positionOf(now.end);

  const question = now.questions[questions[places.questions.findIndex(isHere)] ?? -1];
  if (question && !isAtStop) return positionOf(question);

  const stop = stopAt(places.stops.map(positionOf), bookmark);
  return positionOf(now.stops[matchStop(stop, places.stops, now.stops)] ?? now.end);
}

/** Returns today's index of a stop. It is found by a paragraph, else by its moment, else by the stops around it. */
function matchStop(index: number, then: readonly StopPlace[], now: readonly StopPlace[]): number {
  const found = then.map((stop) => findStop(stop, then, now));
  const before = found.findLastIndex((match, other) => match !== undefined && other <= index);
  const counted = (found[before] ?? -1) + (index - before);
  if (before === index) return counted;

  const after = found.slice(index).find((match) => match !== undefined);
  return Math.min(counted, after ?? now.length - 1);
}

function findStop(stop: StopPlace, then: readonly StopPlace[], now: readonly StopPlace[]): number | undefined {
  const paragraphs = stop.slice(2);
  const sharesText = (other: StopPlace) => other.slice(2).some((paragraph) => paragraphs.includes(paragraph));
  // A text can stand at several stops, as the last one does at the end of the run.
  const alike = now.filter(sharesText);
  const byText = alike[then.filter(sharesText).indexOf(stop)] ?? alike.at(-1);

  const match = byText ?? now.find((other) => isSamePosition(positionOf(other), positionOf(stop)));
  return match && now.indexOf(match);
}

/** Returns today's index of each question; undefined if it is gone, or a stored choice would now mean something else. */
function matchQuestions(then: readonly QuestionPlace[], now: readonly QuestionPlace[]): (number | undefined)[] {
  return then.map(([, , , , rightChoice, text], index) => {
    const hasText = (question?: QuestionPlace) => question?.[5] === text;
    const isInPlace = hasText(now[index]) || (!now.some(hasText) && now.length === then.length);
    const match = isInPlace ? index : now.findIndex(hasText);
    return now[match]?.[4] === rightChoice ? match : undefined;
  });
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isAnswer = (value: unknown): boolean => Array.isArray(value) && isCount(value[0]) && isCount(value[1] ?? 0);
const isPlace = (value: unknown): boolean => Array.isArray(value) && value.every(isCount);

function isPlaces(value: unknown): boolean {
  const { stops, questions, end } = Object(value) as Record<keyof Places, unknown>;
  return [stops, questions].every((list) => Array.isArray(list) && list.every(isPlace)) && isPlace(end);
}

export function isBookmark(value: unknown): value is StoredBookmark {
  const { answers, unread, hints, at, step, places, checksum } = Object(value) as Record<string, unknown>;
  const hasVersion = places === undefined ? isCount(checksum) : isPlaces(places);
  return (
    hasVersion && [unread ?? 0, hints, at, step].every(isCount) && Array.isArray(answers) && answers.every(isAnswer)
  );
}
