// The area below the button Copy snippet: how to set up a site and, after the first click, the folder and the frame.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import { isReachable } from "@splitbrain/shared/link.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { DEFAULT_FOLDER, type Embedding, elementSnippet, frameSnippet } from "../model/snippet.js";
import { copyOrShow } from "./dom/copy.js";
import { textOf } from "./dom/dom.js";
import { withCode } from "./dom/inline-code.js";
import { store, stored } from "./dom/storage.js";
import { Styled } from "./panel.js";

const FOLDER_KEY = "splitbrain.snippet-folder";
const COPYING = "Copying…";

@customElement("sb-snippet")
export class Snippet extends Styled {
  static override styles = css`
    p {
      margin: 0;
      font-size: 12px;
    }
    [role="status"] {
      font-weight: 600;
    }
    code {
      color: var(--ink);
      white-space: nowrap;
      user-select: all;
    }
    .row {
      max-width: 420px;
      margin-top: 8px;
      align-items: end;
    }
    .row .field {
      flex: 1 1 110px;
    }
  `;

  /** Returns what the snippet shows. It is called at each copy. */
  @property({ attribute: false }) source!: () => Embedding | Promise<Embedding>;
  /** Measures the height that the frame needs. If it is missing or returns null, `frameHeight` is used. */
  @property({ attribute: false }) measure?: () => Promise<number | null>;
  /** Whether the snippet holds the solution of a task. */
  @property({ attribute: false }) hasSolution = false;
  @state() private status: string | TemplateResult = "";
  @state() private showsChoices = false;
  #folder = stored(FOLDER_KEY) ?? "";

  copyElement(): Promise<void> {
    return this.#copy("Copied.", async () =>
      elementSnippet(await this.source(), this.#folder.trim() || DEFAULT_FOLDER),
    );
  }

  #copyFrame(): Promise<void> {
    // Any site can frame a hosted playground, whereas its script loads elsewhere only if its server allows that.
    const defaultFolder = isReachable(location) ? new URL(".", location.href).href : DEFAULT_FOLDER;
    return this.#copy("Frame copied.", async () => {
      const embedding = await this.source();
      const frameHeight = (await this.measure?.()) ?? embedding.frameHeight;
      return frameSnippet({ ...embedding, frameHeight }, this.#folder.trim() || defaultFolder);
    });
  }

  async #copy(success: string, write: () => Promise<string>): Promise<void> {
    if (this.status === COPYING) return;
    this.status = COPYING;
    try {
      this.status = await copyOrShow(write(), "Snippet", success);
    } catch (error) {
      this.status = html`<span class="warn">Nothing was copied. ${withCode(sentence(errorText(error)))}</span>`;
    }
    this.showsChoices = true;
  }

  override render() {
    return html`<p role="status">${this.status}</p>
      ${this.hasSolution ? html`<p class="soft">The snippet holds the task's solution.</p>` : nothing}
      <p class="soft">A snippet needs our package, which is not on npm. Install it first, then run
        <code>npx splitbrain copy splitbrain</code> in your site's folder of static files.</p>
      ${this.showsChoices ? this.#drawChoices() : nothing}`;
  }

  #drawChoices() {
    return html`<div class="row">
      <label class="field" title="The address of the copied files, such as /blog/splitbrain/ under a base path">Folder on your site
        <input placeholder=${DEFAULT_FOLDER} spellcheck="false" autocapitalize="off" .value=${this.#folder}
          @input=${this.#setFolder} /></label>
      <button title="An iframe, for a site that allows no scripts" @click=${this.#copyFrame}>Copy as a frame</button>
    </div>`;
  }

  #setFolder(event: Event) {
    this.#folder = textOf(event);
    store(FOLDER_KEY, this.#folder);
    this.status = "Copy again to use this folder.";
  }
}
