// The cards on the stage: the clients beside the ring of servers, and the coordinators, the store and the workers of MapReduce.

import { cut } from "@splitbrain/shared/format.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import type { Node } from "splitbrain";
import { between, distance, n } from "../../model/geometry/geometry.js";
import type { Box } from "../../model/geometry/layout.js";
import { coordinatorRole, isClaiming, nth, shortName } from "../../model/view.js";
import { consume } from "../../ui/dom/focus.js";
import { type Context, drawCardBox, drawText, nodeButton } from "./context.js";
import { serverInWords } from "./server.js";

/** Draws a client's card: its name, its pending operation or lock, and how often it has sent the request. */
export function drawClient(context: Context, node: Node): SVGTemplateResult {
  const client = node.client;
  const box = context.layout.cards.get(node.id) as Box;
  const pending = client?.pending ?? null;
  const maxChars = Math.floor((box.width - 32 - 9 * node.name.length) / 7.4);
  const lock = client?.locks.find((lock) => lock.held) ?? client?.locks[0];
  const activity = pending
    ? cut(pending.text, maxChars)
    : lock
      ? cut(`${lock.held ? "has" : "awaits"} lock ${lock.key}`, maxChars)
      : client?.load
        ? "steady load"
        : "idle";
  const queuedText = client && client.queued > 0 ? ` (+${client.queued})` : "";
  const secondLine =
    node.status !== "up"
      ? stateWord(node)
      : pending
        ? `${pending.attempt === 1 ? "sent once" : `sent ${pending.attempt} times`}${queuedText}`
        : "";
  // Where many clients share the column, there is one line for each.
  const isLow = box.height < 50;
  const firstLine = isLow && node.status !== "up" ? secondLine : activity;
  const y = isLow || !secondLine ? box.y + box.height / 2 + 4.5 : box.y + 23;
  const title = `${node.name}, client, ${[node.status === "up" && pending ? pending.text : activity, secondLine].filter(Boolean).join(", ")}`;
  const drawing = svg`${drawCardBox(box, 10)}
      ${drawText("bold", box.x + 13, y, 13, node.name)}
      ${drawText(pending && firstLine === activity ? "mono" : "mono soft", box.x + 22 + 9 * node.name.length, y, 12, firstLine)}
      ${isLow ? nothing : drawText("soft", box.x + 13, box.y + 43, 11.5, cut(secondLine, Math.floor((box.width - 26) / 6)))}`;
  return nodeButton(context, node, "client", title, drawing);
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

/** Draws the card of a MapReduce coordinator, the file store, a worker or an unused server: its name, and its role or task. */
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
  // A large card has larger text, and a second line for what a worker does.
  const fontSize = Math.min(20, Math.max(12, box.height * 0.24));
  const secondLine = fontSize > 15 && node.status === "up" ? (node.worker?.doing ?? "") : "";
  const y = box.y + box.height / 2 + (secondLine ? -fontSize * 0.3 : fontSize / 3);
  const x = box.x + fontSize * 0.85;
  // Only a large card has room for the whole name of a coordinator or a store, which says what it does.
  const showsFullName =
    fontSize > 13 && node.status === "up" && (node.kind === "store" || node.coordinator?.seat === "alone");
  const title = node.server ? serverInWords(node) : [...new Set([node.name, node.kind, activity])].join(", ");
  const besideName = showsFullName ? "" : cut(activity, Math.floor((box.width - fontSize * 3.7) / fontSize / 0.49));
  const belowName = cut(secondLine, Math.floor((box.width - fontSize * 1.7) / fontSize / 0.4));
  const drawing = svg`${drawCardBox(box, 7)}
      ${drawText("bold", x, y, fontSize, showsFullName ? activity : shortName(node))}
      ${drawText("soft", x + fontSize * 2.3, y, fontSize * 0.96, besideName)}
      ${secondLine ? drawText("soft", x, y + fontSize * 1.35, fontSize * 0.75, belowName) : nothing}`;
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

/** Draws the MapReduce area while there is no job: its title, and a button that calls `start` to open the form for a job. */
export function drawStart(context: Context, start: () => void): SVGTemplateResult | typeof nothing {
  const { ground, narrow } = context.layout;
  if (!ground) return nothing;
  const { title, tiles } = ground;
  return svg`${drawText("soft", title.x, title.y, 12, `MapReduce · ${isClaiming(context.frame) ? "submitted" : "no job yet"}`)}
    <g class="start" role="button" tabindex="0" @click=${start}
      @keydown=${(event: KeyboardEvent) => {
        if (event.key === "Enter" || event.key === " ") consume(event, start);
      }}>
      ${drawCardBox({ ...tiles, width: Math.min(260, tiles.width), height: narrow ? 48 : 40 }, 9)}
      ${drawText("", tiles.x + 14, tiles.y + (narrow ? 29 : 25), 12.5, "Count the words of Moby Dick…")}
    </g>`;
}
