// The answer to how the leader repairs each follower: its requests, with and without the fast back-up.

import { count } from "@splitbrain/shared/format.js";
import type { Repair, RepairRound } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import { extras } from "../../../engine/extras.js";
import { textOf } from "../../../ui/dom/dom.js";
import { type AnswerHost, playButton } from "./answers.js";
import type { Answers } from "./ask.js";

/** The repairs by the server in the row `leader`. */
export interface Repairs {
  readonly leader: number;
  readonly followers: readonly Repair[];
}

const QUESTION = "How does the leader repair each follower?";

/** With more followers, only their summaries are shown at first. */
const MAX_OPEN_FOLLOWERS = 2;

export function drawRepairs(
  answers: Answers,
  repairs: Repairs | null,
  page: AnswerHost,
  choose: (leader: number) => void,
) {
  if (!repairs?.followers.length) return nothing;
  const { drawing, leaders } = answers;
  const { leader, followers } = repairs;

  const options = leaders.map(
    (row) => html`<option value=${row} .selected=${live(row === leader)}>${drawing.names[row]}</option>`,
  );
  const choice = html`<select aria-label="Leader that repairs" @change=${(event: Event) => choose(Number(textOf(event)))}>${options}</select>`;
  const who = leaders.length > 1 ? choice : drawing.names[leader];
  const premise = drawing.servers[leader]?.leader
    ? html`The requests come from ${who}.`
    : html`Suppose that ${who} wins the next election.`;
  const columns = drawing.indexes.length > 0 ? "Only the drawn columns are counted." : "";

  return html`<section aria-label=${QUESTION}><h2>${QUESTION}</h2>
    <p class="soft small">${premise} Its nextIndex starts just after its last entry, and requests are empty until the logs match. ${columns}</p>
    <ul class="repairs">${followers.map((repair) => drawRepair(repair, answers, repairs, page))}</ul></section>`;
}

function drawRepair(
  { row, summary, fast, slow }: Repair,
  answers: Answers,
  { leader, followers }: Repairs,
  page: AnswerHost,
) {
  const name = answers.drawing.names[row];
  const result = html`<b>${name}</b> ${summary}`;
  if (fast.length === 0) return html`<li><p class="soft">${result}</p></li>`;

  const drawRounds = (title: string, rounds: readonly RepairRound[], fastBackup: boolean) => {
    const what = `the repair of ${name} ${title.toLowerCase()}`;
    const story = () => extras.repairStory(answers.rows, leader, row, fastBackup);
    return html`<div class="row"><p><b>${title}:</b> ${count(countRefusals(rounds), "refusal")}</p>
        ${playButton(page, what, story)}</div>
      <table aria-label="Requests in ${what}">
        <thead><tr><th>prevLog<wbr />Index</th><th>prevLog<wbr />Term</th><th>${name}</th><th>then next<wbr />Index</th></tr></thead>
        <tbody>${rounds.map(drawRound)}</tbody></table>`;
  };
  const tables =
    countRefusals(slow) === 0
      ? drawRounds("With or without the fast back-up", fast, true)
      : [drawRounds("With the fast back-up", fast, true), drawRounds("Without the fast back-up", slow, false)];
  return html`<li><details ?open=${followers.length <= MAX_OPEN_FOLLOWERS}>
    <summary title="Show each AppendEntries request">${result}</summary><div>${tables}</div></details></li>`;
}

function countRefusals(rounds: readonly RepairRound[]): number {
  return rounds.filter(({ accepted }) => !accepted).length;
}

function drawRound({ prevLogIndex, prevLogTerm, accepted, reply, nextIndex }: RepairRound) {
  const term = prevLogIndex > 0 && prevLogTerm === 0 ? "not drawn" : prevLogTerm;
  return html`<tr><td>${prevLogIndex}</td><td>${term}</td><td class=${accepted ? "good" : ""}>${reply}</td><td>${nextIndex}</td></tr>`;
}
