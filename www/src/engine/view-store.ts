// Holds the current `View`. The engine sends only what the view lacks, so this builds each request and merges each
// answer.

import type { Branch, Micros, Moment } from "@splitbrain/shared/internal/engine.js";
import { hasConcurrentRequests, laterView, type View } from "../model/view.js";
import type { Consent } from "./consent.js";
import { joinFlow, joinMarks, joinSteps, MAX_STEPS } from "./join.js";
import type { SuspendedRun } from "./session-run.js";
import type { Answer, Ask } from "./worker/contract.js";

const MAX_STEPS_WHILE_PLAYING = 400;
/** The page looks ahead again when it knows less than this much of the future, in microseconds. */
const MIN_LOOK_AHEAD = 300_000;
/**
 * An answer is shown for at most this many microseconds. Some sentences and rates change with time alone, such as
 * “Nothing has been committed for 3 s” while all servers are down.
 */
const MAX_ANSWER_AGE = 250_000;

/** What decides the contents of a request. `Connection` documents the fields. */
interface Wanted
  extends Readonly<
    Pick<Ask, "focus" | "operations" | "askedOperations" | "pinned" | "machines" | "history" | "service">
  > {
  readonly flow: boolean;
  readonly logsCount: number;
  readonly logsFrom: number | "latest";
  readonly playing: boolean;
  readonly auto: boolean;
}

interface Listener {
  /** Called before the first view of a run is made. */
  opened(): void;
  /** Called when a replay differs from the recorded steps. */
  mismatch(difference: string): void;
  /** Called when a branch has begun, whatever began it. `script` is the saved run of the branch before it. */
  forked(branch: Branch, script: string): void;
  /** Called when the engine no longer waits to drop a reply, because the run went back or to another branch. */
  dropWithdrawn(): void;
  changed(): void;
  /** Called in place of `changed` when only the time of the view has changed. */
  timePassed(view: View): void;
}

export class ViewStore {
  view: View | null = null;
  /** The saved run after its last successful change. After a trap a new engine starts from it. */
  restorable: { readonly script: string; readonly programs: Consent } | null = null;
  /** The saved run of each branch. A page that is being closed cannot wait for the engine to write them. */
  #scripts: string[] = [];
  /** The moment at which the visitor left each branch for another. One that they left by acting in its past has none. */
  readonly leftAt = new Map<number, Moment>();
  /** The headline of the last move of each branch that ends by hand. */
  readonly results = new Map<number, string>();
  /** Whether the branches of a suspended run are being rebuilt. None of them is new. */
  isRebuilding = false;
  #runsOpened = 0;
  /** The number of the update from which the view has its flow. */
  #flowSerial = 0;
  /** How many marks of this branch the engine has sent. The view of a long run keeps fewer. */
  #marksReceived = 0;
  /** The time before which the last answer can be shown. */
  #validUntil: Micros = 0;
  /** The queries of the last request, if that was for the panels' data too. */
  #panelQueries: string | null = null;

  constructor(
    private readonly wanted: Wanted,
    private readonly listener: Listener,
  ) {}

  get programs(): Consent {
    return this.restorable?.programs ?? null;
  }

  /** Returns all that is needed to reopen the run as it is now. */
  suspend(): SuspendedRun | null {
    if (!this.view || !this.restorable) return null;
    const { moment, end, dropping } = this.view.frame;
    const branches = this.view.branches.map((one) =>
      one.current ? { ...one, end } : { ...one, script: this.#scripts[one.id], leftAt: this.leftAt.get(one.id) },
    );
    return { ...this.restorable, at: moment.at, step: moment.step, branches, dropping };
  }

  /** Whether the panels' data are older than the picture's, or a panel has asked for other data since. */
  get arePanelsStale(): boolean {
    return this.#panelQueries !== this.#queries;
  }

  get #queries(): string {
    const { logsFrom, logsCount, operations, askedOperations, pinned, machines, history, service, focus, flow } =
      this.wanted;
    return JSON.stringify([
      logsFrom,
      logsCount,
      operations,
      askedOperations,
      pinned,
      machines,
      history,
      service,
      focus,
      flow,
    ]);
  }

  /** Returns true if `showAt` can show this time: nothing happens until then, and the view lacks nothing. */
  canShow(now: Micros): boolean {
    const { view } = this;
    if (!view || view.before || this.#needsLookAhead(view)) return false;
    return view.now <= now && now < this.#validUntil;
  }

  /** Shows the last answer at a later time. */
  showAt(now: Micros): void {
    if (!this.view) return;
    this.view = laterView(this.view, now);
    this.listener.timePassed(this.view);
  }

  #needsLookAhead(view: View | null): boolean {
    const { playing, auto } = this.wanted;
    if (!playing || !auto || (view && hasConcurrentRequests(view.frame))) return false;
    return (view?.ahead?.until ?? 0) - (view?.now ?? 0) < MIN_LOOK_AHEAD;
  }

  /**
   * Builds the request for the data that `view` lacks: its later steps and marks, the visible part of the logs and, at
   * automatic speed, a look ahead. `whole` asks for the panels' data too, and not only the cluster's state.
   */
  ask(whole: boolean, view = this.view): Ask {
    const { logsFrom, logsCount, operations, askedOperations, pinned, machines, history, service } = this.wanted;
    const { focus, playing } = this.wanted;
    this.#panelQueries = whole ? this.#queries : null;
    // Without a view, -1 matches no branch.
    const branch = view?.frame.moment.branch ?? -1;
    return {
      whole,
      focus,
      logs: { from: logsFrom, count: logsCount },
      steps: { branch, after: view?.steps.at(-1)?.number ?? 0, limit: playing ? MAX_STEPS_WHILE_PLAYING : MAX_STEPS },
      marks: { branch, from: view ? this.#marksReceived : 0 },
      operations,
      askedOperations,
      // The caller may have pinned a whole `Way`.
      pinned: pinned && { client: pinned.client, life: pinned.life, number: pinned.number },
      machines,
      history,
      service,
      flow: this.wanted.flow ? (view?.flow ? this.#flowSerial : 0) : null,
      ahead: this.#needsLookAhead(view),
    };
  }

  /** Shows a newly opened run, and drops the old view. `programs` says whether its user programs may run. */
  opened(answer: Answer, programs: Consent): void {
    this.#runsOpened++;
    this.view = null;
    this.#scripts = [];
    this.leftAt.clear();
    this.results.clear();
    this.listener.opened();
    this.keep(answer, programs);
  }

  /**
   * Shows the engine's answer. If the run was changed, stores the saved run and the consent `programs` in `restorable`.
   */
  keep(answer: Answer, programs: Consent = this.programs): void {
    if (answer.changed) this.restorable = { script: answer.changed.script, programs };
    this.take(answer);
  }

  /**
   * Replaces `view` with one made from the engine's answer, and redraws the page. `now`: the time to show, in
   * microseconds. `before`: the nodes before a single step.
   */
  take(answer: Answer, now: number = answer.frame.moment.at, before: View["before"] = null): void {
    const old = this.view;
    if (answer.changed) this.restorable = { script: answer.changed.script, programs: this.programs };
    const { frame } = answer;
    if (answer.changed) this.#scripts[frame.moment.branch] = answer.changed.script;
    if (frame.moment.step === frame.end.step) this.results.set(frame.moment.branch, frame.byHand ? frame.headline : "");
    // An answer has the panels' data only if they were asked for, and `changed` only if the run was opened or changed.
    const panels = answer.panels ?? old;
    const config = answer.changed?.config ?? old?.config;
    // The first answer of a run has everything.
    if (!panels || !config) return;
    const shownTime = Math.max(now, frame.moment.at);
    // An earlier look ahead stays valid while the run is unchanged and the time shown lies within it.
    const ahead = answer.ahead ? { ...answer.ahead, from: frame.moment.at } : (old?.ahead ?? null);
    const isLookAheadValid = !answer.changed && ahead !== null && ahead.from <= shownTime && shownTime <= ahead.until;
    if (answer.marks) this.#marksReceived = answer.marks.from + answer.marks.list.length;
    this.#flowSerial = answer.flow?.serial ?? 0;
    this.#validUntil = Math.min(answer.nextEventAt, frame.moment.at + MAX_ANSWER_AGE);
    this.view = {
      ...panels,
      opened: this.#runsOpened,
      config,
      frame,
      now: shownTime,
      memoryBytes: answer.memoryBytes,
      ahead: isLookAheadValid ? ahead : null,
      steps: answer.steps ? joinSteps(old, answer.steps) : (old?.steps ?? []),
      marks: answer.marks ? joinMarks(old, answer.marks) : (old?.marks ?? []),
      flow: answer.flow ? joinFlow(old?.flow ?? null, answer.flow) : null,
      before,
    };
    if (old && !this.isRebuilding) this.#reportTurn(old, this.view);
    if (frame.mismatch !== null && old?.frame.mismatch !== frame.mismatch) this.listener.mismatch(frame.mismatch);
    this.listener.changed();
  }

  /** Reports a new branch, and a withdrawn request to drop a reply. */
  #reportTurn(old: View, { frame, branches }: View): void {
    const from = old.frame.moment;
    const to = frame.moment;
    const fork = to.branch >= old.branches.length ? branches[to.branch] : undefined;
    if (fork) this.listener.forked(fork, this.#scripts[from.branch] ?? "");

    if (!old.frame.dropping || frame.dropping) return;
    // The drop itself begins a branch if the reply was in the past.
    const wentOn = fork?.forkedAt ? fork.forkedAt.step >= from.step : to.branch === from.branch;
    if (!wentOn || to.step < from.step || to.at < from.at) this.listener.dropWithdrawn();
  }
}
