// The list of stories and the chapters of lessons that are made of them. It is fetched when it is first needed.

import { once } from "../model/once.js";
import { download } from "./download.js";

/** The name of every story that a user has written. No story of the page has it. */
export const OWN_STORY = "own/story";

/** The key of the draft in the story editor. */
export const OWN_STORY_DRAFT = "splitbrain-story";

/** A story that can be opened. Only the engine reads its text. */
export interface ListedStory {
  /** The name of its file, such as `raft/election`. */
  readonly name: string;
  readonly text: string;
  /** In the course: the rule that is off in this story, if “Show me” has the same run with it. */
  readonly missingRule?: string;
  /** The rule whose “Show me” this is. */
  readonly shownRule?: string;
  /** Whether the run after `again with` is played. */
  readonly isSecondRun?: boolean;
  /** A saved run that someone has shared as the solution of its task. It opens in place of the story's own. */
  readonly sharedRun?: string;
  /** The address of the question that a generated story answers. */
  readonly askedAt?: string;
  /**
   * If this is set, the story's protocol runs without a question. `code` is a program from outside, and `nodes` run it.
   */
  readonly program?: { readonly code?: string; readonly nodes?: number };
}

/** One of our stories, with the parts of its outline that the catalogue shows. */
export interface CatalogueStory extends ListedStory {
  readonly title: string;
  /** The section of the paper that it is about. */
  readonly paper: string;
  readonly firstParagraph: string;
  readonly questions: number;
  /** The task at its end; empty if it has none. With a task and no question, it is a challenge. */
  readonly goal: string;
  /** About how long it takes. */
  readonly minutes: number;
}

/** Returns a user's own story in the form that can be opened. */
export const listedAs = (text: string): ListedStory => ({ name: OWN_STORY, text });

export interface Chapter {
  /** The system that it is about, such as `Raft`. */
  readonly system: string;
  readonly title: string;
  readonly about: string;
  /** The names of its stories, in order. */
  readonly lessons: readonly string[];
}

/** A page of www/learn. */
export interface Tutorial {
  readonly address: string;
  readonly title: string;
  readonly about: string;
}

export interface Listing {
  readonly course: readonly Chapter[];
  /** All stories, also those that are in no chapter. */
  readonly stories: readonly CatalogueStory[];
  readonly tutorials: readonly Tutorial[];
  /** A story to begin with, for a bug report of one's own. */
  readonly template: string;
}

/**
 * Returns the chapters and all stories. If they cannot be fetched, the error's message is shown to the user, and the
 * next call tries again.
 */
export const listing = once(async () => {
  const response = await download("stories", "the stories");
  return (await response.json()) as Listing;
});
