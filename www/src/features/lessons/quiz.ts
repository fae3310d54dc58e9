// The quiz of free play: after a crash, a cut or a heal it asks what will happen. A copy of the run that goes ahead
// gives the answer.

import type { Action, Ahead, NodeId } from "@splitbrain/shared/internal/engine.js";
import type { Question } from "@splitbrain/shared/internal/extras.js";
import type { Connection } from "../../engine/connection.js";
import type { RunPosition } from "../../model/narration.js";
import type { View } from "../../model/view.js";
import { progress } from "../../ui/progress.js";
import { OpenStory } from "./open-story.js";

/** How far the copy goes ahead, in microseconds. An election takes less than a second. */
const LOOK_AHEAD = 3_000_000;

type QuizTrigger = "crash" | "cut" | "heal";

const TRIGGERS: Partial<Record<Action["do"], QuizTrigger>> = {
  crash: "crash",
  isolate: "cut",
  partition: "cut",
  link: "cut",
  heal: "heal",
};

/**
 * Listens to the user's actions. An open story is notified of them. Otherwise a crash, a cut link or a heal starts a
 * quiz question, if the user has switched the quiz on.
 */
export function watch(connection: Connection): void {
  connection.acted = (actions) => {
    const { story } = connection;
    if (story && !story.isQuiz) {
      story.acted();
      return;
    }
    const trigger = actions.map((action) => TRIGGERS[action.do]).find((one) => one !== undefined);
    // The action has changed the run, so the answer to an open question may no longer be right.
    if (story) connection.endStory();
    if (trigger && progress().quiz) void openQuestion(connection, trigger, actions).catch(() => {});
  };
}

/**
 * Pauses after the user's actions, simulates ahead to find the answer, and opens a quiz question: who will lead, or
 * whether the cluster can commit. For the latter it first lets a client write a key. Does nothing with fewer than three
 * servers, or by hand, where the future is up to the user.
 */
async function openQuestion(connection: Connection, trigger: QuizTrigger, actions: readonly Action[]): Promise<void> {
  const { view } = connection;
  if (!view || view.config.servers < 3 || view.frame.byHand) return;
  connection.pause();
  // `marks` are the notable events on the timeline; one of the kind `leader` is a won election.
  const leader = view.marks.findLast((mark) => mark.kind === "leader")?.node ?? null;
  const client = view.frame.nodes.find((node) => node.client && node.status === "up" && !node.client.pending);
  const isLeaderDown = actions.some((action) => action.do === "crash" && action.node === leader);
  const askWhoLeads = isLeaderDown || trigger === "heal" || !client;
  // A write shows whether the cluster can still commit.
  if (!askWhoLeads) {
    const write = { client: client.id, key: "quiz", value: `${Math.round(view.now / 1000)}` };
    // Where keys have versions, a put at the wrong one is refused, but it is committed all the same.
    const hasVersions = view.config.service === "versions";
    await connection.act(hasVersions ? { ...write, do: "put-at", version: 0 } : { ...write, do: "put" });
  }
  const ahead = await connection.lookAhead(LOOK_AHEAD);
  // The user may have pressed Play or opened a story while the future was simulated.
  if (!connection.view || connection.playing || connection.story) return;
  const asked = askWhoLeads ? whoLeads(connection.view, ahead, leader) : canCommit(connection.view, ahead, client.name);
  // `tell` shows the question's card, and keeps the current run.
  connection.setStory(OpenStory.quiz(connection, asked));
}

/** Builds the question “Who will lead next?”. `ahead` is the simulated future, and `leader` the last elected server. */
function whoLeads(view: View, ahead: Ahead, leader: NodeId | null): Question {
  const nextElection = ahead.marks.find((mark) => mark.kind === "leader");
  const isLeaderUp = view.frame.nodes.some((node) => node.id === leader && node.status === "up");
  const winner = nextElection?.node ?? (isLeaderUp ? leader : null);
  const servers = view.frame.nodes.filter((node) => node.kind === "server" && node.status === "up");
  const whyWinner = nextElection
    ? "Of the servers that can win a majority, it asked for votes first."
    : "Its heartbeats still reach a majority, so no other server is elected.";
  const whyLoser = nextElection
    ? "Election timeouts are random: another server asked for votes first, or has entries that this one lacks."
    : "As long as the leader's heartbeats arrive, no follower times out.";
  return buildQuestion(view, "Who will lead next?", nextElection ?? endOfLookAhead(ahead), [
    ...servers.map(({ id, name }) => ({
      text: id === leader ? `${name} stays the leader` : name,
      right: id === winner,
      why: id === winner ? whyWinner : winner === null ? "It cannot get a majority of the votes." : whyLoser,
    })),
    {
      text: "No server: none can win an election",
      right: winner === null,
      why:
        winner === null
          ? "No server got a majority of the votes."
          : "A majority is up and connected, and that is enough.",
    },
  ]);
}

/** Builds the question whether the write of the named client will be committed. `ahead` is the simulated future. */
function canCommit(view: View, ahead: Ahead, client: string): Question {
  const commit = ahead.marks.find((mark) => mark.kind === "commit");
  return buildQuestion(
    view,
    `${client} writes a key now. Can the cluster still commit it?`,
    commit ?? endOfLookAhead(ahead),
    [
      {
        text: "Yes: a majority can still agree",
        right: commit !== undefined,
        why: commit ? "The entry is stored on a majority." : "The entry never reaches a majority.",
      },
      {
        text: "No: too few servers can reach each other",
        right: commit === undefined,
        why: commit
          ? "Some servers are missing, but the others are a majority."
          : "The entry never reaches a majority.",
      },
    ],
  );
}

/** The last moment of the simulated future. A question is answered there if no event answers it earlier. */
const endOfLookAhead = ({ until }: Ahead): RunPosition => ({ at: until, step: 0 });

/**
 * Builds a question that is asked at the moment shown. `answer` is the later moment at which the run reveals the
 * answer.
 */
function buildQuestion(view: View, text: string, answer: RunPosition, choices: Question["choices"]): Question {
  const { at, step } = view.frame.moment;
  return {
    at,
    step,
    text,
    choices,
    answeredAt: answer.at,
    answeredStep: answer.step,
    // `decidedStep` is where “Show me where and why” leads. A step of 0 means that no event gave the answer; the asking
    // step stands in.
    decidedStep: answer.step || step,
  };
}
