// The dialog in which the user lets the client ask a node for something, with a value.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Dialog } from "../../../ui/dialog.js";
import { textOf } from "../../../ui/dom/dom.js";
import { plannedValue } from "./editor/api.js";
import type { WorkshopLayout } from "./layout.js";

@customElement("sb-protocol-request")
export class RequestDialog extends Dialog {
  protected readonly heading = "Make a request";
  @property({ attribute: false }) layout!: WorkshopLayout;
  @state() private node = 0;
  @state() private what = "";
  @state() private value = "";
  @state() private problem = "";

  /** The nodes that run the protocol and so can be asked. The client is not among them. */
  get #nodes() {
    return this.connection.view?.frame.nodes.filter(({ kind }) => kind === "node") ?? [];
  }

  get #names(): string[] {
    const all = this.connection.view?.frame.nodes.flatMap(({ asks = [] }) => asks.map(({ name }) => name));
    return [...new Set(all)];
  }

  /** Opens the dialog with the last request and node, or with the first ones if those no longer exist. */
  override show() {
    if (!this.#names.includes(this.what)) this.#choose(this.#names[0] ?? "");
    if (this.node >= this.#nodes.length) this.node = 0;
    this.problem = "";
    super.show();
  }

  /**
   * Selects the request named `what`, and fills in the value that the program's own `client(…)` call gives it, if there
   * is one.
   */
  #choose(what: string) {
    this.what = what;
    this.value = plannedValue(this.layout.workshop.working.code, what);
  }

  protected body() {
    if (this.#names.length === 0)
      return html`<p>This protocol takes no requests yet. Write <span class="mono">ask("name", (value, request) => …)</span> for one.</p>`;
    return html`<form @submit=${this.#submit}>
      <div class="fields">
        <label>Node<select aria-label="Node" @change=${(event: Event) => {
          this.node = Number(textOf(event));
        }}>${this.#nodes.map(({ id, name }) => html`<option value=${id} ?selected=${id === this.node}>${name}</option>`)}</select></label>
        <label>Request<select aria-label="Request" @change=${(event: Event) => this.#choose(textOf(event))}>
          ${this.#names.map((name) => html`<option ?selected=${name === this.what}>${name}</option>`)}</select></label>
      </div>
      <label class="field">Value, as in JavaScript
        <input class="mono" placeholder='7, "red" or { key: "x" }' autocapitalize="off" spellcheck="false" .value=${this.value} @input=${(
          event: Event,
        ) => {
          this.value = textOf(event);
        }} /></label>
      ${this.problem ? html`<p class="warn" role="alert">${this.problem}</p>` : nothing}
      <p class="soft">The client asks at the moment shown. Without an answer within a second, it asks the next node.</p>
      <div class="row end"><button class="primary" type="submit" title="Let the client ask (Enter)">Ask</button></div></form>`;
  }

  /** Makes the request. If the engine refuses it, the dialog stays open with what was typed. */
  async #submit(event: Event) {
    event.preventDefault();
    try {
      await this.connection.act({
        do: "request",
        node: this.node,
        what: this.what,
        value: this.value.trim() || "null",
      });
      this.close();
    } catch (error) {
      // `act` has also shown the error in the page's notice. This dialog shows it instead.
      this.connection.dismiss();
      this.problem = sentence(errorText(error));
    }
  }
}
