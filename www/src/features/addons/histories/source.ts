// Where a history comes from: a file, a sample or pasted text; and the model and options by which it is checked.

import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { HistoryModel, HistoryOptions, TestRecord } from "splitbrain/extras";
import { fileOf, textOf } from "../../../ui/dom/dom.js";
import { drawFileButton } from "../../../ui/files/button.js";
import { type Source, usersHistories } from "./histories.js";
import "../../../ui/drafts/status.js";
import { count, errorText } from "@splitbrain/shared/format.js";
import { COUNTER, HEALTHY, STALE } from "../../../model/history-samples.js";
import { draftAt } from "../../../ui/drafts/store.js";
import { chosenFiles, droppedHistories } from "../../../ui/files/drops.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { checkSize, readText } from "../../../ui/files/read.js";
import { Styled } from "../../../ui/panel.js";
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

const SAMPLES = [
  { name: "A healthy register", about: "One order explains all of its answers", text: HEALTHY },
  { name: "A stale read", about: "A read returns a value that was overwritten", text: STALE },
] as const;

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
        gap: 6px;
      }
      .choices + h2 {
        margin-top: 16px;
      }
      .sample {
        display: grid;
        justify-content: start;
        gap: 0;
        padding: 6px 12px;
        text-align: left;
        white-space: normal;
      }
      textarea {
        width: 100%;
        display: block;
        resize: vertical;
        margin: 6px 0;
      }
      sb-draft-status[shown] {
        margin-bottom: 8px;
      }
    `,
  ];

  @property({ attribute: false }) source: Source | null = null;
  @property({ attribute: false }) record: TestRecord | null = null;
  @state() private model = lastChoice;
  @state() private options: HistoryOptions = {};
  /** Why the file of the own model was not opened, or what the decoder has assumed about it. */
  @state() private note = "";
  readonly #pasted = draftAt("splitbrain.history-text");
  readonly #ownModel = Object.assign(draftAt("splitbrain.history-model"), { original: COUNTER });

  /** Opens the histories that are dropped on the page. */
  override connectedCallback() {
    super.connectedCallback();
    droppedHistories.arrived = () => {
      this.#openFiles(droppedHistories.files);
      droppedHistories.files = [];
    };
    droppedHistories.arrived();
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
    const { source, record } = this;
    const openName = source?.kind === "text" ? source.name : null;
    const restore = (event: CustomEvent<string>) => {
      this.#pasted.replace(event.detail);
      this.requestUpdate();
    };
    return html`<section>
        <div class="choices">${drawFileButton(FILE_BUTTON, this.#onFilesChosen)}</div>
        <h2>Or try a sample</h2>
        <div class="choices">${SAMPLES.map(
          ({ name, about, text }) =>
            html`<button class="sample" aria-pressed=${name === openName} title="Checks this sample"
              @click=${() => this.#openSample(name, text)}><b>${name}</b> <span class="fine">${about}</span></button>`,
        )}</div>
        <h2>Or paste one</h2>
        <textarea class="mono" rows="4" wrap="off" aria-label="History as text" placeholder="{:process 0, :type :invoke, :f :read}" spellcheck="false"
          .value=${live(this.#pasted.text)} @input=${(event: Event) => this.#pasted.edit(textOf(event))}></textarea>
        <sb-draft-status .draft=${this.#pasted} file="history.txt" @restore=${restore}></sb-draft-status>
        <button title="Check the pasted history" @click=${this.#openPasted}>Check it</button>
      </section>
      <section>
        <label class="row">Model <select aria-label="Model" title="The kind of object that the history belongs to"
          ?disabled=${record !== null || source?.kind === "run"} @change=${this.#onModelChosen}>${MODELS.map(
            ({ id, name }) =>
              html`<option value=${id} .selected=${id === (record?.model ?? this.model)}>${name}</option>`,
          )}</select></label>
        ${this.model === "own" ? this.#editor() : nothing}
        ${optionsOf(this.options, this.#changeOptions, this.#onFilesChosen)}
      </section>`;
  }

  #editor() {
    return html`<textarea class="mono" aria-label="Your model in JavaScript" title="It runs in this tab, deterministic and sandboxed"
      rows="14" wrap="off" spellcheck="false" .value=${live(this.#ownModel.text)}
      @input=${(event: Event) => this.#ownModel.edit(textOf(event))}></textarea>
      <sb-draft-status .draft=${this.#ownModel} file="model.js"
        @restore=${(event: CustomEvent<string>) => this.#replaceModel(event.detail)}></sb-draft-status>
      ${this.note ? html`<p class="hold" role="alert">${this.note}</p>` : nothing}
      <div class="row">
        <button title="Check the open history against this model" ?disabled=${this.source?.kind !== "text"}
          @click=${() => this.#changeOptions({})}>Check with this model</button>
        ${drawFileButton(MODEL_BUTTON, (event) => this.#openModel(event))}
      </div>`;
  }

  #replaceModel(code: string, note = "") {
    this.#ownModel.replace(code);
    this.note = note;
    this.requestUpdate();
  }

  /** Puts the chosen file into the editor of the own model. It does not run before the user asks for that. */
  async #openModel(event: Event) {
    const file = fileOf(event);
    if (!file) return;
    try {
      const { text, note } = await readText(file, LIMITS.model);
      this.#ownModel.supplied.add(text);
      this.#replaceModel(text, note);
    } catch (error) {
      this.note = errorText(error);
    }
  }

  /** Joins `parts` into one history file, and checks it with the chosen model and options. */
  #open(name: string, parts: readonly BlobPart[]) {
    const { model } = this;
    const options = { ...this.options, model: model === "any" || model === "own" ? undefined : model };
    const source: Source = {
      kind: "text",
      name,
      file: new Blob([...parts]),
      options,
      code: model === "own" ? this.#ownModel.text : null,
    };
    void usersHistories.open(source);
    this.dispatchEvent(new Event("opened"));
  }

  #refuse(problem: string) {
    usersHistories.refuse(problem);
    this.dispatchEvent(new Event("opened"));
  }

  /**
   * Opens a sample history. The model and the options are reset first, since those of an earlier file may not fit it.
   */
  #openSample(name: string, text: string) {
    this.model = "any";
    this.options = {};
    this.#open(name, [text]);
  }

  readonly #changeOptions = (change: HistoryOptions) => {
    this.options = { ...this.options, ...change };
    if (this.source?.kind === "text") this.#open(this.source.name, [this.source.file]);
  };

  #onModelChosen(event: Event) {
    this.model = textOf(event) as Choice;
    this.#changeOptions({});
  }

  #openPasted() {
    const { text } = this.#pasted;
    if (text.trim() === "") this.#refuse("Paste a history first: Jepsen's EDN, or a line of JSON for each operation.");
    else this.#open("pasted text", [text]);
  }

  readonly #onFilesChosen = (event: Event) => this.#openFiles(chosenFiles(event));

  /**
   * Opens one history file, or joins the `operations.json` files of one etcd report. Shows an error for anything else.
   */
  #openFiles(given: readonly File[]) {
    if (given.length === 0) return;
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
      this.#open(name, files);
    } catch (error) {
      this.#refuse(errorText(error));
    }
  }
}
