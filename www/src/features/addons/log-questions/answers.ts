// The three questions about a drawing, with their answers and the buttons that play them.

import { list } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import type { Drawing, DrawingAnswers, EntryVerdict, Reachability } from "splitbrain/extras";
import type { Connection } from "../../../engine/connection.js";
import { extras } from "../../../engine/extras.js";
import { openStory } from "../../lessons/contents.js";
import { listedAs } from "../../lessons/linked.js";

export interface Answers extends DrawingAnswers {
  readonly rows: string;
  /** Whether Raft can produce the logs; undefined while the search runs. */
  readonly reachability?: Reachability;
}

/** The page that shows the answers. A story that is played from it leads back to its `address`. */
interface Asker {
  readonly connection: Connection;
  readonly address: string;
}

/** A longer history would push the other answers out of sight. */
const MAX_OPEN_STEPS = 4;
const SAFETY = { safe: "Safe", "can-be-lost": "Can be lost", unknown: "Cannot tell" };

/** Returns the log index of a column. The columns after the drawing's last one count on from it. */
export const indexOf = ({ indexes }: Drawing, column: number): number =>
  indexes[column] ?? (indexes.at(-1) ?? 0) + column + 1 - indexes.length;

function playButton({ connection, address }: Asker, what: string, story: () => string | Promise<string>) {
  const play = async () => openStory(connection, { ...listedAs(await story()), askedAt: address });
  return html`<button class="link play" aria-label="Play ${what}" title="Plays ${what}"
    @click=${() => play().catch((error) => connection.showError(error))}>Play</button>`;
}

export function drawWinners(answers: Answers, page: Asker) {
  const { drawing, candidacies } = answers;
  const winners = drawing.names.filter((_, row) => candidacies[row]?.wins);
  return html`<section aria-label="Who can win?">
    <h2 aria-live="polite">Who can win? <b>${winners.length > 0 ? list(winners) : "Nobody: too few servers are running"}</b></h2>
    <ul>${candidacies.map((candidacy, row) => drawCandidacy(candidacy, row, answers, page))}</ul></section>`;
}

/** Draws how the election ends if the server in `row` is the candidate. */
function drawCandidacy({ wins, votes }: Answers["candidacies"][number], row: number, answers: Answers, page: Asker) {
  if (votes.length === 0) return nothing;
  const { rows, drawing, contradictions } = answers;
  const { names } = drawing;
  const voters = names.filter((_, voter) => votes[voter]?.granted);
  const story = () => extras.electionStory(rows, row);

  return html`<li><details><summary title="Show the reason for each vote"><b class=${wins ? "good" : ""}>${names[row]} ${wins ? "wins" : "loses"}</b>
          with ${voters.length} of ${names.length} votes: ${voters.join(", ")}</summary>
        ${votes.map(({ why }) => html`<p class="soft">${why}</p>`)}</details>
        ${contradictions.length > 0 ? nothing : playButton(page, `the election of ${names[row]}`, story)}</li>`;
}

const lastSafeIn = ({ entries }: Answers) => entries.findLast(({ safety }) => safety === "safe");

/** Returns the number of safe entries. They are a prefix of some log. */
export function countSafe(answers: Answers): number {
  const lastSafe = lastSafeIn(answers);
  return lastSafe ? lastSafe.columns[1] + 1 : 0;
}

export function drawSafety(answers: Answers, page: Asker) {
  const { rows, drawing, entries, contradictions } = answers;
  const lastSafe = lastSafeIn(answers);
  const notSafe = entries.filter(({ safety }) => safety !== "safe");

  const upTo = lastSafe && `index ${indexOf(drawing, lastSafe.columns[1])} of term ${lastSafe.term}`;
  const isUndecided = entries.some(({ safety }) => safety === "unknown") || contradictions.length > 0;
  const withoutSafeEntries = isUndecided ? SAFETY.unknown : "None";

  const drawEntry = (entry: EntryVerdict) => {
    const name = nameOf(entry, drawing);
    const story = () => extras.lossStory(rows, entry.term, entry.columns[0]);
    return html`<li><p><b class=${entry === lastSafe ? "good" : "hold"}>${SAFETY[entry.safety]}:</b>
      ${entry === lastSafe ? `${upTo}, and all before it in the same log` : name}. <span class="soft">${entry.why}</span></p>
    ${entry.safety === "can-be-lost" ? playButton(page, `the loss of ${name}`, story) : nothing}</li>`;
  };

  return html`<section aria-label="Which entries are safe?">
    <h2 aria-live="polite">Which entries are safe? <b>${upTo ? `Up to ${upTo}` : withoutSafeEntries}</b></h2>
    ${contradictions.length > 0 ? html`<p class="soft">Raft guarantees nothing in a state that breaks its rules.</p>` : nothing}
    <ul>${lastSafe ? drawEntry(lastSafe) : nothing}${notSafe.map(drawEntry)}</ul></section>`;
}

/** Names the entries of a verdict: `index 4 of term 2`, or `index 4–6 of term 2`. */
function nameOf({ term, columns }: EntryVerdict, drawing: Drawing): string {
  const indexes = [...new Set(columns)].map((column) => indexOf(drawing, column));
  return `index ${indexes.join("–")} of term ${term}`;
}

export function drawReachability({ reachability }: Answers, page: Asker) {
  if (!reachability) return drawCanArise("", html`<progress aria-label="Searching for a run"></progress>`);
  if (reachability.verdict === "not-found") return drawCanArise("No run found", html`<p>${reachability.why}</p>`);
  if (reachability.verdict === "impossible") {
    const reasons = reachability.reasons.map(({ rule, why }) => html`<p><b class="broken">${rule}.</b> ${why}</p>`);
    return drawCanArise("No", reasons);
  }

  const { steps, story } = reachability;
  const details = html`<details ?open=${steps.length <= MAX_OPEN_STEPS}><summary>One way from empty logs to these</summary>
    ${steps.map((step) => html`<p class="soft">${step}</p>`)}</details>`;
  const play = playButton(page, "the run from empty logs", () => story);
  return drawCanArise("Yes", details, play);
}

function drawCanArise(verdict: string, details: unknown, play: unknown = nothing) {
  return html`<section aria-label="Can this state arise?">
    <div class="row"><h2 aria-live="polite">Can this state arise? <b>${verdict}</b></h2>${play}</div>${details}</section>`;
}
