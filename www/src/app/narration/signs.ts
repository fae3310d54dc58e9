// The small drawing of each mark in the key of a lesson's picture.

import { css, html, type SVGTemplateResult, svg, type TemplateResult } from "lit";
import type { Mark } from "../../model/key.js";

const box = (className: string) => svg`<rect class=${className} x="1" y="2" width="16" height="10" rx="2.5" />`;
const circle = (className: string, radius: number) => svg`<circle class=${className} cx="9" cy="7" r=${radius} />`;
const path = (className: string, d: string) => svg`<path class=${className} d=${d} />`;

const ARC = "M9 1.5a5.5 5.5 0 1 1-5.5 5.5";
const CROSS = "M6.5 4.5l5 5m0-5l-5 5";
const LINE = "M1 7h16";
const TRIANGLE = "M9 3l4 7H5z";
const TICKED = [circle("ink", 5), path("on-ink", "M6.6 7l1.8 2 3-3.8")];
const HUES = [1, 2, 3].map((hue) => svg`<rect class="hue h${hue}" x=${6 * hue - 6} y="2" width="6" height="10" />`);

/** A text stands for itself. */
const SIGNS: Readonly<Record<Mark, string | SVGTemplateResult | SVGTemplateResult[]>> = {
  committed: box("solid"),
  uncommitted: box("tinted dashed"),
  conflict: [box("tinted dashed"), path("thin", "M2 8l6-6m-4 10l10-10m-4 10l7-7")],
  missing: box("warning dashed"),
  unsaved: circle("hollow", 3),
  applied: path("faint thick", LINE),
  "commit-line": path("", "M9 0v14"),
  "match-index": path("solid", TRIANGLE),
  "next-index": path("hollow", TRIANGLE),
  "own-snapshot": box("recessed"),
  "installed-snapshot": box("ink"),
  folded: path("faint", "M2 3v8m4.5 0V3m4.5 0v8m4.5 0V3"),
  "snapshot-tag": "≤ 5",
  members: "S123",
  joint: "→S345",
  put: "x=1",
  append: "x+1",
  cas: "x~1",
  get: "x?",
  delete: "x−",
  "short-term": "t2",
  "replaced-term": "was 2",
  request: "C1 #2",
  "seen-before": box("warning"),
  version: "v2",
  "not-member": circle("faint", 5.5),
  "vote-granted": TICKED,
  "vote-refused": [circle("hollow", 5), path("", CROSS)],
  "vote-asked": circle("hollow dashed", 5),
  copy: TICKED,
  "no-copy": circle("hollow", 5),
  term: HUES,
  "election-timer": path("soft thick", ARC),
  "heartbeat-timer": path("soft dashed", ARC),
  write: path("thin", "M9 2a5 5 0 0 1 5 5"),
  message: circle("solid", 2.5),
  reply: circle("hollow soft", 3),
  "lost-message": path("warning thin", CROSS),
  waiting: path("faint dashed", LINE),
  partition: path("warning dashed thick", LINE),
  cut: [path("warning thin", "M0 7h4m10 0h4"), path("warning", CROSS)],
  held: path("warning", "M7 3v8m4-8v8"),
  violation: box("broken"),
  effect: circle("accent", 4),
  "reduce-task": HUES,
  "followed-key": box("highlight"),
  temporary: box("soft dashed"),
  abandoned: box("warning dashed"),
  repeated: "×3",
  more: "+2",
  replica: "W1",
  progress: [path("faint thin", LINE), path("thick", "M1 7h9")],
  transfer: path("soft dashed", LINE),
  "job-message": svg`<rect class="solid" x="5" y="4" width="8" height="6" rx="1.5" />`,
  "job-reply": svg`<rect class="hollow soft" x="5" y="4" width="8" height="6" rx="1.5" />`,
  slow: "▾",
  "raft-leader": box("solid"),
};

export function drawSign(mark: Mark): TemplateResult {
  const sign = SIGNS[mark];
  return typeof sign === "string"
    ? html`<b>${sign}</b>`
    : html`<svg viewBox="0 0 18 14" aria-hidden="true">${sign}</svg>`;
}

export const signStyle = css`
  svg {
    flex: none;
    width: 18px;
    height: 14px;
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  b {
    font-family: var(--mono);
    font-weight: 600;
    color: var(--ink);
  }
  .thin {
    stroke-width: 1;
  }
  .thick {
    stroke-width: 2.5;
  }
  .dashed {
    stroke-dasharray: 3 2;
  }
  .solid,
  .tinted,
  .soft {
    stroke: var(--soft);
  }
  .solid {
    fill: var(--soft);
  }
  .tinted,
  .hollow {
    fill: var(--card);
  }
  .ink {
    fill: var(--ink);
  }
  .accent {
    fill: var(--accent);
    stroke: none;
  }
  .on-ink {
    stroke: var(--ground);
  }
  .faint,
  .recessed {
    stroke: var(--faint);
  }
  .recessed {
    fill: var(--recessed);
  }
  .warning {
    stroke: var(--warn);
  }
  .broken {
    stroke: var(--broken);
  }
  .hue {
    fill: var(--fill);
    stroke: none;
  }
  .highlight {
    fill: var(--highlight);
    stroke: none;
  }
`;
