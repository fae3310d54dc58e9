// The part of the inspector for a node of a user's protocol or for its client: the form for a request, and the state.

import { cut } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { ringOf } from "../../../model/view.js";
import { isNarrow, send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { drawClock } from "./protocol-clock.js";

type Field = readonly [name: string, value: string];

/** The most characters of the value that a field had before the last step. */
const MAX_OLD_VALUE_LENGTH = 80;

@customElement("sb-protocol-node")
export class ProtocolNode extends Panel {
  static override styles = css`
    :host {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 12px;
    }
    form.row {
      align-items: end;
    }
    form.clock {
      margin-top: 6px;
    }
    .clock > label {
      flex: 0 1 120px;
    }
    .value {
      flex: 1 1 140px;
    }
    input {
      font-family: var(--mono);
    }
    h3 {
      margin: 0 0 2px;
      font-size: 12px;
    }
    h3 span {
      font-weight: 400;
    }
    dl {
      grid-template-columns: fit-content(55%) minmax(0, 1fr);
    }
    dt {
      overflow-wrap: anywhere;
    }
    p {
      margin: 0;
      overflow-wrap: anywhere;
    }
    .was {
      color: var(--accent);
    }
  `;

  @property({ attribute: false }) node!: Node;
  @property({ type: Boolean }) playing = false;
  /** Whether the user may make requests. A task can forbid it. */
  @property({ type: Boolean }) asks = false;

  /** Draws the request form if it is allowed, and then the client's (`caller`) requests or another node's state. */
  override render() {
    return html`${this.asks ? this.#form() : nothing}${this.node.kind === "caller" ? this.#requests() : this.#state()}`;
  }

  /**
   * Draws the form for a request to this node or, at the client, to any node. A protocol that takes no requests has
   * none.
   */
  #form() {
    // The kind `caller` is the protocol's client. `ringOf` lists the nodes that run the protocol.
    const nodes = this.node.kind === "caller" ? ringOf(this.view.frame) : [this.node];
    const asks = [...new Set(nodes.flatMap(({ asks = [] }) => asks.map(({ name }) => name)))];
    if (asks.length === 0) return nothing;
    const whom = this.node.kind === "caller" ? "a node" : this.node.name;
    return html`<form class="row" aria-label="Ask ${whom}" @submit=${this.#sendRequest}>
      <label class="field" title="The node that is asked first. Without an answer the client asks the next one" ?hidden=${nodes.length < 2}>Node
        <select name="node">${nodes.map(({ id, name }) => html`<option value=${id}>${name}</option>`)}</select></label>
      <label class="field" title="The name that the protocol has given to ask(…)">Request
        <select name="what">${asks.map((name) => html`<option value=${name}>${name}</option>`)}</select></label>
      <label class="field value" title="Written as in JavaScript, with strings in quotes. It may be empty">Value
        <input name="value" placeholder='"red", 5 or {key: "x"}' autocomplete="off" autocapitalize="off" spellcheck="false" /></label>
      <button title="The client sends this request now (Enter)">Ask</button>
    </form>`;
  }

  /** Makes the client send the request in the form. An empty value is sent as `null`. */
  #sendRequest(event: SubmitEvent) {
    event.preventDefault();
    const form = new FormData(event.target as HTMLFormElement);
    const node = Number(form.get("node"));
    const what = String(form.get("what"));
    const value = String(form.get("value")).trim();
    void this.connection.act({ do: "request", node, what, value: value || "null" });
    // On a phone the inspector covers the task, which says how to go on.
    // `allowed` is set only while a lesson's task is open.
    if (this.connection.story?.allowed(this.view) && isNarrow()) send(this, "sb-select", null);
  }

  /** Draws the label of a node, and its fields: those on its disk, then those in its memory. */
  #state() {
    const { name, status, shown } = this.node;
    const onDisk = new Set(this.view.frame.protocol?.onDisk);
    /** Returns the node's fields that are kept on disk, or with false those that are only in memory. */
    const fields = (isOnDisk: boolean) => shown?.fields.filter(([field]) => onDisk.has(field) === isOnDisk) ?? [];
    const isDown = status === "down";
    const memory = isDown ? [] : fields(false);
    const noMemory = isDown ? `Nothing: ${name} has crashed.` : "Nothing: the protocol has no memory(…).";
    return html`${shown?.role ? html`<p>${shown.role}</p>` : nothing}
      ${this.#fields("On disk", isDown ? "it starts again with this" : "a crash keeps this", fields(true), "Nothing: the protocol has no disk(…).")}
      ${this.#fields("In memory", isDown ? "" : "a crash loses this", memory, noMemory)}
      ${drawClock(this.connection, this.view, this.node)}`;
  }

  #requests() {
    const { role = "", fields = [] } = this.node.shown ?? {};
    return this.#fields("Requests", fields.length > 0 ? `${role}, newest first` : "", fields, "None so far.");
  }

  /**
   * Draws a list of fields under a heading, or the sentence `none`. After a step, a field that has changed says what it
   * was.
   */
  #fields(heading: string, remark: string, fields: readonly Field[], none: string) {
    // `view.before` has the nodes as they were before the last step, by id.
    const before = new Map(this.playing ? [] : this.view.before?.[this.node.id]?.shown?.fields);
    const row = ([name, value]: Field) => {
      const was = before.get(name) ?? value;
      return html`<dt>${name}</dt><dd>${value}${was === value ? nothing : html` <span class="was">was ${cut(was, MAX_OLD_VALUE_LENGTH)}</span>`}</dd>`;
    };
    return html`<div role="group" aria-label=${heading}>
      <h3>${heading}${remark ? html` <span class="soft">· ${remark}</span>` : nothing}</h3>
      ${fields.length > 0 ? html`<dl>${fields.map(row)}</dl>` : html`<p class="fine">${none}</p>`}</div>`;
  }
}
