// A figure: an embedded cluster that shows one range of its run. An action leaves that range, and the run then plays freely until Reset.

import { PREFIX } from "@splitbrain/shared/link.js";
import type { PendingRun } from "../../engine/consent.js";
import type { SuspendedRun } from "../../engine/session-run.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import type { Clip } from "../../features/run/export/export.js";
import { type RunPosition, type Scene, sceneAt } from "../../model/narration.js";
import { placeFor, routeOf } from "../../model/places.js";
import { isAboutService } from "../../model/sections.js";
import { RUN_ATTRIBUTES } from "../embed/attributes.js";
import { command, linkAfterOpen, PROGRAM_COMMANDS, wordsOf } from "../embed/commands.js";
import { Embedded, type Emit } from "../embed/embedded.js";
import { open } from "../embed/opening.js";
import { checkPicture, choicesOf, showPicture } from "../embed/picture.js";
import type { SplitBrain } from "../embed/split-brain.js";
import { emphasize } from "../shell/emphasis.js";
import { eventsOf, Pacing } from "./pacing.js";
import { Playback } from "./playback.js";
import { isBefore, momentOf, rangeOf } from "./range.js";
import { FigureView } from "./view.js";

/** Autoplay starts when this much of the figure is visible. */
const VISIBLE = 0.4;
/** The number of the clients' latest operations that playback slows down for, and that the diagram names. */
const MAX_OPERATIONS = 20;

const prefersStillness = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

export const embed = (element: Element, emit: Emit, states: CustomStateSet): Figure =>
  new Figure(element, new FigureView(), emit, states);

export class Figure extends Embedded<FigureView> {
  /** Null while the figure loads, and after an action. */
  playback: Playback | null = null;
  /** Whether an action has changed the run. */
  isChanged = false;
  /** A run whose code the reader has yet to accept. */
  unconfirmed: PendingRun | null = null;
  #story: OpenStory | null = null;
  #end: RunPosition | null = null;
  #original: SuspendedRun | null = null;
  #opened: number | undefined;
  /** The work that waits in the queue, so that several changed attributes cause it once. */
  #due: "open" | "prepare" | null = null;
  readonly #autoplay = new IntersectionObserver(
    (seen) => (seen.at(-1)?.intersectionRatio ?? 0) >= VISIBLE && this.#take()?.play(),
    { threshold: VISIBLE },
  );

  constructor(element: Element, workspace: FigureView, emit: Emit, states: CustomStateSet) {
    super(element, workspace, emit, states);
    workspace.figure = this;
    this.connection.askedOperations = MAX_OPERATIONS;
    // The text between the author's tags stays until the picture is there.
    workspace.append(document.createElement("slot"));
  }

  get beats(): readonly Scene[] {
    return this.#story?.scenes ?? [];
  }

  protected override get beat() {
    const { view } = this.connection;
    if (!view || !this.#story || this.isChanged) return null;
    return { beat: sceneAt(this.beats, view.frame.moment) + 1, of: this.beats.length };
  }

  /** React 18 writes `loop={false}` as `loop="false"`. */
  #isOn(name: "autoplay" | "loop"): boolean {
    return (this.element.getAttribute(name) ?? "false") !== "false" && !prefersStillness();
  }

  protected override async start(): Promise<void> {
    const { connection, workspace, element } = this;
    this.#release();
    workspace.ready = false;
    this.#original = this.unconfirmed = null;
    this.#opened = connection.view?.opened;
    await open(this, workspace.link);
    const pending = connection.awaitingConsent;
    if (pending && !(element as SplitBrain).isTrusted) {
      // The dialog waits for a click, because a figure loads long before the reader comes to it.
      this.unconfirmed = pending;
      return connection.dismissConsent(pending);
    }
    if (pending) await (pending.open?.() ?? connection.openScript(pending.json, "run"));
    await workspace.opener.startDefault();
    await this.#adopt();
  }

  /** Takes over the run that was just opened. */
  async #adopt(): Promise<void> {
    const { connection, workspace } = this;
    connection.pause();
    await Promise.all([connection.refresh(), workspace.selection.storyApplied]);
    this.#story = connection.story;
    this.#original = connection.suspend();
    this.#end =
      this.#story?.end ?? (workspace.link.startsWith(PREFIX) ? (connection.view?.frame.moment ?? null) : null);
    this.isChanged = false;
    // A figure asks no questions and sets no task.
    connection.endStory();
    connection.acted = () => {
      this.isChanged = true;
      this.#release();
    };
    await this.#prepare();
  }

  /** Applies the attributes to the author's run, and shows the end of the range. If the range stays the same, so does the moment. */
  async #prepare(): Promise<void> {
    const { connection, workspace, element, beats } = this;
    if (!this.#original) return;
    const [earlierRange, earlierMoment] = [
      this.playback?.isAtEnd === false && this.playback.pacing.range,
      connection.view?.frame.moment,
    ];
    this.#release();
    connection.pause();
    if (this.isChanged) await connection.restore(this.#original);
    this.isChanged = false;
    const range = rangeOf({ from: element.getAttribute("from"), to: element.getAttribute("to") }, beats, this.#end);
    const { picture, ...emphasis } = { ...this.#story?.shows, ...choicesOf(this) };
    connection.flow = Boolean(connection.view?.config.workers);
    await connection.seek(range.to.at, range.to.step);
    this.#showPicture(picture);
    workspace.selection.clear();
    if (workspace.ready && connection.flow) await command(this, "follow");
    await emphasize(workspace, emphasis);
    await workspace.fit(range);
    const narrated = element.hasAttribute("caption") ? beats.map((beat) => ({ ...beat, paragraphs: [] })) : beats;
    const pacing = new Pacing(range, connection.view ? eventsOf(connection.view) : [], narrated);
    this.playback = new Playback(connection, pacing, () => this.#isOn("loop"));
    workspace.poster.take();
    if (this.#isOn("autoplay")) {
      await this.playback.seek(0);
      this.#autoplay.observe(element);
    } else if (earlierMoment && JSON.stringify(earlierRange) === JSON.stringify(range))
      await this.playback.seek(pacing.msAt(earlierMoment), earlierMoment);
    else await this.playback.seek(pacing.duration);
    workspace.ready = true;
    this.changed();
  }

  /** Without a name it shows the picture that suits the story or the run. */
  #showPicture(name?: string): void {
    const { workspace } = this;
    const { isAboutJob, offered } = workspace.scenes;
    const panel = this.#story?.panel ?? null;
    const isService = this.#story
      ? isAboutService(panel)
      : placeFor(this.#original?.script ?? "", routeOf(workspace.link)?.origin) === "kv";
    const ofServers = isService && offered.includes("service") ? "service" : panel === "logs" ? "logs" : "ring";
    showPicture(workspace, name || (isAboutJob ? "flow" : ofServers));
    checkPicture(workspace);
  }

  override end(): void {
    this.#release();
    super.end();
  }

  #release(): void {
    this.#take()?.release();
    this.playback = null;
  }

  /** Returns the playback for the reader or a command, after which autoplay no longer starts it. */
  #take(): Playback | null {
    this.#autoplay.disconnect();
    return this.playback;
  }

  override changed(): void {
    if (this.unconfirmed && this.connection.view?.opened !== this.#opened && this.connection.programs !== "refuse") {
      this.unconfirmed = null;
      this.schedule(() => this.#adopt());
    }
    // The way to the end of the range, while the figure loads, causes no events.
    if (this.workspace.ready && (this.playback || this.isChanged)) super.changed();
  }

  override attributeChanged(name: string): void {
    this.workspace.read(this.element);
    this.workspace.requestUpdate();
    if (["theme", "loop", "actions"].includes(name)) return;
    this.connection.pause();
    if (!this.#due) this.schedule(() => this.#catchUp());
    this.#due = RUN_ATTRIBUTES.includes(name) || !this.#original ? "open" : (this.#due ?? "prepare");
  }

  #catchUp(): Promise<void> {
    const due = this.#due;
    this.#due = null;
    this.connection.dismiss();
    return due === "open" ? this.start() : this.#prepare();
  }

  toggle(): void {
    const playback = this.#take();
    if (playback && !this.connection.playing) playback.play();
    else if (playback || this.isChanged) this.connection.toggle();
  }

  scrub(ms: number): void {
    void this.#take()?.seek(ms);
  }

  reset(): void {
    this.schedule(() => this.#prepare());
  }

  protected override async run(text: string): Promise<void> {
    const { connection, workspace } = this;
    const [word, rest] = wordsOf(text);
    if (word === "open") {
      workspace.link = linkAfterOpen(rest);
      return this.start();
    }
    if (PROGRAM_COMMANDS.includes(word) || word === "run")
      throw new Error(`“${word}” needs an editor, and a figure has none. Remove the attribute “figure”.`);
    if (!this.playback && !this.isChanged) throw this.#whyNotReady();
    connection.dismiss();
    if (word === "play") return connection.playing ? undefined : this.toggle();
    if (word === "beat") return this.#goToBeat(text);
    if (word === "picture") {
      this.#showPicture(rest);
      return workspace.fit();
    }
    await command(this, text);
    if (word === "follow") return;
    const playback = this.#take();
    if (!playback || !connection.view || word === "pause") return;
    // `step`, `back` and `skip` stop at the ends of the range.
    playback.ms = playback.pacing.msAt(connection.view.frame.moment);
    if (playback.ms === 0 || playback.isAtEnd) await playback.seek(playback.ms);
  }

  /** Plays to the next beat, and jumps to any other. */
  async #goToBeat(text: string): Promise<void> {
    const beat = momentOf(text, this.beats);
    if (this.isChanged) await this.#prepare();
    const playback = this.#take();
    if (!playback) return;
    const { from, to } = playback.pacing.range;
    if (isBefore(beat, from) || isBefore(to, beat))
      throw new Error(`This figure does not include ${text}. Change its “from” or “to”.`);
    const ms = playback.pacing.msAt(beat);
    if (beat === this.beats[this.beat?.beat ?? 0] && !prefersStillness()) playback.play(ms);
    else await playback.seek(ms);
  }

  #whyNotReady(): Error {
    return new Error(this.connection.notice?.text ?? "This figure waits until the reader accepts its code.");
  }

  async source(): Promise<Clip> {
    if (this.isChanged) this.reset();
    await this.idle();
    const { workspace, playback } = this;
    const { picture } = workspace;
    if (!playback || !picture) throw this.#whyNotReady();
    const { pacing } = playback;
    return {
      picture,
      get caption() {
        return workspace.caption;
      },
      duration: pacing.duration,
      momentAt: (ms) => pacing.momentAt(ms),
      show: async (moment) => {
        if (this.#take() !== playback)
          throw new Error("The figure was changed while it was being saved. Save it again.");
        await playback.seek(pacing.msAt(moment), moment);
        await workspace.drawn();
      },
    };
  }
}
