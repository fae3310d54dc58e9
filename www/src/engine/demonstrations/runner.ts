// Drives a demonstration in the page. It plays through the page's own player, so Pause, Play and the timeline keep
// working meanwhile.

import type { Action, Micros } from "splitbrain";
import type { View } from "../../model/view.js";
import { clock } from "../clock.js";
import type { Connection } from "../connection.js";
import { type Leftovers, leftoversOf, remaining, repairs } from "./leftovers.js";
import { CannotStage, isViolated, type Staging } from "./staging.js";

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

/** The runner that staged last in each run. The tools of two systems can be open at once. */
const lastRunners = new WeakMap<Connection, { finish(): Promise<void> }>();

export class Runner<S extends Staging> {
  /** The demonstration that is playing, or standing at its decisive moment. */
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
  /** The latest time that the demonstration has seen. */
  #reached: Micros = 0;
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
      const last = lastRunners.get(connection);
      lastRunners.set(connection, this);
      if (last && last !== this) await last.finish();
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

  /** Ends the demonstration, and reopens the run that it replaced. */
  goBack(): Promise<void> {
    this.#release();
    return this.connection.takeBack();
  }

  /** Ends the faults that an interrupted demonstration has left, and plays on. The user's own crashes stay. */
  async healLeftovers(): Promise<void> {
    const { connection, leftovers } = this;
    if (!leftovers || !connection.view) return;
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
    this.#reached = view.now;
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
    this.#release();
    // An action in the past would begin a branch without the demonstration.
    if ((connection.view?.now ?? 0) < this.#reached) await connection.seek(this.#reached);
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
    if (staging.hasActed && connection.view)
      this.leftovers = leftoversOf(staging.demonstration.title, connection.view.frame);
    this.#release();
    if (connection.view?.frame.dropping) void connection.dropNextReply(null);
    if (staging.restore.length > 0) void connection.act(...staging.restore);
    // The pause at the decisive moment was not the user's, and would hide what the action does.
    if (staging.conclusion !== null) connection.play();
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
    this.connection.direct(null);
    this.changed();
  }

  #direct(view: View): Micros | null {
    const realMs = Math.min(clock.now() - this.#lastFrameAt, MAX_FRAME_MS);
    this.#lastFrameAt = clock.now();
    this.leaveIfReplaced(view);
    const { staging, connection } = this;
    // After a rewind the run replays what was recorded.
    if (!staging || view.now < this.#reached) return null;
    this.#reached = view.now;
    if (staging.conclusion !== null) {
      void this.finish();
      return 0;
    }
    try {
      const move = staging.next(view, realMs);
      if (move === null) {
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
