// Keeps another run in step with the open one: another branch of it, or a story. A second engine, the companion, holds
// the other run. `here` is this run's view, and `there` the other's. This file draws nothing.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import type { Branch } from "@splitbrain/shared/internal/engine.js";
import type { Difference } from "@splitbrain/shared/internal/extras.js";
import { state } from "lit/decorators.js";
import { firstDifference } from "../../../engine/extras.js";
import { type CatalogueStory, listing } from "../../../engine/stories.js";
import type { Highlight } from "../../../model/operation-trace.js";
import type { View } from "../../../model/view.js";
import { Panel } from "../../../ui/panel.js";
import { commonStep, differing, otherOf } from "./differences.js";
import { SecondConnection } from "./second-connection.js";
import { type ComparedStory, defaultStoryBeside, openComparedStory } from "./story.js";

/** Both runs at one moment. */
interface Pair {
  readonly here: View;
  readonly there: View;
  /** By how much the clock of the other run is ahead. */
  readonly ahead: number;
  /** The nodes that differ. */
  readonly highlight: Highlight;
}

export abstract class TwoRuns extends Panel {
  /** The branch that the user has chosen for the other side, by its number, or the story, by its name. */
  @state() protected chosen: string | null = null;
  @state() protected stories: readonly CatalogueStory[] = [];
  /** The story on the other side, once it is open. */
  @state() protected comparedStory: ComparedStory | null = null;
  /** What is drawn. Both sides change together, so that their clocks always agree. */
  @state() protected pair: Pair | null = null;
  /** Null if the runs are equal; undefined until that is known. */
  @state() protected difference: Difference | null | undefined;
  @state() protected problem: string | null = null;

  protected secondConnection: SecondConnection | null = null;
  /** The branch that the companion holds or opens, and whether it is open. */
  #otherRun = { name: "", isOpen: false };
  #isSyncing = false;
  /** While the two sides are exchanged, the other one does not follow. */
  protected isSwapping = false;
  /** The two runs that were compared last. */
  #comparedKey = "";
  #comparedChanges = 0;

  override connectedCallback() {
    super.connectedCallback();
    this.secondConnection = new SecondConnection(() => this.#showReadOnlyNotice());
    this.#otherRun = { name: "", isOpen: false };
    // Without a network there are no stories to choose from, but branches all the same.
    void listing().then(
      ({ stories }) => {
        this.stories = stories;
      },
      () => {},
    );
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.secondConnection?.end();
    this.secondConnection = null;
  }

  #showReadOnlyNotice() {
    const aboutStory = "This story is read-only here. Open it in Learn to change it.";
    const aboutBranch = "The other branch is read-only. Click Swap to change it.";
    this.connection.showNotice(this.comparedStory ? aboutStory : aboutBranch);
  }

  protected get story(): CatalogueStory | undefined {
    // Without a choice, a run of two-phase commit gets Raft's election beside it, and any other run gets no story.
    const name = this.chosen ?? defaultStoryBeside(this.view);
    return this.stories.find((story) => story.name === name);
  }

  /** The branch that is shown beside this run; undefined if a story is shown, or if there is no other branch. */
  protected get otherBranch(): Branch | undefined {
    if (this.story) return undefined;
    return otherOf(this.view.branches, this.chosen === null ? null : Number(this.chosen));
  }

  protected get currentBranch(): number {
    return this.view.frame.moment.branch;
  }

  protected override willUpdate() {
    const { story, otherBranch } = this;
    if (story) this.#followStory(story);
    else if (otherBranch && !this.isSwapping) this.#followBranch(otherBranch.id);
  }

  /** Opens the story if it is not open yet, and moves it to the moment shown. */
  #followStory(story: CatalogueStory) {
    const name = `${this.view.opened} ${story.name}`;
    if (name !== this.#otherRun.name)
      void this.#openOtherSide(name, (secondConnection) => this.#openStory(secondConnection, story));
    void this.#syncOtherSide();
  }

  /** Opens the branch if it is not open yet, finds the first difference after a change, and moves to the moment shown. */
  #followBranch(branch: number) {
    const name = `${this.view.opened} ${branch}`;
    if (name !== this.#otherRun.name)
      void this.#openOtherSide(name, (secondConnection) => this.#openBranch(secondConnection, branch));

    const compared = `${name} ${this.currentBranch}`;
    const hasChanged = compared !== this.#comparedKey || this.view.changes !== this.#comparedChanges;
    if (hasChanged) void this.#compare(branch, compared);
    void this.#syncOtherSide();
  }

  /** Opens a branch of this run in the second engine, `secondConnection`. Returns null, because a branch has no story. */
  async #openBranch(secondConnection: SecondConnection, branch: number) {
    await secondConnection.openSavedRun(await this.connection.savedRun(branch), this.connection.programs);
    return null;
  }

  #openStory(secondConnection: SecondConnection, story: CatalogueStory): Promise<ComparedStory> {
    this.connection.pause();
    return openComparedStory(secondConnection, story, this.view.now);
  }

  /**
   * Opens the other side's run by calling `open`. `name` identifies that run. The result is dropped if a newer call was
   * made.
   */
  async #openOtherSide(name: string, open: (secondConnection: SecondConnection) => Promise<ComparedStory | null>) {
    const otherRun = { name, isOpen: false };
    this.#otherRun = otherRun;
    this.problem = null;
    if (this.comparedStory || this.story) this.pair = null;
    try {
      const comparedStory = this.secondConnection && (await open(this.secondConnection));
      if (otherRun !== this.#otherRun) return;
      this.comparedStory = comparedStory;
      otherRun.isOpen = true;
      void this.#syncOtherSide();
    } catch (error) {
      if (otherRun === this.#otherRun) this.problem = sentence(errorText(error));
    }
  }

  /**
   * Moves the second engine to the moment that this run shows, and draws both. Moments that pass meanwhile are skipped.
   * Errors go to `problem`.
   */
  async #syncOtherSide() {
    if (this.#isSyncing) return;
    this.#isSyncing = true;
    try {
      while (this.#otherRun.isOpen && !this.isSwapping && !this.#isPairCurrent) {
        const { secondConnection } = this;
        if (!secondConnection || !(this.comparedStory || this.otherBranch)) break;
        await this.#moveTowardsView(secondConnection);
      }
    } catch (error) {
      if (this.secondConnection) this.problem = sentence(errorText(error));
    } finally {
      this.#isSyncing = false;
    }
  }

  /** Moves the second engine for a limited real time. If it arrives at the moment shown, both views are drawn. */
  async #moveTowardsView(secondConnection: SecondConnection) {
    const { view: here, otherBranch, comparedStory } = this;
    const otherRun = this.#otherRun;
    const ahead = comparedStory?.ahead ?? 0;
    // Both branches have to show their logs from the same index, so that their entries can be compared.
    secondConnection.need(this, { logsFrom: comparedStory || here.logs.followsEnd ? "latest" : here.logs.from });
    // A story shares no step with this run.
    const lastSharedStep = otherBranch ? commonStep(here.branches, this.currentBranch, otherBranch.id) : -1;

    const hasArrived = await secondConnection.follow(here, lastSharedStep, ahead);
    if (hasArrived && secondConnection.view && otherRun === this.#otherRun)
      this.#setPair(here, secondConnection.view, ahead);
  }

  /**
   * Whether the pair that is drawn is up to date: it has this run's current view and the current offset between the
   * clocks.
   */
  get #isPairCurrent(): boolean {
    return this.view === this.pair?.here && this.pair.ahead === (this.comparedStory?.ahead ?? 0);
  }

  /** Sets the two views that are drawn. The clock of `there` is `ahead` microseconds ahead of the clock of `here`. */
  #setPair(here: View, there: View, ahead: number) {
    // Nodes of different systems are not compared.
    const nodes = this.comparedStory ? [] : differing(here.frame, there.frame);
    this.pair = { here, there, ahead, highlight: { nodes, entries: [] } };
  }

  /**
   * Stores the first difference between the current branch and `branch` in `difference`. `compared` is a key that
   * detects outdated results.
   */
  async #compare(branch: number, compared: string) {
    const { changes } = this.view;
    this.#comparedKey = compared;
    this.#comparedChanges = changes;
    this.difference = undefined;
    // False once a newer comparison has begun.
    const isLatest = () => compared === this.#comparedKey && changes === this.#comparedChanges;
    try {
      const here = await this.connection.savedRun(this.currentBranch);
      const there = await this.connection.savedRun(branch);
      const difference = await firstDifference(here, there, this.connection.programs === "run");
      if (isLatest()) this.difference = difference;
    } catch (error) {
      if (isLatest()) this.problem = sentence(errorText(error));
    }
  }
}
