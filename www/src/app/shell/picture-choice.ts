// Which picture a workspace shows, the links that choose it, and the download of its code.

import type { StopSubject } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { PICTURE_IDS, type PictureId } from "../../model/places.js";
import { subjectsOf } from "../../model/spotlight.js";
import { hasJob } from "../../model/view.js";
import type { TimeWindow } from "../../ui/bar-chart/window.js";
import { send, textOf } from "../../ui/dom/dom.js";
import type { Theme } from "../../ui/style/palette.js";
import { Controller, redraws } from "./controller.js";
import { type Drawable, HISTORY, PICTURES } from "./pictures.js";

export class PictureChoice extends Controller {
  /** The picture that the address or the reader has asked for; null for the run's usual one. */
  @redraws chosen: PictureId | null = null;
  /** In an author's page the logs can take the place of the ring. */
  @redraws showsLogsOnly = false;
  /** In a figure: the range of time that it shows. Its picture then has no controls. */
  figure: TimeWindow | null = null;
  /** In a figure, whose story is no longer open: the subjects of the stops in that range. */
  subjectsOfFigure: readonly StopSubject[] | null = null;
  /** In an author's page: whether the reader has opened a demonstration, for which the author's choice was not meant. */
  isSideTrip = false;
  readonly #downloads = new Map<Drawable, "pending" | "done" | "failed">();

  get offered(): PictureId[] {
    const run = this.workspace.connection.view?.config;
    const fits = (picture: PictureId) => run && (PICTURES[picture].fits?.(run) ?? true);
    const hasRows = this.#showsRows || this.#needsRows;
    return PICTURE_IDS.filter((picture) => fits(picture) || (picture === "service" && hasRows));
  }

  /** Returns what the story's `show` lines name, and a picture does not draw. */
  subjectsLackedBy(picture: PictureId | "logs"): StopSubject[] {
    const { connection, lastStory, isOnScreen, place } = this.workspace;
    const { view } = connection;
    if (!view) return [];

    const subjects = this.subjectsOfFigure ?? lastStory?.subjectsToDraw(view) ?? [];
    const hasLogsBeside = picture === "ring" && (isOnScreen || place !== null);
    const drawn: string[] = hasLogsBeside ? ["ring", "logs"] : [picture];
    return subjects.filter(({ pictures }) => !pictures.some((one) => drawn.includes(one)));
  }

  /** Returns `preferred` if it draws all subjects of the story, or else a picture that does; null if none does. */
  withAllSubjects<Name extends PictureId | "logs">(preferred: Name): Name | "service" | "flow" | "ring" | null {
    const hasAll = (picture: PictureId | "logs") => this.subjectsLackedBy(picture).length === 0;
    if (hasAll(preferred)) return preferred;
    const { offered } = this;
    return (
      (["flow", "service", "ring"] as const).find((picture) => offered.includes(picture) && hasAll(picture)) ?? null
    );
  }

  /** The pictures that have a link. Compare gets one with the first branch; the search and its address always open it. */
  get #linked(): PictureId[] {
    const hasBranch = (this.workspace.connection.view?.branches.length ?? 0) > 1;
    return this.offered.filter((picture) => picture !== "compare" || hasBranch || picture === this.shown);
  }

  /** Whether the run is there for a job, or has one. An author says so by choosing the panel of jobs. */
  get isAboutJob(): boolean {
    const { system, place, isHome, panels, connection } = this.workspace;
    if (isHome || !this.offered.includes("flow")) return false;
    const hasPanelOfJobs = !place && panels.tab === "mapreduce";
    return system === "mapreduce" || hasPanelOfJobs || hasJob(connection.view);
  }

  /** The rows of the service also draw a story about logs, even if it has no clients. */
  get #showsRows(): boolean {
    const { story, isNarrating, place } = this.workspace;
    if (!isNarrating || !story || !this.#hasLogs) return false;
    if (place) return story.showsRows;
    return this.#choice ? this.showsLogsOnly : (story.shows.picture ?? story.panel) === "logs";
  }

  /** Whether the story shows something that the ring lacks. The rows have it, even if there are no clients. */
  get #needsRows(): boolean {
    const { story, place } = this.workspace;
    const isNarrated = this.subjectsOfFigure !== null || (story !== null && !(place && story.showsRows));
    return isNarrated && this.#hasLogs && this.subjectsLackedBy("ring").length > 0;
  }

  get #hasLogs(): boolean {
    const { system, connection } = this.workspace;
    return (system === "raft" || system === "kv") && (connection.view?.config.servers ?? 0) > 0;
  }

  /** Whether the logs take the place of the ring, as an author's page or its story can ask. */
  get areOnlyLogsShown(): boolean {
    const { place, lastStory } = this.workspace;
    return this.#choice ? this.showsLogsOnly : !place && this.#hasLogs && lastStory?.shows.picture === "logs";
  }

  /** The chosen picture, unless the story on the screen keeps its own. It gives way only to the author of a page. */
  get #choice(): PictureId | null {
    const { hasOnePicture, place } = this.workspace;
    const isAuthors = !place && !this.isSideTrip && this.chosen !== "compare";
    return !hasOnePicture || isAuthors ? this.chosen : null;
  }

  get #usual(): PictureId {
    const { lastStory: story } = this.workspace;
    if (this.#showsRows) return "service";
    const ofStory = story?.shows.picture === "logs" ? "ring" : story?.shows.picture;
    if (ofStory && this.offered.includes(ofStory)) return ofStory;

    // After its narration, a lesson about logs goes on in the ring.
    const ofRun = this.#usualOfRun;
    return story?.showsRows ? ofRun : (this.withAllSubjects(ofRun) ?? ofRun);
  }

  get #usualOfRun(): PictureId {
    const { system, isHome } = this.workspace;
    if (this.isAboutJob) return "flow";

    const isAboutService = system === "kv" && !isHome && this.offered.includes("service");
    return isAboutService ? "service" : "ring";
  }

  get shown(): PictureId {
    const chosen = this.showsLogsOnly && this.#showsRows ? "service" : this.#choice;
    const picture = chosen && this.offered.includes(chosen) ? chosen : this.#usual;
    return this.#downloads.get(PICTURES[picture]) === "failed" ? "ring" : picture;
  }

  /** Whether the screen draws a story about logs as rows. Without that story, the run may have no such picture. */
  get areRowsShown(): boolean {
    return this.#showsRows && this.shown === "service";
  }

  /** The nodes of shards stand in no ring. */
  nameOf(picture: PictureId): string {
    return picture === "ring" && this.workspace.system === "shards" ? "Cluster" : PICTURES[picture].name;
  }

  /** Shows a picture. In the laboratory that changes the address. A demonstration has only one, so the run leaves it. */
  choose(picture: PictureId): void {
    if (picture !== this.shown && this.workspace.hasOnePicture) this.workspace.connection.leaveStory();
    if (!this.workspace.place) this.chosen = picture;
    else if (picture !== this.shown) send(this.workspace, "sb-go", this.#addressOf(picture));
  }

  /** Shows the next picture, and the first one after the last. */
  next(): void {
    const linked = this.#linked;
    this.choose(linked[(linked.indexOf(this.shown) + 1) % linked.length] ?? "ring");
  }

  /** Lets the pictures that could not be downloaded try again. */
  retry(): void {
    for (const [picture, state] of this.#downloads) if (state === "failed") this.#downloads.delete(picture);
  }

  #addressOf(picture: PictureId): string {
    return this.workspace.addressWith(picture === this.#usual ? undefined : picture);
  }

  /** Draws the links to the pictures, and the list that takes their place in a narrow layout. */
  drawLinks() {
    const { shown } = this;
    const drawLink = (picture: PictureId) =>
      html`<a href=${this.#addressOf(picture)} aria-current=${picture === shown ? "true" : nothing}
        title="${PICTURES[picture].title} (d)">${this.nameOf(picture)}</a>`;
    const drawOption = (picture: PictureId) =>
      html`<option value=${picture} .selected=${picture === shown}>${this.nameOf(picture)}</option>`;
    const onChange = (event: Event) => this.choose(textOf(event) as PictureId);

    return html`<nav class="picture-links" aria-label="Views">${this.#linked.map(drawLink)}</nav>
      <select class="picture-choice" aria-label="View" title="How the run is pictured"
        @change=${onChange}>${this.#linked.map(drawOption)}</select>`;
  }

  /** Draws the picture that is shown. If its code is not there yet, this starts the download. */
  draw(theme: Theme) {
    const { workspace } = this;
    if (!workspace.connection.view) return html`<div class="starting" role="status">Starting the engine…</div>`;

    const isAboutHistory = subjectsOf(workspace.spotlight, "history").length > 0;
    const picture = isAboutHistory ? HISTORY : PICTURES[this.shown];
    if (!picture.load || this.#downloads.get(picture) === "done") return picture.draw(workspace, theme);
    if (!this.#downloads.has(picture)) void this.#download(picture);
    return nothing;
  }

  async #download(picture: Drawable): Promise<void> {
    this.#downloads.set(picture, "pending");
    try {
      await picture.load?.();
      this.#downloads.set(picture, "done");
    } catch (error) {
      this.#downloads.set(picture, "failed");
      this.workspace.connection.showError(error);
    }
    this.workspace.requestUpdate();
  }
}
