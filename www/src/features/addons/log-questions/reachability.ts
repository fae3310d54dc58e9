// The answer to whether a state can arise: for all rows together, and for each follower alone.

import { list } from "@splitbrain/shared/format.js";
import type { FollowerVerdict, Reachability } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { type AnswerHost, playButton, resizeButton } from "./answers.js";
import type { Answers } from "./ask.js";

/** A longer history would push the other answers out of sight. */
const MAX_OPEN_STEPS = 4;
const VERDICTS = { reachable: "Yes", impossible: "No", "not-found": "No run found" };
const ORDINALS: Readonly<Record<number, string>> = { 3: "third", 5: "fifth", 7: "seventh", 9: "ninth" };

/** Returns the short answer, with the size of the cluster if the answer depends on it. */
export function verdictOf({ reachability, drawing, size, larger, followers }: Answers): string {
  if (!reachability) return "";
  const undrawn = size - drawing.servers.length;
  if (reachability.verdict === "reachable" && undrawn > 0)
    return undrawn === 1 && ORDINALS[size] ? `Yes, with a ${ORDINALS[size]} server` : `Yes, with ${size} servers`;
  if (larger) return `Not with ${size} servers, but with ${larger.size}`;

  const someCanOccur = followers?.some((follower) => follower.reachability.verdict === "reachable");
  return reachability.verdict === "impossible" && someCanOccur
    ? "No, not all rows together"
    : VERDICTS[reachability.verdict];
}

export function drawReachability(answers: Answers, page: AnswerHost) {
  const { reachability } = answers;
  const play =
    reachability?.verdict === "reachable"
      ? playButton(page, "the run from empty logs", () => reachability.story)
      : nothing;
  return html`<section aria-label="Can this state arise?">
    <div class="row"><h2 aria-live="polite">Can this state arise? <b>${verdictOf(answers)}</b></h2>${play}</div>
    ${drawArgument(answers, page)}${drawFollowers(answers, page)}</section>`;
}

function drawArgument({ reachability, drawing, contradictions, larger, followers = [] }: Answers, page: AnswerHost) {
  if (!reachability) return html`<progress aria-label="Searching for a run"></progress>`;
  if (reachability.verdict !== "reachable") {
    // The list of followers then has the reason.
    if (followers.some((follower) => follower.reachability.verdict === "impossible")) return nothing;
    const resize = larger && resizeButton(page, larger.size);
    const mayNeedMore =
      reachability.verdict === "impossible" && page.resize && !drawing.size && contradictions.length === 0;
    const hint = mayNeedMore ? html`<p class="soft">If the cluster has more servers, choose its size.</p>` : nothing;
    return html`${drawObjections(reachability)}${resize ?? hint}`;
  }

  const { steps } = reachability;
  const whyMore =
    larger &&
    html`<details><summary>Why not with only these ${drawing.servers.length}?</summary>
    ${drawObjections(larger.rowsAlone)}</details>`;
  return html`<details ?open=${!larger && steps.length <= MAX_OPEN_STEPS}><summary>One way from empty logs to these</summary>
    ${steps.map((step) => html`<p class="soft">${step}</p>`)}</details>${whyMore}`;
}

function drawObjections(reachability: Reachability) {
  if (reachability.verdict === "reachable") return nothing;
  if (reachability.verdict === "not-found") return html`<p>${reachability.why}</p>`;
  return reachability.reasons.map(({ rule, why }) => html`<p><b class="broken">${rule}.</b> ${why}</p>`);
}

function drawFollowers({ drawing, followers = [] }: Answers, page: AnswerHost) {
  if (followers.length === 0) return nothing;
  const drawFollower = ({ row, reachability }: FollowerVerdict) => {
    const name = drawing.names[row];
    const verdict = `${name}: ${VERDICTS[reachability.verdict]}`;
    if (reachability.verdict !== "reachable")
      return html`<li><b>${verdict}</b><div>${drawObjections(reachability)}</div></li>`;

    const [leaderTerm = 0, followerTerm = 0] = reachability.servers.map(({ term }) => term ?? 0);
    const ifStale = leaderTerm < followerTerm ? `, and has not heard of term ${followerTerm}` : "";
    return html`<li><b class="good">${verdict}</b>
      <div class="soft">For example in a cluster of ${reachability.servers.length}, if the leader is in term ${leaderTerm}${ifStale}.</div>
      ${playButton(page, `how ${name} can occur`, () => reachability.story)}</li>`;
  };

  const possible = followers.filter(({ reachability }) => reachability.verdict === "reachable");
  const others = followers.filter((follower) => !possible.includes(follower));
  const names = list(possible.map(({ row }) => drawing.names[row] ?? ""));
  const folded = html`<details><summary><b class="good">${names}: Yes</b></summary>
    <ul class="followers">${possible.map(drawFollower)}</ul></details>`;
  return html`<h3>Can each follower, taken alone, occur beside the leader?</h3>
    <ul class="followers">${others.map(drawFollower)}</ul>${possible.length > 0 ? folded : nothing}`;
}
