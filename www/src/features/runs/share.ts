// The dialog that shares a run as a link, a QR code or a file, and opens files.

import { bytes, errorText, inWords, seconds } from "@splitbrain/shared/format.js";
import { encode, isReachable, MAX_QR_LENGTH, ShareError } from "@splitbrain/shared/link.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { System } from "../../model/fault-table.js";
import { type Scene, sharedAddress } from "../../model/places.js";
import { Dialog } from "../../ui/dialog.js";
import { copyOrShow, snippet } from "../../ui/dom/copy.js";
import { download, fileOf, send } from "../../ui/dom/dom.js";
import { drawFileButton } from "../../ui/files/button.js";
import { LIMITS } from "../../ui/files/limits.js";
import { readText } from "../../ui/files/read.js";
import { ownStory } from "../lessons/own-story.js";

@customElement("sb-share")
export class Share extends Dialog {
  static override styles = css`
    .link {
      display: flex;
      flex-wrap: wrap;
      gap: 12px;
    }
    .link > :last-child {
      flex: 1 1 220px;
      display: grid;
      gap: 8px;
      align-content: start;
    }
    sb-qr {
      flex: none;
      width: 176px;
      height: 176px;
    }
  `;

  protected readonly heading = "Share this run";
  /** What the place shows; null in an author's page, which has no places. */
  @property({ attribute: false }) system: System | null = null;
  /** The view that the user has chosen; null for the usual one. */
  @property({ attribute: false }) scene: Scene | null = null;
  @state() private link: string | null = null;
  @state() private problem: string | null = null;
  @state() private status: string | TemplateResult = "";

  /** Opens the dialog, pauses the run and makes a new link to it. The element for the QR code is loaded meanwhile. */
  override show() {
    this.link = null;
    this.problem = null;
    this.status = "";
    super.show();
    // If the module for the QR code cannot be fetched, the dialog still shows the link.
    void import("../../ui/qr.js").catch(() => {});
    void this.#makeLink();
  }

  /** Pauses the run and encodes it into `link`. If that fails, `problem` says why. */
  async #makeLink() {
    this.connection.pause();
    try {
      const script = await this.connection.script();
      const address = sharedAddress(script, await encode(script), this.system, this.scene ?? undefined);
      this.link = `${location.origin}${location.pathname}${location.search}${address}`;
    } catch (error) {
      this.problem =
        error instanceof ShareError ? error.message : "The link could not be made. Save the run as a file instead.";
    }
  }

  /** Draws the link, a warning if rules of the run are switched off, and the buttons that copy, save or open a run. */
  protected body() {
    const off = this.view?.frame.rulesOff ?? [];
    const names = off.map((rule) => inWords(rule).toLowerCase()).join(", ");
    return html`
      <p>The link holds the run up to ${seconds(this.view?.now ?? 0)}: the cluster, its seed and all actions until then.
        It opens paused there, and replays identically for every reader.
        ${this.view?.config.protocol ? "It includes the running program, which the recipient can review before it runs." : nothing}</p>
      ${
        off.length > 0
          ? html`<p class="hold">This run has ${off.length === 1 ? "a rule" : "rules"} switched off: ${names}.
              The link shows this warning too.</p>`
          : nothing
      }
      ${this.problem ? html`<p class="hold" role="alert">${this.problem}</p>` : this.#drawLink()}
      <div class="row">
        <button class="primary" ?disabled=${!this.link} @click=${this.#copy}>Copy link</button>
        <button title="HTML that embeds this run in your own page" ?disabled=${!this.link} @click=${this.#copySnippet}>Copy snippet</button>
        <button @click=${this.#save}>Save as file</button>
        ${drawFileButton({ label: "Open a file…", name: "Run file", accept: "application/json,.json" }, (event) => this.#openFile(event))}
      </div>
      <p>You can also add narration to this run: <button
        class="link"
        title="Writes all actions as a story, and opens its editor"
        @click=${this.#makeStory}
      >Make this a story</button></p>
      <p class="soft" role="status">${
        this.status ||
        (this.link ? `${bytes(this.link.length)}. Nothing is sent anywhere: the run travels inside the link.` : "")
      }</p>`;
  }

  #drawLink() {
    const { link } = this;
    return html`<div class="link">
      ${link && link.length > MAX_QR_LENGTH ? nothing : html`<sb-qr .address=${link ?? ""}></sb-qr>`}
      <div><label class="field">Link
        <input
          readonly
          aria-label="Link to this run"
          .value=${link ?? "Packing the run…"}
          @focus=${(event: Event) => (event.target as HTMLInputElement).select()}
        /></label>
      ${link ? html`<p class="soft">${qrHint(link)}</p>` : nothing}</div></div>`;
  }

  async #copySnippet() {
    this.status = await copyOrShow(snippet(new URL(this.link ?? "").hash, "A cluster to break"), "Snippet");
  }

  #makeStory() {
    this.close();
    send(this, "sb-go", "#learn/write");
    void ownStory.write(this.connection);
  }

  async #copy() {
    this.status = await copyOrShow(this.link ?? "", "Link to copy");
  }

  async #save() {
    // The connection has shown any error as a notice.
    const script = await this.connection.script().catch(() => null);
    if (script === null) return;
    const { config, now } = this.view ?? { config: { seed: 0 }, now: 0 };
    download(`splitbrain-${config.seed}-${Math.round(now / 1000)}ms.json`, [script], "application/json");
    this.status = "Saved.";
  }

  /** Closes the dialog and opens the chosen file as a run. If the file is too large or unreadable, shows the reason instead. */
  async #openFile(event: Event) {
    const file = fileOf(event);
    if (!file) return;
    try {
      const { text, note } = await readText(file, LIMITS.run);
      this.close();
      if (this.system) return send(this, "sb-open-run", { file, text, note });
      // The connection has shown any error as a notice.
      await this.connection.openScript(text).catch(() => {});
      this.connection.remark(note);
    } catch (error) {
      this.status = errorText(error);
    }
  }
}

/** Returns the hint beside the QR code: how to use the code, or why this link has none. */
function qrHint(link: string): string {
  const [most, length] = [MAX_QR_LENGTH, link.length].map((one) => one.toLocaleString("en"));
  if (link.length > MAX_QR_LENGTH)
    return `A QR code holds ${most} characters, and this link has ${length}. Send the link, or save the run as a file.`;
  // Other devices cannot open the page if its address is a local file or a loopback address.
  if (!isReachable(location))
    return "The QR code opens the page on this computer only. For phones, open the page from a server that they can reach.";
  return "Scan the QR code to open the run on a phone. Click it to enlarge it.";
}
