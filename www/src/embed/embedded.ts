// A cluster as a part of the author's page: it takes commands one after the other, pauses while it is out of view, and reports events.

import type { ClusterEvents } from "splitbrain/element";
import type { Connection } from "../connection/connection.js";
import type { Page } from "../page.js";
import { loadLater, NOT_FETCHED } from "../shell/load-later.js";
import { embeddedStyle } from "../style/embedded.js";
import { nameIn } from "../view-model/view.js";
import { chooseControls, type Host, open } from "./opening.js";

/** Makes a page open what its element names, with the right controls. Call it before the page is shown. */
export function prepare(page: Page, element: Element): void {
  chooseControls(page, element);
  page.first = (connection) => open({ element, page, connection }, page.link);
}

/** Adds the styles and the scrolling that a cluster needs inside an author's page. */
export function applyEmbeddedLayout({ shadowRoot }: Element): void {
  const { styleSheet } = embeddedStyle;
  if (shadowRoot && styleSheet) shadowRoot.adoptedStyleSheets = [...shadowRoot.adoptedStyleSheets, styleSheet];
  // In a single column the selected node is shown right below the stage, wherever the reader has scrolled to.
  shadowRoot?.addEventListener("sb-select", () => shadowRoot.querySelector(".layout")?.scrollTo({ top: 0 }));
}

export class Embedded {
  readonly #host: Host;
  readonly #report: () => void;
  /** Ends when all earlier commands are done. */
  #turns: Promise<unknown>;
  /** Whether the cluster is far from the window. */
  #away = false;
  /** Whether it was paused for that. */
  #rests = false;

  /** Commands wait until `started` resolves. `tell` emits an event of the cluster to the author's page. */
  constructor(host: Host, started: Promise<void>, tell: Tell) {
    this.#host = host;
    this.#turns = started;
    this.#report = reporter(host.connection, tell);
  }

  /** Emits an event for each change since the last call, such as a new leader or a commit. */
  changed(): void {
    this.#report();
  }

  /** Follows the change of an attribute, after the page has read it. Another story, protocol or number of nodes is opened. */
  attributeChanged(name: string): void {
    const { page, element } = this.#host;
    chooseControls(page, element);
    if (["story", "protocol", "nodes"].includes(name)) this.#inTurn(() => open(this.#host, page.link)).catch(() => {});
  }

  /** Runs a command such as `beat 3` or `crash leader` after all earlier ones. On an error it shows a notice and rejects. */
  do(command: string): Promise<void> {
    return this.#inTurn(async () => {
      const later = await loadLater();
      if (!later) throw new Error(NOT_FETCHED);
      await later.command(this.#host, command);
    });
  }

  /** Queues `work` behind all earlier commands, so that they never overlap. A failure does not stop later work. */
  #inTurn(work: () => Promise<void>): Promise<void> {
    const turn = this.#turns.then(() => this.#attempt(work));
    this.#turns = turn.catch(() => {});
    return turn;
  }

  /** Runs `work` now, then pauses or resumes the cluster as its visibility requires. An error is shown to the reader and thrown again. */
  async #attempt(work: () => Promise<void>): Promise<void> {
    const { connection } = this.#host;
    const playedOn = connection.playsOn;
    try {
      await work();
    } catch (error) {
      connection.tellError(error);
      if (playedOn) connection.play();
      throw error;
    }
    this.#pauseOrResume();
  }

  /**
   * Records whether the cluster is far outside the viewport. Once earlier commands are done, pauses it if it is, and resumes it if it is
   * back.
   */
  rest(away: boolean): void {
    this.#away = away;
    void this.#turns.then(() => this.#pauseOrResume());
  }

  /** Pauses a cluster that was scrolled out of view, and resumes it when it is back. */
  #pauseOrResume(): void {
    const { connection } = this.#host;
    if (this.#away && connection.playing) {
      this.#rests = true;
      connection.pause();
    } else if (!this.#away && this.#rests) {
      this.#rests = false;
      if (!connection.playing) connection.toggle();
    }
  }
}

type Tell = <E extends keyof ClusterEvents>(name: E, detail: ClusterEvents[E]["detail"]) => void;

/**
 * Returns a function to call after each change of the cluster. It emits, through `tell`, each event whose detail has changed since the last
 * call.
 */
function reporter(connection: Connection, tell: Tell): () => void {
  const told = new Map<keyof ClusterEvents, string>();
  // Emits the event `name` if its detail differs from the last one. A null detail is remembered, but not emitted.
  const once = <E extends keyof ClusterEvents>(name: E, detail: ClusterEvents[E]["detail"] | null) => {
    const now = JSON.stringify(detail);
    if (told.get(name) === now) return;
    told.set(name, now);
    if (detail) tell(name, detail);
  };
  return () => {
    const { view, story } = connection;
    if (!view) return;
    const { frame, checks } = view;
    once("beat", story && { beat: story.sceneAt(view) + 1, of: story.scenes.length });
    const term = frame.nodes.find(({ id }) => id === frame.leader)?.server?.term;
    once("leader", term === undefined ? null : { name: nameIn(frame, frame.leader), term });
    const index = Math.max(0, ...frame.nodes.map(({ server }) => server?.commitIndex ?? 0));
    once("commit", index > 0 ? { index } : null);
    const broken = checks.find(({ holds }) => !holds);
    once("violation", broken ? { property: broken.name, means: broken.sentence } : null);
    const judged = story?.judged;
    once("solved", judged?.state === "solved" ? { acts: judged.spent } : null);
  };
}
