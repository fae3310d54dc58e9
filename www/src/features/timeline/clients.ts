// A chart under the timeline: how many answers clients receive over time, and how long they wait for them, with the faults marked.

import { sentence, span } from "@splitbrain/shared/format.js";
import { css, html, LitElement } from "lit";
import { customElement, property, query } from "lit/decorators.js";
import type { Connection } from "../../engine/connection.js";
import { MarkIndex } from "../../model/mark-index.js";
import type { View } from "../../model/view.js";
import { blank, FONT } from "../../ui/dom/canvas.js";
import { plain, type Theme } from "../../ui/style/palette.js";
import { forVisible, type Scale, xOf } from "./scale.js";
import { inWords, rates } from "./served.js";

/** The heights of the two parts, in pixels. */
const WAITS = 38;
const ANSWERS = 24;
const GAP = 6;

@customElement("sb-clients")
export class Clients extends LitElement {
  static override styles = css`
    :host {
      display: block;
    }
    canvas {
      display: block;
      width: 100%;
      height: 70px;
    }
    p {
      height: 22px;
      margin: 0 0 0 8px;
      overflow: hidden;
      text-align: center;
      font-size: 12px;
      color: var(--soft);
    }
  `;

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view!: View;
  @property({ attribute: false }) scale!: Scale;
  @property() theme: Theme = "light";
  @query("canvas") private canvas!: HTMLCanvasElement | null;

  /** Stops asking the engine for the clients' response times (`service`), because only this chart needs them. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    this.connection.service = false;
  }

  /** Asks the engine to include the clients' response times (`service`) in each view, and fetches a view that has them. */
  override connectedCallback() {
    super.connectedCallback();
    this.connection.service = true;
    void this.connection.refresh();
  }

  override render() {
    const { service } = this.view;
    return html`<canvas role="img" aria-label="Answers to clients over time: ${service ? inWords(service) : "not known yet"}"></canvas>
      <p aria-hidden="true">${service ? sentence(inWords(service)) : ""}</p>`;
  }

  /** Paints the chart: for each period the longest and the average wait above, the rate of answers below, and a line at each fault. */
  protected override updated() {
    const { canvas, view, scale, theme } = this;
    const { width, height } = canvas?.getBoundingClientRect() ?? { width: 0, height: 0 };
    const ink = canvas && width > 0 ? blank(canvas, width, height) : null;
    const { service, now } = view;
    if (!ink || !service) return;
    /** The x at which period number `i` begins. */
    const left = (i: number) => xOf(scale, i * service.period);
    /** The x at which period number `i` ends, or that of now if it is not over. */
    const right = (i: number) => xOf(scale, Math.min((i + 1) * service.period, now));

    ink.fillStyle = plain("hold", theme);
    ink.globalAlpha = 0.5;
    forVisible(
      MarkIndex.of(view.marks).ofKind("fault"),
      ({ at }) => at,
      scale,
      1,
      ({ at }, x) => {
        if (at <= now) ink.fillRect(x - 0.5, 0, 1, height);
      },
    );

    const longestWait = Math.max(1, ...service.longest);
    /** The y for a wait of this length; the longest wait is at the top. */
    const y = (waited: number) => WAITS - (WAITS - 3) * (waited / longestWait);
    const rate = rates(service, now);
    const highestRate = Math.max(1, ...rate);
    const bottom = WAITS + GAP + ANSWERS;
    service.answers.forEach((answers, i) => {
      if (answers === 0) return;
      const barWidth = Math.max(1, right(i) - left(i) - 0.7);
      // The longest wait is pale, the average a line in it.
      ink.fillStyle = plain("accent", theme);
      ink.globalAlpha = 0.25;
      ink.fillRect(left(i), y(service.longest[i] ?? 0), barWidth, WAITS - y(service.longest[i] ?? 0));
      ink.globalAlpha = 1;
      ink.fillRect(left(i), y(service.average[i] ?? 0) - 1, barWidth, 2);
      ink.fillStyle = plain("soft", theme);
      const barHeight = (ANSWERS * (rate[i] ?? 0)) / highestRate;
      ink.fillRect(left(i), bottom - barHeight, barWidth, barHeight);
    });

    ink.globalAlpha = 1;
    ink.fillStyle = plain("line", theme);
    ink.fillRect(scale.left, WAITS, scale.right - scale.left, 1);
    ink.fillRect(scale.left, bottom, scale.right - scale.left, 1);
    ink.fillStyle = plain("soft", theme);
    ink.font = `11px ${FONT}`;
    ink.textAlign = "right";
    ink.textBaseline = "middle";
    /** Writes a text left of the chart, at the height `at`. */
    const label = (text: string, at: number) => ink.fillText(text, scale.left - 4, at, scale.left - 8);
    label("wait", WAITS / 2 + 7);
    label("answers", bottom - ANSWERS / 2 + 6);
    label(service.answers.length > 0 ? `≤ ${span(longestWait)}` : "", WAITS / 2 - 7);
    label(service.answers.length > 0 ? `≤ ${Math.round(highestRate)}/s` : "", bottom - ANSWERS / 2 - 7);
  }
}
