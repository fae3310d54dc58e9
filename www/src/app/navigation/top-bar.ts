// The permanent navigation. A narrow window shows the three systems, and has the rest in one menu.

import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { PLACES, type PlaceId } from "../../model/places.js";
import { consume } from "../../ui/dom/focus.js";
import { Styled } from "../../ui/panel.js";
import type { Page } from "../page.js";
import { THEMES, type ThemeChoice } from "../shell/theme.js";
import { topBarStyle } from "../style/top-bar.js";
import { searchButton } from "./search-button.js";

const SYSTEMS: readonly PlaceId[] = ["raft", "kv", "mapreduce"];
const MENUS = { "Your code": ["labs", "protocol"], Analyze: ["drawing", "logs", "histories", "experiments"] } as const;
/** The link that is marked for a place without one of its own. */
const PARENTS: Partial<Record<PlaceId, PlaceId>> = {
  practice: "learn",
  shards: "kv",
  lesson: "learn",
  elections: "learn",
  sort: "learn",
};

/** `Menu` is the one menu of a narrow window. */
type Menu = keyof typeof MENUS | "Settings" | "Menu";

const icon = (path: string) => html`<svg viewBox="0 0 20 20" aria-hidden="true"><path d=${path} /></svg>`;
const SLIDERS = icon("M3 6h7m4 0h3M3 14h3m4 0h7M12 4a2 2 0 1 0 0 4a2 2 0 1 0 0-4M8 12a2 2 0 1 0 0 4a2 2 0 1 0 0-4");
const BARS = icon("M3 5h14M3 10h14M3 15h14");
const CHEVRON = icon("M6 8l4 4l4-4");

@customElement("sb-top-bar")
export class TopBar extends Styled {
  static override styles = topBarStyle;

  /** Null above a tutorial, where the bar has only its links. */
  @property({ attribute: false }) page: Page | null = null;
  /** The URL of the laboratory, if the bar is on another page. */
  @property() site = "";
  @property() place: PlaceId = "home";
  @property() theme: ThemeChoice = "system";
  /** Whether a run is shown, which can be shared and presented. */
  @property({ type: Boolean }) hasRun = false;
  @state() private open: Menu | null = null;

  override connectedCallback() {
    super.connectedCallback();
    const options = { capture: true, signal: this.signal };
    document.addEventListener("pointerdown", this.#closeUnlessInside, options);
    document.addEventListener("focusin", this.#closeUnlessInside, options);
    // The document hears nothing of a focus that moves within a shadow root.
    this.getRootNode().addEventListener("focusin", this.#closeUnlessInside, options);
  }

  readonly #closeUnlessInside = (event: Event) => {
    if (!event.composedPath().includes(this)) this.open = null;
  };

  readonly #onKey = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || this.open === null) return;
    this.renderRoot.querySelector<HTMLElement>("[aria-expanded=true]")?.focus();
    consume(event);
    this.open = null;
  };

  /** A menu closes when a link or an action is chosen. It stays open for a setting. */
  readonly #onClick = (event: Event) => {
    if ((event.target as Element).closest("a, button:not([aria-expanded])")) this.open = null;
    // After a click the page takes the focus, but an open menu needs it for Escape.
    else if (this.open !== null) event.stopPropagation();
  };

  override render() {
    const { page } = this;
    return html`<header @keydown=${this.#onKey} @click=${this.#onClick}>
      <a class="logo" href=${this.site || "#"} title=${page ? "Home (0)" : "Home"} aria-current=${this.place === "home" ? "page" : nothing}
        ><span>s<i>plit</i><b>/</b>b<i>rain</i></span></a>
      <nav class="systems" aria-label="Systems">${SYSTEMS.map((id) => this.#link(id))}${this.#link("learn")}</nav>
      ${page ? searchButton("icon more", () => void page.togglePalette()) : nothing}
      ${this.#opener("Menu", "icon more", BARS)}
      <div class="rest ${this.open === "Menu" ? "open" : ""}">
        <nav aria-label="More places">${this.#link("learn")} ${this.#menu("Your code")} ${this.#menu("Analyze")}</nav>
        ${page ? this.#drawActions(page) : nothing}
      </div>
    </header>`;
  }

  #drawActions(page: Page) {
    const { hasRun } = this;
    return html`<div class="actions">
      ${searchButton("search", () => void page.togglePalette())}
      <button title=${hasRun ? "Share, save or open a run (s)" : "This page has no run to share"} ?disabled=${!hasRun}
        @click=${() => void page.workspace?.openDialog("sb-share")}>Share</button>
      <button class="present" title="Fill the screen, for a projector (e)" ?disabled=${!hasRun} @click=${this.#present}>Present</button>
      <div class="menu settings">${this.#opener("Settings", "icon", SLIDERS)} ${this.#drawSettings()}</div>
      <button class="icon help" aria-label="Help" title="Shortcuts and legend (?)" @click=${() => void page.showHelp()}><span>?</span></button>
    </div>`;
  }

  #link(id: PlaceId) {
    const { address, name, about } = PLACES[id];
    const current = id === this.place ? "page" : id === PARENTS[this.place] ? "true" : nothing;
    return html`<a class="tab" href=${this.site + address} title=${about} aria-current=${current} data-name=${name}>${name}</a>`;
  }

  #opener(menu: Menu, classes: string, content: unknown) {
    return html`<button class=${classes} aria-label=${menu} title=${classes.includes("icon") ? menu : `${menu}: more places`}
      aria-expanded=${this.open === menu} @click=${() => {
        this.open = this.open === menu ? null : menu;
      }}>${content}</button>`;
  }

  #menu(menu: keyof typeof MENUS) {
    const places: readonly PlaceId[] = MENUS[menu];
    return html`<div class="menu">
      ${this.#opener(menu, places.includes(this.place) ? "tab current" : "tab", html`<span>${menu}${CHEVRON}</span>`)}
      <div class="list" role="group" aria-label=${menu}>${places.map((id) => {
        const { address, name, about } = PLACES[id];
        return html`<a href=${this.site + address} aria-current=${id === this.place ? "page" : nothing}><b>${name}</b> <span>${about}</span></a>`;
      })}</div></div>`;
  }

  #drawSettings() {
    const choices = THEMES.map((theme) => {
      const name = theme.charAt(0).toUpperCase() + theme.slice(1);
      return html`<label><input type="radio" name="theme" .checked=${theme === this.theme}
        @change=${() => this.page?.setTheme(theme)} />${name}</label>`;
    });
    return html`<div class="list">
      <div class="themes" role="radiogroup" aria-label="Theme"><span aria-hidden="true">Theme</span>${choices}</div></div>`;
  }

  #present() {
    this.page?.workspace?.presenter.set(true);
    this.page?.focusPlace();
  }
}
