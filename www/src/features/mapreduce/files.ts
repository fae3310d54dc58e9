// The files of a job: a list with a search, and the contents of the chosen file, read part by part.

import { bytes, count } from "@splitbrain/shared/format.js";
import { css, html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { StoredFile } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { keyOf } from "../../model/jobs.js";
import { nameIn, type View } from "../../model/view.js";
import { textOf } from "../../ui/dom/dom.js";
import { controls } from "../../ui/style/controls.js";

/** The number of bytes that are read at a time. */
const PART_BYTES = 20_000;
/** The number of files in the list. The search finds the others. */
const MAX_LISTED = 300;

@customElement("sb-job-files")
export class JobFiles extends LitElement {
  static override styles = [
    controls,
    css`
      summary {
        font-weight: 600;
      }
      .row,
      pre {
        margin: 8px 0;
      }
      select {
        flex: 2 1 180px;
      }
    `,
  ];

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view!: View;
  @state() private files: readonly StoredFile[] | "unknown" | null = null;
  @state() private searchText = "";
  @state() private chosen: StoredFile | null = null;
  @state() private text = "";
  @state() private bytesRead = 0;
  /** Identifies the job to which the files belong. */
  #jobKey = "";
  /** Whether the section “Files” is unfolded. */
  #isUnfolded = false;

  /** When another job is shown, forgets the old job's files, and fetches the new list if the section is unfolded. */
  protected override willUpdate() {
    const jobKey = keyOf(this.view);
    if (jobKey === this.#jobKey) return;
    this.#jobKey = jobKey;
    [this.files, this.chosen, this.text] = [null, null, ""];
    if (this.#isUnfolded) void this.#fetchList();
  }

  /** Draws the folding section “Files”. The list is fetched only when the user unfolds it. */
  override render() {
    return html`<details @toggle=${(event: Event) => {
      this.#isUnfolded = (event.target as HTMLDetailsElement).open;
      if (this.#isUnfolded && this.files === null) void this.#fetchList();
    }}><summary class="fine" title="What maps have written for reduces to read, and what reduces have written">Files</summary>
      ${this.#drawListOrMessage()}
      ${this.chosen ? this.#drawContents(this.chosen) : nothing}
    </details>`;
  }

  /** Draws the file chooser, or a message while the list is loading, has failed or is empty. */
  #drawListOrMessage() {
    const { files } = this;
    if (files === null) return html`<p class="soft" role="status">Looking…</p>`;
    if (files === "unknown") return this.#drawMessage("The files could not be listed. Look again.");
    return files.length === 0
      ? this.#drawMessage("No file yet. Let a map task be done, then look again.")
      : this.#drawChooser(files);
  }

  /** Draws the message `why` in place of the file list, with a button that reloads the list. */
  #drawMessage(why: string) {
    return html`<div class="empty"><p>${why}</p></div><p></p><button title="List the files there are now" @click=${this.#fetchList}>Look again</button>`;
  }

  /** Draws the search field and a drop-down list of the matching files, grouped by node. */
  #drawChooser(files: readonly StoredFile[]) {
    const wanted = this.searchText.trim().toLowerCase();
    const found = files.filter(({ name }) => name.toLowerCase().includes(wanted));
    const offered = found.slice(0, MAX_LISTED);
    // A file's `at` is the id of the node that stores it.
    const nodeIds = [...new Set(offered.map(({ at }) => at))].sort((a, b) => a - b);
    return html`<div class="row">
        <input type="search" aria-label="Search the files" title="A part of the name" placeholder="Part of a name" .value=${this.searchText} @input=${(
          event: Event,
        ) => {
          this.searchText = textOf(event);
        }} />
        <select aria-label="File" title="Which file to read" @change=${(event: Event) => {
          const file = files[Number(textOf(event) || -1)];
          if (file) void this.#open(file);
        }}><option value="" ?selected=${this.chosen === null}>Choose a file…</option>${nodeIds.map(
          (nodeId) =>
            html`<optgroup label="On ${nameIn(this.view.frame, nodeId)}">${offered
              .filter((file) => file.at === nodeId)
              .map(
                (file) =>
                  html`<option value=${files.indexOf(file)} ?selected=${file === this.chosen}>${file.name} (${bytes(file.bytes)})</option>`,
              )}</optgroup>`,
        )}</select>
        <button title="List the files there are now" @click=${this.#fetchList}>Look again</button>
      </div>
      <p class="soft" role="status">${count(found.length, "file")}${
        found.length > MAX_LISTED ? `, of which the first ${MAX_LISTED} are listed: search for the others` : ""
      }</p>`;
  }

  /** Draws the part of the file that was read so far, and a button that reads more. */
  #drawContents(file: StoredFile) {
    const more = this.bytesRead < file.bytes;
    return html`<pre tabindex="0" aria-label="Contents of ${file.name}">${this.bytesRead === 0 ? "Reading…" : this.text || "The file is empty."}</pre>
      ${
        more
          ? html`<div class="row"><button title="The next ${bytes(PART_BYTES)}" @click=${() => void this.#readNextPart()}>More</button>
            <span class="soft">${bytes(this.bytesRead)} of ${bytes(file.bytes)}</span></div>`
          : nothing
      }`;
  }

  /** Fetches the list of files. The answer is dropped if another job is shown by then. */
  readonly #fetchList = async () => {
    const jobKey = this.#jobKey;
    // If this fails, a notice says why.
    const files = await this.connection.files().catch(() => "unknown" as const);
    if (jobKey === this.#jobKey) this.files = files;
  };

  /** Selects a file, and reads its first part. */
  async #open(file: StoredFile) {
    [this.chosen, this.text, this.bytesRead] = [file, "", 0];
    await this.#readNextPart();
  }

  /** Reads the next `PART_BYTES` bytes of the selected file, and appends them to the text shown. */
  async #readNextPart() {
    const { chosen, bytesRead } = this;
    if (!chosen) return;
    const part = await this.connection.file(chosen.at, chosen.name, bytesRead, PART_BYTES).catch(() => null);
    if (this.chosen !== chosen || this.bytesRead !== bytesRead) return;
    if (part === null) {
      // The file can be chosen again.
      if (bytesRead === 0) this.chosen = null;
      return;
    }
    this.text += part;
    this.bytesRead = bytesRead + PART_BYTES;
  }
}
