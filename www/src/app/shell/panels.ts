// Which panel is open, and the view that panels draw.

import { html, nothing } from "lit";
import type { KeyValue } from "../../features/key-value/panel.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import type { Steps } from "../../features/steps/panel.js";
import type { Tab } from "../../model/parts.js";
import type { View } from "../../model/view.js";
import { isNarrow } from "../../ui/dom/dom.js";
import type { Theme } from "../../ui/style/palette.js";
import { Controller, redraws } from "./controller.js";
import { loadLater } from "./load-later.js";
import { drawPanel, drawSide } from "./side-column.js";

/** Panels are drawn at most this often while playing; the stage is drawn in every animation frame. */
const PANELS_EVERY_MS = 100;

export class Panels extends Controller {
  @redraws tab: Tab | null = null;
  @redraws view: View | null = null;
  /** When `view` was set, on the clock of `performance.now`. */
  #viewAt = 0;
  /** The story that was open at the last change of the connection. */
  #story: OpenStory | null = null;
  #wasPlaying = false;

  /** The first of the permanent panels. */
  get #defaultTab(): Tab | null {
    return this.page.parts.panels[0] ?? null;
  }

  /** Follows a change of the connection. Returns the new view of the panels; null if they keep theirs. */
  refresh(): View | null {
    const { view, playing } = this.page.connection;
    const now = performance.now();
    if (playing && !this.#wasPlaying) this.#restoreStoryPanel();
    this.#wasPlaying = playing;
    if (!view || (playing && now - this.#viewAt < PANELS_EVERY_MS && this.view !== null)) return null;
    this.#viewAt = now;
    if (view.opened !== this.view?.opened) this.page.selection.clearFor(view);
    this.view = view;
    return view;
  }

  /** Switches to the panel of a newly opened story. For a story that is not a lesson, an open Stories panel stays. */
  followStory(): void {
    const { story } = this.page.connection;
    if (story === this.#story) return;
    this.#story = story;
    if (!story || story.isQuiz || !this.page.parts.all) return;
    this.page.welcome.leave();
    const isDraft = story.context.lesson === null && this.tab === "stories";
    if (!isDraft) this.tab = story.panel ?? this.#defaultTab;
  }

  /** Closes the inspector and the list of causes when a story plays on, so that the story's panel is seen again. */
  #restoreStoryPanel(): void {
    if (!this.page.parts.all || !this.#story || this.#story.isQuiz) return;
    this.page.selection.selected = null;
    if (this.tab === "steps") this.tab = this.#story.panel ?? this.#defaultTab;
  }

  /** Shows a panel. If it is shown already and is not one of the permanent panels, closes it instead. */
  toggle(tab: Tab): void {
    // The inspector would cover the story that is written there.
    if (tab === "stories") this.page.selection.selected = null;
    this.tab = tab === this.tab && !this.page.parts.panels.includes(tab) ? this.#defaultTab : tab;
  }

  /** Closes the open panel, unless it is permanent. */
  close(): void {
    if (this.tab && !this.page.parts.panels.includes(this.tab)) this.toggle(this.tab);
  }

  /** Opens a panel from a link elsewhere in the page. The key/value panel takes the focus, so that an operation can be typed at once. */
  async open(tab: Tab): Promise<void> {
    const { page } = this;
    this.tab = tab;
    await loadLater();
    await page.updateComplete;
    // In one column the panels stand below the stage.
    if (page.parts.small && isNarrow()) page.renderRoot.querySelector(".side")?.scrollIntoView();
    page.renderRoot.querySelector<KeyValue>("sb-key-value")?.focus();
  }

  /** Pauses, opens the Steps panel, and shows the chain of causes of the step with this number. */
  async showCauses(step: number): Promise<void> {
    this.page.connection.pause();
    this.tab = "steps";
    await loadLater();
    await this.page.updateComplete;
    await this.page.renderRoot.querySelector<Steps>("sb-steps")?.askWhy(step);
  }

  /** Draws the side column: the open panel, and the inspector of the selected node or message. */
  draw(theme: Theme) {
    const { tab, view } = this;
    const { connection, parts } = this.page;
    const { selected, followed, highlight } = this.page.selection;
    return drawSide({
      parts,
      tab,
      panel: view && tab ? drawPanel(tab, { connection, view, theme, followed, highlight }) : nothing,
      inspector:
        view && selected
          ? html`<sb-inspector .connection=${connection} .view=${view} .selected=${selected} .playing=${connection.playing}></sb-inspector>`
          : null,
      one: parts.all && (parts.small || connection.story !== null),
      show: (id, byMouse) => {
        this.toggle(id);
        // A finger would call up a keyboard that covers the panel.
        if (byMouse && id === "kv" && this.tab === "kv") void this.open(id);
      },
    });
  }
}
