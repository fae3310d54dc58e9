// The cards on the stage: the clients beside the ring of servers, and the coordinators, the store and the workers of MapReduce.

import { cut } from "@splitbrain/shared/format.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import type { Node } from "splitbrain";
import { between, distance, n } from "../../model/geometry/geometry.js";
import type { Box } from "../../model/geometry/layout.js";
import { coordinatorRole, displayName, isClaiming, nth } from "../../model/view.js";
import { consume } from "../../ui/dom/focus.js";
import { type Context, drawCardBox, drawText, nodeButton } from "./context.js";
import { fitted, widthOf } from "./label.js";
import { serverInWords } from "./server.js";

/** Draws a client's card: its name, its pending operation or lock, and how often it has sent the request. */
export function drawClient(context: Context, node: Node): SVGTemplateResult {
  const client = node.client;
  const box = context.layout.cards.get(node.id) as Box;
  const pending = client?.pending ?? null;
  if (node.status === "up" && !isActive(node)) return context.bare ? svg`` : drawUnusedClient(context, node, box);
  const maxChars = Math.max(1, Math.floor((box.width - 22 - 9 * node.name.length) / 7.3));
  const lock = client?.locks.find((lock) => lock.held) ?? client?.locks[0];
  const activity = pending
    ? cut(pending.text, maxChars)
    : lock
      ? cut(`${lock.held ? "has" : "awaits"} lock ${lock.key}`, maxChars)
      : client?.load
        ? "traffic"
        : "idle";
  const queuedText = client && client.queued > 0 ? ` (+${client.queued})` : "";
  const secondLine =
    node.status !== "up"
      ? stateWord(node)
      : pending
        ? `${pending.attempt === 1 ? "sent once" : `sent ${pending.attempt} times`}${queuedText}`
        : "";
  // Where many clients share the column, there is one line for each.
  const isLow = box.height < 44;
  const firstLine = isLow && node.status !== "up" ? secondLine : activity;
  const y = isLow || !secondLine ? box.y + box.height / 2 + 4.5 : box.y + 19;
  const title = `${node.name}, client, ${[node.status === "up" && pending ? pending.text : activity, secondLine].filter(Boolean).join(", ")}`;
  const drawing = svg`${drawCardBox(box, 10)}
      ${drawText("bold", box.x + 10, y, 13, node.name)}
      ${maxChars < 4 ? nothing : drawText(pending && firstLine === activity ? "mono" : "soft", box.x + 17 + 9 * node.name.length, y, 12, firstLine)}
      ${isLow ? nothing : drawText("soft", box.x + 10, box.y + 36, 11.5, cut(secondLine, Math.floor((box.width - 20) / 6)))}`;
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
  return svg`<line class="waiting" x1=${n(from.x)} y1=${n(from.y)} x2=${n(end.x)} y2=${n(end.y)} />`;
}

/** Draws the card of a MapReduce coordinator, the storage, a worker or an unused server: its name, and its role or task. */
export function drawCard(context: Context, node: Node): SVGTemplateResult {
  const box = context.layout.cards.get(node.id) as Box;
  const activity =
    node.status !== "up"
      ? stateWord(node)
      : node.kind === "store"
        ? "shared store"
        : node.kind === "coordinator"
          ? coordinatorRole(node)
          : (node.server?.role ?? taskInWords(node));
  const name = displayName(node);
  const size = Math.max(12, Math.min(17, box.height * 0.26, box.width / 8.6));
  const [x, middle, room] = [box.x + size * 0.8, box.y + box.height / 2, box.width - size * 1.5];
  const title = node.server ? serverInWords(node) : [...new Set([node.name, node.kind, activity])].join(", ");
  // The names of the coordinator and the storage already say what they do.
  const said = node.status === "up" && (node.kind === "store" || node.coordinator?.seat === "alone") ? "" : activity;
  // Only a worker's name leaves room for its task beside it.
  const isBeside = node.kind === "worker" || box.height < 36;
  const below = isBeside
    ? box.height >= 44 && node.status === "up" && node.worker?.task
      ? node.worker.doing
      : ""
    : said;
  const y = below ? middle - size * 0.2 : middle + size / 3;
  const nameWidth = widthOf(name, size) * 1.15 + 8;
  const drawing = svg`${drawCardBox(box, 9)}
      ${drawText("bold", x, y, size, name)}
      ${isBeside ? drawText("soft", x + nameWidth, y, size * 0.96, fitted(said, room - nameWidth, size * 0.96)) : nothing}
      ${below ? drawText("soft", x, y + size * 1.2, Math.max(11, size * 0.78), fitted(below, room, Math.max(11, size * 0.78))) : nothing}`;
  return nodeButton(context, node, node.worker?.task ? "worker busy" : "worker", title, drawing);
}

/** Describes a worker's task: `map 3`, `map 3, retry` for a later attempt, or `idle`. */
function taskInWords(node: Node): string {
  const given = node.worker?.task;
  if (!given) return "idle";
  // `nth` gives the attempt's number from 1, without the offset that a new coordinator adds.
  return `${given.phase} ${given.number}${nth(given.attempt) > 1 ? ", retry" : ""}`;
}

/** Returns `crashed` or `paused` for a node that does not run; empty for one that does. */
const stateWord = (node: Node) => (node.status === "down" ? "crashed" : node.status === "paused" ? "paused" : "");

/** Draws the MapReduce area while there is no job: its title, and a button that calls `start` to start one. */
export function drawStart(context: Context, start: () => void): SVGTemplateResult | typeof nothing {
  const { ground } = context.layout;
  if (!ground) return nothing;
  const { title, tiles } = ground;
  return svg`${drawText("soft", title.x, title.y, 12, `MapReduce · ${isClaiming(context.frame) ? "submitted" : "no job yet"}`)}
    <g class="start" role="button" tabindex="0" @click=${start}
      @keydown=${(event: KeyboardEvent) => {
        if (event.key === "Enter" || event.key === " ") consume(event, start);
      }}>
      ${drawCardBox({ ...tiles, width: Math.min(260, tiles.width), height: Math.min(44, tiles.height) }, 9)}
      ${drawText("", tiles.x + 14, tiles.y + Math.min(44, tiles.height) / 2 + 4.5, 12.5, "Count the words of Moby Dick")}
    </g>`;
}
