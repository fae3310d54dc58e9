// The dialog before a run with user programs is opened. It shows the programs, and none of them runs before a click.

import { count } from "@splitbrain/shared/format.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { protocolIn, type StoredProgram, submissions } from "@splitbrain/shared/saved-run.js";
import { css, html, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { clock, tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { hasEditor, loadEditor, markInvisible } from "../../ui/code-editor/load.js";
import { Dialog } from "../../ui/dialog.js";

/** The time in milliseconds after which the user can agree. */
const READ_FIRST_MS = 1_000;

@customElement("sb-consent")
export class ConsentDialog extends Dialog {
  static override styles = css`
    dialog {
      width: min(720px, calc(100vw - 24px));
    }
    pre {
      max-height: 340px;
      white-space: pre-wrap;
      overflow-wrap: anywhere;
    }
  `;

  protected readonly heading = "This run contains code";
  @property({ attribute: false }) run!: NonNullable<Connection["awaitingConsent"]>;
  /**
   * Whether the user can agree. This comes late, so that a click on something that was here before does not count as
   * consent.
   */
  @state() private ready = false;
  @state() private editor = hasEditor();

  /**
   * Opens the dialog, enables the buttons that open the run after `READ_FIRST_MS`, and loads the editor that shows the
   * code.
   */
  protected override firstUpdated() {
    this.show();
    clock.after(READ_FIRST_MS, () => {
      this.ready = true;
    });
    if (!this.editor)
      void loadEditor(this.connection).then((isLoaded) => {
        this.editor = isLoaded;
      });
  }

  /** Ignores Enter, so that the user cannot agree to run the code by accident. */
  protected override enter() {}

  protected body() {
    const { programs, json, open, problem } = this.run;
    // The nodes of a protocol are its code, so such a run does not exist without it.
    const isProtocol = Boolean(protocolIn(json));
    const held = programs.length === 1 ? "a program" : count(programs.length, "program");
    return html`<p>This run contains ${held} for ${isProtocol ? "its nodes" : "MapReduce"} that its author wrote.
      Programs are deterministic and sandboxed: they cannot reach the network or this page. Read it first: nothing has been run yet.</p>
      ${programs.map((program, i) =>
        this.#drawProgram(
          program,
          `Program${programs.length > 1 ? ` ${i + 1} of ${programs.length}` : ""}${submissions(program)}`,
        ),
      )}
      <p class="soft">${
        isProtocol
          ? "The code opens in the editor, and what you have written yourself is kept. If you do not open the run, nothing changes."
          : open
            ? "A story cannot open without its code."
            : "If you do not run the code, the run opens at its beginning, and a job that needs the code fails."
      }</p>
      ${problem && html`<p class="warn" role="alert">${problem}</p>`}
      <div class="row end">
        <button title="Keep the current run (Escape)" @click=${() => this.close()}>Do not open it</button>
        <button
          ?hidden=${isProtocol || Boolean(open)}
          ?disabled=${!this.ready}
          title="Opens the run at its beginning; no code can run"
          @click=${() => this.#open("refuse")}
        >Open without running</button>
        <button
          class="primary"
          ?disabled=${!this.ready}
          title="Runs the code and opens the run at the moment at which it was saved"
          @click=${() => this.#open("run")}
        >Run this code</button>
      </div>`;
  }

  /** Draws a program's source code, read-only: in the editor if that is loaded, else as plain text. */
  #drawProgram(program: StoredProgram, label: string) {
    const { code } = program;
    return html`<div><h3>${label}</h3>${
      this.editor
        ? html`<sb-code readonly .label=${label} .code=${code} .language=${languageOf(program)}></sb-code>`
        : html`<pre tabindex="0" aria-label=${label}>${markInvisible(code)}</pre>`
    }</div>`;
  }

  /**
   * Closes the dialog and opens the run. `how` says whether its programs may run. A protocol is tried first; a notice
   * shows any error.
   */
  async #open(how: "run" | "refuse") {
    const { connection, run } = this;
    const { json, open, agreed } = run;
    this.close();
    try {
      const protocol = how === "run" && protocolIn(json);
      if (protocol) {
        connection.showNotice("Trying the protocol…");
        await (await tracked(import("../../features/addons/workshop/check.js"))).admit(protocol);
      }
      // A story, or the protocol of an embedded cluster, brings its own function that opens it.
      await (open ? open() : connection.openSavedRun(json, how));
      if (how === "run") await agreed?.();
    } catch (error) {
      if (!(error instanceof Error && "canRetry" in error)) return connection.showError(error);
      // A reload would not follow the link again, so the dialog comes back.
      connection.dismiss();
      connection.askConsent({ ...run, problem: error.message });
    }
  }

  /** Discards the run that waits for consent when the dialog is closed, in whatever way. */
  protected override updated(changed: PropertyValues) {
    if (changed.get("open") === true && !this.open) this.connection.dismissConsent(this.run);
  }
}
