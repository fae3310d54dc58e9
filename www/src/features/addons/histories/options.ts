// The assumptions by which a history is read and checked: their controls, and what the verdict says of them.

import { cut } from "@splitbrain/shared/format.js";
import type { CheckedHistory, HistoryOptions, HistoryRemedy } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing } from "lit";
import { textOf } from "../../../ui/dom/dom.js";
import { drawFileButton } from "../../../ui/files/button.js";
import type { Source } from "./histories.js";
import { withCode } from "./text.js";

/** The limits of memory that are offered, in MiB. */
const MEMORIES = [256, 1024, 3072];
const DEFAULT_MEMORY_MIB = 1024;

const ETCD_REPORT_BUTTON = {
  label: "Open a report of etcd",
  title: "Choose the folder of a robustness test: the operations.json of all its clients are checked together",
  name: "Folder of a report of etcd",
  chooses: "folder",
} as const;

export const optionsStyle = css`
  .options {
    display: grid;
    grid-template-columns: auto minmax(0, 200px);
    justify-content: start;
    align-items: center;
    gap: 6px 8px;
    margin: 8px 0;
  }
`;

/**
 * Draws the options of the linearizability check. `change` gets each edit, and `onFolderChosen` the choice of an etcd
 * report's folder.
 */
export function optionsOf(
  options: HistoryOptions,
  change: (change: HistoryOptions) => void,
  onFolderChosen: (event: Event) => void,
) {
  const {
    initial = "",
    key = "",
    time = "",
    ignore = "",
    values,
    nilIsUnknown = false,
    memory = DEFAULT_MEMORY_MIB,
  } = options;
  /** Returns the handler of the text field for the option `name`. An empty field unsets the option. */
  const onTextChange = (name: "initial" | "key" | "time" | "ignore") => (event: Event) =>
    change({ [name]: textOf(event).trim() || undefined });
  // Some stay for the next file, so they must show while the list is closed.
  const activeOptions = [
    initial && `initial value ${cut(initial, 20)}`,
    nilIsUnknown && "nil is unknown",
    key && `key ${cut(key, 20)}`,
    time && `time ${cut(time, 20)}`,
    ignore && `without ${cut(ignore, 20)}`,
    values && `values ${values === "text" ? "as text" : "parsed"}`,
  ].filter(Boolean);
  return html`<details><summary title="How the history is read and checked">Options${activeOptions.length > 0 ? `: ${activeOptions.join(", ")}` : ""}</summary>
    <div class="options">
      <label for="initial">Initial value</label>
      <input id="initial" type="text" placeholder="nil" title="What a register, or each key of a store, holds initially"
        .value=${initial} @change=${onTextChange("initial")} />
      <label for="nil">A read of nil</label>
      <select id="nil" title="What a read of nil says about the value" @change=${(event: Event) => change({ nilIsUnknown: textOf(event) === "unknown" })}>
        <option value="absent" .selected=${!nilIsUnknown}>there was no value</option>
        <option value="unknown" .selected=${nilIsUnknown}>unknown (Jepsen)</option></select>
      <label for="key">Field of the key</label>
      <input id="key" type="text" placeholder="key" title="The field that says which object a call is about" .value=${key} @change=${onTextChange("key")} />
      <label for="time">Field of the time</label>
      <input id="time" type="text" placeholder="time" title="The field that says when an event happened" .value=${time} @change=${onTextChange("time")} />
      <label for="ignore">Fields to ignore</label>
      <input id="ignore" type="text" title="The fields that do not matter, separated by commas" .value=${ignore} @change=${onTextChange("ignore")} />
      <label for="values">Compare values</label>
      <select id="values" title="Whether spellings such as 5M and 5L, or 007 and 7, are equal"
        @change=${(event: Event) => change({ values: (textOf(event) || undefined) as HistoryOptions["values"] })}>
        <option value="" .selected=${!values}>ask if it matters</option>
        <option value="text" .selected=${values === "text"}>as text</option>
        <option value="parsed" .selected=${values === "parsed"}>parsed</option></select>
      <label for="memory">Memory</label>
      <select id="memory" title="The limit for the states of the search" @change=${(event: Event) => change({ memory: Number(textOf(event)) })}>
        ${MEMORIES.map((one) => html`<option value=${one} .selected=${one === memory}>${one} MiB</option>`)}</select>
    </div>
    ${drawFileButton(ETCD_REPORT_BUTTON, onFolderChosen)}</details>`;
}

/**
 * Draws the caveats of a verdict, with buttons that call `open` to check the history again with another option. `doubt`
 * says what the verdict depends on, and `shortage` that the search ran short of memory.
 */
export function remarksOn(
  { verdict, doubt, shortage, notes }: CheckedHistory,
  source: Source,
  open: (source: Source) => void,
) {
  /**
   * Draws a link that checks the history again with the options in `change`. Only a file or pasted text has options.
   */
  const recheckButton = (label: string, change: HistoryOptions) =>
    source.kind === "text"
      ? html`<button class="link" title="Check the history again with this option"
        @click=${() => open({ ...source, options: { ...source.options, ...change } })}>${label}</button>`
      : nothing;
  const largerMemory = MEMORIES.find(
    (one) => source.kind === "text" && one > (source.options.memory ?? DEFAULT_MEMORY_MIB),
  );
  const remedies = doubt?.remedies.map(
    (remedy, i) => html`${i > 0 ? " or " : " "}${recheckButton(cut(remedy.label, 32), changeOf(remedy))}`,
  );
  return html`${doubt ? html`<p class="check-text">${withCode(doubt.text)}${remedies}</p>` : nothing}
    ${
      shortage && verdict === "undecided"
        ? html`<p class="check-text">${shortage.text} ${largerMemory ? recheckButton(`Allow ${largerMemory} MiB`, { memory: largerMemory }) : nothing}</p>`
        : nothing
    }
    ${notes.map((note) => html`<p class="check-text" role="note">${withCode(note)}</p>`)}`;
}

const changeOf = ({ option, value }: HistoryRemedy): HistoryOptions =>
  option === "nil" ? { nilIsUnknown: value === "unknown" } : { [option]: value };
