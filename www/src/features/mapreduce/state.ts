// What the parts of the MapReduce place share: the next job, the followed key, and the part of the job that is opened.

import type { Program } from "@splitbrain/shared/jobs/language.js";
import { exampleNamed, hasMarkedWords, PLAIN_WORD_COUNT } from "@splitbrain/shared/jobs/programs.js";
import { sideFileNames } from "@splitbrain/shared/jobs/side-data.js";
import type { ReactiveController, ReactiveControllerHost } from "lit";
import type { Job, JobInput, Text } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { perConnection } from "../../engine/per-connection.js";
import type { Problem } from "../../model/job.js";
import { store, stored } from "../../ui/dom/storage.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { draftAt } from "../../ui/drafts/store.js";
import { moduleFilesOf, splitsOf } from "./input/splits.js";
import {
  choiceOf,
  codeChange,
  engineAppOf,
  FIRST_DRAFT,
  type JobDraft,
  languageIn,
  NO_PROGRAM,
  OWN_PROGRAM,
  paramsOf,
  settingsOf,
  sourceOf,
} from "./job-draft.js";
import { OwnProgram, type ProgramVersion } from "./program/own.js";
import { reduceTasksOf } from "./program/reduce-tasks.js";
import {
  filesBesidePasted,
  fingerprintOf,
  inputOf,
  jobsIn,
  optionsOf,
  ownInputOf,
  programOf,
  type SavedJob,
  settingsTextOf,
} from "./saved-jobs.js";
import { entryOf, optionsKey, type StoredDraft, storedDraftIn } from "./stored-draft.js";

export { type Cluster, clusterOf } from "./cluster.js";
export type { JobDraft } from "./job-draft.js";

/** A part of the job whose details are shown. */
export type Opened =
  | { readonly kind: "split"; readonly index: number }
  | { readonly kind: "task"; readonly phase: "map" | "reduce"; readonly index: number }
  | { readonly kind: "intermediate"; readonly map: number; readonly reduce: number }
  | { readonly kind: "output"; readonly index: number }
  /** A map's pairs before the combiner, and a reduce's groups. */
  | { readonly kind: "emitted" | "groups"; readonly index: number }
  /** The files for one reduce task. With `map`, their list shows that map's file first. */
  | { readonly kind: "partition"; readonly index: number; readonly map?: number }
  | {
      readonly kind: "temporary";
      readonly phase: "map" | "reduce";
      readonly index: number;
      readonly attempt: number;
      readonly part: number;
    }
  /** The program's code, with what its function gets and gives in one task. */
  | { readonly kind: "function"; readonly phase: "map" | "reduce"; readonly index: number }
  /** The list of the files in Storage. */
  | { readonly kind: "storage" }
  /** The output of the whole job. */
  | { readonly kind: "result" };

/** How far Run has come. A `tried` program has failed only on a part of the input, so the user may run it anyway. */
export type Submission =
  | { readonly kind: "none" }
  | { readonly kind: "preparing"; readonly step: string }
  | { readonly kind: "refused"; readonly message: string }
  | { readonly kind: "invalid" | "tried"; readonly problem: Problem };

const NO_SUBMISSION: Submission = { kind: "none" };

export class JobState {
  readonly own: OwnProgram;
  readonly pasted: Draft;

  #draft: JobDraft;
  #listsAllPrograms = false;
  #followedKey: string | null = null;
  #opened: Opened | null = null;
  #isFormOpen = false;
  /** The part that a story has opened. */
  #narrated: Opened | null = null;
  #submission = NO_SUBMISSION;
  #splits: { readonly from: readonly unknown[]; readonly texts: Promise<Text[]> } | null = null;
  #marks: { readonly from: readonly unknown[]; readonly areFound: boolean } | null = null;
  readonly #listeners = new Set<() => void>();
  readonly #storageKey: string;
  /** What was stored before the page was loaded; null once the first run is known. */
  #stored: StoredDraft | null;
  /** The number of the run that the draft belongs to. */
  #run = 0;
  /** The jobs that came with that run. The draft follows them through time until the user changes it. */
  #brought: readonly SavedJob[] = [];
  #shown: SavedJob | null = null;
  #lastFingerprint = "";
  /** The program and the input in which the followed key was chosen. */
  #followedIn = "";
  /** What the input of the run's last job was made from; empty if that is not known. */
  #lastInput: readonly unknown[] = [];
  /** The Hadoop settings of that job. */
  #lastSettings = "";

  constructor(private readonly connection: Connection) {
    const scope = connection.jobDraftScope ?? connection.draftScope;
    this.own = new OwnProgram(scope);
    this.pasted = draftAt(`splitbrain.job-text/${scope}`);
    this.#storageKey = optionsKey(scope);
    this.#stored = storedDraftIn(stored(this.#storageKey));
    this.#draft = { ...FIRST_DRAFT, ...(this.#stored?.choices ?? this.#choicesOfStoredTexts()) };
    this.#set(this.#ownChoices());
    for (const draft of [this.own.draft, this.pasted]) this.#watch(draft);
  }

  /** A draft that was stored up to release 1.0 has only the two texts, and its program takes whole files. */
  #choicesOfStoredTexts(): Partial<JobDraft> {
    const { own, pasted } = this;
    const hasProgram = !own.supplied.has(own.version.code) || own.draft.asides.length > 0;
    const hasText = pasted.text !== "" || pasted.asides.length > 0;
    return { ...(hasProgram && { program: OWN_PROGRAM, records: "whole" }), ...(hasText && { input: "own" }) };
  }

  /** Returns the parts of the draft that follow the user's own program. */
  #ownChoices(): Partial<JobDraft> {
    const { language, settings } = this.own.version;
    return { language, settings: { ...this.#draft.settings, [OWN_PROGRAM]: settings || undefined } };
  }

  #watch(draft: Draft): void {
    let { text } = draft;
    draft.listeners.add(() => {
      if (draft.text === text) return;
      text = draft.text;
      // Another tab may have changed the text. It stores its own choices, so nothing is stored here.
      this.#set(this.#ownChoices());
    });
  }

  get draft(): JobDraft {
    this.#followRun();
    return this.#draft;
  }

  /** The code of the draft's program; null if it exists only in Rust. */
  get source(): string | null {
    const { draft } = this;
    const isPlain = draft.program === "word-count" && !draft.combine && draft.reduceTasks > 0 && !this.hasMarkedWords;
    return isPlain ? PLAIN_WORD_COUNT : sourceOf(draft, this.own.version.code);
  }

  /** Whether the input has words that the plain word count would cut apart. No sample has any. */
  get hasMarkedWords(): boolean {
    const { input, files, brought } = this.draft;
    if (input !== "own" && input !== "run") return false;

    const from = this.#inputParts;
    if (!this.#marks?.from.every((part, i) => part === from[i])) {
      const texts = input === "own" ? [...files, this.pasted] : brought;
      this.#marks = { from, areFound: texts.some(({ text }) => hasMarkedWords(text)) };
    }
    return this.#marks.areFound;
  }

  /** The draft's program. Its code is empty if it exists only in Rust. */
  get program(): Program {
    return { code: this.source ?? "", language: languageIn(this.draft) };
  }

  get isPython(): boolean {
    return languageIn(this.draft) === "python";
  }

  /** The draft's number, unless the program or its settings state one for all steps. */
  get reduceTasks(): number {
    return reduceTasksOf(this.draft, this.program).count;
  }

  get sideFileNames(): string[] {
    const { draft, program } = this;
    return sideFileNames(program, paramsOf(draft, program));
  }

  get followedKey(): string | null {
    this.#followRun();
    return this.#followedKey;
  }

  get opened(): Opened | null {
    this.#followRun();
    return this.#opened;
  }

  /** Whether a story has opened the open part, and not the visitor. */
  get isOpenedByStory(): boolean {
    return this.#opened !== null && this.#opened === this.#narrated;
  }

  get submission(): Submission {
    return this.#submission;
  }

  /** Whether a phone shows the form, which takes room from the picture. A wider window always shows it. */
  get isFormOpen(): boolean {
    return this.#isFormOpen;
  }

  showForm(isOpen: boolean): void {
    this.#isFormOpen = isOpen;
    this.#notify();
  }

  /** Returns the part of the draft that is no longer that of `job`; null if there is none. */
  changedSince(job: Job | null): "program" | "input" | null {
    if (!job) return null;
    if (job.code === null ? job.app !== this.draft.program : job.code !== this.source) return "program";
    if (this.#lastInput.length > 0 && this.#lastSettings !== this.#settings) return "program";
    const parts = this.#inputParts;
    return this.#lastInput.every((part, i) => part === parts[i]) ? null : "input";
  }

  /** Notes that the draft is that of the run's last job. */
  #markUnchanged(): void {
    this.#lastInput = this.#inputParts;
    this.#lastSettings = this.#settings;
  }

  get #settings(): string {
    return JSON.stringify(settingsOf(this.#draft));
  }

  get #inputParts(): readonly unknown[] {
    const { input, skipHeader, files, brought, params } = this.#draft;
    const texts = input === "own" ? [files, this.pasted.text] : [input === "run" && brought];
    return [input, skipHeader, JSON.stringify(params), ...texts];
  }

  change(change: Partial<JobDraft>): void {
    this.#followRun();
    this.#brought = [];
    const isChanged = (part: keyof JobDraft) => part in change && change[part] !== this.#draft[part];
    if (isChanged("program") || isChanged("input") || isChanged("files")) {
      this.#stopFollowing();
      this.#isFormOpen = true;
    }
    if (change.settings) this.own.edit({ settings: change.settings[OWN_PROGRAM] ?? "" });
    this.#set(change);
    store(this.#storageKey, entryOf(this.#draft, this.#lastFingerprint));
  }

  /**
   * Changes the input, with the options that suit it. A user's Python and a job without a shuffle keep their options,
   * because their output may depend on them.
   */
  chooseInput(change: Partial<JobDraft>): void {
    const { program, reduceTasks, combine } = this.draft;
    const keepsOptions = reduceTasks === 0 || (this.isPython && !exampleNamed(program));
    this.change(keepsOptions ? { ...change, reduceTasks, combine } : change);
  }

  /** `before` is the program of which this one is a new version, if it is one. */
  chooseProgram(name: string, before = NO_PROGRAM): void {
    const { draft } = this;
    const program = name === "run" ? draft.broughtProgram : this.own.version;
    this.change({ ...choiceOf(name, draft), ...(!exampleNamed(name) && codeChange(before, program)) });
  }

  /**
   * Takes what the user has typed, or the language that they have chosen for it. An edited example becomes the user's
   * own program, with its settings, and the earlier one is set aside.
   */
  editProgram(code: string, language = this.program.language): void {
    const { program: before, draft } = this;
    if (code !== before.code) this.#stopFollowing();
    if (draft.program === OWN_PROGRAM) this.own.edit({ code, language });
    else this.own.replace({ code, language, settings: draft.settings[draft.program] ?? "" });
    this.chooseProgram(OWN_PROGRAM, exampleNamed(draft.program) ? NO_PROGRAM : before);
  }

  /** Makes a program the user's own, and sets the earlier one aside. Hadoop's settings stay, unless it brings its own. */
  replaceProgram(program: Program | ProgramVersion, before = NO_PROGRAM): void {
    this.#stopFollowing();
    this.own.replace({ ...this.own.version, ...program });
    this.chooseProgram(OWN_PROGRAM, before);
    // The user has accepted the failures of the earlier program, and has not seen those of this one.
    this.change({ skipBadRecords: false });
  }

  /** Whether the menu has all programs, and not only the common ones. */
  get listsAllPrograms(): boolean {
    return this.#listsAllPrograms;
  }

  listAllPrograms(): void {
    this.#listsAllPrograms = true;
    this.#notify();
  }

  follow(key: string | null): void {
    this.#followRun();
    this.#followedKey = key;
    this.#notify();
  }

  /** A key of the earlier job would keep its headline above another program or input. */
  #stopFollowing(): void {
    if (this.connection.view?.frame.job) this.#followedKey = null;
  }

  open(opened: Opened | null): void {
    this.#followRun();
    this.#opened = opened;
    this.#notify();
  }

  openForStory(opened: Opened | null): void {
    this.#narrated = opened;
    this.open(opened);
  }

  report(submission: Submission): void {
    this.#submission = submission;
    this.#notify();
  }

  /** Notes that `job`, which was made from the draft, is submitted to the open run. */
  submitting({ app, inputs }: JobInput): void {
    const { program, input } = this.draft;
    if (this.#followedIn !== "" && this.#followedIn !== `${program} ${input}`) this.#followedKey = null;
    this.#followedIn = `${program} ${input}`;
    this.#opened = null;
    this.#isFormOpen = false;
    this.#lastFingerprint = fingerprintOf(app, inputs);
    this.#markUnchanged();
    this.change({ cluster: {} });
  }

  /**
   * Returns the draft's splits. The promise is the same one until the input changes. It rejects with an error for the
   * user.
   */
  inputs(): Promise<Text[]> {
    const { input, files, brought, skipHeader, records, program, cluster } = this.draft;
    const workers = cluster.workers ?? this.connection.view?.config.workers;
    // How whole files and the user's files are split depends on the program.
    const from = [
      input,
      files,
      brought,
      skipHeader,
      records,
      (records === "whole" || input === "own") && program,
      input === "own" && workers,
      this.pasted.text,
      this.isPython,
      this.sideFileNames.join(),
    ];
    if (this.#splits?.from.every((value, i) => value === from[i])) return this.#splits.texts;
    this.#splits = { from, texts: splitsOf(this.#draft, this.pasted.text, this.program, workers) };
    return this.#splits.texts;
  }

  /** Returns what Run would submit. Rejects with an error for the user. */
  async job(): Promise<JobInput> {
    const { draft, program, reduceTasks } = this;
    const { records, combine, skipBadRecords } = draft;
    const inputs = await this.inputs().catch((error: unknown) => {
      // A download that has failed is tried again at the next Run.
      this.#splits = null;
      throw error;
    });
    const app = engineAppOf(draft, program, await moduleFilesOf(draft, this.pasted.text, program));
    return { app, reduceTasks, records, combine, skipBadRecords, inputs };
  }

  /** Calls `listener` after every change. Returns a function that ends this. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #set(change: Partial<JobDraft>): void {
    this.#draft = { ...this.#draft, ...change };
    if (this.#submission.kind !== "preparing") this.#submission = NO_SUBMISSION;
    this.#notify();
  }

  /** Lets the draft show the job that came with the open run. */
  #followRun(): void {
    const { view, recorded } = this.connection;
    if (!view) return;
    if (view.opened !== this.#run) this.#enterRun(view.opened, jobsIn(recorded ?? ""));
    const job = this.#brought.findLast(({ at }) => at <= view.now) ?? this.#brought[0];
    if (!job || job === this.#shown) return;
    this.#shown = job;
    this.#set({ ...optionsOf(job), ...this.#programOf(job), ...inputOf(job), expected: null, cluster: {} });
    this.#followedIn = `${this.#draft.program} ${this.#draft.input}`;
    this.#markUnchanged();
  }

  #enterRun(run: number, jobs: readonly SavedJob[]): void {
    const isFirst = this.#run === 0;
    const stored = this.#stored;
    const last = jobs.at(-1);
    this.#run = run;
    this.#stored = null;
    this.#opened = null;
    if (last) this.#followedKey = null;
    this.#lastFingerprint = last ? fingerprintOf(last.app, last.inputs) : "";
    // After a reload, the stored choices are newer than the jobs of the restored run.
    const isReload = stored?.after === this.#lastFingerprint;
    this.#brought = isReload ? [] : jobs;
    this.#set(isFirst ? this.#lostParts(last, isReload) : { cluster: {} });
    // A link or a lesson brings its own timeout.
    const hasChosenTimeout = this.#draft.taskTimeout === this.connection.view?.config.taskTimeout;
    if (!isReload && !hasChosenTimeout) this.#set({ taskTimeout: null });
    if (last && isReload) this.#markUnchanged();
    else this.#lastInput = [];
  }

  /**
   * Returns a replacement for the files and the brought program, which a reload loses. `job` is the last one of the
   * restored run.
   */
  #lostParts(job: SavedJob | undefined, isReload: boolean): Partial<JobDraft> {
    const { program, input, files, settings } = this.#draft;
    const hadFiles = input === "own" && files.length === 0 && job !== undefined;
    return {
      ...(program === "run" && { program: FIRST_DRAFT.program, ...(job && this.#programOf(job)) }),
      ...(isReload && { settings }),
      ...(input === "run" && (job ? inputOf(job) : { input: FIRST_DRAFT.input })),
      ...(hadFiles && isReload && (this.pasted.text === "" ? ownInputOf(job) : { files: filesBesidePasted(job) })),
    };
  }

  /**
   * The preview runs the draft's program without a question, so code that the user has refused never becomes the
   * draft's.
   */
  #programOf(job: SavedJob): Partial<JobDraft> {
    const choice = programOf(job, this.own.version);
    if (choice.program === OWN_PROGRAM) return choice;
    if (choice.program === "run" && this.connection.programs !== "run") return {};
    return { ...choice, settings: { ...this.#draft.settings, [choice.program]: settingsTextOf(job) } };
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}

export const jobStateOf = perConnection((connection) => new JobState(connection));

/** Redraws its element whenever the state of the element's connection changes. */
export class JobStateController implements ReactiveController {
  #watched: JobState | null = null;
  #unsubscribe = () => {};

  constructor(private readonly host: ReactiveControllerHost & { readonly connection: Connection }) {
    host.addController(this);
  }

  get state(): JobState {
    return jobStateOf(this.host.connection);
  }

  /** The state may have changed while the element was out of the page. */
  hostConnected(): void {
    this.host.requestUpdate();
  }

  hostUpdate(): void {
    if (this.#watched === this.state) return;
    this.#unsubscribe();
    this.#watched = this.state;
    this.#unsubscribe = this.state.subscribe(() => this.host.requestUpdate());
  }

  hostDisconnected(): void {
    this.#unsubscribe();
    this.#watched = null;
  }
}
