// The clients' latest operations as bars, with a lane for each client. Only the order of events matters to
// linearizability, so each event has a column of its own.

import type { ClientOperation } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type SVGTemplateResult, svg, type TemplateResult } from "lit";
import { customElement } from "lit/decorators.js";
import { argumentsOf } from "../../../model/command-words.js";
import { marks } from "../../../model/marks.js";
import { isOperation } from "../../../model/operation-trace.js";
import { nameIn } from "../../../model/view.js";
import { send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";

const MAX_OPERATIONS = 6;
/** The heights of a lane and of its bars, and the room for the caption, in pixels. */
const LANE = 76;
const BAR = 60;
const CAPTION = 64;
/** A figure keeps its height, and its other stops may show the servers. */
const MIN_FIGURE_HEIGHT = 340;
/** The room for the clients' names, in percent of the width. */
const NAMES = 8;
/** A shorter history leaves room, so that its bars stay in place while it grows. */
const MIN_COLUMNS = 12;

@customElement("sb-history-bars")
export class HistoryBars extends Panel {
  static override styles = css`
    :host {
      display: grid;
      align-content: safe center;
      padding: 4px 8px;
      overflow: auto;
    }
    figure {
      margin: 0;
      padding: 8px;
      border: 1px solid var(--line);
      border-radius: 12px;
      background: var(--card);
    }
    figcaption {
      display: flex;
      justify-content: space-between;
      font-weight: 600;
    }
    svg {
      display: block;
      width: 100%;
      font: 600 12px var(--mono);
      fill: var(--ink);
    }
    rect {
      fill: var(--recessed);
      stroke: var(--soft);
    }
    circle {
      fill: var(--accent);
    }
    .unexplained rect {
      stroke: var(--broken);
      stroke-width: 3;
    }
  `;

  constructor() {
    super();
    new ShownNeed(this, { askedOperations: MAX_OPERATIONS });
  }

  get #clients() {
    return this.view.frame.nodes.filter(({ kind }) => kind === "client");
  }

  get wantedHeight(): number {
    return Math.max(MIN_FIGURE_HEIGHT, CAPTION + this.#clients.length * LANE);
  }

  protected override updated() {
    send(this, "sb-drawn", null);
  }

  override render() {
    const { frame, operations: newestFirst } = this.view;
    const operations = newestFirst.slice(0, MAX_OPERATIONS).reverse();
    const { verdict, operation: unexplained } = frame.linearizability;
    const clients = this.#clients;

    const endOf = ({ returned }: ClientOperation): number => returned?.step ?? Number.POSITIVE_INFINITY;
    const steps = [
      ...new Set(
        operations.flatMap((operation) => [
          operation.called.step,
          operation.committed?.step ?? endOf(operation),
          endOf(operation),
        ]),
      ),
    ];
    steps.sort((a, b) => a - b);
    const columnWidth = (99 - NAMES) / (Math.max(steps.length, MIN_COLUMNS) - 1);
    const xOf = (step: number): number => NAMES + steps.indexOf(step) * columnWidth;
    const topOf = (client: number): number => clients.findIndex(({ id }) => id === client) * LANE + (LANE - BAR) / 2;

    const drawBar = (operation: ClientOperation): SVGTemplateResult => {
      // A bar without a dot is as wide as one with it, so that its text has room.
      const to = xOf(endOf(operation));
      const from = Math.min(xOf(operation.called.step), to - 1.8 * columnWidth);
      const top = topOf(operation.client);
      const isUnexplained = verdict === "violated" && unexplained && isOperation(operation, unexplained);
      const lines = linesOf(operation).map(
        (line, i) => svg`<text x="${(from + to) / 2}%" y=${top + 17 + 15 * i} text-anchor="middle">${line}</text>`,
      );
      return svg`<g class=${isUnexplained ? "unexplained" : ""}>
        <rect x="${from}%" y=${top} width="${to - from}%" height=${BAR} rx="6" />${lines}
        ${operation.committed ? svg`<circle data-mark=${marks("effect")} cx="${xOf(operation.committed.step)}%" cy=${top + 47} r="6" />` : nothing}</g>`;
    };
    const description = operations
      .map((operation) => `${nameIn(frame, operation.client)}: ${linesOf(operation).join(" ")}`)
      .join(", ");
    return html`<figure><figcaption><span>Time →</span> ${this.#drawVerdict()}</figcaption>
      <svg role="img" aria-label=${description} height=${clients.length * LANE}>
        ${clients.map(({ id, name }) => svg`<text x="0" y=${topOf(id) + BAR / 2 + 4}>${name}</text>`)}
        ${operations.map(drawBar)}
      </svg></figure>`;
  }

  #drawVerdict(): TemplateResult | typeof nothing {
    const { verdict } = this.view.frame.linearizability;
    if (verdict === "violated") return html`<span class="broken">✕ Not linearizable</span>`;
    return verdict === "linearizable" ? html`<span class="good">✓ Linearizable</span>` : nothing;
  }
}

/** Returns the two lines in a bar: `put` and `x 1`, or `get` and `x→1`. */
function linesOf({ command, returned }: ClientOperation): string[] {
  if (command.kind === "opaque") return [command.value];
  const rest = argumentsOf(command).join(" ");
  return [command.kind, command.kind === "get" ? `${rest}→${returned?.reply ?? "…"}` : rest];
}
