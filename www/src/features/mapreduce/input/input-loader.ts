// Reads the user's files into the draft. It belongs to the connection, because files can be dropped while the column
// shows something else.

import { count } from "@splitbrain/shared/format.js";
import { MAX_PAGE_BYTES } from "@splitbrain/shared/jobs/plan.js";
import { type BadFile, freeName, type Source } from "@splitbrain/shared/jobs/read.js";
import { sideNameOf } from "@splitbrain/shared/jobs/side-data.js";
import { type InputFile, totalBytes } from "@splitbrain/shared/jobs/splits.js";
import { clock, type Timer } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { perConnection } from "../../../engine/per-connection.js";
import { lastDropOf } from "../../../ui/files/drops.js";
import { type Listing, listDropped, listFiles, programAmong } from "../../../ui/files/listing.js";
import { type EncodingQuestion, encodingQuestion } from "../../../ui/files/read.js";
import { openProgramFiles } from "../program/file.js";
import { jobStateOf } from "../state.js";
import { filesChange } from "./choice.js";
import { expectedAmong, remarkOnExpectedInput, takeExpected } from "./expected.js";
import { namesInShort } from "./names.js";
import { coveringAll, readOrAsk } from "./read.js";
import { readableFiles } from "./splits.js";

export interface ReadProgress {
  readonly text: string;
  /** From 0 to 1; null while it is not known. */
  readonly fraction: number | null;
}

/** Files that are not text wait for a program that opens them. They may take only this much of the room for input. */
const MAX_WAITING_BYTES = MAX_PAGE_BYTES / 4;
const PROGRESS_EVERY_MS = 100;

export class InputLoader {
  reading: ReadProgress | null = null;
  /** The files that could not be read. Each stays until the user removes it or brings it again. */
  bad: readonly BadFile[] = [];
  /** What the last reading has left out. */
  remarks: readonly string[] = [];
  /** The inputs that the last reading has replaced by files with their names. The user can still keep both. */
  replaced: readonly InputFile[] = [];
  /** The number of times that a reading has begun or ended. */
  transitions = 0;
  readonly listeners = new Set<() => void>();

  #cancelled = new AbortController();
  #nextNotice: Timer | undefined;
  #queue = Promise.resolve();
  /** The number of readings that have failed or were cancelled. */
  #failures = 0;

  constructor(private readonly connection: Connection) {}

  choose(files: readonly File[]): void {
    if (files.length > 0) this.#enqueue(async () => listFiles(files));
  }

  drop(files: readonly File[], entries: readonly (FileSystemEntry | null)[]): void {
    this.#enqueue(() => listDropped(files, entries));
  }

  /** Waits for the files that the user has brought so far. Returns false if their reading fails or is cancelled. */
  async finished(): Promise<boolean> {
    const failuresBefore = this.#failures;
    await lastDropOf(this.connection).delivered;
    await this.#queue;
    return this.#failures === failuresBefore;
  }

  cancel(): void {
    this.#failures++;
    this.#cancelled.abort();
    this.#cancelled = new AbortController();
  }

  remove(file: InputFile | BadFile): void {
    this.bad = this.bad.filter((one) => one !== file);
    this.replaced = this.replaced.filter(({ name }) => name !== file.name);
    const state = jobStateOf(this.connection);
    const { files, missing } = state.draft;
    state.change({ files: files.filter((one) => one !== file), missing: missing.filter((name) => name !== file.name) });
  }

  removeAll(): void {
    this.bad = [];
    this.remarks = [];
    this.replaced = [];
    jobStateOf(this.connection).change({ files: [], missing: [] });
  }

  /** Brings the replaced files back. Those that had replaced them get a number after their name. */
  keepBoth(): void {
    const state = jobStateOf(this.connection);
    const earlier = this.replaced;
    const twice = new Set(earlier.map(({ name }) => name));
    const names = new Set(state.draft.files.map(({ name }) => name));
    const renamed = state.draft.files.map((file) =>
      twice.has(file.name) ? { ...file, name: freeName(file.name, names) } : file,
    );
    this.replaced = [];
    state.chooseInput(filesChange([...earlier, ...renamed], state.draft));
  }

  /** Files that come during a reading wait for it, because the limit is for all files together. */
  #enqueue(list: () => Promise<Listing>): void {
    const { signal } = this.#cancelled;
    this.#queue = this.#queue
      .then(() => this.#read(list, signal))
      .catch((error: unknown) => {
        this.#failures++;
        this.connection.showError(error);
      })
      .finally(() => this.#show(null));
  }

  async #read(list: () => Promise<Listing>, signal: AbortSignal): Promise<void> {
    const state = jobStateOf(this.connection);
    this.remarks = [];
    this.replaced = [];
    this.#show({ text: "Listing the files…", fraction: null });
    const { sources: listed, hidden } = await list();
    await state.form.loaded();
    const question = encodingQuestion();
    const earlyQuestion = coveringAll(question, listed, signal);
    const programFiles = await programAmong(listed);
    const hasProgram = programFiles.length > 0;
    if (hasProgram) {
      await openProgramFiles(this.connection, programFiles, signal, earlyQuestion);
      if (signal.aborted) return;
    }

    const { sideFileNames } = state;
    const expected = expectedAmong(listed, sideFileNames);
    const sources = listed.filter((one) => !programFiles.includes(one) && !expected.includes(one));
    const isWholeJob = hasProgram && sources.some((one) => !sideNameOf(one, sideFileNames));
    if (isWholeJob) state.change({ expected: null });
    const onExpected = await takeExpected(state, expected, signal, earlyQuestion);
    if (hasProgram && sources.length === 0) {
      // The input may be a sample, which has no place for remarks.
      for (const remark of onExpected) this.connection.appendToNotice(remark);
      return;
    }

    const onInput = await this.#addInput(sources, hasProgram, signal, question);
    this.remarks = [...onExpected, ...onInput, ...(hidden.length > 0 ? [hiddenText(hidden)] : [])];
  }

  /** Reads input and side files into the draft. Returns remarks on what was replaced or left out. */
  async #addInput(
    sources: readonly Source[],
    hasProgram: boolean,
    signal: AbortSignal,
    question: EncodingQuestion,
  ): Promise<string[]> {
    const state = jobStateOf(this.connection);
    const outdated = new Set(this.#replacedBy(sources, hasProgram));
    const taken = state.draft.files.filter((file) => !outdated.has(file));
    state.chooseInput(filesChange(state.draft.files, state.draft));
    const size = sources.reduce((sum, source) => sum + source.size, 0);
    const { files, bad } = await readOrAsk(sources, {
      question,
      staysBytes: (name) => state.isPython && sideNameOf({ name }, state.sideFileNames) !== undefined,
      signal,
      maxBytes: MAX_PAGE_BYTES,
      taken,
      keepsBinary: binaryFilter(sources, taken, state.sideFileNames),
      onProgress: ({ name, files, bytes }) =>
        this.#show(
          sources.length === 1
            ? { text: `Reading ${name}…`, fraction: null }
            : { text: `Reading file ${files + 1} of ${sources.length}…`, fraction: bytes / Math.max(1, size) },
        ),
    });
    const isComplete = readableFiles({ ...state.draft, files }, state.program).length === sources.length;
    // After a cancel or an error, an earlier file stays unless a new one has taken its name.
    const read = new Set(files.map(({ name }) => name));
    const gone = new Set([...outdated].filter(({ name }) => isComplete || read.has(name)));
    const tried = new Set(sources.map(({ name }) => name));
    const unread = sources.length - files.length - bad.length;
    this.bad = [...bad, ...this.bad.filter(({ name }) => !tried.has(name))];
    const all = [...state.draft.files.filter((file) => !gone.has(file)), ...files];
    const missing = hasProgram ? [] : state.draft.missing.filter((name) => !read.has(name));
    // A side file is found by its name, so it cannot be there twice.
    const isInput = (file: InputFile) => !file.notText && !sideNameOf(file, state.sideFileNames);
    this.replaced = hasProgram ? [] : [...gone].filter(isInput);
    const others = gone.size - this.replaced.length;
    // The user may have chosen a sample meanwhile.
    state.chooseInput({ ...(state.draft.input === "own" ? filesChange(all, state.draft) : { files: all }), missing });
    return [
      ...(others > 0 ? [`${count(others, "earlier file was", "earlier files were")} replaced.`] : []),
      ...remarkOnExpectedInput(sources, state.sideFileNames),
      ...(unread > 0 ? [`You cancelled, so ${count(unread, "file was", "files were")} not read.`] : []),
      ...(sources.length === 0 ? ["The folder has no files."] : []),
    ];
  }

  /**
   * A file replaces the one with its name, and a side file its earlier version in any folder. A program that comes with
   * an input is a whole job, so that replaces the earlier input.
   */
  #replacedBy(sources: readonly Source[], hasProgram: boolean): InputFile[] {
    const { draft, sideFileNames } = jobStateOf(this.connection);
    const brought = new Set(sources.map((source) => sideNameOf(source, sideFileNames)));
    if (!hasProgram) brought.delete(undefined);
    const names = new Set(sources.map(({ name }) => freeName(name)));
    return draft.files.filter((file) => brought.has(sideNameOf(file, sideFileNames)) || names.has(file.name));
  }

  #show(reading: ReadProgress | null): void {
    const isTransition = !reading || !this.reading;
    this.reading = reading;
    if (isTransition) {
      this.transitions++;
      this.#notify();
    }
    // Drawing takes longer than reading a small file.
    else this.#nextNotice ??= clock.after(PROGRESS_EVERY_MS, () => this.#notify());
  }

  #notify(): void {
    clock.cancel(this.#nextNotice);
    this.#nextNotice = undefined;
    for (const listener of this.listeners) listener();
  }
}

/** Returns a function that says whether to keep the next file that is not text. Asked again, it answers the same. */
function binaryFilter(sources: readonly Source[], taken: readonly InputFile[], sideFileNames: readonly string[]) {
  const sizes = new Map(sources.map(({ name, size }) => [name, size]));
  let room = MAX_WAITING_BYTES - totalBytes(taken.filter(({ notText }) => notText));
  const kept = new Set<string>();
  return (name: string): boolean => {
    if (kept.has(name) || sideNameOf({ name }, sideFileNames)) return true;
    const size = sizes.get(name);
    if (size === undefined || size > room) return false;
    room -= size;
    kept.add(name);
    return true;
  };
}

const hiddenText = (paths: readonly string[]): string => `Hidden files were left out: ${namesInShort(paths)}.`;

export const inputLoaderOf = perConnection((connection) => new InputLoader(connection));
