// Changes the open run: actions, jobs and branches.

import { count } from "@splitbrain/shared/format.js";
import type { Action, Branch, JobInput, ReplyDrop } from "@splitbrain/shared/internal/engine.js";
import { countActionsAfter, type StoredProgram, savedMoment } from "@splitbrain/shared/saved-run.js";
import type { View } from "../model/view.js";
import { type CallQueue, LONG_CALL_MS, type Run } from "./call-queue.js";
import { programsOf } from "./job-queries.js";
import type { Notices } from "./notices.js";
import type { Player } from "./player.js";
import type { RunLoader } from "./run-loader.js";
import type { StoryGuard } from "./story-guard.js";
import { textsIn } from "./texts.js";
import type { ViewStore } from "./view-store.js";

export class RunEditor {
  /** The step of the user's first own action. Only later achievements are the user's. */
  achievementsAfter = Number.POSITIVE_INFINITY;

  constructor(
    private readonly queue: CallQueue,
    private readonly store: ViewStore,
    private readonly notices: Notices,
    private readonly player: Player,
    private readonly loader: RunLoader,
    private readonly stories: StoryGuard,
  ) {}

  /** Applies actions at the moment shown, whether or not a story's task allows them. Returns true, or rejects. */
  apply(actions: readonly Action[], done: () => void): Promise<boolean> {
    const label = actions.map(describe).join(", ");
    return this.queue.exclusive(label, async () => {
      await this.#applyActions(actions);
      this.stories.record(actions);
      done();
      return true;
    });
  }

  /**
   * Pauses, then steps until `wanted` returns actions, and applies them if the lesson's task allows it. Returns false
   * if `wanted` returned none within `maxSteps` steps, or if the user cancelled. `label` names the work in the progress
   * bar.
   */
  actWhen(label: string, wanted: (view: View) => Action[] | null, maxSteps: number): Promise<boolean> {
    this.player.autoPause();
    return this.queue.exclusive(label, async () => {
      this.queue.cancelled = false;
      for (let i = 0; i < maxSteps && this.store.view !== null && !this.queue.cancelled; i++) {
        const actions = wanted(this.store.view);
        if (actions !== null) {
          this.notices.setBusy(null);
          if (this.stories.allows(actions)) await this.#applyActions(actions);
          return true;
        }
        const refreshesPanels = i % 20 === 19;
        this.store.take(
          await this.queue.after((run) => run.step(), this.store.request(refreshesPanels), this.queue.timeout),
        );
        // Only a long wait gets a progress bar.
        if (i > 40) this.notices.setBusy({ label, fraction: i / maxSteps });
      }
      this.notices.setBusy(null);
      return false;
    });
  }

  /**
   * Has the engine drop the next answer to a client, if the lesson's task allows that. `null` withdraws the request.
   */
  dropNextReply(how: ReplyDrop | null): Promise<void> {
    // Which message it will be is not known yet.
    if (how !== null && !this.stories.allows([{ do: "flight", flight: 0, fate: "drop" }])) return Promise.resolve();
    return this.queue.exclusive("dropping the next reply", () => {
      this.loader.isOwnRun ||= this.stories.story === null;
      return this.#changeRun((run) => run.dropNextReply(how));
    });
  }

  /**
   * Applies actions in order. The achievements that follow are the user's. In free play, the run becomes the
   * visitor's own.
   */
  async #applyActions(actions: readonly Action[]): Promise<void> {
    this.achievementsAfter = Math.min(this.achievementsAfter, this.store.view?.frame.moment.step ?? 0);
    this.loader.isOwnRun ||= this.stories.story === null;
    await this.#changeRun(async (run) => {
      for (const action of actions) await run.act(action);
    });
  }

  /** Says that `branch` has just begun, and where the later actions of `savedRun`, its parent's saved run, are. */
  announceFork({ id, parent, forkedAt }: Branch, savedRun: string): void {
    if (parent === null || !forkedAt) return;
    // The later actions of a story are not the visitor's, and the story has its own way back to them.
    const { story, waiting } = this.stories;
    if ((story && !story.isQuiz) || (waiting && parent === 0)) return;

    const later = countActionsAfter(savedRun, forkedAt.step);
    const kept = later > 0 ? `your ${count(later, "later action")}` : "what happened next";
    const text = `This starts branch ${id + 1}. Branch ${parent + 1} keeps ${kept}.`;
    const firstStep = Math.min(forkedAt.step + 1, this.store.view?.frame.moment.step ?? 0);
    const isStillThere = ({ frame }: View) => frame.moment.branch === id && frame.moment.step >= firstStep;
    this.notices.showWhile(`${text} Choose it under Branch, below the picture.`, isStillThere);
  }

  /** Submits a MapReduce job. If the job has a user program, the interpreter is loaded first. */
  submit(job: JobInput): Promise<void> {
    return this.queue.exclusive("submitting a job", async () => {
      const programs = programsOf(job);
      await this.admitPrograms(programs);
      this.loader.isOwnRun ||= this.stories.story === null;
      await this.#changeRun((run) => run.submit(job), LONG_CALL_MS, programs.length > 0 ? "run" : this.store.programs);
    });
  }

  /** Makes branch `id` the current one, and goes to where the visitor left it. */
  switchBranch(id: number): Promise<void> {
    return this.queue.exclusive("switching branches", async () => {
      const { view, leftAt } = this.store;
      const target = view?.branches.find((branch) => branch.id === id);
      // Another run may have been opened since the choice.
      if (!view || !target || target.current) return;
      const to = leftAt.get(id) ?? target.end;
      leftAt.delete(id);
      leftAt.set(view.frame.moment.branch, view.frame.moment);

      // The achievements that the branch already has are not earned again.
      this.achievementsAfter = Number.POSITIVE_INFINITY;
      await this.#changeRun((run) => run.switchBranch(id));
      await this.player.seekNow(to.at, to.step, "Replaying the branch");
    });
  }

  /**
   * Adds the saved run `json` as a branch named `label`, and goes to its saved moment. It must begin like the current
   * run.
   */
  branchAs(json: string, label: string): Promise<void> {
    return this.queue.exclusive("starting a branch", async () => {
      this.player.autoPause();
      const texts = await textsIn(json);
      await this.#changeRun((run) => run.branchAs(json, texts, label), LONG_CALL_MS);
      const saved = savedMoment(json);
      if (saved !== null) await this.player.seekNow(saved.at, saved.step, "Replaying the branch");
    });
  }

  /** Loads the interpreters for these programs. Throws if the user has refused to run the programs of this run. */
  async admitPrograms(programs: readonly StoredProgram[]): Promise<void> {
    if (programs.length === 0) return;
    if (this.store.programs === "refuse")
      throw new Error(
        "You chose not to run the programs of this run, so it cannot run any. Start a new run to use your own program",
      );
    await this.queue.loadInterpreters(programs);
  }

  /** Changes the run by calling `act`, shows the result, and stores the saved run with the consent `programs`. */
  async #changeRun(
    act: (run: Run) => Promise<unknown>,
    timeout = this.queue.timeout,
    programs = this.store.programs,
  ): Promise<void> {
    const withSavedRun = true;
    this.store.keep(await this.queue.after(act, this.store.request(true), timeout, withSavedRun), programs);
  }
}

/** Names an action for a notice: `“crash” on node 2`. */
function describe(action: Action): string {
  return "node" in action ? `“${action.do}” on node ${action.node + 1}` : `“${action.do}”`;
}
