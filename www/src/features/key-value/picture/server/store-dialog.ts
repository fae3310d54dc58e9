// The whole store of one server, with a search by the start of a key.

import { count } from "@splitbrain/shared/format.js";
import type { NodeId, StoredKey } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, query, state } from "lit/decorators.js";
import { nameIn } from "../../../../model/view.js";
import { Dialog } from "../../../../ui/dialog.js";
import { textOf } from "../../../../ui/dom/dom.js";
import { ShownNeed } from "../../../../ui/shown-need.js";
import "../../../../ui/value-dialog.js";
import type { ValueDialog } from "../../../../ui/value-dialog.js";

/** The most keys that the engine reports at once. */
const MAX_KEYS = 200;
/** The engine cuts a key or a value after so many characters. */
const MAX_CHARACTERS = 120;

const isCut = (text: string): boolean => [...text].length > MAX_CHARACTERS;

@customElement("sb-store")
export class StoreDialog extends Dialog {
  static override styles = css`
    .scroll {
      height: min(320px, 45dvh);
    }
    td {
      overflow-wrap: anywhere;
      border-top: 1px solid var(--line);
    }
    td:first-child {
      width: 30%;
    }
  `;

  @state() private server: NodeId = 0;
  @query("sb-value") private valueDialog!: ValueDialog | null;

  readonly #need = new ShownNeed(this);

  protected override get heading(): string {
    return this.view ? `${nameIn(this.view.frame, this.server)}'s store` : "Store";
  }

  showStoreOf(server: NodeId): void {
    this.server = server;
    this.show();
    this.#search("");
  }

  protected override willUpdate() {
    if (!this.open) this.#need.declare(null);
  }

  #search(prefix: string) {
    this.#need.declare({ storeSearch: { keys: MAX_KEYS, prefix } });
  }

  #drawValue({ key, value }: StoredKey) {
    if (value === "") return html`<span class="soft">(empty)</span>`;
    // The engine finds a value only by its whole key.
    if (!isCut(value) || isCut(key)) return value;
    const showAll = async () =>
      this.valueDialog?.showValue(`${key} in ${this.heading}`, await this.connection.valueStored(this.server, key));
    return html`${value} <button class="link" aria-label="Show all of ${key}" title="Show the whole value" @click=${showAll}>Show all</button>`;
  }

  protected override body() {
    // The keys of the picture stand in until the search has its first answer.
    const machines = this.view?.storeSearch ?? this.view?.machines;
    const machine = machines?.find(({ server }) => server === this.server);
    if (!machine) return html``;
    const keys = [...machine.keys].sort((a, b) => a.key.localeCompare(b.key, "en", { numeric: true }));
    const hasVersions = this.view?.config.service === "versions";
    const source = machine.onDisk ? "The server has crashed. Its snapshot has" : "It has";
    const found = machine.more
      ? `The first ${keys.length} are listed: search for the others.`
      : keys.length < machine.keyCount
        ? `Found: ${keys.length}.`
        : "";
    return html`<label class="field">Keys that start with
        <input type="search" autocapitalize="off" spellcheck="false" @input=${(event: Event) => this.#search(textOf(event))} /></label>
      <p class="soft">${source} ${count(machine.keyCount, "key")}${machine.applied > 0 ? ` after entry ${machine.applied}` : ""}. ${found}</p>
      <div class="scroll" tabindex="0" role="group" aria-label="Keys and values"><table>
        <thead><tr><th scope="col">Key</th><th scope="col">Value</th>${hasVersions ? html`<th scope="col" class="number">Version</th>` : nothing}</tr></thead>
        <tbody>${keys.map(
          (stored) =>
            html`<tr><td class="mono">${stored.key}</td><td class="mono">${this.#drawValue(stored)}</td>
              ${hasVersions ? html`<td class="number">${stored.version}</td>` : nothing}</tr>`,
        )}</tbody>
      </table></div>
      <sb-value .connection=${this.connection}></sb-value>`;
  }
}
