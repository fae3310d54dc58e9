// A visitor's tab with the MapReduce place, the real engine, and maps in place of the browser's storage. A test file
// that uses it mocks `idb-keyval` with `database.ts`.

import { expect, vi } from "vitest";
import { RunPersistence } from "../src/app/shell/reload.js";
import { inputLoaderOf } from "../src/features/mapreduce/input/input-loader.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { type JobState, jobStateOf } from "../src/features/mapreduce/state.js";
import { isVerdictDue } from "../src/features/mapreduce/verdict/due.js";
import { PLACES } from "../src/model/places.js";
import { connect, viewOf } from "./connection.js";
import { database } from "./database.js";
import { stubStorage } from "./storage.js";

/** The drafts in memory outlive a test, so their storage must too. */
export const local = stubStorage("localStorage");

export class JobTab {
  connection = connect();
  readonly session = stubStorage("sessionStorage");
  #persistence = this.#newPersistence();

  /** `scope` is that of an earlier tab in the same browser. */
  static async open(scope?: string): Promise<JobTab> {
    const tab = new JobTab();
    tab.connection.draftScope = scope ?? tab.connection.draftScope;
    await tab.#start();
    return tab;
  }

  get state(): JobState {
    return jobStateOf(this.connection);
  }

  get inputLoader() {
    return inputLoaderOf(this.connection);
  }

  get fileNames(): string[] {
    return this.state.draft.files.map(({ name }) => name);
  }

  /** Whether the page gives its verdict on the job in view. */
  get hasVerdict(): boolean {
    return isVerdictDue(this.connection, viewOf(this.connection));
  }

  async drop(files: Record<string, string>): Promise<void> {
    this.inputLoader.choose(Object.entries(files).map(([name, text]) => new File([text], name)));
    expect(await this.inputLoader.finished()).toBe(true);
  }

  remove(name: string): void {
    this.inputLoader.remove(this.state.draft.files.find((file) => file.name === name) ?? expect.unreachable(name));
  }

  /** Runs the form to its end, and returns the lines of the output in order. */
  async run(): Promise<string[]> {
    expect(await runDraft(this.connection), JSON.stringify(this.state.submission)).toBe(true);
    await runToEnd(this.connection);
    return this.output();
  }

  async output(): Promise<string[]> {
    const output = await this.connection.jobOutput();
    const lines = output?.files.flatMap(({ text }) => text.split("\n")) ?? [];
    return lines.filter(Boolean).sort();
  }

  async openLink(savedRun: string): Promise<void> {
    await this.connection.openSavedRun(savedRun, "run");
    await this.state.form.loaded();
  }

  /** Returns all that the browser stores, once the page has written it. */
  async stored(): Promise<string> {
    await this.#persistence.keep();
    await this.state.form.storage.settled;
    return JSON.stringify([...local, ...this.session, ...database.entries]);
  }

  async reload(): Promise<void> {
    await this.stored();
    const { draftScope } = this.connection;
    vi.spyOn(performance, "getEntriesByType").mockReturnValue([{ type: "reload" } as PerformanceNavigationTiming]);
    this.connection = Object.assign(connect(), { draftScope });
    this.#persistence = this.#newPersistence();
    await this.#start();
  }

  #newPersistence(): RunPersistence {
    return new RunPersistence("mapreduce", this.connection, () => "");
  }

  async #start(): Promise<void> {
    const { connection } = this;
    connection.need({}, { flow: true });
    connection.place = "mapreduce";
    const saved = await this.#persistence.read();
    if (saved) await this.#persistence.restore(saved);
    await connection.start({ ...PLACES.mapreduce.config, seed: 1 });
    await this.#persistence.keep();
    await this.state.form.loaded();
  }
}

/** Runs a job in the sender's tab, and returns the saved run. Call it first, because each new tab replaces session storage. */
export async function sharedBy(setUp: (tab: JobTab) => unknown): Promise<string> {
  const tab = await JobTab.open();
  await setUp(tab);
  await tab.run();
  return tab.connection.savedRun();
}
