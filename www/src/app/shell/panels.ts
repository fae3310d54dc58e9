// Which sections of the column are open, and the view that they draw.

import { beforePaint, clock } from "../../engine/clock.js";
import type { KeyValue } from "../../features/key-value/panel.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import type { Steps } from "../../features/run/steps/panel.js";
import type { Tab } from "../../model/parts.js";
import { PLACES } from "../../model/places.js";
import { DETAILS, type Section, toolsOf } from "../../model/sections.js";
import type { Activity, View } from "../../model/view.js";
import { send } from "../../ui/dom/dom.js";
import { Resized } from "../../ui/dom/resized.js";
import type { Workspace } from "../workspace.js";
import { Controller, redraws } from "./controller.js";
import { loadLaterOrReport } from "./load-later.js";

/** Panels are drawn at most this often while playing; the picture is drawn in every animation frame. */
const PANELS_EVERY_MS = 100;
/** Up to this width in pixels the column is below the picture. */
const MAX_NARROW_WIDTH = 820;

/** Where the visitor goes who asks for a section that the place does not have. */
const ELSEWHERE: Partial<Record<Tab | Section, string>> = {
  stories: PLACES.learn.address,
  labs: PLACES.labs.address,
  raft: PLACES.raft.address,
  kv: PLACES.kv.address,
  mapreduce: PLACES.mapreduce.address,
  history: PLACES.histories.address,
};

export class Panels extends Controller {
  /** The detail that is open. An embedded cluster shows it under its tab. */
  @redraws detail: Section | null = null;
  /** The view that the panels draw. The caller of `refresh` decides which of them are drawn again. */
  view: View | null = null;
  /** Whether the column is below the picture. */
  @redraws isNarrow = false;
  /** What the tools are doing before a job can start. */
  @redraws activity: Activity | null = null;
  /** When `view` was set, on the page's clock. */
  #viewAt = 0;
  /** The story that was open at the last change of the connection. */
  #story: OpenStory | null = null;
  #wasPlaying = false;

  constructor(workspace: Workspace) {
    super(workspace);
    new Resized(workspace, (width) => {
      this.isNarrow = width <= MAX_NARROW_WIDTH;
    });
  }

  /** The section that is always open in this place. */
  get tools(): Section | null {
    const { system, place, story, byHand } = this.workspace;
    const isTask = this.view && story?.isTask(this.view);
    const needsConsole = system === "kv" && (isTask ? story?.task?.usesConsole : byHand.isOn);
    return place && (needsConsole ? "kv" : toolsOf(system, place, story !== null));
  }

  /** The sections that the run has besides the tools. */
  get details() {
    const { tools, view } = this;
    return DETAILS.filter(({ id, fits }) => view && id !== tools && fits(view.config));
  }

  /** The panel of an embedded cluster: the one that was chosen last, or the author's first. */
  get tab(): Section | null {
    return this.detail ?? (this.workspace.parts.panels[0] as Section | undefined) ?? null;
  }

  /** Whether a run that plays may draw the panels again. */
  get areDue(): boolean {
    return clock.now() - this.#viewAt >= PANELS_EVERY_MS;
  }

  /** Follows a change of the connection. Returns the new view of the panels; null if they keep theirs. */
  refresh(): View | null {
    const { view, playing } = this.workspace.connection;
    if (this.workspace.place) this.#followStory(playing && !this.#wasPlaying);
    this.#wasPlaying = playing;
    // The controls of the previous run would send actions to the wrong nodes.
    const isNewRun = view?.opened !== this.view?.opened;
    if (!view || (playing && !this.areDue && !isNewRun)) return null;
    this.#viewAt = clock.now();
    if (isNewRun) this.workspace.selection.clearFor(view);
    this.view = view;
    return view;
  }

  /** Opens the detail that a story is about. When it plays on, the inspector and the causes make room. */
  #followStory(playsOn: boolean): void {
    const { story, selection, isNarrating } = this.workspace;
    if (isNarrating && playsOn) this.detail = null;
    // The screen has the checks in its side box.
    if (story && story !== this.#story) this.detail = story.panel === "checks" && !isNarrating ? "checks" : null;
    this.#story = story;
    if (!story || !playsOn) return;
    if (!story.shows.select) selection.selected = null;
    this.fold("steps");
  }

  fold(section: Section): void {
    if (this.detail !== section) return;
    this.detail = null;
    this.workspace.scrollColumnTo("*");
  }

  toggle(section: Section): void {
    if (this.detail === section) this.fold(section);
    else void this.open(section);
  }

  /** Closes the detail. A panel that an author has chosen stays. */
  close(): void {
    const { place, parts } = this.workspace;
    const { detail } = this;
    if (detail && (place || !parts.panels.includes(detail as Tab))) this.fold(detail);
  }

  /**
   * Unfolds a section and scrolls to it, or goes to the place that has it. With `focus` the console takes the focus, so
   * that an operation can be typed at once.
   */
  async open(wanted: Tab | Section, { focus = true } = {}): Promise<void> {
    const { workspace } = this;
    const { place } = workspace;
    const section = place && wanted === "logs" ? "raft" : wanted;
    const isHere = !place || section === this.tools || this.details.some(({ id }) => id === section);
    if (section === "stories" || !isHere) {
      const address = ELSEWHERE[section];
      if (address) send(workspace, "sb-go", address);
      return;
    }
    workspace.leaveHome();
    if (section !== this.tools) this.detail = section;
    if (!(await loadLaterOrReport(workspace.connection))) return;
    await workspace.updateComplete;
    // A section gets its height when its element has drawn itself.
    await beforePaint();
    workspace.renderRoot.querySelector(".detail")?.scrollTo(0, 0);
    if (place) workspace.scrollColumnTo(`#section-${section}`);
    if (section === this.detail) workspace.scrollColumnTo(".details");
    if (section === "kv" && focus) workspace.renderRoot.querySelector<KeyValue>("sb-key-value")?.focus();
  }

  /** Pauses, unfolds Steps, and shows the chain of causes of the step with this number. */
  async showCauses(step: number): Promise<void> {
    this.workspace.connection.pause();
    await this.open("steps");
    await this.workspace.renderRoot.querySelector<Steps>("sb-steps")?.askWhy(step);
  }
}
