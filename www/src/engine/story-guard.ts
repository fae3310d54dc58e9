// How an open story restricts the user: where playing stops, and which actions its task allows.

import type { Action, Frame } from "@splitbrain/shared/internal/engine.js";
import type { View } from "../model/view.js";
import type { Notices } from "./notices.js";
import type { Player } from "./player.js";
import type { ViewStore } from "./view-store.js";

interface TaskRules {
  /** Returns the actions that a control's actions stand for within the task. */
  fit(actions: readonly Action[], frame: Frame): Action[];
  /** Returns the reason against some actions, or null. */
  refusal(actions: readonly Action[]): string | null;
}

/** What this layer needs of a story. */
interface StoryRules {
  /** Whether it is only a single question about the user's own run. */
  readonly isQuiz: boolean;
  /** Whether it is being told on the screen, which has no controls of free play. */
  isNarrating(view: View): boolean;
  /** Notes that the run no longer follows the story. */
  leave(): void;
  /** Whether the user has left its task for free play. */
  readonly waitsAtTask: boolean;
  /** The choice that is selected but not yet submitted. */
  readonly picked: number | null;
  /** Returns the question that waits for an answer. */
  asked(view: View): object | null;
  /**
   * Submits the picked choice and plays to the next text. Returns false if none follows or the user has changed the
   * run.
   */
  advance(): boolean;
  /** Returns null unless a task is open. */
  allowed(view: View): TaskRules | null;
}

/** The application names its class of stories here by declaration merging, so that this layer need not import it. */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be merged.
export interface Register {}
export type ActiveStory = Register extends { story: infer Story } ? Story : StoryRules;

export class StoryGuard {
  story: ActiveStory | null = null;
  /** The story that the visitor has left for free play, and can return to. */
  waiting: ActiveStory | null = null;
  /** The last actions as JSON, and the number of the step after them. */
  #lastAction = { json: "", step: 0 };

  constructor(
    private readonly store: ViewStore,
    private readonly notices: Notices,
    private readonly player: Player,
  ) {}

  /** Pauses or plays. A story plays only to its next text or question, and on the screen not beyond its end. */
  toggle(): void {
    const { view } = this.store;
    const story: StoryRules | null = this.story;
    // To play on would give the answer away.
    const hasOpenQuestion = view !== null && !story?.isQuiz && !!story?.asked(view);
    if (this.player.playing) this.player.pause();
    else if (hasOpenQuestion && story?.picked === null)
      this.notices.show("Choose an answer first, or skip the question.");
    else if (!story?.advance() && !this.isNarrating) this.#playFreely();
  }

  get isNarrating(): boolean {
    const { view } = this.store;
    const story: StoryRules | null = this.story;
    return Boolean(view && story?.isNarrating(view));
  }

  #playFreely(): void {
    this.player.play();
    if (!this.player.playing) this.notices.show("The run waits for your next move. Turn off “By hand” to let it play.");
  }

  /** Returns the actions in the form that the story's task, if there is one, knows and counts. */
  fit(actions: readonly Action[]): readonly Action[] {
    const { view } = this.store;
    return (view && this.story?.allowed(view)?.fit(actions)) ?? actions;
  }

  /**
   * Returns true if the story's task, if there is one, allows these actions. Otherwise shows a notice with the reason.
   */
  allows(actions: readonly Action[]): boolean {
    const { view } = this.store;
    const allowed = view && this.story?.allowed(view);
    if (!view || !allowed) return true;
    // In a paused run an action has no visible effect yet. A second click is refused, because it would use up another
    // allowed action. A move by hand shows its effect at once.
    const isAgain =
      !view.frame.byHand &&
      this.#lastAction.json === JSON.stringify(actions) &&
      this.#lastAction.step === view.frame.moment.step;
    const why = isAgain ? "You have just done this. Press Play to see its effect." : allowed.refusal(actions);
    if (why !== null) this.notices.show(why);
    return why === null;
  }

  record(actions: readonly Action[]): void {
    this.#lastAction = { json: JSON.stringify(actions), step: this.store.view?.frame.moment.step ?? 0 };
  }
}
