// The messages between the nodes of the strip, which travel along a line below it. Those that carry records are in the
// drawing.

import type { Flight, Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { LOSS_POINT, travelled } from "../../../model/geometry/flight.js";
import { marks } from "../../../model/marks.js";
import { nameOf, type Spotlight, type SubjectOf, sentMessages } from "../../../model/spotlight.js";
import { nameIn, type View } from "../../../model/view.js";
import { prefersReducedMotion } from "../../../ui/dom/dom.js";
import { placed } from "./placed.js";

/** More messages would hide each other. */
const MAX_MESSAGES = 24;
/** By hand: the messages on each side of a node, and their distance in pixels. The list has the others. */
const QUEUE = { places: 3, spacing: 20 };

/**
 * Returns the middle of each card in the strip; null if the cards are not in one row, and so have no line below them.
 */
export function portsIn(strip: HTMLElement): Map<NodeId, number> | null {
  if (strip.querySelector(".tiles, .two-rows")) return null;
  const cards = [...strip.querySelectorAll<HTMLElement>(".node:not(.server)")];
  return new Map(cards.map((card) => [Number(card.dataset.node), card.offsetLeft + card.offsetWidth / 2]));
}

/** Draws the messages of a run by hand. They queue below their worker, on the side of the other node. */
function drawWaiting({ frame }: View, ports: ReadonlyMap<NodeId, number>, select: (flight: number) => void) {
  const queueLengths = new Map<string, number>();
  return frame.flights.map((flight) => {
    // Workers have the highest numbers.
    const [other, own] = [flight.from, flight.to].sort((a, b) => a - b).map((id) => ports.get(id));
    if (other === undefined || own === undefined) return nothing;

    const side = Math.sign(other - own);
    const place = queueLengths.get(`${own} ${side}`) ?? 0;
    queueLengths.set(`${own} ${side}`, place + 1);
    if (place >= QUEUE.places) return nothing;

    const goesLeft = Number(ports.get(flight.to)) < Number(ports.get(flight.from));
    return html`<i class="message waiting ${flight.reply ? "reply" : ""}" title=${titleOf(frame, flight)}
      ${placed({ x: own + side * (place + 0.5) * QUEUE.spacing })} @click=${() => select(flight.id)}>${goesLeft ? "←" : "→"}</i>`;
  });
}

const titleOf = (frame: Frame, { from, to, text }: Flight): string =>
  `${nameIn(frame, from)} → ${nameIn(frame, to)}: ${text}`;

export function drawMessages(
  view: View,
  ports: ReadonlyMap<NodeId, number> | null,
  spotlight: Spotlight | null,
  select: (flight: number) => void,
) {
  if (!ports) return nothing;
  const { frame, flow, now } = view;
  const tasks = frame.flights.length > MAX_MESSAGES || !flow ? [] : flow.workers.flatMap(({ task }) => task ?? []);
  const senders = tasks
    .flatMap(({ phase, number }) => (phase === "map" ? flow?.maps : flow?.reduces)?.[number]?.attempts ?? [])
    .flatMap(({ transfers }) => transfers.map(({ flight }) => flight));
  // The style hides moving messages from a reader who prefers no motion.
  const isShown = !prefersReducedMotion();
  const draw = (flight: Flight) => {
    const from = ports.get(flight.from);
    const to = ports.get(flight.to);
    const part = travelled(flight, now);
    if (
      from === undefined ||
      to === undefined ||
      from === to ||
      senders.includes(flight.id) ||
      (flight.lost && part >= LOSS_POINT)
    )
      return nothing;
    // A click would come too late for a message that moves.
    return html`<i class="message ${flight.reply ? "reply" : ""}" title=${titleOf(frame, flight)}
      data-mark=${marks(isShown && (flight.reply ? "job-reply" : "job-message"))}
      ${placed({ x: from + (to - from) * part })} @pointerdown=${() => select(flight.id)}></i>`;
  };
  const drawName = (message: SubjectOf<"message">) => {
    const [start, end] = [ports.get(message.from), ports.get(message.to)];
    if (start === undefined || end === undefined) return nothing;
    const text = nameOf(message);
    return html`<b class="message-name" ${placed({ x: (start + end) / 2 })}>${end < start ? `← ${text}` : `${text} →`}</b>`;
  };
  const xs = [...ports.values()];
  return html`<div class="network" aria-hidden="true">
    <div class="line" ${placed({ x: Math.min(...xs), width: Math.max(...xs) - Math.min(...xs) })}></div>
    ${xs.map((x) => html`<div class="stub" ${placed({ x })}></div>`)}
    ${frame.byHand ? drawWaiting(view, ports, select) : frame.flights.slice(0, MAX_MESSAGES).map(draw)}
    ${sentMessages(spotlight, frame.moment.step).map(drawName)}
  </div>`;
}
