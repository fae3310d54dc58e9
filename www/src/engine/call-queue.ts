// The base of `Connection`: it makes calls into the engine one after another, and turns each answer into the next view.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import { WINDOW } from "../model/log-window.js";
import type { Busy, Notice, View } from "../model/view.js";
import { joinMarks, joinSteps, MOST } from "./join.js";
import { Engine, EngineLost } from "./watchdog.js";
import type { Answer, Ask } from "./worker/contract.js";

const MAX_STEPS_WHILE_PLAYING = 400;
/** The page looks ahead again when it knows less than this much of the future, in microseconds. */
const MIN_LOOK_AHEAD = 300_000;
/** After this many milliseconds a call that runs user programs can be cancelled. */
export const SLOW_MS = 700;

/** Whether the user programs in a run may run; `null` if it has none. */
export type Consent = "run" | "refuse" | null;

export abstract class Turns {
  view: View | null = null;
  playing = false;
  /** Whether the run slows down by itself where something happens. Else it has a fixed speed. */
  auto = true;
  busy: Busy | null = null;
  notice: Notice | null = null;
  /** The first log index in view, or "latest" for the end of the logs. */
  logsFrom: number | "latest" = "latest";
  /** The number of client operations in the view. They take time to collect, so only a panel that shows them asks for them. */
  operations = 0;
  /** Whether the view has the attempts at tasks; again only a panel that shows them asks for them. */
  attempts = false;
  /** Whether the view has how clients were served over time. */
  service = false;
  /** The visitor's achievements (“feats”, such as a split vote) are announced only if they happened after this step. */
  featsAfter = Number.POSITIVE_INFINITY;

  protected engine = new Engine();
  #queue: Promise<unknown> = Promise.resolve();
  #runsOpened = 0;
  protected waiting = 0;
  /** The run after its last successful change. After a trap a new engine starts from it. The consent to its programs is part of it. */
  protected restorable: { readonly script: string; readonly programs: Consent } | null = null;

  /** `changed` is called whenever the page must be redrawn. */
  constructor(protected readonly changed: () => void) {}

  /** Whether the programs in this run may run. */
  get programs(): Consent {
    return this.restorable?.programs ?? null;
  }

  /** The script of the run after its last change. It also holds what is still to come. */
  get recorded(): string | null {
    return this.restorable?.script ?? null;
  }

  /** Shows a notice to the user, in place of any earlier one. */
  say(text: string, kind: Notice["kind"] = "info"): void {
    this.notice = { kind, text };
    this.changed();
  }

  /** Removes the notice, unless it is an error. An error stays until the user dismisses it. */
  protected dropInfo(): void {
    if (this.notice?.kind !== "error") this.notice = null;
  }

  /** Shows an error as a notice, unless a notice has shown it already. */
  tellError(error: unknown): void {
    if (!(error instanceof Handled)) this.say(sentence(errorText(error)), "error");
  }

  /** Closes the notice that is shown. */
  dismiss(): void {
    this.notice = null;
    this.changed();
  }

  // ── For the connection ────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Runs `work` after all earlier work with the engine is done. `label` names the work in notices. On an error it shows a notice, replaces
   * the engine if it was lost, and rejects with `Handled`.
   */
  protected exclusive<T>(label: string, work: () => Promise<T>): Promise<T> {
    this.waiting++;
    const turn = this.#queue
      .then(() => this.#withProgressBar(label, work))
      .catch(async (error: unknown) => {
        if (error instanceof EngineLost) await this.recover(label, error);
        else this.say(sentence(errorText(error)), "error");
        this.setBusy(null);
        throw new Handled(error);
      });
    // Counts this work as done. Passed for a failure too, it handles the error: a notice has shown it, so callers need not catch it.
    const markDone = () => this.waiting--;
    this.#queue = turn.then(markDone, markDone);
    return turn;
  }

  /**
   * Runs `work`. If it takes longer than `SLOW_MS` while user programs may run, shows a progress bar named `label`, so that the user can
   * cancel.
   */
  async #withProgressBar<T>(label: string, work: () => Promise<T>): Promise<T> {
    let isBarShown = false;
    const timer = setTimeout(() => {
      // `interprets` is true if user programs may run in the engine.
      if (!this.engine.interprets || this.busy !== null) return;
      isBarShown = true;
      // `sentence` adds a capital letter and a full stop. The label needs only the capital letter.
      this.setBusy({ label: sentence(label).slice(0, -1), fraction: 0 });
    }, SLOW_MS);
    try {
      return await work();
    } finally {
      clearTimeout(timer);
      if (isBarShown) this.setBusy(null);
    }
  }

  /** Replaces an engine that crashed, hung or was cancelled during the work named `label`. */
  protected abstract recover(label: string, lost: EngineLost): Promise<void>;

  /** Stops playback. */
  abstract pause(): void;

  /** Shows the progress bar of a long operation; null hides it. */
  protected setBusy(busy: Busy | null): void {
    if (this.busy === busy) return;
    this.busy = busy;
    this.changed();
  }

  /**
   * Builds the request for the data that `view` lacks: its later steps and marks (notable events), the visible part of the logs and, at
   * automatic speed, a look into the future. `whole` asks for the panels' data too, and not only the cluster's state.
   */
  protected ask(whole: boolean, view = this.view): Ask {
    // Without a view, -1 matches no branch. `WINDOW` is the number of log entries in view, and `MOST` that of steps that the page keeps.
    const branch = view?.frame.moment.branch ?? -1;
    return {
      whole,
      logs: { from: this.logsFrom, count: WINDOW },
      steps: { branch, after: view?.steps.at(-1)?.number ?? 0, limit: this.playing ? MAX_STEPS_WHILE_PLAYING : MOST },
      marks: { branch, from: view?.marks.length ?? 0 },
      operations: this.operations,
      attempts: this.attempts,
      service: this.service,
      ahead: this.playing && this.auto && (view?.ahead?.until ?? 0) - (view?.now ?? 0) < MIN_LOOK_AHEAD,
    };
  }

  /** Shows a notice that a replay differs from the recorded steps. Also pauses, unless the user has refused to run the run's programs. */
  #reportMismatch(mismatch: string): void {
    if (this.programs === "refuse") {
      this.say("This is no longer the run that was recorded, for its code was not run.");
      return;
    }
    this.pause();
    this.say(
      `Not the run that was recorded: ${mismatch}. What you see is what this engine makes of it; press Play to run it anyway.`,
      "error",
    );
  }

  /** Shows a newly opened run, and drops the old view. `programs` says whether its user programs may run. */
  protected opened(answer: Answer, programs: Consent): void {
    this.#runsOpened++;
    this.view = null;
    this.dropInfo();
    this.featsAfter = Number.POSITIVE_INFINITY;
    this.keep(answer, programs);
  }

  /** Shows the engine's answer. If the run was changed, stores its script and the consent `programs` in `restorable`. */
  protected keep(answer: Answer, programs: Consent = this.programs): void {
    if (answer.changed) this.restorable = { script: answer.changed.script, programs };
    this.take(answer);
  }

  /**
   * Replaces `view` with one made from the engine's answer, and redraws the page. `now`: the time to show, in microseconds. `before`: the
   * nodes before a single step.
   */
  protected take(answer: Answer, now: number = answer.frame.moment.at, before: View["before"] = null): void {
    const old = this.view;
    const { frame } = answer;
    // An answer has the panels' data only if they were asked for, and `changed` only if the run was opened or changed.
    const panels = answer.panels ?? old;
    const config = answer.changed?.config ?? old?.config;
    // The first answer of a run has everything.
    if (!panels || !config) return;
    const shownTime = Math.max(now, frame.moment.at);
    // An earlier look into the future stays valid while the run is unchanged and the time shown lies within it.
    const ahead = answer.ahead ? { ...answer.ahead, from: frame.moment.at } : (old?.ahead ?? null);
    const isLookAheadValid = !answer.changed && ahead !== null && ahead.from <= shownTime && shownTime <= ahead.until;
    this.view = {
      ...panels,
      opened: this.#runsOpened,
      config,
      frame,
      now: shownTime,
      ahead: isLookAheadValid ? ahead : null,
      steps: answer.steps ? joinSteps(old, answer.steps) : (old?.steps ?? []),
      marks: answer.marks ? joinMarks(old, answer.marks) : (old?.marks ?? []),
      before,
    };
    if (frame.mismatch !== null && old?.frame.mismatch !== frame.mismatch) this.#reportMismatch(frame.mismatch);
    this.changed();
  }
}

/** An error that a notice has shown already. */
export class Handled extends Error {
  constructor(cause: unknown) {
    super(errorText(cause));
  }
}
