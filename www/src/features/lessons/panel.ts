// The stories panel: the lessons by chapter and how far the visitor has come, then all other stories.

import { count, errorText, inWords } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { Handled } from "../../engine/connection.js";
import { type Listed, type Listing, listing } from "../../engine/stories.js";
import { isChecked, textOf } from "../../ui/dom/dom.js";
import { managed } from "./achievements.js";
import { ANSWERS } from "./answers.js";
import { firstUnfinished, isChallenge, type Lesson, lessons, minutes, openStory } from "./contents.js";
import { progress, saveProgress } from "./progress.js";
import { watch } from "./quiz.js";
import "./story-editor.js";
import { Panel } from "../../ui/panel.js";

/** The headings of the first groups of stories, by folder. Another folder's heading is its own name. */
const HEADINGS = new Map([
  ["museum", "Museum of real bugs"],
  ["raft", "Raft"],
  ["kv", "Key/value service"],
  ["mapreduce", "MapReduce"],
]);

/** Returns the folder in a story's name: `raft` for `raft/election`. */
const folderOf = ({ name }: Pick<Listed, "name">) => name.slice(0, name.indexOf("/"));

const heading = (folder: string) => HEADINGS.get(folder) ?? inWords(folder);

/** Normalizes a text for the search: lower case, with one space for each run of hyphens and spaces. */
const normalizeForSearch = (text: string) => text.toLowerCase().replaceAll(/[-‑–\s]+/g, " ");

const FIRST_TUTORIAL = { file: "raft", title: "Raft in thirty minutes" };
const TUTORIALS = [
  { file: "lost-entry", title: "Why did my Raft lose an entry?" },
  { file: "mapreduce", title: "MapReduce on machines that crash" },
  { file: "paxos", title: "Paxos in thirty lines at a time" },
  { file: "your-raft", title: "Test your own Raft" },
];

@customElement("sb-stories")
export class Stories extends Panel {
  static override styles = css`
    summary {
      display: flex;
      align-items: center;
      gap: 10px;
      min-height: max(36px, var(--touch));
      font-size: 14px;
      font-weight: 600;
      border-radius: 6px;
    }
    summary::before {
      content: "▸";
      width: 1em;
      color: var(--soft);
    }
    [open] > summary::before {
      content: "▾";
    }
    summary span,
    .aside,
    .claim,
    .quiz span {
      font-weight: 400;
      font-size: 12.5px;
      color: var(--soft);
    }
    summary span {
      margin-left: auto;
    }
    details + details {
      border-top: 1px solid var(--line);
    }
    details > p {
      margin: 0 0 6px 24px;
      font-size: 13px;
      text-wrap: pretty;
    }
    .list {
      margin-bottom: 10px;
    }
    .list button {
      all: unset;
      box-sizing: border-box;
      display: grid;
      grid-template-columns: 16px minmax(0, 1fr) auto;
      gap: 0 8px;
      align-items: baseline;
      width: 100%;
      min-height: max(34px, var(--touch));
      padding: 7px 8px;
      border-radius: 8px;
      cursor: pointer;
    }
    .list button:hover {
      background: var(--sunk);
    }
    .list button:focus-visible {
      outline: 2px solid var(--accent);
    }
    .list [aria-current] {
      font-weight: 600;
    }
    [aria-current] .mark {
      color: var(--accent);
    }
    .aside {
      white-space: nowrap;
    }
    .claim {
      grid-column: 2 / 4;
      text-wrap: pretty;
    }
    .read {
      margin: 12px 0;
    }
    .read a {
      color: var(--accent);
    }
    .read:not(.more) a {
      font-weight: 600;
    }
    .more a {
      display: flex;
      align-items: center;
      min-height: max(26px, var(--touch));
    }
    .answers {
      display: block;
      font: inherit;
    }
    .answers dt {
      margin-top: 10px;
      color: var(--ink);
      font-weight: 600;
    }
    .answers dd {
      text-wrap: pretty;
    }
    .ideas li {
      padding: 5px 8px 5px 1.6em;
    }
    .go {
      width: 100%;
      white-space: normal;
      min-height: max(40px, var(--touch));
    }
    .quiz {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      gap: 2px 10px;
      align-items: center;
      min-height: var(--touch);
    }
    .quiz span {
      grid-column: 2;
    }
    input[type="search"] {
      width: 100%;
    }
  `;

  @state() private listing: Listing | null = null;
  @state() private problem: string | null = null;
  @state() private opening: string | null = null;
  @state() private searchText = "";

  override connectedCallback() {
    super.connectedCallback();
    void this.#load();
  }

  /** Fetches the list of stories and chapters. An error is stored in `problem`, and shown with a button to try again. */
  async #load() {
    this.problem = null;
    try {
      this.listing = await listing();
    } catch (error) {
      this.problem = errorText(error);
    }
  }

  /** Draws the course, the ideas for free play, the quiz switch, the user's own story and the other stories, once their list is fetched. */
  override render() {
    if (this.problem)
      return html`<section><div class="empty"><p>${this.problem}</p>
        <p><button title="Download the stories again" @click=${() => void this.#load()}>Try again</button></p></div></section>`;
    if (!this.listing) return html`<section><p class="soft" role="status">Loading the course…</p></section>`;
    const all = lessons(this.listing);
    return html`${this.#chapters(all, this.listing)} ${this.#drawAchievements()} ${this.#quiz()}
      <sb-own-story .connection=${this.connection} .view=${this.view}></sb-own-story> ${this.#drawOtherStories(this.listing, all)}`;
  }

  /** Draws the course: a button for the next lesson, then each chapter with its lessons and the visitor's progress. */
  #chapters(allLessons: readonly Lesson[], { course: chapters, stories }: Listing) {
    const { done, last } = progress();
    const openLesson = this.connection.story?.context.lesson ?? null;
    const next = firstUnfinished(allLessons, progress());
    const begun = done.size > 0 || last !== null;
    return html`<section aria-label="Course">
      ${
        openLesson && !done.has(openLesson.story.name)
          ? nothing
          : next
            ? html`<p><button
                class="primary go"
                title="${next.chapter.title}"
                @click=${() => void this.#open(next.story)}
              >${begun ? "Go on" : "Begin the course"}: ${next.story.title}</button></p>`
            : html`<p class="soft" role="status">You have done the whole course. Each lesson can be opened again.</p>`
      }
      <p class="soft read">Or read <a href="learn/${FIRST_TUTORIAL.file}.html">${FIRST_TUTORIAL.title}</a>, with clusters that follow the text.</p>
      ${this.#drawFaq(stories)}
      ${chapters.map((chapter) => {
        const chapterLessons = allLessons.filter((lesson) => lesson.chapter === chapter);
        const finished = chapterLessons.filter(({ story }) => done.has(story.name)).length;
        return html`<details ?open=${chapter === (openLesson ?? next)?.chapter}>
          <summary>${chapter.title}<span>${finished === chapterLessons.length ? "✓ done" : `${finished} of ${chapterLessons.length}`}</span></summary>
          <p class="soft">${chapter.about}</p>
          <ol class="list" aria-label="Lessons of ${chapter.title}">${chapterLessons.map(({ story }) =>
            this.#lesson(story, story === openLesson?.story),
          )}</ol></details>`;
      })}
      <p class="soft read more">More to read: ${TUTORIALS.map(({ file, title }) => html`<a href="learn/${file}.html">${title}</a> `)}</p></section>`;
  }

  #lesson(story: Listed, isOpen: boolean) {
    const { done } = progress();
    // `done` has each finished story, with the fewest actions that solved its task; null if no task was solved.
    const actions = done.get(story.name);
    const mark = isOpen ? "▸" : !done.has(story.name) ? "" : isChallenge(story) ? "★" : "✓";
    const kind = isChallenge(story) ? "Challenge: " : "";
    const content = html`<span class="mark good">${mark}${done.has(story.name) ? html`<span class="hidden-text">done</span>` : nothing}</span><span>${kind}${story.title}</span>
      <span class="aside">${
        this.opening === story.name
          ? "opening…"
          : actions
            ? `solved in ${count(actions, "action")}`
            : `${minutes(story)} min`
      }</span>`;
    return this.#listItem(story, story.claim, isOpen, content);
  }

  #drawFaq(stories: readonly Listed[]) {
    return html`<details><summary>Questions<span>${ANSWERS.length} short answers</span></summary>
      <dl class="answers" aria-label="Questions and answers">${ANSWERS.map(({ question, answer, story: name }) => {
        const story = stories.find((one) => one.name === name);
        return html`<dt>${question}</dt><dd>${answer} ${
          story
            ? html`<button class="link" title=${story.title} @click=${() => void this.#open(story)}>A story about this</button>`
            : nothing
        }</dd>`;
      })}</dl></details>`;
  }

  #drawAchievements() {
    const { feats } = this.view;
    const missing = feats.filter(({ name }) => !managed().has(name));
    return html`<section aria-label="Free play"><details>
      <summary>Free play<span>${feats.length - missing.length} of ${feats.length} achievements</span></summary>
      <p class="soft">${missing.length > 0 ? "Make each of these happen in your own run, with every rule on." : "You have every achievement."}</p>
      <ul class="list ideas" aria-label="Ideas for free play">${missing.map(
        ({ name, section, hint }) =>
          html`<li><b>${inWords(name)}</b> <span class="aside">${section}</span><div class="claim">${hint}</div></li>`,
      )}</ul></details></section>`;
  }

  #quiz() {
    return html`<section><label class="quiz"><input type="checkbox" role="switch" .checked=${progress().quiz} aria-label="Quiz me" @change=${(
      event: Event,
    ) => {
      saveProgress({ quiz: isChecked(event) });
      // Starts listening to the user's actions, after which the quiz asks its questions.
      watch(this.connection);
      this.requestUpdate();
    }} /><b>Quiz me in free play</b>
      <span>Before a crash, a cut or a heal plays out, the page asks what will happen.</span></label></section>`;
  }

  /** Draws the search field and the stories that are in no chapter, by folder. A search includes the lessons too. */
  #drawOtherStories({ stories }: Listing, all: readonly Lesson[]) {
    const inChapters = new Set(all.map(({ story }) => story));
    const others = stories.filter((story) => !inChapters.has(story));
    const searchText = normalizeForSearch(this.searchText.trim());
    const found = (searchText === "" ? others : stories).filter(({ name, title, paper, claim, text }) =>
      normalizeForSearch(`${heading(folderOf({ name }))} ${title} ${paper} ${claim} ${text}`).includes(searchText),
    );
    const folders = new Set([...HEADINGS.keys(), ...found.map(folderOf)]);
    return html`<section><h2 class="title">More stories</h2>
        <input type="search" aria-label="Search the stories" placeholder="Search ${stories.length} stories" .value=${this.searchText} @input=${(
          event: Event,
        ) => {
          this.searchText = textOf(event);
        }} />
        ${
          found.length === 0
            ? html`<div class="empty"><p>No story was found. Search for a word such as “snapshot”, or for a section such as §5.4.</p></div>`
            : nothing
        }</section>
      ${Array.from(folders, (folder) => {
        const inFolder = found.filter((story) => folderOf(story) === folder);
        return inFolder.length === 0
          ? nothing
          : html`<section><h2 class="title">${heading(folder)}</h2>
              <ul class="list" aria-label="Stories of ${heading(folder)}">${inFolder.map((story) => this.#drawStoryButton(story))}</ul></section>`;
      })}`;
  }

  #drawStoryButton(story: Listed) {
    const isOpen = this.connection.story?.context.listed === story;
    const content = html`<span class="mark good">${isOpen ? "▸" : ""}</span><span>${story.title}</span>
      <span class="aside">${this.opening === story.name ? "opening…" : story.paper}</span><span class="claim">${story.claim}</span>`;
    return this.#listItem(story, "Open this story as a run", isOpen, content);
  }

  #listItem(story: Listed, title: string, isOpen: boolean, content: unknown) {
    return html`<li><button title=${title} aria-current=${isOpen ? "step" : nothing} aria-busy=${this.opening === story.name}
      @click=${() => void this.#open(story)}>${content}</button></li>`;
  }

  /** Opens a story, unless another one is being opened. A notice shows any error. */
  async #open(story: Listed) {
    if (this.opening !== null) return;
    this.opening = story.name;
    try {
      await openStory(this.connection, story);
    } catch (error) {
      // A `Handled` error was already shown in a notice.
      if (!(error instanceof Handled)) this.connection.say(errorText(error), "error");
    } finally {
      this.opening = null;
    }
  }
}
