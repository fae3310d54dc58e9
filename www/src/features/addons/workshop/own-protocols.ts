// The user's own protocols in the menu: their list, and the forms that create, rename and delete one.

import { count, errorText } from "@splitbrain/shared/format.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import { download, fileOf } from "../../../ui/dom/dom.js";
import { drawFileButton } from "../../../ui/files/button.js";
import { Styled } from "../../../ui/panel.js";
import { protocolDraft, renameProtocol } from "./drafts.js";
import type { Example } from "./examples.js";
import { fileNameOf, freeTitle, type OwnProtocol, ownProtocols, ownSource, STARTER } from "./sources.js";
import { openFile, type Workshop } from "./workshop.js";

const FILE_BUTTON = {
  label: "Open a file…",
  title: "Add a JavaScript file to your protocols",
  name: "Protocol file",
  accept: ".js,text/javascript",
};
const MAX_TITLE_LENGTH = 60;

type Form = { readonly kind: "new" | "rename" | "delete"; readonly key: string };

/** Sends `choose` with the key of a protocol to open, and `opened` when it has opened a new one itself. */
@customElement("sb-own-protocols")
export class OwnProtocols extends Styled {
  static override styles = css`
    :host {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 8px;
    }
    h3 {
      flex: 1 0 100px;
      margin: 0;
    }
    p {
      margin: 0;
      overflow-wrap: anywhere;
    }
    ul {
      display: grid;
      grid-template-columns: repeat(auto-fill, minmax(min(440px, 100%), 1fr));
      gap: 6px;
    }
    li.row,
    .new {
      gap: 0 6px;
      padding: 4px;
      border: 1px solid var(--line);
      border-radius: 8px;
    }
    li:has([aria-current="true"]) {
      border-color: var(--accent);
      box-shadow: inset 0 0 0 1px var(--accent);
    }
    .entry {
      flex: 1 1 200px;
      display: grid;
      justify-content: start;
      gap: 1px;
      padding: 2px 6px;
      border: 0;
      white-space: normal;
      text-align: left;
      overflow-wrap: anywhere;
    }
    li > .row {
      gap: 6px;
      padding: 4px 6px;
    }
    form.row {
      flex: 1;
      min-width: 0;
    }
    form.new {
      align-items: end;
      gap: 8px;
      padding: 12px;
      background: var(--ground);
    }
    form.row > :is(label, input, p) {
      flex: 1 1 190px;
      min-width: 0;
    }
    form.new > label {
      flex-basis: 260px;
    }
    form > p {
      font-size: 13px;
    }
    .empty {
      padding: 12px;
      font-size: 13px;
    }
  `;

  @property({ attribute: false }) workshop!: Workshop;
  @property({ attribute: false }) examples: readonly Example[] = [];
  @state() private form: Form | null = null;
  @state() private problem = "";
  @state() private isBusy = false;

  override connectedCallback() {
    super.connectedCallback();
    addEventListener("storage", () => this.requestUpdate(), { signal: this.signal });
  }

  /** Moves the focus into a form that has opened, and back to its protocol when it closes. */
  protected override updated(changed: PropertyValues) {
    const before = changed.get("form") as Form | null | undefined;
    if (before === undefined) return;
    const find = (selector: string) => this.renderRoot.querySelector<HTMLElement>(selector);
    const target = find("form .first") ?? find(`[data-key="${CSS.escape(before?.key ?? "")}"]`) ?? find("button");
    target?.focus();
    if (target instanceof HTMLInputElement) target.select();
  }

  override render() {
    const all = ownProtocols();
    const { source, text } = this.workshop;
    const isNew = this.form?.kind === "new";
    const rows = repeat(
      all,
      ({ key }) => key,
      (one) => html`<li class="row">${this.#drawRow(one)}</li>`,
    );
    return html`<div class="row"><h3>Your own</h3><div class="row small">
        <button aria-expanded=${isNew} title="Begin with a dozen lines, or with a copy of another protocol"
          @click=${() => this.#show(isNew ? null : { kind: "new", key: "" })}>New protocol…</button>
        ${drawFileButton(FILE_BUTTON, (event) => this.#openFile(fileOf(event)))}
        <button title="Download the text in the editor" @click=${() => source && save({ ...source, text })}>Save as a file</button>
      </div></div>
      ${this.problem ? html`<p class="warn" role="alert">${this.problem}</p>` : nothing}
      ${isNew ? this.#drawNew() : nothing}
      ${
        all.length > 0
          ? html`<ul aria-label="Your own protocols">${rows}</ul>`
          : html`<p class="empty" ?hidden=${isNew}>None yet. “New protocol…” begins with a dozen lines, or with a copy of an example.</p>`
      }`;
  }

  #drawRow(protocol: OwnProtocol) {
    const { key, title, text, at } = protocol;
    if (this.form?.key === key)
      return this.form.kind === "rename" ? this.#drawRename(protocol) : this.#drawDelete(protocol);
    const when = new Date(at).toLocaleString("en", { dateStyle: "medium", timeStyle: "short" });
    return html`<button class="entry" data-key=${key} aria-current=${key === this.workshop.source?.key}
        @click=${() => this.dispatchEvent(new CustomEvent("choose", { detail: key }))}>
        <b>${title}</b> <span class="fine">${linesOf(text)} · ${when}</span></button>
      <div class="row small" role="group" aria-label=${title}>
        <button title="Give it another name. Its address stays" @click=${() => this.#show({ kind: "rename", key })}>Rename</button>
        <button title="Save it as ${fileNameOf(protocol)}" @click=${() => save(protocol)}>Download</button>
        <button title="Remove it from this browser" @click=${() => this.#show({ kind: "delete", key })}>Delete…</button>
      </div>`;
  }

  #drawNew() {
    const { workshop } = this;
    const { source, text, nodes } = workshop.document;
    const exampleName = source?.exampleName;
    const starts = [
      { ...STARTER, label: "A dozen lines that show the structure" },
      { code: text, nodes, exampleName, title: `${source?.title}, a copy`, label: "A copy of the text in the editor" },
      ...this.examples.map(({ name, title, code, nodes }) => ({
        code,
        nodes,
        exampleName: name,
        title: `${title}, a copy`,
        label: `A copy of ${title}`,
      })),
    ];
    const create = async (fields: FormData) => {
      const start = starts[Number(fields.get("start"))] ?? STARTER;
      const title = freeTitle(titleIn(fields) || start.title);
      await workshop.open(await ownSource({ ...start, title }), STARTER);
      this.dispatchEvent(new Event("opened"));
    };
    return this.#drawForm(
      "New protocol",
      "new",
      create,
      html`<label class="field">Name<input class="first" name="title" maxlength=${MAX_TITLE_LENGTH} autocomplete="off" placeholder="Optional" /></label>
        <label class="field">Start from<select name="start">${starts.map(({ label }, i) => html`<option value=${i}>${label}</option>`)}</select></label>
        <button class="primary" title="Add it to your protocols, and open it (Enter)">${this.isBusy ? "Opening…" : "Create"}</button>
        ${this.#drawCancel("Cancel")}`,
    );
  }

  #drawRename({ key, title }: OwnProtocol) {
    const rename = (fields: FormData) => {
      const wanted = titleIn(fields);
      if (wanted === "") throw new Error("Type a name.");
      if (wanted !== title && wanted !== freeTitle(wanted))
        throw new Error(`You have a protocol “${wanted}” already. Choose another name.`);
      renameProtocol(key, wanted);
    };
    return this.#drawForm(
      `Rename ${title}`,
      "small",
      rename,
      html`<input class="first" name="title" aria-label="Name" maxlength=${MAX_TITLE_LENGTH} autocomplete="off" value=${title} />
        <button class="primary" title="Keep this name (Enter)">Rename</button> ${this.#drawCancel("Cancel")}`,
    );
  }

  #drawDelete({ key, title, text }: OwnProtocol) {
    const { length } = protocolDraft(key).asides;
    // The second half of a double click on “Delete…” may land on this button.
    const ignoreDoubleClick = (event: MouseEvent) => event.detail > 1 && event.preventDefault();
    return this.#drawForm(
      `Delete ${title}`,
      "small",
      () => this.workshop.delete(key),
      html`<p>Delete <b>${title}</b>, with ${linesOf(text)}${length > 0 ? ` and ${count(length, "version")} set aside` : ""}? This cannot be undone.</p>
        <button class="danger" title="Remove it from this browser" @click=${ignoreDoubleClick}>Delete for good</button>
        ${this.#drawCancel("Keep it")}`,
    );
  }

  #drawCancel(label: string) {
    return html`<button class="first" type="button" title="Change nothing (Escape)" @click=${() => this.#show(null)}>${label}</button>`;
  }

  #drawForm(label: string, className: string, act: (fields: FormData) => unknown, content: unknown) {
    const submit = (event: SubmitEvent) => {
      event.preventDefault();
      void this.#attempt(() => act(new FormData(event.target as HTMLFormElement)));
    };
    // The dialog around the form would take Enter and Escape for itself.
    const onKey = (event: KeyboardEvent) => {
      event.stopPropagation();
      if (event.key !== "Escape") return;
      event.preventDefault();
      this.#show(null);
    };
    return html`<form class="row ${className}" aria-label=${label} @submit=${submit} @keydown=${onKey}>${content}</form>`;
  }

  #show(form: Form | null) {
    this.form = form;
    this.problem = "";
  }

  async #openFile(file: File | undefined) {
    if (!file) return;
    await this.#attempt(async () => {
      await openFile(this.workshop.connection, file);
      this.dispatchEvent(new Event("opened"));
    });
  }

  /** Closes the form if `act` succeeds, and else shows its error. */
  async #attempt(act: () => unknown) {
    if (this.isBusy) return;
    this.isBusy = true;
    try {
      await act();
      this.#show(null);
    } catch (error) {
      this.problem = errorText(error);
    }
    this.isBusy = false;
  }
}

const titleIn = (fields: FormData) => String(fields.get("title")).trim();
const linesOf = (text: string) => count(text.trimEnd().split("\n").length, "line");
const save = (protocol: { title: string; text: string }) =>
  download(fileNameOf(protocol), [protocol.text], "text/javascript");
