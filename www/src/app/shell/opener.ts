// Decides which run a workspace opens: the one before a reload, the one in a link, or a new one.

import { errorText } from "@splitbrain/shared/format.js";
import { PREFIX } from "@splitbrain/shared/link.js";
import { tracked } from "../../engine/clock.js";
import { PROTOCOL } from "../../model/fragments.js";
import { demonstrationIn, PLACES, type Route, type RunPlace } from "../../model/places.js";
import type { Notice } from "../../model/view.js";
import { isStarted } from "../../ui/progress.js";
import { openLink } from "./address.js";
import { Controller, redraws } from "./controller.js";
import { RunPersistence } from "./reload.js";

const FIRST_PROTOCOL = `${PROTOCOL}paxos`;

export class Opener extends Controller {
  /** The link that the run was opened from; empty if there is none. */
  link = "";
  /** Whether a link or a saved run is being opened. */
  isOpening = false;
  /** Whether a lesson is on its way, so that the run before it must not be shown. */
  @redraws isLoadingLesson = false;
  /** Why not even the usual run could be started. */
  @redraws startFailure: string | null = null;
  #persistence: RunPersistence | null = null;
  #linkError: Notice | null = null;
  /** The number of the last run for which `link` holds. */
  #linkedRun = 0;
  /** Ends when all earlier runs are open. */
  #queue: Promise<void> = Promise.resolve();

  /** Resolves when all runs that were asked for are open. */
  get settled(): Promise<void> {
    return this.#queue;
  }

  /** Whether `link` holds a saved run that another run has replaced since. The workshop follows its own links. */
  get hasStaleLink(): boolean {
    const { connection, place } = this.workspace;
    if (this.isOpening || place === "protocol" || !this.link.startsWith(PREFIX)) return false;
    return (connection.view?.opened ?? 0) > this.#linkedRun;
  }

  /** Keeps the run for a reload; null in an author's page. */
  get persistence(): RunPersistence | null {
    const { place, connection } = this.workspace;
    this.#persistence ??= place && new RunPersistence(place, connection, () => this.link);
    return this.#persistence;
  }

  /**
   * Makes sure that the place has a run, and that it is the one of `link`, if there is a link. `anew` opens the link
   * even if the run came from it, except in a half-done lesson. A notice shows any error.
   */
  open(place: RunPlace, route: Route, anew: boolean): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      const { connection } = this.workspace;
      this.dismissLinkError();
      this.isOpening = true;
      this.isLoadingLesson = place === "lesson" && !connection.view;
      if (!connection.view && !connection.awaitingConsent) await this.#restore(place, route);
      await this.#openLink(place, route, anew);
      await this.startDefault();
      // A run that waits for consent will be the next one.
      this.#linkedRun = (connection.view?.opened ?? 0) + (connection.awaitingConsent ? 1 : 0);
      this.isLoadingLesson = false;
      this.isOpening = false;
      this.workspace.requestUpdate();
    });
    return this.#queue;
  }

  /** Removes the notice about an address that could not be opened, because the visitor has gone on. */
  dismissLinkError(): void {
    const { connection } = this.workspace;
    if (connection.notice && connection.notice === this.#linkError) connection.dismiss();
  }

  /**
   * Replaces a shared solution by the usual run. Call it before another link or file is read: if that fails, or is not
   * allowed to run, the earlier verdict would seem to be about it.
   */
  async closeSubmission(): Promise<void> {
    const { connection, lastStory } = this.workspace;
    if (!lastStory?.task?.shared) return;
    const isOnScreen = connection.story === lastStory;
    this.link = "";
    connection.setWaitingStory(null);
    if (!isOnScreen) return;
    connection.endStory();
    await connection.open({ ...(await connection.defaults()), ...PLACES.lesson.config }).catch(connection.showError);
    connection.isOwnRun = false;
    connection.autoPause();
  }

  async #openLink(place: RunPlace, { link, emphasis, stop }: Route, anew: boolean): Promise<void> {
    const { connection } = this.workspace;
    if (!link && connection.story?.demonstration && connection.replacedRuns.length > 0) {
      this.link = "";
      await connection.reopenPreviousRun();
    }
    const wanted = link ?? (place === "protocol" && !connection.view?.config.protocol ? FIRST_PROTOCOL : "");
    const restarts = anew && !isStarted(connection.story?.context.listed?.name ?? "");
    const isOther = wanted !== this.link;
    if (wanted && (restarts || isOther)) await this.#follow(wanted, emphasis);
    const { lastStory: story, demonstratedStop } = this.workspace;
    if (!stop || !story || this.link !== link) return;
    // The address of a demonstration follows its stop. In a lesson, a reload leaves the reader where they were.
    const number = story.demonstration ? Math.min(stop, story.stops.length) : stop;
    const isElsewhere = story.demonstration ? number !== demonstratedStop : anew || isOther;
    if (isElsewhere) await story.seek(number).catch(connection.showError);
  }

  async #follow(link: string, emphasis: Route["emphasis"]): Promise<void> {
    const { connection, place } = this.workspace;
    // One story gives way to the next on the same screen, whose button keeps the focus.
    const staysOnScreen = this.workspace.presenter.isOn || (this.workspace.isNarrating && demonstrationIn(link));
    this.isLoadingLesson = place === "lesson" && !staysOnScreen;
    // The link that has the focus disappears with the previous lesson.
    if (this.isLoadingLesson && this.workspace.matches(":focus-within")) this.workspace.focus({ preventScroll: true });
    await this.closeSubmission();
    const before = this.link;
    this.link = link;
    try {
      await openLink(connection, link);
    } catch (error) {
      this.link = before;
      connection.showError(error);
      this.#linkError = connection.notice;
      return;
    }
    if (emphasis)
      await tracked(import("./emphasis.js"))
        .then(({ emphasize }) => emphasize(this.workspace, emphasis))
        .catch(connection.showError);
  }

  /** Starts the usual run if no other one is open, so that the page shows a cluster even if a link has failed. */
  async startDefault(): Promise<void> {
    const { connection, place, parts } = this.workspace;
    if (connection.view) return;
    // A text about Raft has no use for the workers of MapReduce.
    const config = place ? PLACES[place].config : parts.panels.includes("mapreduce") ? {} : { workers: 0 };
    await connection
      .start(config)
      .catch(() => connection.start(config))
      .catch((error: unknown) => {
        this.startFailure = errorText(error);
      });
    if (place === "shards") await this.loadShards();
  }

  /** Gives the users of a sharded service a steady load. */
  async loadShards(): Promise<void> {
    const { connection } = this.workspace;
    const users = connection.view?.frame.nodes.filter(({ kind }) => kind === "user") ?? [];
    if (users.length === 0) return;
    try {
      const { SHARDS_MIX, startLoad } = await tracked(import("../../model/load.js"));
      await connection.act(...users.map((user) => startLoad(user, SHARDS_MIX)));
    } catch (error) {
      connection.showError(error);
    }
  }

  /** Reopens the run that the place had before a reload. If `link` then replaces it, the visitor can go back to it. */
  async #restore(place: RunPlace, { link }: Route): Promise<void> {
    const { connection } = this.workspace;
    const saved = await this.persistence?.read();
    if (!saved) return;
    // Another lesson replaces the saved one for good, unless the visitor went on from it in free play.
    const isOther = link !== undefined && link !== saved.hash;
    const hasOwnWork = saved.isOwn || saved.left.length > 0;
    if (isOther && (place === "protocol" || (place === "lesson" && !hasOwnWork))) return;
    try {
      await this.persistence?.restore(saved);
      this.link = saved.hash;
      // A large run has new keys now.
      await this.persistence?.keep();
    } catch (error) {
      connection.showError(error);
    }
  }
}
