// A figure: an embedded cluster that shows one range of its run. An action leaves that range, and the run then plays
// freely until Reset.

import { PREFIX, STORY } from "@splitbrain/shared/link.js";
import type { PendingRun } from "../../engine/consent.js";
import type { SuspendedRun } from "../../engine/session-run.js";
import { OWN_STORY } from "../../engine/stories.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import type { Clip } from "../../features/run/export/export.js";
import type { FigurePicture } from "../../model/emphasis.js";
import { type RunPosition, type Stop, stopAt } from "../../model/narration.js";
import { placeFor, routeOf } from "../../model/places.js";
import { isAboutService } from "../../model/sections.js";
import { isSimplified, type Spotlight } from "../../model/spotlight.js";
import { prefersReducedMotion } from "../../ui/dom/dom.js";
import { RUN_ATTRIBUTES } from "../embed/attributes.js";
import { command, linkAfterOpen, PROGRAM_COMMANDS, wordsOf } from "../embed/commands.js";
import { Embedded, type Emit } from "../embed/embedded.js";
import { open } from "../embed/opening.js";
import { checkPicture, choicesOf, showPicture } from "../embed/picture.js";
import type { SplitBrain } from "../embed/split-brain.js";
import { emphasize } from "../shell/emphasis.js";
import { eventsOf, Pacing } from "./pacing.js";
import { Playback } from "./playback.js";
import { isBefore, type Moment, momentOf, type Range, rangeOf, stopsOf } from "./range.js";
import { FigureView } from "./view.js";
import { warnOfSingleStop, warnOfWaitingMoves } from "./warnings.js";

/** Autoplay starts when this much of the figure is visible. */
const MIN_VISIBLE = 0.4;
/** The number of the clients' latest operations that playback slows down for, and that the diagram names. */
const MAX_OPERATIONS = 20;
/** The way to the next stop takes at most this many real milliseconds. */
const MAX_TRANSITION_MS = 1_500;
/** A change of one of these attributes needs only a new drawing. */
const DRAWN_ATTRIBUTES = ["theme", "loop", "actions"];

/** What a figure takes from its story. */
type Narration = Pick<OpenStory, "stops" | "shows" | "panel"> &
  Partial<Pick<OpenStory, "spotlights" | "isEmbeddedLesson">>;

export const embed = (element: Element, emit: Emit, states: CustomStateSet): Figure =>
  new Figure(element, new FigureView(), emit, states);

export class Figure extends Embedded<FigureView> {
  /** The playback of the range. It is null while the figure loads, and after an action. */
  playback: Playback | null = null;
  /** The moments that Back and Next go to. */
  stops: readonly Moment[] = [];
  /** Whether an action has changed the run. */
  isChanged = false;
  /** A run whose code the reader has yet to accept. */
  unconfirmed: PendingRun | null = null;
  #story: Narration | null = null;
  /** Whether the story is not one of ours, so that the author of the page can change it. */
  #isAuthorsStory = false;
  /** The end of the story, or the moment at which a linked run was saved. */
  #end: RunPosition | null = null;
  /** The author's run, which Reset restores. */
  #original: SuspendedRun | null = null;
  /** The view's `opened` when the figure began to load. Another value means that the figure's run has opened. */
  #openedBefore: number | undefined;
  /** The work that waits in the queue, so that several changed attributes cause it once. */
  #due: "open" | "prepare" | null = null;
  readonly #autoplay = new IntersectionObserver(
    (entries) => {
      const visible = entries.at(-1)?.intersectionRatio ?? 0;
      if (visible >= MIN_VISIBLE) this.#takePlayback()?.play();
    },
    { threshold: MIN_VISIBLE },
  );

  constructor(element: Element, workspace: FigureView, emit: Emit, states: CustomStateSet) {
    super(element, workspace, emit, states);
    workspace.figure = this;
    this.connection.need(this, { askedOperations: MAX_OPERATIONS });
    // The text between the author's tags stays until the picture is there.
    workspace.append(document.createElement("slot"));
  }

  /** All stops of the story, including those outside the range. */
  get storyStops(): readonly Stop[] {
    return this.#story?.stops ?? [];
  }

  /** The index of the stop that is shown, or that Next is on its way to. After an action it is the last, as after Reset. */
  get stop(): number {
    const { playback, stops } = this;
    return stops.findLastIndex((stop) => !playback || playback.pacing.msAt(stop) <= playback.destination);
  }

  /** The moment whose caption is shown: the stop that Next is on its way to, or else the present one. */
  get narratedMoment(): Moment | null {
    const stop = this.playback?.isInTransition ? this.stops[this.stop] : undefined;
    return stop ?? this.connection.view?.frame.moment ?? null;
  }

  /** What the picture highlights. After an action, it is the whole cluster again. */
  get spotlight(): Spotlight | null {
    const { narratedMoment } = this;
    if (!narratedMoment || this.isChanged) return null;
    const spotlight = this.#spotlightAt(narratedMoment);
    // The author's caption does not name the nodes that the story's text does.
    const isNarrated = !this.element.hasAttribute("caption");
    return spotlight && (isNarrated || isSimplified(spotlight)) ? spotlight : null;
  }

  #spotlightAt(moment: Moment): Spotlight | undefined {
    return this.#story?.spotlights?.[stopAt(this.storyStops, { step: Number.POSITIVE_INFINITY, ...moment })];
  }

  protected override get stopEvent() {
    const { view } = this.connection;
    if (!view || !this.#story || this.isChanged) return null;
    return { beat: stopAt(this.storyStops, view.frame.moment) + 1, of: this.storyStops.length };
  }

  #has(name: "autoplay" | "loop" | "stepped"): boolean {
    // React 18 writes `loop={false}` as `loop="false"`.
    return (this.element.getAttribute(name) ?? "false") !== "false";
  }

  /** Returns true if the author asks for this motion, and the reader allows motion. */
  #isOn(name: "autoplay" | "loop"): boolean {
    return this.#has(name) && !prefersReducedMotion();
  }

  protected override async start(): Promise<void> {
    const { connection, workspace, element } = this;
    this.hide();
    this.unconfirmed = null;
    this.#openedBefore = connection.view?.opened;

    await open(this, workspace.link);
    const pending = connection.awaitingConsent;
    if (pending && !(element as SplitBrain).isTrusted) {
      // The dialog waits for a click, because a figure loads long before the reader comes to it.
      this.unconfirmed = pending;
      return connection.dismissConsent(pending);
    }
    if (pending) await (pending.open?.() ?? connection.openSavedRun(pending.json, "run"));

    await workspace.opener.startDefault();
    await this.adopt();
  }

  /** Gives up the run and its picture, before another run is opened. */
  protected hide(): void {
    this.#release();
    this.workspace.ready = false;
    this.#original = null;
  }

  /** Takes over the run that was just opened. */
  protected async adopt(): Promise<void> {
    const { connection, workspace } = this;
    connection.pause();
    await Promise.all([connection.refresh(), workspace.selection.storyApplied]);

    // The attribute `story` may also name or hold a saved run.
    const hasEnd = workspace.link.startsWith(PREFIX) || workspace.link.startsWith(STORY);
    const savedMoment = hasEnd ? connection.view?.frame.moment : null;
    const { story } = connection;
    this.#isAuthorsStory = story?.context.listed?.name === OWN_STORY;
    await this.present(story, story?.end ?? savedMoment ?? null);

    // An author who names a rule's story has chosen one of its runs.
    const { rule, listed } = story?.context ?? {};
    if (rule && !listed?.shownRule)
      connection.appendToNotice(
        "A figure plays only the first run of this story. Remove the attribute “figure” to get both.",
      );
  }

  /** Makes the open run the one that the figure plays, and that Reset restores. */
  protected async present(story: Narration | null, end: RunPosition | null): Promise<void> {
    const { connection } = this;
    this.#story = story;
    this.#original = connection.suspend();
    this.#end = end;
    this.isChanged = false;

    // A figure asks no questions and sets no task.
    connection.endStory();
    connection.acted = () => {
      this.isChanged = true;
      this.#release();
    };
    await this.#prepare();
  }

  /**
   * Applies the attributes to the author's run, and shows the end of the range, or its start. If the range stays the same, so does
   * the moment.
   */
  async #prepare(): Promise<void> {
    const { connection, workspace, element, storyStops } = this;
    if (!this.#original) return;

    // Only a playback that has not ended keeps its moment.
    const earlierRange = this.playback && !this.playback.isAtEnd ? this.playback.pacing.range : null;
    const earlierMoment = connection.view?.frame.moment;

    this.#release();
    connection.pause();
    if (this.isChanged) await connection.restore(this.#original);
    this.isChanged = false;

    // The picture's height, the pacing and the poster are all taken from the end of the range.
    const range = rangeOf(
      { from: element.getAttribute("from"), to: element.getAttribute("to") },
      storyStops,
      this.#end,
    );
    const { picture, ...emphasis } = { ...this.#story?.shows, ...choicesOf(this) };
    const hasWorkers = Boolean(connection.view?.config.workers);
    connection.need(this, { askedOperations: MAX_OPERATIONS, flow: hasWorkers });
    await connection.seek(range.to.at, range.to.step);
    const showsEnd = this.#end !== null && !isBefore(range.to, this.#end);
    if (this.#isAuthorsStory && showsEnd && !element.hasAttribute("actions")) warnOfWaitingMoves(connection);

    this.stops = stopsOf(range, storyStops);
    workspace.pictures.subjectsOfFigure = this.stops.flatMap((stop) => this.#spotlightAt(stop)?.subjects ?? []);
    await this.#showPicture(picture);
    workspace.selection.clear();
    // `follow` without a key clears the key that the earlier attributes have followed.
    if (workspace.ready && hasWorkers) await command(this, "follow");
    await emphasize(workspace, emphasis);
    await workspace.fit(range);

    const pacing = this.#pacingOf(range, storyStops);
    this.playback = new Playback(connection, pacing, () => this.#isOn("loop"));
    workspace.poster.take();

    // Without Next, the reader would never come to the moment that the caption is about.
    const onlyStop = this.#has("stepped") && this.stops.length === 1 ? this.stops[0] : undefined;
    if (onlyStop) warnOfSingleStop();

    if (this.#isOn("autoplay")) {
      await this.playback.seek(0);
      this.#autoplay.observe(element);
    } else if (earlierMoment && JSON.stringify(earlierRange) === JSON.stringify(range)) {
      await this.playback.seek(pacing.msAt(earlierMoment), earlierMoment);
    } else if (onlyStop) {
      await this.playback.seek(pacing.msAt(onlyStop), onlyStop);
    } else {
      await this.playback.seek(this.#has("stepped") ? 0 : pacing.duration);
    }
    workspace.ready = true;
    this.changed();
  }

  /** Returns the pacing of a range. The run must be at the end of that range. */
  #pacingOf(range: Range, storyStops: readonly Stop[]): Pacing {
    const { view } = this.connection;
    // The attribute `caption` replaces the story's paragraphs, so playback need not wait until they are read.
    const narrated = this.element.hasAttribute("caption")
      ? storyStops.map((stop) => ({ ...stop, paragraphs: [] }))
      : storyStops;
    return new Pacing(range, view ? eventsOf(view) : [], narrated);
  }

  /** Shows the picture with this name, or else one that has the story's subjects. */
  async #showPicture(name?: string): Promise<void> {
    const usual = this.#defaultPicture();
    await showPicture(this.workspace, name || (this.workspace.pictures.withAllSubjects(usual) ?? usual));
    checkPicture(this.workspace, this.#story?.isEmbeddedLesson);
  }

  /** Returns the picture that suits the story or the run. */
  #defaultPicture(): FigurePicture {
    const { pictures, link } = this.workspace;
    if (pictures.isAboutJob) return "flow";

    const panel = this.#story?.panel ?? null;
    const isService = this.#story
      ? isAboutService(panel)
      : placeFor(this.#original?.script ?? "", routeOf(link)?.origin ?? this.connection.recordedPlace) === "kv";
    if (isService && pictures.offered.includes("service")) return "service";
    return panel === "logs" ? "logs" : "ring";
  }

  override end(): void {
    this.#release();
    super.end();
  }

  #release(): void {
    this.#takePlayback()?.release();
    this.playback = null;
  }

  /** Returns the playback for the reader or a command, after which autoplay no longer starts it. */
  #takePlayback(): Playback | null {
    this.#autoplay.disconnect();
    return this.playback;
  }

  /** Returns true if the figure's run has opened, and may run its programs. */
  #isAccepted(): boolean {
    const { view, programs } = this.connection;
    return view?.opened !== this.#openedBefore && programs !== "refuse";
  }

  override changed(): void {
    if (this.unconfirmed && this.#isAccepted()) {
      this.unconfirmed = null;
      this.schedule(() => this.adopt());
    }
    // The way to the end of the range, while the figure loads, causes no events.
    if (this.workspace.ready && (this.playback || this.isChanged)) super.changed();
  }

  override attributeChanged(name: string): void {
    this.readAttributes();
    this.workspace.requestUpdate();
    if (DRAWN_ATTRIBUTES.includes(name)) return;

    this.connection.pause();
    if (!this.#due) this.schedule(() => this.#catchUp());
    if (RUN_ATTRIBUTES.includes(name) || !this.#original) this.#due = "open";
    else this.#due ??= "prepare";
  }

  /** Does the work that the changed attributes have made due. */
  #catchUp(): Promise<void> {
    const due = this.#due;
    this.#due = null;
    this.connection.dismiss();
    return due === "open" ? this.start() : this.#prepare();
  }

  toggle(): void {
    const playback = this.#takePlayback();
    if (playback && !this.connection.playing) playback.play();
    else if (playback || this.isChanged) this.connection.toggle();
  }

  scrub(ms: number): void {
    void this.#takePlayback()?.seek(ms);
  }

  goToStop(stop: number): void {
    this.schedule(() => this.#goToStop(stop));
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
    if (!this.playback && !this.isChanged) throw this.whyNotReady();

    connection.dismiss();
    if (word === "play") return connection.playing ? undefined : this.toggle();
    if (word === "beat") return this.#goToNumberedStop(text);
    if (word === "next") return this.#goToStop(this.stop + 1);
    if (word === "previous") return this.#goToStop(this.stop - 1);
    if (word === "picture") {
      await this.#showPicture(rest || this.#story?.shows.picture);
      return workspace.fit();
    }

    await command(this, text);
    if (word === "follow") return;
    const playback = this.#takePlayback();
    if (!playback || !connection.view || word === "pause") return;
    // `step`, `back` and `skip` stop at the ends of the range.
    playback.ms = playback.pacing.msAt(connection.view.frame.moment);
    if (playback.ms === 0 || playback.isAtEnd) await playback.seek(playback.ms);
  }

  async #goToNumberedStop(text: string): Promise<void> {
    const wanted = momentOf(text, this.storyStops);
    const index = this.stops.findIndex((stop) => !isBefore(stop, wanted) && !isBefore(wanted, stop));
    if (index < 0) throw new Error(`This figure does not include ${text}. Change its “from” or “to”.`);
    await this.#goToStop(index);
  }

  /** Plays to the next stop, and jumps to any other. Beyond the first and the last stop, nothing happens. */
  async #goToStop(index: number): Promise<void> {
    if (this.stops.length === 0) throw new Error("This figure has no stops. Give it a story with narration.");
    const stop = this.stops[index];
    if (!stop) return;
    if (this.isChanged) await this.#prepare();
    const playback = this.#takePlayback();
    if (!playback) return;

    const ms = playback.pacing.msAt(stop);
    if (index === this.stop + 1 && !prefersReducedMotion()) playback.playTo(ms, MAX_TRANSITION_MS);
    else await playback.seek(ms);
    this.workspace.requestUpdate();
  }

  protected whyNotReady(): Error {
    return new Error(this.connection.notice?.text ?? "This figure waits until the reader accepts its code.");
  }

  /** Returns the author's range as a clip that can be exported. The reader's actions are undone first. */
  async source(): Promise<Clip> {
    if (this.isChanged) this.reset();
    await this.idle();
    const { workspace, playback } = this;
    const { picture } = workspace;
    if (!playback || !picture) throw this.whyNotReady();

    const { pacing } = playback;
    return {
      figure: workspace,
      get picture() {
        return workspace.picture ?? picture;
      },
      get caption() {
        return workspace.caption;
      },
      duration: pacing.duration,
      momentAt: (ms) => pacing.momentAt(ms),
      show: async (moment) => {
        if (this.#takePlayback() !== playback)
          throw new Error("The figure was changed while it was being saved. Save it again.");
        await playback.seek(pacing.msAt(moment), moment);
        await workspace.drawn();
      },
    };
  }
}
