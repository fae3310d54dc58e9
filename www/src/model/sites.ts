// The racks or regions in which the nodes stand.

import type { Action, Frame, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { stateOf } from "./network.js";

/** Returns the names of the sites that have a node; none if all nodes share one. */
export function sitesOf({ nodes }: Pick<Frame, "nodes">): string[] {
  const sites = [...new Set(nodes.flatMap(({ site }) => site ?? []))];
  return sites.length > 1 ? sites : [];
}

/** Returns a node's site, unless all nodes share it. */
export const siteOf = ({ nodes }: Pick<Frame, "nodes">, { site }: Node): string | undefined =>
  site && nodes.some((other) => other.site !== site) ? site : undefined;

/** Returns the partition that cuts a site off, and leaves other sites cut off; null if this one already is. */
export function cutOffSite(frame: Frame, site: string): Action[] | null {
  const group = nodesAt(frame, site);
  if (isCutOff(frame, group)) return null;

  const allGroups = sitesOf(frame).map((name) => nodesAt(frame, name));
  const groups = [group, ...allGroups.filter((other) => isCutOff(frame, other))];
  const rest = nodesOutside(frame, groups.flat());
  return [{ do: "partition", groups: [...groups, rest] }];
}

const nodesAt = ({ nodes }: Frame, site: string): NodeId[] =>
  nodes.filter((node) => node.site === site).map(({ id }) => id);

const nodesOutside = ({ nodes }: Frame, group: NodeId[]): NodeId[] =>
  nodes.map(({ id }) => id).filter((id) => !group.includes(id));

/** Returns true if every link that leaves the group is cut. */
function isCutOff(frame: Frame, group: NodeId[]): boolean {
  const others = nodesOutside(frame, group);
  return others.every((to) => group.every((from) => stateOf(frame, from, to) === "cut"));
}
