// What <split-brain> shows once it has started: the laboratory, or the parts of it that an author has chosen. It holds the connection to
// the engine, gives the current view to the stage, the panels and the timeline, and handles the keys, the theme and the selection.
// The laboratory is the full application (`parts.all`), as opposed to a cluster embedded in an author's page. The bench is the editor and
// the claims around a protocol that the user writes. `loadLater` fetches the code that the first picture does not need.
// The stage is the drawing of the cluster. A run is one simulation, and a story is a scripted run with narration, such as a lesson.

import { html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Connection } from "../engine/connection.js";
import type { BreakMenu } from "../features/faults/break-menu.js";
import type { KeyValue } from "../features/key-value/panel.js";
import type { OpenStory } from "../features/lessons/open-story.js";
import type { Steps } from "../features/steps/panel.js";
import type { Bench } from "../features/workshop/layout.js";
import { OWN_RAFT, PROTOCOL } from "../model/fragments.js";
import type { Highlight, OperationRef } from "../model/operation-trace.js";
import { ALL, NONE, type Parts, partsOf, SMALL, type Tab } from "../model/parts.js";
import type { Selection } from "../model/selection.js";
import { toggles, whyNothing } from "../model/toggles.js";
import type { View } from "../model/view.js";
import type { Dialog } from "../ui/dialog.js";
import { isNarrow } from "../ui/dom/dom.js";
import { consume, isForControl, keys, takeFocusBack } from "../ui/dom/focus.js";
import { NOT_FETCHED } from "../ui/panel.js";
import type { Theme } from "../ui/style/palette.js";
import type { DialogName } from "../ui/top-bar.js";
import { isFirstVisit, keepDetails, noteVisit, wantsDetails } from "../ui/visitor.js";
import { isLink, linkIn, linkOf, openLink } from "./shell/address.js";
import { Announcer } from "./shell/announcer.js";
import { card } from "./shell/card.js";
import { type HeaderBar, header } from "./shell/header.js";
import { drawFirstScreen, drawHeadline } from "./shell/headline.js";
import { loadBench, loadLater, logsLoader } from "./shell/load-later.js";
import { LogsDoor } from "./shell/logs-launcher.js";
import { busy, dialogs, notice } from "./shell/overlays.js";
import { laboratoryKeys } from "./shell/page-keys.js";
import { bringBack, keepRun } from "./shell/reload.js";
import { drawScene, loadScene, type Scene, sceneAfter, sceneButtons } from "./shell/scene.js";
import { drawPanel, drawSide, tabsOf } from "./shell/side-column.js";
import { DARK, storedTheme, storeTheme, type ThemeChoice, themeAround, themeOf } from "./shell/theme.js";
import { timeControls } from "./shell/time-controls.js";
import "../features/stage/stage.js";
import { controls } from "../ui/style/controls.js";
import { pageStyle } from "./style/page.js";
import { smallStyle } from "./style/simple-view.js";
import "../features/timeline/timeline.js";

/** Panels are drawn at most this often while playing; the stage is drawn in every animation frame. */
const PANELS_EVERY_MS = 100;

/** Milliseconds after the first picture until the remaining panels are loaded, so that they are there without a network. */
const LOAD_REST_AFTER_MS = 4_000;

@customElement("sb-page")
export class Page extends LitElement {
  static override styles = [controls, pageStyle, smallStyle];

  /** `system`, `light` or `dark`. */
  @property({ reflect: true }) theme: ThemeChoice = "system";
  @property({ attribute: false }) parts: Parts = ALL;
  /** The fragment of an address that names or holds what is opened first. Without one it is a new run. */
  @property({ attribute: false }) link = "";
  /** Opens the first run in place of `link`. */
  first: ((connection: Connection) => Promise<void>) | null = null;

  /** The panel that is shown. */
  @state() private tab: Tab | null = null;
  @state() private selected: Selection = null;
  /** The operation whose path through the cluster is shown in the key/value panel. */
  @state() private followed: OperationRef | null = null;
  /** The nodes and log entries that are highlighted. */
  @state() private highlight: Highlight | null = null;
  /** The theme of the page around. */
  @state() private surroundingTheme: Theme = "light";
  @state() private panelView: View | null = null;
  /** Whether the welcome screen is shown. */
  @state() private showsWelcome = false;
  /** The title of the lesson that a returning visitor is offered. */
  @state() private offeredLesson: string | null = null;
  /** Whether the run fills the window, as on a projector. */
  @state() private presenting = false;
  /** How the cluster is pictured. */
  @state() private scene: Scene = "ring";
  /** What is shown around a protocol, while the run has one. */
  @state() private bench: Bench | null = null;

  /** The bench, from the first protocol on. */
  #benchLoaded: Promise<Bench> | null = null;
  #hasProtocol = false;
  readonly #connection = new Connection(() => this.#onConnectionChanged());
  /** The view of the user's own server logs, which takes the place of the cluster while it is open. */
  readonly logs = new LogsDoor(this, this.#connection);
  readonly #announcer = new Announcer(() => this.requestUpdate());
  /** When the panels last got a new view, on the clock of `performance.now`. */
  #panelsAt = 0;
  /** The story that was open when the page last looked. */
  #story: OpenStory | null = null;
  /** The fragment of the address whose run or story was opened last. */
  #hash = location.hash;
  #wasPlaying = false;
  /** How many open parts (panel, inspector, consent dialog, story) need the code that `loadLater` fetches. */
  #lazyPartsShown = 0;
  readonly #loadLogs = logsLoader();
  #started = false;
  /** Resolves `started`. */
  #resolveStarted: () => void = () => {};
  /** Resolves when the first run is shown. */
  readonly started = new Promise<void>((begun) => {
    this.#resolveStarted = begun;
  });
  /** Is called after every change of the run. In an author's page it reports the events. */
  #observer: { changed(): void } | null = null;
  readonly #dark = matchMedia(DARK);

  /** Starts listening to keys, clicks, full screen, the system's theme and the page's closing. The first time, opens the first run. */
  override connectedCallback() {
    super.connectedCallback();
    if (!this.hasAttribute("tabindex")) this.tabIndex = -1;
    this.addEventListener("keydown", this.#onKeyDown);
    this.addEventListener("click", this.#onClick);
    this.addEventListener("fullscreenchange", this.#onFullscreenChange);
    this.#dark.addEventListener("change", this.#readThemeAround);
    window.addEventListener("pagehide", this.#saveRunForReload);
    this.#readThemeAround();
    if (!this.#started) {
      this.#started = true;
      void this.#openFirstRun();
    }
  }

  /** Pauses the run and stops listening to the window and the system. The engine stays, because the element may be inserted again. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#connection.pause();
    this.#dark.removeEventListener("change", this.#readThemeAround);
    window.removeEventListener("pagehide", this.#saveRunForReload);
  }

  /** Sets this page's link, theme and parts from the attributes of `host`, the `<split-brain>` element. A notice shows an invalid name. */
  read(host: Element): void {
    this.link = linkIn(host);
    this.theme = themeOf(host.getAttribute("theme"));
    try {
      this.parts = partsOf(host.getAttribute("controls"), host.getAttribute("panel"));
    } catch (error) {
      this.parts = NONE;
      this.#connection.tellError(error);
    }
    // `tabsOf` lists the permanent panels and the open one.
    if (this.#started && !tabsOf(this.parts, this.tab).length) this.tab = this.parts.panels[0] ?? null;
  }

  /** Opens the story or the run that `story` names, in the syntax of the attribute `story`. A notice shows any error. */
  async open(story: string): Promise<void> {
    await openLink(this.#connection, linkOf(story)).catch((error: unknown) => this.#connection.tellError(error));
    this.#hash = location.hash;
  }

  /** Shows another fragment in the address, and opens nothing. */
  setAddress(hash: string): void {
    history.replaceState(null, "", hash || location.pathname + location.search);
    this.#hash = hash;
  }

  /** Creates an observer by calling `begin`, and calls its `changed` after every change of the run. There is only one observer. */
  join<T extends { changed(): void }>(begin: (connection: Connection, started: Promise<void>) => T): T {
    const observer = begin(this.#connection, this.started);
    this.#observer = observer;
    return observer;
  }

  /** Terminates the engine's worker. This element cannot be used afterwards. */
  end(): void {
    this.#connection.end();
  }

  /** For tests only: makes the engine trap, so that the recovery can be tested. */
  async provokeTrap(): Promise<void> {
    await this.#connection.provokeTrap().catch(() => {});
  }

  /** Sets `surroundingTheme` to the theme of the surrounding page: light or dark. */
  readonly #readThemeAround = () => {
    this.surroundingTheme = themeAround(this);
  };

  /** Saves the run, so that a reload restores it. An embedded cluster saves nothing. */
  readonly #saveRunForReload = () => {
    if (this.parts.all) keepRun(this.#connection, this.#hash);
  };

  /** Opens the first run: the one before a reload, the one in the link, or a new one. */
  async #openFirstRun() {
    if (this.parts.all) {
      this.theme = storedTheme() ?? this.theme;
      // `SMALL` is the plain view of only the cluster. `wantsDetails` is the choice that the visitor saved.
      this.parts = wantsDetails() ? ALL : SMALL;
    }
    const { all, panels } = this.parts;
    const isOwnRaft = all && location.hash === OWN_RAFT;
    this.tab = isOwnRaft ? "labs" : (panels[0] ?? null);
    // A text about Raft has no use for the workers of MapReduce.
    const defaultConfig = all || panels.includes("mapreduce") ? {} : { workers: 0 };
    // `bringBack` reopens the run that was saved before a reload, and returns whether it did.
    const isRestored = all && (await bringBack(this.#connection));
    // A visitor who opens a link came for that run.
    this.showsWelcome = all && !isRestored && !isLink(this.link) && !isOwnRaft && isFirstVisit();
    try {
      if (this.first) await this.first(this.#connection);
      else if (!isRestored && isLink(this.link)) await openLink(this.#connection, this.link);
    } catch (error) {
      this.#connection.tellError(error);
    }
    // If a link does not open, the page still shows a running cluster.
    if (!this.#connection.view)
      await this.#connection
        .start(defaultConfig)
        .catch(() => this.#connection.start(defaultConfig))
        .catch(() => {});
    if (!all && matchMedia("(prefers-reduced-motion: reduce)").matches) this.#connection.pause();
    this.#resolveStarted();
    if (all) setTimeout(() => void this.#loadRest(), LOAD_REST_AFTER_MS);
  }

  /** Loads the code that the first picture does not need, enables the quiz, and offers a returning visitor the next lesson. */
  async #loadRest() {
    const later = await loadLater();
    // `later` is null if the download failed. `watch` listens to the user's actions, and asks a quiz question after a fault.
    later?.watch(this.#connection);
    if (later && !this.showsWelcome && !this.#connection.story)
      this.offeredLesson = await later.nextLesson().catch(() => null);
  }

  /** Redraws the page after a change of the connection. While playing, panels get a new view only every `PANELS_EVERY_MS`. */
  #onConnectionChanged() {
    const { view, playing } = this.#connection;
    const now = performance.now();
    if (playing && !this.#wasPlaying) this.#restoreStoryPanel();
    this.#wasPlaying = playing;
    if (view && (!playing || now - this.#panelsAt >= PANELS_EVERY_MS || this.panelView === null)) {
      this.#panelsAt = now;
      // `view.opened` is a number that changes whenever a run is opened.
      const isNewRun = view.opened !== this.panelView?.opened;
      if (isNewRun) this.#clearSelectionFor(view);
      this.panelView = view;
      this.surroundingTheme = themeAround(this);
      // The announcer tells screen readers what is new in the view.
      this.#announcer.look(view);
    }
    if (this.#connection.story !== this.#story) this.#storyChanged(this.#connection.story);
    // `config.protocol` is set if the nodes run a user's protocol instead of Raft.
    if (view && Boolean(view.config.protocol) !== this.#hasProtocol) void this.#switchBench();
    // Downloads the code of the logs panel, once, as soon as the run needs it.
    if (view) this.#loadLogs(view, this.parts.all);
    this.#observer?.changed();
    this.requestUpdate();
  }

  /** Clears the selection, the followed operation and the highlight, because `view` is of a newly opened run. */
  #clearSelectionFor(view: View) {
    // A protocol is opened anew at each pause in typing, and its node stays selected.
    const keepsNode = this.bench && view.config.protocol && this.selected && "node" in this.selected;
    if (!keepsNode) this.selected = null;
    this.followed = null;
    this.highlight = null;
  }

  /** Shows the bench when the run has got a protocol, and hides it when the run has none any more. A protocol opens in the plain view. */
  async #switchBench() {
    this.#hasProtocol = !this.#hasProtocol;
    try {
      this.#benchLoaded ??= loadBench().then(({ Bench }) => new Bench(this, this.#connection));
      const bench = await this.#benchLoaded;
      this.bench = this.#hasProtocol ? bench : null;
      if (this.parts.all) this.#setSmall(this.#hasProtocol || !wantsDetails(), { remember: false });
    } catch (error) {
      this.#benchLoaded = null;
      this.#connection.tellError(error);
    }
  }

  /** Switches to the panel of a newly opened story. For a story that is not a lesson, an open Stories panel stays. */
  #storyChanged(story: OpenStory | null) {
    this.#story = story;
    if (!story || story.isQuiz || !this.parts.all) return;
    this.#leaveFirstScreen();
    const isDraft = story.context.lesson === null && this.tab === "stories";
    if (!isDraft) this.tab = story.panel ?? this.parts.panels[0] ?? null;
  }

  /** Closes the inspector and the list of causes when a story plays on, so that the story's panel is seen again. */
  #restoreStoryPanel() {
    if (!this.parts.all || !this.#story || this.#story.isQuiz) return;
    this.selected = null;
    if (this.tab === "steps") this.tab = this.#story.panel ?? this.parts.panels[0] ?? null;
  }

  /** The theme to draw in, light or dark: the chosen one, or for `system` that of the surrounding page. */
  get #shownTheme(): Theme {
    return this.theme === "system" ? this.surroundingTheme : this.theme;
  }

  /** Sets the attributes that the styles depend on, and fetches the remaining code when something opens that needs it, such as a panel. */
  protected override willUpdate() {
    this.toggleAttribute("embedded", !this.parts.all);
    this.toggleAttribute("small", this.parts.small);
    const { foreign: awaitsConsent, story } = this.#connection;
    // The logs panel is not part of that code: `#loadLogs` fetches it.
    const hasLazyPanel = this.tab !== null && this.tab !== "logs";
    const shown = [hasLazyPanel, this.selected, awaitsConsent, story].filter(Boolean).length;
    // Once for each thing that opens: without a network every attempt is an error in the console.
    if (shown > this.#lazyPartsShown) void loadLater();
    this.#lazyPartsShown = shown;
  }

  // ── Drawing ────────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Draws the whole page: header, stage, lesson card, side column, timeline and dialogs, as far as `parts` includes them. It also handles
   * the `sb-…` events by which these parts ask the page for something.
   */
  override render() {
    const { view, playing } = this.#connection;
    // In the page of an author nothing here is a landmark.
    const { all, small } = this.parts;
    const { bench } = this;
    const bar: HeaderBar = {
      connection: this.#connection,
      view,
      parts: this.parts,
      theme: this.theme,
      open: (dialog) => void this.#openDialog(dialog),
      // `doors` tells the header that the welcome screen is shown.
      doors: this.showsWelcome,
      logs: this.logs,
      showTab: (tab) => void this.#openTab(tab),
      present: () => this.#setPresenting(true),
      write: this.#openProtocolEditor,
      setSmall: (small) => this.#setSmall(small),
      setTheme: (theme) => this.#setTheme(theme),
    };
    return html`${
      view && this.presenting && !this.logs.isOpen
        ? html`<sb-present .connection=${this.#connection} .view=${view} .selected=${this.selected} .theme=${this.#shownTheme}
              @sb-select=${(event: CustomEvent<Selection>) => this.#select(event.detail)} @sb-close=${() => this.#setPresenting(false)}></sb-present>`
        : nothing
    }
      ${this.logs.draw(this.#shownTheme)}
      <div
        class="layout"
        ?hidden=${this.logs.isOpen}
        ?inert=${this.presenting}
        @sb-select=${(event: CustomEvent<Selection>) => this.#select(event.detail)}
        @sb-tab=${(event: CustomEvent<Tab>) => (this.showsWelcome ? this.#leaveFirstScreen(event.detail) : this.#openTab(event.detail))}
        @sb-follow=${(event: CustomEvent<OperationRef | null>) => this.#followOperation(event.detail)}
        @sb-highlight=${(event: CustomEvent<Highlight | null>) => {
          this.highlight = event.detail;
        }}
        @sb-why=${(event: CustomEvent<number>) => void this.#showCauses(event.detail)}
        @sb-beside=${() => void this.#setScene("beside")}
        @sb-members=${() => this.#openDialog("sb-members")}
        @sb-partition=${() => this.#openDialog("sb-partition")}
        @sb-share=${() => this.#openDialog("sb-share")}
        @sb-told=${(event: CustomEvent<string>) => this.#announcer.say(event.detail)}
      >
        ${bench && all ? bench.header(bar) : header(bar)} ${bench?.desk(this.panelView)}
        <div class="main" part="stage" role=${all ? "main" : "group"} aria-label=${all ? nothing : "Cluster"}>
          ${
            this.showsWelcome
              ? drawFirstScreen(view, {
                  learn: this.#openNextLesson,
                  test: this.#testOwnRaft,
                  write: this.#openProtocolEditor,
                  logs: () => void this.logs.open(),
                  play: () => this.#leaveFirstScreen(),
                })
              : (bench?.headline(view) ??
                drawHeadline(view, {
                  all,
                  told: this.#connection.story !== null,
                  failure: this.#connection.notice?.kind === "failure" ? this.#connection.notice.text : null,
                  showChecks: () => this.#showTab("checks"),
                  why: (step) => void this.#showCauses(step),
                }))
          }
          ${all && (!small || bench) && view ? sceneButtons(this.scene, (scene) => void this.#setScene(scene)) : nothing}
          ${
            this.scene !== "ring"
              ? drawScene(this.scene, this.#connection, this.panelView, this.#shownTheme)
              : view
                ? html`<sb-stage
                    .connection=${this.#connection}
                    .view=${this.presenting ? null : view}
                    .selected=${this.selected}
                    .highlight=${this.highlight}
                    .playing=${playing}
                    .theme=${this.#shownTheme}
                    ?fits=${!all || bench !== null}
                    ?small=${small}
                  ></sb-stage>`
                : html`<div class="starting" role="status">Starting the engine…</div>`
          }
          ${bench?.claims(this.panelView, this.#shownTheme)}
        </div>
        ${view ? card(this.#connection, view, this.parts, bench ? null : this.offeredLesson, this.#openNextLesson, this.#declineLesson) : nothing}
        ${this.#drawSideColumn()}
        ${
          this.parts.controls.has("timeline")
            ? html`<footer ?hidden=${!view}>${small || (bench && all) ? timeControls(this.#connection, this.parts) : nothing}
                <sb-timeline
                  role="region"
                  aria-label="Timeline"
                  .connection=${this.#connection}
                  .view=${this.panelView}
                  .theme=${this.#shownTheme}
                  .shows=${small ? (this.#connection.story ? "lanes" : "slider") : "all"}
                ></sb-timeline></footer>`
            : nothing
        }
      </div>
      ${notice(this.#connection)} ${busy(this.#connection)}
      ${dialogs(this.#connection, this.panelView, (tab) => void this.#openTab(tab), this.#openProtocolEditor)}
      <div class="hidden-text" role="status" aria-live="polite" aria-label="Announcements">${this.#announcer.text}</div>
    `;
  }

  /** Draws the side column: the open panel, and the inspector of the selected node or message. */
  #drawSideColumn() {
    const { tab, panelView, selected, followed, highlight, parts } = this;
    const connection = this.#connection;
    return drawSide({
      parts,
      tab,
      panel:
        panelView && tab
          ? drawPanel(tab, { connection, view: panelView, theme: this.#shownTheme, followed, highlight })
          : nothing,
      inspector:
        panelView && selected
          ? html`<sb-inspector .connection=${connection} .view=${panelView} .selected=${selected} .playing=${connection.playing}></sb-inspector>`
          : null,
      // `one` means that only one of the two fits. The inspector then replaces the panel.
      one: parts.all && (parts.small || connection.story !== null),
      show: (id, byMouse) => {
        this.#showTab(id);
        // A finger would call up a keyboard that covers the panel.
        if (byMouse && id === "kv" && this.tab === "kv") void this.#openTab(id);
      },
    });
  }

  // ── Doing ──────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Opens the dialog with this tag name, after fetching its code. A notice says so if the code could not be fetched. */
  async #openDialog(name: DialogName) {
    await loadLater();
    const dialog = this.renderRoot.querySelector<Dialog | BreakMenu>(name);
    // The element has the method `show` only if its code has arrived.
    if (dialog && "show" in dialog) dialog.show();
    else this.#connection.say(NOT_FETCHED, "error");
  }

  /** Shows a panel. If it is shown already and is not one of the permanent panels, closes it instead. */
  #showTab(tab: Tab) {
    const { panels } = this.parts;
    // The inspector would cover the story that is written there.
    if (tab === "stories") this.selected = null;
    this.tab = tab === this.tab && !panels.includes(tab) ? (panels[0] ?? null) : tab;
  }

  /** Opens a panel from a link elsewhere in the page. The key/value panel takes the focus, so that an operation can be typed at once. */
  async #openTab(tab: Tab) {
    this.tab = tab;
    await loadLater();
    await this.updateComplete;
    // In one column the panels stand below the stage.
    if (this.parts.small && isNarrow()) this.renderRoot.querySelector(".side")?.scrollIntoView();
    this.renderRoot.querySelector<KeyValue>("sb-key-value")?.focus();
  }

  /** Shows the path of a client's operation in the key/value panel; null closes it. */
  #followOperation(operation: OperationRef | null) {
    this.followed = operation;
    if (operation) this.tab = "kv";
  }

  /** Selects a node or a message for the inspector; null deselects. Selecting a message pauses the run. */
  #select(selection: Selection) {
    this.selected = selection;
    if (selection && this.showsWelcome) this.#leaveFirstScreen();
    if (selection) void loadLater().then((later) => later ?? this.#connection.say(NOT_FETCHED, "error"));
    // A “flight” is a message on its way. It would arrive and disappear if the run played on.
    if (selection && "flight" in selection) this.#connection.pause();
  }

  /** Pauses, opens the Steps panel, and shows the chain of causes of the step with this number. */
  async #showCauses(step: number) {
    this.#connection.pause();
    this.tab = "steps";
    await loadLater();
    await this.updateComplete;
    await this.renderRoot.querySelector<Steps>("sb-steps")?.askWhy(step);
  }

  /** Starts or ends the presentation, on the whole screen if the browser allows it, else in the whole window. */
  #setPresenting(on: boolean) {
    if (on === this.presenting || !this.#connection.view) return;
    this.presenting = on;
    if (on) {
      void this.requestFullscreen?.().catch(() => {});
      import("../features/presentation/present.js").catch(() => {
        this.#setPresenting(false);
        this.#connection.say("The presentation could not be fetched. Connect to the network and try again.", "error");
      });
    } else if (this.matches(":fullscreen")) void document.exitFullscreen();
  }

  /** Ends the presentation when the browser leaves full-screen mode. The page gets no key event for that Escape. */
  readonly #onFullscreenChange = () => {
    if (!this.matches(":fullscreen")) this.#setPresenting(false);
  };

  /** Closes the welcome screen, remembers the visit, and opens the panel `tab` if one is given. */
  #leaveFirstScreen(tab: Tab | null = null) {
    noteVisit();
    this.showsWelcome = false;
    if (tab) void this.#openTab(tab);
  }

  /** Leaves the welcome screen for the Labs panel, and sets the URL fragment that leads there. */
  readonly #testOwnRaft = () => {
    this.#hash = location.hash = OWN_RAFT;
    this.#leaveFirstScreen("labs");
  };

  /** Opens the protocol editor, with Paxos as the example to begin with. */
  readonly #openProtocolEditor = () => void this.open(`${PROTOCOL}paxos`);

  /** Opens the first lesson that is not done. */
  readonly #openNextLesson = async () => {
    try {
      await (await import("./shell/later.js")).goOn(this.#connection);
      this.offeredLesson = null;
    } catch (error) {
      this.#connection.tellError(error);
    }
  };

  /** Hides the offer of the next lesson to a returning visitor. */
  readonly #declineLesson = () => {
    this.offeredLesson = null;
  };

  /**
   * Switches to the plain view of only the cluster (`small`) or to all details, and closes the welcome screen. With `remember` the
   * choice is saved for the next visit.
   */
  #setSmall(small: boolean, { remember = true } = {}) {
    this.#leaveFirstScreen();
    if (remember) keepDetails(!small);
    // `bench.details` is the detailed view for a user's protocol, without the panels that are about Raft.
    this.parts = small ? SMALL : (this.bench?.details ?? ALL);
    this.tab = small ? null : (this.tab ?? this.parts.panels[0] ?? null);
    if (small) this.scene = "ring";
  }

  /** Switches the theme, and saves the choice for the next visit. */
  #setTheme(theme: ThemeChoice) {
    this.theme = theme;
    storeTheme(theme);
  }

  /** Switches how the cluster is pictured, after fetching that picture's code. A notice says so if it could not be fetched. */
  async #setScene(scene: Scene) {
    if (await loadScene(scene)) this.scene = scene;
    else this.#connection.say(NOT_FETCHED, "error");
  }

  /** Crashes or restarts the selected node, isolates or reconnects it, or fires its timer. A notice says why if that fails. */
  #actOnSelected(command: "crash" | "isolate" | "fire") {
    const { view } = this.#connection;
    if (!view || !this.selected || !("node" in this.selected)) {
      this.#connection.say("Select a node first: click it, or Tab to the stage and press Enter on it.");
      return;
    }
    const { node } = this.selected;
    // `whyNothing` returns the reason why the command would do nothing now. `toggles` has each command's actions for the node's state.
    const why = whyNothing(view.frame, node, command);
    if (why) this.#connection.say(why);
    else void this.#connection.act(...toggles(view.frame, node)[command]);
  }

  /** Handles Escape: closes the notice if there is one. Otherwise clears the selection and closes a temporary panel. */
  #escape() {
    if (this.#connection.notice) this.#connection.dismiss();
    else {
      this.selected = null;
      if (this.tab && !this.parts.panels.includes(this.tab)) this.#showTab(this.tab);
      this.followed = null;
      this.highlight = null;
    }
  }

  /** Takes the focus back from a clicked button, so that Space plays or pauses. */
  readonly #onClick = (event: Event) => this.logs.isOpen || takeFocusBack(this, event);

  /** Handles the keyboard shortcuts. An embedded cluster has only Space and Escape, and leaves other keys to its host page. */
  readonly #onKeyDown = (event: KeyboardEvent) => {
    if (this.logs.isOpen) return;
    this.#basicKeys(event);
    if (this.parts.all) {
      this.bench?.keys(event);
      this.#laboratoryKeys(event);
    }
    // What is typed into a field of the cluster is no shortcut of the page around.
    else if (isForControl(event)) event.stopPropagation();
  };

  /** Handles the keys that an embedded cluster has too: Space plays or pauses, and Escape closes. */
  readonly #basicKeys = keys({
    " ": (event) => consume(event, () => this.#connection.toggle()),
    Escape: () => this.#escape(),
  });

  /** Handles the shortcuts that only the full application has. */
  readonly #laboratoryKeys = laboratoryKeys({
    connection: this.#connection,
    open: (dialog) => void this.#openDialog(dialog),
    show: (tab) => this.#showTab(tab),
    why: (step) => void this.#showCauses(step),
    present: () => this.#setPresenting(true),
    write: this.#openProtocolEditor,
    logs: () => void this.logs.open(),
    nextScene: () => void this.#setScene(sceneAfter(this.scene)),
    switchDetails: () => this.#setSmall(!this.parts.small),
    toSelected: (command) => this.#actOnSelected(command),
  });
}
