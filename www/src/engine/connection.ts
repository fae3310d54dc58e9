// The page's connection to the engine: it plays, seeks, acts, and has the view that panels draw. The engine alone decides what happens next.
// The base classes (`Player`, `Turns`) provide: `exclusive(label, work)`, which runs one piece of work with the engine at a time;
// `ask(true)`, the request for all data that the page shows; `take`, `keep` and `opened`, which show an answer of the engine; `say`, which
// shows a notice; and `restorable`, the run's script after its last change. A story is a scripted run with a narration, questions and
// perhaps a task.

import { errorText, sentence, span } from "@splitbrain/shared/format.js";
import { failureIn, type Program, programsIn, protocolIn, savedMoment } from "@splitbrain/shared/saved-run.js";
import type {
  Action,
  Ahead,
  Config,
  JobInput,
  JobOutput,
  Micros,
  NodeId,
  ScriptProblem,
  StoredFile,
  ToldStep,
} from "splitbrain";
import type { Inside, Printed } from "splitbrain/extras";
import type { OpenStory } from "../features/lessons/open-story.js";
import type { Place } from "../model/narration.js";
import type { View } from "../model/view.js";
import type { Consent } from "./call-queue.js";
import { LONG_CALL_MS, Player, type Run } from "./player.js";
import type { Left } from "./session-run.js";
import { textsIn } from "./texts.js";
import { Engine, EngineLost, GivenUp } from "./watchdog.js";
import type { Answer } from "./worker/contract.js";

export { Handled } from "./call-queue.js";

/** The real time of a look ahead for a quiz, whose answer must be whole. */
const FORESEE_BUDGET_MS = 5_000;

/** The real time that a newly opened protocol may replay before anything of it is shown. */
const FIRST_SEEK_BUDGET_MS = 100;

/** The visitor can go back to at most this many replaced runs. */
const MAX_REPLACED_RUNS = 8;

export class Connection extends Player {
  /** The open story. */
  story: OpenStory | null = null;
  /** Called after the user has done something to the cluster. */
  acted: (actions: readonly Action[]) => void = () => {};
  /** A run with user programs that waits for the user's consent. A story has `open`, which is called in place of opening `json`. */
  foreign: { readonly json: string; readonly programs: readonly Program[]; open?(): Promise<void> } | null = null;
  /** The visitor's runs whose place something else has taken, the last one last. */
  left: readonly Left[] = [];
  /** The name of an element in an author's page, which keeps its drafts apart from all others; empty in the laboratory. */
  draftScope = "";

  /** The last actions as JSON, and the number of the step after them. */
  #lastAction = { json: "", step: 0 };
  /** Whether the run is the visitor's own: begun or brought by them, or changed in free play. */
  #isOwnRun = false;
  #defaults: Config | null = null;
  /** Whether a new engine is opening a run. */
  #isOpening = false;

  // ── Opening ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Starts the default run with these changes, unless another run was opened first. */
  start(changes: Partial<Config> = {}): Promise<void> {
    return this.exclusive("starting", async () => {
      if (this.view !== null) return;
      await this.#openNew({ ...(await this.defaults()), ...changes });
      // The default run becomes the visitor's own only when they change it.
      this.#isOwnRun = false;
    });
  }

  /** Returns the default configuration of a run. The engine is asked only once. */
  async defaults(): Promise<Config> {
    this.#defaults ??= await this.engine.call((host) => host.defaults(), LONG_CALL_MS);
    return this.#defaults;
  }

  /** Opens a new run. A protocol in the configuration runs without a question. Throws if the engine refuses the configuration. */
  open(config: Config): Promise<void> {
    return this.exclusive("opening a new run", () => this.#openNew(config));
  }

  /**
   * Opens a new run with this configuration, closes any story, and plays. If the servers run the visitor's own Raft, the visitor can go
   * back to the previous run.
   */
  async #openNew(config: Config): Promise<void> {
    const previous = this.#savedOwnRun();
    const consent = config.protocol ? "run" : null;
    // `interprets` says that users' code may run in the engine, so that its calls get a longer time-out and can be cancelled.
    this.engine.interprets ||= consent !== null;
    this.opened(await this.engine.call((host) => host.open(config, this.ask(true, null)), LONG_CALL_MS), consent);
    // An ordinary new run discards the previous one. A run of the visitor's own Raft keeps it, so that they can go back.
    if (config.program) this.#rememberReplaced(previous);
    this.#isOwnRun = true;
    this.story = null;
    this.play();
  }

  /** Returns the current run and its moment, so that it can be reopened later; null if it is not the visitor's own run. */
  #savedOwnRun(): Left | null {
    const { view, story } = this;
    // The run of a story is not the visitor's. A quiz is only a single question about the visitor's own run.
    if (!view || !this.restorable || !this.#isOwnRun || (story && !story.isQuiz)) return null;
    const { at, step } = view.frame.moment;
    return { ...this.restorable, at, step };
  }

  /** Adds `run`, unless it is null, to the runs that the visitor can go back to. Marks the open run as not the visitor's own. */
  #rememberReplaced(run: Left | null): void {
    if (run) this.left = [...this.left, run].slice(-MAX_REPLACED_RUNS);
    this.#isOwnRun = false;
  }

  /**
   * Reopens the last run in `left`, paused at the moment at which it was replaced, and removes it from that list. Does nothing if the list
   * is empty.
   */
  takeBack(): Promise<void> {
    return this.exclusive("opening your run", async () => {
      const run = this.left.at(-1);
      if (!run) return;
      await this.#reopen(run);
      this.left = this.left.slice(0, -1);
      this.changed();
    });
  }

  /** Reopens a run that was saved before the page was reloaded. The run is paused at the saved moment. */
  restore(run: Left): Promise<void> {
    return this.exclusive("opening your last run", () => this.#reopen(run));
  }

  /** Sets the runs that the visitor can go back to, as they were saved before the page was reloaded. */
  restoreLeft(left: readonly Left[]): void {
    this.left = left;
    this.changed();
  }

  /** Loads a saved run of the visitor, and replays it to the saved moment. The run is then paused. */
  async #reopen({ script, programs, at, step }: Left): Promise<void> {
    this.pause();
    const load = () => this.#load(script, programs);
    this.opened(await (programs === "run" ? this.#inFreshEngine(load) : load()), programs);
    this.story = null;
    this.#isOwnRun = true;
    await this.seekNow(at, step, "Replaying your run");
  }

  /**
   * Opens a run from its script, paused at the moment at which it was saved. `how` is the user's choice about user programs in the run:
   * "run" runs them, and "refuse" opens the run at its beginning without them. With null, a run that has programs is only stored in
   * `foreign`, so that the page asks the user.
   */
  openScript(json: string, how: "run" | "refuse" | null = null): Promise<void> {
    return this.exclusive("opening a run", async () => {
      const programs = programsIn(json);
      this.foreign = null;
      if (how === null && programs.length > 0) return this.askFirst({ json, programs });
      const consent = programs.length > 0 ? how : null;
      const load = () => this.#load(json, consent);
      const previous = this.#savedOwnRun();
      this.opened(await (consent === "run" ? this.#inFreshEngine(load) : load()), consent);
      this.#rememberReplaced(previous);
      this.#isOwnRun = true;
      this.story = null;
      const saved = consent === "refuse" ? null : savedMoment(json);
      if (saved !== null) await this.seekNow(saved.at, saved.step, "Replaying the run");
      this.pause();
      // The page shows a broken property by itself. Any other failure saved in the script, such as a test's time-out, needs a notice.
      const failure = this.view?.checks.every(({ holds }) => holds) && !this.notice ? failureIn(json) : null;
      // The headline of a protocol has no place for it.
      const kind = this.view?.config.protocol ? "info" : "failure";
      if (failure) this.say(`${sentence(failure.why)} Step back to see how it came to that.`, kind);
    });
  }

  /**
   * Opens a run that a search, a test or a judge has found. The visitor's own run is kept in `left`, so that they can go back to it. A
   * notice shows any error. `how` is as in `openScript`.
   */
  async openFound(json: string, how: "run" | null = null): Promise<void> {
    try {
      await this.openScript(json, how);
      this.#isOwnRun = false;
    } catch (error) {
      this.tellError(error);
    }
  }

  /**
   * Opens the run of a protocol that the visitor has written or has agreed to, and goes to the moment `to`. The run goes on playing if it
   * was. If the visitor's own run had no protocol, it is kept in `left`, so that they can go back to it.
   */
  openProtocol(script: string, to: { at: Micros; step?: number }): Promise<void> {
    return this.exclusive("opening the protocol", async () => {
      const previous = this.view?.config.protocol ? null : this.#savedOwnRun();
      const answer = await this.#load(script, "run");
      const seeking = this.engine.call(
        (host) => host.seek(to.at, to.step, FIRST_SEEK_BUDGET_MS, this.ask(true, null)),
        LONG_CALL_MS,
      );
      // The beginning of the run is not shown, so that the stage does not flicker at each pause in typing.
      this.opened({ ...answer, ...(await seeking) }, "run");
      this.#rememberReplaced(previous);
      this.#isOwnRun = true;
      this.story = null;
      await this.seekNow(to.at, to.step, "Running the protocol");
    });
  }

  /**
   * Opens a story's run (`script`), paused at the moment `from`. Later steps are not run yet, so the page cannot reveal answers. A protocol
   * in the script runs without the user's consent, because it ran already when the story was loaded.
   */
  openStory(story: OpenStory, script: string, from: Place): Promise<void> {
    return this.exclusive("opening a story", async () => {
      const previous = this.#savedOwnRun();
      const consent = protocolIn(script) ? "run" : null;
      const answer = await this.#load(script, consent);
      this.pause();
      this.foreign = null;
      if (this.story === null || this.story.isQuiz) this.#rememberReplaced(previous);
      this.story = story;
      this.opened(answer, consent);
      await this.seekNow(from.at, from.step, "Opening the story");
    });
  }

  /** Makes `story` the open story, and keeps the current run. */
  tell(story: OpenStory): void {
    this.story = story;
    this.changed();
  }

  /**
   * Pauses or plays. A story plays only to its next text or question. While a story's question is unanswered, this shows a notice instead
   * of playing.
   */
  toggle(): void {
    // To play on would give the answer away.
    // `asked` is the question that waits for an answer, and `picked` the choice that the user has selected but not submitted.
    const hasOpenQuestion = this.view !== null && !this.story?.isQuiz && !!this.story?.asked(this.view);
    // `goOn` submits that choice and plays to the story's next text. It returns false if none follows or the user changed the run.
    if (this.playing) this.pause();
    else if (hasOpenQuestion && this.story?.picked === null) this.say("Choose an answer first, or skip the question.");
    else if (!this.story?.goOn()) this.play();
  }

  /** Closes the open story or quiz. Its run stays open for free play. What the story did is not announced as an achievement (“feat”). */
  endStory(): void {
    // A quiz changes nothing in the run, so the achievements during a quiz are the visitor's own.
    // Only achievements after the step `featsAfter` are announced.
    if (!this.story?.isQuiz) this.featsAfter = Number.POSITIVE_INFINITY;
    this.story = null;
    this.changed();
  }

  /** Loads a saved run into the engine, with the input texts of its jobs. `consent` says whether its user programs may run. */
  async #load(json: string, consent: Consent): Promise<Answer> {
    const texts = await textsIn(json);
    const programs = consent === "run";
    // If users' code may run (`interprets`), calls of the engine get a longer time-out and can be cancelled.
    this.engine.interprets ||= programs;
    return this.engine.call((host) => host.openScript(json, texts, programs, this.ask(true, null)), LONG_CALL_MS);
  }

  /** Opens a run with user programs in a new engine, since they may take long or make it trap. If that fails, the old run stays open. */
  async #inFreshEngine<T>(open: () => Promise<T>): Promise<T> {
    const old = this.engine;
    this.engine = new Engine();
    this.engine.interprets = true;
    this.#isOpening = true;
    try {
      const opened = await open();
      old.discard();
      return opened;
    } catch (error) {
      this.engine.discard();
      this.engine = old;
      if (!(error instanceof EngineLost)) throw error;
      const why = error instanceof GivenUp ? "Cancelled" : `The engine stopped (${error.message})`;
      throw new Error(`${why} before the run was open. The previous run is still open.`);
    } finally {
      this.#isOpening = false;
    }
  }

  /** Cancels the long operation that is under way: opening a run, seeking or running ahead. */
  override cancel(): void {
    // `giveUp` rejects the engine's current call, so that `#inFreshEngine` goes back to the old engine.
    if (this.#isOpening) this.engine.giveUp();
    else super.cancel();
  }

  /** Pauses, and asks the user whether the programs of `run` may run. */
  askFirst(run: Connection["foreign"]): void {
    this.foreign = run;
    this.pause();
    this.changed();
  }

  /** Discards `run`, if it is still the run that waits for the user's consent to its programs. */
  dismissForeign(run: Connection["foreign"]): void {
    if (this.foreign !== run) return;
    this.foreign = null;
    this.changed();
  }

  /** Shows a note about a file that was just opened, after the notice that its opening has left. Does nothing if the note is empty. */
  remark(note: string): void {
    if (note) this.say(this.notice ? `${this.notice.text} ${note}` : note, this.notice?.kind);
  }

  /** Returns a new random seed from the engine. The run does not change. */
  freshSeed(): Promise<number> {
    return this.exclusive("drawing a seed", () => this.engine.call((host) => host.freshSeed()));
  }

  /** Stops playback and terminates the engine's worker. The connection cannot be used afterwards. */
  end(): void {
    this.halt();
    this.engine.end();
  }

  // ── Doing ──────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Does something to the cluster at the moment shown. A notice shows an error, or why the open task does not allow it. */
  act(...actions: Action[]): Promise<void> {
    return this.#allows(actions) ? this.enact(...actions) : Promise.resolve();
  }

  /** Returns true if the lesson's task, if there is one, allows these actions. Otherwise shows a notice with the reason. */
  #allows(actions: readonly Action[]): boolean {
    const { view, story } = this;
    // `allowed` is null unless a task is open. Its `refusal` returns the reason against some actions, or null.
    const allowed = view && story?.allowed(view);
    if (!view || !allowed) return true;
    // In a paused run an action has no visible effect yet. A second click is refused, because it would use up another allowed action.
    const isAgain =
      this.#lastAction.json === JSON.stringify(actions) && this.#lastAction.step === view.frame.moment.step;
    const why = isAgain ? "You have just done this. Let time go on to see what comes of it." : allowed.refusal(actions);
    if (why !== null) this.say(why);
    return why === null;
  }

  /** Applies actions to the cluster like `act`, but does not check whether the lesson's task allows them. */
  enact(...actions: Action[]): Promise<void> {
    const label = actions.map(describe).join(", ");
    return this.exclusive(label, async () => {
      await this.#applyActions(actions);
      this.#lastAction = { json: JSON.stringify(actions), step: this.view?.frame.moment.step ?? 0 };
      this.acted(actions);
    });
  }

  /** Returns what will happen in the next `within` microseconds if the user does nothing. The run does not change. */
  foresee(within: Micros): Promise<Ahead> {
    return this.exclusive("looking ahead", () => {
      const until = (this.view?.now ?? 0) + within;
      return this.engine.call((host) => host.run.ahead(until, FORESEE_BUDGET_MS), LONG_CALL_MS);
    });
  }

  /**
   * Pauses, then steps until `wanted` returns actions, and applies them if the lesson's task allows it. Returns false if `wanted` returned
   * none within `most` steps, or if the user cancelled. `label` names the work in the progress bar.
   */
  actWhen(label: string, wanted: (view: View) => Action[] | null, most: number): Promise<boolean> {
    this.pause();
    return this.exclusive(label, async () => {
      this.cancelled = false;
      for (let i = 0; i < most && this.view !== null && !this.cancelled; i++) {
        const actions = wanted(this.view);
        if (actions !== null) {
          this.setBusy(null);
          if (this.#allows(actions)) await this.#applyActions(actions);
          return true;
        }
        const refreshesPanels = i % 20 === 19;
        // `after` takes the step, and then fetches the data to show.
        this.take(await this.after((run) => run.step(), this.ask(refreshesPanels)));
        // Only a long wait gets a progress bar.
        if (i > 40) this.setBusy({ label, fraction: i / most });
      }
      this.setBusy(null);
      return false;
    });
  }

  /** Hides the visitor's achievements (“feats”, such as a split vote) up to this step. Later ones are still announced. */
  tellFeatsAfter(step: number): void {
    this.featsAfter = step;
    this.changed();
  }

  /**
   * Applies actions to the run in order, and has the achievements (“feats”) that follow announced. Without an open story, the run becomes
   * the visitor's own.
   */
  async #applyActions(actions: readonly Action[]): Promise<void> {
    this.featsAfter = Math.min(this.featsAfter, this.view?.frame.moment.step ?? 0);
    this.#isOwnRun ||= this.story === null;
    await this.#changeRun(async (run) => {
      for (const action of actions) await run.act(action);
    });
  }

  /** Submits a MapReduce job. If the job has a user program, the interpreter is loaded first. */
  submit(job: JobInput): Promise<void> {
    return this.exclusive("submitting a job", async () => {
      const hasUserProgram = typeof job.app === "object" && "script" in job.app;
      if (hasUserProgram) await this.#admitPrograms();
      await this.#changeRun((run) => run.submit(job), LONG_CALL_MS, hasUserProgram ? "run" : this.programs);
    });
  }

  /** Makes branch `id` the current one, and goes to the moment at which it forked, or to its end if it is the first branch. */
  switchBranch(id: number): Promise<void> {
    return this.exclusive("switching branches", async () => {
      const target = this.view?.branches.find((branch) => branch.id === id);
      // The achievements (“feats”) that the branch already has are not announced.
      this.featsAfter = Number.POSITIVE_INFINITY;
      await this.#changeRun((run) => run.switchBranch(id));
      const to = target?.forkedAt ?? target?.end;
      if (to) await this.seekNow(to.at, to.step, "Replaying the branch");
    });
  }

  /** Adds the saved run `json` as a branch named `label`, and goes to its saved moment. It must begin like the current run. */
  branchAs(json: string, label: string): Promise<void> {
    return this.exclusive("starting a branch", async () => {
      this.pause();
      const texts = await textsIn(json);
      await this.#changeRun((run) => run.branchAs(json, texts, label), LONG_CALL_MS);
      const saved = savedMoment(json);
      if (saved !== null) await this.seekNow(saved.at, saved.step, "Replaying the branch");
    });
  }

  /** Returns the state and the goroutine stacks of a server that runs the visitor's own Raft in Go; null if it is down or runs our Raft. */
  inside(node: NodeId): Promise<Inside | null> {
    return this.exclusive("looking into a program", () => this.engine.call((host) => host.inside(node)));
  }

  /** Returns the console output of a server that runs the visitor's own Raft in Go. */
  printed(node: NodeId): Promise<Printed[]> {
    return this.exclusive("reading what a program printed", () => this.engine.call((host) => host.printed(node)));
  }

  /** Returns the step with this number, then its cause, the cause of that, and so on. */
  why(step: number): Promise<ToldStep[]> {
    return this.exclusive("looking for causes", () => this.engine.call((host) => host.run.why(step)));
  }

  /** Checks the code of a user's MapReduce program. Returns its error; undefined if there is none. Loads the interpreter first. */
  checkScript(code: string): Promise<ScriptProblem | undefined> {
    return this.exclusive("checking the program", async () => {
      await this.#admitPrograms();
      return this.engine.call((host) => host.run.checkScript(code), LONG_CALL_MS);
    });
  }

  /** Runs a MapReduce job outside the cluster as a trial. Returns the error in its user program, if there is one. */
  tryJob(job: JobInput): Promise<ScriptProblem | undefined> {
    return this.exclusive("trying the program", async () => {
      await this.#admitPrograms();
      return this.engine.call((host) => host.run.tryJob(job), LONG_CALL_MS);
    });
  }

  /** Loads the interpreter for user programs. Throws if the user has refused to run the programs of this run. */
  async #admitPrograms(): Promise<void> {
    if (this.programs === "refuse")
      throw new Error(
        "This run holds a program that you chose not to run, and so runs none. Start a new run for a program of your own",
      );
    this.engine.interprets = true;
    await this.engine.call((host) => host.interpret(), LONG_CALL_MS);
  }

  /** Lists the MapReduce files on the nodes' disks. */
  files(): Promise<StoredFile[]> {
    return this.exclusive("listing files", () => this.engine.call((host) => host.run.files()));
  }

  /** Reads up to `count` bytes of a file on the disk of node `at`, starting at byte `from`. */
  file(at: number, name: string, from: number, count: number): Promise<string> {
    return this.exclusive("reading a file", () => this.engine.call((host) => host.run.file(at, name, from, count)));
  }

  /** Returns the output of the last MapReduce job; undefined if the job is not done. */
  jobOutput(): Promise<JobOutput | undefined> {
    return this.exclusive("reading the output", () => this.engine.call((host) => host.run.jobOutput(), LONG_CALL_MS));
  }

  /**
   * Returns the script of the run as JSON, saved at the moment shown. With `branch`, returns that branch's script, saved at its last
   * moment.
   */
  script(branch?: number): Promise<string> {
    const save = (run: Run) => (branch === undefined ? run.script() : run.scriptOf(branch));
    return this.exclusive("saving the run", () => this.engine.call((host) => save(host.run), LONG_CALL_MS));
  }

  /** Scrolls the servers' logs to begin at index `from`. With "latest" the view follows the end of the logs. */
  showLogs(from: number | "latest"): void {
    this.logsFrom = from;
    void this.refresh();
  }

  /** For tests only: makes the engine trap. */
  provokeTrap(): Promise<void> {
    return this.exclusive("a trap provoked by a test", () => this.engine.call((host) => host.run.provokeTrap()));
  }

  // ── Inside ─────────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Changes the run by calling `act`, shows the result, and stores the new script with the consent `programs`. `patience` is the time-out
   * in milliseconds.
   */
  async #changeRun(act: (run: Run) => Promise<unknown>, patience?: number, programs = this.programs): Promise<void> {
    const withScript = true;
    // `after` calls `act`, and then fetches the data to show.
    this.keep(await this.after(act, this.ask(true), patience, withScript), programs);
  }

  /** Replaces an engine that crashed, hung or was cancelled, and restores the run. `label` names the interrupted work in the notice. */
  protected async recover(label: string, lost: EngineLost): Promise<void> {
    // An engine that was ended for good is not replaced. After `discard`, the next call starts a new worker.
    if (this.engine.isOver) return;
    this.engine.discard();
    this.halt();
    const moment = this.view?.frame.moment;
    try {
      // No run was open yet, so there is none to restore.
      if (this.restorable === null) {
        const config = await this.defaults();
        this.opened(await this.engine.call((host) => host.open(config, this.ask(true)), LONG_CALL_MS), null);
        this.say(
          `The engine stopped (${lost.message}) while ${label}. A fresh one was started with a new run.`,
          "error",
        );
        return;
      }
      this.keep(await this.#load(this.restorable.script, this.restorable.programs));
      if (moment) await this.seekNow(moment.at, moment.step, "Restoring the run");
      if (lost instanceof GivenUp) {
        this.say(`Cancelled. The run is as it was at ${span(moment?.at ?? 0)}, paused.`);
        return;
      }
      this.say(
        `The engine stopped (${lost.message}) during: ${label}. ` +
          `A fresh one was started and your run restored to ${span(moment?.at ?? 0)}, just before that. It is paused; play on, or save it from Share.`,
        "error",
      );
    } catch (error) {
      this.say(
        `The engine stopped (${lost.message}) and could not be restored: ${errorText(error)}. Reload the page to begin again.`,
        "error",
      );
    }
  }
}

/** Names an action for a notice: `“crash” on node 2`. */
function describe(action: Action): string {
  return "node" in action ? `“${action.do}” on node ${action.node + 1}` : `“${action.do}”`;
}
