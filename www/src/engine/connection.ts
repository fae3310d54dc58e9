// The one object through which the page uses the engine. It joins the parts, each of which documents its own methods,
// and forwards to them. The engine alone decides what happens next.

import type {
  Action,
  Config,
  JobInput,
  Micros,
  NodeId,
  OperationId,
  PresetName,
  ReplyDrop,
} from "@splitbrain/shared/internal/engine.js";
import type { StoredProgram } from "@splitbrain/shared/saved-run.js";
import type { Subject } from "../model/headline.js";
import { isOver } from "../model/jobs.js";
import type { RunPosition } from "../model/narration.js";
import type { SlowStretch } from "../model/pace.js";
import type { RunPlace } from "../model/places.js";
import type { Notice, View } from "../model/view.js";
import { CallQueue, LONG_CALL_MS, type Run } from "./call-queue.js";
import { ConsentPrompt, type PendingRun } from "./consent.js";
import { JobQueries } from "./job-queries.js";
import { type Need, Needs } from "./needs.js";
import { ignoreHandled, Notices } from "./notices.js";
import { type PaceController, type PlaybackTiming, Player } from "./player.js";
import { RunEditor } from "./run-editor.js";
import { RunLoader } from "./run-loader.js";
import type { SuspendedRun } from "./session-run.js";
import { type ActiveStory, StoryGuard } from "./story-guard.js";
import { ViewStore } from "./view-store.js";
import type { Query } from "./worker/contract.js";

export { Handled } from "./notices.js";

/** The real time of a look ahead for a quiz, whose answer must be complete. */
const LOOK_AHEAD_BUDGET_MS = 5_000;

export class Connection {
  /**
   * The name of an element in an author's page, which keeps its drafts apart from all others; empty in the laboratory.
   */
  draftScope = "";
  /** Null in an author's page, unless its element is the whole playground. */
  place: RunPlace | null = null;
  /** Whether the first run is the one that the place had before a reload. */
  hasRestoredRun = false;
  subject: Subject | null = null;
  /** Called after the user has done something to the cluster. */
  acted: (actions: readonly Action[]) => void = () => {};
  /** Returns further stretches of time in which automatic speed is slow. The workshop sets it. */
  followed: (view: View) => SlowStretch[] = () => [];

  /** Questions about the latest job, and checks of a program. */
  readonly jobs: JobQueries;

  readonly #needs = new Needs();
  readonly #changed: () => void;
  readonly #notices: Notices;
  readonly #queue: CallQueue;
  readonly #store: ViewStore;
  readonly #player: Player;
  readonly #consent: ConsentPrompt;
  readonly #stories: StoryGuard;
  readonly #loader: RunLoader;
  readonly #editor: RunEditor;

  /** `changed` is called whenever the page must be redrawn, and `timePassed` in its place between two steps. */
  constructor(changed: () => void, timePassed: (view: View) => void = changed) {
    window.addEventListener("unhandledrejection", ignoreHandled);
    const notices = new Notices(changed);
    const queue = new CallQueue(notices, (label, lost) => this.#loader.recover(label, lost));
    const store = new ViewStore(this, {
      opened: () => {
        notices.dropInfo();
        this.#editor.achievementsAfter = Number.POSITIVE_INFINITY;
      },
      mismatch: (difference) => this.#reportMismatch(difference),
      forked: (branch, savedRun) => this.#editor.announceFork(branch, savedRun),
      dropWithdrawn: () => {
        notices.dropOutdated(this.view);
        notices.append("“Drop the next reply” is cancelled, because you went back or to another branch.");
      },
      changed: () => {
        notices.dropOutdated(this.view);
        changed();
      },
      timePassed,
    });
    const player = new Player(queue, store, notices, (view) => this.followed(view), changed);
    this.#changed = changed;
    this.#notices = notices;
    this.#queue = queue;
    this.#store = store;
    this.#player = player;
    this.#consent = new ConsentPrompt(() => player.autoPause(), changed);
    this.#stories = new StoryGuard(store, notices, player);
    this.#loader = new RunLoader(queue, store, notices, player, this.#consent, this.#stories, changed);
    this.#editor = new RunEditor(queue, store, notices, player, this.#loader, this.#stories);
    this.jobs = new JobQueries(queue, (programs) => this.#editor.admitPrograms(programs));
  }

  /** Stops playback and terminates the engine's worker. The connection cannot be used afterwards. */
  end(): void {
    this.#player.halt();
    this.#queue.engine.end();
  }

  // State

  get isInLaboratory(): boolean {
    return this.place !== null;
  }
  get view() {
    return this.#store.view;
  }
  get programs() {
    return this.#store.programs;
  }
  /** The saved run after its last change. It also holds what is still to come. */
  get recorded() {
    return this.#store.restorable?.script ?? null;
  }
  get playing() {
    return this.#player.playing;
  }
  get playsOn() {
    return this.#player.playsOn;
  }
  get auto() {
    return this.#player.auto;
  }
  get speedLevel() {
    return this.#player.speedLevel;
  }
  get notice() {
    return this.#notices.notice;
  }
  get busy() {
    return this.#notices.busy;
  }
  get isRecovering() {
    return this.#queue.isRecovering;
  }
  get cancellations() {
    return this.#queue.cancellations;
  }
  get awaitingConsent() {
    return this.#consent.pending;
  }
  get story(): ActiveStory | null {
    return this.#stories.story;
  }
  get waitingStory(): ActiveStory | null {
    return this.#stories.waiting;
  }
  get isNarrating(): boolean {
    return this.#stories.isNarrating;
  }
  get isOwnRun() {
    return this.#loader.isOwnRun;
  }
  set isOwnRun(isOwn: boolean) {
    this.#loader.isOwnRun = isOwn;
  }
  get replacedRuns() {
    return this.#loader.left;
  }
  get recordedPlace() {
    return this.#loader.recordedPlace;
  }
  get holdsRemovedFile() {
    return this.#loader.holdsRemovedFile;
  }
  get achievementsAfter() {
    return this.#editor.achievementsAfter;
  }

  // Notices

  readonly showNotice = (text: string, kind?: Notice["kind"]) => this.#notices.show(text, kind);
  readonly showNoticeWhile: Notices["showWhile"] = (...all) => this.#notices.showWhile(...all);
  readonly appendToNotice = (note: string) => this.#notices.append(note);
  readonly showError = (error: unknown) => this.#notices.showError(error);
  readonly dismiss = () => this.#notices.dismiss();
  readonly cancel = () => this.#queue.cancel();
  readonly withProgress: CallQueue["withProgress"] = (label, work) => this.#queue.withProgress(label, work);

  /**
   * Reports that a replay differs from the recorded steps. Also pauses, unless the user has refused to run the run's
   * programs.
   */
  #reportMismatch(difference: string): void {
    if (this.programs === "refuse") {
      this.showNotice("This is no longer the run that was recorded, because its code was not run.");
      return;
    }
    this.pause();
    this.#notices.warnAbout(
      this.view,
      `Not the run that was recorded: ${difference}. You see this engine's replay of it; press Play to run it anyway.`,
    );
  }

  // Time

  readonly play = () => this.#player.play();
  readonly playTo = (at: Micros, step?: number, timing?: PlaybackTiming) => this.#player.playTo(at, step, timing);
  readonly arrive = () => this.#player.arrive();
  readonly deferPlayback = () => this.#player.deferPlayback();
  readonly pause = () => this.#player.pause();
  readonly autoPause = () => this.#player.autoPause();
  readonly setSpeed = (speedLevel: number) => this.#player.setSpeed(speedLevel);
  readonly setAuto = (auto: boolean) => this.#player.setAuto(auto);
  readonly step = () => this.#player.step();
  readonly stepBack = () => this.#player.stepBack();
  readonly goTo = (at: Micros, step?: number) => this.#player.goTo(at, step);
  readonly seek = (at: Micros, step?: number) => this.#player.seek(at, step);
  readonly refresh = () => this.#player.refresh();
  readonly toggle = () => this.#stories.toggle();
  readonly seekWithin: Player["seekWithin"] = (...all) => this.#player.seekWithin(...all);
  readonly runUntil: Player["runUntil"] = (...all) => this.#player.runUntil(...all);

  /** Lets `controller` set the pace; null gives it back to the player. */
  setPaceController(controller: PaceController | null): void {
    this.#player.paceController = controller;
  }

  /** Whether the engine has answered every call. */
  get isIdle(): boolean {
    return this.#queue.waiting === 0;
  }

  setSubject(subject: Subject | null): void {
    if (JSON.stringify(subject) === JSON.stringify(this.subject)) return;
    this.subject = subject;
    this.#changed();
  }

  // Needs

  /** What all parts of the page need together. Only `need` changes it. */
  get needed(): Query {
    return this.#needs.merged;
  }

  /**
   * Replaces what `part` needs from the engine; null ends its need. If the view lacks something, it is refreshed. An
   * element uses `ShownNeed`, which ends the need when the element leaves the page.
   */
  need(part: object, need: Need | null): void {
    const hasChanged = this.#needs.declare(part, need);
    if (!hasChanged || this.#queue.engine.isOver || (need?.canWait && this.playing)) return;
    // Without a view or a call under way, the first request of the run is still to come.
    if ((this.view || !this.isIdle) && this.#store.lacksNeeded) void this.refresh();
  }

  // Opening runs

  readonly start = (changes?: Partial<Config>) => this.#loader.start(changes);
  readonly settings = () => this.#loader.settings();
  readonly defaults = () => this.#loader.defaults();
  readonly open = (config: Config) => this.#loader.open(config);
  readonly openKeepingPrevious = (config: Config) => this.#loader.openKeepingPrevious(config);
  readonly openSavedRun = (json: string, how?: "run" | "refuse" | null) => this.#loader.openSavedRun(json, how);
  readonly openFound = (json: string, how?: "run" | null) => this.#loader.openFound(json, how);
  readonly openProtocol = (json: string, to: { at: Micros; step?: number }) => this.#loader.openProtocol(json, to);
  readonly openStory = (story: ActiveStory, json: string, from: RunPosition) =>
    this.#loader.openStory(story, json, from);
  /** Loads the interpreters for the programs of a story that is about to open. */
  readonly prepareFor = (programs: readonly StoredProgram[]) =>
    this.#queue.exclusive("opening a story", () => this.#queue.loadInterpreters(programs));
  readonly reopenPreviousRun = () => this.#loader.reopenPreviousRun();
  readonly suspend = () => this.#loader.suspend();
  readonly forgetRuns: RunLoader["forget"] = (holds) => this.#loader.forget(holds);
  readonly restore = (run: SuspendedRun) => this.#loader.restore(run);
  readonly restoreLeft = (left: readonly SuspendedRun[]) => this.#loader.restoreLeft(left);
  readonly askConsent = (run: PendingRun | null) => this.#consent.ask(run);
  readonly dismissConsent = (run: PendingRun | null) => this.#consent.dismiss(run);

  /** Makes `story` the open story, and keeps the current run. */
  setStory(story: ActiveStory): void {
    this.#stories.story = story;
    this.#changed();
  }

  /** Closes the open story or quiz. Its run stays open for free play. */
  endStory(): void {
    // What a story did is no achievement of the visitor. A quiz changes nothing in the run.
    if (!this.story?.isQuiz) this.#editor.achievementsAfter = Number.POSITIVE_INFINITY;
    this.#stories.story = null;
    this.#changed();
  }

  /** Lets the run of the open story go on in free play. The story waits at its stop. */
  leaveStory(): void {
    const { story } = this;
    if (!story) return;
    story.leave();
    this.setWaitingStory(story);
    this.endStory();
  }

  setWaitingStory(story: ActiveStory | null): void {
    this.#stories.waiting = story;
    this.#changed();
  }

  /** Closes the open story, and plays on in free play. A job that has ended leaves nothing to play. */
  endNarration(): void {
    this.endStory();
    // Pausing forgets the stop at which playing would end.
    this.pause();
    if (!this.view?.frame.job || !isOver(this.view.frame.job)) this.play();
  }

  // Changing the run

  /**
   * Applies actions at the moment shown. Returns false if the open task does not allow them, and rejects if the engine
   * refuses them. In both cases a notice says why.
   */
  act(...actions: Action[]): Promise<boolean> {
    const fitted = this.#stories.fit(actions);
    return this.#stories.allows(fitted) ? this.actUnchecked(...fitted) : Promise.resolve(false);
  }

  /** Applies actions, and plays so that their effect is seen. If the user pauses meanwhile, the run stays paused. */
  async actAndPlay(...actions: Action[]): Promise<void> {
    const playback = this.deferPlayback();
    await this.act(...actions);
    playback.play();
  }

  readonly actUnchecked = (...actions: Action[]) => this.#acting().apply(actions, () => this.acted(actions));
  readonly dropNextReply = (how: ReplyDrop | null) => this.#acting().dropNextReply(how);
  readonly actWhen: RunEditor["actWhen"] = (...all) => this.#acting().actWhen(...all);
  readonly submit = (job: JobInput) => this.#acting().submit(job);
  readonly switchBranch = (id: number) => this.#editor.switchBranch(id);
  readonly resultOfBranch = (id: number) => this.#store.results.get(id);
  readonly branchAs = (json: string, label: string) => this.#editor.branchAs(json, label);

  /** A story on the screen gives way to any change, so that the run becomes the visitor's own. */
  #acting(): RunEditor {
    if (this.isNarrating) this.leaveStory();
    return this.#editor;
  }

  // Queries, which do not change the run

  readonly freshSeed = () => this.#queue.query("drawing a seed", (host) => host.freshSeed());
  readonly preset = (name: PresetName) => this.#queue.query("reading a preset", (host) => host.preset(name));
  /** Returns the step with this number, then its cause, the cause of that, and so on. */
  readonly why = (step: number) => this.#queue.query("looking for causes", (host) => host.run.why(step));
  /** Explains the steps from `first` to `last`. The engine replays those that are not recent. */
  readonly explainSteps = (first: number, last: number) =>
    this.#queue.query("explaining a step", (host) => host.run.explainSteps(first, last), LONG_CALL_MS);
  /** Splits the latency of the operation that was answered in this step. The engine replays the operation for that. */
  readonly operationTime = (step: number) =>
    this.#queue.query("timing an operation", (host) => host.run.operationTime(step), LONG_CALL_MS);
  /** Returns the whole value that a get has read; undefined if the run no longer keeps that operation. */
  readonly valueRead = async (pinned: OperationId) => {
    const [operation] = await this.#queue.query("reading a value", (host) => host.run.operationsWith(0, { pinned }));
    return operation?.returned?.value;
  };
  /** Returns the whole value of a key in a server's store; undefined if the store lacks the key. */
  readonly valueStored = async (server: NodeId, key: string) => {
    const query = { keys: 1, key, whole: true };
    const machines = await this.#queue.query("reading a value", (host) => host.run.stateMachines(query));
    const keys = machines.find((machine) => machine.server === server)?.keys;
    return keys?.find((stored) => stored.key === key)?.value;
  };
  /** Returns the state and the goroutine stacks of a guest; null if the server is down or runs our Raft. */
  readonly guestState = (node: NodeId) => this.#queue.query("looking into a program", (host) => host.guestState(node));
  /** Returns the console output of a guest. */
  readonly printed = (node: NodeId) =>
    this.#queue.query("reading what a program printed", (host) => host.printed(node));
  /** Returns the output of the last MapReduce job; undefined if the job is not done. */
  readonly jobOutput = () => this.#queue.query("reading the output", (host) => host.run.jobOutput(), LONG_CALL_MS);
  /** For tests only: makes the engine trap. */
  readonly provokeTrap = () => this.#queue.query("a trap provoked by a test", (host) => host.run.provokeTrap());

  /** Returns what will happen in the next `within` microseconds if the user does nothing. */
  lookAhead(within: Micros) {
    const lookAhead = (run: Run) => run.ahead((this.view?.now ?? 0) + within, LOOK_AHEAD_BUDGET_MS);
    return this.#queue.query("looking ahead", (host) => lookAhead(host.run), LONG_CALL_MS);
  }

  /**
   * Returns the run as JSON, saved at the moment shown. With `branch`, returns that branch, saved at its last moment.
   */
  savedRun(branch?: number): Promise<string> {
    const save = (run: Run) => (branch === undefined ? run.script() : run.scriptOf(branch));
    return this.#queue.query("saving the run", (host) => save(host.run), LONG_CALL_MS);
  }
}
