// Draws the incident report: alerts, the first paragraph, the leaders, and each outage with its cause. The verdicts
// follow, unless one has a finding.

import {
  HEADINGS,
  hasFindings,
  isInferred,
  lengthOf,
  outageName,
  timesOf,
  worstOutage,
} from "@splitbrain/shared/addons/server-logs/answer.js";
import { count, inWords } from "@splitbrain/shared/format.js";
import type {
  LogAlert,
  LogCause,
  LogLeaderChange,
  LogOutage,
  LogPlace,
  LogStatement,
  LogWarning,
} from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { withCode } from "../../../ui/dom/inline-code.js";
import { drawRemarks, drawVerdicts, type FindingLinks } from "./answer.js";
import type { Drawn } from "./drawn.js";
import { lineLink, showPicture } from "./element.js";
import { reading } from "./reading.js";

/** The rows of a list that are shown without a click. */
const FIRST_ROWS = 5;
const BASES = { logged: "The lines say this", inferred: "The lines suggest this, but none says it" };

export function drawReport(drawn: Drawn, links: FindingLinks) {
  const { report } = drawn;
  const { summary, leaders, leaders_omitted, outages, outages_omitted, warnings, errors, errors_omitted, missing } =
    report.incident;
  const worst = worstOutage(report.incident);
  const verdicts = drawVerdicts(drawn, links);
  return html`${report.alerts.map(drawAlert)} ${hasFindings(report) ? verdicts : nothing}
    ${summary.length > 0 ? drawSummary(summary) : nothing}
    ${section(HEADINGS.leaders, folded(leaders.map(drawLeader)), leaders_omitted)}
    ${section(
      HEADINGS.outages,
      outages.map((outage, i) => drawOutage(outage, i + 1, outage === worst, links)),
      outages_omitted,
    )}
    ${section(outages.length > 0 ? HEADINGS.otherWarnings : HEADINGS.warnings, folded(warnings.map(drawWarning)))}
    ${section(
      HEADINGS.errors,
      errors.map(({ sentence, place }) => html`<p>${sentence} ${lineLink(place)}</p>`),
      errors_omitted,
    )}
    ${section(HEADINGS.missing, missing.map(paragraph))}
    ${section(HEADINGS.servers, folded(report.identities.map(({ sentence, guessed }) => html`<p class=${guessed ? "warn" : ""}>${withCode(sentence)}</p>`)))}
    ${drawRemarks(report)} ${hasFindings(report) ? nothing : verdicts}
    ${section(HEADINGS.clocks, report.clocks ? [paragraph(report.clocks)] : [])}`;
}

const paragraph = (text: string) => html`<p>${withCode(text)}</p>`;

const section = (title: string, rows: readonly unknown[], omitted = 0) =>
  rows.length > 0
    ? html`<section aria-label=${title}><h2>${title}</h2>${rows}
      ${omitted > 0 ? html`<p class="soft">${count(omitted, "more is", "more are")} not listed.</p>` : nothing}</section>`
    : nothing;

const folded = (rows: readonly unknown[]): readonly unknown[] =>
  rows.length > FIRST_ROWS + 1
    ? [
        ...rows.slice(0, FIRST_ROWS),
        html`<details><summary>${rows.length - FIRST_ROWS} more</summary>${rows.slice(FIRST_ROWS)}</details>`,
      ]
    : rows;

const drawLines = (places: readonly LogPlace[]) =>
  places.length > 0
    ? html`<dt>${places.length > 1 ? "Lines" : "Line"}</dt><dd>${places.map((place) => html`${lineLink(place)} `)}</dd>`
    : nothing;

const drawBasis = (basis: keyof typeof BASES) =>
  html`<span class="basis ${basis}" title=${BASES[basis]}>${basis}</span>`;

const drawAlert = ({ sentence, places, advice }: LogAlert, index: number) =>
  html`<section aria-label="Alert ${index + 1}"><h2 class="warn">Alert</h2><div class="finding">${paragraph(sentence)}
    <dl>${drawLines(places)}<dt>Check</dt><dd>${withCode(advice)}</dd></dl></div></section>`;

/** Links between the sentences would make the paragraph hard to read, so they stand below it. */
const drawSummary = (summary: readonly LogStatement[]) =>
  html`<section aria-label="Summary">
    <p class="summary">${summary.map(drawStatement)}</p>
    <details ?hidden=${summary.every(({ places }) => places.length === 0)}>
      <summary>The lines behind this${summary.some(isInferred) ? " (* is inferred from them)" : ""}</summary>
      ${summary.map(drawEvidence)}
    </details></section>`;

function drawStatement(statement: LogStatement) {
  const star = html`<span class="soft" role="img" aria-label="inferred" title=${BASES.inferred}>*</span>`;
  return html`${withCode(statement.sentence)}${isInferred(statement) ? star : nothing} `;
}

/** Draws a statement with the links to its lines, if it has any. */
function drawEvidence({ sentence, places }: LogStatement) {
  if (places.length === 0) return nothing;
  const links = places.map((place) => html`${lineLink(place)} `);
  return html`<p>${withCode(sentence)} ${links}</p>`;
}

function drawTimed(
  time: string,
  fact: number,
  sentence: string,
  title = "Show its line, and its place in the picture",
) {
  const choose = (event: Event) => {
    showPicture(event);
    reading.chooseFact(fact);
  };
  return html`<p class="timed"><button class="link mono" title=${title} @click=${choose}>${time}</button> <span>${withCode(sentence)}</span></p>`;
}

const drawLeader = ({ time, sentence }: LogLeaderChange) => drawTimed(time.text, time.fact, sentence);

const drawWarning = (warning: LogWarning) =>
  drawTimed(warning.from.text, warning.from.fact, warning.sentence, `${timesOf(warning)}. Show the first line`);

function drawOutage(outage: LogOutage, number: number, isOpen: boolean, links: FindingLinks) {
  const { sentence, from, to, cause, factors, warnings } = outage;
  return html`<details class="outage" ?open=${isOpen}>
    <summary title="Opens this outage, and shows it in the picture" @click=${() => reading.chooseFact(from.fact)}>
      <b>${number}. ${outageName(outage).replace(/^./, inWords)}</b> <span>${lengthOf(outage)}</span></summary>
    <p>${sentence} ${lineLink(from.place)} ${to ? html`to ${lineLink(to.place)}` : nothing}</p>
    <h3>Cause ${cause.id === "unknown" ? nothing : drawBasis(cause.basis)}</h3>${drawCause(cause, links)}
    ${factors.map((factor) => html`<details><summary>Also: ${factor.title} ${drawBasis(factor.basis)}</summary>${drawCause(factor, links)}</details>`)}
    ${warnings.length > 0 ? html`<h3>${HEADINGS.warningsOfOutage}</h3>${folded(warnings.map(drawWarning))}` : nothing}
  </details>`;
}

const drawCause = ({ id, sentence, places, advice, lesson }: LogCause, { openStory }: FindingLinks) =>
  html`${paragraph(sentence)}
    <dl>${drawLines(places)}<dt>Check</dt><dd>${withCode(advice)}</dd>
      <dt>Lesson</dt><dd><button class="link" title="Opens a short lesson. Back returns to your logs"
        @click=${() => openStory(lesson)}>${id === "unknown" ? "See how a leader is replaced" : "See this happen in a cluster"}</button></dd></dl>`;
