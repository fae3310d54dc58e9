// The state of the protocol editor (the “workshop”): the JavaScript protocol that the visitor writes, its last version that worked, and
// the run of that version. This file draws nothing.
//
// The *stage* is the picture of the run. A run is saved as a *script*, which lists its *acts*: the faults and requests. A *trial* is a
// few short runs that check a text before it goes on the stage. A *claim* is a property that the protocol asserts. A *challenge* is an
// exercise whose test code, the *exam*, is added to the visitor's code; `whole` is the code with the exam. A *draft* is an edited text in
// the browser's storage.

import { protocolIn, savedMoment } from "@splitbrain/shared/saved-run.js";
import type { ReactiveControllerHost } from "lit";
import type { ProtocolMistake, ProtocolTrial } from "splitbrain/extras";
import type { Connection } from "../../engine/connection.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { underSameExam, withoutExam } from "./challenge-exam.js";
import { Breaking, type Outcome } from "./counterexample-search.js";
import {
  keepLastCode,
  keepLastKey,
  lastCode,
  lastKey,
  protocolDraft,
  type SavedProtocol,
  savedProtocol,
  type Version,
} from "./drafts.js";
import { busyStretches } from "./pace.js";
import { draftKeyOf, OWN, ownSource, type Source, sourceNamed } from "./sources.js";
import { freshRun, interpreter, refusal, tryProtocol } from "./trial.js";

/** After so many milliseconds without a key the text is run. */
const PAUSE_MS = 450;

const workshops = new WeakMap<Connection, Workshop>();

/** Returns the workshop of a cluster. */
export function workshopOf(connection: Connection): Workshop {
  const workshop = workshops.get(connection) ?? new Workshop(connection);
  workshops.set(connection, workshop);
  return workshop;
}

/** Opens the protocol that an address names after `#protocol=`. Throws if there is none. */
export async function openNamed(connection: Connection, name: string): Promise<void> {
  connection.say("Loading the interpreter…");
  await workshopOf(connection).open(await sourceNamed(name));
}

export class Workshop {
  /** Whether the source was opened by its name or from a file, and did not come with a run. */
  isChosen = false;
  /** The number of nodes that the visitor wants. */
  nodes = 3;
  /** The version on the stage. */
  working: Version = { code: "", whole: "", nodes: 0 };
  /** The last trial, with the text that was tried. */
  trial: (ProtocolTrial & { readonly text: string }) | null = null;
  /** The names of a node's fields in the last version that loaded, such as `acceptor.promised`. */
  fields: readonly string[] = [];
  /** The number of acts that were dropped because they do not apply to the version on the stage. */
  leftOut = 0;
  /** Whether the text will be tried soon, or is being tried. */
  isPending = false;
  /** Whether the acts on the stage are those that a search has found. */
  isFound = false;
  /** The search keeps the list of the elements that show the workshop, and redraws them. */
  readonly search = new Breaking();

  /** What the text began as, and the draft that holds the text; null until a protocol is open. */
  #editing: { readonly source: Source; readonly draft: Draft } | null = null;
  /** Ends when all earlier work on the run is done. */
  #queue: Promise<unknown> = Promise.resolve();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The number of the run that `follow` saw last. */
  #lastSeenRun = 0;
  /** Whether the run that is being opened is the workshop's own. */
  #isOpening = false;
  /**
   * The script whose acts each new version replays, so that an act which one version must drop can return in the next. It is valid while
   * the connection's script is still `recorded`, that is until the visitor adds an act.
   */
  #base: { readonly script: string; readonly recorded: string | null } | null = null;
  /** The visitor's own run, while that of a search or of a challenge is on the stage. */
  #visitorsScript: string | null = null;

  /** Tells the connection which time spans of a protocol's run to play slowly: those in which messages leave or arrive. */
  constructor(readonly connection: Connection) {
    connection.followed = ({ frame }) => (frame.protocol ? busyStretches(frame) : []);
  }

  /** Redraws an element after each change of the workshop or its search, while the element is in the page. */
  redraws(element: ReactiveControllerHost): void {
    this.search.redraws(element);
  }

  get source(): Source | null {
    return this.#editing?.source ?? null;
  }

  get draft(): Draft | null {
    return this.#editing?.draft ?? null;
  }

  /** The text in the editor. */
  get text(): string {
    return this.draft?.text ?? "";
  }

  /** Whether the stage runs the text in the editor. */
  get isCurrent(): boolean {
    return this.text === this.working.code && this.nodes === this.working.nodes;
  }

  /** The result of the last search for a broken claim; null if there is none for the version on the stage. */
  get outcome(): Outcome | null {
    const { outcome } = this.search;
    return outcome?.code === this.working.code && outcome.nodes === this.working.nodes ? outcome : null;
  }

  /**
   * The error in the editor's text, or null. `where` says how it showed: the text does not load, a node crashed on the stage, or a node
   * crashed in the trial.
   */
  get mistake(): (ProtocolMistake & { readonly where: "loading" | "stage" | "trial" }) | null {
    const trial = this.trial?.text === this.text ? this.trial : null;
    if (trial?.mistake && !trial.runs) return { ...trial.mistake, where: "loading" };
    const failure = this.isCurrent ? this.connection.view?.frame.protocol?.failure : null;
    if (failure) return { ...failure, where: "stage" };
    return trial?.mistake ? { ...trial.mistake, where: "trial" } : null;
  }

  // ── Opening ────────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Puts a source into the editor, with the visitor's changes, and plays it from the start. If that text cannot run, the stage shows its
   * last working version, or else `otherwise`. Throws if nothing can run.
   */
  open(source: Source, otherwise?: Source): Promise<void> {
    return this.#enqueue(async () => {
      const draft = this.#saved(source);
      const { text, nodes } = draft ?? { text: source.code, nodes: source.nodes };
      const trial = await tryProtocol(text, nodes);
      const fallbacks = [draft?.working, draft ? source : undefined, otherwise];
      const version = trial.runs ? { code: text, nodes } : await firstThatRuns(fallbacks);
      if (!version) throw refusal(trial.mistake);
      const script = await freshRun(version.code, version.nodes);
      this.isChosen = true;
      this.setSource(source, nodes);
      this.#recordTrial(trial, text);
      await this.#show(script, { at: 0 });
      this.#autoplay();
    });
  }

  /**
   * Loads the protocol of the open run into the editor, if a link, a lesson or a reload has opened that run. Call it after each change of
   * the view.
   */
  follow(): void {
    const { view } = this.connection;
    const protocol = view?.config.protocol;
    if (!view || view.opened === this.#lastSeenRun) return;
    // `opened` numbers the runs that the page has opened.
    this.#lastSeenRun = view.opened;
    const { whole, nodes } = this.working;
    if (this.#isOpening) return;
    this.isFound = false;
    this.search.forget();
    if (protocol && (protocol.script.code !== whole || protocol.nodes !== nodes))
      this.#reportErrors(this.#enqueue(() => this.#adoptProtocol(view.opened, protocol.script.code, protocol.nodes)));
  }

  /**
   * Puts the protocol of run number `opened` into the editor, with the visitor's draft if that belongs to it. `whole` is the run's code,
   * including a challenge's test code (its “exam”). Does nothing if another run is opened meanwhile.
   */
  async #adoptProtocol(opened: number, whole: string, nodes: number): Promise<void> {
    const code = withoutExam(whole);
    const key = this.connection.draftScope ? null : lastKey();
    const lastSource = this.source ?? (key === null ? null : await sourceNamed(key).catch(() => null));
    const draft = lastSource && this.#saved(lastSource);
    const runsDraft = draft?.working.code === code || (!this.source && key !== null && code === lastCode(key));
    // A story of the open protocol runs the original, and the visitor's changes stay in the editor.
    const isFromLastSource = runsDraft || (lastSource?.code === code && (!draft || this.connection.story !== null));
    const source = lastSource && isFromLastSource ? lastSource : await ownSource(code, nodes);
    if (this.connection.view?.opened !== opened) return;
    const saved = this.#saved(source);
    this.working = { code, whole, nodes };
    this.isChosen = false;
    this.setSource(source, saved && saved.text !== code ? saved.nodes : nodes);
    const { text } = this;
    this.#recordTrial(await tryProtocol(underSameExam(text, whole), this.nodes), text);
  }

  /** Puts a source into the editor, with its draft, and drops the trial, the search and the saved runs of the previous one. Runs nothing. */
  setSource(source: Source, nodes: number): void {
    const { draftScope } = this.connection;
    const draft = protocolDraft(draftKeyOf(source, draftScope));
    draft.original = source.code;
    draft.reload();
    this.#editing = { source, draft };
    clearTimeout(this.#timer);
    this.search.forget();
    Object.assign(this, { nodes, trial: null, leftOut: 0, isPending: false, isFound: false });
    this.#visitorsScript = this.#base = null;
    if (!draftScope) keepLastKey(source.key);
    this.search.redraw();
  }

  #saved(source: Source): SavedProtocol | null {
    return savedProtocol(draftKeyOf(source, this.connection.draftScope));
  }

  // ── Writing ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Takes what the visitor has typed, and runs it after a pause. */
  type(text: string): void {
    if (text === this.text) return;
    this.draft?.edit(text, this.#entryFor(text));
    this.#onEdit(PAUSE_MS);
  }

  /** Makes a prepared change of the text, or changes the number of nodes, and runs that at once. */
  set({ text = this.text, nodes = this.nodes }: { text?: string; nodes?: number }): void {
    const { draft } = this;
    // A prepared change of a text that the visitor has not written is not the visitor's work either.
    if (draft && (draft.text === draft.original || draft.supplied.has(draft.text))) draft.supplied.add(text);
    this.nodes = nodes;
    draft?.edit(text, this.#entryFor(text));
    this.#onEdit(0);
  }

  /** Replaces the text by the original, a solution or another version, and runs that at once. The visitor's own text is set aside. */
  replace(text: string): void {
    this.draft?.replace(text, this.#entryFor(text));
    this.#onEdit(0);
  }

  /** Handles an edit: ends a running search, and runs the text after `pause` milliseconds without another edit. */
  #onEdit(pause: number): void {
    if (this.search.isRunning) this.search.forget();
    this.isPending = true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#reportErrors(this.#enqueue(() => this.#rerun())), pause);
    this.search.redraw();
  }

  /** Tries the text and, if it runs, shows it at the same moment and with the same acts as the version before. */
  async #rerun(): Promise<void> {
    if (!this.isPending) return;
    const { text, nodes, connection } = this;
    /** Whether the text and the number of nodes are still those that are being tried. */
    const isLatest = () => text === this.text && nodes === this.nodes;
    try {
      const code = underSameExam(text, this.working.whole);
      const trial = await tryProtocol(code, nodes);
      if (!isLatest()) return;
      this.#recordTrial(trial, text);
      if (!trial.runs || this.isCurrent || !connection.view?.config.protocol) return;
      const { opened } = connection.view;
      // The minimized run of a search has its own requests, and would ignore new `client(…)` lines. So it is left when those change.
      const requestsChanged = this.isFound && requestLines(text) !== requestLines(this.working.code);
      const base = requestsChanged
        ? (this.#visitorsScript ?? (await freshRun(code, nodes)))
        : await this.#currentScript();
      const { script, leftOut } = await (await interpreter()).withProtocol(base, code, nodes);
      // Another run may have been opened meanwhile.
      if (connection.view?.opened !== opened) return;
      if (requestsChanged) this.isFound = false;
      await this.#show(script, { at: connection.view.now });
      if (requestsChanged)
        connection.say("The planned requests have changed, so the stage shows them in place of the small run.");
      this.#base = { script: base, recorded: connection.recorded };
      this.leftOut = leftOut;
    } finally {
      if (isLatest()) this.isPending = false;
      this.search.redraw();
    }
  }

  /** Returns the script of the run on the stage with all its acts (faults and requests), also those after the moment shown. */
  async #currentScript(): Promise<string> {
    // `recorded` is the run's script as of its last change.
    const { recorded, view } = this.connection;
    return this.#base?.recorded === recorded ? this.#base.script : this.connection.script(view?.frame.moment.branch);
  }

  /** Records the result of the trial runs of `text`, and the names of the fields that they found, for the editor to show. */
  #recordTrial(trial: ProtocolTrial, text: string): void {
    this.trial = { ...trial, text };
    if (trial.fields.length > 0) this.fields = trial.fields;
    this.search.redraw();
  }

  /** Returns the entry in which `text` is stored. An unchanged example or link needs none, but a file does. */
  #entryFor(text: string): string | null {
    const { source, nodes, working } = this;
    if (!source) return null;
    const isUnchanged = text === source.code && nodes === source.nodes;
    const isListed = source.key.startsWith(OWN) && (this.isChosen || this.draft?.entry !== null);
    if (isUnchanged && !isListed) return null;
    const saved: SavedProtocol = { title: source.title, original: source.code, text, nodes, working, at: Date.now() };
    return JSON.stringify(saved);
  }

  // ── The run on the stage ───────────────────────────────────────────────────────────────────────────────────────

  /** Searches for a run that breaks a claim of the text, and shows that run, minimized, at the moment when the claim breaks. */
  readonly find = (): void => this.#reportErrors(this.#find());

  /** Does the work of `find`. It first runs any pending edit, so that the search is about the text in the editor. */
  async #find(): Promise<void> {
    const { connection } = this;
    this.search.forget();
    this.isPending ||= !this.isCurrent;
    await this.#enqueue(() => this.#rerun());
    if (this.mistake?.where === "loading") {
      connection.say("The search needs a program that runs. Correct the mistake that the editor shows first.");
      return;
    }
    connection.pause();
    const found = (await this.search.begin(this.working.code, this.working.nodes))?.found;
    if (found) await this.#enqueue(() => this.#showForeignRun(found.script, true));
  }

  /** Shows one of a challenge's test runs on the stage, and drops the results of any search. */
  examine(script: string): void {
    this.search.forget();
    this.#reportErrors(this.#enqueue(() => this.#showForeignRun(script, false)));
  }

  /** Shows the run of a search (`isFound`) or of a challenge, at the moment saved in its script. The visitor's run is kept in `#visitorsScript`. */
  async #showForeignRun(script: string, isFound: boolean): Promise<void> {
    if (!this.isVisiting) this.#visitorsScript = await this.#currentScript();
    this.connection.pause();
    // The editor takes the run's number of nodes, unless the visitor has chosen a number that is not on the stage yet.
    if (this.nodes === this.working.nodes) this.nodes = protocolIn(script)?.nodes ?? this.nodes;
    this.isFound = isFound;
    await this.#show(script, savedMoment(script) ?? { at: 0 });
  }

  /** Whether the stage shows the run of a search or a challenge, whose requests are not those that the protocol plans with `client(…)`. */
  get isVisiting(): boolean {
    return (
      // `quiet` is set in a run whose client leaves out the planned requests.
      this.isFound || this.working.whole !== this.working.code || Boolean(this.connection.view?.config.protocol?.quiet)
    );
  }

  /**
   * Plays the requests of the protocol's `client(…)` lines from the start. After a search or a challenge the visitor's earlier faults are
   * restored; otherwise the run has no faults.
   */
  readonly plan = (): void =>
    this.#reportErrors(
      this.#enqueue(async () => {
        const { code, whole } = this.working;
        const visitorsScript = this.isVisiting ? this.#visitorsScript : null;
        // An exam sets its own number of nodes, so the earlier number is restored.
        const hasExam = whole !== code;
        const nodesBeforeExam = (visitorsScript ? protocolIn(visitorsScript)?.nodes : null) ?? this.source?.nodes;
        const nodes = (hasExam ? nodesBeforeExam : null) ?? this.working.nodes;
        const script = visitorsScript
          ? (await (await interpreter()).withProtocol(visitorsScript, code, nodes)).script
          : await freshRun(code, nodes);
        this.search.forget();
        if (this.nodes === this.working.nodes) this.nodes = nodes;
        this.isFound = false;
        this.#visitorsScript = null;
        await this.#show(script, { at: 0 });
        this.connection.play();
      }),
    );

  /** Plays the run on the stage again, with all its acts. A run that a search has found stops where its claim breaks. */
  readonly replay = (): void => {
    const { connection } = this;
    const broken = this.isFound ? connection.view?.checks.find(({ violation }) => violation)?.violation : null;
    connection.pause();
    this.#reportErrors(
      connection.seek(0, 0).then(() => (broken ? connection.playTo(broken.at, broken.step) : connection.play())),
    );
  };

  /** Opens a script on the stage at the moment `to`, and makes its protocol the `working` version. Throws if it cannot be opened. */
  async #show(script: string, to: { at: number; step?: number }): Promise<void> {
    const before = this.working;
    const protocol = protocolIn(script);
    const whole = protocol?.script.code ?? "";
    this.working = { code: withoutExam(whole), whole, nodes: protocol?.nodes ?? 0 };
    this.#base = null;
    this.leftOut = 0;
    this.#isOpening = true;
    try {
      await this.connection.openProtocol(script, to);
    } catch (error) {
      if (this.connection.view?.config.protocol?.script.code !== whole) this.working = before;
      throw error;
    } finally {
      this.#isOpening = false;
      this.#lastSeenRun = this.connection.view?.opened ?? 0;
    }
    // The entry holds the last version that ran.
    this.draft?.edit(this.text, this.#entryFor(this.text));
    if (this.source && !this.connection.draftScope)
      keepLastCode(this.source.key, this.draft?.isSaved ? this.working.code : "");
    this.search.redraw();
  }

  /** Starts to play the run, or pauses it if the visitor prefers reduced motion. */
  #autoplay(): void {
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) this.connection.pause();
    else this.connection.play();
  }

  /** Runs `work` after all earlier work has ended or failed, so that two changes of the run never overlap. */
  #enqueue(work: () => Promise<void>): Promise<void> {
    const turn = this.#queue.then(work);
    this.#queue = turn.catch(() => {});
    return turn;
  }

  /** Shows the error of some work in a notice. */
  #reportErrors(work: Promise<void>): void {
    work.catch((error: unknown) => this.connection.tellError(error));
  }
}

/** Returns the lines of a protocol that plan requests. */
const requestLines = (code: string): string => code.match(/^.*\bclient\s*\(.*$/gm)?.join("\n") ?? "";

/** Returns the first of some versions that can run. */
async function firstThatRuns(versions: readonly ({ code: string; nodes: number } | undefined)[]) {
  for (const version of versions) if (version && (await tryProtocol(version.code, version.nodes)).runs) return version;
  return null;
}
