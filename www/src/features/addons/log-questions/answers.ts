// The answers to who can win and which entries are safe, and the button that plays an answer.

import { list } from "@splitbrain/shared/format.js";
import type { Drawing, EntryVerdict } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import type { Connection } from "../../../engine/connection.js";
import { extras } from "../../../engine/extras.js";
import { listedAs } from "../../../engine/stories.js";
import { openStory } from "../../lessons/contents.js";
import { type Answers, looksPartial } from "./ask.js";

/** The page that shows the answers. A story that is played from it leads back to its `address`. */
export interface AnswerHost {
  readonly connection: Connection;
  readonly address: string;
  /** States the number of servers. An exercise has a fixed one. */
  readonly resize?: (size: number) => void;
}

const SAFETY = { safe: "Safe", "can-be-lost": "Can be lost", unknown: "Cannot tell" };

/** Returns the log index of a column. The columns after the drawing's last one count on from it. */
export const indexOf = ({ indexes }: Drawing, column: number): number =>
  indexes[column] ?? (indexes.at(-1) ?? 0) + column + 1 - indexes.length;

export function playButton({ connection, address }: AnswerHost, what: string, story: () => string | Promise<string>) {
  const play = async () => openStory(connection, { ...listedAs(await story()), askedAt: address });
  return html`<button class="link play" aria-label="Play ${what}" title="Plays ${what}"
    @click=${() => play().catch((error) => connection.showError(error))}>Play</button>`;
}

/** Returns the short answer to who can win. */
export function winnersOf({ drawing, candidacies, size }: Answers): string {
  const winners = list(drawing.names.filter((_, row) => candidacies[row]?.wins));
  const undecided = list(drawing.names.filter((_, row) => candidacies[row]?.depends));
  if (undecided) return winners ? `${winners}, and perhaps ${undecided}` : "It depends on the logs that are not drawn";
  return (
    winners || (size > drawing.servers.length ? "None of the drawn servers" : "Nobody: too few servers are running")
  );
}

/**
 * Returns the running servers from the least to the most up-to-date log, such as `S2 < S1 = S3`. A candidate gets the
 * vote of each log that is not ahead of its own, so the numbers of votes give this order.
 */
export function orderOfLogs({ drawing, candidacies }: Answers): string {
  const tallies = candidacies.map(({ votes }) => votes.filter(({ granted }) => granted).length);
  const ranks = [...new Set(tallies)].filter((tally) => tally > 0).sort((a, b) => a - b);
  const namesWith = (tally: number): string[] => drawing.names.filter((_, row) => tallies[row] === tally);
  return ranks.map((tally) => namesWith(tally).join(" = ")).join(" < ");
}

function drawOrderOfLogs(answers: Answers) {
  const { servers } = answers.drawing;
  const running = servers.filter(({ crashed }) => !crashed).length;
  if (running < 2) return nothing;
  const subject = running < servers.length ? "The logs of the running servers" : "The logs";
  return html`<p>${subject}, from least to most up to date: <b>${orderOfLogs(answers)}</b></p>`;
}

/** Returns true if the answers take the rows for the whole cluster, although they are probably a part of it. */
export function hasDoubtfulSize(answers: Answers): boolean {
  return looksPartial(answers) && !answers.larger;
}

export function resizeButton({ resize }: AnswerHost, size: number) {
  return html`<button class="link play" @click=${() => resize?.(size)}>Answer for ${size} servers</button>`;
}

function drawSizeWarning(answers: Answers) {
  if (!hasDoubtfulSize(answers)) return nothing;
  return html`<p class="soft">This holds if the cluster has only these ${answers.size} servers.</p>`;
}

export function drawWinners(answers: Answers, page: AnswerHost) {
  const { candidacies } = answers;
  return html`<section aria-label="Who can win?">
    <h2 aria-live="polite">Who can win? <b>${winnersOf(answers)}</b></h2>${drawSizeWarning(answers)}${drawOrderOfLogs(answers)}
    <ul>${candidacies.map((candidacy, row) => drawCandidacy(candidacy, row, answers, page))}</ul></section>`;
}

/** Draws how the election ends if the server in `row` is the candidate. */
function drawCandidacy(
  { wins, depends, votes }: Answers["candidacies"][number],
  row: number,
  answers: Answers,
  page: AnswerHost,
) {
  if (votes.length === 0) return nothing;
  const { rows, drawing, size, contradictions } = answers;
  const { names } = drawing;
  const voters = names.filter((_, voter) => votes[voter]?.granted);
  const story = () => extras.electionStory(rows, row);
  const play =
    depends || contradictions.length > 0
      ? nothing
      : html`<p>${playButton(page, `the election of ${names[row]}`, story)}</p>`;

  const tally = `${voters.length} of ${size} votes: ${voters.join(", ")}`;
  const result = depends
    ? html`<b>${names[row]} depends on servers that are not drawn.</b> It has ${tally}`
    : html`<b class=${wins ? "good" : ""}>${names[row]} ${wins ? "wins" : "loses"}</b> with ${tally}`;
  return html`<li><details><summary title="Show the reason for each vote">${result}</summary>
    ${votes.map(({ why }) => html`<p class="soft">${why}</p>`)}${play}</details></li>`;
}

const lastSafeIn = ({ entries }: Answers) => entries.findLast(({ safety }) => safety === "safe");

/** Returns the number of safe entries. They are a prefix of some log. */
export function countSafe(answers: Answers): number {
  const lastSafe = lastSafeIn(answers);
  return lastSafe ? lastSafe.columns[1] + 1 : 0;
}

function nameOfLastSafe(answers: Answers): string | undefined {
  const lastSafe = lastSafeIn(answers);
  return lastSafe && `index ${indexOf(answers.drawing, lastSafe.columns[1])} of term ${lastSafe.term}`;
}

/** Returns the short answer to which entries are safe. */
export function safetyOf(answers: Answers): string {
  const { entries, contradictions, size } = answers;
  const upTo = nameOfLastSafe(answers);
  const isUndecided = entries.some(({ safety }) => safety === "unknown") || contradictions.length > 0;
  if (!upTo) return isUndecided ? SAFETY.unknown : "None";

  // Of two servers, the leader alone can keep an entry safe. Nobody should learn that as a rule of Raft.
  const condition = hasDoubtfulSize(answers) ? `, if there are only ${size} servers` : "";
  return `${isUndecided ? "At least up to" : "Up to"} ${upTo}${condition}`;
}

export function drawSafety(answers: Answers, page: AnswerHost) {
  const { rows, drawing, entries, contradictions } = answers;
  const lastSafe = lastSafeIn(answers);
  const notSafe = entries.filter(({ safety }) => safety !== "safe");
  const upTo = nameOfLastSafe(answers);
  const offer =
    lastSafe && hasDoubtfulSize(answers)
      ? html`<p class="soft">With more servers, fewer entries may be safe. ${resizeButton(page, answers.size + 1)}</p>`
      : nothing;

  const drawEntry = (entry: EntryVerdict) => {
    const name = nameOf(entry, drawing);
    const story = () => extras.lossStory(rows, entry.term, entry.columns[0]);
    return html`<li><p><b class=${entry === lastSafe ? "good" : "warn"}>${SAFETY[entry.safety]}:</b>
      ${entry === lastSafe ? `${upTo}, and all before it in the same log` : name}. <span class="soft">${entry.why}</span></p>
    ${entry.safety === "can-be-lost" ? playButton(page, `the loss of ${name}`, story) : nothing}</li>`;
  };

  return html`<section aria-label="Which entries are safe?">
    <h2 aria-live="polite">Which entries are safe? <b>${safetyOf(answers)}</b></h2>
    ${contradictions.length > 0 ? html`<p class="soft">Raft guarantees nothing in a state that breaks its rules.</p>` : offer}
    <ul>${lastSafe ? drawEntry(lastSafe) : nothing}${notSafe.map(drawEntry)}</ul></section>`;
}

/** Names the entries of a verdict: `index 4 of term 2`, or `index 4–6 of term 2`. */
function nameOf({ term, columns }: EntryVerdict, drawing: Drawing): string {
  const indexes = [...new Set(columns)].map((column) => indexOf(drawing, column));
  return `index ${indexes.join("–")} of term ${term}`;
}
