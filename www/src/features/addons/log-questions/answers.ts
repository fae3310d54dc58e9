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
  /** Missing while the search runs. */
  readonly reachability?: Reachability;
}

interface Asker {
  readonly connection: Connection;
  readonly address: string;
}

/** A longer history would push the other answers out of sight. */
const MAX_OPEN_STEPS = 4;
const SAFETY = { safe: "Safe", "can-be-lost": "Can be lost", unknown: "Cannot tell" };

export const indexOf = ({ indexes }: Drawing, column: number): number =>
  indexes[column] ?? (indexes.at(-1) ?? 0) + column + 1 - indexes.length;

function playButton({ connection, address }: Asker, what: string, story: () => string | Promise<string>) {
  const play = async () => openStory(connection, { ...listedAs(await story()), askedAt: address });
  return html`<button class="link play" aria-label="Play ${what}" title="Plays ${what}"
    @click=${() => play().catch((error) => connection.showError(error))}>Play</button>`;
}

export function drawWinners({ rows, drawing: { names }, candidacies, contradictions }: Answers, page: Asker) {
  const winners = names.filter((_, row) => candidacies[row]?.wins);
  return html`<section aria-label="Who can win?">
    <h2 aria-live="polite">Who can win? <b>${winners.length > 0 ? list(winners) : "Nobody: too few servers are running"}</b></h2>
    <ul>${candidacies.map(({ wins, votes }, row) => {
      const voters = names.filter((_, voter) => votes[voter]?.granted);
      if (votes.length === 0) return nothing;
      return html`<li><details><summary title="Show the reason for each vote"><b class=${wins ? "good" : ""}>${names[row]} ${wins ? "wins" : "loses"}</b>
          with ${voters.length} of ${names.length} votes: ${voters.join(", ")}</summary>
        ${votes.map(({ why }) => html`<p class="soft">${why}</p>`)}</details>
        ${contradictions.length > 0 ? nothing : playButton(page, `the election of ${names[row]}`, () => extras.electionStory(rows, row))}</li>`;
    })}</ul></section>`;
}

/** The safe entries are a prefix of some log. */
export const countSafe = ({ entries }: Answers): number =>
  (entries.findLast(({ safety }) => safety === "safe")?.columns[1] ?? -1) + 1;

export function drawSafety(answers: Answers, page: Asker) {
  const { rows, drawing, entries, contradictions } = answers;
  const nameOf = ({ term, columns }: EntryVerdict) =>
    `index ${[...new Set(columns)].map((column) => indexOf(drawing, column)).join("–")} of term ${term}`;
  const lastSafe = entries.findLast(({ safety }) => safety === "safe");
  const upTo = lastSafe && `index ${indexOf(drawing, lastSafe.columns[1])} of term ${lastSafe.term}`;
  const none =
    entries.some(({ safety }) => safety === "unknown") || contradictions.length > 0 ? SAFETY.unknown : "None";
  const drawEntry = (
    entry: EntryVerdict,
  ) => html`<li><p><b class=${entry === lastSafe ? "good" : "hold"}>${SAFETY[entry.safety]}:</b>
      ${entry === lastSafe ? `${upTo}, and all before it in the same log` : nameOf(entry)}. <span class="soft">${entry.why}</span></p>
    ${entry.safety === "can-be-lost" ? playButton(page, `the loss of ${nameOf(entry)}`, () => extras.lossStory(rows, entry.term, entry.columns[0])) : nothing}</li>`;
  return html`<section aria-label="Which entries are safe?">
    <h2 aria-live="polite">Which entries are safe? <b>${upTo ? `Up to ${upTo}` : none}</b></h2>
    ${contradictions.length > 0 ? html`<p class="soft">Raft guarantees nothing in a state that breaks its rules.</p>` : nothing}
    <ul>${lastSafe ? drawEntry(lastSafe) : nothing}${entries.filter(({ safety }) => safety !== "safe").map(drawEntry)}</ul></section>`;
}

export function drawReachability({ reachability: found }: Answers, page: Asker) {
  const draw = (
    verdict: string,
    details: unknown,
    play: unknown = nothing,
  ) => html`<section aria-label="Can this state arise?">
    <div class="row"><h2 aria-live="polite">Can this state arise? <b>${verdict}</b></h2>${play}</div>${details}</section>`;
  if (!found) return draw("", html`<progress aria-label="Searching for a run"></progress>`);
  if (found.verdict === "not-found") return draw("No run found", html`<p>${found.why}</p>`);
  if (found.verdict === "impossible")
    return draw(
      "No",
      found.reasons.map(({ rule, why }) => html`<p><b class="broken">${rule}.</b> ${why}</p>`),
    );
  const steps = html`<details ?open=${found.steps.length <= MAX_OPEN_STEPS}><summary>One way from empty logs to these</summary>
    ${found.steps.map((step) => html`<p class="soft">${step}</p>`)}</details>`;
  return draw(
    "Yes",
    steps,
    playButton(page, "the run from empty logs", () => found.story),
  );
}
