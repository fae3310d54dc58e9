// Where a history comes from: a file, a sample or pasted text; and the model and options by which it is checked.

import type { HistoryModel, HistoryOptions, TestRecord } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { fileOf, textOf } from "../../../ui/dom/dom.js";
import { drawFileButton } from "../../../ui/files/button.js";
import { type Source, usersHistories } from "./histories.js";
import "../../../ui/drafts/status.js";
import { count, errorText } from "@splitbrain/shared/format.js";
import { COUNTER, HEALTHY, STALE } from "../../../model/history-samples.js";
import { isForLaboratory } from "../../../ui/dom/laboratory-event.js";
import { draftAt } from "../../../ui/drafts/store.js";
import { chosenFiles, droppedHistories } from "../../../ui/files/drops.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { checkSize, convertedToUtf8, readText } from "../../../ui/files/read.js";
import { Styled } from "../../../ui/panel.js";
import { usersEditor as editor } from "./drawn/editor.js";
import { readDrawnFile } from "./drawn/file.js";
import { drawNotation } from "./drawn/notation.js";
import { PRESETS } from "./drawn/presets.js";
import { optionsOf, optionsStyle } from "./options.js";

type Choice = HistoryModel | "any" | "own";

const MODELS: readonly { id: Choice; name: string }[] = [
  { id: "any", name: "automatic" },
  { id: "register", name: "register" },
  { id: "kv", name: "key/value store" },
  { id: "queue", name: "queue" },
  { id: "versions", name: "store with versions" },
  { id: "stack", name: "stack" },
  { id: "set", name: "set" },
  { id: "priority-queue", name: "priority queue (min)" },
  { id: "max-priority-queue", name: "priority queue (max)" },
  { id: "lock", name: "lock" },
  { id: "etcd", name: "etcd" },
  { id: "own", name: "your own" },
];

const MODEL_BUTTON = {
  label: "Open a model…",
  title: "Put a JavaScript file into the editor. Your own model is set aside",
  name: "JavaScript file",
  accept: ".js,.mjs,text/javascript",
};

/** The chosen model outlives the element, so that an own model is still in view after a visit to another place. */
let lastChoice: Choice = "any";

const FILE_BUTTON = {
  label: "Open a file…",
  title: "The file is read in this tab and sent nowhere",
  style: "primary",
  name: "File of a history",
  chooses: "files",
} as const;

const EVENT_SAMPLES = [
  { name: "A healthy register", text: HEALTHY },
  { name: "A stale read", text: STALE },
] as const;

const PLACEHOLDER = "C1: |--Wx1--|\nC2:     |--Rx?--|\n\nor {:process 0, :type :invoke, :f :read}";

/** Sends `opened` when it has opened or refused a history. */
@customElement("sb-history-source")
export class HistorySource extends Styled {
  static override styles = [
    optionsStyle,
    css`
      summary {
        margin-top: 8px;
      }
      .choices {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 6px;
      }
      :host([drawing]) .choices {
        grid-template-columns: auto minmax(0, 1fr);
      }
      .choices + h2 {
        margin-top: 16px;
      }
      dl {
        gap: 4px 12px;
        margin-top: 8px;
        font-family: inherit;
      }
      dt {
        color: var(--ink);
        white-space: pre;
      }
      dd {
        color: var(--soft);
      }
      textarea {
        width: 100%;
        display: block;
        resize: vertical;
        margin: 6px 0;
        font-variant-ligatures: none;
      }
      sb-draft-status[shown] {
        margin-bottom: 8px;
      }
    `,
  ];

  @property({ attribute: false }) source: Source | null = null;
  @property({ attribute: false }) record: TestRecord | null = null;
  /** Whether the text is shown as a drawn history. */
  @property({ type: Boolean }) drawing = false;
  @state() private model = lastChoice;
  @state() private options: HistoryOptions = {};
  /** Why the file of the own model was not opened. */
  @state() private note = "";
  readonly #ownModel = Object.assign(draftAt("splitbrain.history-model"), { original: COUNTER });

  constructor() {
    super();
    editor.redraws(this);
  }

  /** Opens the histories that are dropped or pasted on the page. */
  override connectedCallback() {
    super.connectedCallback();
    droppedHistories.arrived = () => {
      void this.#openFiles(droppedHistories.files);
      droppedHistories.files = [];
    };
    droppedHistories.arrived();
    document.addEventListener("paste", (event) => void this.#onPaste(event), { signal: this.signal });
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    droppedHistories.arrived = () => {};
    lastChoice = this.model;
  }

  /** When another file or text is opened, sets the controls to the model and the options with which it is checked. */
  protected override willUpdate(changed: PropertyValues) {
    const { source } = this;
    if (!changed.has("source") || source?.kind !== "text") return;
    this.options = source.options;
    // `source.code` is the JavaScript of the user's own model; null with a built-in model. `any` means that the calls
    // decide the model.
    this.model = source.code === null ? (source.options.model ?? "any") : "own";
  }

  override render() {
    const { drawing } = this;
    const { draft } = editor;
    const rows = drawing ? Math.min(14, Math.max(4, draft.text.split("\n").length + 1)) : 5;
    // The labels of a drawing decide its model. A choice that was made for a file must not seem to count.
    const hasOptions = this.model !== "any" || Object.values(this.options).some(Boolean);
    return html`<section>
        <div class="choices">${drawFileButton(FILE_BUTTON, this.#onFilesChosen)}
          <button title="Begin with bars that you can drag" ?hidden=${drawing} @click=${this.#beginDrawing}>Draw a history</button>
          ${this.#drawSamples()}</div>
        <h2>${drawing ? "The history as text" : "Or paste one"}</h2>
        <textarea class="mono" rows=${rows} wrap="off" aria-label="History as text" placeholder=${PLACEHOLDER} spellcheck="false"
          autocapitalize="off" aria-invalid=${drawing && editor.error !== ""} .value=${live(draft.text)} @input=${this.#onInput}></textarea>
        <sb-draft-status folded .draft=${draft} file="history.txt"
          @restore=${(event: CustomEvent<string>) => editor.replace(event.detail)}></sb-draft-status>
        <button title="Check the pasted history" ?hidden=${drawing && editor.hasBars} @click=${this.#openPasted}>Check it</button>
        ${drawing && hasOptions ? html`<p class="warn" role="note">The model and the options that you chose do not apply to bars.</p>` : nothing}
        ${drawing ? drawNotation() : nothing}
      </section>
      ${drawing ? nothing : this.#drawModel()}`;
  }

  #drawSamples() {
    const preset = this.drawing ? PRESETS.find(({ text }) => text === editor.draft.text) : undefined;
    const open = preset ?? EVENT_SAMPLES.find(({ name }) => this.source?.kind === "text" && name === this.source.name);
    const drawOption = ({ name }: { name: string }) =>
      html`<option .selected=${live(name === open?.name)}>${name}</option>`;
    return html`<select aria-label="Sample" title="Opens and checks a sample" @change=${this.#onSampleChosen}>
      <option disabled .selected=${live(!open)}>Try a sample…</option>
      <optgroup label="Bars">${PRESETS.map(drawOption)}</optgroup>
      <optgroup label="Jepsen's events">${EVENT_SAMPLES.map(drawOption)}</optgroup></select>`;
  }

  #drawModel() {
    const { source, record } = this;
    return html`<section>
        <label class="row">Model <select aria-label="Model" title="The kind of object that the history belongs to"
          ?disabled=${record !== null || source?.kind === "run"} @change=${this.#onModelChosen}>${MODELS.map(
            ({ id, name }) =>
              html`<option value=${id} .selected=${id === (record?.model ?? this.model)}>${name}</option>`,
          )}</select></label>
        ${this.model === "own" ? this.#drawOwnModel() : nothing}
        ${optionsOf(this.options, this.#changeOptions, this.#onFilesChosen)}
      </section>`;
  }

  #drawOwnModel() {
    return html`<textarea class="mono" aria-label="Your model in JavaScript" title="It runs in this tab, deterministic and sandboxed"
      rows="14" wrap="off" spellcheck="false" .value=${live(this.#ownModel.text)}
      @input=${(event: Event) => this.#ownModel.edit(textOf(event))}></textarea>
      <sb-draft-status .draft=${this.#ownModel} file="model.js"
        @restore=${(event: CustomEvent<string>) => this.#replaceModel(event.detail)}></sb-draft-status>
      ${this.note ? html`<p class="warn" role="alert">${this.note}</p>` : nothing}
      <div class="row">
        <button title="Check the open history against this model" ?disabled=${this.source?.kind !== "text"}
          @click=${() => this.#changeOptions({})}>Check with this model</button>
        ${drawFileButton(MODEL_BUTTON, (event) => this.#openModel(event))}
      </div>`;
  }

  #replaceModel(code: string) {
    this.#ownModel.replace(code);
    this.note = "";
    this.requestUpdate();
  }

  /** Puts the chosen file into the editor of the own model. It does not run before the user asks for that. */
  async #openModel(event: Event) {
    const file = fileOf(event);
    if (!file) return;
    try {
      const text = await readText(file, LIMITS.model);
      this.#ownModel.supplied.add(text);
      this.#replaceModel(text);
    } catch (error) {
      this.note = errorText(error);
    }
  }

  /** Joins `parts` into one history file, and checks it with the chosen model and options. */
  #open(name: string, parts: readonly BlobPart[]): Promise<void> {
    const { model } = this;
    const options = { ...this.options, model: model === "any" || model === "own" ? undefined : model };
    const source: Source = {
      kind: "text",
      name,
      file: new Blob([...parts]),
      options,
      code: model === "own" ? this.#ownModel.text : null,
    };
    const checked = usersHistories.open(source);
    this.dispatchEvent(new Event("opened"));
    return checked;
  }

  /** Opens a history without the options that settled a doubt about the last one, since they may not fit it. */
  #openAnother(name: string, parts: readonly BlobPart[]) {
    if (this.source) this.options = { ...this.options, time: undefined, ignore: undefined, values: undefined };
    return this.#open(name, parts);
  }

  #refuse(problem: string) {
    usersHistories.close(problem);
    this.dispatchEvent(new Event("opened"));
  }

  /**
   * Opens a sample history. The model and the options are reset first, since those of an earlier file may not fit it.
   */
  #onSampleChosen(event: Event) {
    this.model = "any";
    this.options = {};
    const preset = PRESETS.find(({ name }) => name === textOf(event));
    const sample = EVENT_SAMPLES.find(({ name }) => name === textOf(event));
    if (preset) void this.#openDrawing(preset.text);
    if (sample) void this.#open(sample.name, [sample.text]);
  }

  async #openDrawing(text: string) {
    await editor.replace(text);
    this.dispatchEvent(new Event("opened"));
  }

  async #beginDrawing() {
    await editor.begin();
    this.dispatchEvent(new Event("opened"));
    // The button that had the focus is hidden now.
    this.renderRoot.querySelector("select")?.focus();
  }

  /** Opens bars that are pasted outside any field. Rows that are pasted into an unchanged sample replace it. */
  async #onPaste(event: ClipboardEvent) {
    const text = event.clipboardData?.getData("text") ?? "";
    const [target] = event.composedPath();
    const field = this.renderRoot.querySelector("textarea");
    const isSample = PRESETS.some((preset) => preset.text === editor.draft.text);
    if (target === field && isSample && text.trim().includes("\n")) field?.select();
    if (target instanceof Element && target.matches(":read-write")) return;

    const isOurs = isForLaboratory(event);
    const drawn = await readDrawnFile(new Blob([text]));
    if (drawn) await this.#openDrawing(drawn);
    // The editor says why it cannot read the text.
    else if (this.drawing && text.trim() !== "" && isOurs) await this.#openDrawing(text);
  }

  async #onInput(event: InputEvent) {
    const wasDrawing = this.drawing;
    await editor.type(textOf(event), event.inputType);
    if (editor.isShown && !wasDrawing) this.dispatchEvent(new Event("opened"));
  }

  readonly #changeOptions = (change: HistoryOptions) => {
    this.options = { ...this.options, ...change };
    if (this.source?.kind === "text") void this.#open(this.source.name, [this.source.file]);
  };

  #onModelChosen(event: Event) {
    this.model = textOf(event) as Choice;
    this.#changeOptions({});
  }

  async #openPasted() {
    await editor.read();
    const { text } = editor.draft;
    if (text.trim() === "")
      this.#refuse("Paste a history first: bars, Jepsen's EDN, or a line of JSON for each operation.");
    else if (editor.hasBars) await this.#beginDrawing();
    else void this.#openAnother("pasted text", [text]);
  }

  readonly #onFilesChosen = (event: Event) => this.#openFiles(chosenFiles(event));

  /**
   * Opens one history file, or joins the `operations.json` files of one etcd report. Shows an error for anything else.
   */
  async #openFiles(given: readonly File[]) {
    const [first, second] = given;
    if (!first) return;
    const drawn = second ? null : await readDrawnFile(first);
    if (drawn) {
      editor.draft.supplied.add(drawn);
      return this.#openDrawing(drawn);
    }

    const files = given.filter(({ name }) => given.length === 1 || /^operations.*\.json$/.test(name));
    files.sort((one, other) => (one.webkitRelativePath < other.webkitRelativePath ? -1 : 1));
    // A report has a folder for each client, so a file's report is the folder two levels up.
    const reports = new Set(files.map((file) => file.webkitRelativePath.split("/").slice(0, -2).join("/")));
    const name = files.length > 1 ? `${count(files.length, "file")} of etcd` : (files[0]?.name ?? "");
    const size = files.reduce((sum, file) => sum + file.size, 0);
    try {
      if (reports.size !== 1)
        throw new Error("Open one history at a time: one file, or the files operations.json of one report of etcd.");
      // The engine reads and decodes the bytes itself, in its worker.
      checkSize({ name, size }, LIMITS.history);
      const checked = this.#openAnother(name, files);
      const { source } = usersHistories;
      await checked;
      if (usersHistories.problem && usersHistories.source === source && !second) await this.#openInOtherEncoding(first);
    } catch (error) {
      this.#refuse(errorText(error));
    }
  }

  /** If the engine has refused a file because it is not UTF-8, asks for its encoding and opens it again. */
  async #openInOtherEncoding(file: File) {
    const converted = await convertedToUtf8(file, LIMITS.history);
    if (converted) await this.#openFiles([converted]);
  }
}
