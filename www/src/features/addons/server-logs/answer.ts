// Draws the headline, the verdicts with their findings, and what happened.

import {
  firstViolation,
  hasFindings,
  isUnderstood,
  lengthOf,
  safetySentence,
  worstOutage,
} from "@splitbrain/shared/addons/server-logs/answer.js";
import { count, cut, inWords, sentencesOf } from "@splitbrain/shared/format.js";
import type { Rule } from "@splitbrain/shared/internal/engine.js";
import type { LogFinding, LogsReport, LogVerdict } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { addressOfRows } from "../../../model/places.js";
import { textOf } from "../../../ui/dom/dom.js";
import { withCode } from "../../../ui/dom/inline-code.js";
import type { Drawn } from "./drawn.js";
import { lineLink, showPicture } from "./element.js";
import { reading } from "./reading.js";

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

export function drawHeadline({ report }: Drawn) {
  if (reading.rowsOfTerms !== null && !isUnderstood(report))
    return html`<div class="answer-text"><h1>This looks like a drawing of Raft logs.</h1>
      <p><a href=${addressOfRows(reading.rowsOfTerms)}>Open it in Ask about logs</a>. If a server printed it, add patterns for its lines here.</p></div>`;

  const { headline, detail } = answerOf(report);
  return html`<div class="answer-text">
    <h1>${headline}</h1>
    <p>${detail} <span>${coverageOf(report)}</span> ${report.parts.length > 1 ? partChoice(report) : nothing}</p>
  </div>`;
}

/** Says how much of the logs is understood. */
function coverageOf(report: LogsReport): string {
  if (!isUnderstood(report)) return "Add patterns for two or three kinds of line to draw and check these logs.";
  if (report.parts.length === 0) return "There are no elections to draw or check.";
  const sum = (field: "lines" | "facts") => report.files.reduce((all, file) => all + file[field], 0);
  const servers = new Set([...report.servers, ...report.parts.flatMap((part) => part.servers)]);
  return `${count(servers.size, "server")}. ${sum("facts").toLocaleString("en")} of ${count(sum("lines"), "line")} are understood.`;
}

/** The report has the rest of a long text. */
const firstSentence = (text: string) => sentencesOf(text)[0];

/** Returns the gravest thing that the logs show. */
function answerOf(report: LogsReport): { headline: unknown; detail?: unknown } {
  if (!isUnderstood(report)) return { headline: "These logs have an unknown format." };
  const violation = firstViolation(report, report.part) ?? firstViolation(report);
  const place = violation?.places.at(-1);
  if (violation)
    return {
      headline: html`<span class="broken" aria-hidden="true">✕ </span>${violation.sentence}`,
      detail: place && html`Violated at ${lineLink(place, violation.part)}.`,
    };
  const [alert] = report.alerts;
  if (alert) return { headline: html`<span class="warn" aria-hidden="true">▲ </span>${firstSentence(alert.sentence)}` };
  const { headline, outages, outages_omitted } = report.incident;
  if (headline) return { headline };
  const outage = worstOutage(report.incident);
  if (!outage || hasFindings(report)) return { headline: safetySentence(report) };
  const { id, title, basis } = outage.cause;
  const who = outage.scope === "cluster" ? "The cluster had" : `${outage.servers.join(", ")} knew`;
  const others = outages.length + outages_omitted - 1;
  return {
    headline: `${who} no leader ${lengthOf(outage) ? `for ${lengthOf(outage)}` : `at ${outage.from.text}`}.`,
    detail: html`<b>${id === "unknown" ? "The cause is unknown." : `Cause: ${title} (${basis}).`}</b>
      ${outage.to ? "" : "Its end is unknown."} ${others > 0 ? `${count(others, "more outage")}.` : ""}`,
  };
}

const partChoice = ({ parts, part }: LogsReport) =>
  html`<label class="small">Shown <select title="The logs have several groups or tests"
    @change=${(event: Event) => void reading.showPart(Number(textOf(event)))}>
    ${parts.map(
      ({ name, servers, facts, broken }, i) => html`<option value=${i}
      .selected=${i === part}>${broken ? "✕ " : ""}${name} (${cut(servers.join(", "), 40)}; ${count(facts, "fact")})</option>`,
    )}
  </select></label>`;

/** Draws the verdicts, the violations first. Without a finding they are folded into one line. */
export function drawVerdicts({ report }: Drawn, links: FindingLinks) {
  if (report.parts.length === 0 && isUnderstood(report)) return nothing;
  const sorted = Object.keys(OUTCOMES).flatMap((wanted) => report.verdicts.filter(({ outcome }) => outcome === wanted));
  const earliest = ({ outcome, findings }: LogVerdict) =>
    outcome === "broken" ? (findings[0]?.fact ?? 0) : Number.MAX_SAFE_INTEGER;
  sorted.sort((a, b) => earliest(a) - earliest(b));
  const verdicts = html`<ul class="verdicts" aria-label="Verdicts">${sorted.map((verdict) => drawVerdict(verdict, links))}</ul>`;
  return hasFindings(report)
    ? verdicts
    : html`<section class="safety" aria-label="Safety"><h2>Safety</h2><details><summary>${safetySentence(report)}</summary>${verdicts}</details></section>`;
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

/**
 * Draws a finding with its lines, the rule that prevents it, its story, and what to check in one's own code. `shownText`
 * stands above it.
 */
function drawFinding(
  { sentence, places, part, repeats, rule, story, advice }: LogFinding,
  shownText: string,
  { rules, openStory }: FindingLinks,
) {
  const known = rules.find(({ name }) => name === rule);
  const { parts = [] } = reading.drawn?.report ?? {};
  return html`<div class="finding">
    ${shownText.includes(sentence) ? nothing : html`<p>${sentence}</p>`}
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
    return html`<section><p class="empty">No understood line shows an election or a restart.</p></section>`;
  const choose = (event: Event, fact: number) => {
    showPicture(event);
    reading.chooseFact(fact);
  };
  return html`<ol class="event-list" aria-label="What happened">${report.story.map(
    ({
      sentence,
      fact,
    }) => html`<li><button title="Show its line, and its place in the picture" aria-current=${reading.chosen?.fact === fact}
      @click=${(event: Event) => choose(event, fact)}><span class="mono soft">${axis.clock(fact, axis.needsDays ? "day" : "time")}</span>
      <span>${sentence}</span></button></li>`,
  )}</ol>`;
}
