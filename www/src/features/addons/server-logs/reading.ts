// The user's logs and what the engine has read in them. The engine has a worker of its own, which keeps the lines.
// There is one reading, and it lasts while the cluster is shown.

import { firstViolation, worstOutage } from "@splitbrain/shared/addons/server-logs/answer.js";
import { isPatternFile } from "@splitbrain/shared/addons/server-logs/file-names.js";
import { bytes, count, cut, errorText, sentence } from "@splitbrain/shared/format.js";
import type {
  LogFinding,
  LogMeaning,
  LogPlace,
  LogPlay,
  LogSentence,
  ServerLogs,
} from "@splitbrain/shared/internal/extras.js";
import { decode } from "@splitbrain/shared/link.js";
import { clock } from "../../../engine/clock.js";
import { Search } from "../../../engine/search.js";
import { EngineLost } from "../../../engine/watchdog.js";
import type { Extras, Remote } from "../../../engine/worker/contract.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { listDropped, listFiles } from "../../../ui/files/listing.js";
import { checkSize, encodingQuestion, readText } from "../../../ui/files/read.js";
import { Drawn } from "./drawn.js";
import {
  copyOf,
  drawingIn,
  type Example,
  exampleFiles,
  freeName,
  type LogFile,
  logIn,
  MAX_LOG_BYTES,
} from "./files.js";
import { LogPatterns } from "./patterns.js";
import { LogStorage } from "./storage.js";

/** How long the note about a new pattern is shown, in milliseconds. */
const NOTE_MS = 4_000;

/** The bytes that are read between two reports of progress. */
const SLICE = 2_000_000;

/** The chosen line, and the fact that the picture shows for it. */
export interface Chosen {
  readonly place: LogPlace;
  /** The line's fact, or else that of the nearest line that has one. */
  readonly fact: number | null;
}

class Reading extends Search {
  files: readonly LogFile[] = [];
  readonly patterns = new LogPatterns();
  readonly storage = new LogStorage(() => this.redraw());
  /** The text of a file that has no events, but rows of terms as in an exam. */
  rowsOfTerms: string | null = null;
  /** What was read; null without files, and until they are read. */
  drawn: Drawn | null = null;
  chosen: Chosen | null = null;
  /** What was refused of the last things that the user brought, in sentences. */
  refusals: readonly string[] = [];
  /** What has just been done, in a sentence. */
  note: string | null = null;
  /** The files that were there when the last ones were added. */
  older: readonly LogFile[] = [];
  /**
   * The kinds of line that can become patterns, once they were fetched. The indexes of the sentences mean something
   * only while `of` is `drawn`.
   */
  lineKinds: {
    readonly of: Drawn;
    readonly sentences: readonly LogSentence[];
    readonly meanings: readonly LogMeaning[];
  } | null = null;

  protected override readonly keepsWorkers = true;
  /** The engine's object, with the worker that it lives in and the files that it has. */
  #engine: { readonly extras: Extras; readonly logs: Remote<ServerLogs>; readonly files: readonly LogFile[] } | null =
    null;
  /** The reading for which `lineKinds` was asked. */
  #askedFor: Drawn | null = null;
  /** Ends when all that the user has brought so far is unpacked and read. */
  #arrivals: Promise<unknown> = this.#restoreFiles();
  #isWarm = false;

  // ── Bringing ───────────────────────────────────────────────────────────────────────────────────────────────────

  async #restoreFiles(): Promise<void> {
    const files = await this.storage.restore();
    if (!files)
      this.refusals = ["This browser has not kept the logs that were open before the reload. Add them again."];
    else if (files.length > 0) await this.setFiles(files);
    this.redraw();
  }

  /**
   * Starts the engine, unless it has been started, so that it is there when files come. If that fails, their reading
   * reports why.
   */
  warmUp(): void {
    if (this.#isWarm) return;
    this.#isWarm = true;
    this.#arrivals = this.#arrivals.then(async () => {
      await this.work(([extras]) => this.#open(extras));
      this.dismiss();
    });
  }

  /**
   * Adds logs and pattern files, after those that came before. `code` has the patterns of a link, or empty. `entries`
   * lead into dropped folders. Our examples make way for logs.
   */
  add(files: readonly File[], code = "", entries?: readonly (FileSystemEntry | null)[]): Promise<unknown> {
    this.#arrivals = this.#arrivals.then(async () => {
      this.#forgetMessages();
      if (this.isRunning) this.cancel();
      this.report({ words: "Opening the files…" });
      const own = this.files.filter(({ isExample }) => !isExample);
      const all = [...own];
      const patternTexts = code
        ? [await decode(code).catch((error: unknown) => this.#refuse("The pattern file in the link", error))]
        : [];
      const { sources, hidden } = entries ? await listDropped(files, entries) : listFiles(files);
      const notes = hidden.length > 0 ? [`Hidden files are left out: ${cut(hidden.join(", "), 200)}.`] : [];
      if (files.length > 0 && sources.length === 0) notes.push("The folder has no logs.");
      const question = encodingQuestion();
      for (const file of sources)
        try {
          if (isPatternFile(file.name)) {
            checkSize(file, LIMITS.pattern);
            patternTexts.push(await readText(await copyOf(file, MAX_LOG_BYTES), LIMITS.pattern, question));
          } else all.push({ ...(await logIn(file, MAX_LOG_BYTES - sizeOf(all))), name: freeName(file.name, all) });
        } catch (error) {
          this.#refuse(file.name, error);
        }
      // The user has cancelled.
      if (!this.isRunning) return;
      // Work that seems to be under way would cost the engine its worker.
      this.progress = null;
      if (all.length > own.length) {
        this.files = all;
        this.older = own;
      }
      await this.#read(this.patterns.with(patternTexts.join("\n")));
      if (patternTexts.some(Boolean) && this.refusals.length === 0) {
        const state = this.patterns.draft.isSaved ? "are saved" : "are in use, but this browser did not save them";
        notes.unshift(`The log patterns ${state}. You now have ${count(this.patterns.size, "pattern")}.`);
      }
      this.note = notes.join(" ").trim() || null;
      this.redraw();
    });
    return this.#arrivals;
  }

  async tryExample(example: Example): Promise<void> {
    try {
      const [files] = await Promise.all([exampleFiles(example), this.#arrivals]);
      await this.setFiles(files);
    } catch (error) {
      this.problem = errorText(error);
      this.redraw();
    }
  }

  async setFiles(files: readonly LogFile[]): Promise<void> {
    this.#forgetMessages();
    this.files = files;
    this.storage.keep(files);
    await this.#read(this.patterns.text);
  }

  /**
   * Reads the logs with these patterns, and keeps them. Returns false if the engine refuses them; the old patterns then
   * stay.
   */
  async usePatterns(text: string): Promise<boolean> {
    this.#forgetMessages();
    await this.#read(text);
    return this.patterns.text === text;
  }

  /** Adds a pattern for the kind of line with this index. `fields` says what each of its slots is. */
  async addPattern(index: number, meaning: string, fields: readonly (string | null)[]): Promise<void> {
    const line = await this.#ask((logs) => logs.patternLine(index, meaning, [...fields]));
    const factsBefore = this.#linesUnderstood;
    if (line === null || !(await this.usePatterns(this.patterns.with(line)))) return;
    const note = `Pattern added. ${count(Math.max(0, this.#linesUnderstood - factsBefore), "more line is", "more lines are")} understood.`;
    this.note = note;
    this.redraw();
    // The note covers lines, and the headline has the same number.
    clock.after(NOTE_MS, () => {
      if (this.note !== note) return;
      this.note = null;
      this.redraw();
    });
  }

  /**
   * Puts another version of the patterns into their editor, and reads the logs with it unless the engine refuses it.
   */
  async restore(text: string): Promise<void> {
    this.patterns.replace(text);
    await this.usePatterns(text);
  }

  async undo(): Promise<void> {
    if (this.isRunning) return;
    this.patterns.undo();
    await this.usePatterns(this.patterns.text);
  }

  /** Stops reading. The files stay, so that they can be read again. */
  override cancel(): void {
    this.#engine = null;
    this.#show(null);
    super.cancel();
  }

  dismiss(): void {
    this.#forgetMessages();
    this.redraw();
  }

  get #linesUnderstood(): number {
    return this.drawn?.report.files.reduce((sum, { facts }) => sum + facts, 0) ?? 0;
  }

  #forgetMessages(): void {
    this.refusals = [];
    this.older = [];
    this.note = null;
    this.problem = null;
  }

  /** Records why something that the user brought is not used. An error that is the engine's own is thrown on. */
  #refuse(what: string, error: unknown): "" {
    if (error instanceof EngineLost) throw error;
    const why = errorText(error);
    this.refusals = [
      ...this.refusals,
      why.includes(what) ? `${why.replace(/\.$/, "")}.` : `${what} is not used. ${sentence(why)}`,
    ];
    return "";
  }

  // ── Reading ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Reads all files with these patterns, and shows the part that the engine chooses: the first broken one. */
  async #read(patterns: string): Promise<void> {
    const isDone = await this.work(async ([extras]) => {
      const logs = await this.#open(extras);
      this.storage.keep(this.files);
      await this.#setPatterns(logs, patterns);
      if (this.files.length === 0) return this.#show(null);
      const words = `Reading ${bytes(sizeOf(this.files))}…`;
      for (let done = 0; done < 1; done = await logs.advance(SLICE)) this.report({ words, done, of: 1 });
      return this.#showChosenPart(logs);
    });
    if (!isDone && this.problem) this.#show(null);
  }

  /** Returns the engine's object with the present files in it. A file that it refuses is taken from the list. */
  async #open(extras: Extras): Promise<Remote<ServerLogs>> {
    const old = this.#engine;
    if (old?.extras === extras && old.files === this.files) return old.logs;
    this.#engine = null;
    if (old?.extras === extras) await old.logs.free();
    const logs = await new extras.ServerLogs();
    for (const file of this.files) {
      this.report({ words: `Opening ${file.name}…` });
      await logs.add(file.name, new Uint8Array(await file.content.arrayBuffer())).catch((error: unknown) => {
        this.#refuse(file.name, error);
        this.files = this.files.filter((other) => other !== file);
      });
    }
    if (this.older.length === this.files.length) this.older = [];
    this.#engine = { extras, logs, files: this.files };
    this.#show(null);
    return logs;
  }

  /**
   * Gives the engine these patterns, and keeps them. If it refuses them, it gets those that were kept, or else none.
   */
  async #setPatterns(logs: Remote<ServerLogs>, text: string): Promise<void> {
    try {
      await logs.setPatterns(text);
      this.patterns.set(text);
    } catch (error) {
      this.#refuse("This pattern file", error);
      await logs.setPatterns(this.patterns.text).catch(() => logs.setPatterns(""));
    }
  }

  async #showChosenPart(logs: Remote<ServerLogs>): Promise<true> {
    const drawn = await Drawn.of(await logs.facts(), await logs.report());
    this.rowsOfTerms = drawn.length === 0 && this.#engine ? await drawingIn(this.files, this.#engine.extras) : null;
    // This call throws if the user has cancelled meanwhile.
    await logs.describe(0);
    return this.#show(drawn);
  }

  /** Shows what was read. */
  #show(drawn: Drawn | null): true {
    this.drawn = drawn;
    if (!drawn) this.lineKinds = null;
    this.chosen = drawn && firstChoice(drawn);
    this.redraw();
    return true;
  }

  async showPart(part: number): Promise<void> {
    const logs = this.#engine?.logs;
    if (!logs || this.isRunning || part === this.drawn?.report.part) return;
    await this.work(async () => {
      await logs.choose(part);
      await this.#showChosenPart(logs);
    });
  }

  // ── Asking ─────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Chooses a fact with its line; null chooses nothing. */
  chooseFact(fact: number | null): void {
    this.chosen = fact === null || !this.drawn ? null : { place: this.drawn.placeOf(fact), fact };
    this.redraw();
  }

  /** Chooses a line, in the part `part` if that is given. */
  async chooseLine(place: LogPlace, part?: number): Promise<void> {
    if (part !== undefined) await this.showPart(part);
    this.chosen = { place, fact: this.drawn?.factNear(place) ?? null };
    this.redraw();
  }

  /** Returns a line's file and number: `s1.log:17`. */
  nameOf({ file, line }: LogPlace): string {
    return `${this.drawn?.report.files[file]?.name}:${line}`;
  }

  /** Returns `count` lines from a place on. */
  async lines({ file, line }: LogPlace, count: number): Promise<string[]> {
    return (await this.#ask((logs) => logs.lines(file, line, count))) ?? [];
  }

  /** Returns a fact in words; null while the logs are read. */
  async describe(fact: number): Promise<string | null> {
    return this.isRunning ? null : this.#ask((logs) => logs.describe(fact));
  }

  /** Returns the elections of the chosen part as a story; null if that fails. */
  play(): Promise<LogPlay | null> {
    return this.#ask((logs) => logs.play());
  }

  /** Fetches `lineKinds` for the present reading, unless it was asked for. */
  async fetchLineKinds(): Promise<void> {
    const { drawn } = this;
    if (!drawn || this.isRunning || this.#askedFor === drawn) return;
    this.#askedFor = drawn;
    const found = await this.#ask(async (logs) => ({
      sentences: await logs.sentences(),
      meanings: await logs.meanings(),
    }));
    if (this.drawn !== drawn || !found) return;
    this.lineKinds = { ...found, of: drawn };
    this.redraw();
  }

  /** Asks the engine. Returns null if it fails, and tells the user why, unless the engine was replaced meanwhile. */
  async #ask<T>(ask: (logs: Remote<ServerLogs>) => Promise<T>): Promise<T | null> {
    const engine = this.#engine;
    try {
      return engine && (await ask(engine.logs));
    } catch (error) {
      if (engine !== this.#engine || this.isRunning) return null;
      if (error instanceof EngineLost) this.cancel();
      this.problem = this.explain(error);
      this.redraw();
      return null;
    }
  }
}

const sizeOf = (files: readonly LogFile[]) => files.reduce((sum, { content }) => sum + content.size, 0);

/** Returns the line that the logs open on: that of the first finding, of a failed start, or of the gravest outage. */
function firstChoice(drawn: Drawn): Chosen | null {
  const { report } = drawn;
  const finding = firstFinding(report);
  const fatalLine = report.alerts.find(({ id }) => id === "failed-start")?.places[0];
  if (fatalLine && !finding) return { place: fatalLine, fact: drawn.factNear(fatalLine) };
  const fact = (finding ?? worstOutage(report.incident)?.from)?.fact;
  return fact === undefined ? null : { place: drawn.placeOf(fact), fact };
}

/** Returns the finding that the chosen part opens on: its first violation, or else what looks like one. */
export const firstFinding = (report: Drawn["report"]): LogFinding | undefined =>
  firstViolation(report, report.part) ??
  report.verdicts.flatMap(({ findings }) => findings).find(({ part }) => part === report.part);

export const reading = new Reading();
