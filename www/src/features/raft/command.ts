// The button “Send a command”. A client writes a value or, while a leader is cut off, each side gets a command.

import type { Action, Frame, Micros } from "@splitbrain/shared/internal/engine.js";
import type { Connection } from "../../engine/connection.js";
import { perConnection } from "../../engine/per-connection.js";
import { commandFor, cutOffLeaders, leaderOfMajority } from "../../model/leaders.js";
import type { View } from "../../model/view.js";

type RunView = Pick<View, "frame" | "config">;

export interface CommandButton {
  /** What follows “Send a command” on the button; empty if a client sends it. */
  readonly receivers: string;
  readonly title: string;
  send(): Promise<void>;
}

/** How many steps are taken to wait for an election. */
const MAX_WAIT_STEPS = 2_000;

/** The commands of the button “Send a command”. Each has a value of its own, so that two never look like duplicates. */
export class Commands {
  /** The last value, which the frame may not show yet. */
  #lastValue = 0;
  /** The run that got the last value. */
  #opened: number | undefined;

  /** Returns the next write, or why there can be none. */
  next(view: RunView & Pick<View, "opened">): Action[] | string {
    const lastValue = view.opened === this.#opened ? this.#lastValue : 0;
    const value = 1 + Math.max(lastValue, commandsIn(view.frame));
    const command = commandWith(String(value), view);
    if (typeof command === "string") return command;

    this.#lastValue = value;
    this.#opened = view.opened;
    return command;
  }
}

const commandsOf = perConnection(() => new Commands());

/** Returns the button of a Raft cluster. A story has a schedule of its own, which must not run ahead. */
export function commandButton(connection: Connection, frame: Frame): CommandButton {
  if (connection.story || cutOffLeaders(frame).length === 0) return clientButton(connection);
  return {
    receivers: "to each side",
    title: "Each side's leader gets a command of its own. Then heal the network, and see which one stays",
    send: () => sendToEachSide(connection, frame.moment.at),
  };
}

export function clientButton(connection: Connection): CommandButton {
  return { receivers: "", title: "A client writes the next value", send: () => sendFromClient(connection) };
}

/**
 * Hands each leader a command, that of the majority as soon as it is elected. Raft replaces an entry only with another
 * one at its index, so a command for the cut-off leader alone would still be in its log after the network heals.
 */
async function sendToEachSide(connection: Connection, clickedAt: Micros): Promise<void> {
  const playback = connection.deferPlayback();
  // A rule that was switched while the run was paused reaches the servers only when time goes on.
  const toCutOff = ({ frame }: View): Action[] | null =>
    frame.moment.at > clickedAt ? cutOffLeaders(frame).map(commandFor) : null;
  const toMajority = ({ frame }: View): Action[] | null => {
    const leader = leaderOfMajority(frame);
    return leader ? [commandFor(leader)] : null;
  };

  // Both calls are queued at once, so that a quick click on Heal comes after them.
  const [, isSent] = await Promise.all([
    connection.actWhen("Sending a command", toCutOff, MAX_WAIT_STEPS),
    connection.actWhen("Waiting for the majority to elect a leader", toMajority, MAX_WAIT_STEPS),
  ]);
  if (isSent) playback.play();
  else connection.showNotice("The majority got no command, because it has not elected a leader yet.");
}

/** Sends the next command, and plays so that its effect is seen. A story decides for itself when it plays. */
async function sendFromClient(connection: Connection): Promise<void> {
  const command = connection.view ? commandsOf(connection).next(connection.view) : [];
  if (typeof command === "string") connection.showNotice(command);
  else await (connection.story ? connection.act(...command) : connection.actAndPlay(...command));
}

/** Returns the number of commands so far: those in the longest log, or those that clients were given, if that is more. */
function commandsIn({ nodes }: Frame): number {
  const logged = Math.max(0, ...nodes.map(({ server }) => server?.lastIndex ?? 0));
  const given = nodes.reduce((sum, { client }) => sum + (client ? client.next - 1 + client.queued : 0), 0);
  return Math.max(logged, given);
}

/**
 * Returns a write by an idle client, or why there can be none. Without clients, the leader gets the command directly.
 */
function commandWith(value: string, { frame, config }: RunView): Action[] | string {
  const running = frame.nodes.filter(({ client, status }) => client && status === "up");
  const idle = running.find(({ client }) => !client?.pending);
  const client = (idle ?? running[0])?.id;

  if (client !== undefined) {
    // Only the version of a new key is known without a get.
    if (config.service === "versions") return [{ do: "put-at", client, key: `x${value}`, value, version: 0 }];
    return [{ do: "put", client, key: "x", value }];
  }

  if (config.host !== "tester") return "No client is running.";
  if (frame.leader === null) return "There is no leader right now.";
  return [{ do: "start", node: frame.leader, command: value }];
}
