// A server on the stage. Its colour is its term; outline and text show its role, the arc around it the time left on its timer. The lower,
// darker part shows what is on disk, and a bar above that the write in progress.

import { nothing, type SVGTemplateResult, svg } from "lit";
import type { Node, NodeId, Server } from "splitbrain";
import { inWords, type OnItsWay, onItsWay } from "../../model/commitment.js";
import { angleOf } from "../../model/geometry/ellipse.js";
import { arc, n, type Point, polar, segment } from "../../model/geometry/geometry.js";
import { type Part, partOf } from "../../model/members.js";
import { nameIn, ringOf } from "../../model/view.js";
import { hue } from "../../ui/style/palette.js";
import { type Context, drawLabelLine, nodeButton } from "./context.js";

/** Draws a Raft server in the detailed view: its circle with name, role and disk, and beside it its term and log. */
export function drawServer(context: Context, node: Node): SVGTemplateResult {
  const server = stateOf(node);
  const at = context.layout.at.get(node.id) as Point;
  const r = context.layout.nodeR;
  const down = node.status === "down";
  const membership = partOf(context.frame, node.id);
  const small = r < 36;
  // Its outline and crown show the role of a server that has no room for the word.
  const tiny = r < 25;
  // Which servers hold a leader's first uncommitted entry; null for other servers.
  const uncommitted = onItsWay(node, context.logs, context.frame.members);
  const nameY = at.y + (tiny ? 6 : -r * (server.role === "leader" && !down ? 0.14 : 0.2));
  const roleY = at.y + r * 0.2 + (r < 30 ? 5 : small ? -1 : 0);
  // The disk of a user's own Raft is not `known`, because only that program can read it.
  const disk = server.durable.known
    ? `${small || server.durable.lastIndex > 999 ? "" : "disk "}t${server.durable.term} · ${server.durable.lastIndex}`
    : "disk";
  const face = svg`
      <path class="durable" d=${segment(at, r, r * 0.3)} />
      ${drawDiskWrite(context, node, at)}
      <text class="name" x=${n(at.x)} y=${n(nameY)} font-size=${small ? 15 : 19}>${node.name}</text>
      ${tiny ? nothing : svg`<text class="role" x=${n(at.x)} y=${n(roleY)} font-size=${r < 30 ? 9.5 : small ? 10 : 11}>${roleOf(node, server, membership)}</text>`}
      ${r < 30 ? nothing : svg`<text class="disk" x=${n(at.x)} y=${n(at.y + r * 0.64)} font-size=${small ? 9.5 : 10.5}>${disk}</text>`}`;
  return svg`${serverButton(context, node, membership, uncommitted, face)}
    <g class=${down ? "beside down" : "beside"} aria-hidden="true">${drawLabel(context, node, server, uncommitted, at)}</g>`;
}

/**
 * Draws the parts that all styles of a server share: circle, timer, crown and votes, with `face` inside the circle. `membership` is
 * its membership, `uncommitted` a leader's first uncommitted entry, and `haloGap` the pixels between the timer and the selection ring.
 */
export function serverButton(
  context: Context,
  node: Node,
  membership: Part,
  uncommitted: OnItsWay | null,
  face: unknown,
  haloGap = 6,
) {
  const { role, term } = stateOf(node);
  const at = context.layout.at.get(node.id) as Point;
  const { nodeR: r, timerR } = context.layout;
  const down = node.status === "down";
  const classes = `server h${hue(term)} ${down ? "" : role} ${membership === "member" ? "" : membership}`;
  const drawing = svg`
    <circle class="halo" cx=${n(at.x)} cy=${n(at.y)} r=${n(timerR + haloGap)} />
    ${down ? nothing : drawTimer(context, node, at)}
    <circle class="body" cx=${n(at.x)} cy=${n(at.y)} r=${n(r)} />
    ${node.status === "up" && role === "leader" ? drawCrown(at, r) : nothing}
    ${face}
    ${drawVoterDots(context, node, uncommitted, at)}`;
  return nodeButton(context, node, classes, serverInWords(node, membership), drawing);
}

/** The state that is drawn: the server's own, or while it is down what is on its disk. */
type Shown = Pick<Server, "role" | "term" | "lastIndex" | "commitIndex" | "durable">;

/** Returns the Raft state to draw for a server. For a crashed server it is made from the server's disk. */
export function stateOf(node: Node): Shown {
  // A crashed server has no `server`.
  if (node.server) return node.server;
  const durable = node.durable ?? { known: true, term: 0, votedFor: null, lastIndex: 0, base: 0 };
  return { role: "follower", term: durable.term, lastIndex: durable.lastIndex, commitIndex: 0, durable };
}

/** Describes a server for screen readers: its name, role, term and log. `membership` is its membership. */
export function serverInWords(node: Node, membership: Part = "member"): string {
  const server = stateOf(node);
  const state = `term ${server.term}, log ${server.lastIndex}, committed ${server.commitIndex}`;
  return `${node.name}, ${roleOf(node, server, membership)}, ${state}`;
}

const MEMBERSHIP_WORDS = { joining: "joins", leaving: "leaves", spare: "stands by" } as const;

/** Returns the word for a server's state: crashed, paused or its Raft role. A follower that joins, leaves or is a spare says that. */
export function roleOf(node: Node, server: Shown, membership: Part) {
  if (node.status !== "up") return node.status === "down" ? "crashed" : "paused";
  return membership !== "member" && server.role === "follower" ? MEMBERSHIP_WORDS[membership] : server.role;
}

/** The size of a log entry's square, and the field of the entry that is written in it. */
export interface TileStyle {
  readonly size: number;
  readonly corner: number;
  readonly fontSize: number;
  readonly baseline: number;
  readonly shows: "index" | "term";
}

/** Draws the last three entries of a server's log inside its circle. An entry that it does not know to be committed is dashed. */
export function drawLogTail(context: Context, node: Node, { size, corner, fontSize, baseline, shows }: TileStyle) {
  const at = context.layout.at.get(node.id) as Point;
  const row = context.logs.find((one) => one.server === node.id);
  const entries = row?.entries.slice(-3) ?? [];
  const y = at.y + context.layout.nodeR * 0.34;
  return entries.map((entry, i) => {
    const x = at.x + (i - entries.length / 2) * (size + 2) + 1;
    return svg`<g class=${`entry h${hue(entry.term)} ${entry.index > (row?.commitIndex ?? 0) ? "open" : ""}`}>
      <rect x=${n(x)} y=${n(y)} width=${size} height=${size} rx=${corner} />
      <text x=${n(x + size / 2)} y=${n(y + baseline)} font-size=${fontSize}>${entry[shows]}</text></g>`;
  });
}

/** Draws the time left on a server's election or heartbeat timer: an arc that shrinks from a full circle until the timer fires. */
function drawTimer(context: Context, node: Node, at: Point) {
  const ring = svg`<circle class="track" cx=${n(at.x)} cy=${n(at.y)} r=${n(context.layout.timerR)} />`;
  const next =
    node.timers.find((timer) => timer.name === "election") ?? node.timers.find((timer) => timer.name === "heartbeat");
  if (!next) return ring;
  const duration = next.firesAt - next.armedAt;
  const fractionLeft = duration <= 0 ? 0 : (next.firesAt - context.now) / duration;
  return svg`${ring}<path class=${`timer ${next.name}`} d=${arc(at, context.layout.timerR, fractionLeft)} />`;
}

/** Draws a progress bar for the server's current disk write, if there is one. If the disk is stalled, the bar is dashed. */
function drawDiskWrite(context: Context, node: Node, at: Point) {
  if (node.writes.length === 0) return nothing;
  const r = context.layout.nodeR;
  const halfWidth = Math.sqrt(r * r - (r * 0.3) ** 2) - 5;
  const y = at.y + r * 0.3;
  const first = node.writes[0] as Node["writes"][number];
  const stalled = first.doneAt === null;
  const fractionDone =
    first.doneAt === null
      ? 1
      : Math.min(1, Math.max(0, (context.now - first.startedAt) / Math.max(1, first.doneAt - first.startedAt)));
  return svg`
    <line class="chord" x1=${n(at.x - halfWidth)} x2=${n(at.x + halfWidth)} y1=${n(y)} y2=${n(y)} />
    <line class=${stalled ? "write stalled" : "write"} x1=${n(at.x - halfWidth)} x2=${n(at.x - halfWidth + 2 * halfWidth * fractionDone)} y1=${n(y)} y2=${n(y)}>
      <title>Writing ${first.what}${stalled ? ": the disk is stalled" : ""}${node.writes.length > 1 ? `, and ${node.writes.length - 1} more` : ""}</title>
    </line>`;
}

/** Draws the leader's crown, so that its outline is not the only sign of its role. */
function drawCrown(at: Point, r: number) {
  const k = r / 46;
  return svg`<path
    class="crown"
    transform="translate(${n(at.x)} ${n(at.y - r * 0.68)}) scale(${n(k)})"
    d="M-9-5.5l4.5 4.5 4.5-6.5 4.5 6.5 4.5-4.5-1.8 9h-14.4z"
  />`;
}

/**
 * Draws a dot for each voter around a candidate or a leader. It shows that voter's vote, or whether it holds the leader's first uncommitted
 * entry (`uncommitted`). Each dot is at the voter's own angle on the ring.
 */
function drawVoterDots(context: Context, node: Node, uncommitted: OnItsWay | null, at: Point) {
  const votes = node.server?.votes ?? [];
  if (node.status !== "up" || (votes.length === 0 && uncommitted === null)) return nothing;
  // While the members change, those after the change have a second circle.
  const { voters, next } = context.frame.members;
  /** Draws the dot of the voter `id`, `away` pixels outside the server's circle, with a tick for yes and a cross for a refused vote. */
  const drawDot = (id: NodeId, away: number) => {
    const name = nameIn(context.frame, id);
    const { vote, tooltip } = uncommitted ? copyAt(id, uncommitted) : voteOf(id, votes);
    const p = polar(at, context.layout.nodeR + away, angleOf(id, ringOf(context.frame).length));
    return svg`<g class=${`pip ${vote}`}>
      <title>${name}: ${tooltip}</title>
      <circle cx=${n(p.x)} cy=${n(p.y)} r="5" />
      ${vote === "granted" ? svg`<path d=${`M${n(p.x - 2.4)} ${n(p.y)}l1.8 2 3-3.8`} />` : nothing}
      ${vote === "refused" ? svg`<path d=${`M${n(p.x - 2)} ${n(p.y - 2)}l4 4m0-4l-4 4`} />` : nothing}
    </g>`;
  };
  return [...voters.map((id) => drawDot(id, 6)), ...(next ?? []).map((id) => drawDot(id, 18))];
}

/** Returns the state and the tooltip of a leader's dot: whether the voter `id` holds the uncommitted entry. */
function copyAt(id: NodeId, { held, index }: OnItsWay) {
  if (held.includes(id)) return { vote: "granted", tooltip: `has entry ${index}` };
  return { vote: "lacking", tooltip: `not known to have entry ${index}` };
}

/** Returns the state and the tooltip of a candidate's dot: how the voter `id` has voted. */
function voteOf(id: NodeId, votes: Server["votes"]) {
  const vote = votes.find((one) => one.voter === id)?.vote ?? "asked";
  return { vote, tooltip: vote === "asked" ? "its vote is on the way" : `vote ${vote}` };
}

/** Draws the text beside the server at `at`: term, log length, and how many servers hold a leader's uncommitted entry (`uncommitted`). */
function drawLabel(context: Context, node: Node, server: Shown, uncommitted: OnItsWay | null, at: Point) {
  const { layout } = context;
  const angle = angleOf(node.id, ringOf(context.frame).length);
  const across = Math.sin(angle);
  const away = layout.timerR + 10;
  const isTopmost = Math.cos(angle) > 0.9;
  // A small server has no room for this word.
  const membership = layout.nodeR < 25 ? partOf(context.frame, node.id) : "member";
  const term = `${membership === "member" ? "" : `${MEMBERSHIP_WORDS[membership]} · `}term ${server.term}`;
  const copiesText = uncommitted && inWords(uncommitted);
  if (isTopmost) {
    const more = layout.narrow ? (copiesText ? ` · ${copiesText}` : nothing) : logSuffix(server, copiesText);
    return drawLabelLine(at.x, at.y - away - 3, "middle", svg`${term}${more}`);
  }
  // On the outer side, where there are no links.
  const isRight = across > -1e-9;
  const anchor = isRight ? "start" : "end";
  if (layout.narrow) return drawLabelLine(at.x, at.y + away + 7, "middle", copiesText ?? term);
  const x = at.x + (isRight ? away : -away);
  // The server at the very bottom has a neighbour above its label.
  const y = at.y + (Math.cos(angle) < -0.9 ? 6 : -2);
  return svg`${drawLabelLine(x, y, anchor, term)}
    ${drawLabelLine(x, y + 15, anchor, logInWords(server), "held")}
    ${copiesText ? drawLabelLine(x, y + 30, anchor, copiesText, "counted") : nothing}`;
}

/** The length of the log and its commit index. It is one string, because the background of a text node would cover the end of the node before it. */
const logInWords = (server: Shown) => `log ${server.lastIndex}, committed ${server.commitIndex}`;

/** Draws the log's length and commit index, then `more`, as the continuation of a one-line label. */
const logSuffix = (server: Shown, more: string | null) =>
  svg`<tspan class="held">${` · ${logInWords(server)}${more ? ` · ${more}` : ""}`}</tspan>`;
