// The page in a browser's tab, with a history and storage, but without a document.

import { LitElement } from "lit";
import { onTestFinished, vi } from "vitest";
import type { AddressBar } from "../src/app/navigation/address-bar.js";
import { demonstrate } from "../src/app/shell/screen.js";
import type { Workspace } from "../src/app/workspace.js";
import { idle } from "./demonstrating.js";
import { stubStorage } from "./storage.js";
import { newPage } from "./undrawn-page.js";

const PLACES = ["raft", "kv", "mapreduce", "lesson"] as const;

// The panels and dialogs are of no use without a document.
vi.mock("../src/app/shell/later.js", async () => ({
  ...(await import("../src/features/lessons/linked.js")),
  restoreGuest: () => {},
  watch: () => {},
  removeOldRuns: () => {},
}));
vi.stubGlobal("document", { querySelector: () => null });
Object.assign(LitElement.prototype, { matches: () => false });

/** The drafts in memory outlive a test, so their storage must too. */
export const stored = stubStorage("localStorage");

// An import that begins while the mock's factory still runs gets the real module. The page's timer can start one.
await import("../src/app/shell/later.js");

export class Tab implements AddressBar {
  page = this.#newPage();
  #going = Promise.resolve();
  readonly #history = ["#raft"];
  #index = 0;

  constructor() {
    stubStorage("sessionStorage");
    onTestFinished(() => this.#close());
  }

  get address() {
    return this.#history[this.#index] ?? "";
  }
  push(address: string) {
    this.#history.splice(++this.#index, Number.POSITIVE_INFINITY, address);
  }
  replace(address: string) {
    this.#history[this.#index] = address;
  }
  setTitle() {}
  listen() {}

  get workspace() {
    return this.page.workspace as Workspace;
  }

  go(address: string) {
    return this.page.router.go(address);
  }

  /** Goes back or forward in the history. A router that starts follows its address in the same way. */
  move(by: number) {
    this.#index = Math.max(0, Math.min(this.#history.length - 1, this.#index + by));
    return this.page.router.start(this);
  }

  /** Presses a button that opens a demonstration or leaves it. */
  async press(ref: Parameters<typeof demonstrate>[1]) {
    demonstrate(this.workspace, ref);
    await this.#going;
  }

  /** Without a document, no event reaches the page by itself. */
  #newPage() {
    const page = newPage();
    for (const place of PLACES)
      page.workspaceOf(place).addEventListener("sb-go", (event) => {
        this.#going = this.go((event as CustomEvent<string>).detail);
      });
    return page;
  }

  async reload() {
    await this.#close();
    this.page = this.#newPage();
    await this.page.router.start(this);
  }

  async #close() {
    for (const place of PLACES) {
      const { connection, opener } = this.page.workspaceOf(place);
      connection.pause();
      await idle(connection);
      opener.persistence?.save();
    }
    this.page.end();
  }
}
