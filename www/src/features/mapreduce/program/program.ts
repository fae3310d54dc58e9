// The picture Program: the editor, beside the preview and the output. In a narrow box these share the room below
// the editor.

import type { ScriptProblem } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { customElement, query, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import type { Problem } from "../../../model/job.js";
import { isNarrow, send } from "../../../ui/dom/dom.js";
import { consume, indexAfterKey } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { chosenFiles, dropZone } from "../../../ui/files/drops.js";
import { isJavaScript, isPythonFile } from "../../../ui/files/listing.js";
import { inputLoaderOf } from "../input/input-loader.js";
import "../../../ui/drafts/status.js";
import { drawFileButton } from "../../../ui/files/button.js";
import { Panel } from "../../../ui/panel.js";
import { hues } from "../../../ui/style/controls.js";
import { tabs } from "../../../ui/style/tabs.js";
import { drawRecords } from "../column/cluster-options.js";
import "../column/problem-panel.js";
import "../input/input.js";
import { Answer } from "../records/answer.js";
import "../records/output.js";
import { runDraft } from "../run.js";
import { JobStateController } from "../state.js";
import { programFilesOf } from "./commands.js";
import type { JobEditor } from "./editor.js";
import "./editor.js";
import { OWN_PROGRAM } from "../job-draft.js";
import { openProgramFile, saveProgram } from "./file.js";
import { describeVersion, versionIn } from "./own.js";
import { drawPreview, previewStyle } from "./preview.js";
import { Previewer } from "./previewer.js";
import { drawCommands, drawReference, referenceStyle } from "./reference.js";
import { type Layout, layoutAround, layoutFor, programStyle } from "./style.js";

const TABS = { preview: "Preview", input: "Input", output: "Output", reference: "Reference", commands: "Shell" };
type Tab = keyof typeof TABS;
const ABOUT: Record<Tab, string> = {
  preview: "What map and reduce do with the first records",
  input: "What the job reads",
  output: "What the last job wrote",
  reference: "The functions of a program",
  commands: "The commands that run this job outside the page",
};

/** Beside the editor the preview has a pane of its own, and the input is in the column. */
const WIDE_TABS: readonly Tab[] = ["output", "reference", "commands"];

const OPEN_PROGRAM = {
  label: "Open…",
  title: "Open a program in JavaScript, or scripts in Python",
  name: "Program file",
  accept: ".js,.mjs,.py,text/javascript",
  chooses: "files",
} as const;

@customElement("sb-job-program")
export class JobProgram extends Panel {
  static override styles = [hues, tabs, programStyle, previewStyle, referenceStyle];

  @state() private layout: Layout = isNarrow() ? "stacked" : "columns";
  @state() private chosenTab: Tab | null = null;
  @query("sb-job-editor") private editor!: JobEditor | null;

  readonly #job = new JobStateController(this);
  readonly #previewer = new Previewer(this, () => this.#job.state);
  /** The failure of the job in view, with its cause. The frame's own failure may lack the line. */
  readonly #failure = new Answer<Problem>(this);
  /**
   * The program in the editor. Each choice gets a new editor, since Undo would write the previous choice over the
   * user's own program.
   */
  #edited = { program: "" };

  constructor() {
    super();
    new Resized(this, (width) => {
      this.layout = layoutFor(width);
    });
    this.addEventListener("keydown", (event) => {
      if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) consume(event, this.#run);
    });
    // The editor would paste a dropped file into the middle of the program.
    const zone = dropZone((...drop) => inputLoaderOf(this.connection).drop(...drop));
    const take = (event: DragEvent) => {
      const files = [...(event.dataTransfer?.files ?? [])];
      const isOnEditor = event.composedPath().some((one) => one === this.editor);
      if (isOnEditor && files.some(({ name }) => !/\.m?js$/i.test(name))) zone(event);
    };
    this.addEventListener("drop", take, { capture: true });
  }

  override connectedCallback() {
    super.connectedCallback();
    const root = this.getRootNode() as ShadowRoot;
    const sheet = layoutAround.styleSheet;
    if (sheet && !root.adoptedStyleSheets.includes(sheet))
      root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  }

  /** The user has come to mend an error, so the caret goes there. */
  protected override firstUpdated() {
    if (this.#problem) void this.editor?.updateComplete.then(() => this.editor?.focus());
  }

  protected override willUpdate() {
    const { program } = this.#job.state.draft;
    if (program !== this.#edited.program) this.#edited = { program };
    if (this.#job.state.submission.kind === "preparing") this.chosenTab = "output";

    const askFailure = async () => (await this.connection.jobs.problems())?.failure ?? null;
    if (this.view.frame.job?.failure) this.#failure.update(null, null, askFailure);
  }

  get #isStacked(): boolean {
    return this.layout === "stacked";
  }

  get #tabs(): readonly Tab[] {
    return this.#isStacked ? (Object.keys(TABS) as Tab[]) : WIDE_TABS;
  }

  get #tab(): Tab {
    const usual = this.#isStacked ? "preview" : this.view.frame.job ? "output" : "reference";
    return this.#tabs.find((tab) => tab === this.chosenTab) ?? usual;
  }

  get #previewed(): Problem | null {
    const { result, isCurrent } = this.#previewer;
    return isCurrent && typeof result === "object" ? (result?.problem ?? null) : null;
  }

  /** The error to mark in the editor: that of the last Run, of the job with this code, or of the preview. */
  get #problem(): ScriptProblem | null {
    const { submission, source } = this.#job.state;
    const { job } = this.view.frame;
    if ("problem" in submission) return submission.problem;
    return job?.failure && job.code === source ? (this.#failure.value ?? job.failure) : this.#previewed;
  }

  readonly #run = () => void runDraft(this.connection, { toEnd: true });

  /** In a narrow box, typing brings back the preview, and with it the editor's full height. */
  readonly #edit = ({ detail: code }: CustomEvent<string>) => {
    const { state } = this.#job;
    if (code === state.source) return;
    if (this.#isStacked && this.#tab !== "reference") this.chosenTab = "preview";
    state.editProgram(code);
    this.#edited.program = state.draft.program;
  };

  override render() {
    return html`<div class="panes ${this.layout}" data-tab=${this.#tab}>
      ${this.#drawEditor()}
      ${
        this.#isStacked
          ? nothing
          : html`<div class="pane preview"><div class="top small"><h2 title=${ABOUT.preview}>Preview</h2>${drawRecords(this.#job.state)}</div>
            ${this.#drawPreview()}</div>`
      }
      ${this.#drawTabs()}
    </div>`;
  }

  #drawEditor() {
    const { connection, view } = this;
    const { state } = this.#job;
    const { source, draft, program } = state;
    const restore = ({ detail }: CustomEvent<string>) => state.replaceProgram(versionIn(detail));
    const open = (event: Event) => {
      const files = chosenFiles(event);
      const hasData = files.length > 1 && !files.every(isJavaScript);
      if (hasData || files.some(isPythonFile)) inputLoaderOf(connection).choose(files);
      else if (files.length > 1)
        connection.showNotice("A program in JavaScript is one file. Choose only that one.", "error");
      else if (files[0]) openProgramFile(connection, files[0]).catch(connection.showError);
    };
    return html`<div class="pane code">
      <div class="top small">
        <h2 class="mono">${programFilesOf(draft, program).join(", ")}</h2>
        ${drawFileButton(OPEN_PROGRAM, open)}
        <button title="Save the program as a file" ?disabled=${source === null} @click=${() => saveProgram(connection)}>Save</button>
        <button class="primary" title="Run the job and go straight to its output (Ctrl Enter)" @click=${this.#run}>Run program</button>
        <button class="close" aria-label="Close the editor" title="Back to the data flow" @click=${() => send(this, "sb-picture", "flow")}>✕</button>
      </div>
      ${
        source === null
          ? html`<p class="soft hint">This program is built in, and has no code to edit.
            <button class="link" @click=${() => state.chooseProgram(OWN_PROGRAM)}>Write my own</button></p>`
          : keyed(
              this.#edited,
              html`<sb-job-editor label="Program" .code=${source} .language=${program.language} .problem=${this.#problem} @run=${this.#run}
            @edit=${this.#edit}></sb-job-editor>`,
            )
      }
      <div class="below">
        <sb-job-problem editing .connection=${connection} .view=${view} .previewed=${this.#previewed}
          @switched=${() => this.editor?.focus()}></sb-job-problem>
        <sb-draft-status .draft=${state.own.draft} .describe=${describeVersion} @restore=${restore}></sb-draft-status>
      </div>
    </div>`;
  }

  #drawPreview() {
    const { isCurrent } = this.#previewer;
    return html`<div class="panel" role="group" aria-label="Preview" tabindex="0" aria-busy=${!isCurrent}>${this.#drawTab("preview")}</div>`;
  }

  #drawTabs() {
    const offered = this.#tabs;
    const shown = this.#tab;
    const choose = (tab: Tab) => {
      this.chosenTab = tab;
    };
    const onKey = (event: KeyboardEvent) => {
      const to =
        offered[
          indexAfterKey(event.key, offered.indexOf(shown), offered.length, { ArrowRight: 1, ArrowLeft: -1 }) ?? -1
        ];
      if (!to) return;
      consume(event, () => choose(to));
      this.renderRoot.querySelector<HTMLElement>(`#tab-${to}`)?.focus();
    };
    return html`<div class="pane results">
      <div class="tabs" role="tablist" aria-label="Beside the program" @keydown=${onKey}>${offered.map(
        (tab) =>
          html`<button role="tab" id="tab-${tab}" title=${ABOUT[tab]} aria-controls="panel" aria-selected=${tab === shown} tabindex=${tab === shown ? 0 : -1}
            @click=${() => choose(tab)}>${TABS[tab]}</button>`,
      )}</div>
      <div class="panel" id="panel" role="tabpanel" aria-labelledby="tab-${shown}" tabindex="0">${this.#drawTab(shown)}</div>
    </div>`;
  }

  #drawTab(tab: Tab) {
    const { connection, view } = this;
    const { state } = this.#job;
    switch (tab) {
      case "preview":
        return drawPreview(this.#previewer, state.reduceTasks > 0);
      case "input":
        return html`<div class="input"><sb-job-input .connection=${connection}></sb-job-input>${drawRecords(state)}</div>`;
      case "output":
        return html`<div class="output">
          <sb-job-output .connection=${connection} .view=${view}></sb-job-output></div>`;
      case "reference":
        return drawReference(state.isPython);
      case "commands":
        return drawCommands(state, () => saveProgram(connection));
    }
  }
}
