// The clock of a protocol's node in the inspector: what it shows, and the form that sets its offset and its drift.

import { seconds, span } from "@splitbrain/shared/format.js";
import type { Action, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { Connection } from "../../../engine/connection.js";
import { driftName } from "../../../model/faults.js";
import type { View } from "../../../model/view.js";

const MAX_OFFSET_MS = 3_600_000;
const PPM_PER_PERCENT = 10_000;

export function drawClock(connection: Connection, view: View, node: Node) {
  const offset = view.frame.protocol?.clocks[node.id] ?? 0;
  const isInTask = Boolean(connection.story?.allowed(view));
  return html`<div role="group" aria-label="Clock">
    <h3>Clock <span class="soft">· what now() reads</span></h3>
    <dl><dt>time</dt><dd>${seconds(view.frame.moment.at + offset)}</dd>
      <dt>offset</dt><dd>${offset === 0 ? "none" : `${span(Math.abs(offset))} ${offset > 0 ? "ahead" : "behind"}`}</dd>
      <dt>drift</dt><dd>${node.drift === 0 ? "none" : driftName(node.drift)}</dd></dl>
    ${isInTask ? nothing : keyed(node.id, drawForm(connection, node))}</div>`;
}

/** The fields begin empty, because a drifting clock would overwrite the offset while it is typed. */
function drawForm(connection: Connection, { id, name }: Node) {
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.target as HTMLFormElement;
    const [offset, drift] = ["offset", "drift"].map((field) => new FormData(form).get(field));
    const actions: Action[] = [];
    if (offset) actions.push({ do: "clock", node: id, offset: Math.round(Number(offset) * 1000) });
    if (drift) actions.push({ do: "drift", node: id, ppm: Math.round(Number(drift) * PPM_PER_PERCENT) });
    if (actions.length === 0) connection.showNotice("Type an offset or a drift first.");
    else void connection.act(...actions).then(() => form.reset());
  };
  return html`<form class="row clock" aria-label="Set the clock of ${name}" @submit=${submit}>
    <label class="field" title="How far the clock is ahead of true time. A negative number sets it behind">Offset in ms
      <input name="offset" type="number" step="any" min=${-MAX_OFFSET_MS} max=${MAX_OFFSET_MS} placeholder="as it is" /></label>
    <label class="field" title="How much faster than true time it runs. A negative number makes it slow">Drift in %
      <input name="drift" type="number" step="any" min="-50" max="100" placeholder="as it is" /></label>
    <button title="Change the clock at the moment shown (Enter)">Set</button></form>`;
}
