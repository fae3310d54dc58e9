// The logs as a panel of their own, for an author's `panel="logs"`. In the laboratory they stand on the stage.

import { css, html } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Highlight } from "../../model/operation-trace.js";
import { onlyRaft } from "../../ui/only-raft.js";
import { drawEmpty, Panel } from "../../ui/panel.js";
import { preferredHeight } from "../run/ring/log-grid.js";
import { drawRecent } from "../run/steps/recent.js";
import { stepStyle } from "../run/steps/step-row.js";

@customElement("sb-logs")
export class Logs extends Panel {
  static override styles = [
    stepStyle,
    css`
      section:first-child {
        padding-block: 6px;
      }
    `,
  ];

  @property({ attribute: false }) highlight: Highlight | null = null;

  override render() {
    const { connection, view } = this;
    if (view.frame.protocol) return onlyRaft("the logs of Raft's servers");
    if (view.logs.rows.length === 0) return drawEmpty("No server of this cluster runs Raft, so there are no logs.");
    return html`<section><sb-log-grid .connection=${connection} .view=${view} .highlight=${this.highlight}></sb-log-grid></section>
      ${drawRecent(connection, view, 8)}`;
  }

  protected override updated() {
    const grid = this.renderRoot.querySelector<HTMLElement>("sb-log-grid");
    grid?.style.setProperty("height", `${preferredHeight(this.view.logs.rows.length)}px`);
  }
}
