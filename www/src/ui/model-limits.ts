// Says what simulated times leave out. It stands wherever the page measures one.

import { css, html } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { type ManualLink, manualLink } from "./manual.js";
import { Styled } from "./panel.js";

@customElement("sb-model-limits")
export class ModelLimits extends Styled {
  static override styles = css`
    p {
      margin: 0;
      line-height: 1.35;
    }
    a {
      color: var(--accent);
    }
  `;

  @property({ attribute: false }) isJob = false;
  @property({ attribute: false }) hasServiceTime = false;
  @state() private link: ManualLink | null = null;

  protected override async firstUpdated() {
    this.link = await manualLink();
  }

  override render() {
    const cpuTime = this.hasServiceTime ? "CPU time beyond a fixed cost for each message" : "the servers' CPU time";
    const leftOut = this.isJob
      ? "the start of processes, other jobs, and the program's speed: a task's computing time follows from its bytes"
      : `${cpuTime}, garbage collection and TCP's congestion control`;
    return html`<p class="fine">Simulated times include network delay, bandwidth and disk writes. They leave out ${leftOut}.
      ${this.link?.("costs", "Compare with real systems")}</p>`;
  }
}
