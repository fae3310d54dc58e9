// The form of the next job. It holds one job, which is the user's own or that of the open run, and compares it by value
// with the job in view.

import type { SampleName } from "@splitbrain/shared/jobs/samples.js";
import { type InputFile, isPasted, pastedFiles } from "@splitbrain/shared/jobs/splits.js";
import type { Connection } from "../../engine/connection.js";
import { memo } from "../../model/memo.js";
import type { View } from "../../model/view.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { draftAt } from "../../ui/drafts/store.js";
import { broughtInputOf, broughtProgramOf, draftsOf, samplesNamedIn } from "./drafts-of-job.js";
import { FormStorage, type JobAside } from "./form-storage.js";
import { headersOf } from "./input/headers.js";
import { loadedSample, sampleFiles } from "./input/samples.js";
import { JobBuilder } from "./job-builder.js";
import type { Difference } from "./job-difference.js";
import { FIRST_DRAFT, type JobDraft, OWN_PROGRAM } from "./job-draft.js";
import { PersistentChoices } from "./persistent-choices.js";
import { OwnProgram } from "./program/own.js";
import { holdsAny, jobInView, jobsIn, type SavedJob, submissionsInView } from "./saved-jobs.js";
import type { TabEntry } from "./stored-draft.js";

interface Listener {
  /** Called when the form holds another job. */
  changed(): void;
  /** Called when something has been loaded or stored. */
  progressed(): void;
  /** Called when another run has been opened. */
  opened(hasJobs: boolean): void;
}

export class JobForm {
  readonly own: OwnProgram;
  readonly pasted: Draft;
  readonly builder: JobBuilder;
  readonly storage: FormStorage;

  #draft: JobDraft;
  /** Whether the user has set up the draft, so that a run's job must set it aside. */
  #isOwn: boolean;
  #aside: JobAside | null = null;
  /** The number of the open run, when it was last seen. */
  #run = 0;
  /** Whether the draft follows the run's jobs through time. That ends when the user changes it. */
  #followsRun = false;
  /** The job of the run that was last put into the form. */
  #shown: SavedJob | null = null;
  /** The files from before a reload, or the texts of a run's job, while they are on their way. */
  #loading: Promise<void> | null = null;
  readonly #persistentChoices: PersistentChoices;
  readonly #parsed = memo<SavedJob[]>();
  readonly #jobs = memo<SavedJob[]>();
  readonly #difference = memo<Difference | null>();

  constructor(
    private readonly connection: Connection,
    private readonly listener: Listener,
  ) {
    const { place, draftScope } = connection;
    // An edit of a story's job must not displace the visitor's own program and text.
    const scope = place === "lesson" ? "lesson" : draftScope;
    this.own = new OwnProgram(scope);
    this.pasted = draftAt(`splitbrain.job-text/${scope}`);
    this.builder = new JobBuilder(() => ({
      code: this.own.version.code,
      pasted: this.pasted.text,
      workers: connection.view?.config.workers,
    }));
    this.storage = new FormStorage(place ?? draftScope, listener.progressed);
    this.#persistentChoices = new PersistentChoices(scope, this.own, this.pasted);

    const { before } = this.storage;
    const choices = before?.choices ?? this.#persistentChoices.read();
    this.#isOwn = before?.isOwn ?? Object.keys(choices).length > 0;
    this.#draft = this.#withOwnProgram({ ...FIRST_DRAFT, ...choices });
    if (before) this.#waitFor(this.#restore(before));
    else this.#draft = withoutLostParts(this.#draft);
    if (this.#usesStorage) this.storage.removeOld();
    for (const draft of [this.own.draft, this.pasted]) this.#watch(draft);
  }

  get draft(): JobDraft {
    this.followRun();
    return this.#draft;
  }

  /** Whether the form is still incomplete, so that it cannot be compared with any job. */
  get isLoading(): boolean {
    this.followRun();
    return this.#loading !== null;
  }

  /** The part of the form that is not that of the job in view. It is null too if there is no job, or the form is loading. */
  get difference(): Difference | null {
    const { draft } = this;
    const { view } = this.connection;
    if (!view || !jobInView(view) || this.#loading) return null;

    const submissions = submissionsInView(this.#jobsOf(view), view);
    if (submissions.length === 0) return "program";
    // A change of the program or of the pasted text makes a new draft.
    return this.#difference([draft, this.#missingSample, ...submissions], () => {
      const differences = submissions.map((job) => this.builder.differenceFrom(draft, job));
      return differences.find((one) => one !== null) ?? null;
    });
  }

  /** Whether the user's own job is set aside, so that `showOwnJob` brings it back. */
  get hasAside(): boolean {
    this.followRun();
    return this.#aside !== null;
  }

  /** Resolves when the form has what a reload or a run brings. */
  async loaded(): Promise<void> {
    while (this.isLoading) await this.#loading;
  }

  /** Resolves when the form has its sample too. Rejects with an error for the user. */
  async complete(): Promise<void> {
    await this.loaded();
    const sample = this.#missingSample;
    if (!sample) return;

    await sampleFiles(sample);
    this.listener.progressed();
    // The user may have chosen another one meanwhile.
    await this.complete();
  }

  /** Takes a change by the user. */
  change(change: Partial<JobDraft>): void {
    const before = this.draft;
    this.#followsRun = false;
    this.#isOwn = true;
    this.#draft = { ...this.#draft, ...change };
    if (change.files) this.#forgetRemoved(before.files, change.files);
    if (change.missing) this.#forgetMissing(before.missing);
    this.#persistentChoices.write(this.#draft);
    this.#save();
    this.listener.changed();
  }

  /** Notes that the user runs the draft. A job of the run that they have changed takes the place of their own. */
  adopt(): void {
    if (this.difference !== null) this.#aside = null;
    this.change({});
  }

  /** Sets the user's job aside, and shows that of the run. */
  showJobOfRun(): void {
    this.#followsRun = true;
    this.#shown = null;
    this.followRun();
  }

  showOwnJob(): void {
    if (!this.#aside) return;
    const { draft, program, pasted } = this.#aside;
    this.#aside = null;
    this.own.replace(program);
    this.pasted.replace(pasted);
    this.change(this.#withFiles(draft));
  }

  /** Lets the form show the job that came with the open run. */
  followRun(): void {
    const { view } = this.connection;
    if (!view) return;
    if (view.opened !== this.#run) this.#enterRun(view);
    if (!this.#followsRun || this.#loading) return;

    const jobs = this.#jobsOf(view);
    const job = submissionsInView(jobs, view)[0] ?? jobs.findLast(({ at }) => at <= view.now) ?? jobs[0];
    if (!job || job === this.#shown) return;
    const samples = samplesNamedIn(job).filter((sample) => !loadedSample(sample));
    if (samples.length === 0) this.#show(job);
    else this.#waitFor(Promise.all(samples.map(sampleFiles)).catch(() => this.#show(job)));
  }

  #enterRun(view: View): void {
    const isFirst = this.#run === 0;
    const isReload = view.opened === 1 && this.connection.hasRestoredRun;
    const wasFollowing = this.#followsRun;
    const { before } = this.storage;
    const last = this.#jobsOf(view).at(-1);
    this.#run = view.opened;
    this.#shown = null;
    const followedBeforeReload = before?.followsRun ?? (!this.#isOwn || this.connection.place === "lesson");
    this.#followsRun = last !== undefined && (!isReload || followedBeforeReload);

    if (last && !before && !this.#followsRun) this.#takeLostParts(last);
    if (!isFirst) this.#draft = { ...this.#draft, cluster: {} };
    // A link or a lesson brings its own timeout.
    const hasChosenTimeout = this.#draft.taskTimeout === view.config.taskTimeout;
    if (!isReload && !hasChosenTimeout) this.#draft = { ...this.#draft, taskTimeout: null };
    // Until now, the run has kept the form's splits.
    if (wasFollowing && !this.#followsRun) this.#save();
    this.listener.opened(last !== undefined);
  }

  /** Puts a job of the run into the form, unless the form, or the job that is set aside, is that job already. */
  #show(job: SavedJob): void {
    const present = this.#draft;
    const aside = this.#aside && this.#withOwnProgram(this.#withFiles(this.#aside.draft));
    const candidates = [aside ?? present, present, ...draftsOf(job, present, this.connection.programs === "run")];
    const isJob = (draft: JobDraft) => this.builder.differenceFrom(draft, job) === null;
    this.#shown = job;
    this.#draft = candidates.find(isJob) ?? candidates.at(-1) ?? present;

    if (this.#draft === aside) {
      this.#aside = null;
      this.#isOwn = true;
    } else if (this.#draft !== present && this.#isOwn) {
      // While a job is set aside, the form has that of an earlier run, which the user has not made their own.
      this.#aside ??= { draft: withoutLargeParts(present), program: this.own.version, pasted: this.pasted.text };
      this.#isOwn = false;
    }
    this.#save();
    this.listener.changed();
  }

  /** The saved run changes with every action and may have megabytes, so it is read only when another job is in view. */
  #jobsOf(view: View): SavedJob[] {
    const { recorded } = this.connection;
    const job = jobInView(view);
    const from = [view.opened, view.frame.moment.branch, job?.id, job?.submittedAt];
    return this.#jobs(from, () => this.#parsed([recorded], () => jobsIn(recorded)));
  }

  get #missingSample(): SampleName | null {
    const { input } = this.#draft;
    return input === "own" || input === "run" || loadedSample(input) ? null : input;
  }

  #waitFor(work: Promise<unknown>): void {
    this.#loading = work.then(() => {
      this.#loading = null;
      this.listener.progressed();
    });
  }

  /** Takes back the large parts that the tab had before a reload. If they are gone, the form names the files. */
  async #restore({ key, names }: TabEntry): Promise<void> {
    const parts = await this.storage.read(key);
    const { input, missing } = this.#draft;
    const lost = names.length > 0 && { missing: [...missing, ...names], input: input === "run" ? "own" : input };
    const { aside = null, ...ofDraft } = parts ?? {};
    this.#aside = aside;
    this.#draft = withoutLostParts({ ...this.#draft, ...(parts ? ofDraft : lost) });
    // Run reports a sample that cannot be downloaded.
    if (this.#missingSample) await sampleFiles(this.#missingSample).catch(() => {});
  }

  /** Up to release 1.5, a tab kept its files, and what a link had brought, only in the last job of its run. */
  #takeLostParts(job: SavedJob): void {
    const { program, input } = this.#persistentChoices.read();
    const hadFiles = input === "own" && job.inputs.some((split) => split.text !== undefined && !isPasted(split));
    const hadCode = program === "run" && this.connection.programs === "run";
    this.#draft = {
      ...this.#draft,
      ...(hadCode && broughtProgramOf(job, this.#draft)),
      ...((hadFiles || input === "run") && broughtInputOf(job)),
    };
  }

  /** A figure in an author's page leaves the storage of that site alone. */
  get #usesStorage(): boolean {
    return this.connection.isInLaboratory || this.#isOwn || this.#aside !== null;
  }

  #save(): void {
    if (!this.#usesStorage) return;
    // A form that is still being restored must not replace the stored one.
    if (this.#loading) return void this.#loading.then(() => this.#save());

    const draft = this.#draft;
    const { files, brought, broughtSideFiles, broughtEncodings } = draft;
    const isInRun = this.#followsRun && !this.#isOwn;
    const ofInput = draft.input === "run" && !isInRun && { brought, broughtSideFiles, broughtEncodings };
    const entry = { choices: draft, followsRun: this.#followsRun, isOwn: this.#isOwn };
    this.storage.write(entry, { files, aside: this.#aside, ...ofInput });
  }

  /** A removed file must leave the browser's storage, so its header and the runs that hold it are not kept either. */
  #forgetRemoved(before: readonly InputFile[], after: readonly InputFile[]): void {
    const contentOf = ({ name, text }: InputFile) => text || name;
    const remaining = new Set(after.map(contentOf));
    const removed = before.filter((file) => !remaining.has(contentOf(file)));
    if (removed.length === 0) return;

    const ofRemoved = new Set(headersOf(removed));
    for (const line of headersOf([...after, ...pastedFiles(this.pasted.text)])) ofRemoved.delete(line);
    const pruned = (draft: JobDraft): JobDraft => ({
      ...draft,
      headers: draft.headers.filter((line) => !ofRemoved.has(line)),
    });
    this.#draft = pruned(this.#draft);
    this.#aside &&= { ...this.#aside, draft: pruned(this.#aside.draft) };
    this.connection.forgetRuns((savedRun) => jobsIn(savedRun).some((job) => holdsAny(job, removed)));
  }

  /** Forgets the runs on files that a reload has lost and the user has then removed. Only their names are known. */
  #forgetMissing(before: readonly string[]): void {
    const { files, missing } = this.#draft;
    const listed = new Set([...missing, ...files.map(({ name }) => name)]);
    const removed = new Set(before.filter((name) => !listed.has(name)));
    const readsRemoved = ({ inputs }: SavedJob) => inputs.some(({ name }) => removed.has(name));
    if (removed.size > 0) this.connection.forgetRuns((savedRun) => jobsIn(savedRun).some(readsRemoved));
  }

  /** Returns a draft with the language and the settings of the user's own program. */
  #withOwnProgram(draft: JobDraft): JobDraft {
    const { language, settings } = this.own.version;
    return { ...draft, language, settings: { ...draft.settings, [OWN_PROGRAM]: settings || undefined } };
  }

  #withFiles(draft: JobDraft): JobDraft {
    const { files, missing } = this.#draft;
    return { ...draft, files, missing };
  }

  #watch(draft: Draft): void {
    let { text } = draft;
    draft.listeners.add(() => {
      if (draft.text === text) return;
      text = draft.text;
      // Another tab may have changed the text. It stores its own choices, so nothing is stored here.
      this.#draft = this.#withOwnProgram(this.#draft);
      this.listener.changed();
    });
  }
}

/** Replaces the choice of a program or an input that a run has brought, if the draft no longer has it. */
function withoutLostParts(draft: JobDraft): JobDraft {
  const { program, broughtProgram, input, brought } = draft;
  return {
    ...draft,
    program: program === "run" && broughtProgram.code === "" ? FIRST_DRAFT.program : program,
    input: input === "run" && brought.length === 0 ? FIRST_DRAFT.input : input,
  };
}

/** Returns a draft without its files, which stay in the form, and without splits that it does not use. */
function withoutLargeParts(draft: JobDraft): JobDraft {
  const unused = draft.input !== "run" && { brought: [], broughtSideFiles: [], broughtEncodings: {} };
  return { ...draft, files: [], ...unused };
}
