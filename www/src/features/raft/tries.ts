// What the Raft place offers to try with one click. Each is only a list of ordinary actions: what follows from them is up to the protocol.

import type { Action, Frame, Node } from "splitbrain";
import type { View } from "../../model/view.js";

type Run = Pick<View, "frame" | "config">;

export interface Try {
  readonly label: string;
  readonly hint: string;
  /** Returns the actions, or a sentence that says why it is not possible now. */
  actions(run: Run): Action[] | string;
}

const NO_LEADER = "There is no leader at this moment.";

const majorityOf = ({ members }: Frame) => Math.floor(members.voters.length / 2) + 1;

const runningFollowers = ({ nodes, members, leader }: Frame): Node[] =>
  nodes.filter(({ id, status }) => members.voters.includes(id) && id !== leader && status === "up");

/** An idle client writes a value that no earlier click has written. Without clients, the leader gets the command directly. */
function replicate({ frame, config }: Run): Action[] | string {
  const value = String(1 + Math.max(0, ...frame.nodes.map(({ server }) => server?.lastIndex ?? 0)));
  const clients = frame.nodes.filter(({ client, status }) => client && status === "up");
  const client = clients.find(({ client }) => !client?.pending) ?? clients[0];
  if (client) return [{ do: "put", client: client.id, key: "x", value }];
  if (config.host !== "tester") return "No client is running.";
  return frame.leader === null ? NO_LEADER : [{ do: "start", node: frame.leader, command: value }];
}

/** The leader keeps the largest minority, and a command shows that it can no longer commit. */
function twoLeaders(run: Run): Action[] | string {
  const { frame } = run;
  if (frame.leader === null) return NO_LEADER;
  const followers = runningFollowers(frame).map(({ id }) => id);
  const majority = followers.slice(-majorityOf(frame));
  if (majority.length < majorityOf(frame)) return "The followers that run are too few to elect a leader.";
  const minority = frame.members.voters.filter((id) => !majority.includes(id));
  const command = replicate(run);
  return [
    ...(frame.links.length > 0 ? [{ do: "heal" as const }] : []),
    { do: "partition", groups: [minority, majority] },
    ...(typeof command === "string" ? [] : command),
  ];
}

/** All followers stand at once, and vote for themselves. The leader's vote would decide among two of them, so there it crashes. */
function splitVote({ frame, config }: Run): Action[] | string {
  if (frame.leader === null) return NO_LEADER;
  if (frame.links.length > 0) return "Heal the network first.";
  if (config.preVote) return "With pre-vote, followers do not stand while they hear from the leader.";
  const followers = runningFollowers(frame);
  if (followers.length < 2) return "A split vote needs two running followers.";
  if (!followers.every(({ timers }) => timers.some(({ name }) => name === "election")))
    return "A follower's election timer does not run yet.";
  return [
    ...(majorityOf(frame) <= 2 ? [{ do: "crash" as const, node: frame.leader }] : []),
    ...followers.map(({ id }): Action => ({ do: "fire", node: id, timer: "election" })),
  ];
}

function handOver({ frame, config }: Run): Action[] | string {
  const { leader } = frame;
  if (config.program) return "The servers run a program of yours, which cannot hand over.";
  if (leader === null) return NO_LEADER;
  const followers = runningFollowers(frame);
  const next = followers.find(({ id }) => id > leader) ?? followers[0];
  return next ? [{ do: "transfer", node: leader, to: next.id }] : "No follower is running.";
}

export const TRIES: readonly Try[] = [
  { label: "Replicate a command", hint: "It is committed once a majority has it", actions: replicate },
  { label: "Make two leaders", hint: "A partition leaves the old leader with a minority", actions: twoLeaders },
  { label: "Split the vote", hint: "The timers of all followers run out at once", actions: splitVote },
  { label: "Hand over leadership", hint: "The leader asks a follower to stand now", actions: handOver },
];
