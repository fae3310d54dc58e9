// Draws the report on the logs: the headline, the verdicts with their findings, and what happened.

import { count, inWords } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import type { Rule } from "splitbrain";
import type { LogFinding, LogsReport, LogVerdict } from "splitbrain/extras";
import { textOf } from "../../ui/dom/dom.js";
import { withCode } from "../../ui/dom/inline-code.js";
import type { Drawn } from "./drawn.js";
import { lineLink, showPicture } from "./element.js";
import { firstViolation, reading } from "./reading.js";

/** How each outcome is shown, in the order of the list. */
export const OUTCOMES = {
  broken: { sign: "✕", words: "violated", style: "broken" },
  holds: { sign: "✓", words: "holds", style: "good" },
  unknown: { sign: "?", words: "cannot tell", style: "soft" },
} as const;

/** The findings of a property that are shown without a click. */
const FIRST_FINDINGS = 2;

export interface FindingLinks {
  readonly rules: readonly Rule[];
  openStory(name: string): void;
}

export const isUnderstood = ({ files }: LogsReport): boolean => files.some(({ facts }) => facts > 0);

export function drawHeadline({ report }: Drawn) {
  const violation = firstViolation(report, report.part) ?? firstViolation(report);
  const place = violation?.places.at(-1);
  const sum = (field: "lines" | "facts") => report.files.reduce((all, file) => all + file[field], 0);
  return html`<div class="say">
    <h1>${violation ? html`<span class="broken" aria-hidden="true">✕ </span>${violation.sentence}` : headlineWithoutViolation(report)}</h1>
    <p>${place ? html`Violated at ${lineLink(place, violation?.part)}. ` : nothing}${
      isUnderstood(report)
        ? `${count(report.servers.length, "server")}. ${sum("facts").toLocaleString("en")} of ${count(sum("lines"), "line")} are understood.`
        : "Add patterns for two or three kinds of line to draw and check these logs."
    } ${report.parts.length > 1 ? partChoice(report) : nothing}</p>
  </div>`;
}

function headlineWithoutViolation(report: LogsReport): string {
  if (!isUnderstood(report)) return "These logs have an unknown format.";
  const { verdicts } = report;
  if (verdicts.some(({ findings }) => findings.length > 0))
    return "Some lines look wrong, but these logs do not prove it.";
  const holding = verdicts.filter(({ outcome }) => outcome === "holds").length;
  if (holding === 0) return "These logs have too little information for a verdict.";
  const rest = holding < verdicts.length ? `, ${verdicts.length - holding} without a verdict` : "";
  return `No violation found: ${count(holding, "property holds", "properties hold")}${rest}.`;
}

const partChoice = ({ parts, part }: LogsReport) =>
  html`<label class="small">Shown <select title="The logs have several groups or tests"
    @change=${(event: Event) => void reading.showPart(Number(textOf(event)))}>
    ${parts.map(
      ({ name, facts, broken }, i) => html`<option value=${i}
      .selected=${i === part}>${broken ? "✕ " : ""}${name} (${count(facts, "fact")})</option>`,
    )}
  </select></label>`;

/** Draws the verdicts, the violations first, and the remarks that could change them. */
export function drawVerdicts({ report }: Drawn, links: FindingLinks) {
  const sorted = Object.keys(OUTCOMES).flatMap((wanted) => report.verdicts.filter(({ outcome }) => outcome === wanted));
  const earliest = ({ outcome, findings }: LogVerdict) =>
    outcome === "broken" ? (findings[0]?.fact ?? 0) : Number.MAX_SAFE_INTEGER;
  sorted.sort((a, b) => earliest(a) - earliest(b));
  const verdicts = html`<ul class="verdicts" aria-label="Verdicts">${sorted.map((verdict) => drawVerdict(verdict, links))}</ul>`;
  // If no violation is found, a remark may say why: for example, a pattern matches no line.
  return html`${firstViolation(report) ? [verdicts, drawRemarks(report)] : [drawRemarks(report), verdicts]}
    ${report.clocks ? html`<section aria-label="Clocks"><h2>Clocks</h2><p>${report.clocks}</p></section>` : nothing}`;
}

/** Draws what the engine has assumed or passed over. */
export const drawRemarks = ({ remarks }: LogsReport) =>
  remarks.length > 0
    ? html`<section class="remarks" aria-label="Remarks"><h2>Remarks</h2>${remarks.map((text) => html`<p>${withCode(text)}</p>`)}</section>`
    : nothing;

function drawVerdict({ outcome, title, sentence, findings }: LogVerdict, links: FindingLinks) {
  const { sign, words, style } = OUTCOMES[outcome];
  const drawn = findings.map((finding) => drawFinding(finding, sentence, links));
  const more = drawn.slice(FIRST_FINDINGS);
  return html`<li class=${outcome}>
    <h2><i class=${style} aria-hidden="true">${sign}</i><span>${title}</span> <b class=${style}>${words}</b></h2>
    <p class=${findings.length > 0 ? "" : "soft"}>${withCode(sentence)}</p> ${drawn.slice(0, FIRST_FINDINGS)}
    ${more.length > 0 ? html`<details><summary>${count(more.length, "more finding")}</summary>${more}</details>` : nothing}
  </li>`;
}

/** Draws a finding with its lines, the rule that prevents it, its story, and what to check in one's own code. `said` stands above it. */
function drawFinding(
  { sentence, places, part, repeats, rule, story, advice }: LogFinding,
  said: string,
  { rules, openStory }: FindingLinks,
) {
  const known = rules.find(({ name }) => name === rule);
  const { parts = [] } = reading.drawn?.report ?? {};
  return html`<div class="finding">
    ${said.includes(sentence) ? nothing : html`<p>${sentence}</p>`}
    <dl>
      <dt>${places.length > 1 ? "Lines" : "Line"}</dt>
      <dd>${places.map((place) => html`${lineLink(place, part)} `)}${parts.length > 1 ? `in ${parts[part]?.name} ` : ""}${
        repeats > 0 ? html`<span class="soft">and ${count(repeats, "more line")}</span>` : nothing
      }</dd>
      ${advice ? html`<dt>Check</dt><dd>${withCode(advice)}</dd>` : nothing}
      ${
        rule
          ? html`<dt>Rule</dt>
        <dd><b>${inWords(rule)}</b>${known ? html`<span class="soft"> ${known.section}. ${known.sentence}</span>` : nothing}</dd>`
          : nothing
      }
    </dl>
    ${
      story
        ? html`<button class="link" title="Opens a short story. Back returns to your logs"
      @click=${() => openStory(story)}>See this bug in a story</button>`
        : nothing
    }
  </div>`;
}

/** Draws what happened. Each sentence leads to its line. */
export function drawStory({ report, axis }: Drawn) {
  if (report.story.length === 0)
    return html`<section><p class="empty">These logs name no leader, no restart and no long silence.</p></section>`;
  const choose = (event: Event, fact: number) => {
    showPicture(event);
    reading.chooseFact(fact);
  };
  return html`<ol class="beats" aria-label="What happened">${report.story.map(
    ({
      sentence,
      fact,
    }) => html`<li><button title="Show its line, and its place in the picture" aria-current=${reading.chosen?.fact === fact}
      @click=${(event: Event) => choose(event, fact)}><span class="mono soft">${axis.clock(fact, axis.needsDays ? "day" : "time")}</span>
      <span>${sentence}</span></button></li>`,
  )}</ol>`;
}
