// Keeps the address and what the page shows in step, in both directions.

import { decode, PREFIX, STORY } from "@splitbrain/shared/link.js";
import { OWN_STORY } from "../../engine/stories.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import { PROTOCOL } from "../../model/fragments.js";
import { addressOf, placeFor, type Route, routeOf } from "../../model/places.js";
import type { Page } from "../page.js";
import type { Workspace } from "../workspace.js";
import { type AddressBar, MemoryAddress } from "./address-bar.js";

const SITE = "Splitbrain";
const HOME_TITLE = `${SITE}: Raft, key/value and MapReduce in your browser`;

export class Router {
  /** Whether the visitor came to the present address with Back, Forward or a reload. */
  isReturn = false;
  #bar: AddressBar = new MemoryAddress("");
  /** Counts the addresses that were followed, so that a slow one cannot replace a later one. */
  #navigation = 0;
  /** The last navigation whose address has taken effect. */
  #shownNavigation = 0;
  /** The lesson that the address was last set for. */
  #story: OpenStory | null = null;

  constructor(private readonly page: Page) {}

  start(bar: AddressBar): Promise<void> {
    this.#bar = bar;
    bar.listen((isNew) => void this.#follow(isNew));
    return this.#follow(false);
  }

  /** Goes to an address, as a link does. Resolves when its place has a run. */
  go(address: string): Promise<void> {
    if (address !== this.#bar.address) this.#bar.push(address);
    return this.#follow(true);
  }

  /** Follows a click on a link to a place. With a modifier key the browser handles it, and opens another tab. */
  readonly onClick = (event: MouseEvent) => {
    if (event.defaultPrevented || event.button !== 0) return;
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    const link = event.composedPath().find((one) => one instanceof HTMLAnchorElement);
    const address = link?.getAttribute("href");
    if (!address?.startsWith("#") || link?.target) return;
    event.preventDefault();
    void this.go(address === "#" ? "" : address);
  };

  /**
   * Shows the place of the address. `isNew` is false for Back, Forward and a reload, which return to a run and do not
   * begin it again.
   */
  async #follow(isNew: boolean): Promise<void> {
    const navigation = ++this.#navigation;
    const { address } = this.#bar;
    const known = routeOf(address);
    const route = known?.link?.startsWith(PREFIX) ? await withFittingPlace(known, known.link) : known;
    if (navigation !== this.#navigation) return;
    this.isReturn = !isNew;
    await this.page.show(route ?? { place: "home" }, isNew && !this.#continues(route));
    this.#shownNavigation = Math.max(this.#shownNavigation, navigation);
    if (this.page.workspace) this.followDemonstration(this.page.workspace);
    if (!route && navigation === this.#navigation)
      this.page.connection.showNotice(`There is no page at “${address.slice(0, 60)}”. This is the home page.`, "error");
  }

  /**
   * Whether a link goes on with its run: that of a named protocol does, and so does that of a picture of the lesson or
   * protocol that is shown.
   */
  #continues(route: Route | null): boolean {
    const { workspace } = this.page;
    if (route?.link?.startsWith(PROTOCOL)) return true;
    if (!workspace || route?.place !== workspace.place) return false;
    return workspace.lastStory !== null || workspace.system === "protocol";
  }

  /**
   * Goes to the lessons' workspace, under the story's address, when something other than an address has opened a story
   * there.
   */
  followStory(workspace: Workspace): void {
    if (workspace.place !== "lesson") return;
    const { story, connection, opener } = workspace;
    const isNew = story !== null && story !== this.#story;
    this.#story = story;
    if (opener.isOpening) return;
    if (isNew) {
      const name = story.context.listed?.name ?? OWN_STORY;
      // A user's own story keeps the link that holds it, for which the visitor has just given consent.
      const isLinked = this.page.workspace === workspace && !opener.link.includes("/");
      if (name !== OWN_STORY) opener.link = STORY + name;
      else if (!isLinked) opener.link = "";
    }
    if (isNew || (connection.awaitingConsent && this.page.workspace === null)) this.#arrive(workspace, "push");
  }

  /** Keeps the stop of a demonstration in the address. */
  followDemonstration(workspace: Workspace): void {
    const { page } = this;
    const stop = workspace.demonstratedStop;
    const isSettled =
      page.workspace === workspace && this.#shownNavigation === this.#navigation && !workspace.opener.isOpening;
    if (!stop || !page.route || !isSettled) return;

    // The screen has only the story's own picture.
    if (workspace.connection.isNarrating) workspace.pictures.chosen = null;
    const route = {
      place: page.route.place,
      link: workspace.opener.link,
      picture: workspace.pictures.chosen ?? undefined,
      stop,
    };
    const address = addressOf(route);
    if (address === this.#bar.address) return;
    page.route = route;
    this.#bar.replace(address);
  }

  /** Takes a saved run out of the address once another run has replaced it. */
  dropStaleLink(workspace: Workspace): void {
    const { page } = this;
    const { opener } = workspace;
    if (!opener.hasStaleLink) return;
    const { link } = opener;
    opener.link = "";
    if (page.route?.link !== link) return;

    page.route = { place: page.route.place, picture: page.route.picture };
    this.#bar.replace(addressOf(page.route));
  }

  /** Changes the address when the editor has opened another protocol. */
  followLink(workspace: Workspace, link: string): void {
    const { place, opener } = workspace;
    if (place !== "protocol" || link === opener.link) return;
    opener.link = link;
    if (this.page.workspace === workspace) this.#arrive(workspace, opener.isOpening ? "replace" : "push");
  }

  /** Shows a workspace under the address of the run that it has. */
  #arrive(workspace: Workspace, how: "push" | "replace"): void {
    const route = { place: workspace.place ?? "raft", link: workspace.opener.link || undefined };
    const address = addressOf(route);
    if (address !== this.#bar.address) this.#bar[how](address);
    this.#navigation++;
    void this.page.show(route, false);
  }

  /** Names the window after what it shows; an empty `name` is the first screen. */
  setTitle(name: string): void {
    this.#bar.setTitle(name ? `${name} · ${SITE}` : HOME_TITLE);
  }
}

/**
 * Gives the route of a saved run the place that fits the run. A damaged link keeps its place, which shows the error.
 */
const withFittingPlace = (route: Route, link: string): Promise<Route> =>
  decode(link.slice(PREFIX.length)).then(
    (savedRun) => ({ ...route, place: placeFor(savedRun, route.origin) }),
    () => route,
  );
