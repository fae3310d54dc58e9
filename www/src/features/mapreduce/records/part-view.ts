// The base of the views of a task, a partition and Storage: links to other parts of the job, and a list of intermediate
// files.

import { bytes } from "@splitbrain/shared/format.js";
import { css, html } from "lit";
import { property, state } from "lit/decorators.js";
import type { Flow } from "../../../model/job.js";
import { Panel } from "../../../ui/panel.js";
import { LineageController } from "../follow/lineage.js";
import { JobStateController, type Opened } from "../state.js";
import { largest } from "../summary/figures.js";
import { nameOf } from "./parts.js";
import { drawBar, drawPages, piecesStyle } from "./pieces.js";

export const FILES_PER_PAGE = 10;

export abstract class PartView extends Panel {
  static override styles = [
    piecesStyle,
    css`
      :host {
        font-size: 13px;
      }
      h3 {
        margin: 12px 0 4px;
        font-size: 12px;
        color: var(--soft);
      }
      h3:first-child {
        margin-top: 0;
      }
      p {
        margin: 0 0 4px;
        overflow-wrap: anywhere;
      }
      .attempts th {
        width: 1%;
      }
      .row {
        margin-top: 4px;
      }
    `,
  ];

  @property({ attribute: false }) flow!: Flow;
  /** Opens another part, so that Back returns to this one. */
  @property({ attribute: false }) go!: (part: Opened) => void;
  /** The first intermediate file in the list. */
  @state() protected offset = 0;
  protected readonly job = new JobStateController(this);
  readonly #lineage = new LineageController(this);

  protected drawLink(part: Opened, text = nameOf(part, this.flow)) {
    return html`<button class="link" title="Open ${nameOf(part, this.flow)}" @click=${() => this.go(part)}>${text}</button>`;
  }

  /** Lists `total` intermediate files with their sizes. `fileAt` returns the map and the partition of each. */
  protected drawFiles(total: number, fileAt: (i: number) => { map: number; reduce: number }) {
    const { matrix, maps, reduces } = this.flow;
    const lineage = this.#lineage.value;
    const files = Array.from({ length: total }, (_, i) => fileAt(i));
    const sizeOf = ({ map, reduce }: (typeof files)[number]) => matrix[map * reduces.length + reduce] ?? 0;
    const most = largest(files.map(sizeOf));
    const offset = this.offset < total ? this.offset : 0;
    const rows = files.slice(offset, offset + FILES_PER_PAGE).map((file) => {
      const state = maps[file.map]?.output?.state ?? "not written yet";
      const isHighlighted = lineage?.partition.reduce === file.reduce && lineage.emittedBy.includes(file.map);
      return html`<tr class=${isHighlighted ? "highlight" : ""}><td>${this.drawLink({ kind: "intermediate", ...file })}</td>
        <td class="number ${state === "available" ? "" : "soft"}">${state === "available" ? bytes(sizeOf(file)) : state}</td>
        <td>${drawBar(sizeOf(file), most, file.reduce)}</td></tr>`;
    });
    return html`<table aria-label="Intermediate files"><tbody>${rows}</tbody></table>
      <div class="row">${drawPages("files", total, offset, FILES_PER_PAGE, (first) => {
        this.offset = first;
      })}</div>`;
  }
}
