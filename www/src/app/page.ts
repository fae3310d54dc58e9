// The laboratory: the navigation, and below it the place that the address names. A place with a run has a workspace,
// which is kept, paused, while another place is shown.

import { errorText } from "@splitbrain/shared/format.js";
import { html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { cache } from "lit/directives/cache.js";
import { tracked } from "../engine/clock.js";
import type { Connection } from "../engine/connection.js";
import { needsReload } from "../engine/load-error.js";
import { PARTS } from "../model/parts.js";
import { type FullPage, hasRun, PLACES, PLACES_WITH_KEYS, type Route, type RunPlace } from "../model/places.js";
import type { Dialog } from "../ui/dialog.js";
import { consume, isForControl, keys, takeFocusBack } from "../ui/dom/focus.js";
import { unlessDismissed } from "../ui/dom/late-opening.js";
import type { RunFile } from "../ui/files/read.js";
import { controls } from "../ui/style/controls.js";
import { MemoryAddress, WindowAddress } from "./navigation/address-bar.js";
import { withOpener } from "./navigation/drops.js";
import { FULL_PAGES } from "./navigation/pages.js";
import { Router } from "./navigation/router.js";
import { openSection } from "./navigation/run-sections.js";
import { isPaletteKey } from "./navigation/search-button.js";
import type { Palette } from "./palette/palette.js";
import { linkIn } from "./shell/address.js";
import { loadLaterOrReport, loadRestSoon } from "./shell/load-later.js";
import { drawNotice, drawReload } from "./shell/messages.js";
import { SurroundingTheme, storedTheme, storeTheme, type ThemeChoice, themeOf } from "./shell/theme.js";
import { Typing } from "./shell/typing.js";
import { baseStyle } from "./style/base.js";
import { pageStyle } from "./style/page.js";
import { Workspace } from "./workspace.js";
import "./home.js";
import "./navigation/top-bar.js";

@customElement("sb-page")
export class Page extends LitElement {
  static override styles = [controls, baseStyle, pageStyle];

  @property({ reflect: true }) theme: ThemeChoice = "system";
  /** What is shown; null until the first address has been read. */
  @state() route: Route | null = null;
  readonly router = new Router(this);
  /** Resolves when the first place is shown, with its run. */
  started: Promise<void> = Promise.resolve();

  readonly #workspaces = new Map<RunPlace, Workspace>();
  /** The full pages whose code is there. */
  readonly #loaded = new Set<FullPage>();
  readonly #loadFailures = new Map<FullPage, unknown>();
  /** The run that was shown last, other than a lesson's. */
  #visited: Connection | null = null;
  #shownLast: Connection | null = null;
  /** What the last drawing has taken from the workspaces, which change in every animation frame. */
  #drawn = "";
  /** Null unless the palette is being downloaded. */
  #typedAhead: string | null = null;
  readonly #typing = new Typing();
  private readonly surroundingTheme = new SurroundingTheme(this);

  constructor() {
    super();
    this.addEventListener("keydown", this.#typeAhead, { capture: true });
    this.addEventListener("keydown", (event) => this.workspace && this.#typing.onKey(event, this.workspace), {
      capture: true,
    });
    this.addEventListener("click", (event) => this.#typing.onClick(event), { capture: true });
    this.addEventListener("keydown", this.#onKey);
    this.addEventListener("click", this.router.onClick);
    this.addEventListener("click", (event) => this.workspace && takeFocusBack(this.workspace, event));
    this.addEventListener("sb-go", (event) => void this.router.go((event as CustomEvent<string>).detail));
    this.addEventListener("sb-open-run", (event) => {
      withOpener(this, ({ openRunFile }) => openRunFile(this, (event as CustomEvent<RunFile>).detail));
    });
  }

  override connectedCallback() {
    super.connectedCallback();
    if (!this.hasAttribute("tabindex")) this.tabIndex = 0;
    window.addEventListener("pagehide", this.#saveForReload);
    this.workspace?.setShown(true);
  }

  /** The engines stay, because the element may be inserted again. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    window.removeEventListener("pagehide", this.#saveForReload);
    this.workspace?.setShown(false);
  }

  /**
   * Applies the theme of the visitor or else of `host`, and shows the first place. Only the site's own page follows the
   * window's address.
   */
  start(host: Element): void {
    this.theme = storedTheme() ?? themeOf(host.getAttribute("theme"));
    this.started = this.router.start(
      host.hasAttribute("standalone") ? new WindowAddress() : new MemoryAddress(linkIn(host)),
    );
  }

  /** Follows the change of an attribute of an author's element. */
  attributeChanged(name: string, host: Element): void {
    if (name === "theme") this.theme = themeOf(host.getAttribute("theme"));
    if (name === "story" && linkIn(host)) void this.router.go(linkIn(host));
  }

  /** Terminates the engines' workers. This element cannot be used afterwards. */
  end(): void {
    for (const { connection, opener } of this.#workspaces.values()) {
      opener.persistence?.stopListening();
      connection.end();
    }
  }

  /** For tests only: makes the engine trap, so that the recovery can be tested. */
  async provokeTrap(): Promise<void> {
    await this.connection.provokeTrap().catch(() => {});
  }

  /** The workspace that is shown; null on a full page. The first screen shows Raft's. */
  get workspace(): Workspace | null {
    const place = this.route?.place === "home" ? "raft" : this.route?.place;
    return place && hasRun(place) ? this.workspaceOf(place) : null;
  }

  /** The connection whose notices are in sight. A full page has that of the lessons. */
  get connection(): Connection {
    return (this.workspace ?? this.workspaceOf("lesson")).connection;
  }

  /** Returns the workspace of a place. A new one has no run and no worker yet. */
  workspaceOf(place: RunPlace): Workspace {
    const known = this.#workspaces.get(place);
    if (known) return known;
    const workspace = Object.assign(new Workspace(), { place, theme: this.theme });
    this.#workspaces.set(place, workspace);
    workspace.setAttribute("exportparts", PARTS);
    workspace.setShown(false);
    workspace.connection.place = place;
    workspace.observer = {
      changed: () => {
        this.router.followStory(workspace);
        this.router.followDemonstration(workspace);
        this.router.dropStaleLink(workspace);
        if (this.#drawn !== this.#stateOfRun()) this.requestUpdate();
      },
      relinked: (link) => this.router.followLink(workspace, link),
    };
    return workspace;
  }

  /** Goes to a place, and returns its workspace once it has a run. */
  async visit(place: RunPlace): Promise<Workspace> {
    await this.router.go(PLACES[place].address);
    return this.workspaceOf(place);
  }

  /** Returns the connection of a place once it has a run, without going there. */
  async runOf(place: RunPlace): Promise<Connection> {
    const { opener, connection } = this.workspaceOf(place);
    await opener.open(place, { place }, false);
    return connection;
  }

  /** Shows what an address means. `anew` opens its link even if the place's run came from it. */
  async show(route: Route, anew: boolean): Promise<void> {
    const before = this.workspace;
    const placeBefore = this.route?.place;
    // Several places show the notices of one connection.
    const leavesPlace = placeBefore && placeBefore !== route.place && route.place !== "lesson";
    if (leavesPlace && this.connection.notice?.kind !== "failure") this.connection.dismiss();
    this.route = route;
    const { workspace } = this;
    if (before !== workspace) before?.setShown(false);
    if (placeBefore !== route.place) this.#typing.reset();
    // The link that was clicked may be gone, and the keys belong to the new place.
    if (placeBefore && placeBefore !== route.place) void this.#focusWhenDrawn();
    if (!workspace?.place) return this.#load(route.place as FullPage, route.section);
    const { connection, place } = workspace;
    const isFirst = !connection.view;
    if (place !== "lesson") this.#visited = connection;
    if (placeBefore !== place) workspace.cameFrom = placeBefore;
    this.#shownLast = connection;
    workspace.isHome = route.place === "home";
    workspace.pictures.chosen = route.picture ?? null;
    workspace.pictures.retry();
    workspace.setShown(true);
    const playback = connection.deferPlayback();
    await workspace.opener.open(place, route, anew);
    if (route.section) await openSection(workspace, route.section).catch(connection.showError);
    if (!isFirst) return;
    // A restored run is paused, and the first screen shows a living cluster.
    if (workspace.isHome) playback.play();
    loadRestSoon(workspace);
  }

  async #load(place: FullPage, section = ""): Promise<void> {
    this.#loadFailures.delete(place);
    try {
      await FULL_PAGES[place].load(section, this);
      this.#loaded.add(place);
    } catch (error) {
      if (this.#loaded.has(place)) this.connection.showError(error);
      else this.#loadFailures.set(place, error);
    }
    this.requestUpdate();
  }

  async #focusWhenDrawn(): Promise<void> {
    await this.updateComplete;
    await this.workspace?.updateComplete;
    this.focusPlace();
  }

  focusPlace(): void {
    (this.workspace ?? this.renderRoot.querySelector("main"))?.focus({ preventScroll: true });
  }

  setTheme(theme: ThemeChoice): void {
    this.theme = theme;
    storeTheme(theme);
  }

  async showHelp(): Promise<void> {
    const later = await unlessDismissed(loadLaterOrReport(this.connection));
    if (later) this.renderRoot.querySelector<Dialog>("sb-keys")?.show();
  }

  /** Opens the command palette, after downloading its code, or closes it. */
  async togglePalette(): Promise<void> {
    this.#typedAhead = "";
    const code = await unlessDismissed(tracked(import("./palette/palette.js"))).catch(this.connection.showError);
    const typed = this.#typedAhead ?? "";
    this.#typedAhead = null;
    if (code) await this.renderRoot.querySelector<Palette>("sb-palette")?.toggle(typed);
  }

  /** Keeps what is typed for the palette while its code is on the way. The letters would otherwise act as shortcuts. */
  readonly #typeAhead = (event: KeyboardEvent) => {
    if (this.#typedAhead === null || event.key.length > 1 || event.ctrlKey || event.metaKey) return;
    this.#typedAhead += event.key;
    consume(event);
  };

  readonly #saveForReload = () => {
    for (const { opener } of this.#workspaces.values()) opener.persistence?.save();
  };

  readonly #ownKeys = keys({
    "?": (event) => consume(event, () => void this.showHelp()),
    Escape: () => this.workspace || this.connection.dismiss(),
    ...Object.fromEntries(PLACES_WITH_KEYS.map(({ key, address }) => [key, () => void this.router.go(address)])),
  });

  /** Gives a key to the workspace wherever the focus is, and then to the frame. */
  readonly #onKey = (event: KeyboardEvent) => {
    if (isPaletteKey(event) && !event.defaultPrevented) return consume(event, () => void this.togglePalette());
    const { workspace } = this;
    const isElsewhere = workspace && !event.composedPath().includes(workspace) && !isForControl(event);
    const pressesLink = event.key === "Enter" && event.composedPath()[0] !== this;
    if (isElsewhere && !pressesLink && !event.defaultPrevented) {
      const { key, shiftKey, ctrlKey, altKey, metaKey, repeat } = event;
      const modifiers = { shiftKey, ctrlKey, altKey, metaKey, modifierAltGraph: event.getModifierState("AltGraph") };
      const copy = new KeyboardEvent("keydown", { key, repeat, ...modifiers, cancelable: true });
      if (!workspace.dispatchEvent(copy)) event.preventDefault();
    }
    // A presentation stays in its place.
    if (!workspace?.presenter.isOn || event.key === "?") this.#ownKeys(event);
  };

  /** The name of what is shown, for the window's title; empty on the first screen. */
  get #name(): string {
    const { route, workspace } = this;
    if (!route || route.place === "home") return "";
    return workspace?.story?.title || workspace?.workshop.layout?.workshop.source?.title || PLACES[route.place].name;
  }

  #stateOfRun(): string {
    const { view, notice, busy } = this.connection;
    return this.workspace ? `${view !== null} ${this.#name}` : `${view?.opened} ${notice?.text} ${busy?.fraction}`;
  }

  protected override willUpdate() {
    for (const workspace of this.#workspaces.values()) workspace.theme = this.theme;
  }

  protected override updated() {
    this.surroundingTheme.read();
    this.#drawn = this.#stateOfRun();
    this.router.setTitle(this.#name);
  }

  override render() {
    const { route, workspace, connection } = this;
    if (!route) return nothing;
    return html`<sb-top-bar .page=${this} .place=${route.place} .theme=${this.theme} ?hasRun=${Boolean(workspace?.connection.view)}></sb-top-bar>
      <main tabindex="-1" class=${workspace ? "" : "full"}>${workspace}${cache(workspace ? nothing : this.#drawFullPage(route))}</main>
      ${workspace ? nothing : html`<div class="messages">${drawNotice(connection)}</div>`}
      <sb-keys .connection=${connection}></sb-keys><sb-palette .page=${this}></sb-palette>`;
  }

  #drawFullPage({ place, section = "" }: Route) {
    const failure = this.#loadFailures.get(place as FullPage);
    if (failure)
      return html`<div class="starting" role="alert"><p>${errorText(failure)}</p>${needsReload(failure) ? drawReload() : nothing}</div>`;
    if (!this.#loaded.has(place as FullPage)) return html`<div class="starting" role="status">Loading…</div>`;
    const theme = this.theme === "system" ? this.surroundingTheme.value : this.theme;
    return FULL_PAGES[place as FullPage].draw({
      page: this,
      connection: this.connection,
      visited: this.#visited,
      shownLast: this.#shownLast,
      theme,
      section,
    });
  }
}
