// The task at the end of a story: whose run is on the screen, and the verdict on it.

import type { Goal, TaskVerdict } from "@splitbrain/shared/internal/extras.js";
import { savedMoment } from "@splitbrain/shared/saved-run.js";
import { sleep } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import type { PlaybackTiming } from "../../engine/player.js";
import { Allowed, kindOf } from "../../model/allowed-actions.js";
import type { LeftRun, Solution, SuspendedTask } from "../../model/bookmark.js";
import { isReached } from "../../model/narration.js";
import type { View } from "../../model/view.js";
import { finish } from "../../ui/progress.js";
import { checkShared, type SharedSolution } from "./homework.js";
import type { OpenStory } from "./open-story.js";
import { checkTask, withProgress } from "./program.js";

/** Playback that is fast from the beginning. */
export const FAST: PlaybackTiming = { headStartMs: 12_000 };

/** The pause between two verdicts while the run plays, in milliseconds. */
const CHECK_EVERY_MS = 200;

const NOT_YET = "The task begins later in this run. Go to its beginning first.";

/** A run of the task with its verdict. It is replaced as a whole, so that no verdict outlives its run. */
export type Attempt =
  /** The reader's run, which is open or has failed. `judged` is null until it is checked. */
  | { readonly is: "tried"; readonly judged: TaskVerdict | null }
  /** The reader's run has solved the task. That stays so, wherever they go in time. */
  | { readonly is: "solved"; readonly solution: Solution }
  /** The reader watches the author's solution. */
  | { readonly is: "shown" }
  /** Someone has handed in the run. */
  | { readonly is: "shared"; readonly shared: SharedSolution };

const newAttempt = (): Attempt => ({ is: "tried", judged: null });

export class Task {
  attempt = newAttempt();
  /** The number of hints that are shown. */
  hints = 0;
  /** Whether the reader has come to the task. It then stays in front, also at an earlier moment of the run. */
  isEntered = false;
  /** The run as the reader left it for free play; null unless the task waits for their return. */
  left: LeftRun | null = null;

  /** Each verdict redraws the card, which asks for a check again. So a view is checked only once. */
  #checkedView: View | null = null;
  #isChecking = false;

  constructor(
    private readonly connection: Connection,
    private readonly story: OpenStory,
    readonly goal: Goal,
  ) {}

  /** The latest verdict on the reader's run, unless that has solved the task. */
  get judged(): TaskVerdict | null {
    return this.attempt.is === "tried" ? this.attempt.judged : null;
  }

  get solution(): Solution | null {
    return this.attempt.is === "solved" ? this.attempt.solution : null;
  }

  get shared(): SharedSolution | null {
    return this.attempt.is === "shared" ? this.attempt.shared : null;
  }

  /** Whether the reader is still at work: their run has neither solved the task nor failed it. */
  get isOpen(): boolean {
    return this.attempt.is === "tried" && this.judged?.state !== "failed";
  }

  /** Whether the task asks the user to send operations. */
  get usesConsole(): boolean {
    return this.goal.allowance.some(({ what, most }) => most !== 0 && kindOf(what).at === "kv");
  }

  /** Returns true if the moment shown is earlier than the task's start. */
  isAhead({ frame }: View): boolean {
    return !isReached(frame.moment, this.goal);
  }

  /** Returns true if the moment shown is later than the task's start, in time or in steps. */
  hasBegun({ frame: { moment } }: View): boolean {
    return moment.step > this.goal.step || moment.at > this.goal.at;
  }

  /** Returns the actions that the task allows; null once it is decided, so that everything is allowed. */
  allowed(view: View): Allowed | null {
    if (!this.isOpen) return null;
    return new Allowed(this.goal.allowance, this.judged?.done ?? [], this.isAhead(view) ? NOT_YET : null);
  }

  // ── What the reader does ───────────────────────────────────────────────────────────────────────────────────────

  hint(): void {
    this.hints++;
    this.story.changed();
  }

  /** Goes back to where the task begins. What was done since is dropped. */
  async again(): Promise<void> {
    this.attempt = newAttempt();
    this.isEntered = true;
    await this.story.openRun(this.story.script, this.goal);
  }

  /** Plays the author's solution. A story with questions then counts as finished. */
  async showSolution(): Promise<void> {
    if (!this.goal.solution) return;
    this.attempt = { is: "shown" };
    // A story without questions (a challenge) counts as finished only when the user solves it.
    const { context, questions } = this.story;
    if (context.listed && questions.length > 0) finish(context.listed.name, null);
    await this.watch(this.goal.solution);
  }

  /** Plays a saved run from the beginning of the task to the moment at which it was saved. */
  async watch(savedRun: string): Promise<void> {
    const playback = this.connection.deferPlayback();
    await this.story.openRun(savedRun, this.goal);
    const end = savedMoment(savedRun);
    if (end) playback.playTo(end.at, end.step);
  }

  /** Shows the verdict on a shared run. The caller opens that run. */
  receive(shared: SharedSolution): void {
    this.attempt = { is: "shared", shared };
  }

  /** Checks the shared run once more, against the draft that is stored now. */
  async checkSharedAgain(): Promise<void> {
    const { attempt, connection, story } = this;
    const { listed } = story.context;
    if (attempt.is !== "shared" || !listed) return;
    const shared = await withProgress(connection, "Checking the solution", (onProgress) =>
      checkShared(listed, attempt.shared.run, onProgress),
    );
    if (this.attempt === attempt) this.receive(shared);
    story.changed();
  }

  // ── Leaving and returning ──────────────────────────────────────────────────────────────────────────────────────

  /** Keeps the run as it is, because free play goes on from it. */
  leave(): void {
    const run = this.connection.suspend();
    this.left = run && { script: run.script, at: run.at, step: run.step };
  }

  suspend(): SuspendedTask {
    return {
      showsSolution: this.attempt.is === "shown",
      sharedRun: this.shared?.run,
      solution: this.solution ?? undefined,
      leftTask: this.left ?? undefined,
    };
  }

  /** Takes back what `suspend` has returned. A shared run is checked anew, so that its verdict is not stored. */
  restore({ showsSolution, sharedRun, solution, leftTask }: SuspendedTask): void {
    this.left = leftTask ?? null;
    if (sharedRun !== undefined && sharedRun === this.shared?.run) return;
    if (solution) this.attempt = { is: "solved", solution };
    else this.attempt = showsSolution ? { is: "shown" } : newAttempt();
  }

  // ── The verdict ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Checks the reader's run, and repeats that until the run stands still or has solved the task. */
  async check(): Promise<void> {
    const { connection, story } = this;
    const { listed } = story.context;
    if (!listed || this.#isChecking) return;
    this.#isChecking = true;
    try {
      while (this.attempt.is === "tried") {
        const { attempt } = this;
        const { view } = connection;
        if (!view || connection.story !== story || view === this.#checkedView || !story.isTask(view)) break;
        this.#checkedView = view;
        const savedRun = await connection.savedRun();
        const judged = this.isAhead(view) ? null : await checkTask(listed, savedRun);
        if (attempt !== this.attempt) continue;
        this.#accept(judged, savedRun);
        if (judged?.state === "solved") finish(listed.name, judged.spent);
        if (connection.playing) await sleep(CHECK_EVERY_MS);
      }
    } catch {
      // A notice shows why the run could not be saved or checked. The next change tries again.
    } finally {
      this.#isChecking = false;
    }
  }

  /** Takes the verdict on the run `savedRun`. Pauses if that has just solved the task or failed it. */
  #accept(judged: TaskVerdict | null, savedRun: string): void {
    const before = this.judged;
    const isSolved = judged?.state === "solved";
    this.attempt = isSolved
      ? { is: "solved", solution: { script: savedRun, spent: judged.spent } }
      : { is: "tried", judged };
    // The reader may have left for free play during the check.
    if (this.connection.story !== this.story) return;

    const hasNewState = (judged?.state ?? "open") !== (before?.state ?? "open");
    if (hasNewState && !this.isOpen) this.connection.pause();
    this.#setPace(judged?.due ?? null, before?.due ?? null);
    // A refresh updates the remaining actions in the inspector, and reports a solved task to an embedding page.
    if (hasNewState || (judged?.spent ?? 0) !== (before?.spent ?? 0)) void this.connection.refresh();
    this.story.changed();
  }

  /** Plays quickly to the time `due`, at which waiting solves the task. Returns to the usual speed once there is none. */
  #setPace(due: number | null, dueBefore: number | null): void {
    const { connection } = this;
    if (due !== null && connection.playsOn) connection.playTo(due, undefined, FAST);
    else if (due === null && dueBefore !== null && connection.playing) {
      connection.pause();
      connection.play();
    }
  }
}
