// The ways from a story, besides Back and Next, that the screen and the column both offer.

import { html, nothing, type TemplateResult } from "lit";
import { ruleAddress } from "../../engine/rule-stories.js";
import { openOtherRun } from "../../features/lessons/contents.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import { ownStory } from "../../features/lessons/own-story.js";
import { comparisonsOf } from "../../model/demonstrations.js";
import { PLACES } from "../../model/places.js";
import { send } from "../../ui/dom/dom.js";
import { demonstrate } from "../shell/screen.js";
import type { Workspace } from "../workspace.js";

type Drawing = TemplateResult | typeof nothing;

/** The place from which the visitor has opened a story. */
interface Origin {
  readonly address: string;
  readonly name: string;
  /** What going there is called, such as “Back to Learn”. */
  readonly action: string;
}

export function originOf({ context: { listed } }: OpenStory, { cameFrom = "learn" }: Workspace): Origin {
  const { address, name } = PLACES[cameFrom];
  if (listed?.shownRule) return { address, name, action: `Back to ${name}` };
  if (listed?.text === ownStory.text)
    return { address: "#learn/write", name: "Edit the story", action: "Edit the story" };
  if (listed?.askedAt) return { address: listed.askedAt, name: "Back to the logs", action: "Back to the logs" };
  return { address: `#learn/stories/${listed?.name}`, name: "Learn", action: "Back to Learn" };
}

/** The link names the site of the bug report, because anybody can write a story. */
export function drawReportLink(report: string | null): Drawing {
  if (report === null || !URL.canParse(report)) return nothing;
  return html`<a href=${report} target="_blank" rel="noopener noreferrer"
    title="Opens ${report} in a new tab">Report at ${new URL(report).host}</a>`;
}

export const drawSkip = (story: OpenStory): TemplateResult =>
  html`<button class="link" title="Continue without answering" @click=${() => story.reveal()}>Skip</button>`;

export function drawStartOver(story: OpenStory, workspace: Workspace): TemplateResult {
  const { view } = workspace.connection;
  const startOver = (): void => {
    // The button disappears, and would take the focus with it.
    workspace.focus({ preventScroll: true });
    void story.startOver();
  };
  return html`<button class="link restart" aria-label="Start over" title="Start over, without your answers"
    ?disabled=${!view || story.isUntouched(view)} @click=${startOver}>↺</button>`;
}

/** Draws a shortcut to the other run of a story that has two. At the end of the first run, Next leads there. */
export function drawOtherRun({ context }: OpenStory, workspace: Workspace, isAtEnd: boolean): Drawing {
  const isOn = Boolean(context.listed?.isSecondRun);
  if (!context.rule || (isAtEnd && !isOn)) return nothing;
  return html`<button class="link" title="Open the other run of this story"
    @click=${() => switchRun(workspace)}>See it ${isOn ? "without" : "with"} the rule</button>`;
}

export function switchRun(workspace: Workspace): Promise<void> {
  // Enter then goes on in the new run, and does not press the button again.
  workspace.focus({ preventScroll: true });
  return openOtherRun(workspace.connection);
}

/** Draws the links to the runs that the end of a story can be compared with. */
export function drawComparisons({ context, demonstration }: OpenStory, workspace: Workspace): TemplateResult[] {
  if (demonstration)
    return comparisonsOf(demonstration).map(
      ({ label, other }) =>
        html`<button class="link" title="Play this run for comparison" @click=${() => demonstrate(workspace, other)}>${label}</button>`,
    );
  if (context.rule) return [];

  const links: TemplateResult[] = [];
  const missingRule = workspace.place && context.listed?.missingRule;
  if (missingRule) links.push(html`<a href=${ruleAddress(missingRule, true)}>See the same moment with the rule</a>`);
  // Two-phase commit waits where Raft goes on, which is best seen side by side.
  if (workspace.connection.view?.frame.nodes.some(({ kind }) => kind === "participant"))
    links.push(html`<button class="link" title="Compare this run with a Raft cluster on the same clock"
      @click=${() => send(workspace, "sb-comparison", null)}>Show Raft beside it</button>`);
  return links;
}
