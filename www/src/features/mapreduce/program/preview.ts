// What `map` emits and prints for each of the first records, and what `reduce` gets, prints and writes for their keys.

import { count, cut } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import type { PreviewGroup, PreviewRecord, ReducePreview } from "../../../model/job.js";
import { partitionHue } from "../../../model/partition-hue.js";
import type { Previewer } from "./previewer.js";

const MAX_PAIRS = 24;
const MAX_VALUES = 12;
const MAX_TEXT = 160;

export function drawPreview({ result: preview, loaded }: Previewer, hasShuffle: boolean) {
  if (loaded !== null)
    return html`<div class="going hint"><span class="soft" role="status">${loaded < 1 ? "Downloading" : "Starting"} Python…</span>
      <progress aria-label="Loading Python" value=${loaded}></progress></div>`;
  if (preview === null) return html`<p class="soft hint" role="status">Loading the interpreter…</p>`;
  if (typeof preview === "string") return html`<p class="soft hint" role="status">${preview}</p>`;
  const { records, logs, more, problem, notes, advice = [], reduce } = preview;
  if (records.length === 0)
    return html`${drawLogs(logs)}<p class="soft hint">${problem ? "The pairs appear here when the program has no error." : "The input has no records."}</p>`;
  const hints = [...advice, ...notes].map((note) => html`<p class="warn hint" role="note">${note}</p>`);
  const rows = records.map((record) => drawRecord(record, hasShuffle));
  return html`${hints}${drawLogs(logs)}<ol class="records" aria-label="Records and their pairs">${rows}</ol>
    ${more && !problem ? html`<p class="fine hint">The preview ends here. Run the program for the whole input.</p>` : nothing}
    ${reduce ? drawReduce(reduce, more || records.some(({ cut }) => cut)) : nothing}`;
}

/** The heading stays in sight below a long list of records, and leads to the groups. */
function drawReduce({ groups, keyCount, problem }: ReducePreview, isPartial: boolean) {
  const reveal = ({ currentTarget }: Event) => {
    const heading = (currentTarget as Element).closest("h3");
    heading?.nextElementSibling?.scrollIntoView({ block: "start" });
  };
  const rest = keyCount - groups.length;
  return html`<h3 class="phase"><button class="link" title="Show what reduce gets, prints and writes" @click=${reveal}
      >What reduce gets: ${count(keyCount, "key")}</button></h3>
    <div class="groups">
      ${isPartial ? html`<p class="fine hint">These are only the values of the records above.</p>` : nothing}
      ${problem ? html`<p class="warn hint">✕ ${problem.message}</p>` : nothing}
      <ol class="records" aria-label="Keys and their values">${groups.map((group) => drawGroup(group, problem !== null))}</ol>
      ${rest > 0 ? html`<p class="fine hint">And ${count(rest, "more key")}.</p>` : nothing}
    </div>`;
}

function drawGroup({ key, values, count: all, lines, lineCount, logs, problem }: PreviewGroup, hasTaskFailed: boolean) {
  const first = values.slice(0, MAX_VALUES).map((value) => cut(value, MAX_TEXT));
  const others = all > first.length ? [`… ${(all - first.length).toLocaleString("en")} more`] : [];
  const list = [...first, ...others].join(", ");
  const rest = lineCount - lines.length;
  return html`<li>
    <div class="record"><samp><b>${cut(key, MAX_TEXT)}</b> [${list}]</samp></div>
    <div class="pairs">
      ${lines.length > 0 ? html`<span class="soft">writes</span>` : nothing}
      ${lines.map((line) => html`<samp class="pair unshuffled">${cut(line, MAX_TEXT)}</samp>`)}
      ${rest > 0 ? html`<span class="soft">and ${rest.toLocaleString("en")} more</span>` : nothing}
      ${problem ? html`<span class="warn">✕ ${problem.message}</span>` : nothing}
      ${lineCount === 0 && !problem && !hasTaskFailed ? html`<span class="soft">no output</span>` : nothing}
    </div>
    ${drawLogs(logs)}
  </li>`;
}

function drawRecord({ key, text, cut: isCut, pairs, pairCount, logs, problem }: PreviewRecord, hasShuffle: boolean) {
  const rest = pairCount - Math.min(pairs.length, MAX_PAIRS);
  return html`<li>
    <div class="record"><samp>${cut(text, MAX_TEXT)}</samp><span class="soft" title="Where the record is from">${key}</span></div>
    <div class="pairs">
      ${pairs.slice(0, MAX_PAIRS).map((pair) => drawPair(pair, hasShuffle))}
      ${rest > 0 ? html`<span class="soft">and ${rest.toLocaleString("en")} more</span>` : nothing}
      ${isCut ? html`<span class="soft">from the first lines</span>` : nothing}
      ${problem ? html`<span class="warn">✕ ${problem.message}</span>` : pairCount === 0 ? html`<span class="soft">no pairs</span>` : nothing}
    </div>
    ${drawLogs(logs)}
  </li>`;
}

function drawPair({ key, value, quoted = value, partition }: PreviewRecord["pairs"][number], hasShuffle: boolean) {
  const text = html`<b>${cut(key, MAX_TEXT)}</b> ${cut(quoted, MAX_TEXT)}`;
  if (!hasShuffle) return html`<samp class="pair unshuffled">${text}</samp>`;
  return html`<samp class="pair h${partitionHue(partition)}" title="Goes to reduce task ${partition}">${text}<small
    ><span aria-hidden="true">→r</span><span class="hidden-text"> to reduce task </span>${partition}</small></samp>`;
}

const drawLogs = (logs: readonly string[]) =>
  logs.length > 0
    ? html`<div class="logs"><span class="soft">log</span> <samp>${logs.join("\n")}</samp></div>`
    : nothing;

export const previewStyle = css`
  samp {
    font: 12px/18px var(--mono);
  }
  .records li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
    padding: 4px 8px 6px;
    font-size: 11px;
  }
  .records li + li {
    border-top: 1px solid color-mix(in oklab, var(--line), transparent 40%);
  }
  .phase {
    position: sticky;
    bottom: 0;
    margin: 0;
    padding: 0 8px;
    border-block: 1px solid var(--line);
    background: var(--ground);
  }
  .phase button.link {
    padding: 0;
    font-size: 12px;
    font-weight: 600;
    line-height: max(26px, var(--touch));
  }
  .groups {
    scroll-margin-top: max(28px, var(--touch));
  }
  /* The key goes above a record that needs the whole width. */
  .record {
    display: flex;
    flex-wrap: wrap-reverse;
    column-gap: 8px;
    overflow-wrap: anywhere;
  }
  .record span {
    margin-left: auto;
    font-size: 11px;
    line-height: 18px;
  }
  .pairs {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2px 4px;
    overflow-wrap: anywhere;
  }
  .pair {
    padding-left: 4px;
    border-radius: 4px;
    box-shadow: inset 2px 0 var(--edge);
    background: color-mix(in oklab, var(--edge), transparent 88%);
  }
  .pair.unshuffled {
    --edge: var(--soft);
    padding-right: 4px;
  }
  .records b {
    font-weight: 600;
  }
  .pair small {
    position: relative;
    display: inline-block;
    padding: 0 4px 0 6px;
    color: var(--soft);
    font-size: 11px;
  }
  .logs {
    padding: 1px 6px;
    border-radius: 4px;
    background: var(--ground);
    font-size: 11px;
  }
  .logs samp {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .logs:first-child {
    margin: 6px 12px 0;
  }
`;
