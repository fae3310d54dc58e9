// Carries out a fault or a repair of the table, also one that must wait for a write or a reply.

import type { Node } from "@splitbrain/shared/internal/engine.js";
import type { Connection } from "../../../engine/connection.js";
import { type Effect, isPeer } from "../../../model/fault-table.js";
import { send } from "../../../ui/dom/dom.js";

/** How many steps are taken to wait for a write. */
const MAX_WAIT_STEPS = 600;

/**
 * Applies an effect to the run of `connection`. `from` is an element of the page, which sends the events for a dialog
 * and for a job.
 */
export async function applyOffer(effect: Effect, connection: Connection, from: EventTarget): Promise<void> {
  if (effect === "partition") send(from, "sb-partition", null);
  else if (effect === "crash-worker" || effect === "slow-worker") send(from, "sb-worker-fault", effect);
  else if (effect === "mid-write") await crashInWrite(connection, isPeer);
  else if (effect === "next-reply") await connection.dropNextReply(connection.view?.frame.dropping ? null : {});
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
  if (!crashed)
    connection.showNotice(`Nothing was written in the next ${MAX_WAIT_STEPS} steps. ${advice}, and try again.`);
}
