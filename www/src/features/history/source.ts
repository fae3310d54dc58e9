// Where a history comes from: this run, a sample, a file, or what is pasted.

import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { HistoryModel, HistoryOptions, TestRecord } from "splitbrain/extras";
import { fileOf, textOf } from "../../ui/dom/dom.js";
import { drawFileButton } from "../../ui/files/button.js";
import type { Source } from "./histories.js";
import "../../ui/drafts/status.js";
import { count, cut, errorText } from "@splitbrain/shared/format.js";
import { COUNTER, HEALTHY, STALE } from "../../model/history-samples.js";
import { draftAt } from "../../ui/drafts/store.js";
import { chosenFiles, DROP_EVENTS, droppedHistories, dropZone } from "../../ui/files/drops.js";
import { LIMITS } from "../../ui/files/limits.js";
import { checkSize, readText } from "../../ui/files/read.js";
import { Styled } from "../../ui/panel.js";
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

/** The chosen model outlives the panel, so that an own model is still in view after a visit to another panel. */
let lastChoice: Choice = "any";

/** Sends `run` if this run is chosen, and `text` with any other source. */
@customElement("sb-history-source")
export class HistorySource extends Styled {
  static override styles = [
    optionsStyle,
    css`
      .drop,
      .drop > :last-child,
      summary {
        margin: 8px 0 0;
      }
      textarea {
        width: 100%;
        min-height: 110px;
        margin: 6px 0;
      }
      sb-draft-status[shown] {
        margin-bottom: 8px;
      }
    `,
  ];

  @property({ attribute: false }) source: Source | null = null;
  @property({ attribute: false }) record: TestRecord | null = null;
  @property({ attribute: false }) hasOperations = false;
  @state() private model = lastChoice;
  @state() private options: HistoryOptions = {};
  /** Why the file of the own model was not opened, or what the decoder has assumed about it. */
  @state() private note = "";
  @state() private error = "";
  @query("#pasted") private pasted!: HTMLTextAreaElement | null;
  readonly #ownModel = Object.assign(draftAt("splitbrain.history-model"), { original: COUNTER });

  /** Makes the whole History panel accept dropped files, and opens the histories that are dropped elsewhere on the page. */
  override connectedCallback() {
    super.connectedCallback();
    const panel = (this.getRootNode() as ShadowRoot).host as HTMLElement;
    const box = () => this.renderRoot.querySelector(".drop");
    const zone = dropZone((files) => this.#openFiles(files), box);
    for (const name of DROP_EVENTS) panel.addEventListener(name, zone, { signal: this.signal });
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
    // `source.code` is the JavaScript of the user's own model; null with a built-in model. `any` means that the calls decide the model.
    this.model = source.code === null ? (source.options.model ?? "any") : "own";
  }

  /** Draws the ways to choose a history (this run, a sample, a file or pasted text), with the model and the options for checking it. */
  override render() {
    const { source, record } = this;
    const name = source?.kind === "text" ? source.name : null;
    const sample = (text: string, label: string, title: string) =>
      html`<button aria-pressed=${name === label} title=${title} @click=${() => this.#openSample(label, text)}>${label}</button>`;
    return html`<section>
      <h2>Is this history linearizable?</h2>
      <div class="row" role="group" aria-label="History">
        <button aria-pressed=${source?.kind === "run"} ?disabled=${!this.hasOperations} title=${
          this.hasOperations
            ? "The operations of this run's clients up to this moment"
            : "No client of this run has sent an operation yet"
        } @click=${() => {
          this.error = "";
          this.dispatchEvent(new CustomEvent("run"));
        }}>This run</button>
        ${sample(HEALTHY, "A healthy register", "A small history that is linearizable")}
        ${sample(STALE, "A stale read", "A small history that is not")}
      </div>
      <div class="drop">
        <div class="row">
          ${drawFileButton({ label: "Open a file", title: "The file is read in this tab and sent nowhere", name: "File of a history", chooses: "files" }, this.#onFilesChosen)}
          <label class="row">model <select aria-label="Model" title="The kind of object that the history belongs to"
            ?disabled=${record !== null} @change=${this.#onModelChosen}>${MODELS.map(
              ({ id, name }) =>
                html`<option value=${id} .selected=${id === (record?.model ?? this.model)}>${name}</option>`,
            )}</select></label>
          <span class="soft">${name !== null && name !== "A healthy register" && name !== "A stale read" ? cut(name, 40) : "or drop one here"}</span>
        </div>
        ${this.model === "own" ? this.#editor() : nothing}
        ${optionsOf(this.options, this.#changeOptions, this.#onFilesChosen)}
        <details><summary>Paste one</summary>
          <textarea class="mono" id="pasted" aria-label="History as text" placeholder='{:process 0, :type :invoke, :f :write, :value 1}' spellcheck="false"></textarea>
          <button title="Check the pasted history" @click=${this.#openPasted}>Check it</button></details>
        <p class="fine">Jepsen's events (EDN, JSON, CSV or its log), a line of JSON for each operation, etcd's <span class="mono">operations.json</span>,
          or the page <span class="mono">porcupine-*.html</span> that a failed test of MIT 6.5840 writes.
          Up to 512 MiB and 1,000,000 operations. Nothing leaves this tab.</p>
      </div>
      ${this.error === "" ? nothing : html`<p class="hold" role="alert">${this.error}</p>`}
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

  /** Joins `parts` into one history file, and sends it to the parent with the chosen model and options, as the event `text`. */
  #open(name: string, parts: readonly BlobPart[]) {
    this.error = "";
    const { model } = this;
    const options = { ...this.options, model: model === "any" || model === "own" ? undefined : model };
    const source: Source = {
      kind: "text",
      name,
      file: new Blob([...parts]),
      options,
      code: model === "own" ? this.#ownModel.text : null,
    };
    this.dispatchEvent(new CustomEvent("text", { detail: source }));
  }

  /** Opens a sample history. The model and the options are reset first, since those of an earlier file may not fit it. */
  #openSample(name: string, text: string) {
    [this.model, this.options] = ["any", {}];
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
    const text = this.pasted?.value ?? "";
    if (text.trim() === "") this.error = "Paste a history first: Jepsen's EDN, or a line of JSON for each operation.";
    else this.#open("pasted text", [text]);
  }

  readonly #onFilesChosen = (event: Event) => this.#openFiles(chosenFiles(event));

  /** Opens one history file, or joins the `operations.json` files of one etcd report. Shows an error for anything else. */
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
      this.error = errorText(error);
    }
  }
}
