// Decides what the card of an open story shows. The elements only draw the result.

import type { Action, Frame } from "splitbrain";
import type { Question } from "splitbrain/extras";
import { isOver } from "../../model/jobs.js";
import { nameIn, type View } from "../../model/view.js";
import type { Answered, OpenStory } from "./open-story.js";

export type Card =
  /** The verdict on an answer fills the card, so that no task or question can take its place. */
  | { readonly shows: "verdict"; readonly given: Answered }
  | { readonly shows: "question"; readonly paragraphs: readonly string[]; readonly question: Question }
  | { readonly shows: "task"; readonly paragraphs: readonly string[]; readonly isEnd: boolean }
  | {
      readonly shows: "scene";
      readonly paragraphs: readonly string[];
      /** A question whose answer is still to come, or which was jumped over. */
      readonly given: Answered | null;
      readonly isEnd: boolean;
    };

export function cardOf(story: OpenStory, view: View): Card {
  const verdict = story.verdict(view);
  if (verdict) return { shows: "verdict", given: verdict };
  const scene = story.sceneAt(view);
  const paragraphs = story.scenes[scene]?.paragraphs ?? [];
  const question = story.asked(view);
  if (question) return { shows: "question", paragraphs, question };
  if (story.isTask(view)) {
    const isEnd = story.judged?.state === "solved" || story.shown;
    // Once the user has begun the task, the scene's text makes room for it.
    return { shows: "task", paragraphs: story.hasBegun(view) ? [] : paragraphs, isEnd };
  }
  const answered = story.answered(view);
  const given = answered && !story.hasHadVerdict(answered.question) ? answered : null;
  return { shows: "scene", paragraphs, given, isEnd: story.isOver(view) };
}

/** Something to try after a story. */
export interface Suggestion {
  readonly text: string;
  readonly action: Action;
}

/** Suggests a fault or a repair whose promised effect can happen in this cluster; null if there is none. */
export function suggestion({ frame, rules }: Pick<View, "frame" | "rules">): Suggestion | null {
  const crash = (text: string, node: number): Suggestion => ({ text, action: { do: "crash", node } });
  const up = frame.nodes.filter(({ status }) => status === "up");
  if (frame.job) {
    const workers = up.filter(({ worker }) => worker);
    const busy = workers.find(({ worker }) => worker?.task);
    if (!busy || workers.length < 2 || isOver(frame.job)) return null;
    return crash(`Crash ${busy.name}, and see which worker takes over its task`, busy.id);
  }
  if (frame.links.length > 0) return { text: "Heal the network, and see what the nodes do", action: { do: "heal" } };
  const down = frame.nodes.find(({ status }) => status === "down");
  if (down) return { text: `Restart ${down.name}, and see what it does`, action: { do: "restart", node: down.id } };
  const isLive = rules.every(({ on, kind }) => on || kind !== "liveness");
  if (frame.leader !== null && isLive && canReplaceLeader(frame))
    return crash(`Crash ${nameIn(frame, frame.leader)}, the leader, and see who leads next`, frame.leader);
  const other = up.findLast(({ kind }) => !["server", "client", "caller", "user"].includes(kind));
  return other ? crash(`Crash ${other.name}, and see what the others do`, other.id) : null;
}

/** Returns true if the running members are still a majority without the leader. */
function canReplaceLeader({ nodes, leader, members }: Frame): boolean {
  const { voters } = members;
  const others = nodes.filter(({ id, status }) => id !== leader && status === "up" && voters.includes(id));
  return others.length * 2 > voters.length;
}
