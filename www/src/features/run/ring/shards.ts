// Draws a sharded key/value service: the store with its configurations, the controllers and users, and the groups with
// their shards.

import { count } from "@splitbrain/shared/format.js";
import type {
  Action,
  Frame,
  Node,
  ShardConfiguration,
  ShardGroup,
  ShardsFrame,
} from "@splitbrain/shared/internal/engine.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import { n, type Point } from "../../../model/geometry/geometry.js";
import type { Box } from "../../../model/geometry/layout.js";
import { PADDING, SHARDS, type ShardsLayout, shardsLayout } from "../../../model/geometry/shards.js";
import { consume } from "../../../ui/dom/focus.js";
import { hue } from "../../../ui/style/palette.js";
import { type Context, drawCardBox, nodeButton } from "./context.js";
import { faultOf, fitted, widthOf } from "./label.js";

/**
 * The colour class of a group. It skips the colours of the first terms, which the servers of the store usually have.
 */
const colourOf = (group: number) => `h${hue(group + 2)}`;

/** Places the nodes of the sharded service in `frame` on a stage of this size. */
export function layoutOfShards(width: number, height: number, { nodes, shards }: Frame): ShardsLayout {
  const idsOf = (...kinds: string[]) => nodes.filter(({ kind }) => kinds.includes(kind)).map(({ id }) => id);
  const groups = shards?.groups.map(({ replicas }) => replicas) ?? [];
  return shardsLayout(width, height, { servers: idsOf("server"), cards: idsOf("controller", "user"), groups });
}

/** Draws what lies behind the nodes: the boxes of the store and of the groups. */
export function drawShards(context: Context, shards: ShardsFrame, act: (action: Action) => void): SVGTemplateResult {
  const { store, configurations, groups } = context.layout as ShardsLayout;
  const row = { ...configurations, height: configurations.height / 2 - 3 };
  return svg`${drawCardBox(store, 12, "region")}
    <text class="bold" x=${n(store.x + PADDING + 2)} y=${n(store.y + 22)} font-size="13">Configurations
      <tspan class="soft" font-weight="400">· the group of each shard</tspan></text>
    ${drawConfiguration("current", shards.current, row)}
    ${drawConfiguration("next", shards.next, { ...row, y: row.y + configurations.height / 2 }, shards.current)}
    ${shards.groups.map((group, i) => {
      const place = groups[i];
      return place ? drawGroup(context, shards, group, place, act) : nothing;
    })}`;
}

/**
 * Draws a configuration in one row: its name and number, then the group of each shard. Shards that move since `before`
 * stand out.
 */
function drawConfiguration(
  name: string,
  configuration: ShardConfiguration | null,
  row: Box,
  before?: ShardConfiguration,
): SVGTemplateResult {
  const labelWidth = row.width < 400 ? 62 : 80;
  const step = (row.width - labelWidth + 2) / SHARDS;
  const y = n(row.y + row.height / 2 + 4);
  const label = configuration ? `${name} ${configuration.number}` : name;
  const owners = configuration?.owners.map((owner, shard) => {
    const box = { ...row, x: row.x + labelWidth + shard * step, width: step - 2 };
    const className = before && before.owners[shard] !== owner ? "moves" : `owned ${colourOf(owner)}`;
    return drawTile(
      box,
      className,
      box.width < 24 ? String(owner) : `G${owner}`,
      `Shard ${shard} belongs to group ${owner}`,
    );
  });
  return svg`<text class="soft" x=${n(row.x)} y=${y} font-size="12">${label}</text>
    ${owners ?? svg`<text class="soft" x=${n(row.x + labelWidth)} y=${y} font-size="12">no reconfiguration in progress</text>`}`;
}

/**
 * Draws a group's box with its title, its button and its shards: filled if served, dashed if frozen, and empty if the
 * group lacks them.
 */
function drawGroup(
  context: Context,
  shards: ShardsFrame,
  { group, shards: held }: ShardGroup,
  { box, title: top, slots }: ShardsLayout["groups"][number],
  act: (action: Action) => void,
): SVGTemplateResult {
  const tiles = held.map(({ state, keys }, shard) => {
    const title = `Shard ${shard} is ${state} in group ${group}${state === "absent" ? "" : `, with ${count(keys, "key")}`}`;
    return drawTile(slots[shard] as Box, state, state === "absent" ? "" : String(shard), title);
  });
  const isMember = shards.current.owners.includes(group) || held.some(({ state }) => state !== "absent");
  const swatch = { x: box.x + PADDING, y: top + 12, width: box.width < 175 ? 0 : 12, height: 12 };
  return svg`<g class=${colourOf(group)} role="group" aria-label="Group ${group}">
    ${drawCardBox(box, 12, isMember ? "region member" : "region")}
    ${swatch.width > 0 ? drawTile(swatch, "owned", "", `The colour of group ${group} in the configurations`) : nothing}
    <text class="bold" x=${n(swatch.x + swatch.width * 1.5)} y=${n(top + 22)} font-size=${box.width < 140 ? 12 : 13}>Group ${group}
      ${box.width < 260 ? nothing : svg`<tspan class="soft" font-weight="400">· ${isMember ? "its shards" : "has no shards"}</tspan>`}</text>
    ${drawChangeButton(context.frame, shards, group, { ...box, y: top }, act)}${tiles}</g>`;
}

/** Draws the button that lets a group join or leave. There is none for the only member, or while no controller runs. */
function drawChangeButton(frame: Frame, shards: ShardsFrame, group: number, box: Box, act: (action: Action) => void) {
  const { owners } = shards.next ?? shards.current;
  const controller = frame.nodes.find(({ kind, status }) => kind === "controller" && status === "up");
  if (!controller || owners.every((owner) => owner === group)) return nothing;
  const verb = owners.includes(group) ? "leave" : "join";
  const change = () => act({ do: verb, node: controller.id, group });
  const width = box.width < 140 ? 44 : 58;
  const place = { x: box.x + box.width - width - 6, y: box.y + 6, width, height: 24 };
  return svg`<g class="start" role="button" tabindex="0" @click=${change}
    @keydown=${(event: KeyboardEvent) => (event.key === "Enter" || event.key === " ") && consume(event, change)}>
    <title>Let group ${group} ${verb}</title>${drawCardBox(place, 7)}
    <text aria-hidden="true" x=${n(place.x + width / 2)} y=${n(place.y + 16)}
      text-anchor="middle" font-size="12">${verb === "join" ? "Join" : "Leave"}</text></g>`;
}

/** Draws one shard as a tile with these CSS classes. `title` is its tooltip. */
const drawTile = (box: Box, classes: string, text: string, title: string): SVGTemplateResult =>
  svg`<g class="shard ${classes}"><title>${title}</title>${drawCardBox(box, 4, "")}
    <text x=${n(box.x + box.width / 2)} y=${n(box.y + box.height / 2 + 4)} font-size=${box.width < 24 ? 10.5 : 12}>${text}</text></g>`;

/** Draws a node of a sharded service: a controller or a user as a card, and a server or a replica as a circle. */
export function drawShardNode(context: Context, node: Node): SVGTemplateResult {
  const { links, nodes } = context.frame;
  const isCutOff = links.filter(({ from, state }) => from === node.id && state === "cut").length === nodes.length - 1;
  const fault = faultOf(node) || (isCutOff ? "cut off" : "");
  const role = node.shown?.role ?? node.server?.role ?? "";
  const box = context.layout.cards.get(node.id);
  return box ? drawAgent(context, node, box, fault, role) : drawRaftNode(context, node, fault, role);
}

/** Draws the card of a controller or a user. `fault` says why it cannot work, if so, and `activity` what it does. */
function drawAgent(context: Context, node: Node, box: Box, fault: string, activity: string): SVGTemplateResult {
  // In a command, the number after “at” is a version.
  const spelled =
    node.kind === "user" && box.width >= 170 ? activity.replace(/ at (\d+)$/, " at version $1") : activity;
  const answer = node.kind === "user" && activity === "idle" ? lastAnswerOf(node, box.width - 20) : "";
  const kind = node.kind === "user" ? "client" : node.kind;
  const drawing = svg`${drawCardBox(box, 10)}
    <text class="bold" x=${n(box.x + 11)} y=${n(box.y + 19)} font-size="13">${node.name}
      <tspan class=${fault ? "fault-label" : "soft"} font-weight="400" font-size="12">${fault || kind}</tspan></text>
    <text class=${activity === "idle" && !answer ? "soft" : ""}
      x=${n(box.x + 11)} y=${n(box.y + 36)} font-size="12">${fitted(answer || spelled, box.width - 20, 12)}</text>`;
  const title = [node.name, kind, fault, activity, answer].filter(Boolean).join(", ");
  return nodeButton(context, node, "client", title, drawing);
}

/** Returns a user's last answer, after its operation if both fit into `width` pixels. Empty before the first answer. */
function lastAnswerOf({ shown }: Node, width: number): string {
  const [_configuration, last] = shown?.fields ?? [];
  if (!last) return "";
  const [operation, answer] = last;
  const both = `${operation} → ${answer}`;
  return widthOf(both, 12) <= width ? both : `→ ${answer}`;
}

/** Draws a server of the store in the colour of its term, or a replica in grey. Only a leader is filled. */
function drawRaftNode(context: Context, node: Node, fault: string, role: string): SVGTemplateResult {
  const { x, y } = context.layout.at.get(node.id) as Point;
  const r = context.layout.nodeR;
  const hasRoom = r > 22;
  const drawing = svg`<circle class="halo" cx=${n(x)} cy=${n(y)} r=${n(r + 5)} />
    <circle class="body" cx=${n(x)} cy=${n(y)} r=${n(r)} />
    <text class="name" x=${n(x)} y=${n(hasRoom ? y : y + 4)} font-size=${hasRoom ? 14 : 11.5}>${node.name}</text>
    ${hasRoom ? svg`<text class="role" x=${n(x)} y=${n(y + 12)} font-size="9.5">${fault || role}</text>` : nothing}`;
  const title = [node.name, fault, role].filter(Boolean).join(", ");
  return nodeButton(context, node, `server sharded h${hue(node.server?.term ?? null)} ${role}`, title, drawing);
}
