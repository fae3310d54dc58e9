// One command for the cluster as it is, with all its faults. A demonstration would repair them first.

import type { Action } from "splitbrain";
import type { View } from "../../model/view.js";
import { nextIndex } from "./demonstrations.js";

/** Returns a write by an idle client, or why there can be none. Without clients, the leader gets the command directly. */
export function nextCommand({ frame, config }: Pick<View, "frame" | "config">): Action[] | string {
  const value = String(nextIndex(frame));
  const clients = frame.nodes.filter(({ client, status }) => client && status === "up");
  const client = (clients.find(({ client }) => !client?.pending) ?? clients[0])?.id;
  // Only the version of a new key is known without a get.
  if (client !== undefined && config.service === "versions")
    return [{ do: "put-at", client, key: `x${value}`, value, version: 0 }];
  if (client !== undefined) return [{ do: "put", client, key: "x", value }];
  if (config.host !== "tester") return "No client is running.";
  return frame.leader === null
    ? "There is no leader right now."
    : [{ do: "start", node: frame.leader, command: value }];
}
