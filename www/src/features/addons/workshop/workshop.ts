// The commands of the protocol editor. They coordinate the document, its checks, the run on the stage and the search.
// This file draws nothing.

import type { ProtocolMistake } from "@splitbrain/shared/internal/extras.js";
import type { ReactiveControllerHost } from "lit";
import type { Connection } from "../../../engine/connection.js";
import { prefersReducedMotion } from "../../../ui/dom/dom.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { readText } from "../../../ui/files/read.js";
import { type AssumptionRow, type AssumptionsResult, AssumptionsSearch } from "./assumptions/search.js";
import { underSameExam, withoutExam } from "./challenges/exam.js";
import { checkProtocol, firstThatRuns, freshRun, ProtocolChecks, refusal } from "./check.js";
import { ProtocolDocument } from "./document.js";
import { protocolDraft, type Version } from "./drafts.js";
import { busyStretches } from "./pace.js";
import { ProtocolRun } from "./run.js";
import { CounterexampleSearch, type SearchResult } from "./search/counterexample-search.js";
import type { Subject } from "./search/seed-search.js";
import { fileNameOf, freeTitle, ownProtocols, ownSource, type Source, STARTER, sourceNamed } from "./sources.js";

/** The text is run after this many milliseconds without a key. */
const PAUSE_MS = 450;

const workshops = new WeakMap<Connection, Workshop>();

export function workshopOf(connection: Connection): Workshop {
  const workshop = workshops.get(connection) ?? new Workshop(connection);
  workshops.set(connection, workshop);
  return workshop;
}

/** Opens the protocol that an address names after `#protocol=`. Throws if there is none. */
export async function openNamed(connection: Connection, name: string): Promise<void> {
  connection.showNotice("Loading the interpreter…");
  await workshopOf(connection).open(await sourceNamed(name));
}

/** Opens a user's file in the editor. Throws if it cannot be read. */
export async function openFile(connection: Connection, file: File): Promise<void> {
  const text = await readText(file, LIMITS.protocol);
  const workshop = workshopOf(connection);
  const source = await ownSource({ code: text, nodes: workshop.document.nodes, title: freeTitle(file.name) });
  await workshop.open(source, STARTER);
}

export class Workshop {
  /** The search also keeps the list of the elements that show the workshop, and redraws them. */
  readonly search = new CounterexampleSearch();
  readonly needs = new AssumptionsSearch();
  readonly checks = new ProtocolChecks(() => this.search.redraw());
  readonly document: ProtocolDocument;
  readonly run: ProtocolRun;

  /** Ends when all earlier work on the run is done. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(readonly connection: Connection) {
    this.document = new ProtocolDocument(connection, () => this.search.redraw());
    this.run = new ProtocolRun(connection, this.document, () => this.search.redraw());
    connection.followed = ({ frame }) => (frame.protocol ? busyStretches(frame) : []);
  }

  /** Redraws an element after each change of the workshop or its search, while the element is in the page. */
  redraws(element: ReactiveControllerHost): void {
    this.search.redraws(element);
    this.needs.redraws(element);
  }

  get source(): Source | null {
    return this.document.source;
  }

  get text(): string {
    return this.document.text;
  }

  get fileName(): string {
    return fileNameOf(this.source ?? STARTER);
  }

  get working(): Version {
    return this.document.working;
  }

  get isPending(): boolean {
    return this.checks.isPending;
  }

  /** The result of the last search; null if there is none for the version on the stage. */
  get searchResult(): SearchResult | null {
    const { result, isRunning, problem } = this.search;
    if (isRunning || problem) return null;
    return result?.code === this.working.code && result.nodes === this.working.nodes ? result : null;
  }

  /** The table of needed assumptions; null if there is none for the text in the editor. */
  get currentNeeds(): AssumptionsResult | null {
    const { result } = this.needs;
    return result?.code === this.text && result.nodes === this.document.nodes ? result : null;
  }

  /**
   * The error in the editor's text, or null. `where`: the text does not load, or a node crashed on the stage or in the
   * check.
   */
  get mistake(): (ProtocolMistake & { readonly where: "loading" | "stage" | "check" }) | null {
    const check = this.checks.of(this.text);
    if (check?.mistake && !check.runs) return { ...check.mistake, where: "loading" };
    const failure = this.document.isCurrent ? this.connection.view?.frame.protocol?.failure : null;
    if (failure) return { ...failure, where: "stage" };
    return check?.mistake ? { ...check.mistake, where: "check" } : null;
  }

  // ── Opening ────────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Puts a source into the editor, with the user's changes, and plays it from the start. If that text cannot run, the
   * stage shows its last working version, or else `otherwise`. Throws if nothing can run.
   */
  open(source: Source, otherwise?: Source): Promise<void> {
    const playback = this.connection.deferPlayback();
    return this.#enqueue(async () => {
      const draft = this.document.saved(source);
      const { text, nodes } = draft ?? { text: source.code, nodes: source.nodes };
      const check = await checkProtocol(text, nodes);
      const fallbacks = [draft?.working, draft ? source : undefined, otherwise];
      const version = check.runs ? { code: text, nodes: check.nodes } : await firstThatRuns(fallbacks);
      if (!version) throw refusal(check.mistake);
      const savedRun = await freshRun(version.code, version.nodes);
      this.document.isChosen = true;
      this.setSource(source, check.nodes);
      this.checks.record(check, text);
      await this.run.show(savedRun, { at: 0 });
      if (prefersReducedMotion()) this.connection.autoPause();
      else playback.play();
    });
  }

  /** Deletes one of the user's protocols for good. If it is open, the latest other one takes its place. */
  async delete(key: string): Promise<void> {
    const wasOpen = key === this.source?.key;
    await this.#enqueue(async () => {
      // A pending check would store the text again.
      if (wasOpen) this.checks.reset();
      protocolDraft(key).delete();
    });
    if (wasOpen) await this.open(await sourceNamed(ownProtocols()[0]?.key ?? STARTER.key), STARTER);
  }

  /**
   * Loads the protocol of a run that a link, a lesson or a reload has opened. Call it after each change of the view.
   */
  follow(): void {
    const { view } = this.connection;
    if (!view || !this.run.noticeForeignRun(view.opened)) return;
    this.search.forget();
    const { protocol } = view.config;
    if (protocol && (protocol.script.code !== this.working.whole || protocol.nodes !== this.working.nodes))
      this.#reportErrors(this.#enqueue(() => this.#adoptProtocol(view.opened, protocol.script.code, protocol.nodes)));
  }

  /** Puts the protocol of run number `opened` into the editor. Does nothing if another run is opened meanwhile. */
  async #adoptProtocol(opened: number, whole: string, nodes: number): Promise<void> {
    const { document } = this;
    const code = withoutExam(whole);
    const source = await document.sourceOf(code, nodes);
    if (this.connection.view?.opened !== opened) return;
    const saved = document.saved(source);
    document.working = { code, whole, nodes };
    document.isChosen = false;
    this.setSource(source, saved && saved.text !== code ? saved.nodes : nodes);
    const { text } = document;
    this.checks.record(await checkProtocol(underSameExam(text, whole), document.nodes), text);
  }

  /**
   * Puts a source into the editor, and drops the check, the search and the saved runs of the previous one. Runs
   * nothing.
   */
  setSource(source: Source, nodes: number): void {
    this.document.load(source, nodes);
    this.checks.reset();
    this.run.reset();
    this.needs.forget();
    this.search.forget();
  }

  // ── Editing ────────────────────────────────────────────────────────────────────────────────────────────────────

  type(text: string): void {
    if (text === this.text) return;
    this.document.edit(text);
    this.#onEdit(PAUSE_MS);
  }

  /** Makes a prepared change of the text, or changes the number of nodes, and runs that at once. */
  set({ text = this.text, nodes = this.document.nodes }: { text?: string; nodes?: number }): void {
    const { draft } = this.document;
    // A prepared change of a text that the user has not written is not the user's work either.
    if (draft && (draft.text === draft.original || draft.supplied.has(draft.text))) draft.supplied.add(text);
    this.document.nodes = nodes;
    this.document.edit(text);
    this.#onEdit(0);
  }

  /** Replaces the text by the original, a solution or another version, and runs that at once. */
  replace(text: string): void {
    this.document.replace(text);
    this.#onEdit(0);
  }

  #onEdit(pause: number): void {
    if (this.search.isRunning) this.search.forget();
    if (this.needs.isRunning) this.needs.cancel();
    this.checks.schedule(pause, () => this.#reportErrors(this.#enqueue(() => this.#runPendingText())));
  }

  /** Checks the text and, if it runs, puts it on the stage. */
  async #runPendingText(): Promise<void> {
    const { document, checks } = this;
    if (!checks.isPending) return;
    const { text } = document;
    let { nodes } = document;
    const isLatest = () => text === document.text && nodes === document.nodes;
    try {
      const whole = underSameExam(text, document.working.whole);
      const check = await checkProtocol(whole, nodes);
      if (!isLatest()) return;
      if (check.runs) document.nodes = nodes = check.nodes;
      checks.record(check, text);
      if (check.runs && !document.isCurrent) await this.run.update(text, whole, nodes);
    } finally {
      if (isLatest()) checks.isPending = false;
      this.search.redraw();
    }
  }

  // ── Running ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Searches for a counterexample, shrinks it, and shows it at its violation. */
  readonly find = (): void => this.#reportErrors(this.#find());

  async #find(): Promise<void> {
    this.search.forget();
    const subject = await this.#prepareSearch();
    const found = subject && (await this.search.begin(subject));
    if (found) await this.#enqueue(() => this.run.visit(found.script, true));
  }

  /**
   * Starts the search for the needed assumptions, unless this text has its table already. Returns false if the text
   * cannot run.
   */
  async findAssumptions(): Promise<boolean> {
    if (this.currentNeeds) return true;
    const subject = await this.#prepareSearch();
    if (subject) void this.needs.begin(subject);
    return subject !== null;
  }

  /** Pauses the run and any search, and returns the protocol to search; null, with a notice, if it cannot run. */
  async #prepareSearch(): Promise<Subject | null> {
    const { connection, checks } = this;
    // A pending edit runs first, so that the search is about the text in the editor.
    checks.isPending ||= !this.document.isCurrent;
    await this.#enqueue(() => this.#runPendingText());
    if (this.mistake?.where === "loading") {
      connection.showNotice("The search needs a program that runs. First fix the error that the editor shows.");
      return null;
    }
    connection.pause();
    for (const search of [this.search, this.needs]) if (search.isRunning) search.cancel();
    const { code, nodes } = this.working;
    const { assumptions, properties } = checks.of(code) ?? (await checkProtocol(code, nodes));
    return { code, nodes, assumptions, properties };
  }

  /** Shows the counterexample of a row of the table as the result of a search, and then calls `onShown`. */
  visitRow({ shrunk, seeds, heading }: AssumptionRow, onShown: () => void): void {
    const needs = this.currentNeeds;
    if (!needs || !shrunk) return;
    this.search.forget();
    this.search.result = { ...needs, heading, totals: seeds.totals, seconds: seeds.milliseconds / 1000, found: shrunk };
    this.#reportErrors(this.#enqueue(() => this.run.visit(shrunk.script, true)).then(onShown));
  }

  examine(savedRun: string): void {
    this.search.forget();
    this.#reportErrors(this.#enqueue(() => this.run.visit(savedRun, false)));
  }

  /** Plays the requests of the protocol's `client(…)` lines from the start. */
  readonly plan = (): void => {
    const playback = this.connection.deferPlayback();
    this.#reportErrors(
      this.#enqueue(async () => {
        const savedRun = await this.run.plannedSavedRun();
        this.search.forget();
        await this.run.showOwn(savedRun);
        playback.play();
      }),
    );
  };

  readonly replay = (): void => this.#reportErrors(this.run.replay());

  /** Runs `work` after all earlier work has ended or failed, so that two changes of the run never overlap. */
  #enqueue(work: () => Promise<void>): Promise<void> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => {});
    return result;
  }

  #reportErrors(work: Promise<void>): void {
    work.catch((error: unknown) => this.connection.showError(error));
  }
}
