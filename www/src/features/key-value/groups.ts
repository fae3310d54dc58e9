// The groups of a sharded service, each with the number of its keys and the button that lets it join or leave.

import { count } from "@splitbrain/shared/format.js";
import type { Action, Frame } from "@splitbrain/shared/internal/engine.js";
import { html } from "lit";

/** Returns the action by which a group joins or leaves; null for the only member, and while no controller runs. */
export function changeOf({ nodes, shards }: Frame, group: number): (Action & { do: "join" | "leave" }) | null {
  const owners = (shards?.next ?? shards?.current)?.owners ?? [];
  const controller = nodes.find(({ kind, status }) => kind === "controller" && status === "up");
  if (!controller || owners.every((owner) => owner === group)) return null;
  return { do: owners.includes(group) ? "leave" : "join", node: controller.id, group };
}

export function drawGroups(frame: Frame, act: (...actions: Action[]) => void) {
  return html`<div><h2 id="groups">Groups</h2><ul class="groups small" aria-labelledby="groups">${frame.shards?.groups.map(
    ({ group, shards }) => {
      const served = shards.filter(({ state }) => state === "served");
      const keys = served.reduce((sum, shard) => sum + shard.keys, 0);
      const change = changeOf(frame, group);
      const isMember = (frame.shards?.next ?? frame.shards?.current)?.owners.includes(group);
      const why = frame.nodes.some(({ kind, status }) => kind === "controller" && status === "up")
        ? "The last group cannot leave"
        : "No controller is running";
      return html`<li>Group ${group}
        <span class="soft">${served.length > 0 ? `${count(served.length, "shard")}, ${count(keys, "key")}` : "no shards"}</span>
        <button aria-label="${isMember ? "Leave" : "Join"}: group ${group}" ?disabled=${!change}
          title=${change ? "Ask a controller to move the shards" : why} @click=${() => change && act(change)}>${isMember ? "Leave" : "Join"}</button></li>`;
    },
  )}</ul></div>`;
}
