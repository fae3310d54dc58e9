// Opens and closes the view of a user's own server logs. The view and its engine are downloaded when it is first opened.

import { html, nothing } from "lit";
import { isLogs, LOGS } from "../../model/fragments.js";
import { DOWNLOAD_FAILED } from "../../ui/panel.js";
import type { Theme } from "../../ui/style/palette.js";
import { Controller } from "./controller.js";

export class LogsLauncher extends Controller {
  /** Whether the logs have the window. */
  isOpen = false;
  /** Whether they have had it in this visit. The view then stays in the page, so that it keeps its place. */
  wasOpen = false;
  /** The fragment of the address that the cluster had, and whether its run played. */
  #before = { hash: "", played: false };

  /** Fetches the view and starts its engine. Returns null if the view cannot be fetched. */
  async prepare() {
    const view = await import("../../features/server-logs/view.js").catch(() => null);
    view?.warmUp();
    return view;
  }

  /** Shows the logs, and pauses the run. `files` are added to them, and so are log patterns in the address. */
  async open(files: readonly File[] = []): Promise<void> {
    const { hash } = location;
    const view = await this.prepare();
    if (!view) return this.page.connection.say(DOWNLOAD_FAILED, "error");
    if (!this.isOpen) this.#before = { hash: isLogs(hash) ? "" : hash, played: false };
    // With an entry of its own, the browser's Back leads to the cluster.
    if (!isLogs(location.hash)) history.pushState(null, "", LOGS);
    this.page.setAddress(LOGS);
    this.isOpen = this.wasOpen = true;
    this.page.connection.dismiss();
    void this.#pauseRun();
    this.page.requestUpdate();
    await view.receive(files, isLogs(hash) ? hash.slice(LOGS.length + 1) : "");
  }

  async #pauseRun(): Promise<void> {
    await this.page.started;
    if (!this.isOpen) return;
    this.#before.played ||= this.page.connection.playing;
    this.page.connection.pause();
  }

  /** Shows the cluster again. Its run plays on if it played before, unless a story has taken its place. */
  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.page.setAddress(isLogs(location.hash) ? this.#before.hash : location.hash);
    if (this.#before.played && !this.page.connection.story) this.page.connection.play();
    this.page.requestUpdate();
    this.page.focus({ preventScroll: true });
  }

  draw(theme: Theme) {
    if (!this.wasOpen) return nothing;
    return html`<sb-server-logs ?hidden=${!this.isOpen} .connection=${this.page.connection} .theme=${theme} @sb-close=${() => this.close()}></sb-server-logs>`;
  }
}
