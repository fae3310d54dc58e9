// The form for a new job: the application or a program, the text, and the options.
// The fields' values are in `fields.ts`, and outlive the form.

import { css, html, LitElement, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import type { Job, JobInput, ScriptProblem } from "splitbrain";
import { type Connection, Handled } from "../../engine/connection.js";
import type { Code } from "../../ui/code-editor/code.js";
import { hasEditor, loadEditor } from "../../ui/code-editor/load.js";
import { isChecked, textOf } from "../../ui/dom/dom.js";
import "../../ui/drafts/status.js";
import { errorText } from "@splitbrain/shared/format.js";
import { type Application, type AppName, application, GROUPS, isOver } from "../../model/jobs.js";
import { controls } from "../../ui/style/controls.js";
import { appOf, EXAMPLES, fieldsOf, type Input, type JobFields } from "./fields.js";
import { inputsOf, ownText, TEXTS } from "./text.js";

/** The number of lines on which a program is tried. */
const SAMPLE_LINES = 50;
const EMPTY_INPUT: Input = { name: "an empty text", text: "" };

const formLook = css`
  .job {
    grid-template-columns: minmax(0, 1fr) 88px;
  }
  .job > :first-child {
    grid-column: 1 / 3;
  }
  form > p {
    margin: 0;
  }
  .coming {
    min-height: 150px;
  }
  .options {
    gap: 6px 18px;
  }
  .options label {
    min-height: max(32px, var(--touch));
  }
  code {
    font: 12px var(--mono);
  }
  textarea {
    width: 100%;
    min-height: 90px;
    resize: vertical;
  }
  .drop > sb-draft-status[shown] {
    margin: 2px 0 8px;
  }
  .drop > p {
    margin: 8px 0 0;
  }
  textarea.mono {
    min-height: 200px;
  }
  @container (max-width: 760px) {
    .shown {
      display: inline;
    }
  }
`;

@customElement("sb-job-form")
export class JobForm extends LitElement {
  static override styles = [controls, formLook];

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) job: Job | null = null;
  /** Whether a submitted job still waits for the coordinator to give it a number. No other job can be submitted meanwhile. */
  @property({ type: Boolean }) claiming = false;
  @state() private preparing = false;
  @state() private error = "";
  /** The program that last failed its check, and its error. `job` is the whole job if only the trial on a sample failed, else null. */
  @state() private failedCheck: {
    readonly code: string;
    readonly problem: ScriptProblem;
    readonly job: JobInput | null;
  } | null = null;
  @state() private editorState: "none" | "loading" | "loaded" | "failed" = hasEditor() ? "loaded" : "none";
  @query("sb-code") private code!: Code | null;

  get #fields(): JobFields {
    return fieldsOf(this.connection);
  }

  /** Puts `code` into the form as the user's program, loads the editor if needed, and focuses it with the caret at the program's error. */
  async edit(code: string): Promise<void> {
    this.#fields.app = "script";
    this.#replaceProgram(code);
    await this.#fetchEditor();
    await this.updateComplete;
    await this.code?.updateComplete;
    (this.code ?? this.renderRoot.querySelector<HTMLElement>("textarea"))?.focus();
  }

  /** Submits a job, remembers it for “Submit again”, starts playback, and sends the event `submitted`. */
  async submit(job: JobInput): Promise<void> {
    await this.connection.submit(job);
    this.#fields.last = job;
    this.connection.play();
    this.dispatchEvent(new Event("submitted"));
  }

  /** Counts the words of Moby Dick. The form keeps the application and the text that the user has chosen. */
  countWords(): Promise<void> {
    return this.#run({ ...this.#fields, app: "word-count", text: "chapters" });
  }

  protected override willUpdate() {
    if (this.#fields.app === "script") void this.#fetchEditor();
  }

  /** The error of the program in the editor, from the last check or from a failed job with the same code; null if none is known. */
  get #problem(): ScriptProblem | null {
    if (this.failedCheck?.code === this.#fields.program.text) return this.failedCheck.problem;
    const { job } = this;
    return job?.failure && job.code === this.#fields.program.text ? job.failure : null;
  }

  /** Draws the form with the fields that the chosen application and text need. “Run” is disabled while a job is under way. */
  override render() {
    const { job } = this;
    const running = this.claiming || !isOver(job);
    const option = (app: Application) =>
      html`<option value=${app.name} ?selected=${this.#fields.app === app.name}>${app.label}</option>`;
    const { about } = application(this.#fields.app);
    return html`<h2>${job ? "Another job" : "A job"}</h2>
      <form @submit=${this.#onSubmit}>
        <div class="fields job">
          <label>Application<select
            aria-label="Application"
            aria-describedby="about"
            title="What map and reduce do"
            @change=${(event: Event) => this.#change({ app: textOf(event) as AppName })}
          >
            ${GROUPS.map(
              ({ name, apps }) => html`<optgroup label=${name}>${apps.map(option)}</optgroup>`,
            )}</select></label>
          <label>Text<select
            aria-label="Text"
            title="The input; each file is one map task"
            @change=${(event: Event) => this.#change({ text: textOf(event) as JobFields["text"] })}
          >
            ${TEXTS.map(({ name, label }) => html`<option value=${name} ?selected=${this.#fields.text === name}>${label}</option>`)}</select></label>
          <label>Reduce tasks<input
            type="number"
            aria-label="Reduce tasks"
            title="The number of reduce tasks, each of which writes one output file: 1 to 100"
            min="1"
            max="100"
            required
            .value=${String(this.#fields.reduceTasks)}
            @change=${this.#setReduces}
          /></label>
        </div>
        <p class="fine" id="about">${about}</p>
        ${this.#fields.app === "grep" ? this.#pattern() : nothing}
        ${this.#fields.app === "script" ? this.#program() : nothing}
        ${
          this.#fields.text === "own"
            ? ownText(
                this.#fields,
                (change) => this.#change(change),
                (message) => {
                  this.error = message;
                },
              )
            : nothing
        }
        ${this.#options()}
        <p class="hold" role="alert" ?hidden=${this.error === ""}>${this.error}</p>
        <div class="row">
          <button
            class="primary"
            ?disabled=${this.preparing || running}
            title=${running ? "One job at a time: let this one finish" : "Submit the job to the coordinator"}
          >${this.preparing ? "Getting ready…" : "Run"}</button>
          <span class="soft">Then crash a worker half-way.</span>
        </div>
      </form>`;
  }

  #pattern() {
    return html`<label class="field">Pattern<input
      aria-label="Pattern"
      title="What to look for in each line"
      required
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      .value=${this.#fields.pattern}
      @input=${(event: Event) => this.#change({ pattern: textOf(event) })}
    /></label>`;
  }

  /** Draws the job's options: the kind of record, the combiner, and skipping bad records. */
  #options() {
    const checkbox = (option: "combine" | "skipBadRecords", label: string, title: string) =>
      html`<label class="row" title=${title}><input
        type="checkbox"
        aria-label=${label}
        .checked=${this.#fields[option]}
        @change=${(event: Event) => this.#change({ [option]: isChecked(event) })}
      />${label}</label>`;
    return html`<div class="row options">
      <label class="row" title="What map is called with: each file as a whole, or each of its lines">Records<select
        aria-label="Records"
        @change=${(event: Event) => this.#change({ records: textOf(event) as JobFields["records"] })}
      >
        <option value="whole" ?selected=${this.#fields.records === "whole"}>whole files</option>
        <option value="lines" ?selected=${this.#fields.records === "lines"}>lines</option></select></label>
      ${checkbox("combine", "Combiner", "Each map task combines its values for the same key before they are sent, if the application can: less traffic, the same output (§4.3)")}
      ${checkbox("skipBadRecords", "Skip bad records", "Skips a record at which the program failed more than once, instead of failing the job (§4.6)")}
    </div>`;
  }

  // ── A program of one's own ─────────────────────────────────────────────────────────────────────────────────────

  /** Draws the section for the user's own program: examples, editor, help, and any error. */
  #program() {
    const problem = this.#problem;
    return html`
      <label class="field">Begin with<select aria-label="Example" title="Replaces the program by an example. Your own is set aside" @change=${this.#takeExample}>
        <option value="" ?selected=${!EXAMPLES.some(({ code }) => code === this.#fields.program.text)}>the program below</option>
        ${EXAMPLES.map(({ name, code }, i) => html`<option value=${i} ?selected=${code === this.#fields.program.text}>${name}</option>`)}</select></label>
      ${this.#editor(problem)}
      <sb-draft-status .draft=${this.#fields.program} file="program.js"
        @restore=${(event: CustomEvent<string>) => this.#replaceProgram(event.detail)}></sb-draft-status>
      <p class="fine">Define <code>map(key, value, emit)</code> and <code>reduce(key, values)</code>;
        <code>combine</code>, <code>partition(key, n)</code> and <code>count(name)</code> if you like. Keys are strings.
        Values are strings, numbers, booleans, arrays or plain objects, and <code>reduce</code> gets them as they were emitted.
        <kbd class="shown">Ctrl Enter</kbd> (<kbd class="shown">⌘ Enter</kbd>) runs it. Tab indents: press Escape, then Tab, to leave the editor.</p>
      ${problem ? html`<p class="hold problem" role=${this.failedCheck ? "alert" : nothing}>The program failed${problem.line === null ? ": " : ` at ${positionText(problem)}`}${problem.message}</p>` : nothing}
      ${
        problem && this.failedCheck?.job
          ? html`<p class="fine">The program was tried on “${sampleInput(this.failedCheck.job).name}” alone, before the job begins.
            <button type="button" title="The program may work on the whole input" @click=${this.#runAnyway}>Run it anyway</button></p>`
          : nothing
      }`;
  }

  #editor(problem: ScriptProblem | null) {
    if (this.editorState === "loaded")
      return html`<sb-code label="Program" .code=${this.#fields.program.text} .problem=${problem}
        @edit=${(event: CustomEvent<string>) => this.#editProgram(event.detail)}
        @run=${() => this.renderRoot.querySelector("form")?.requestSubmit()}></sb-code>`;
    if (this.editorState !== "failed") return html`<p class="fine coming" role="status">Loading the editor…</p>`;
    // If the editor could not be fetched, a plain text field replaces it.
    return html`<textarea
      class="mono"
      aria-label="Program"
      spellcheck="false"
      .value=${this.#fields.program.text}
      @input=${(event: Event) => this.#editProgram(textOf(event))}
      @keydown=${(event: KeyboardEvent) => event.stopPropagation()}
    ></textarea>`;
  }

  /** Downloads the code editor at the first call, and records in `editorState` whether that worked. */
  async #fetchEditor() {
    if (this.editorState !== "none") return;
    this.editorState = "loading";
    this.editorState = (await loadEditor(this.connection)) ? "loaded" : "failed";
  }

  #takeExample(event: Event) {
    const example = EXAMPLES[Number(textOf(event) || -1)];
    if (example) this.#replaceProgram(example.code);
  }

  // ── Doing ──────────────────────────────────────────────────────────────────────────────────────────────────────

  #change(change: Partial<JobFields>) {
    Object.assign(this.#fields, change);
    this.error = "";
    this.requestUpdate();
  }

  #editProgram(code: string) {
    this.#fields.program.edit(code);
    this.#change({});
  }

  #replaceProgram(code: string) {
    this.#fields.program.replace(code);
    this.#change({});
  }

  /** Takes the number of reduce tasks from its input field, rounded and limited to between 1 and 100. */
  #setReduces(event: Event) {
    const wanted = Math.round(Number(textOf(event))) || 1;
    this.#change({ reduceTasks: Math.min(100, Math.max(1, wanted)) });
  }

  #onSubmit(event: Event) {
    event.preventDefault();
    void this.#run(this.#fields);
  }

  /** Builds a job, checks a user program, and submits the job unless one is running. */
  async #run(fields: JobFields) {
    if (this.preparing || this.claiming || !isOver(this.job)) return;
    this.error = "";
    this.failedCheck = null;
    this.preparing = true;
    try {
      const { reduceTasks, records, combine, skipBadRecords } = fields;
      const inputs = await inputsOf(fields);
      const job = { app: appOf(fields), reduceTasks, records, combine, skipBadRecords, inputs };
      if (fields.app === "script" && !(await this.#checkProgram(job))) return;
      await this.submit(job);
    } catch (error) {
      // A `Handled` error was already shown in a notice.
      if (!(error instanceof Handled)) this.error = errorText(error);
    } finally {
      this.preparing = false;
    }
  }

  /**
   * Checks the program, and tries it on one small input, so that a bug in `reduce` shows before all maps have run. Returns true if it
   * passes; otherwise stores the error in `failedCheck`.
   */
  async #checkProgram(job: JobInput): Promise<boolean> {
    const code = this.#fields.program.text;
    const loadError = await this.connection.checkScript(code);
    const problem = loadError ?? (await this.connection.tryJob({ ...job, inputs: [sampleInput(job)] }));
    if (problem) this.failedCheck = { code, problem, job: loadError ? null : job };
    return !problem;
  }

  readonly #runAnyway = async () => {
    const job = this.failedCheck?.job;
    this.failedCheck = null;
    if (job) await this.submit(job).catch(() => {});
  };
}

/** Returns a small input for trying a program: the shortest one that is not empty, cut to `SAMPLE_LINES` lines if each line is a record. */
function sampleInput({ inputs, records }: JobInput): Input {
  const [first, ...others] = inputs.filter(({ text }) => text.trim() !== "");
  const { name, text } = others.reduce(
    (best, one) => (one.text.length < best.text.length ? one : best),
    first ?? EMPTY_INPUT,
  );
  return { name, text: records === "lines" ? text.split("\n", SAMPLE_LINES).join("\n") : text };
}

/** Formats a position in source code as the prefix of an error: `line 3, column 7: `. Unknown parts are left out. */
export function positionText({ line, column }: { line: number | null; column: number | null }): string {
  if (line === null) return "";
  return column === null ? `line ${line}: ` : `line ${line}, column ${column}: `;
}
