// What <split-brain> shows once it has started: the laboratory, or the parts of it that an author has chosen. This element holds the
// connection and draws the layout. The controllers in shell/ hold the rest of its state.

import { html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Connection } from "../engine/connection.js";
import type { BreakMenu } from "../features/faults/break-menu.js";
import type { Highlight, OperationRef } from "../model/operation-trace.js";
import { ALL, NONE, type Parts, partsOf, SIMPLE_VIEW, type Tab } from "../model/parts.js";
import type { Selection } from "../model/selection.js";
import type { Dialog } from "../ui/dialog.js";
import { takeFocusBack } from "../ui/dom/focus.js";
import { DOWNLOAD_FAILED } from "../ui/panel.js";
import type { Theme } from "../ui/style/palette.js";
import type { DialogName } from "../ui/top-bar.js";
import { keepDetails, wantsDetails } from "../ui/visitor.js";
import { linkIn } from "./shell/address.js";
import { Announcer } from "./shell/announcer.js";
import { card } from "./shell/card.js";
import { type HeaderBar, header } from "./shell/header.js";
import { drawHeadline } from "./shell/headline.js";
import { loadLater, loadRestSoon, logsLoader, panelsLoader } from "./shell/load-later.js";
import { LogsLauncher } from "./shell/logs-launcher.js";
import { busy, dialogs, notice } from "./shell/overlays.js";
import { keyListener } from "./shell/page-keys.js";
import { Panels } from "./shell/panels.js";
import { Presenter } from "./shell/presenter.js";
import { Router } from "./shell/router.js";
import { drawScene, loadScene, type Scene, sceneButtons } from "./shell/scene.js";
import { SelectionState } from "./shell/selection.js";
import { tabsOf } from "./shell/side-column.js";
import { SurroundingTheme, storedTheme, storeTheme, type ThemeChoice, themeOf } from "./shell/theme.js";
import { timeControls } from "./shell/time-controls.js";
import { Welcome } from "./shell/welcome.js";
import { WorkshopLauncher } from "./shell/workshop-launcher.js";
import "../features/stage/stage.js";
import { controls } from "../ui/style/controls.js";
import { pageStyle } from "./style/page.js";
import { simpleViewStyle } from "./style/simple-view.js";
import "../features/timeline/timeline.js";

@customElement("sb-page")
export class Page extends LitElement {
  static override styles = [controls, pageStyle, simpleViewStyle];

  @property({ reflect: true }) theme: ThemeChoice = "system";
  @property({ attribute: false }) parts: Parts = ALL;
  /** The fragment of an address that names or holds what is opened first. Without one it is a new run. */
  @property({ attribute: false }) link = "";
  /** Opens the first run in place of `link`. */
  first: ((connection: Connection) => Promise<void>) | null = null;
  /** How the cluster is pictured. */
  @state() scene: Scene = "ring";

  readonly connection = new Connection(() => this.#onConnectionChanged());
  readonly router = new Router(this);
  readonly panels = new Panels(this);
  readonly selection = new SelectionState(this);
  readonly welcome = new Welcome(this);
  readonly presenter = new Presenter(this);
  readonly workshop = new WorkshopLauncher(this);
  readonly logs = new LogsLauncher(this);
  private readonly surroundingTheme = new SurroundingTheme(this);
  private readonly loadPanels = panelsLoader(this);
  private readonly keyListener = keyListener(this);
  readonly #loadLogs = logsLoader();
  readonly #announcer = new Announcer(() => this.requestUpdate());
  #started = false;
  #resolveStarted: () => void = () => {};
  /** Resolves when the first run is shown. */
  readonly started = new Promise<void>((begun) => {
    this.#resolveStarted = begun;
  });
  /** Is called after every change of the run. In an author's page it reports the events. */
  #observer: { changed(): void } | null = null;

  override connectedCallback() {
    super.connectedCallback();
    if (!this.hasAttribute("tabindex")) this.tabIndex = -1;
    this.addEventListener("keydown", this.keyListener);
    this.addEventListener("click", this.#onClick);
    this.addEventListener("fullscreenchange", this.presenter.onFullscreenChange);
    window.addEventListener("pagehide", this.router.saveForReload);
    this.surroundingTheme.start();
    if (!this.#started) {
      this.#started = true;
      void this.#start();
    }
  }

  /** The engine stays, because the element may be inserted again. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    this.connection.pause();
    this.surroundingTheme.stop();
    window.removeEventListener("pagehide", this.router.saveForReload);
  }

  /** Sets this page's link, theme and parts from the attributes of `host`, the `<split-brain>` element. A notice shows an invalid name. */
  read(host: Element): void {
    this.link = linkIn(host);
    this.theme = themeOf(host.getAttribute("theme"));
    try {
      this.parts = partsOf(host.getAttribute("controls"), host.getAttribute("panel"));
    } catch (error) {
      this.parts = NONE;
      this.connection.showError(error);
    }
    if (this.#started && !tabsOf(this.parts, this.panels.tab).length) this.panels.tab = this.parts.panels[0] ?? null;
  }

  /** Shows another fragment in the address, and opens nothing. */
  setAddress(hash: string): void {
    history.replaceState(null, "", hash || location.pathname + location.search);
    this.router.hash = hash;
  }

  /** Creates an observer by calling `begin`, and calls its `changed` after every change of the run. There is only one observer. */
  join<T extends { changed(): void }>(begin: (connection: Connection, started: Promise<void>) => T): T {
    const observer = begin(this.connection, this.started);
    this.#observer = observer;
    return observer;
  }

  /** Terminates the engine's worker. This element cannot be used afterwards. */
  end(): void {
    this.connection.end();
  }

  /** For tests only: makes the engine trap, so that the recovery can be tested. */
  async provokeTrap(): Promise<void> {
    await this.connection.provokeTrap().catch(() => {});
  }

  /** Applies the visitor's saved choices, and opens the first run. */
  async #start() {
    if (this.parts.all) {
      this.theme = storedTheme() ?? this.theme;
      this.parts = wantsDetails() ? ALL : SIMPLE_VIEW;
    }
    const { all } = this.parts;
    await this.router.openFirstRun();
    this.#resolveStarted();
    if (all) loadRestSoon(this);
  }

  #onConnectionChanged() {
    const { view } = this.connection;
    const panelView = this.panels.refresh();
    if (panelView) {
      this.surroundingTheme.read();
      this.#announcer.look(panelView);
    }
    this.panels.followStory();
    if (view) {
      void this.workshop.follow(view);
      this.#loadLogs(view, this.parts.all);
    }
    this.#observer?.changed();
    this.requestUpdate();
  }

  /** Takes the focus back from a clicked button, so that Space plays or pauses. */
  readonly #onClick = (event: Event) => this.logs.isOpen || takeFocusBack(this, event);

  /** Opens the dialog with this tag name, after downloading its code. */
  async openDialog(name: DialogName) {
    // The menu hangs from a button that the welcome screen does not have.
    if (name === "sb-break-menu" && this.welcome.isShown) this.welcome.leave();
    await loadLater();
    await this.updateComplete;
    const dialog = this.renderRoot.querySelector<Dialog | BreakMenu>(name);
    // The element has the method `show` only if its code has arrived.
    if (dialog && "show" in dialog) dialog.show();
    else this.connection.say(DOWNLOAD_FAILED, "error");
  }

  /** Switches to the simple view or to all details, and closes the welcome screen. `remember` saves the choice for the next visit. */
  setSmall(small: boolean, { remember = true } = {}) {
    this.welcome.leave();
    if (remember) keepDetails(!small);
    this.parts = small ? SIMPLE_VIEW : (this.workshop.layout?.details ?? ALL);
    this.panels.tab = small ? null : (this.panels.tab ?? this.parts.panels[0] ?? null);
    if (small) this.scene = "ring";
  }

  /** Switches how the cluster is pictured, after downloading that picture's code. */
  async setScene(scene: Scene) {
    if (await loadScene(scene)) this.scene = scene;
    else this.connection.say(DOWNLOAD_FAILED, "error");
  }

  protected override willUpdate() {
    this.toggleAttribute("embedded", !this.parts.all);
    this.toggleAttribute("small", this.parts.small);
    this.loadPanels();
  }

  /** Draws the parts that `parts` includes, and handles the `sb-…` events by which they ask the page for something. */
  override render() {
    const { connection, panels, selection, welcome } = this;
    const { view } = connection;
    // In the page of an author nothing here is a landmark.
    const { all, small } = this.parts;
    const workshop = this.workshop.layout;
    const theme = this.theme === "system" ? this.surroundingTheme.value : this.theme;
    const bar: HeaderBar = {
      connection,
      view,
      parts: this.parts,
      theme: this.theme,
      open: (dialog) => void this.openDialog(dialog),
      isWelcomeScreen: welcome.isShown,
      logs: this.logs,
      showTab: (tab) => void panels.open(tab),
      present: () => this.presenter.set(true),
      write: this.workshop.open,
      setSmall: (small) => this.setSmall(small),
      setTheme: (choice) => {
        this.theme = choice;
        storeTheme(choice);
      },
    };
    return html`${this.presenter.draw(theme)}
      ${this.logs.draw(theme)}
      <div
        class="layout"
        ?hidden=${this.logs.isOpen}
        ?inert=${this.presenter.isOn}
        @sb-select=${(event: CustomEvent<Selection>) => selection.select(event.detail)}
        @sb-tab=${(event: CustomEvent<Tab>) => (welcome.isShown ? welcome.leave(event.detail) : panels.open(event.detail))}
        @sb-follow=${(event: CustomEvent<OperationRef | null>) => selection.follow(event.detail)}
        @sb-highlight=${(event: CustomEvent<Highlight | null>) => {
          selection.highlight = event.detail;
        }}
        @sb-why=${(event: CustomEvent<number>) => void panels.showCauses(event.detail)}
        @sb-beside=${() => void this.setScene("beside")}
        @sb-members=${() => this.openDialog("sb-members")}
        @sb-partition=${() => this.openDialog("sb-partition")}
        @sb-share=${() => this.openDialog("sb-share")}
        @sb-told=${(event: CustomEvent<string>) => this.#announcer.say(event.detail)}
      >
        ${workshop && all ? workshop.header(bar) : header(bar)} ${workshop?.editorPane(panels.view)}
        <div class="main" part="stage" role=${all ? "main" : "group"} aria-label=${all ? nothing : "Cluster"}>
          ${welcome.isShown ? welcome.draw(view) : (workshop?.headline(view) ?? this.#drawHeadline())}
          ${all && (!small || workshop) && view ? sceneButtons(this.scene, (scene) => void this.setScene(scene)) : nothing}
          ${this.scene === "ring" ? this.#drawStage(theme) : drawScene(this.scene, connection, panels.view, theme)}
          ${workshop?.properties(panels.view, theme)}
        </div>
        ${view ? card(connection, view, this.parts, workshop ? null : welcome.offeredLesson, welcome.openNextLesson, welcome.declineLesson) : nothing}
        ${panels.draw(theme)}
        ${
          this.parts.controls.has("timeline")
            ? html`<footer ?hidden=${!view}>${small || (workshop && all) ? timeControls(connection, this.parts) : nothing}
                <sb-timeline
                  role="region"
                  aria-label="Timeline"
                  .connection=${connection}
                  .view=${panels.view}
                  .theme=${theme}
                  .shows=${small ? (connection.story ? "lanes" : "slider") : "all"}
                ></sb-timeline></footer>`
            : nothing
        }
      </div>
      ${notice(connection)} ${busy(connection)}
      ${dialogs(connection, panels.view, (tab) => void panels.open(tab), this.workshop.open)}
      <div class="hidden-text" role="status" aria-live="polite" aria-label="Announcements">${this.#announcer.text}</div>
    `;
  }

  #drawHeadline() {
    const { view, story, notice } = this.connection;
    return drawHeadline(view, {
      all: this.parts.all,
      hasStory: story !== null,
      failure: notice?.kind === "failure" ? notice.text : null,
      showChecks: () => this.panels.toggle("checks"),
      why: (step) => void this.panels.showCauses(step),
    });
  }

  #drawStage(theme: Theme) {
    const { view, playing } = this.connection;
    if (!view) return html`<div class="starting" role="status">Starting the engine…</div>`;
    return html`<sb-stage
      .connection=${this.connection}
      .view=${this.presenter.isOn ? null : view}
      .selected=${this.selection.selected}
      .highlight=${this.selection.highlight}
      .playing=${playing}
      .theme=${theme}
      ?fits=${!this.parts.all || this.workshop.layout !== null}
      ?small=${this.parts.small}
    ></sb-stage>`;
  }
}
