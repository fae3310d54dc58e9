// The story that the visitor writes. There is one, and this browser keeps it.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import type { EngineError, ScriptProblem, StoryFailure, StoryOutline } from "@splitbrain/shared/internal/engine.js";
import { type Connection, Handled } from "../../engine/connection.js";
import { extras, splitbrain } from "../../engine/extras.js";
import { allowProgramsIn } from "../../engine/interpreters.js";
import { listedAs, listing, OWN_STORY_DRAFT } from "../../engine/stories.js";
import type { StoryPicture } from "../../model/emphasis.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { draftAt } from "../../ui/drafts/store.js";
import { openStory } from "./contents.js";
import type { Warning } from "./warnings.js";

const TITLE = "My story";

class OwnStory {
  /** An error in the text, at its line if it has one. */
  problem: ScriptProblem | null = null;
  /** Those of the last run. They stay while the author corrects one after the other. */
  warnings: readonly Warning[] = [];
  /** The text that the editor ran last. */
  lastRun: string | null = null;
  busy = false;
  changed: () => void = () => {};
  #outline: StoryOutline | null = null;
  /** The text whose outline was asked for last. */
  #outlinedText: string | null = null;

  get draft(): Draft {
    return draftAt(OWN_STORY_DRAFT);
  }

  get text(): string {
    return this.draft.text;
  }

  /** The outline of the text. The engine answers later, so until `changed` is called it is that of an earlier text. */
  get outline(): StoryOutline | null {
    if (this.#outlinedText !== this.text) void this.#readOutline(this.text);
    return this.#outline;
  }

  async #readOutline(text: string): Promise<void> {
    this.#outlinedText = text;
    try {
      this.#outline = await splitbrain.storyOutline(text);
      this.changed();
    } catch {
      // The worker was stopped, or could not be downloaded. The next drawing asks again.
      this.#outlinedText = null;
    }
  }

  edit(text: string): void {
    this.draft.edit(text);
    this.problem = null;
    this.changed();
  }

  /** Takes another version of the story, and clears the error. What the user has written is set aside. */
  replace(text: string): void {
    this.draft.replace(text);
    this.warnings = [];
    this.problem = null;
    this.changed();
  }

  /** Like `replace`, for a text that the page has made or that is in a file. */
  begin(text: string): void {
    this.draft.supplied.add(text);
    this.replace(text);
  }

  /**
   * Pauses the run, and replaces the text with a story that describes the run up to this moment. An error is stored in
   * `problem`.
   */
  async write(connection: Connection, view: StoryPicture = {}): Promise<void> {
    connection.pause();
    await this.working(async () => {
      const programs = connection.programs === "run";
      const savedRun = await connection.savedRun();
      if (programs || connection.view?.config.protocol) await allowProgramsIn(extras, savedRun);
      const text = await extras.writeStory(savedRun, TITLE, programs, view);
      this.begin(text);
    });
  }

  /** Replaces the text with the template for a bug report. An error is stored in `problem`. */
  async beginReport(): Promise<void> {
    await this.working(async () => {
      const { template } = await listing();
      this.begin(template);
    });
  }

  /**
   * Opens the text as a story and runs it. Code in it runs without a question, as it is the user's own. An error goes
   * to `problem`.
   */
  async run(connection: Connection): Promise<void> {
    const keepWarnings = (warnings: readonly Warning[]): void => {
      this.warnings = warnings;
    };
    // `listedAs` wraps the text as an entry of the story list. Setting `program`, even empty, skips the consent dialog.
    this.lastRun = this.text;
    const listed = { ...listedAs(this.text), program: {} };
    await this.working(async () => {
      await openStory(connection, listed, undefined, keepWarnings);
      const failure = connection.story?.failure;
      if (failure) this.markFailure(failure);
    });
  }

  markFailure({ line, reason }: StoryFailure): void {
    this.problem = { line, column: null, message: sentence(reason) };
    this.changed();
  }

  /**
   * Runs `work` with `busy` set, and stores its error in `problem`, unless the user was already notified of it
   * (`Handled`). Does nothing if other work is under way.
   */
  async working(work: () => Promise<void>): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.problem = null;
    this.changed();
    try {
      await work();
    } catch (error) {
      if (!(error instanceof Handled)) this.fail(error);
    } finally {
      this.busy = false;
      this.changed();
    }
  }

  fail(error: unknown): void {
    // WebKit gives every error a `line`, which is one of the page's code.
    const thrown: Partial<EngineError> = error instanceof Error ? error : {};
    const { line, reason = errorText(error) } = thrown.code === "invalid-story" ? thrown : {};
    this.problem = { line: line ?? null, column: null, message: sentence(reason) };
    this.changed();
  }
}

export const ownStory = new OwnStory();
