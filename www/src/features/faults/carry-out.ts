// Carries out a fault or a repair of the table, also one that must wait for a write or a reply.

import type { Flight, Frame, Node } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { type Effect, isPeer } from "../../model/fault-table.js";
import { send } from "../../ui/dom/dom.js";

/** How many steps are taken to wait for a write or a reply. */
const MAX_WAIT_STEPS = 600;

/** Applies an effect to the run of `connection`. `from` is an element of the page, which sends the event that opens a dialog. */
export async function carryOut(effect: Effect, connection: Connection, from: EventTarget): Promise<void> {
  if (effect === "partition") send(from, "sb-partition", null);
  else if (effect === "mid-write") await crashInWrite(connection, isPeer);
  else if (effect === "next-reply") await dropNextReply(connection);
  else if (effect === "reseed") await connection.act({ do: "reseed", seed: await connection.freshSeed() });
  else await connection.act(...effect);
}

/** Steps until a node that `isWanted` accepts has a write under way, and crashes it, so that the write is lost. */
export async function crashInWrite(connection: Connection, isWanted: (node: Node) => boolean): Promise<void> {
  const crashed = await connection.actWhen(
    "Waiting for a write",
    ({ frame }) => {
      const node = frame.nodes.find((one) => isWanted(one) && one.writes.length > 0);
      return node ? [{ do: "crash", node: node.id }] : null;
    },
    MAX_WAIT_STEPS,
  );
  const advice = connection.view?.frame.protocol ? "Make a request" : "Put a key or run a job";
  if (!crashed) connection.say(`Nothing was written in the next ${MAX_WAIT_STEPS} steps. ${advice}, and try again.`);
}

/** Returns true if a client waits for a reply. */
export const awaitsReply = ({ nodes }: Frame): boolean => nodes.some(({ client }) => client?.pending);

/** A redirection does not count: only a leader's reply tells the client that its operation took effect. */
const replyIn = ({ flights, nodes }: Frame): Flight | undefined =>
  flights.find(({ from, to, lost }) => !lost && nodes[to]?.client?.pending && nodes[from]?.server?.role === "leader");

/** Steps until a leader answers a waiting client, and drops that reply. A run that was playing plays on. */
async function dropNextReply(connection: Connection): Promise<void> {
  if (!connection.view || !awaitsReply(connection.view.frame))
    return connection.say("No client waits for a reply. Send an operation, and try again.");
  const wasPlaying = connection.playing;
  const dropped = await connection.actWhen(
    "Waiting for a reply",
    ({ frame }) => {
      const reply = replyIn(frame);
      return reply ? [{ do: "flight", flight: reply.id, fate: "drop" }] : null;
    },
    MAX_WAIT_STEPS,
  );
  if (!dropped) connection.say(`No leader replied in the next ${MAX_WAIT_STEPS} steps.`);
  if (wasPlaying) connection.play();
}
