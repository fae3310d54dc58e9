// The page Learn: an opening with the next lesson, a table of contents, and a section for each system and each other
// kind of thing to do.

import { count, errorText } from "@splitbrain/shared/format.js";
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Connection } from "../../../engine/connection.js";
import { type Listing, listing } from "../../../engine/stories.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Connected } from "../../../ui/panel.js";
import { addressOf, firstUnfinished, lessons, minutes } from "../contents.js";
import { type Catalogue, catalogueOf, type Entry, entriesIn, lessonsIn, PRACTICE, search } from "../entries.js";
import { countDone, drawAnswers, drawGroup, drawTiles } from "./parts.js";
import { catalogueStyle } from "./style.js";
import "../free-play.js";
import { progress } from "../../../ui/progress.js";
import "../story-editor.js";

/** The section that is a page of its own. */
const EDITOR = "write";

interface Section {
  /** What follows `#learn/` in its address. */
  readonly id: string;
  readonly title: string;
  readonly about?: unknown;
  /** The entries whose progress the table of contents shows. */
  readonly counted?: readonly Entry[];
  readonly content: unknown;
}

function sectionsOf({ systems, challenges, tutorials, museum, stories }: Catalogue): Section[] {
  return [
    {
      id: "tutorials",
      title: "Tutorials",
      about:
        "New to this? Start with the first three. Each explains a system from scratch, with figures that you can play.",
      content: drawTiles("Tutorials", tutorials),
    },
    ...systems.map(({ section, title, chapters }) => ({
      id: section,
      title,
      counted: entriesIn(chapters),
      content: [
        ...chapters.map((chapter) => drawGroup(chapter, "Lessons")),
        section === "raft"
          ? html`<a class="box write" href=${PRACTICE.address}><span class="title">${PRACTICE.title}</span>
          <span class="about">${PRACTICE.about}</span></a>`
          : nothing,
      ],
    })),
    {
      id: "challenges",
      title: "Challenges",
      about: html`Reach a goal with as few actions as you can. To write code instead, take the
        <a href="#protocol=challenge/echo">programming challenges</a>.`,
      counted: challenges,
      content: drawTiles("Challenges", challenges),
    },
    {
      id: "museum",
      title: "Museum of real bugs",
      about: "Bug reports from real systems, replayed on our Raft: the symptom, a run that shows it, and the fix.",
      counted: museum,
      content: drawTiles("Museum of real bugs", museum),
    },
    {
      id: "stories",
      title: "More stories",
      about: "Short runs that show one rule, one figure of a paper, or one corner case.",
      counted: entriesIn(stories),
      content: stories.map((group) => drawGroup(group, "Stories")),
    },
    { id: "questions", title: "Common questions", content: drawAnswers() },
    { id: "free-play", title: "Free play", content: html`<sb-free-play class="box"></sb-free-play>` },
  ];
}

@customElement("sb-learn")
export class Learn extends Connected {
  static override styles = catalogueStyle;

  /** The section that the address names; empty for the top of the page. */
  @property() section = "";
  /** The run that the user saw last, which the editor can turn into a story. */
  @property({ attribute: false }) visited: Connection | null = null;
  @state() private loaded: { readonly listing: Listing; readonly catalogue: Catalogue } | null = null;
  @state() private problem: string | null = null;
  @state() private query = "";
  /** The section that the user has scrolled to. */
  @state() private inSight = "";
  #mustScroll = false;
  readonly #observer = new IntersectionObserver(
    (changes) => {
      this.inSight = changes.findLast((change) => change.isIntersecting)?.target.id ?? this.inSight;
    },
    { rootMargin: "-20% 0px -79% 0px" },
  );

  /** The progress may have changed while another place was shown. */
  override connectedCallback() {
    super.connectedCallback();
    this.#mustScroll = true;
    this.requestUpdate();
    if (!this.loaded) void this.#load();
  }

  async #load() {
    this.problem = null;
    try {
      const list = await listing();
      this.loaded = { listing: list, catalogue: catalogueOf(list) };
    } catch (error) {
      this.problem = errorText(error);
    }
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    if (!changed.has("section")) return;
    this.#mustScroll = true;
    this.query = "";
  }

  protected override updated() {
    for (const section of this.renderRoot.querySelectorAll("section[id]")) this.#observer.observe(section);
    if (!this.#mustScroll || !this.loaded) return;
    this.#mustScroll = false;
    (this.shadowRoot?.getElementById(this.section) ?? this).scrollIntoView({ block: "start" });
  }

  override render() {
    if (this.section === EDITOR)
      return html`<sb-own-story .connection=${this.connection} .visited=${this.visited}></sb-own-story>`;
    if (this.problem)
      return html`<div class="empty"><p role="alert">${this.problem}</p>
        <p><button title="Download the stories again" @click=${() => void this.#load()}>Try again</button></p></div>`;
    if (!this.loaded) return html`<p class="empty" role="status">Loading the lessons…</p>`;
    const { catalogue } = this.loaded;
    const sections = sectionsOf(catalogue);
    return html`<div class="page">${this.#drawOpening(this.loaded.listing, catalogue)} ${this.#drawContents(sections)}
      <div class="sections">${
        this.query.trim()
          ? this.#drawResults(search(catalogue, this.query))
          : sections.map(
              ({ id, title, about, content }) => html`<section id=${id} aria-label=${title}><h2>${title}</h2>
                ${about ? html`<p>${about}</p>` : nothing}${content}</section>`,
            )
      }
      <a class="box write" href="#learn/${EDITOR}"><span class="title">Write your own story</span>
        <span class="about">Turn a run into a lesson with your own narration and questions, and share it as a link.</span></a></div></div>`;
  }

  /** Draws what the lessons are, and the link to the first one that is not done. */
  #drawOpening(list: Listing, catalogue: Catalogue) {
    const { done, last } = progress();
    const next = firstUnfinished(lessons(list), progress());
    const all = lessonsIn(catalogue);
    const verb = done.size > 0 || last !== null ? "Continue" : "Start";
    return html`<div class="opening"><div><h1>Learn by predicting what happens</h1>
        <p>Each lesson stops a running cluster at a decisive moment and asks what comes next. The run gives the answer, and then you take over.</p></div>
      <div class="box resume">${
        next
          ? html`<div><span class="fine">${next.chapter.title} · ${minutes(next.story)} min</span><span class="title">${next.story.title}</span></div>
              <a class="start" href=${addressOf(next.story)} aria-label="${verb}: ${next.story.title}">${verb} →</a>`
          : html`<p class="title" role="status">You have done the whole course. Each lesson can be opened again.</p>`
      }
        <div class="total"><progress max=${all.length} .value=${countDone(all)} aria-label="Lessons done"></progress>
          <span class="fine">${countDone(all)} of ${all.length} lessons</span></div></div></div>`;
  }

  #drawContents(sections: readonly Section[]) {
    return html`<nav aria-label="Contents"><input type="search" aria-label="Search the lessons and stories" placeholder="Search lessons and stories"
        .value=${this.query} @input=${this.#onSearch} />
      <ul class=${this.query ? "searching" : ""}>${sections.map(
        ({
          id,
          title,
          counted,
        }) => html`<li><a href="#learn/${id}" aria-current=${id === this.inSight && !this.query ? "location" : nothing}
          @click=${() => this.#returnTo(id)}>${title}${
            counted
              ? html`<span class="fine" aria-hidden="true">${countDone(counted)}/${counted.length}</span>`
              : nothing
          }</a></li>`,
      )}<li><a href="#learn/${EDITOR}">Write a story</a></li></ul></nav>`;
  }

  readonly #onSearch = (event: Event) => {
    this.query = textOf(event);
  };

  /**
   * A link to the section that the address names already changes nothing, but the user may have scrolled or searched
   * since.
   */
  #returnTo(id: string) {
    if (id !== this.section) return;
    this.query = "";
    this.#mustScroll = true;
    this.requestUpdate();
  }

  #drawResults(found: readonly Entry[]) {
    return html`<section aria-label="Search results"><h2><span role="status">${count(found.length, "result")}</span></h2>${
      found.length > 0
        ? drawTiles("Results", found)
        : html`<p>Nothing was found. Search for a word such as “snapshot”, or for a section such as §5.4.</p>`
    }</section>`;
  }
}
