// What a reload of the page brings back in a place: the run with its branches and its moment, the open story, and the
// runs that the visitor can go back to.
//
// A page that is closing can write to session storage, but cannot wait for IndexedDB. So the saved runs of a large run are
// written there whenever an action changes them, and the closing page saves only their keys with the moment.

import { raftIn } from "@splitbrain/shared/saved-run.js";
import { clock, tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import type { LargeRun } from "../../engine/large-runs.js";
import {
  entriesOf,
  type SavedSession,
  savedRunsOfSession,
  savedSession,
  saveSession,
} from "../../engine/session-run.js";
import type { RunPlace } from "../../model/places.js";
import { loadLater } from "./load-later.js";

/** A run with more characters goes to IndexedDB. All places share the 2.5 to 5 million of session storage. */
const MAX_SMALL_LENGTH = 300_000;

const AT_RISK = "A reload may lose this run: the browser's storage is full or blocked. Use Share to save it as a file.";
const LOST = "The browser could not keep your last run over the reload. Share can save a large run as a file.";

export class RunPersistence {
  /** Null until the place has had a large run. */
  #large: LargeRun | null = null;
  /** The saved run, the number of the open run and the replaced runs at the last call of `follow`. */
  #seen: { readonly recorded: string | null; readonly opened?: number; readonly left?: unknown } = { recorded: null };
  /** The number of the run about which the visitor has been warned. */
  #warnedAbout: number | undefined;
  /** A run that is only partly restored must not overwrite the saved one. */
  #isRestoring = false;
  #writes: Promise<void> = Promise.resolve();

  /** `link` returns what the run was opened from. */
  constructor(
    private readonly place: RunPlace,
    private readonly connection: Connection,
    private readonly link: () => string,
  ) {}

  /** Returns what the place had before a reload, or null. If that is lost, a notice says so until it is dismissed. */
  async read(): Promise<SavedSession | null> {
    const entries = entriesOf(this.place);
    const reading =
      entries.length > 0 ? this.#loadLarge().then((large) => clock.track(large.read(entries))) : undefined;
    const saved = savedSession(this.place, await reading?.catch(() => undefined));
    if (saved !== "too large") return saved;
    this.connection.showNotice(LOST, "error");
    return null;
  }

  /** Reopens what `read` has returned. Throws if that fails. */
  async restore(saved: SavedSession): Promise<void> {
    this.#isRestoring = true;
    this.connection.hasRestoredRun = true;
    try {
      await reopen(this.connection, saved);
      await this.#writeLarge();
    } finally {
      this.#isRestoring = false;
    }
  }

  /**
   * Saves the run if it was opened or acted on since the last call, or if runs were forgotten. A step changes nothing
   * that has to be saved.
   */
  follow(): void {
    const { recorded, view, replacedRuns: left } = this.connection;
    const before = this.#seen;
    this.#seen = { recorded, opened: view?.opened, left };
    const hasForgotten = left !== before.left && before.left !== undefined;
    if ((recorded === before.recorded && !hasForgotten) || this.#isRestoring) return;
    // A small run that was only opened has nothing to lose, so it needs no warning.
    const hasActed = view?.opened === before.opened;
    if (hasActed || hasForgotten || this.#large || this.#largeSavedRuns().length > 0) void this.keep();
  }

  /** Saves the run at once. Returns false if a reload would lose any of it. */
  save(): boolean {
    const session = this.#isRestoring ? null : this.#session();
    return !session || saveSession(this.place, session, this.#large?.written);
  }

  stopListening(): void {
    window.removeEventListener("beforeunload", this.#confirmLoss);
    window.removeEventListener("focus", this.keep);
  }

  /** Saves the run, and warns once if that fails. */
  readonly keep = async (): Promise<void> => {
    await this.#writeLarge();
    const opened = this.connection.view?.opened;
    if (opened === this.#warnedAbout || this.save() || this.connection.isNarrating) return;
    this.#warnedAbout = opened;
    this.connection.showNotice(AT_RISK, "error");
  };

  /** Brings IndexedDB up to date. If that fails, `save` still tries to fit the run into session storage. */
  async #writeLarge(): Promise<void> {
    if (this.#largeSavedRuns().length > 0) {
      window.addEventListener("beforeunload", this.#confirmLoss);
      // Another tab may have removed the entries as old ones while this tab was in the background.
      window.addEventListener("focus", this.keep);
    } else if (!this.#large) return;

    const write = async () => (await this.#loadLarge()).write(this.#largeSavedRuns(), this.connection.holdsRemovedFile);
    this.#writes = clock.track(this.#writes.then(write).catch(() => {}));
    // An action during the wait adds another write.
    let awaited: Promise<void>;
    do {
      awaited = this.#writes;
      await awaited;
    } while (awaited !== this.#writes);
  }

  /** Has the browser ask before it leaves a large run that is still being written, or that could not be written. */
  readonly #confirmLoss = (event: Event): void => {
    if (!this.save()) event.preventDefault();
  };

  async #loadLarge(): Promise<LargeRun> {
    const { LargeRun } = await tracked(import("../../engine/large-runs.js"));
    this.#large ??= new LargeRun();
    return this.#large;
  }

  /** Returns all saved runs of the place if together they are large, and none otherwise. */
  #largeSavedRuns(): string[] {
    const session = this.#session();
    const savedRuns = session ? savedRunsOfSession(session) : [];
    const length = savedRuns.reduce((sum, savedRun) => sum + savedRun.length, 0);
    return length > MAX_SMALL_LENGTH ? savedRuns : [];
  }

  #session(): SavedSession | null {
    const { replacedRuns: left, isOwnRun: isOwn } = this.connection;
    const story = this.connection.waitingStory ?? this.connection.story;
    const run = this.connection.suspend();
    const text = story?.context.listed?.text ?? null;
    return run && { run, left, story: text, reading: story?.suspend(), hash: this.link(), isOwn };
  }
}

async function reopen(connection: Connection, saved: SavedSession): Promise<void> {
  // A story and a user's own Raft (`program`) need code that is imported on demand.
  const isPlainRun = saved.story === null && !raftIn(saved.run.script);
  if (isPlainRun) await connection.restore(saved.run);
  else {
    const later = await loadLater();
    await later.restoreGuest();
    await later.reopen(connection, saved);
  }
  if (saved.isOwn === false) connection.isOwnRun = false;
  connection.restoreLeft(saved.left);
  if (saved.isPruned) connection.showNotice("The browser had room for only the current branch of your run.");
}
