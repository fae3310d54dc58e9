// A cluster as a part of the author's page: it takes commands one after the other, pauses while it is out of view, and
// reports events.

import { customElement } from "lit/decorators.js";
import type { ClusterEvents } from "splitbrain/element";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { unknownWord } from "../../engine/unknown-word.js";
import { UnknownPart } from "../../model/parts.js";
import { routeOf } from "../../model/places.js";
import { nameIn } from "../../model/view.js";
import { prefersReducedMotion } from "../../ui/dom/dom.js";
import { embeddedStyle } from "../style/embedded.js";
import { Workspace } from "../workspace.js";
import { RUN_ATTRIBUTES } from "./attributes.js";
import { warnOfIgnoredMarkup } from "./ignored-markup.js";
import { chooseControls, type Host, open } from "./opening.js";
import { checkPicture, choicesOf, showPicture } from "./picture.js";

/**
 * Creates the workspace of an author's element, and opens what the element names. `emit` emits an event of the cluster
 * on the element, and `states` are its custom states, on which its default height depends.
 */
export function embed(element: Element, emit: Emit, states: CustomStateSet): Embedded {
  const embedded = new Embedded(element, new EmbeddedWorkspace(), emit, states);
  chooseControls(embedded.workspace, element);
  choosePicture(embedded);
  return embedded;
}

/**
 * Shows the picture that the element's attribute names. For an unknown name a notice says so, and the usual picture is
 * shown.
 */
function choosePicture(host: Host): void {
  const { workspace, element } = host;
  // The usual picture stays if the name is refused.
  void showPicture(workspace, "");
  showPicture(workspace, choicesOf(host).picture ?? "").catch(workspace.connection.showError);
  // The layout follows only the attribute, as the height does, so the command `picture` does not move the story.
  workspace.toggleAttribute("diagram", element.getAttribute("picture") === "diagram");
}

@customElement("sb-embedded")
class EmbeddedWorkspace extends Workspace {
  static override styles = [...Workspace.styles, embeddedStyle];
}

export class Embedded<W extends Workspace = Workspace> implements Host {
  readonly connection: Connection;
  readonly #report: (stopEvent: StopEvent) => void;
  readonly #states: CustomStateSet;
  /** Ends when all earlier commands are done. */
  #queue: Promise<unknown> = Promise.resolve();
  #isOffScreen = false;
  /** Whether it was paused for that. */
  #isPausedOffScreen = false;

  /** Commands wait until the first run is open. */
  constructor(
    readonly element: Element,
    readonly workspace: W,
    emit: Emit,
    states: CustomStateSet,
  ) {
    this.connection = workspace.connection;
    this.#states = states;
    this.#report = reporter(this.connection, emit);
    warnOfIgnoredMarkup(element);
    this.readAttributes();
    workspace.observer = this;
    this.schedule(() => this.start());
  }

  /** Passes the element's attributes to the workspace. A notice shows an invalid one. */
  protected readAttributes(): void {
    const { showError } = this.connection;
    try {
      this.workspace.read(this.element);
    } catch (error) {
      if (error instanceof UnknownPart) void unknownWord(error.what, error.word, error.valid).then(showError);
      else showError(error);
    }
  }

  /** Opens the element's story or protocol. If that fails, a notice says why and the usual cluster runs. */
  protected async start(): Promise<void> {
    const { workspace, connection } = this;
    await open(this, workspace.link).catch(connection.showError);
    await workspace.opener.startDefault();
    if (prefersReducedMotion()) connection.pause();
    if (connection.notice?.kind !== "error") await this.#applyChoices();
  }

  async #applyChoices(): Promise<void> {
    const { select, follow } = choicesOf(this);
    if ((select ?? follow) !== undefined)
      await (await tracked(import("../shell/emphasis.js"))).emphasize(this.workspace, { select, follow });
    if (!this.connection.awaitingConsent) checkPicture(this.workspace);
  }

  protected get stopEvent(): StopEvent {
    const { view, story } = this.connection;
    return view && story && { beat: story.stopAt(view) + 1, of: story.stops.length };
  }

  /** Emits an event for each change since the last call, such as a new leader or a commit. */
  changed(): void {
    this.#report(this.stopEvent);
    // The attributes do not reveal that an author's own story has a job, or is by hand. The element never shrinks
    // again, so that the text below it moves at most once.
    if (this.workspace.pictures.isAboutJob || this.workspace.byHand.isOn) this.#states.add("tall");
  }

  /** Follows the change of an attribute. Another story, protocol or number of nodes is opened. */
  attributeChanged(name: string): void {
    const { workspace, element } = this;
    this.readAttributes();
    chooseControls(workspace, element);
    if (name === "picture" || (name === "story" && routeOf(workspace.link)?.picture)) choosePicture(this);
    if (RUN_ATTRIBUTES.includes(name)) this.schedule(() => open(this, workspace.link).then(() => this.#applyChoices()));
    if (name === "select" || name === "follow") this.schedule(() => this.#applyChoices());
  }

  /**
   * Runs a command such as `beat 3` or `crash leader` after all earlier ones. On an error it shows a notice and
   * rejects.
   */
  do(command: string): Promise<void> {
    return this.#enqueue(() => this.run(command));
  }

  protected async run(text: string): Promise<void> {
    await (await tracked(import("./commands.js"))).command(this, text);
  }

  /** Resolves when the run is open, and all commands so far are done. */
  async idle(): Promise<void> {
    await this.#queue;
  }

  end(): void {
    this.connection.end();
  }

  /** Queues work that no caller waits for. */
  protected schedule(work: () => Promise<void>): void {
    this.#enqueue(work).catch(() => {});
  }

  /** Queues `work` behind all earlier commands, so that they never overlap. A failure does not stop later work. */
  #enqueue(work: () => Promise<void>): Promise<void> {
    const result = this.#queue.then(() => this.#runNow(work));
    this.#queue = result.catch(() => {});
    return result;
  }

  /**
   * Runs `work` now, then pauses or resumes the cluster as its visibility requires. An error is shown to the reader and
   * thrown again.
   */
  async #runNow(work: () => Promise<void>): Promise<void> {
    const { connection } = this;
    const playback = connection.playsOn ? connection.deferPlayback() : null;
    try {
      await work();
    } catch (error) {
      connection.showError(error);
      playback?.play();
      throw error;
    }
    this.#pauseOrResume();
  }

  /**
   * Records whether the cluster is outside the viewport. Once earlier commands are done, pauses it if it is, and
   * resumes it if it is back.
   */
  setOffScreen(isOffScreen: boolean): void {
    this.#isOffScreen = isOffScreen;
    void this.#queue.then(() => this.#pauseOrResume());
  }

  #pauseOrResume(): void {
    const { connection } = this;
    if (this.#isOffScreen && connection.playing) {
      this.#isPausedOffScreen = true;
      connection.pause();
    } else if (!this.#isOffScreen && this.#isPausedOffScreen) {
      this.#isPausedOffScreen = false;
      // Unlike `play`, `toggle` plays a story only to its next text or question.
      if (!connection.playing) connection.toggle();
    }
  }
}

type StopEvent = ClusterEvents["beat"]["detail"] | null;
export type Emit = <E extends keyof ClusterEvents>(name: E, detail: ClusterEvents[E]["detail"]) => void;

/**
 * Returns a function to call after each change of the cluster. It emits, through `emit`, each event whose detail has
 * changed since the last call.
 */
function reporter(connection: Connection, emit: Emit): (stopEvent: StopEvent) => void {
  const lastDetails = new Map<keyof ClusterEvents, string>();
  let lastRun = 0;
  // Emits the event `name` if its detail differs from the last one. A null detail is remembered, but not emitted.
  const emitIfChanged = <E extends keyof ClusterEvents>(name: E, detail: ClusterEvents[E]["detail"] | null) => {
    const json = JSON.stringify(detail);
    if (lastDetails.get(name) === json) return;
    lastDetails.set(name, json);
    if (detail) emit(name, detail);
  };
  return (stopEvent) => {
    const { view, story } = connection;
    if (!view) return;
    // A story opens at its first stop, so no view of the empty cluster resets these.
    if (story && view.opened !== lastRun)
      for (const name of ["leader", "commit", "violation"] as const) lastDetails.delete(name);
    lastRun = view.opened;
    const { frame, checks } = view;
    emitIfChanged("beat", stopEvent);
    const term = frame.nodes.find(({ id }) => id === frame.leader)?.server?.term;
    emitIfChanged("leader", term === undefined ? null : { name: nameIn(frame, frame.leader), term });
    const index = Math.max(0, ...frame.nodes.map(({ server }) => server?.commitIndex ?? 0));
    emitIfChanged("commit", index > 0 ? { index } : null);
    const broken = checks.find(({ violation }) => violation);
    emitIfChanged("violation", broken ? { property: broken.name, means: broken.sentence } : null);
    const solution = story?.task?.solution;
    emitIfChanged("solved", solution ? { acts: solution.spent } : null);
  };
}
