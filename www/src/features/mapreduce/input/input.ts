// The input of the next job: a sample, or the user's own files and pasted text, with advice on it.

import { bytes, list } from "@splitbrain/shared/format.js";
import { type Advice, adviceFor } from "@splitbrain/shared/jobs/advice.js";
import { MAX_PAGE_BYTES, refusal } from "@splitbrain/shared/jobs/plan.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { exerciseOf, SAMPLES, type SampleName } from "@splitbrain/shared/jobs/samples.js";
import { sideNameOf } from "@splitbrain/shared/jobs/side-data.js";
import { mayHaveHeader, totalBytes } from "@splitbrain/shared/jobs/splits.js";
import { hasSplitter, type TableProgram, tableProgramFor } from "@splitbrain/shared/jobs/table-program.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { isChecked, send, textOf } from "../../../ui/dom/dom.js";
import "../../../ui/drafts/status.js";
import { drawFileButton } from "../../../ui/files/button.js";
import { chosenFiles, dropZone } from "../../../ui/files/drops.js";
import { Connected } from "../../../ui/panel.js";
import { isOutput } from "../job-draft.js";
import { JobStateController } from "../state.js";
import { filesChange, inputChange } from "./choice.js";
import "./file-list.js";
import { clock } from "../../../engine/clock.js";
import { skippedIn, skippingOf } from "./headers.js";
import { type InputLoader, inputLoaderOf, type ReadProgress } from "./input-loader.js";
import { describeBrought, namesInShort } from "./names.js";
import { readableFiles, splitOptionsOf } from "./splits.js";

/** What is known about the chosen input once its files are there. */
interface Findings {
  readonly advice: readonly Advice[];
  readonly tooLarge: string | null;
  readonly table: TableProgram | null;
}

const LOST = "The browser did not keep this file over the reload. Add it again.";
const NO_ROOM = "The browser has no room to keep these files, so you must add them again after a reload.";
const NO_FINDINGS: Findings = { advice: [], tooLarge: null, table: null };

@customElement("sb-job-input")
export class JobInputElement extends Connected {
  static override styles = css`
    .input,
    .drop {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 6px;
    }
    .drop {
      gap: 8px;
    }
    .input.over {
      border-radius: 8px;
      outline: 2px dashed var(--accent);
      outline-offset: 4px;
    }
    p {
      margin: 0;
      overflow-wrap: anywhere;
    }
    .fine button.link {
      display: inline-block;
      line-height: max(16px, var(--touch));
    }
    textarea {
      height: max(30px, var(--touch));
      min-height: 0;
      padding: 6px 8px;
      resize: none;
    }
    textarea.used {
      height: auto;
      min-height: 108px;
      max-height: 28dvh;
      field-sizing: content;
      resize: vertical;
    }
    .advice {
      display: grid;
      gap: 4px;
      justify-items: start;
      padding: 8px 8px;
      border: 1px solid color-mix(in oklab, var(--warn), transparent 45%);
      border-radius: 8px;
      background: color-mix(in oklab, var(--warn), var(--card) 92%);
      font-size: 12px;
      line-height: 1.4;
    }
    .advice button {
      white-space: normal;
    }
    .table > p {
      margin: 4px 0 0;
    }
    .table > p:empty,
    .header:not(.advice) > p {
      display: none;
    }
  `;

  @state() private findings = NO_FINDINGS;
  readonly #job = new JobStateController(this);
  readonly #redraw = () => this.requestUpdate();
  /** What `findings` is computed from. */
  #examined: readonly unknown[] = [];
  #transitions = 0;

  get #loader(): InputLoader {
    return inputLoaderOf(this.connection);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#loader.listeners.delete(this.#redraw);
  }

  protected override willUpdate() {
    if (this.isConnected) this.#loader.listeners.add(this.#redraw);
    this.#examine();
  }

  /** Files can be dropped anywhere in the place, so the user must be shown where they went. */
  protected override updated() {
    const { transitions } = this.#loader;
    if (transitions === this.#transitions) return;
    this.#transitions = transitions;
    // The list and the advice are drawn by then. If they are taller than the column, the advice matters more.
    clock.beforePaint(() => {
      for (const part of [this, ...[...this.renderRoot.querySelectorAll(".advice, .table")].reverse()])
        part.scrollIntoView({ block: "nearest" });
    });
  }

  #examine(): void {
    const { state } = this.#job;
    const { draft, form } = state;
    const files = form.builder.files(draft);
    const from = [draft.input, files, draft.program, draft.records];
    if (from.every((value, i) => value === this.#examined[i])) return;
    this.#examined = from;
    // The form says when the sample is there. Run reports one that cannot be downloaded.
    form.complete().catch(() => {});
    const texts = files.filter(({ notText }) => !notText);
    this.findings = {
      advice: exerciseOf(draft.input) ? [] : adviceFor(texts, splitOptionsOf(draft)),
      tooLarge: refusal(totalBytes(files)),
      table: draft.input === "own" ? tableProgramFor(texts) : null,
    };
  }

  override render() {
    const { draft, sideFileNames, isPython } = this.#job.state;
    const { input, brought, program } = draft;
    const samples = SAMPLES.filter(({ name }) => !exerciseOf(name) || name === input || name === `exercise/${program}`);
    // In Python, any string that looks like a file's name may be one.
    const side = isPython
      ? draft.files.flatMap((file) => (input === "own" && sideNameOf(file, sideFileNames)) || [])
      : sideFileNames;
    const { reading } = this.#loader;
    const { tooLarge, advice } = this.findings;
    const option = (name: string, title: string) =>
      html`<option value=${name} .selected=${live(input === name)}>${title}</option>`;
    const zone = dropZone(
      (files, entries) => this.#loader.drop(files, entries),
      (event) => event.currentTarget as Element,
    );
    return html`<div class="input" @dragover=${zone} @dragleave=${zone} @drop=${zone}>
      <select aria-label="Input" title="What the job reads" @change=${this.#choose}>
        ${brought.length > 0 ? option("run", isOutput({ input: "run", brought }) ? "Output of an earlier job" : "Input of this run") : nothing}
        ${samples.map(({ name, title }) => option(name, title))} ${option("own", "My own files or text…")}
      </select>
      ${input === "own" ? nothing : this.#drawAbout()} ${this.#drawText()}
      ${input === "own" ? this.#drawOwn() : nothing} ${reading ? this.#drawProgress(reading) : nothing}
      ${side.length > 0 ? html`<p class="fine">The program reads ${list(side)} as side data, not as records.</p>` : nothing}
      ${tooLarge ? html`<p class="advice" role="alert">${tooLarge}</p>` : nothing} ${this.#drawTable()} ${this.#drawHeader()}
      ${advice.filter(({ kind }) => kind !== "header" && kind !== "quoted-delimiter").map((one) => this.#drawAdvice(one))}
    </div>`;
  }

  #drawAbout() {
    const { input, brought } = this.#job.state.draft;
    const about = SAMPLES.find(({ name }) => name === input)?.about ?? describeBrought(brought);
    const button = { label: "Use your own files", name: "Input files", style: "link", chooses: "files" } as const;
    return html`<p class="fine">${about}
      ${drawFileButton({ ...button, title: "Choose input files and your program, or drop them anywhere on this page" }, this.#addChosen)}</p>`;
  }

  /** The box is there beside any input, and stays the same element when typing selects it, so that it keeps the focus. */
  #drawText() {
    const { draft, pasted } = this.#job.state;
    const text = draft.input === "own" ? pasted.text : "";
    const isUsed = text !== "" || (draft.input === "own" && draft.files.length === 0);
    const hint = isUsed
      ? "Type or paste text. The workers share its lines. An empty line begins another file."
      : "Or paste your own text here";
    return html`<textarea class="mono ${isUsed ? "used" : ""}" aria-label="Text to run on" spellcheck="false" autocapitalize="off"
      placeholder=${hint} .value=${live(text)} @input=${this.#type}></textarea>`;
  }

  #type(event: Event): void {
    const { state } = this.#job;
    const isChosen = state.draft.input === "own";
    state.paste(textOf(event));
    if (!isChosen) this.#revealText();
  }

  /** The box grows when it becomes the input, and may then end below the column. */
  #revealText(): void {
    clock.beforePaint(() => this.renderRoot.querySelector("textarea")?.scrollIntoView({ block: "nearest" }));
  }

  #drawOwn() {
    const { state } = this.#job;
    const { draft, pasted, program, form } = state;
    const { remarks } = this.#loader;
    const bad = [...draft.missing.map((name) => ({ name, problem: LOST, tooLarge: false })), ...this.#loader.bad];
    const restore = ({ detail }: CustomEvent<string>) => {
      pasted.replace(detail);
      state.change({});
    };
    const readable = new Set(readableFiles(draft, program));
    const unread = [...bad, ...draft.files.filter((file) => !readable.has(file))];
    const hasFiles = draft.files.length + bad.length > 0;
    return html`<div class="drop">
      <sb-draft-status .draft=${pasted} file="input.txt"
        @restore=${restore}></sb-draft-status>
      <div class="row small">
        ${drawFileButton({ label: "Add files", name: "Input files", chooses: "files" }, this.#addChosen)}
        ${drawFileButton({ label: "Add a folder", name: "Input folder", chooses: "folder" }, this.#addChosen)}
        <span class="fine">or drop them</span>
      </div>
      ${
        hasFiles
          ? html`<sb-input-files .inputLoader=${this.#loader} .files=${[...readable]} .unread=${unread} .language=${program.language}></sb-input-files>`
          : html`<p class="fine">Text, CSV or logs, also as .gz, up to ${bytes(MAX_PAGE_BYTES)}. They stay in your browser.</p>`
      }
      ${draft.files.length > 0 && !form.storage.hasRoom ? html`<p class="fine warn" role="note">${NO_ROOM}</p>` : nothing}
      ${this.#drawReplaced()}
      ${remarks.map((remark) => html`<p class="fine" role="note">${remark}</p>`)}
    </div>`;
  }

  #drawReplaced() {
    const names = this.#loader.replaced.map(({ name }) => name);
    if (names.length === 0) return nothing;
    const keepBoth = () => {
      // The pressed button goes away.
      this.renderRoot.querySelector("select")?.focus({ preventScroll: true });
      this.#loader.keepBoth();
    };
    return html`<p class="fine" role="status">Replaced the earlier ${namesInShort(names)}.
      <button class="link" title="Read both the earlier file and the new one" @click=${keepBoth}>Keep both</button></p>`;
  }

  #drawProgress({ text, fraction }: ReadProgress) {
    return html`<div class="going small">
      <p class="fine">${text}</p>
      <button aria-label="Cancel reading" @click=${() => this.#loader.cancel()}>Cancel</button>
      <progress aria-label="Reading files" value=${fraction || nothing}></progress>
    </div>`;
  }

  #drawTable() {
    const { state } = this.#job;
    const { table, advice } = this.findings;
    if (!table || state.isPython) return nothing;
    const quoted = hasSplitter(state.source ?? "") ? null : advice.find(({ kind }) => kind === "quoted-delimiter");
    const start = () => {
      state.replaceProgram({ code: table.code, language: "javascript" });
      const reduceTasks = Math.max(1, state.draft.reduceTasks);
      state.change({ records: table.records, reduceTasks, combine: false, headers: [] });
      if (table.hasHeader) state.skipLikelyHeaders();
      send(this, "sb-picture", "program");
    };
    return html`<div class="table small">
      <button title="It splits each row into its columns, and counts the rows by one of them. Your own program is set aside"
        @click=${start}>Start a program for this table</button>
      <p class="fine" role="note">${quoted ? `It also reads quoted cells. ${quoted.text}` : nothing}</p>
    </div>`;
  }

  /** The checkbox stays the same element when the advice around it goes, so that it keeps the focus. */
  #drawHeader() {
    const { state } = this.#job;
    const { input } = state.draft;
    const files = state.inputFiles;
    const skipping = skippingOf(files);
    const advice = this.findings.advice.find(({ kind }) => kind === "header");
    const hasOwnText = input === "own" && files.length > 0;
    if (!advice && skipping === "none" && !hasOwnText && input !== "sales") return nothing;
    const label = files.filter(mayHaveHeader).length > 1 ? "Skip each file's header line" : "Skip the header line";
    return html`<div class="header ${advice ? "advice" : ""}">
      <p role="note">${advice?.text}</p>
      <label class="switch"><input type="checkbox" .checked=${live(skipping === "all")} .indeterminate=${live(skipping === "some")}
        @change=${(event: Event) => state.skipHeaders(isChecked(event))} />${label}</label>
      ${skipping === "some" ? html`<span class="fine" role="note">It is skipped only in ${namesInShort(skippedIn(files))}.</span>` : nothing}
    </div>`;
  }

  #drawAdvice({ text, example }: Advice) {
    const better = exampleNamed(example ?? "");
    return html`<div class="advice small">
      <p role="note">${text}</p>
      ${better ? html`<button @click=${() => this.#job.state.chooseProgram(better.name)}>Use “${better.title}”</button>` : nothing}
    </div>`;
  }

  #choose(event: Event) {
    const { state } = this.#job;
    const { draft } = state;
    const input = textOf(event);
    if (input === "run") state.change({ input, headers: [] });
    else
      state.chooseInput(
        input === "own" ? filesChange(draft.files, draft) : inputChange(input as SampleName, draft.program),
      );
    if (input === "own") this.#revealText();
  }

  readonly #addChosen = (event: Event) => this.#loader.choose(chosenFiles(event));
}
