// One finding of the trial: the key, its two results side by side, and the remedy.

import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import type { Finding, TrialResult } from "../../../model/job.js";
import { Dialog } from "../../../ui/dialog.js";

@customElement("sb-job-finding")
export class FindingDialog extends Dialog {
  static override styles = css`
    dialog {
      width: min(680px, (100vw - 24px) / var(--zoom));
      font-size: 14px;
      line-height: 1.45;
      overflow-wrap: anywhere;
    }
    .results {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(240px, 100%), 1fr));
      gap: 8px 12px;
    }
    .result {
      display: grid;
      grid-row: span 3;
      grid-template-rows: subgrid;
      gap: 4px;
      padding: 8px 12px 12px;
      border: 1px solid var(--line);
      border-radius: 10px;
    }
    h3 {
      margin: 0;
    }
    code {
      padding: 1px 4px;
      border-radius: 4px;
      background: var(--recessed);
      font-family: var(--mono);
      white-space: pre-wrap;
    }
    pre {
      max-height: none;
      padding: 4px 8px;
      white-space: pre-wrap;
    }
    .output {
      font-weight: 700;
    }
  `;

  @state() private finding: Finding | null = null;

  protected get heading(): string {
    return this.finding?.title ?? "Warning";
  }

  showFinding(finding: Finding): void {
    this.finding = finding;
    this.show();
  }

  protected body() {
    if (!this.finding) return html``;
    const { key, step, results, remedy } = this.finding;
    return html`${step === null ? nothing : html`<p class="soft">In “${step}” of the chain</p>`}
      ${key === null ? nothing : html`<p>For the key <code>${key === "" ? "“”" : key}</code>:</p>`}
      <div class="results">${results.map(drawResult)}</div>
      <p>${remedy}</p>`;
  }
}

function drawResult(result: TrialResult) {
  const { condition, quotedValues: values = result.values } = result;
  return html`<div class="result" role="group" aria-label=${condition}>
    <h3>${condition}</h3>
    <div>${values.length > 0 ? html`<p class="fine">First values</p><pre>${values.join("\n")}</pre>` : nothing}</div>
    <div>${drawOutput(result)}</div>
  </div>`;
}

function drawOutput({ lines, failure }: TrialResult) {
  if (failure !== null) return html`<p class="fine">The program fails</p><pre class="warn">${failure}</pre>`;
  return html`<p class="fine">Output</p>
    ${lines.length > 0 ? html`<pre class="output">${lines.join("\n")}</pre>` : html`<p><i>No line</i></p>`}`;
}
