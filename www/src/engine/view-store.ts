// Holds the current `View`. The engine sends only what the view lacks, so this builds each request and merges each
// answer.

import type { Branch, Micros, Moment } from "@splitbrain/shared/internal/engine.js";
import { hasConcurrentRequests, laterView, type View } from "../model/view.js";
import type { Consent } from "./consent.js";
import { joinFlow, joinFrame, joinMarks, joinSteps, MAX_STEPS, withRulesOff } from "./join.js";
import { covers } from "./needs.js";
import type { SuspendedRun } from "./session-run.js";
import type { Answer, Query, ViewRequest } from "./worker/contract.js";

const MAX_STEPS_WHILE_PLAYING = 400;
/** The page looks ahead again when it knows less than this much of the future, in microseconds. */
const MIN_LOOK_AHEAD = 300_000;
/**
 * An answer is shown for at most this many microseconds. Some sentences and rates change with time alone, such as
 * “Nothing has been committed for 3 s” while all servers are down.
 */
const MAX_ANSWER_AGE = 250_000;
const NO_VERSIONS: ViewRequest["versions"] = { tasks: 0, flow: 0, checks: 0, config: 0 };

/** What decides the contents of a request. */
interface Wanted {
  readonly needed: Query;
  readonly playing: boolean;
  readonly auto: boolean;
}

interface Listener {
  /** Called before the first view of a run is made. */
  opened(): void;
  /** Called when a replay differs from the recorded steps. */
  mismatch(difference: string): void;
  /** Called when a branch has begun, whatever began it. `savedRun` is the saved run of the branch before it. */
  forked(branch: Branch, savedRun: string): void;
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
  #savedRuns: string[] = [];
  /** The moment at which the visitor left each branch for another. One that they left by acting in its past has none. */
  readonly leftAt = new Map<number, Moment>();
  /** The headline of the last move of each branch that ends by hand. */
  readonly results = new Map<number, string>();
  /** Whether the branches of a suspended run are being rebuilt. None of them is new. */
  isRebuilding = false;
  #runsOpened = 0;
  #changes = 0;
  /** The versions of the view's tasks, flow, checks and configuration. */
  #versions = NO_VERSIONS;
  /** The rules. The engine describes them once, and its frames say which of them are off. */
  #rules: View["rules"] | null = null;
  /** How many marks of this branch the engine has sent. The view of a long run keeps fewer. */
  #marksReceived = 0;
  /** The time before which the last answer can be shown. */
  #validUntil: Micros = 0;
  /** What the view has, or will have after the answer that is under way. */
  #asked: Query | null = null;
  /** Whether the last request was for the panels' data too. */
  #wasWhole = false;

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
      one.current ? { ...one, end } : { ...one, script: this.#savedRuns[one.id], leftAt: this.leftAt.get(one.id) },
    );
    return { ...this.restorable, at: moment.at, step: moment.step, branches, dropping };
  }

  /** Whether a part of the page needs something that has not been asked for. */
  get lacksNeeded(): boolean {
    return !this.#asked || !covers(this.#asked, this.wanted.needed);
  }

  /** Whether the panels' data are older than the picture's, or a panel needs other data. */
  get arePanelsStale(): boolean {
    return !this.#wasWhole || this.lacksNeeded;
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
  request(whole: boolean, view = this.view): ViewRequest {
    const { needed: query, playing } = this.wanted;
    // The flow and the hint come with every answer.
    this.#asked = whole ? query : this.#asked && { ...this.#asked, flow: query.flow, focus: query.focus };
    this.#wasWhole = whole;
    // Without a view, -1 matches no branch.
    const branch = view?.frame.moment.branch ?? -1;
    return {
      whole,
      query,
      steps: { branch, after: view?.steps.at(-1)?.number ?? 0, limit: playing ? MAX_STEPS_WHILE_PLAYING : MAX_STEPS },
      marks: { branch, from: view ? this.#marksReceived : 0 },
      versions: view ? this.#versions : NO_VERSIONS,
      rules: this.#rules === null,
      ahead: this.#needsLookAhead(view),
    };
  }

  /** Shows a newly opened run, and drops the old view. `programs` says whether its user programs may run. */
  opened(answer: Answer, programs: Consent): void {
    this.#runsOpened++;
    this.view = null;
    this.#savedRuns = [];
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
  take(answer: Answer, now?: number, before?: View["before"]): void {
    this.takeUnseen(answer, now, before);
    this.listener.changed();
  }

  /** Replaces `view` like `take`, but leaves the page as it is drawn. */
  takeUnseen(answer: Answer, now: number = answer.frame.moment.at, before: View["before"] = null): void {
    const old = this.view;
    if (answer.changed) this.restorable = { script: answer.changed.script, programs: this.programs };
    const frame = joinFrame(old?.frame, answer);
    if (answer.changed) this.#changes++;
    if (answer.changed) this.#savedRuns[frame.moment.branch] = answer.changed.script;
    if (frame.moment.step === frame.end.step) this.results.set(frame.moment.branch, frame.byHand ? frame.headline : "");
    // An answer leaves out what was not asked for, and what the page has already.
    const panels = answer.panels ?? old;
    const config = answer.config?.value ?? old?.config;
    const checks = answer.checks?.value ?? old?.checks;
    this.#rules ??= answer.rules ?? null;
    // The first answer of a run has everything.
    if (!panels || !config || !checks || !this.#rules) return;
    this.#rules = withRulesOff(this.#rules, frame.rulesOff);
    const flow = answer.flow ? joinFlow(old?.flow ?? null, answer.flow) : null;
    const shownTime = Math.max(now, frame.moment.at);
    // An earlier look ahead stays valid while the run is unchanged and the time shown lies within it.
    const ahead = answer.ahead ? { ...answer.ahead, from: frame.moment.at } : (old?.ahead ?? null);
    const isLookAheadValid = !answer.changed && ahead !== null && ahead.from <= shownTime && shownTime <= ahead.until;
    if (answer.marks) this.#marksReceived = answer.marks.from + answer.marks.list.length;
    this.#versions = {
      tasks: answer.tasks.version,
      flow: flow && answer.flow ? answer.flow.serial : 0,
      checks: answer.checks?.version ?? this.#versions.checks,
      config: answer.config?.version ?? this.#versions.config,
    };
    this.#validUntil = Math.min(answer.nextEventAt, frame.moment.at + MAX_ANSWER_AGE);
    this.view = {
      ...panels,
      opened: this.#runsOpened,
      changes: this.#changes,
      config,
      checks,
      rules: this.#rules,
      frame,
      now: shownTime,
      memoryBytes: answer.memoryBytes,
      ahead: isLookAheadValid ? ahead : null,
      steps: answer.steps ? joinSteps(old, answer.steps) : (old?.steps ?? []),
      marks: answer.marks ? joinMarks(old, answer.marks) : (old?.marks ?? []),
      flow,
      before,
    };
    if (old && !this.isRebuilding) this.#reportBranchChange(old, this.view);
    if (frame.mismatch !== null && old?.frame.mismatch !== frame.mismatch) this.listener.mismatch(frame.mismatch);
  }

  /** Reports a new branch, and a withdrawn request to drop a reply. */
  #reportBranchChange(old: View, { frame, branches }: View): void {
    const from = old.frame.moment;
    const to = frame.moment;
    const fork = to.branch >= old.branches.length ? branches[to.branch] : undefined;
    if (fork) this.listener.forked(fork, this.#savedRuns[from.branch] ?? "");

    if (!old.frame.dropping || frame.dropping) return;
    // The drop itself begins a branch if the reply was in the past.
    const wentOn = fork?.forkedAt ? fork.forkedAt.step >= from.step : to.branch === from.branch;
    if (!wentOn || to.step < from.step || to.at < from.at) this.listener.dropWithdrawn();
  }
}
