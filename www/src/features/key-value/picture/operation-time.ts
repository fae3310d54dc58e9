// The latency of an answered operation, split into network, disk and waiting.

import { span } from "@splitbrain/shared/format.js";
import type { ClientOperation, Micros } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type PropertyValues, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Connection } from "../../../engine/connection.js";
import type { View } from "../../../model/view.js";
import { Connected } from "../../../ui/panel.js";

const PARTS = ["network", "disk", "waiting"] as const;

export function drawOperationTime(
  { returned }: ClientOperation,
  connection: Connection,
  { opened, frame, config }: View,
) {
  // The engine replays the operation to time it, which can take seconds with a user's own program.
  if (!returned || config.program) return nothing;
  const course = `${opened} ${frame.moment.branch}`;
  return html`<sb-operation-time .connection=${connection} .step=${returned.step} .course=${course}></sb-operation-time>`;
}

@customElement("sb-operation-time")
export class OperationTime extends Connected {
  static override styles = css`
    :host {
      font-size: 11px;
    }
    span {
      white-space: nowrap;
    }
    div {
      width: fit-content;
      color: var(--ink);
    }
    span::before {
      content: "";
      display: inline-block;
      width: 8px;
      height: 8px;
      margin: 0 4px;
      background: var(--part);
    }
    svg {
      display: var(--bar, block);
      width: 0;
      min-width: 100%;
      height: 5px;
      margin-top: 2px;
    }
    rect {
      fill: var(--part);
    }
    .network {
      --part: var(--accent);
    }
    .disk {
      --part: var(--ink);
    }
    .waiting {
      --part: var(--faint);
    }
  `;

  /** The step in which the client got the answer. */
  @property({ attribute: false }) step = 0;
  /** The run and the branch of `step`. When they change, the time is asked for again. */
  @property({ attribute: false }) course = "";
  @state() private time: Readonly<Record<(typeof PARTS)[number], Micros>> | null = null;

  protected override willUpdate(changed: PropertyValues) {
    if (changed.has("step") || changed.has("course")) void this.#ask();
  }

  async #ask() {
    const { step, course } = this;
    this.time = null;
    const time = await this.connection.operationTime(step);
    if (step === this.step && course === this.course) this.time = time ?? null;
  }

  override render() {
    const { time } = this;
    if (!time) return nothing;
    const sumOfFirst = (parts: number): Micros => PARTS.slice(0, parts).reduce((sum, part) => sum + time[part], 0);
    const total = sumOfFirst(PARTS.length);

    const labels = PARTS.map(
      (part) => html` <span class=${part}>${part} ${time[part] > 0 ? span(time[part]) : 0}</span>`,
    );
    const bars = PARTS.map((part, i) => svg`<rect class=${part} x=${sumOfFirst(i)} width=${time[part]} height="1" />`);
    return html`<div role="group" aria-label="Latency of the operation"
      title="The messages and disk writes that led to the answer. Waiting is the rest: queues, timeouts and elections">
      <b>${span(total)}</b>${labels}
      <svg viewBox="0 0 ${Math.max(1, total)} 1" preserveAspectRatio="none" aria-hidden="true">${bars}</svg></div>`;
  }
}
