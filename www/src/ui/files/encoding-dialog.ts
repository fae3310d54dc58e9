// Asks for the encoding of files that are not UTF-8, and shows some lines of each in the chosen one.

import { count, cut } from "@splitbrain/shared/format.js";
import type { UndecodedFile } from "@splitbrain/shared/jobs/read.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { Dialog } from "../dialog.js";
import { textOf } from "../dom/dom.js";

/** The names for people, by the names of `TextDecoder`. */
const ENCODINGS: Readonly<Record<string, string>> = {
  "windows-1252": "Western European (Windows-1252)",
  "iso-8859-15": "Western European (ISO-8859-15)",
  macintosh: "Western European (Mac)",
  "windows-1256": "Arabic (Windows-1256)",
  "windows-1257": "Baltic (Windows-1257)",
  "windows-1250": "Central European (Windows-1250)",
  "iso-8859-2": "Central European (ISO-8859-2)",
  gb18030: "Chinese, simplified (GBK, GB18030)",
  big5: "Chinese, traditional (Big5)",
  "windows-1251": "Cyrillic (Windows-1251)",
  "koi8-r": "Cyrillic (KOI8-R)",
  ibm866: "Cyrillic (DOS 866)",
  "windows-1253": "Greek (Windows-1253)",
  "windows-1255": "Hebrew (Windows-1255)",
  shift_jis: "Japanese (Shift JIS)",
  "euc-jp": "Japanese (EUC-JP)",
  "euc-kr": "Korean (EUC-KR)",
  "windows-874": "Thai (Windows-874)",
  "windows-1254": "Turkish (Windows-1254)",
  "windows-1258": "Vietnamese (Windows-1258)",
  "utf-16le": "UTF-16, little-endian",
  "utf-16be": "UTF-16, big-endian",
};

const MAX_PREVIEWS = 50;
const PREVIEW_LINES = 3;
const MAX_LINE_LENGTH = 120;

/** Returns the encoding that the user has chosen; undefined after a cancel. */
export function askForEncoding(files: readonly UndecodedFile[]): Promise<string | undefined> {
  const dialog = new EncodingDialog();
  container().append(dialog);
  return dialog.ask(files).finally(() => dialog.remove());
}

/** Returns the inside of the laboratory or the embedded cluster that is in use, which has the theme and the fonts. */
function container(): ParentNode {
  let focused = document.activeElement;
  while (focused && focused.localName !== "split-brain") focused = focused.shadowRoot?.activeElement ?? null;
  const element = focused ?? document.querySelector("split-brain");
  return element?.shadowRoot?.querySelector("sb-page, sb-embedded")?.shadowRoot ?? document.body;
}

@customElement("sb-encoding")
class EncodingDialog extends Dialog {
  static override styles = css`
    :host {
      display: contents;
    }
    dl {
      display: block;
      max-height: min(280px, 36dvh);
      margin: 0;
      padding: 8px 12px;
      border: 1px solid var(--line);
      border-radius: 8px;
      background: var(--recessed);
    }
    dt,
    dd,
    .inside p {
      overflow-wrap: anywhere;
    }
    dd {
      margin: 0;
      color: var(--ink);
      text-align: start;
      white-space: pre-wrap;
    }
    dd + dt {
      margin-top: 8px;
    }
  `;

  protected override readonly heading = "Choose the encoding";
  @state() private files: readonly UndecodedFile[] = [];
  @state() private encoding = "";
  #isConfirmed = false;

  async ask(files: readonly UndecodedFile[]): Promise<string | undefined> {
    this.files = files;
    this.encoding = files[0]?.first ?? "";
    this.show();
    await new Promise((resolve) => {
      // The event does not bubble.
      this.renderRoot.addEventListener("close", resolve, { capture: true });
      this.signal.addEventListener("abort", resolve);
    });
    return this.#isConfirmed ? this.encoding : undefined;
  }

  protected override body() {
    const { files, encoding } = this;
    const subject = files.length === 1 ? `${files[0]?.name} is` : `${count(files.length, "file")} are`;
    const hidden = files.length - MAX_PREVIEWS;
    const choose = (event: Event) => {
      this.encoding = textOf(event);
    };
    const confirm = () => {
      this.#isConfirmed = true;
      this.close();
    };
    const options = Object.entries(ENCODINGS).map(
      ([value, name]) => html`<option value=${value} ?selected=${value === encoding}>${name}</option>`,
    );
    const previews = files
      .slice(0, MAX_PREVIEWS)
      .map(
        ({ name, sample }) =>
          html`<dt class="fine"><bdi>${name}</bdi></dt><dd class="mono">${previewOf(sample, encoding)}</dd>`,
      );
    return html`<p>${subject} not UTF-8. Choose the encoding in which the text looks right.</p>
      <label class="field">Encoding<select @change=${choose}>${options}</select></label>
      <dl class="scroll" tabindex="0" role="group" aria-label="Preview" aria-live="polite">${previews}</dl>
      ${hidden > 0 ? html`<p class="fine">The preview leaves out ${count(hidden, "more file")}.</p>` : nothing}
      ${files.length > 1 ? html`<p class="fine">The choice holds for all these files. If their encodings differ, cancel and add them one by one.</p>` : nothing}
      ${this.drawButtons("Open", "Read the text in this encoding", null, confirm)}`;
  }
}

/** Returns the first lines that are not ASCII, because only those tell encodings apart; else the first lines. */
function previewOf(sample: Uint8Array, encoding: string): string {
  // With `stream`, a character that is cut off at the end is left out.
  const text = new TextDecoder(encoding).decode(sample, { stream: true });
  const lines = text.replaceAll("\0", "\ufffd").split(/[\r\n]+/);
  const relevant = lines.filter((line) => /\P{ASCII}/u.test(line));
  const shown = (relevant.length > 0 ? relevant : lines).slice(0, PREVIEW_LINES);
  return shown.map((line) => cut(line, MAX_LINE_LENGTH)).join("\n");
}
