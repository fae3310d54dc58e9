// The lessons as a table of contents: which story comes where, which one is next, and how one is opened.

import type { Story } from "@splitbrain/shared/internal/engine.js";
import { STORY } from "@splitbrain/shared/link.js";
import { programsIn, savedMoment } from "@splitbrain/shared/saved-run.js";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { chosenRun, withRun } from "../../engine/rule-stories.js";
import type { SavedSession } from "../../engine/session-run.js";
import {
  type CatalogueStory,
  type Chapter,
  type ListedStory,
  type Listing,
  listing,
  OWN_STORY,
} from "../../engine/stories.js";
import { demonstrationOf } from "../../model/demonstrations.js";
import { operationNamed } from "../../model/emphasis.js";
import { isLaboratory, type Progress, saveProgress } from "../../ui/progress.js";
import { bookmarkOf } from "./bookmarks.js";
import type { Entry } from "./entries.js";
import { checkShared } from "./homework.js";
import { OpenStory } from "./open-story.js";
import { attempt, jobProgramsOf, programOf, run as runStory, runWithProgress, withProgress } from "./program.js";
import { watch } from "./quiz.js";
import { logWarnings, warningsIn, warningText } from "./warnings.js";

/** The place of a story among the lessons. */
export interface Lesson {
  readonly story: CatalogueStory;
  readonly chapter: Chapter;
  /** Its number among the chapter's lessons, or among its challenges, from 1. */
  readonly number: number;
  /** How many of those the chapter has. */
  readonly of: number;
}

const experiment = (name: string, title: string, about: string, more?: Partial<Entry>): Entry => ({
  kind: "Lesson",
  name: `experiment/${name}`,
  address: `#experiment/${name}`,
  title,
  label: "Experiment",
  about,
  minutes: 2,
  text: "vary curve",
  ...more,
});

/**
 * An experiment is a page of its own, not a story. It stands after the lesson whose question it measures, which is its
 * key here.
 */
export const EXPERIMENTS: Readonly<Record<string, Entry>> = {
  "raft/split-vote": experiment(
    "election-timeouts",
    "How random must election timeouts be?",
    "Run the Raft paper's experiment: a thousand elections for each range of timeouts.",
    { label: "Experiment, §9.3", minutes: 4, text: "Raft Figure 16" },
  ),
  "kv/more-servers": experiment(
    "servers",
    "How much slower are more servers?",
    "Measure the throughput of one to nine servers.",
  ),
  "kv/reads-across-regions": experiment(
    "reads",
    "Which read mode is fastest across regions?",
    "Measure four read modes, near the leader and far from it.",
  ),
  "mapreduce/backup": experiment(
    "sort",
    "What slows a sort more: a straggler or a crash?",
    "Run the MapReduce paper's experiment: a sort as it is, without backup tasks, and with killed workers.",
    { label: "Experiment, §5.3", minutes: 4, text: "MapReduce Figure 3 TeraSort rates" },
  ),
  "mapreduce/locality": experiment(
    "locality",
    "How much does locality save?",
    "Time a job with and without locality, on faster and slower networks.",
  ),
};

/** The lessons of all chapters in order. */
export function lessons({ course, stories }: Pick<Listing, "course" | "stories">): Lesson[] {
  const named = new Map(stories.map((story) => [story.name, story]));
  return course.flatMap((chapter) => {
    const all = chapter.lessons.flatMap((name) => named.get(name) ?? []);
    return all.map((story) => {
      const alike = all
        .filter((other) => isChallenge(other) === isChallenge(story))
        .flatMap((other) => [other, EXPERIMENTS[other.name] ?? []].flat());
      return { story, chapter, number: alike.indexOf(story) + 1, of: alike.length };
    });
  });
}

export const addressOf = ({ name }: Pick<ListedStory, "name">): string => STORY + name;

/** Returns true if a story is a challenge: it has a task and no questions. */
export const isChallenge = ({ questions, goal }: Pick<CatalogueStory, "questions" | "goal">): boolean =>
  questions === 0 && goal !== "";

/**
 * Returns the lesson that Continue opens: the half-done one that was read most recently, else the one that was opened
 * last, else the first one. It skips finished lessons, and returns null if all are finished.
 */
export function lessonToContinue(all: readonly Lesson[], { done, bookmarks, last }: Progress): Lesson | null {
  const unfinished = all.filter(({ story }) => !done.has(story.name));
  const visited = [last, ...bookmarks.keys()].flatMap((name) => unfinished.filter(({ story }) => story.name === name));
  return visited.at(-1) ?? unfinished[0] ?? null;
}

/**
 * Opens a story as a run: as `session` had it before a reload, else at its bookmark, else at its beginning. If the story
 * is a lesson, saves it as the last one opened. A stranger's code in it runs only after the user agrees;
 * `listed.program` is set for code that needs no such question.
 */
export async function openStory(
  connection: Connection,
  listed: ListedStory,
  session?: Pick<SavedSession, "run" | "reading">,
  reportWarnings: typeof logWarnings = logWarnings,
): Promise<void> {
  // An embedded story and a demonstration have no place in the course, which saves them the download.
  const isInCourse = isLaboratory() && !demonstrationOf(listed.name);
  const [{ program, jobPrograms }, list] = await Promise.all([
    withProgress(connection, "Reading the story", () => programsOf(listed)),
    isInCourse ? listing() : null,
  ]);
  // `program` is the JavaScript protocol that the story's nodes run, if any. Code that comes with the page (`isOurs`,
  // or in a listed story) is trusted.
  const untrusted = listed.program || program?.isOurs ? [] : program ? [{ code: program.code }] : jobPrograms;
  const isOurs = untrusted.length > 0 && (await listing()).stories.some(({ text }) => text === listed.text);
  // A shared run can have programs that its task has not.
  const ofSharedRun = listed.sharedRun && !listed.program ? programsIn(listed.sharedRun) : [];
  const unconfirmed = [...(isOurs ? [] : untrusted), ...ofSharedRun.filter(({ code }) => code !== program?.code)];
  if (unconfirmed.length > 0) {
    const byCode = new Map(unconfirmed.map((one) => [one.code, one]));
    // Shows the code in the consent dialog. If the user agrees, `open` calls this function again with the code marked
    // as allowed.
    connection.askConsent({
      json: JSON.stringify({
        config: { protocol: program && { nodes: program.nodes, script: { code: program.code } } },
      }),
      programs: [...byCode.values()].map((one) => ({ ...one, times: [] })),
      open: () => openStory(connection, { ...listed, program: {} }, session),
    });
    return;
  }
  if (jobPrograms.length > 0) await connection.prepareFor(jobPrograms);
  // An author's page reports a story that fails as an error, because its readers cannot correct it.
  const isForAuthor = connection.isInLaboratory && listed.name === OWN_STORY && !listed.sharedRun && !listed.askedAt;
  const running = runWithProgress(connection, listed, isForAuthor ? attempt : runStory);
  const bothRuns = await withWarnings(running, reportWarnings);
  const chosen = chosenRun(bothRuns, listed);
  // Questions would stand between the reader and what they have come to see.
  const story = chosen.failure || listed.sharedRun ? { ...chosen, questions: [] } : chosen;
  const all = list ? lessons(list) : [];
  const lessonIndex = all.findIndex((lesson) => lesson.story.name === listed.name);
  const isInCatalogue = list?.stories.some(({ name }) => name === listed.name);
  const open = new OpenStory(connection, story, {
    listed,
    isInCatalogue,
    hasProtocol: program !== null,
    rule: bothRuns.again?.rule,
    lesson: all[lessonIndex] ?? null,
    next: (lessonIndex >= 0 && all[lessonIndex + 1]) || null,
  });
  // From now on, the open story is notified of the user's actions, so that it notices when the run no longer follows
  // it.
  watch(connection);
  if (lessonIndex >= 0) saveProgress({ last: listed.name });
  const { sharedRun } = listed;
  const shared =
    sharedRun &&
    (await withProgress(connection, "Checking the solution", (onProgress) =>
      checkShared(listed, sharedRun, onProgress),
    ));
  if (shared) open.task?.receive(shared);
  if (session) await reopenRun(connection, open, session);
  else if (shared) {
    // A run that was given up may never reach the moment at which it says that it was saved.
    const moment = shared.givenUp ? open.end : (savedMoment(shared.run) ?? shared);
    await connection.openStory(open, shared.run, moment);
  } else {
    const bookmark = isInCatalogue ? await bookmarkOf(listed.name, open) : undefined;
    if (bookmark) open.restore(bookmark, bookmark);
    await connection.openStory(open, story.script, bookmark ?? (open.failure ? open.end : open.beginning));
  }
  if (connection.view?.config.workers) await followKeyOf(open, connection);
  // `corrected` is a sentence that says which line of a stored story runs differently after a bug fix. Only a user's own
  // story shows it, and not in the preview of Share.
  if (story.corrected && list && connection.isInLaboratory && !isInCatalogue && !listed.shownRule)
    connection.showNotice(story.corrected);
  // In an author's page a notice would reach every reader, so there only the console has the warnings.
  const [first, ...more] = bothRuns.warnings ?? [];
  if (!first || !isLaboratory()) return;
  connection.appendToNotice(warningText(first).replaceAll(/`(.*?)`/g, "“$1”"));
  if (more.length > 0) connection.appendToNotice(`There are ${more.length + 1} warnings: the story editor lists them.`);
}

/** Returns the protocol of a story, or else its own MapReduce programs. */
async function programsOf(listed: ListedStory) {
  const program = await programOf(listed);
  const jobPrograms = program ? [] : ((await jobProgramsOf(listed)) ?? []);
  return { program, jobPrograms };
}

/** Waits for the run of a story, and reports its warnings even if it fails. */
async function withWarnings(running: Promise<Story>, report: typeof logWarnings): Promise<Story> {
  try {
    const story = await running;
    report(story.warnings ?? []);
    return story;
  } catch (error) {
    report(warningsIn(error));
    throw error;
  }
}

/** Opens the other run of the open story, which must have two. A notice shows any error. */
export async function openOtherRun(connection: Connection): Promise<void> {
  const listed = connection.story?.context.listed;
  if (listed) await openStory(connection, withRun(listed, !listed.isSecondRun)).catch(connection.showError);
}

/** Gives a story the run and the answers that it had before a reload. */
async function reopenRun(
  connection: Connection,
  story: OpenStory,
  { run, reading }: Pick<SavedSession, "run" | "reading">,
): Promise<void> {
  story.restore(reading ?? {}, run);
  if (story.task?.left || (story.fillsScreen && reading?.divergedAt)) {
    await connection.restore(run);
    return connection.setWaitingStory(story);
  }
  // The reader may have gone back from a verdict, which is shown only once the run has reached it.
  const end = run.branches?.find(({ current }) => current)?.end ?? run;
  await connection.openStory(story, run.script, end);
  await connection.seek(run.at, run.step);
}

/** Follows the key in the story's line `follow`. What the previous story had followed or opened is dropped. */
async function followKeyOf({ shows }: OpenStory, connection: Connection): Promise<void> {
  const state = (await tracked(import("../mapreduce/state.js"))).jobStateOf(connection);
  state.open(null);
  const isOperation = connection.view && operationNamed(connection.view.frame, shows.follow);
  state.follow(isOperation ? null : (shows.follow ?? null));
}
