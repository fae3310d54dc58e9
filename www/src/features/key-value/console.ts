// The console of a client: a line as in a shell, with history and completion. As long as it is empty, examples stand below it.

import { cut } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import type { Node } from "splitbrain";
import {
  choicesFor,
  completed,
  examplesOf,
  parseOperation,
  type Service,
  warning,
} from "../../model/console-command.js";
import { textOf } from "../../ui/dom/dom.js";
import { Connected } from "../../ui/panel.js";

/** The last lines, refused ones too, oldest first. They are kept for other runs. */
const sentLines: string[] = [];
const REMEMBERED = 100;
/** The number of completions shown. */
const OFFERED = 8;

@customElement("sb-console")
export class Console extends Connected {
  static override styles = css`
    :host {
      display: grid;
      gap: 8px;
    }
    form {
      gap: 8px;
    }
    .line {
      display: grid;
      grid-template-columns: 1fr auto;
      gap: 8px;
    }
    .line input {
      font-family: var(--mono);
      width: 100%;
    }
    .hold {
      margin: 0;
    }
  `;

  @property({ attribute: false }) node!: Node;
  /** The known keys, for completion. */
  @property({ attribute: false }) keys: readonly string[] = [];
  @property({ attribute: false }) service: Service = "sessions";
  /** The version of each key, as far as a server knows. */
  @property({ attribute: false }) versions: ReadonlyMap<string, number> = new Map();
  @state() private typed = "";
  /** What is wrong with the line, or what its sender may not expect. */
  @state() private remark = "";
  @query("#line") private line!: HTMLInputElement | null;

  /** The index in `sentLines` of the line shown; null for a new line. */
  #historyIndex: number | null = null;
  /** The new line, saved while the user goes through the history. */
  #draft = "";

  override focus() {
    this.line?.focus();
  }

  /** Draws the input line, with examples below it while it is empty and completions while the user types, and any remark. */
  override render() {
    // The operation names or keys that the last word can become. A single one that is already typed in full is not offered.
    const choices = choicesFor(this.typed, this.keys, this.service);
    const isComplete = choices.length === 1 && this.typed.endsWith(choices[0] ?? "");
    const examples = examplesOf(this.service);
    return html`<form @submit=${this.#send}>
        <div class="line">
          <input
            id="line"
            aria-label="Operation"
            placeholder=${examples[0]}
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            aria-describedby="remark"
            title="↑ and ↓ bring back what was sent, Tab completes"
            @input=${this.#onInput}
            @keydown=${this.#keydown}
          />
          <button class="primary" title="Send (Enter)">Send</button>
        </div>
        ${
          this.typed.trim() === ""
            ? this.#suggestions("Example", examples, "Write this into the line", (example) =>
                this.#setLineAndFocus(example),
              )
            : choices.length === 0 || isComplete
              ? nothing
              : this.#suggestions("Completion", choices, "Complete it (Tab)", (word) => this.#complete([word]))
        }
        <p id="remark" class="hold" role="alert" ?hidden=${this.remark === ""}>${this.remark}</p>
      </form>`;
  }

  /** Draws a button for each of the first `texts`. `name` labels them for screen readers, and `title` is their tooltip. */
  #suggestions(name: string, texts: readonly string[], title: string, choose: (text: string) => void) {
    return html`<div class="row small" role="group" aria-label="${name}s">${texts
      .slice(0, OFFERED)
      .map(
        (text) =>
          html`<button type="button" aria-label="${name}: ${text}" title=${title} class="mono" @click=${() => choose(text)}>${cut(text, 24)}</button>`,
      )}</div>`;
  }

  /** Takes over what the user has typed, clears the remark, and ends browsing through the history. */
  #onInput(event: Event) {
    this.typed = textOf(event);
    this.remark = "";
    this.#historyIndex = null;
  }

  /** Handles keys in the input: the up and down arrows go through the history, and Tab completes the last word. */
  #keydown(event: KeyboardEvent) {
    if (event.key === "ArrowUp" || event.key === "ArrowDown")
      this.#stepThroughHistory(event, event.key === "ArrowUp" ? -1 : 1);
    if (event.key !== "Tab" || event.shiftKey) return;
    const choices = choicesFor(this.typed, this.keys, this.service);
    // If there is nothing to complete, Tab moves the focus as usual.
    if (completed(this.typed, choices) === this.typed) return;
    event.preventDefault();
    this.#complete(choices);
  }

  /** Replaces the input with the previous (-1) or next (1) line of the command history. */
  #stepThroughHistory(event: KeyboardEvent, by: number) {
    if (sentLines.length === 0) return;
    event.preventDefault();
    if (this.#historyIndex === null) this.#draft = this.typed;
    const at = Math.max(0, (this.#historyIndex ?? sentLines.length) + by);
    this.#historyIndex = at < sentLines.length ? at : null;
    this.#setLine(sentLines[at] ?? this.#draft);
  }

  /** Completes the last word of the input as far as all choices agree. */
  #complete(choices: readonly string[]) {
    this.#setLineAndFocus(completed(this.typed, choices));
  }

  #setLineAndFocus(line: string) {
    this.#setLine(line);
    this.line?.focus();
  }

  #setLine(line: string) {
    this.typed = line;
    if (this.line) this.line.value = line;
  }

  /** Adds the typed line to the history, parses it, and lets the client send the operation. A syntax error is shown instead. */
  #send(event: Event) {
    event.preventDefault();
    if (!this.line) return;
    if (sentLines.at(-1) !== this.line.value) sentLines.push(this.line.value);
    if (sentLines.length > REMEMBERED) sentLines.shift();
    this.#historyIndex = null;
    const operation = parseOperation(this.line.value, this.service, this.versions);
    if ("error" in operation) {
      this.remark = operation.error;
      return;
    }
    this.#setLine("");
    // The operation is sent in any case. A warning says that text such as `at 3` is stored as part of the value; usually it is empty.
    this.remark = warning(operation);
    void this.connection.act({ ...operation, client: this.node.id });
  }
}
