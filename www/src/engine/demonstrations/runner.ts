// Drives a demonstration in the page, from one stop to the next. It plays through the page's own player, so Pause, Play
// and the timeline keep working meanwhile.

import type { Action, Micros } from "splitbrain";
import type { Subject } from "../../model/headline.js";
import type { View } from "../../model/view.js";
import { clock } from "../clock.js";
import type { Connection } from "../connection.js";
import { type Leftovers, leftoversOf, remaining, repairs } from "./leftovers.js";
import { CannotStage, isViolated, type Staging } from "./staging.js";
import { isBefore, type Position, positionOf, stopsReached } from "./stops.js";

/** How a system puts its demonstrations on the stage. */
export interface Producer<S extends Staging> {
  /**
   * Gets the run ready, for example by submitting a job. Returns false if that failed; the user has then been told why.
   */
  prepare?(demonstration: S["demonstration"]): Promise<boolean>;
  stage(demonstration: S["demonstration"], view: View, without?: string): S;
}

/** An animation frame counts as at most this much real time, so that a pause does not make the run jump. */
const MAX_FRAME_MS = 200;

export class Runner<S extends Staging> {
  /** The demonstration that is playing, or waiting at a stop. */
  staging: S | null = null;
  /** Why the last demonstration stopped early; empty if it did not. */
  failure = "";
  /**
   * Set if the demonstration has opened a new run, because the last one had a violation. `canGoBack`: the page has kept
   * that one.
   */
  cleanRun: { readonly canGoBack: boolean } | null = null;
  /** The faults of a demonstration that the user has interrupted, as long as one of them remains. */
  leftovers: Leftovers | null = null;
  #isOpening = false;
  #opened = 0;
  /** The branch of the demonstration; null while its own action may be starting one. */
  #branch: number | null = null;
  /** The latest moment that the script has seen. Before it, the run replays what was recorded. */
  #latest: Position = { at: 0, step: 0 };
  /** The number of the stop that the reader has asked for, from 1. */
  #wanted = 0;
  /** Whether the reader has pressed Next again on the way to a stop. */
  #isHurrying = false;
  /** Whether the user has changed the run. A demonstration's actions do not make it the user's own. */
  #isOwnRun = false;
  #lastFrameAt = 0;
  /** Tells the demonstration's own actions from the user's. */
  #isActing = false;

  constructor(
    readonly connection: Connection,
    private readonly producer: Producer<S>,
    private readonly changed: () => void,
  ) {}

  /**
   * Plays a demonstration. The rule `without` is switched off first. An earlier violation would be taken for its
   * result, so it gets a new run then.
   */
  async start(demonstration: S["demonstration"], without?: string): Promise<void> {
    const { connection } = this;
    const { view } = connection;
    if (!view || this.#isOpening) return;
    this.cleanRun = null;
    this.#isOpening = true;
    try {
      // The tools of two systems can be open at once.
      await connection.demonstration?.finish();
      this.#isOwnRun = connection.isOwnRun;
      if (isViolated(view.frame)) {
        const kept = connection.replacedRuns.at(-1);
        await connection.openAside({ ...view.config, without: [] });
        this.cleanRun = { canGoBack: connection.replacedRuns.at(-1) !== kept };
      }
      if (!this.producer.prepare || (await this.producer.prepare(demonstration))) this.#stage(demonstration, without);
    } catch (error) {
      connection.showError(error);
    } finally {
      this.#isOpening = false;
    }
  }

  /** The number of stops that the reader has reached. */
  get reached(): number {
    const { view } = this.connection;
    return view && this.staging ? stopsReached(this.staging.stops, positionOf(view), this.#wanted) : 0;
  }

  get isAboutTimeline(): boolean {
    return this.staging?.demonstration.isAboutTimeline ?? false;
  }

  /** The conclusion, while the reader is at the last stop. */
  get conclusion(): string | null {
    return this.reached === this.staging?.stops.length ? this.staging.conclusion : null;
  }

  /**
   * The headline, which changes only at a stop. It is null where the run's own says more: at a violation, after a single
   * step, and outside the demonstration.
   */
  get subject(): Subject | null {
    const { staging, reached } = this;
    const { view, playing } = this.connection;
    if (!staging || !view || view.before || isViolated(view.frame)) return null;
    const position = positionOf(view);
    const isOutside = isBefore(position, staging.beginning) || isBefore(this.#latest, position);
    if (isOutside && !playing) return null;

    const { title, steps } = staging.demonstration;
    const text = staging.stops[reached - 1]?.sentence ?? title;
    const hint = reached > 0 ? `${title}: ${reached} of ${steps.length}` : "";
    return { name: text, text, hint, section: null };
  }

  /** Plays to the next stop. On the way there, it gets there sooner. */
  next(): void {
    const { connection } = this;
    this.#lastFrameAt = clock.now();
    if (!connection.playing) connection.play();
    else if (connection.playsOn) this.#isHurrying = true;
    else void connection.arrive();
  }

  /** Goes to the stop before the moment that is shown. */
  async back(): Promise<void> {
    const { staging, connection, reached } = this;
    const last = staging?.stops[reached - 1];
    if (!last || !connection.view) return;
    const hasLeftStop = isBefore(last, positionOf(connection.view));
    await this.#goTo(hasLeftStop ? reached : reached - 1);
  }

  /** Plays the same run again, from its beginning to the first stop. */
  async replay(): Promise<void> {
    await this.#goTo(0);
    if (this.reached === 0) this.next();
  }

  async #goTo(stop: number): Promise<void> {
    const { staging, connection } = this;
    if (!staging) return;
    const { at, step } = staging.stops[stop - 1] ?? staging.beginning;
    this.#wanted = stop;
    connection.pause();
    await connection.seek(at, step);
  }

  /** Ends the demonstration, and reopens the run that it replaced. */
  goBack(): Promise<void> {
    this.#release();
    return this.connection.takeBack();
  }

  /** Ends the faults that an interrupted demonstration has left, and plays on. The user's own crashes stay. */
  async healLeftovers(): Promise<void> {
    const { connection, leftovers } = this;
    if (!leftovers || !connection.view) return;
    this.#isOwnRun = connection.isOwnRun;
    await this.#act(remaining(leftovers, connection.view.frame).map(({ repair }) => repair));
    connection.play();
  }

  #stage(demonstration: S["demonstration"], without?: string): void {
    const { view } = this.connection;
    if (!view) return;
    this.staging = this.producer.stage(demonstration, view, without);
    this.failure = "";
    this.leftovers = null;
    this.#opened = view.opened;
    this.#branch = view.frame.moment.branch;
    this.#latest = positionOf(view);
    this.#isHurrying = false;
    this.connection.isOwnRun = this.#isOwnRun;
    this.connection.demonstration = this;
    this.#lastFrameAt = clock.now();
    // Pausing drops the target at which playing would stop.
    this.connection.pause();
    this.connection.direct(
      (latest) => this.#direct(latest),
      () => this.#yieldToUser(),
    );
    this.connection.play();
    this.changed();
  }

  /** Ends the demonstration wherever it stands, repairs the cluster, and plays on. */
  async finish(): Promise<void> {
    const { staging, connection } = this;
    if (!staging) return;
    const opened = this.#opened;
    const latest = this.#latest;
    this.#release();
    // An action in the past would begin a branch without the demonstration.
    if (connection.view?.opened === opened && isBefore(positionOf(connection.view), latest))
      await connection.seek(latest.at, latest.step);
    await connection.dropNextReply(null);
    // Another run may have been opened meanwhile, which the repairs would not fit.
    if (connection.view?.opened !== opened) return;
    const actions: Action[] = [...repairs(connection.view), ...staging.restore];
    if (actions.length > 0) await this.#act(actions);
    connection.play();
  }

  /** Ends the open demonstration, and plays the same or another one, with the rule `without` switched off. */
  async goOnWith(demonstration: S["demonstration"], without?: string): Promise<void> {
    await this.finish();
    await this.start(demonstration, without);
  }

  /** Opens a new run with the same settings and all rules. A demonstration that is open plays again there. */
  async startClean(): Promise<void> {
    const { connection } = this;
    const demonstration = this.staging?.demonstration;
    if (!connection.view) return;
    this.#release();
    await connection.open({ ...connection.view.config, without: [] });
    if (demonstration) await this.start(demonstration);
  }

  /**
   * Ends the demonstration just before an action of the user. Nothing is repaired, because the user acts on the cluster
   * as it is shown.
   */
  #yieldToUser(): void {
    const { staging, connection } = this;
    if (!staging || this.#isActing) return;
    const last = staging.stops[this.reached - 1];
    const isAtStop = last?.at === connection.view?.now;
    this.#isOwnRun = true;
    if (staging.hasActed && connection.view)
      this.leftovers = leftoversOf(staging.demonstration.title, connection.view.frame);
    this.#release();
    if (connection.view?.frame.dropping) void connection.dropNextReply(null);
    if (staging.restore.length > 0) void connection.act(...staging.restore);
    // The pause at a stop was not the user's, and would hide what the action does.
    if (isAtStop) connection.play();
  }

  /** Gives the demonstration up if the user has gone to another run or branch. That one is not ours to repair. */
  leaveIfReplaced({ opened, frame }: View): void {
    const isOtherBranch = this.#branch !== null && frame.moment.branch !== this.#branch;
    if (this.staging && (opened !== this.#opened || isOtherBranch)) this.#release();
    if (opened !== this.#opened) this.failure = "";
    if (this.leftovers && (opened !== this.#opened || remaining(this.leftovers, frame).length === 0))
      this.leftovers = null;
  }

  #release(): void {
    this.staging = null;
    this.connection.demonstration = null;
    this.connection.direct(null);
    this.changed();
  }

  #direct(view: View): Micros | null {
    const realMs = this.#isHurrying ? MAX_FRAME_MS : Math.min(clock.now() - this.#lastFrameAt, MAX_FRAME_MS);
    this.#lastFrameAt = clock.now();
    this.leaveIfReplaced(view);
    const { staging, connection } = this;
    if (!staging || !connection.playsOn) return null;
    const recorded = staging.stops[this.reached];
    if (recorded) {
      this.#wanted = this.reached + 1;
      connection.playTo(recorded.at, recorded.step);
      return null;
    }
    if (isBefore(positionOf(view), this.#latest)) {
      void connection.seek(this.#latest.at, this.#latest.step);
      return 0;
    }

    this.#latest = positionOf(view);
    if (staging.conclusion !== null) {
      void this.finish();
      return 0;
    }
    try {
      const move = staging.next(view, realMs);
      if (move === null || "stop" in move) {
        this.#wanted = staging.stops.length;
        this.#isHurrying = false;
        connection.pause();
        this.changed();
      } else if ("play" in move) return move.play;
      else void this.#carryOut(() => ("act" in move ? this.#act(move.act) : connection.dropNextReply(move.drop)));
    } catch (error) {
      if (!(error instanceof CannotStage)) throw error;
      this.#fail(error.message);
    }
    return 0;
  }

  async #act(actions: readonly Action[]): Promise<void> {
    await this.connection.act(...actions);
    this.connection.isOwnRun = this.#isOwnRun;
    // What a demonstration brings about is no achievement of the user.
    this.connection.hideAchievementsUpTo(Number.POSITIVE_INFINITY);
  }

  async #carryOut(change: () => Promise<unknown>): Promise<void> {
    this.#branch = null;
    this.#isActing = true;
    const changed = change();
    this.#isActing = false;
    try {
      await changed;
      this.#branch = this.connection.view?.frame.moment.branch ?? null;
    } catch {
      // A notice has the engine's reason.
      this.#fail("the cluster refused an action");
    }
  }

  #fail(reason: string): void {
    if (!this.staging) return;
    this.failure = `“${this.staging.demonstration.title}” could not be shown: ${reason}.`;
    if (this.staging.hasActed) void this.finish();
    else this.#release();
  }
}
