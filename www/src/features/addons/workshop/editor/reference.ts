// The reference below the editor: the structure of a protocol in a few sentences, and the API.

import { html, type TemplateResult } from "lit";
import { withCode } from "../../../../ui/dom/inline-code.js";
import type { Api, Builtin } from "./api.js";

/** The heading of each group of built-ins, by its first entry. */
const HEADINGS: Readonly<Record<string, string>> = {
  disk: "State",
  start: "Handlers, requests and labels",
  nodes: "Names",
  send: "In a handler",
  assume: "Assumptions",
  cluster: "Nodes and roles",
  always: "Properties",
  isUp: "Crashes and histories in a property",
};

const rows = (builtins: readonly Builtin[]) =>
  html`<dl>${builtins.map(({ usage, about, options }, i) => {
    // Several handlers take the same options, which are listed after the last one.
    const isRepeated = builtins[i + 1]?.options[0]?.about === options[0]?.about;
    return html`<dt>${usage}</dt><dd>${withCode(about)}</dd>${optionRows(isRepeated ? [] : options)}`;
  })}</dl>`;

const optionRows = (fields: readonly Builtin[], prefix = ""): TemplateResult[] =>
  fields.map(
    ({ name, about, options }) =>
      html`<dt class="option">${prefix}${name}</dt><dd>${withCode(about)}</dd>${optionRows(options, `${name}.`)}`,
  );

export function drawReference({ groups, asked }: Api) {
  return html`<p>Every node runs the same program. Its top level declares state, handlers, requests and properties; then the node does nothing but
      run one handler at a time. All that it remembers must be in <code>disk</code> or <code>memory</code>, as numbers, strings, arrays and plain
      objects: no <code>Map</code> or <code>Set</code> there, and no <code>let</code> at the top level. A timer fires once, so a node that
      repeats something calls <code>after</code> in <code>start</code>, and again in the timer's handler.</p>
    ${groups.map((group) => html`<h3>${HEADINGS[group[0]?.name ?? ""] ?? "More"}</h3>${rows(group)}`)}
    <h3>A request in <code>asked</code></h3>${rows(asked)}`;
}
