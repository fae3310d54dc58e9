// The state of the linearizability check: its progress, its error or its verdict, and the buttons that save the
// history.

import { count, cut } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { download } from "../../../ui/dom/dom.js";
import { statusOf } from "../../../ui/search-panel.js";
import type { Histories, HistoryFormat } from "./histories.js";
import { remarksOn } from "./options.js";
import { linearized } from "./text.js";

const FILES: Readonly<Record<HistoryFormat, { name: string; file: string; title: string }>> = {
  porcupine: {
    name: "Porcupine",
    file: "history.json",
    title: "With its linearizations, in the format of Porcupine's visualisation",
  },
  edn: { name: "EDN", file: "history.edn", title: "As Jepsen's EDN" },
  lines: { name: "JSON lines", file: "history.jsonl", title: "As a line of JSON for each operation" },
};

/** A history of these models could not be read back from EDN. */
const MODELS_WITHOUT_EDN = ["versions", "etcd", "own"];

export const verdictStyle = css`
  .verdict {
    font-size: 14px;
    font-weight: 600;
    margin: 0 0 4px;
    text-wrap: pretty;
  }
  .verdict .mono {
    font-size: 0.95em;
  }
  .check-text {
    text-wrap: pretty;
  }
  .check-text,
  .warn {
    overflow-wrap: anywhere;
  }
`;

/** Draws the progress of the check, its error, or that it was cancelled. Returns null if there is none of these. */
export function drawUnfinished(histories: Histories) {
  const { isRunning, problem, source, stopped } = histories;
  if (isRunning)
    return html`<section>${statusOf(histories, {
      label: "Checking the history",
      cancel: "Stop here; the operations stay",
      isAnnounced: true,
    })}</section>`;
  if (problem)
    return html`<section><p class="verdict">This history was not checked.</p>
      <p class="warn" role="alert">${source?.kind === "text" ? html`<b>${cut(source.name, 40)}</b>: ` : nothing}${problem}</p></section>`;
  if (stopped)
    return html`<section><p class="verdict">Stopped before there was a verdict.</p>
      <p><button title="Search again from the beginning" @click=${() => void histories.check()}>Check it</button></p></section>`;
  return null;
}

/** Draws the last verdict, with `buttons` below it; nothing if there is no verdict. */
export function drawVerdict(histories: Histories, buttons: unknown = nothing) {
  const { source, lastVerdict } = histories;
  if (!source || !lastVerdict) return nothing;
  const { judged, operations } = lastVerdict;
  const onKeys = judged.keys.length > 1 ? ` on ${judged.keys.length} keys` : "";
  const hasOpenKey = judged.keys.some((key) => key.verdict === "undecided");
  // `shortage.stuck` means that the search has no memory to go on.
  const canSearchLonger = judged.verdict === "undecided" && !judged.shortage?.stuck && hasOpenKey;
  const searchLonger = () => void histories.searchLonger();
  return html`<section role="region" aria-label="Verdict">${linearized(judged, operations, histories.processName)}
    <p class="soft check-text">${count(operations.length, "operation")}${onKeys}, ${count(judged.steps, "step")} of the search.</p>
    ${remarksOn(judged, source, (other) => void histories.open(other))}
    ${
      canSearchLonger
        ? html`<p><button class="primary" title="Raise the limit on search steps" @click=${searchLonger}>Search ten times longer</button></p>`
        : nothing
    }
    ${buttons}</section>`;
}

export function drawSaveButtons(histories: Histories) {
  const model = histories.lastVerdict?.judged.model ?? "";
  const save = async (format: HistoryFormat) => {
    const text = await histories.write(format);
    if (text !== undefined) download(FILES[format].file, [text]);
  };
  return html`<div class="row small" role="group" aria-label="Save it"><span class="fine">Save as</span>${(
    Object.keys(FILES) as HistoryFormat[]
  )
    .filter((format) => format !== "edn" || !MODELS_WITHOUT_EDN.includes(model))
    .map(
      (format) =>
        html`<button title=${FILES[format].title} @click=${() => void save(format)}>${FILES[format].name}</button>`,
    )}</div>`;
}
