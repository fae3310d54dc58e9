// Stories that a visitor writes: made of the run on the stage, or opened from a file; edited, and run beside the text.

import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import type { Forms } from "splitbrain/extras";
import { cancelExtras, extras } from "../../engine/extras.js";
import { loadEditor } from "../../ui/code-editor/load.js";
import { snippet } from "../../ui/dom/copy.js";
import { download, fileOf, textOf } from "../../ui/dom/dom.js";
import { withCode } from "../../ui/dom/inline-code.js";
import { drawFileButton } from "../../ui/files/button.js";
import "../../ui/drafts/status.js";
import { encode, STORY } from "@splitbrain/shared/link.js";
import { LIMITS } from "../../ui/files/limits.js";
import { readText } from "../../ui/files/read.js";
import { Panel } from "../../ui/panel.js";
import { ownStory } from "./own-story.js";

@customElement("sb-own-story")
export class OwnStory extends Panel {
  static override styles = css`
    section > * + * {
      margin-top: 10px;
    }
    textarea {
      width: 100%;
      min-height: 240px;
    }
    dl {
      grid-template-columns: minmax(0, 1fr);
      margin: 0 0 10px;
      font: inherit;
    }
    dt {
      font: 12px / 1.5 var(--mono);
      color: var(--ink);
      overflow-wrap: anywhere;
    }
    dd {
      margin: 0 0 6px;
      font-size: 12.5px;
      color: var(--soft);
    }
  `;

  @state() private forms: readonly Forms[] | null = null;
  @state() private editorState: "none" | "loading" | "loaded" | "failed" = "none";

  override connectedCallback() {
    super.connectedCallback();
    ownStory.changed = () => this.requestUpdate();
  }

  protected override updated() {
    if (!ownStory.isNew) return;
    ownStory.isNew = false;
    this.scrollIntoView({ block: "start" });
  }

  /** Draws the buttons that begin a story, its editor, and any error. The editor comes with the first text, and stays if that is deleted. */
  override render() {
    const { problem, busy } = ownStory;
    if (ownStory.text || ownStory.draft.asides.length > 0) void this.#fetchEditor();
    return html`<section aria-label="Your own story">
      <h2>Your own story</h2>
      <p class="soft">A story says how a cluster begins and what is done to it. Create one from the current run, and add your narration.</p>
      <div class="row">
        <button
          title="Writes the cluster and all actions up to this moment as a story"
          ?disabled=${busy}
          @click=${() => void ownStory.write(this.connection)}
        >Make this run a story</button>
        ${drawFileButton({ label: "Open a file…", title: "Opens a story that was saved as a file", name: "Story file", accept: "text/plain,.txt" }, (event) => this.#openFile(event))}
        <button
          title="Begins a story like those of the museum: the symptom, a run that shows it, and the fix"
          ?disabled=${busy}
          @click=${() => void ownStory.beginReport()}
        >Template for a bug report</button>
      </div>
      ${this.editorState === "none" ? nothing : this.#drawDraft()}
      ${
        problem
          ? html`<p class="hold" role="alert">${problem.line === null ? "" : `Line ${problem.line}: `}${withCode(problem.message)}</p>`
          : nothing
      }</section>`;
  }

  #drawDraft() {
    const { busy } = ownStory;
    return html`${this.#editor()}
      <sb-draft-status .draft=${ownStory.draft} file="story.txt" @restore=${(event: CustomEvent<string>) => ownStory.replace(event.detail)}></sb-draft-status>
      <div class="row">
        <button
          class="primary"
          title="Opens it as a run, with your narration (Ctrl Enter)"
          aria-busy=${busy}
          ?disabled=${busy}
          @click=${() => void ownStory.run(this.connection)}
        >${busy ? "Running…" : "Run the story"}</button>
        ${busy ? html`<button title="Stops it. The text stays" @click=${cancelExtras}>Cancel</button>` : nothing}
        <button title="Saves the text as a file" @click=${() => download("story.txt", [ownStory.text])}>Save as file</button>
        <button title="A link that opens the page with this story" ?disabled=${busy} @click=${() => void this.#copy("link")}>Copy link</button>
        <button title="Lines of HTML that show the story in a page of yours" ?disabled=${busy} @click=${() => void this.#copy("snippet")}>Copy snippet</button>
      </div>
      <p class="fine">A line that begins with <code>&gt;</code> is shown to the reader. The editor suggests completions.</p>
      ${this.forms ? html`<details><summary>Language reference</summary>${this.forms.map((chapter) => this.#chapter(chapter))}</details>` : nothing}`;
  }

  /** Draws one chapter of the story language's reference: examples and their meanings. */
  #chapter({ title, about, entries }: Forms) {
    return html`<h2>${title}</h2><p class="soft">${about}</p>
      <dl>${entries.map(({ example, means }) => html`<dt>${example}</dt>${means ? html`<dd>${withCode(means)}</dd>` : nothing}`)}</dl>`;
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

  /** Fetches the code editor and the story language's reference (`forms`) at the first call. `editorState` records whether both arrived. */
  async #fetchEditor() {
    if (this.editorState !== "none") return;
    this.editorState = "loading";
    const forms = extras.language().catch(() => null);
    const isLoaded = await loadEditor(this.connection);
    this.forms = await forms;
    this.editorState = isLoaded && this.forms ? "loaded" : "failed";
  }

  async #copy(what: "link" | "snippet") {
    await ownStory.working(async () => {
      // The URL fragment `#story=` followed by the whole text, encoded.
      const fragment = STORY + (await encode(ownStory.text));
      const title = /^\s*title (.+)$/m.exec(ownStory.text)?.[1] ?? "A story";
      const text = what === "link" ? location.href.replace(/#.*$/, "") + fragment : snippet(fragment, title);
      try {
        await navigator.clipboard.writeText(text);
      } catch {
        throw new Error(`The browser does not let the page copy the ${what}. Save the story as a file instead.`);
      }
      this.connection.say(`The ${what} to your story is copied. Nothing is sent anywhere: the text travels inside it.`);
    });
  }

  /** Replaces the story's text with that of the chosen file. Shows an error if the file is unreadable or too large. */
  async #openFile(event: Event) {
    const file = fileOf(event);
    if (!file) return;
    try {
      const { text, note } = await readText(file, LIMITS.story);
      ownStory.begin(text);
      if (note) this.connection.say(note);
    } catch (error) {
      ownStory.fail(error);
    }
  }
}
