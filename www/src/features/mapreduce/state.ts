// What the parts of the MapReduce place share: the next job, the followed key, and the part of the job that is opened.

import type { InputText, JobInput } from "@splitbrain/shared/internal/engine.js";
import { headerOf } from "@splitbrain/shared/jobs/advice.js";
import type { Program } from "@splitbrain/shared/jobs/language.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import type { ReactiveController, ReactiveControllerHost } from "lit";
import type { Connection } from "../../engine/connection.js";
import { perConnection } from "../../engine/per-connection.js";
import type { Problem } from "../../model/job.js";
import { memo } from "../../model/memo.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { filesChange } from "./input/choice.js";
import { headersOf } from "./input/headers.js";
import { choiceOf, codeChange, type JobDraft, languageIn, NO_PROGRAM, OWN_PROGRAM } from "./job-draft.js";
import { JobForm } from "./job-form.js";
import type { OwnProgram, ProgramVersion } from "./program/own.js";
import { reduceTasksOf } from "./program/reduce-tasks.js";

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
  readonly form: JobForm;
  readonly own: OwnProgram;
  readonly pasted: Draft;

  #listsAllPrograms = false;
  #followedKey: string | null = null;
  #opened: Opened | null = null;
  #isFormOpen = false;
  /** The part that a story has opened. */
  #narrated: Opened | null = null;
  #submission = NO_SUBMISSION;
  /** The program and the input of the last Run. */
  #lastChoice = "";
  readonly #inputs = memo<Promise<InputText[]>>();
  readonly #listeners = new Set<() => void>();

  constructor(private readonly connection: Connection) {
    this.form = new JobForm(connection, {
      changed: () => this.#dropRefusal(),
      progressed: () => this.#notify(),
      opened: (hasJobs) => {
        this.#opened = null;
        if (hasJobs) {
          this.#followedKey = null;
          this.#lastChoice = "";
        }
        this.#dropRefusal();
      },
    });
    this.own = this.form.own;
    this.pasted = this.form.pasted;
  }

  get draft(): JobDraft {
    return this.form.draft;
  }

  /** The code of the draft's program; null if it exists only in Rust. */
  get source(): string | null {
    return this.form.builder.source(this.draft);
  }

  /** Whether the input has words that the plain word count would cut apart. */
  get hasMarkedWords(): boolean {
    return this.form.builder.hasMarkedWords(this.draft);
  }

  /** The draft's program. Its code is empty if it exists only in Rust. */
  get program(): Program {
    return this.form.builder.program(this.draft);
  }

  /** The files whose lines are the job's records, before they are cut. */
  get inputFiles(): readonly InputFile[] {
    return this.form.builder.inputFiles(this.draft);
  }

  get isPython(): boolean {
    return languageIn(this.draft) === "python";
  }

  /** The draft's number, unless the program or its settings state one for all steps. */
  get reduceTasks(): number {
    return reduceTasksOf(this.draft, this.program).count;
  }

  get sideFileNames(): string[] {
    return this.form.builder.sideFileNames(this.draft);
  }

  get followedKey(): string | null {
    this.form.followRun();
    return this.#followedKey;
  }

  get opened(): Opened | null {
    this.form.followRun();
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

  change(change: Partial<JobDraft>): void {
    const { draft } = this;
    const isChanged = (part: keyof JobDraft) => part in change && change[part] !== draft[part];
    if (isChanged("program") || isChanged("input") || isChanged("files")) {
      this.#stopFollowing();
      this.#isFormOpen = true;
    }
    if (change.settings) this.own.edit({ settings: change.settings[OWN_PROGRAM] ?? "" });
    this.form.change(change);
  }

  /** Takes what the user has typed into the box for the input. */
  paste(text: string): void {
    const { draft } = this;
    if (draft.input === "own") {
      this.pasted.edit(text);
      this.change({});
      return;
    }

    // The box did not show the earlier text, so that is set aside.
    this.pasted.replace(text);
    this.chooseInput(filesChange(draft.files, draft));
  }

  /** Skips the first line of the inputs that look like tables with a header. Returns false if there are no more of them. */
  skipLikelyHeaders(): boolean {
    const tables = this.inputFiles.filter((file) => !file.skipsHeader && headerOf(file) !== null);
    const headers = headersOf(tables);
    if (headers.length > 0) this.change({ headers: [...this.draft.headers, ...headers] });
    return headers.length > 0;
  }

  /**
   * Switches skipping on or off for the inputs that the form has now. If only some look like tables with a header, the
   * others lose their first line only at the second call.
   */
  skipHeaders(isOn: boolean): void {
    if (isOn && this.skipLikelyHeaders()) return;
    this.change({ headers: isOn ? headersOf(this.inputFiles) : [] });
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
    this.form.followRun();
    this.#followedKey = key;
    this.#notify();
  }

  /** A key of the earlier job would keep its headline above another program or input. */
  #stopFollowing(): void {
    if (this.connection.view?.frame.job) this.#followedKey = null;
  }

  open(opened: Opened | null): void {
    this.form.followRun();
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

  /** Notes that the draft is submitted to the open run. */
  submitting(): void {
    const choice = `${this.draft.program} ${this.draft.input}`;
    if (this.#lastChoice !== "" && this.#lastChoice !== choice) this.#followedKey = null;
    this.#lastChoice = choice;
    this.#opened = null;
    this.#isFormOpen = false;
    this.change({ cluster: {} });
  }

  /** Returns the draft's splits. The promise is the same one until the draft changes. It rejects with an error for the user. */
  inputs(): Promise<InputText[]> {
    const { form, connection } = this;
    return this.#inputs([this.draft, connection.view?.config.workers], async () => {
      await form.complete();
      return form.builder.splits(this.draft);
    });
  }

  /** Returns what Run would submit. Rejects with an error for the user. */
  async job(): Promise<JobInput> {
    await this.form.complete();
    return this.form.builder.job(this.draft);
  }

  /** Calls `listener` after every change. Returns a function that ends this. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** A refusal was about the job as it was then. */
  #dropRefusal(): void {
    if (this.#submission.kind !== "preparing") this.#submission = NO_SUBMISSION;
    this.#notify();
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
