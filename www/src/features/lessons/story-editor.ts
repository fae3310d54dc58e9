// The page on which a visitor writes a story: a wide editor beside the reference of the language.

import type { Forms } from "@splitbrain/shared/internal/engine.js";
import { beginsSavedRun } from "@splitbrain/shared/saved-run.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { beforePaint } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { cancelExtras, splitbrain } from "../../engine/extras.js";
import { listedAs } from "../../engine/stories.js";
import type { Busy } from "../../model/view.js";
import { loadEditor } from "../../ui/code-editor/load.js";
import { copyOrShow } from "../../ui/dom/copy.js";
import { download, fileOf, send, textOf } from "../../ui/dom/dom.js";
import { withCode } from "../../ui/dom/inline-code.js";
import { drawFileButton } from "../../ui/files/button.js";
import "../../ui/drafts/status.js";
import { LIMITS } from "../../ui/files/limits.js";
import { readText } from "../../ui/files/read.js";
import { Connected } from "../../ui/panel.js";
import type { Snippet } from "../../ui/snippet.js";
import "../../ui/snippet.js";
import { ownEmbedding } from "./embedding.js";
import { copyHandout } from "./handout.js";
import { storyLink } from "./homework.js";
import { ownStory } from "./own-story.js";
import { runWithProgress, tryTask } from "./program.js";
import { warningText } from "./warnings.js";

const OPEN_STORY = {
  label: "Open a file…",
  title: "Opens a story that was saved as a file",
  name: "Story file",
  accept: "text/plain,.txt",
};

const LINK_COPIED = "The link to your story is copied. Nothing is sent anywhere: the text travels inside it.";

const EXAMPLE = `title Who can still elect a leader?
servers 5
pipelining off

until a leader
name OLD the leader
crash OLD
> OLD led, and has just crashed. Four servers are left.
question Can they elect a new leader?
answer No, because one server is missing: no leader
because Three votes of five are enough.
answer Yes, because four of five are a majority: a leader
because A candidate needs three votes, and four servers can still vote.
until a leader within 5 s
answered
take A majority can go on without the others.
`;

@customElement("sb-own-story")
export class OwnStory extends Connected {
  static override styles = css`
    :host {
      --editor-height: max(280px, 100dvh - 340px);
      max-width: 1320px;
      margin: 0 auto;
    }
    section {
      padding: 16px clamp(16px, 3vw, 32px);
    }
    section > * + *,
    .text > * + * {
      margin-top: 8px;
    }
    a {
      display: inline-flex;
      align-items: center;
      min-height: var(--touch);
      color: var(--accent);
    }
    h1 {
      margin: 2px 0 0;
      font-size: 26px;
    }
    .draft {
      display: flex;
      flex-wrap: wrap;
      gap: 16px;
    }
    .text {
      flex: 2 1 520px;
      min-width: 0;
    }
    .reference {
      flex: 1 1 280px;
      max-height: calc(var(--editor-height) + 70px);
      padding: 12px 16px;
      overflow: auto;
      border: 1px solid var(--line);
      border-radius: 8px;
      background: var(--card);
    }
    .reference details {
      padding: 4px 0;
      border-top: 1px solid var(--line);
    }
    .warnings {
      padding-left: 8px;
      overflow-wrap: anywhere;
      border-left: 3px solid var(--warn);
    }
    .warnings li {
      margin-top: 4px;
    }
    .warnings code {
      padding: 0 2px;
      border-radius: 3px;
      background: var(--line);
    }
    .text:has(.warnings) {
      --editor-height: max(200px, 100dvh - 460px);
    }
    .copied {
      margin: 8px 0;
    }
    .copied li a {
      min-height: 0;
    }
    progress {
      display: block;
    }
    textarea {
      width: 100%;
      min-height: var(--editor-height);
    }
    dl {
      grid-template-columns: minmax(0, 1fr);
      margin: 0 0 8px;
      font: inherit;
    }
    dt {
      font: 12px / 1.5 var(--mono);
      color: var(--ink);
      overflow-wrap: anywhere;
    }
    dd {
      margin: 0 0 6px;
      font-size: 12px;
      color: var(--soft);
    }
  `;

  /** The progress bar of the connection, while a story takes long. */
  @property({ attribute: false }) bar: Busy | null = null;
  @property({ attribute: false }) visited: Connection | null = null;
  @state() private forms: readonly Forms[] | null = null;
  @state() private editorState: "none" | "loading" | "loaded" | "failed" = "none";
  /** The outcome of Copy link, with the text that the link holds. */
  @state() private copied: { readonly text: string; readonly message: string | TemplateResult } | null = null;
  @query("sb-snippet") private snippet!: Snippet;

  override connectedCallback() {
    super.connectedCallback();
    ownStory.changed = () => this.requestUpdate();
    this.requestUpdate();
    void this.#fetchEditor().then(() => this.#focusProblem());
  }

  /** An author who comes here for an error, as with “Edit line 17”, can type at its line at once. */
  async #focusProblem(): Promise<void> {
    // The editor draws itself after this page, and the frame first gives the focus to the new place.
    await beforePaint();
    if (ownStory.problem?.line) this.renderRoot.querySelector<HTMLElement>("sb-code, textarea")?.focus();
  }

  /** Draws the buttons that begin a story, its editor, and any error. */
  override render() {
    const { busy } = ownStory;
    const { visited } = this;
    return html`<section aria-label="Your own story">
      <a href="#learn">← Learn</a>
      <h1>Write your own story</h1>
      <p class="soft">A story says how a cluster begins and what is done to it. Add your narration and questions, run it, and share it as a link.</p>
      <div class="row">
        ${
          visited
            ? html`<button title="Writes the cluster that you saw last, with all its actions, as a story" ?disabled=${busy}
                @click=${() => void ownStory.write(visited)}>Make my last run a story</button>`
            : nothing
        }
        <button title="Begins a short story with a question" ?disabled=${busy} @click=${() => ownStory.begin(EXAMPLE)}>Begin with an example</button>
        ${drawFileButton(OPEN_STORY, (event) => this.#openFile(event))}
        <button
          title="Begins a story like those of the museum: the symptom, a run that shows it, and the fix"
          ?disabled=${busy}
          @click=${() => void ownStory.beginReport()}
        >Template for a bug report</button>
      </div>
      <div class="draft"><div class="text">${this.#drawDraft()}</div>${this.#drawReference()}</div></section>`;
  }

  #drawDraft() {
    const { problem } = ownStory;
    const { bar } = this;
    const busy = ownStory.busy || bar !== null;
    return html`${this.#editor()}
      ${
        problem
          ? html`<p class="warn" role="alert">${problem.line === null ? "" : `Line ${problem.line}: `}${withCode(problem.message)}</p>`
          : nothing
      }
      ${this.#drawWarnings()}
      <sb-draft-status .draft=${ownStory.draft} file="story.txt" @restore=${(event: CustomEvent<string>) => ownStory.replace(event.detail)}></sb-draft-status>
      <div class="row">
        <button
          class="primary"
          title="Opens it as a run, with your narration (Ctrl Enter)"
          aria-busy=${busy}
          ?disabled=${busy}
          @click=${() => void ownStory.run(this.connection)}
        >${busy ? "Running…" : "Run the story"}</button>
        ${busy ? html`<button title="Stops it. The text stays" @click=${this.#cancel}>Cancel</button>` : nothing}
        <button title="Saves the text as a file" @click=${() => download("story.txt", [ownStory.text])}>Save as file</button>
        <button title="A link that opens the page with this story" ?disabled=${busy} @click=${() => void this.#copyLink()}>Copy link</button>
        ${
          ownStory.outline?.task
            ? html`<button title="A link to the story and its task, without the solution" ?disabled=${busy}
                @click=${() => void this.#copyHomework()}>Copy link for homework</button>`
            : nothing
        }
        <button title="Shows the story in your own page, in HTML, Markdown or MDX" ?disabled=${busy}
          @click=${() => this.snippet.copyElement()}>Copy snippet</button>
      </div>
      ${bar ? html`<progress max="1" value=${bar.fraction || nothing} aria-label=${bar.label}></progress>` : nothing}
      ${this.copied?.text === ownStory.text ? html`<div class="copied" role="status">${this.copied.message}</div>` : nothing}
      <sb-snippet .source=${() => ownEmbedding(this.connection, ownStory.text)} .hasSolution=${ownStory.outline?.hasSolution ?? false}></sb-snippet>`;
  }

  #drawWarnings() {
    const { warnings } = ownStory;
    if (warnings.length === 0) return nothing;
    return html`<div class="warnings" role="status" aria-label="Warnings of the last run"><b class="warn">Warnings of the last run</b>
      <ul>${warnings.map((warning) => html`<li>${withCode(warningText(warning))}</li>`)}</ul></div>`;
  }

  #drawReference() {
    return html`<div class="reference" role="group" aria-label="Language reference"><h2 class="title">Language reference</h2>
      <p class="fine">A line that begins with <code>&gt;</code> is shown to the reader. The editor suggests completions.</p>
      ${this.forms?.map((chapter) => this.#chapter(chapter))}</div>`;
  }

  /** Draws one chapter of the story language's reference: examples and their meanings. */
  #chapter({ title, about, entries }: Forms) {
    return html`<details><summary>${title}</summary><p class="soft">${about}</p>
      <dl>${entries.map(({ example, means }) => html`<dt>${example}</dt>${means ? html`<dd>${withCode(means)}</dd>` : nothing}`)}</dl></details>`;
  }

  #editor() {
    if (this.editorState === "loaded" && this.forms)
      return html`<sb-code
        label="Story"
        .forms=${this.forms}
        .code=${ownStory.text}
        .problem=${ownStory.problem}
        @edit=${(event: CustomEvent<string>) => ownStory.edit(event.detail)}
        @run=${() => void ownStory.run(this.connection)}
      ></sb-code>`;
    if (this.editorState !== "failed") return html`<p class="fine" role="status">Loading the editor…</p>`;
    // If the editor could not be fetched, a plain text field replaces it.
    return html`<textarea class="mono" aria-label="Story" spellcheck="false" .value=${ownStory.text} @input=${(event: Event) => ownStory.edit(textOf(event))}
      @keydown=${(event: KeyboardEvent) => event.stopPropagation()}></textarea>`;
  }

  /**
   * Fetches the code editor and the story language's reference (`forms`) at the first call. `editorState` records
   * whether both arrived.
   */
  async #fetchEditor() {
    if (this.editorState !== "none") return;
    this.editorState = "loading";
    const forms = splitbrain.language().catch(this.connection.showError);
    const isLoaded = await loadEditor(this.connection);
    this.forms = (await forms) ?? null;
    this.editorState = isLoaded && this.forms ? "loaded" : "failed";
  }

  #cancel() {
    this.connection.cancel();
    // The buttons that copy or write a story call the worker directly.
    cancelExtras();
  }

  async #copyLink() {
    await ownStory.working(async () => {
      const { text } = ownStory;
      const message = ownStory.outline?.hasSolution ? `${LINK_COPIED} It includes the solution.` : LINK_COPIED;
      this.copied = { text, message: await copyOrShow(storyLink(text), "Link to copy", message) };
    });
  }

  /** Runs the story first, for its warnings. */
  async #copyHomework() {
    await ownStory.working(async () => {
      const { text } = ownStory;
      this.copied = null;
      const trial = runWithProgress(this.connection, listedAs(text)).then(({ warnings = [] }) => {
        ownStory.warnings = warnings;
        return tryTask(this.connection, listedAs(text));
      });
      this.copied = { text, message: await copyHandout(trial) };
    });
  }

  /** Replaces the story's text with that of the chosen file. Shows an error if the file is unreadable or too large. */
  async #openFile(event: Event) {
    const file = fileOf(event);
    if (!file) return;
    try {
      const text = await readText(file, LIMITS.story);
      // A teacher who has just opened their task here will open a student's file next.
      if (beginsSavedRun(text)) return send(this, "sb-open-run", { file, text });
      ownStory.begin(text);
    } catch (error) {
      ownStory.fail(error);
    }
  }
}
