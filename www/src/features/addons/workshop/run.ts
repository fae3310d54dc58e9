// The run of the protocol on the stage: the user's own run, a counterexample, or a test run of a challenge.

import { protocolIn, savedMoment } from "@splitbrain/shared/saved-run.js";
import type { Connection } from "../../../engine/connection.js";
import { withoutExam } from "./challenges/exam.js";
import { freshRun, withProtocol } from "./check.js";
import type { ProtocolDocument } from "./document.js";

export class ProtocolRun {
  /** The number of actions that were dropped because they do not apply to the version on the stage. */
  leftOut = 0;
  /** Whether the actions on the stage are those of a counterexample. */
  isFound = false;

  /** The last value of `view.opened`, which numbers the runs of the page. */
  #lastSeenRun = 0;
  #isOpening = false;
  /**
   * The saved run whose actions each new version replays, so that an action which one version must drop can return in
   * the next. It is valid while the connection's run is still `recorded`, that is until the user adds an action.
   */
  #base: { readonly script: string; readonly recorded: string | null } | null = null;
  /** The user's own run, while that of a search or of a challenge is on the stage. */
  #usersRun: string | null = null;

  constructor(
    private readonly connection: Connection,
    private readonly document: ProtocolDocument,
    private readonly onShown: () => void,
  ) {}

  /**
   * Whether the stage shows the run of a search or a challenge, whose requests are not those that the protocol plans
   * with `client(…)`.
   */
  get isVisiting(): boolean {
    const { whole, code } = this.document.working;
    // `quiet` is set in a run whose client leaves out the planned requests.
    return this.isFound || whole !== code || Boolean(this.connection.view?.config.protocol?.quiet);
  }

  reset(): void {
    this.leftOut = 0;
    this.isFound = false;
    this.#usersRun = this.#base = null;
  }

  /** Returns true, once, if run number `opened` was opened outside the workshop. */
  noticeForeignRun(opened: number): boolean {
    const isForeign = opened !== this.#lastSeenRun && !this.#isOpening;
    this.#lastSeenRun = opened;
    if (isForeign) this.isFound = false;
    return isForeign;
  }

  /**
   * Shows a new version at the same moment and with the same actions as the one before. `whole` is `text` with any
   * exam.
   */
  async update(text: string, whole: string, nodes: number): Promise<void> {
    const { connection } = this;
    if (!connection.view?.config.protocol) return;
    const { opened } = connection.view;
    // A counterexample has its own requests, and would ignore new `client(…)` lines. So it is left when those change.
    const requestsChanged = this.isFound && requestLines(text) !== requestLines(this.document.working.code);
    const base = requestsChanged ? (this.#usersRun ?? (await freshRun(whole, nodes))) : await this.#currentSavedRun();
    const { script, leftOut } = await withProtocol(base, whole, nodes);
    // Another run may have been opened meanwhile.
    if (connection.view?.opened !== opened) return;
    if (requestsChanged) this.isFound = false;
    await this.show(script, { at: connection.view.now });
    if (requestsChanged)
      connection.showNotice(
        "The planned requests have changed, so the stage shows them instead of the counterexample.",
      );
    this.#base = { script: base, recorded: connection.recorded };
    this.leftOut = leftOut;
  }

  /** Shows a counterexample (`isFound`) or a challenge's run at its saved moment, and keeps the user's run. */
  async visit(savedRun: string, isFound: boolean): Promise<void> {
    if (!this.isVisiting) this.#usersRun = await this.#currentSavedRun();
    this.connection.pause();
    this.#takeNodesOf(savedRun);
    this.isFound = isFound;
    await this.show(savedRun, savedMoment(savedRun) ?? { at: 0 });
  }

  /**
   * Returns a run with the requests of the `client(…)` lines. It has the user's earlier faults after a visit, and else
   * no faults.
   */
  async plannedSavedRun(): Promise<string> {
    const { working, source } = this.document;
    const usersRun = this.isVisiting ? this.#usersRun : null;
    // An exam sets its own number of nodes, so the earlier number is restored.
    const nodesBeforeExam = (usersRun ? protocolIn(usersRun)?.nodes : null) ?? source?.nodes;
    const nodes = (working.whole !== working.code ? nodesBeforeExam : null) ?? working.nodes;
    return usersRun ? (await withProtocol(usersRun, working.code, nodes)).script : freshRun(working.code, nodes);
  }

  /** Ends any visit, and shows a saved run at its start. */
  async showOwn(savedRun: string): Promise<void> {
    this.#takeNodesOf(savedRun);
    this.reset();
    await this.show(savedRun, { at: 0 });
  }

  /** Plays the run again, with all its actions. A counterexample stops at its violation. */
  async replay(): Promise<void> {
    const { connection } = this;
    const violation = this.isFound ? connection.view?.checks.find(({ violation }) => violation)?.violation : null;
    connection.pause();
    const playback = connection.deferPlayback();
    await connection.seek(0, 0);
    return violation ? playback.playTo(violation.at, violation.step) : playback.play();
  }

  /**
   * Opens a saved run at the moment `to`, and makes its protocol the `working` version. Throws if it cannot be opened.
   */
  async show(savedRun: string, to: { at: number; step?: number }): Promise<void> {
    const { connection, document } = this;
    const before = document.working;
    const protocol = protocolIn(savedRun);
    const whole = protocol?.script.code ?? "";
    document.working = { code: withoutExam(whole), whole, nodes: protocol?.nodes ?? 0 };
    this.#base = null;
    this.leftOut = 0;
    this.#isOpening = true;
    try {
      await connection.openProtocol(savedRun, to);
    } catch (error) {
      if (connection.view?.config.protocol?.script.code !== whole) document.working = before;
      throw error;
    } finally {
      this.#isOpening = false;
      this.#lastSeenRun = connection.view?.opened ?? 0;
    }
    document.saveWorking();
    this.onShown();
  }

  /** Gives the editor a run's number of nodes, unless the user has chosen a number that is not on the stage yet. */
  #takeNodesOf(savedRun: string): void {
    const { document } = this;
    if (document.nodes === document.working.nodes) document.nodes = protocolIn(savedRun)?.nodes ?? document.nodes;
  }

  /** Returns the run on the stage with all its actions, also those after the moment shown. */
  async #currentSavedRun(): Promise<string> {
    const { recorded, view } = this.connection;
    return this.#base?.recorded === recorded ? this.#base.script : this.connection.savedRun(view?.frame.moment.branch);
  }
}

const requestLines = (code: string): string => code.match(/^.*\bclient\s*\(.*$/gm)?.join("\n") ?? "";
