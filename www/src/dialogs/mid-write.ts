// Crashes a node while it writes to its disk.

import type { Node } from "splitbrain";
import type { Connection } from "../engine/connection.js";

/** How many steps are taken to wait for a write. */
const MOST_STEPS = 600;

/** Steps until one of the nodes that `isWanted` accepts writes something, and crashes it there. What is not on disk yet is lost. */
export async function crashInWrite(connection: Connection, isWanted: (node: Node) => boolean): Promise<void> {
  const crashed = await connection.actWhen(
    "Waiting for a write",
    ({ frame }) => {
      const node = frame.nodes.find((one) => isWanted(one) && one.writes.length > 0);
      return node ? [{ do: "crash", node: node.id }] : null;
    },
    MOST_STEPS,
  );
  if (!crashed)
    connection.say(`Nothing was written in the next ${MOST_STEPS} steps. Put a key or run a job, and try again.`);
}
