// The files of the job in Storage. An orphan is a temporary file whose attempt has ended without renaming it.

import { bytes, count } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import type { FileListing, ListedFile } from "../../../model/job.js";
import { nameIn } from "../../../model/view.js";
import { Answer } from "./answer.js";
import { PartView } from "./part-view.js";
import { partOf } from "./parts.js";
import { drawPages } from "./pieces.js";

const PAGE_FILES = 50;

@customElement("sb-job-storage")
export class JobStorage extends PartView {
  static override styles = [
    ...PartView.styles,
    css`
      td {
        font-size: 12px;
      }
      td:not(:last-child) {
        width: 1%;
        white-space: nowrap;
      }
      td > button.link {
        min-height: max(24px, var(--touch));
        margin-block: min(0px, var(--touch) - 2px);
      }
    `,
  ];

  readonly #listing = new Answer<FileListing>(this);

  protected override willUpdate() {
    // After a rewind the list can be shorter than the page that was shown.
    if ((this.#listing.value?.total ?? 0) <= this.offset) this.offset = 0;
    const { offset, flow } = this;
    this.#listing.update(null, offset, () => this.connection.jobs.files(flow.store.id, offset, PAGE_FILES));
  }

  override render() {
    if (!this.flow.job) return html`<p class="empty">Storage is empty. Run a job, and its files appear here.</p>`;
    const listing = this.#listing.value;
    if (!listing)
      return html`<p class="soft">${this.#listing.hasFailed ? "The files could not be listed." : "Reading…"}</p>`;

    const goToPage = (offset: number) => {
      this.offset = offset;
    };
    return html`<p>${count(listing.total, "file")}, ${bytes(listing.bytes)}. ${this.#drawOrphanNote(listing)}</p>
      <div class="row">${drawPages("files", listing.total, this.offset, PAGE_FILES, goToPage)}</div>
      <table aria-label="Files"><tbody>${listing.files.map((file) => this.#drawFile(file))}</tbody></table>`;
  }

  #drawOrphanNote({ orphans }: FileListing) {
    if (orphans > 0) return html`<span class="warn">${count(orphans, "orphan")} will never be renamed.</span>`;
    const { job, maps, reduces } = this.flow;
    if (job?.phase !== "done") return nothing;
    const attempts = [...maps, ...reduces].flatMap((task) => task.attempts);
    const crashedAt = attempts.find(({ end }) => end === "crashed")?.to;
    if (!crashedAt) return nothing;
    return html`Orphans are deleted when a job ends.
      <button class="link" title="Rewind, to see what the worker left behind" @click=${() => this.connection.goTo(crashedAt + 1)}>Go to the crash</button>`;
  }

  #drawFile(file: ListedFile) {
    return html`<tr><td>${this.drawLink(partOf(file.source), file.name)}</td><td class="number">${bytes(file.bytes)}</td>
      <td class=${file.orphan ? "warn" : "soft"}>${this.#about(file)}</td></tr>`;
  }

  #about({ source, writer, orphan, renamedFrom, finalName }: ListedFile): string {
    const worker = writer ? nameIn(this.view.frame, writer.worker) : "a worker";
    if (source.kind === "split") return `input, from ${this.flow.splits[source.map]?.name}`;
    if (orphan) return `✕ orphan, left by ${worker}`;
    if (finalName) return `${worker} will rename it to ${finalName}`;
    return renamedFrom ? `by ${worker}, was ${renamedFrom}` : `by ${worker}`;
  }
}
