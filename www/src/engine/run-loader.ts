// Opens runs: new ones, saved ones, those of stories, and the last one again after the engine was lost. It remembers
// the user's own runs that others have replaced.

import { errorText, sentence, span } from "@splitbrain/shared/format.js";
import type { Config, Micros } from "@splitbrain/shared/internal/engine.js";
import {
  allProgramsIn,
  configIn,
  failureIn,
  fingerprintOf,
  programsIn,
  savedMoment,
} from "@splitbrain/shared/saved-run.js";
import { canBeDriven } from "../model/last-move.js";
import { MAX_MEMORY_BYTES } from "../model/memory-limit.js";
import type { RunPosition } from "../model/narration.js";
import { type Origin, placeIn } from "../model/places.js";
import { type CallQueue, LONG_CALL_MS, type Run } from "./call-queue.js";
import { tracked } from "./clock.js";
import type { Consent, ConsentPrompt } from "./consent.js";
import { MEMORY_ADVICE } from "./load-error.js";
import type { Notices } from "./notices.js";
import type { DeferredPlayback, Player } from "./player.js";
import { type SuspendedRun, savedRunsOfBranches } from "./session-run.js";
import { readBranches } from "./shared-branches.js";
import type { ActiveStory, StoryGuard } from "./story-guard.js";
import { textsIn } from "./texts.js";
import type { ViewStore } from "./view-store.js";
import { Cancelled, type EngineLost, OutOfMemory } from "./watchdog.js";
import type { Answer, EngineSettings } from "./worker/contract.js";

/** The real time that a newly opened protocol may replay before anything of it is shown. */
const FIRST_SEEK_BUDGET_MS = 100;
/** The real time that a story may replay before it is shown. Its text fits only the moment at which it opens. */
const STORY_SEEK_BUDGET_MS = 1_000;

/** The visitor can go back to at most this many replaced runs. */
const MAX_REPLACED_RUNS = 8;

/** An engine with more memory than this is not used for another run. */
const MAX_REUSED_BYTES = MAX_MEMORY_BYTES / 4;

export class RunLoader {
  left: readonly SuspendedRun[] = [];
  /** Whether the run is the visitor's own: begun or brought by them, or changed in free play. */
  isOwnRun = false;
  /** The place that the last opened saved run records. The engine does not keep it. */
  recordedPlace: Origin | undefined;
  #settings: EngineSettings | null = null;
  /** The number of the last run in which `forget` has found a removed file. */
  #runWithRemovedFile: number | null = null;
  /** The task that waited beside a run in `left`. It comes back with that run. */
  readonly #waitingTasks = new WeakMap<SuspendedRun, ActiveStory>();

  constructor(
    private readonly queue: CallQueue,
    private readonly store: ViewStore,
    private readonly notices: Notices,
    private readonly player: Player,
    private readonly consent: ConsentPrompt,
    private readonly stories: StoryGuard,
    private readonly changed: () => void,
  ) {}

  /** Starts the default run with these changes, unless another run was opened first. */
  start(changes: Partial<Config> = {}): Promise<void> {
    return this.queue.exclusive("starting", async () => {
      if (this.store.view !== null) return;
      // The user cannot have paused, because no run is shown yet.
      await this.#openNew({ ...(await this.defaults()), ...changes }, this.player);
      // The default run becomes the visitor's own only when they change it.
      this.isOwnRun = false;
    });
  }

  /** Returns the defaults of a new run and the fields of its form. The engine is asked only once. */
  async settings(): Promise<EngineSettings> {
    this.#settings ??= await this.queue.engine.call((host) => host.settings(), LONG_CALL_MS);
    return this.#settings;
  }

  async defaults(): Promise<Config> {
    return (await this.settings()).defaults;
  }

  /**
   * Opens a new run. A protocol in the configuration runs without a question. Throws if the engine refuses the
   * configuration.
   */
  open(config: Config): Promise<void> {
    const playback = this.player.deferPlayback();
    return this.queue.exclusive("opening a new run", () => this.#openNew(config, playback));
  }

  /** Opens a new run that the visitor did not ask for, so they can go back to the previous one. */
  openKeepingPrevious(config: Config): Promise<void> {
    const playback = this.player.deferPlayback();
    return this.queue.exclusive("opening a new run", () => this.#openNew(config, playback, true));
  }

  /** Opens a new run with this configuration, closes any story, and plays. Workers alone wait, paused, for a job. */
  async #openNew(config: Config, playback: DeferredPlayback, keepsPrevious = Boolean(config.program)): Promise<void> {
    const previous = this.#savedOwnRun();
    const staysByHand = Boolean(this.store.view?.frame.byHand) && canBeDriven(config);
    const consent = config.protocol ? "run" : null;
    const answer = await this.#inSuitableEngine(() => {
      this.queue.engine.interprets ||= consent !== null || config.workers > 0;
      return this.queue.engine.call((host) => host.open(config, this.store.request(true, null)), LONG_CALL_MS);
    });
    this.store.opened(answer, consent);
    // An ordinary new run discards the previous one. A run of the visitor's own Raft keeps it, so that they can go
    // back.
    if (keepsPrevious) this.#rememberReplaced(previous);
    this.isOwnRun = true;
    this.stories.story = null;
    if (staysByHand) {
      const switchOn = (run: Run) => run.act({ do: "by-hand", on: true });
      this.store.keep(await this.queue.after(switchOn, this.store.request(true), LONG_CALL_MS, true));
    }
    const onlyRunsJobs = config.servers === 0 && config.workers > 0;
    if (onlyRunsJobs || staysByHand) this.player.autoPause();
    else playback.play();
  }

  /**
   * Calls `open`, in a fresh engine if the user has agreed to run programs or the present engine has grown large. An
   * engine's memory never shrinks, so it would count towards the limit of the next run.
   */
  #inSuitableEngine(open: () => Promise<Answer>, consent: Consent = null): Promise<Answer> {
    const isLarge = (this.store.view?.memoryBytes ?? 0) > MAX_REUSED_BYTES;
    return consent === "run" || isLarge ? this.queue.inFreshEngine(open) : open();
  }

  /** Whether the open run has read a file that the visitor has removed since. It is kept only while it is open. */
  get holdsRemovedFile(): boolean {
    return this.#runWithRemovedFile === this.store.view?.opened;
  }

  /** Returns all that is needed to reopen the run as it is now. */
  suspend(): SuspendedRun | null {
    const run = this.store.suspend();
    return run && this.holdsRemovedFile ? { ...run, holdsRemovedFile: true } : run;
  }

  /** Stops keeping the runs that hold a removed file. `holds` says whether a saved run does. */
  forget(holds: (savedRun: string) => boolean): void {
    const open = this.store.suspend();
    if (open && savedRunsOfBranches(open).some(holds)) this.#runWithRemovedFile = this.store.view?.opened ?? null;
    this.left = this.left.filter((run) => !savedRunsOfBranches(run).some(holds));
    this.changed();
  }

  /**
   * Returns the current run and its moment, so that it can be reopened later; null if it is not the visitor's own run.
   */
  #savedOwnRun(): SuspendedRun | null {
    const { story } = this.stories;
    // The run of a story is not the visitor's. A quiz is only a single question about the visitor's own run.
    const isOwn = this.isOwnRun && (!story || story.isQuiz);
    return isOwn && !this.holdsRemovedFile ? this.store.suspend() : null;
  }

  /**
   * Adds `run`, unless it is null, to the runs that the visitor can go back to. Marks the open run as not the visitor's
   * own.
   */
  #rememberReplaced(run: SuspendedRun | null): void {
    if (run) this.left = [...this.left, run].slice(-MAX_REPLACED_RUNS);
    this.isOwnRun = false;
  }

  /**
   * Reopens the last run in `left`, paused at the moment at which it was replaced. If the open run is the visitor's own,
   * it goes to the front of that list, so that repeated calls reach every run. Does nothing if the list is empty.
   */
  reopenPreviousRun(): Promise<void> {
    return this.queue.exclusive("opening your run", async () => {
      const run = this.left.at(-1);
      if (!run) return;
      const open = this.#savedOwnRun();
      await this.#reopen(run);
      const waiting = this.#waitingTasks.get(run);
      if (waiting?.waitsAtTask) this.stories.waiting = waiting;
      const others = this.left.slice(0, -1);
      this.left = open ? [open, ...others] : others;
      this.changed();
    });
  }

  /** Reopens a run that was saved before the page was reloaded. The run is paused at the saved moment. */
  restore(run: SuspendedRun): Promise<void> {
    return this.queue.exclusive("opening your last run", () => this.#reopen(run));
  }

  /** Sets the runs that the visitor can go back to, as they were saved before the page was reloaded. */
  restoreLeft(left: readonly SuspendedRun[]): void {
    this.left = left;
    this.changed();
  }

  /**
   * Loads a saved run of the visitor, replays each branch to its end, and goes to the saved moment. The run is then
   * paused.
   */
  async #reopen(run: SuspendedRun): Promise<void> {
    const { script, programs, branches } = run;
    const { replay } = await tracked(import("./replay.js"));
    this.player.autoPause();
    const load = () => this.#load(branches?.[0]?.script ?? script, programs);
    this.store.opened(await this.#inSuitableEngine(load, programs), programs);
    this.stories.story = null;
    this.isOwnRun = true;
    if (run.holdsRemovedFile) this.#runWithRemovedFile = this.store.view?.opened ?? null;
    await replay(run, this.queue, this.store, this.player);
  }

  /**
   * Opens a saved run, paused at the moment at which it was saved. `how` is the user's choice about user programs in
   * the run: "run" runs them, and "refuse" opens the run at its beginning without them. With null, a run that has
   * programs waits for the user's consent.
   */
  openSavedRun(json: string, how: "run" | "refuse" | null = null): Promise<void> {
    return this.queue.exclusive("opening a run", async () => {
      const programs = programsIn(json);
      this.consent.pending = null;
      if (how === null && programs.length > 0) return this.consent.ask({ json, programs });
      const consent = programs.length > 0 ? how : null;
      const branched = consent === "refuse" ? null : readBranches(json, consent);
      const load = () => this.#load(branched?.branches?.[0]?.script ?? json, consent);
      const previous = this.#savedOwnRun();
      this.store.opened(await this.#inSuitableEngine(load, consent), consent);
      this.#rememberReplaced(previous);
      this.isOwnRun = true;
      this.stories.story = null;
      this.recordedPlace = placeIn(json);
      const saved = consent === "refuse" ? null : savedMoment(json);
      if (branched) await this.#replayShared(branched);
      else if (saved !== null) await this.player.seekNow(saved.at, saved.step, "Replaying the run");
      this.player.autoPause();
      // The page shows a violated property by itself. Any other failure in the saved run, such as a test's timeout,
      // needs a notice, and so do the further lines of a reason, which describe a race.
      const lines = (this.notices.notice ? null : failureIn(json))?.why.split("\n") ?? [];
      const race = this.store.view?.config.program ? lines.slice(1) : [];
      const why = (this.store.view?.checks.every(({ violation }) => !violation) ? lines : race).join("\n");
      // The headline of a protocol has no place for it.
      const kind = this.store.view?.config.protocol ? "info" : "failure";
      if (why) this.notices.show(`${sentence(why)}\nStep back to see what led to it.`, kind);
    });
  }

  /** Replays all branches of a shared run. The engine itself compares only the first with its fingerprint. */
  async #replayShared(run: SuspendedRun): Promise<void> {
    const { replay } = await tracked(import("./replay.js"));
    await replay(run, this.queue, this.store, this.player);

    const recorded = fingerprintOf(run.script);
    if (recorded === null || this.queue.cancelled || this.notices.notice) return;
    const replayed = fingerprintOf(await this.queue.engine.call((host) => host.run.script(), LONG_CALL_MS));
    if (replayed !== recorded)
      this.notices.warnAbout(
        this.store.view,
        "Not the run that was recorded: the engine has changed since it was saved. You see this engine's replay of it.",
      );
  }

  /**
   * Opens a run that a search, a test or a checker has found. The visitor's own run is kept in `left`, so that they can
   * go back to it. A notice shows any error. `how` is as in `openSavedRun`.
   */
  async openFound(json: string, how: "run" | null = null): Promise<void> {
    try {
      await this.openSavedRun(json, how);
      this.isOwnRun = false;
    } catch (error) {
      this.notices.showError(error);
    }
  }

  /**
   * Opens the run of a protocol that the visitor has written or has agreed to, and goes to the moment `to`. The run
   * goes on playing if it was. If the visitor's own run had no protocol, it is kept in `left`, so that they can go back
   * to it.
   */
  openProtocol(savedRun: string, to: { at: Micros; step?: number }): Promise<void> {
    return this.queue.exclusive("opening the protocol", async () => {
      const previous = this.store.view?.config.protocol ? null : this.#savedOwnRun();
      this.store.opened(await this.#loadAt(savedRun, "run", to, FIRST_SEEK_BUDGET_MS), "run");
      this.#rememberReplaced(previous);
      this.isOwnRun = true;
      this.stories.story = null;
      await this.player.seekNow(to.at, to.step, "Running the protocol");
    });
  }

  /**
   * Opens a story's run (`savedRun`), paused at the moment `from`. Later steps are not run yet, so the page cannot reveal
   * answers. The programs in the saved run run without a question: the caller has asked for consent.
   */
  openStory(story: ActiveStory, savedRun: string, from: RunPosition): Promise<void> {
    return this.queue.exclusive("opening a story", async () => {
      const { waiting } = this.stories;
      // The way back to a task is the run beside which it waits, so that run is kept even if it is unchanged.
      const displacesTask = waiting?.waitsAtTask && waiting !== story;
      if (displacesTask) this.isOwnRun = true;
      const previous = this.#savedOwnRun();
      if (displacesTask && previous) this.#waitingTasks.set(previous, waiting);
      const consent = allProgramsIn(savedRun).length > 0 ? "run" : null;
      const answer = await this.#loadAt(savedRun, consent, from, STORY_SEEK_BUDGET_MS);
      this.player.autoPause();
      this.consent.pending = null;
      if (this.stories.story === null || this.stories.story.isQuiz) this.#rememberReplaced(previous);
      this.stories.story = story;
      this.stories.waiting = null;
      this.store.opened(answer, consent);
      await this.player.seekNow(from.at, from.step, "Opening the story");
    });
  }

  /**
   * Loads a saved run and moves it towards `to`, so that its beginning does not flash on the stage. A long run still
   * needs a seek.
   */
  async #loadAt(json: string, consent: Consent, to: { at: Micros; step?: number }, budgetMs: number): Promise<Answer> {
    const loaded = await this.#inSuitableEngine(() => this.#load(json, consent));
    const moved = await this.queue.engine.call(
      (host) => host.seek(to.at, to.step, budgetMs, this.store.request(true, null)),
      LONG_CALL_MS,
    );
    return { ...loaded, ...moved };
  }

  /**
   * Loads a saved run into the engine, with the input texts of its jobs. `consent` says whether its user programs may
   * run.
   */
  async #load(json: string, consent: Consent): Promise<Answer> {
    const texts = await textsIn(json);
    const programs = consent === "run";
    if (programs) await this.queue.loadInterpreters(allProgramsIn(json));
    this.queue.engine.interprets ||= configIn(json).workers !== 0;
    return this.queue.engine.call(
      (host) => host.openSavedRun(json, texts, programs, this.store.request(true, null)),
      LONG_CALL_MS,
    );
  }

  /**
   * Replaces an engine that crashed, hung or was cancelled, and restores the run. `label` names the interrupted work in
   * the notice. With `earlier`, the run is restored to that time, and not to the moment shown.
   */
  async recover(label: string, lost: EngineLost, earlier?: Micros): Promise<void> {
    // An engine that was ended for good is not replaced. After `discard`, the next call starts a new worker.
    if (this.queue.engine.isOver) return;
    this.queue.engine.discard();
    this.player.halt();
    const moment = earlier === undefined ? this.store.view?.frame.moment : { at: earlier, step: undefined };
    try {
      // No run was open yet, so there is none to restore.
      if (this.store.restorable === null) {
        const config = await this.defaults();
        this.store.opened(
          await this.queue.engine.call((host) => host.open(config, this.store.request(true)), LONG_CALL_MS),
          null,
        );
        this.notices.show(
          `The engine stopped (${lost.message}) while ${label}. It was restarted with a new run.`,
          "error",
        );
        return;
      }
      this.store.keep(await this.#load(this.store.restorable.script, this.store.restorable.programs));
      if (moment) await this.player.seekNow(moment.at, moment.step, "Restoring the run");
      if (lost instanceof Cancelled) {
        this.notices.show(`Cancelled. The run is as it was at ${span(moment?.at ?? 0)}, paused.`);
        return;
      }
      const advice =
        lost instanceof OutOfMemory
          ? `You can rewind it, or save it from Share. ${MEMORY_ADVICE}`
          : "The run is paused; press Play, or save it from Share.";
      this.notices.show(
        `The engine stopped (${lost.message}) during: ${label}. ` +
          `It was restarted and your run restored to ${span(moment?.at ?? 0)}${earlier === undefined ? ", just before that" : ""}. ${advice}`,
        "error",
      );
    } catch (error) {
      // A replay may need a little more memory than the run did.
      if (error instanceof OutOfMemory && moment && earlier === undefined)
        return this.recover(label, error, Math.floor(moment.at / 2));
      this.notices.show(
        `The engine stopped (${lost.message}) and could not be restored. ${sentence(errorText(error))} Reload the page to begin again.`,
        "error",
      );
    }
  }
}
