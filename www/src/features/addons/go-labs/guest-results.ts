// The results of the tests of a user's lab: a failure of each kind with its class, the limits, the warnings, and a row
// for each test.

import { FAILURE_CLASSES, type FailureClass, titleOf, wordsFor } from "@splitbrain/shared/failure-class.js";
import { count, sentence } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { download } from "../../../ui/dom/dom.js";
import { type Finding, guestTests, type Tally } from "./guest-tests.js";

/** For each property that can break, the section of the tutorial `lost-entry.html` that explains it. */
const HELP: Readonly<Record<string, string>> = {
  "election-safety": "two-leaders",
  "role-changes": "two-leaders",
  "single-vote": "voted-twice",
  "only-forward": "voted-twice",
  "state-machine-safety": "disappears",
  "same-state": "order",
  "in-order": "snapshot-index",
  "exactly-once": "twice",
  "leader-in-time": "never-settles",
  "answer-in-time": "no-commit",
};

/** A sign for each class, so that it does not depend on colour. */
const SIGNS: Readonly<Record<FailureClass, string>> = { course: "✕", missed: "!", limit: "–" };

/** Returns the first failure of each class and cause. Those that the course's tests find come first. */
function examplesOf(findings: readonly Finding[]): Finding[] {
  const firsts = findings.filter(
    (finding) =>
      finding === findings.find((other) => wordsFor(other) === wordsFor(finding) && other.cause === finding.cause),
  );
  return firsts.sort((a, b) => Number(b.class === "course") - Number(a.class === "course"));
}

export interface ResultActions {
  /** Returns the name that a test has in the visitor's year. */
  title(name: string): string;
  open(finding: Finding): void;
  replay(finding: Finding): void;
}

export function drawResults(actions: ResultActions) {
  const { names, tallies, findings, warnings, unfinished, isRunning, problem } = guestTests;
  if (tallies.size === 0) return nothing;
  const passed = [...tallies.values()].reduce((sum, tally) => sum + tally.passed, 0);
  const limits = new Set([...tallies.values()].flatMap(({ skip }) => (skip?.isLimit ? [skip.why] : [])));
  return html`
    ${
      unfinished > 0 && !isRunning
        ? html`<p role="status" class="warn"><strong>The tests were stopped with ${count(unfinished, "run")} to go.</strong></p>`
        : nothing
    }
    ${
      findings.length === 0 && passed > 0 && unfinished === 0 && !isRunning && !problem
        ? html`<p role="status"><strong>No failure in ${count(passed, "run")}.</strong>
          ${limits.size > 0 ? "Other runs have no verdict, and may hide a bug." : "That is a good sign, but not a proof: more seeds find rarer bugs."}</p>`
        : nothing
    }
    ${examplesOf(findings).map((finding) => drawFailure(finding, actions))}
    ${[...limits].map(
      (why) => html`<div class="finding limit" role="group" aria-label="Not tested">
        <p>${drawClass("limit", FAILURE_CLASSES.limit.sentence)}</p><p>${sentence(why)}</p></div>`,
    )}
    ${[...warnings].map(
      (warning) =>
        html`<div class="finding warning" role="group" aria-label="A warning"><p><strong>Warning:</strong> ${warning}</p></div>`,
    )}
    <table class="small" aria-label="Results">
      <thead><tr><th scope="col">test</th><th scope="col">passed</th><th scope="col">failed on seed</th></tr></thead>
      <tbody>${names.map((name) => {
        const tally = tallies.get(name);
        return tally ? drawRow(actions.title(name), tally, actions) : nothing;
      })}</tbody>
    </table>`;
}

const drawClass = (kind: FailureClass, words: string) =>
  html`<span class="class ${kind}"><span class="sign" aria-hidden="true">${SIGNS[kind]}</span><span>${words}</span></span>`;

function drawRow(title: string, { passed, findings, skip }: Tally, { open }: ResultActions) {
  const classes = examplesOf(findings).map((one) => drawClass(one.class, `${wordsFor(one).label}: ${titleOf(one)}`));
  if (skip?.isLimit) classes.push(drawClass("limit", FAILURE_CLASSES.limit.label));
  const bySeed = [...findings].sort((a, b) => a.task.seed - b.task.seed);
  return html`<tr>
    <th scope="row">${title} ${classes}
      ${skip && !skip.isLimit ? html`<span class="soft">skipped: ${skip.why}</span>` : nothing}</th>
    <td class=${findings.length === 0 && passed > 0 && !skip?.isLimit && guestTests.unfinished === 0 ? "good" : ""}>${passed}</td>
    <td>${bySeed.map(
      (finding) =>
        html`<button class="link" title=${finding.why} @click=${() => open(finding)}>${finding.task.seed}</button> `,
    )}</td></tr>`;
}

/** Draws the reason of a failure. A race or a deadlock has further lines, one for each goroutine. */
function drawReason(why: string) {
  const [first, ...details] = why.split("\n");
  return html`<p><strong>${first}</strong></p>${details.map((line) => html`<p>${line}</p>`)}`;
}

/** Draws one failure: its class, its reason, the broken rule, and links to the run and to help. */
function drawFailure(finding: Finding, { title, open, replay }: ResultActions) {
  const { why, rule, script, history, task } = finding;
  const help = rule && HELP[rule.name];
  // The sentence about a job is whole already, and may begin with the name of a file.
  return html`<div class="finding" role="group" aria-label="A failure">
      <p>${drawClass(finding.class, wordsFor(finding).sentence)}</p>
      ${drawReason(task.kind === "job" ? why : sentence(why))}
      ${rule ? html`<p class="soft">${rule.sentence}${why.includes(rule.citation) ? nothing : ` (${rule.citation})`}</p>` : nothing}
      <p class="soft">Seed ${task.seed} of “${title(task.name)}”. ${
        script
          ? html`<button class="link" title="Open the run, and play the moments before the failure"
            @click=${() => replay(finding)}>Replay the failure</button>`
          : html`<button class="link" title="Show what happened in this run" @click=${() => open(finding)}>Show the failure</button>`
      }</p>
      ${
        help
          ? html`<p class="soft"><a href="learn/lost-entry.html#${help}" target="_blank">What usually causes this, and which lines to check</a></p>`
          : nothing
      }
      ${
        history
          ? html`<p class="soft"><button class="link" title="Save the test's history, which the place Histories opens"
            @click=${() => download(`${task.name}-${task.seed}.history`, [history])}>Save the history</button></p>`
          : nothing
      }
    </div>`;
}
