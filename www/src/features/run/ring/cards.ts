// The cards of the clients, beside the ring of servers.

import { cut } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import { between, distance, n } from "../../../model/geometry/geometry.js";
import type { Box } from "../../../model/geometry/layout.js";
import { NARROW_CARD } from "../../../model/geometry/sides.js";
import { marks } from "../../../model/marks.js";
import { siteOf } from "../../../model/sites.js";
import { type Context, drawCardBox, drawTag, drawText, nodeButton } from "./context.js";

const NARROW_CHARS = 9;

/** Draws a client's card: its name, its pending operation or lock, and the number of its attempt. */
export function drawClient(context: Context, node: Node): SVGTemplateResult {
  const client = node.client;
  const box = context.layout.cards.get(node.id) as Box;
  const pending = client?.pending ?? null;
  const site = siteOf(context.frame, node);
  if (node.status === "up" && !isActive(node) && !site)
    return context.bare ? svg`` : drawUnusedClient(context, node, box);
  const isNarrow = box.width === NARROW_CARD.width;
  const maxChars = isNarrow ? NARROW_CHARS : Math.max(1, Math.floor((box.width - 22 - 9 * node.name.length) / 7.3));
  const lock = client?.locks.find((lock) => lock.held) ?? client?.locks[0];
  const activity = pending
    ? cut(pending.text, maxChars)
    : lock
      ? cut(`${lock.held ? "has" : "awaits"} lock ${lock.key}`, maxChars)
      : client?.concurrent
        ? cut(`× ${client.concurrent.open.toLocaleString("en")}`, maxChars)
        : client?.load
          ? "traffic"
          : "idle";
  const queuedText = client && client.queued > 0 ? ` (+${client.queued})` : "";
  const progress = pending ? `attempt ${pending.attempt}${queuedText}` : client?.concurrent ? "open requests" : "";
  const isUp = node.status === "up";
  const firstLine = isUp ? activity : stateWord(node);
  const secondLine = isUp ? progress : "";
  // Where many clients share the column, there is one line for each.
  const isLow = box.height < 44;
  const y = isLow || !secondLine ? box.y + box.height / 2 + 4.5 : box.y + 19;
  const title = `${node.name}, client, ${[isUp && pending ? pending.text : firstLine, secondLine].filter(Boolean).join(", ")}`;
  const font = isUp && pending ? "mono" : "soft";
  if (isNarrow) {
    const lines = [
      drawText("bold", box.x + 6, box.y + 14, 12, node.name),
      drawText(font, box.x + 6, box.y + 28, 11, firstLine),
    ];
    return nodeButton(context, node, "client", title, [drawCardBox(box, 8), lines]);
  }
  const drawing = svg`${drawCardBox(box, 10)}
      ${drawText("bold", box.x + 10, y, 13, node.name)}
      ${maxChars < 4 ? nothing : drawText(font, box.x + 17 + 9 * node.name.length, y, 12, firstLine)}
      ${isLow ? nothing : drawText("soft", box.x + 10, box.y + 36, 11.5, cut(secondLine, Math.floor((box.width - 20) / 6)))}
      ${site && maxChars >= 4 ? drawTag(box.x + box.width / 2, box.y + box.height + 1, site) : nothing}`;
  return nodeButton(context, node, "client", title, drawing);
}

/** Returns true if a client has sent an operation, is under load, or holds or awaits a lock. */
const isActive = ({ client }: Node): boolean =>
  !!client && (client.next > 1 || client.pending !== null || !!client.load || client.locks.length > 0);

/** Draws a client that has done nothing yet as its name alone, in the outer corner of `box`. */
function drawUnusedClient(context: Context, node: Node, box: Box): SVGTemplateResult {
  const width = Math.min(box.width, 46);
  const x = box.x < context.layout.ring.centre.x ? box.x : box.x + box.width - width;
  const drawing = svg`${drawCardBox({ x, y: box.y, width, height: Math.min(box.height, 30) }, 10, "card unused")}
    <text class="soft" x=${n(x + width / 2)} y=${n(box.y + Math.min(box.height, 30) / 2 + 4.5)} font-size="12.5" text-anchor="middle">${node.name}</text>`;
  return nodeButton(context, node, "client", `${node.name}, client, idle`, drawing);
}

export function drawWaiting(context: Context, node: Node): SVGTemplateResult | typeof nothing {
  const to = node.client?.pending?.to;
  if (to === undefined) return nothing;
  const from = context.layout.at.get(node.id);
  const target = context.layout.at.get(to);
  if (!from || !target) return nothing;
  // The line stops `inset` pixels before the server's centre, at its timer arc.
  const part = 1 - (context.layout.inset.get(to) ?? 0) / Math.max(1, distance(from, target));
  const end = between(from, target, part);
  return svg`<line class="waiting" data-mark=${marks("waiting")} x1=${n(from.x)} y1=${n(from.y)} x2=${n(end.x)} y2=${n(end.y)} />`;
}

/** Returns `crashed` or `paused` for a node that does not run; empty for one that does. */
const stateWord = (node: Node) => (node.status === "down" ? "crashed" : node.status === "paused" ? "paused" : "");
