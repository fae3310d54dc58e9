// The box beside the picture of the screen. It holds the question, the verdict, the explanation of a step, the line that
// has failed, or else the rule that the story is about.

import { inWords } from "@splitbrain/shared/format.js";
import { html, nothing, type TemplateResult } from "lit";
import type { Connection } from "../../engine/connection.js";
import "../../features/lessons/failure.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import { drawReason } from "../../features/run/steps/reason.js";
import { drawSubjectStep } from "../../features/run/steps/subject.js";
import { hintOf } from "../../model/headline.js";
import { subjectsOf, subjectsOfStory } from "../../model/spotlight.js";
import type { View } from "../../model/view.js";
import type { Workspace } from "../workspace.js";
import type { Slide } from "./slides.js";

/** The largest thing that the box holds at any stop of a story. It keeps room for that at all of them. */
type BoxContent = "question" | "step" | "rule";

const isAboutRule = ({ rule, panel }: OpenStory): boolean => rule !== undefined || panel === "checks";

function largestContentOf(story: OpenStory, { place }: Workspace): BoxContent | null {
  if (story.questions.length > 0 || story.failure) return "question";
  if (subjectsOfStory(story.spotlights[0] ?? null, "step").length > 0) return "step";
  return place && isAboutRule(story) ? "rule" : null;
}

export const hasSideBox = (story: OpenStory, workspace: Workspace): boolean =>
  largestContentOf(story, workspace) !== null;

/** Draws the box, and below it the `key` of the picture. */
export function drawSideBox(
  workspace: Workspace,
  story: OpenStory,
  slide: Slide,
  key: unknown,
): TemplateResult | typeof nothing {
  const room = largestContentOf(story, workspace);
  if (!room) return nothing;
  const content = drawContent(workspace, story, slide);
  return html`<div class="aside for-${room}" role="group" aria-label=${room === "step" ? "The step" : "Side box"}
    tabindex=${content === nothing ? nothing : 0}>${content}${key}</div>`;
}

/** In free play, the box explains the last move or step. While the run plays, the picture has that room. */
export function drawReasonBox(connection: Connection, view: View): TemplateResult | typeof nothing {
  const { byHand, protocol } = view.frame;
  if ((!byHand && !view.before) || protocol || view.config.program) return nothing;
  const hint = byHand ? hintOf(view) : "";
  return html`<div class="aside for-step reason" role="group" aria-label="The step" tabindex="0">
    ${drawReason(connection, view)}${hint ? html`<p class="hint">${hint}</p>` : nothing}</div>`;
}

function drawContent({ connection, spotlight }: Workspace, story: OpenStory, slide: Slide): unknown {
  const { question, given, text } = slide;
  if (connection.view && story.isAtFailure(connection.view))
    return html`<sb-story-failure class="box" .story=${story}></sb-story-failure>`;
  if (given)
    return html`<sb-answer class="box" .connection=${connection} .given=${given} ?untitled=${text === given.question.text}></sb-answer>`;

  const step = drawSubjectStep(connection, spotlight);
  if (question)
    return html`<sb-question class="box" .story=${story} .question=${question} .picked=${story.picked}></sb-question>${step}`;
  if (subjectsOf(spotlight, "step").length > 0) return step;
  return isAboutRule(story) && connection.view ? drawRuleAndChecks(story, connection.view) : nothing;
}

function drawRuleAndChecks(story: OpenStory, { rules, frame: { worst } }: View): TemplateResult {
  const rule = rules.find(({ name }) => name === story.rule);
  const ofRule = rule && html`<p><b>The rule is ${rule.on ? "on" : "off"}:</b> “${rule.sentence}”</p>`;
  const violation = worst && html`<p><b class="violated">✕ Violated: ${inWords(worst.name)}.</b> ${worst.text}</p>`;
  return html`<div class="box rule">${ofRule || violation ? [ofRule, violation] : html`<p>✓ No check has failed.</p>`}</div>`;
}
