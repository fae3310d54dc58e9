// One partition: its size against the others, the keys that make it large, and its file from each map task.

import { bytes, count } from "@splitbrain/shared/format.js";
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { HeavyKeys } from "../../../model/job.js";
import { skewOf } from "../summary/figures.js";
import { Answer } from "./answer.js";
import { FILES_PER_PAGE, PartView } from "./part-view.js";
import { drawBar, drawKey } from "./pieces.js";
import { percent } from "./words.js";

const HEAVY_KEYS = 5;

@customElement("sb-job-partition")
export class JobPartition extends PartView {
  @property({ attribute: false }) index = 0;
  /** A map whose file the list shows first. */
  @property({ attribute: false }) map: number | undefined;
  readonly #heavy = new Answer<HeavyKeys>(this);

  protected override willUpdate(changed: PropertyValues) {
    if (changed.has("map")) this.offset = Math.floor((this.map ?? 0) / FILES_PER_PAGE) * FILES_PER_PAGE;
    this.#heavy.update(this.index, null, () => this.connection.jobs.heaviestKeys(this.index, HEAVY_KEYS));
  }

  override render() {
    const { index, flow } = this;
    const sizes = flow.job?.partitionBytes ?? [];
    const size = sizes[index] ?? 0;
    const median = skewOf(sizes)?.median ?? 0;
    const heavy = this.#heavy.value;
    const whyNoKeys = this.#heavy.hasFailed ? "The keys could not be counted." : "Counting…";
    const keys = html`<h3>Heaviest keys</h3>${heavy ? this.#drawKeys(heavy) : html`<p class="soft">${whyNoKeys}</p>`}`;
    const files = html`<h3>Files, one from each map task</h3>${this.drawFiles(flow.maps.length, (map) => ({ map, reduce: index }))}`;
    return html`<p>${bytes(size)}${median > 0 && sizes.length > 1 ? `, ${(size / median).toFixed(1)} × the median` : ""}${
      heavy ? `: ${count(heavy.pairs, "pair")} with ${count(heavy.keys, "key")}` : nothing
    }.</p>
      ${this.map === undefined ? [keys, files] : [files, keys]}`;
  }

  #drawKeys({ heaviest, bytes: all }: HeavyKeys) {
    const { state } = this.job;
    if (heaviest.length === 0) return html`<p class="soft">No map task has written a pair to this partition.</p>`;
    return html`<table aria-label="Heaviest keys"><tbody>${heaviest.map(
      ({
        key,
        pairs,
        bytes: size,
      }) => html`<tr class=${key === state.followedKey ? "highlight" : ""}><td>${drawKey(key, state)}</td>
        <td class="number">${count(pairs, "pair")}</td><td class="number">${percent(size, all)}</td><td>${drawBar(size, all, this.index)}</td></tr>`,
    )}</tbody></table>
      <p class="fine">All pairs of a key go to one reduce task, so more reduce tasks cannot spread a heavy key.</p>`;
  }
}
