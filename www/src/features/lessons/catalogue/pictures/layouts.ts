// The arrangements that most pictures use: a ring of servers, logs, lanes over time, and an exchange of messages.

import { svg } from "lit";
import {
  arrow,
  box,
  cross,
  type Drawing,
  type Fill,
  HEIGHT,
  label,
  line,
  type Point,
  type Server,
  server,
  type Tone,
  WIDTH,
} from "./shapes.js";

/** Returns the middle of row `index`, when `count` rows are centred in the picture. */
const rowAt = (index: number, count: number, spacing: number): number =>
  HEIGHT / 2 + (index - (count - 1) / 2) * spacing;

const RING_RADIUS = 39;

/** Draws servers clockwise from the top, with the lines of a note to their right. A leader is linked to its followers. */
export function ring(servers: readonly Server[], note: readonly string[] = [], tone: Tone = "plain"): Drawing {
  const centreX = note.length > 0 ? 62 : WIDTH / 2;
  // An odd number of servers has none at the very bottom, so the ring moves down to look centred.
  const centreY = HEIGHT / 2 + (servers.length % 2) * (20 / servers.length);
  const placed = servers.map((one, i) => {
    const angle = (2 * Math.PI * i) / servers.length;
    const at: Point = [centreX + RING_RADIUS * Math.sin(angle), centreY - RING_RADIUS * Math.cos(angle)];
    return { ...one, at };
  });

  const links = placed.map((from) => {
    const followers = placed.filter(
      ({ role, term }) => from.role === "leader" && role === "follower" && term === from.term,
    );
    return followers.map((to) => line(`M${from.at}L${to.at}`, from.term));
  });
  return [
    svg`<circle class="orbit" cx=${centreX} cy=${centreY} r=${RING_RADIUS} />`,
    links,
    placed.map((one) => server(one.at, one)),
    note.map((text, i) => label([167, rowAt(i, note.length, 16)], text, tone)),
  ];
}

/** A part of a log, which takes the room of `slots` entries. */
interface Segment {
  readonly slots: number;
  draw(left: number, middle: number): Drawing;
}

const SLOT_WIDTH = 25;

export const cell = (text: string, tone: Tone, fill: Fill, slots = 1): Segment => ({
  slots,
  draw: (left, middle) => box([left, middle - 11, slots * SLOT_WIDTH - 3, 22], text, tone, fill),
});
export const uncommitted = (term: number): Segment => cell(String(term), term, "dashed");
export const snapshot = (slots: number): Segment => cell("snapshot", 0, "solid", slots);

export const remark = (text: string, slots: number): Segment => ({
  slots,
  draw: (left, middle) => label([left + (slots * SLOT_WIDTH) / 2, middle], text),
});

/** A server and its log, which has room for seven entries. A number is a committed entry of that term. */
type Log = readonly [Server, ...(number | Segment)[]];

export function logs(...rows: readonly Log[]): Drawing {
  return rows.map(([owner, ...parts], i) => {
    const middle = rowAt(i, rows.length, 64 / (rows.length - 1));
    const drawn = [
      server([20, middle], owner, 11),
      svg`<rect class="track" x="38" y=${middle - 11} width="174" height="22" rx="4" />`,
    ];
    let left = 38;
    for (const part of parts) {
      const stretch = typeof part === "number" ? cell(String(part), part, "solid") : part;
      drawn.push(stretch.draw(left, middle));
      left += stretch.slots * SLOT_WIDTH;
    }
    return drawn;
  });
}

/** A task or an operation. It begins and ends at a percentage of its lane. */
type Bar = readonly [from: number, to: number, text: string, tone: Tone, fill?: Fill];

/** Draws a lane over time for each worker or client. */
export function lanes(rows: Readonly<Record<string, readonly Bar[]>>): Drawing {
  const xOf = (percent: number) => 34 + 1.78 * percent;
  return Object.entries(rows).map(([name, bars], i, all) => {
    const middle = rowAt(i, all.length, 32);
    return [
      label([18, middle], name),
      svg`<path class="orbit" d="M${xOf(0)} ${middle}H${xOf(100)}" />`,
      bars.map(([from, to, text, tone, fill = "tinted"]) =>
        box([xOf(from), middle - 11, xOf(to) - xOf(from), 22], text, tone, fill),
      ),
    ];
  });
}

type Message = readonly [kind: "request" | "reply" | "lost reply", text: string, tone?: Tone];

/** Draws the messages between a client and a server, from top to bottom. */
export function exchange(client: string, receiver: Server, ...messages: readonly Message[]): Drawing {
  const middle = HEIGHT / 2;
  const arrows = messages.map(([kind, text, tone], i) => {
    const y = rowAt(i, messages.length, 96 / Math.max(3, messages.length)) + 6;
    const left: Point = [44, y];
    const right: Point = [176, y];
    const isLost = kind === "lost reply";
    return [
      label([WIDTH / 2, y - 9], text, tone),
      kind === "request" ? arrow(left, right, tone) : arrow(right, isLost ? [76, y] : left, tone),
      isLost ? cross([66, y]) : [],
    ];
  });
  return [box([7, middle - 13, 30, 26], client), server([198, middle], receiver, 15), arrows];
}
