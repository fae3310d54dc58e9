// A server on the stage. Its colour is its term, its fill and text show its role, and the arc around it is the time
// left on its timer. A thin arc inside is the disk write in progress, and a tag at its lower edge has its site and its
// snapshot.

import type { Node, NodeId, Server } from "@splitbrain/shared/internal/engine.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import { angleOf } from "../../../model/geometry/ellipse.js";
import { arc, type Box, n, type Point, polar } from "../../../model/geometry/geometry.js";
import type { Mark } from "../../../model/key.js";
import { marks } from "../../../model/marks.js";
import { isRemoved, type Membership, membershipOf } from "../../../model/members.js";
import { siteOf } from "../../../model/sites.js";
import { isSimplified } from "../../../model/spotlight.js";
import { inWords, type UncommittedEntry, uncommittedEntryOf } from "../../../model/uncommitted-entry.js";
import { nameIn, ringOf } from "../../../model/view.js";
import { voteInWords } from "../../../model/votes.js";
import { hue } from "../../../ui/style/palette.js";
import { drawArc } from "./arcs.js";
import { type Context, drawLabelLine, drawTag, drawText, nodeButton } from "./context.js";

/** The least radius for three, two and one line of text in a server. */
const RADIUS_FOR = { three: 31, two: 19, one: 8 };
/** The pixels between the timer and the selection ring. */
const HALO_GAP = 6;

/**
 * Draws a Raft server with as much as its size allows: name, role, term, and the end of its log if the logs are not
 * beside the ring.
 */
export function drawServer(context: Context, node: Node): SVGTemplateResult {
  const state = stateOf(node);
  const at = context.layout.at.get(node.id) as Point;
  const r = context.layout.nodeR;
  const labels = context.layout.labels?.[node.id];
  const membership = membershipOf(context.frame, node.id);
  const role = roleOf(node, state, membership);
  const term = `term ${state.term}`;
  const vote = context.showsVotes ? voteInWords(context.frame, node, context.asks) : null;
  const uncommitted = uncommittedEntryOf(node, context.logs, context.frame.members);
  const held = uncommitted?.groups.map(({ held, of }) => `${held} of ${of}`).join(", ");
  // While a lesson asks a question, the text leaves out how many copies are needed.
  const copies = uncommitted && !context.asks ? inWords(uncommitted) : held;
  // The last line of a leader without room outside says how many servers hold its entry.
  const lastLine = !held || labels?.count ? term : held.includes(",") ? held.replaceAll(" of ", "/") : held;
  const line = (classes: string, down: number, size: number, text: string) =>
    drawText(classes, at.x, at.y + r * down, size, text);
  const least = isSimplified(context.spotlight) ? 11 : 10;
  const small = Math.max(least, r * 0.25);

  let contents: unknown = nothing;
  if (labels?.term) {
    const size = Math.min(19, Math.round(r * 0.38));
    const tail = drawLogTail(context, node, {
      size,
      corner: size / 5,
      fontSize: size * 0.6,
      baseline: size * 0.71,
    });
    // What stands in the circle is centred in it, with or without a log.
    const lift = tail.length === 0 ? 0 : 0.2;
    contents = [
      line("name", 0.06 - lift, r * 0.44, node.name),
      line("role", 0.4 - lift, small, lastLine === term ? role : lastLine),
      tail,
    ];
  } else if (r >= RADIUS_FOR.three)
    contents = [
      line("name", -0.07, r * 0.44, node.name),
      line("role", 0.28, small, role),
      line("role", 0.6, Math.max(least, r * 0.22), lastLine),
    ];
  else if (r >= RADIUS_FOR.two) {
    // The outline and the crown show the role.
    const isPlain = role === state.role;
    contents = [
      line("name", 0.1, Math.max(12, r * 0.54), node.name),
      line("role", 0.54, Math.max(least - 1, r * 0.37), isPlain ? lastLine : role),
    ];
  } else if (r >= RADIUS_FOR.one) contents = line("name", 0.34, r * (node.name.length > 2 ? 0.7 : 0.85), node.name);

  return svg`${serverButton(context, node, { membership, uncommitted, vote }, [contents, drawDiskWrite(context, node, at)])}
    <g class=${node.status === "up" ? "beside" : "beside down"} aria-hidden="true">
      ${labels?.term ? drawLabel(labels.term, at, term) : nothing}
      ${vote && labels?.vote ? drawLabel(labels.vote, at, vote, "vote") : nothing}
      ${copies && labels?.count ? drawCopies(labels.count, at, copies, held ?? "") : nothing}</g>`;
}

/** Draws a text in its box, at the side that is nearest to the server at `at`. */
function drawLabel({ x, y, width, height }: Box, at: Point, text: string, classes = "") {
  const [left, anchor] = x > at.x ? [x, "start"] : x + width < at.x ? [x + width, "end"] : [x + width / 2, "middle"];
  return drawLabelLine(left, y + height - 3.5, anchor, text, classes);
}

/** A letter of the label is about so wide, in pixels. */
const LETTER = 6.6;

/** Draws how many servers hold a leader's entry: `text`, or `short` if that would not fit. */
function drawCopies(box: Box, at: Point, text: string, short: string) {
  const shown = text.length * LETTER <= box.width ? text : text.endsWith("term") ? `${short}, old term` : short;
  return drawLabel(box, at, shown, "counted");
}

/**
 * Draws a tag with a server's site and its snapshot, or with its removal. In little room a snapshot has the sign of its
 * block in the logs.
 */
function drawServerTag(context: Context, node: Node, at: Point, r: number) {
  const base = node.server?.lastIncludedIndex ?? node.durable?.lastIncludedIndex ?? 0;
  const site = siteOf(context.frame, node);
  if (r < RADIUS_FOR.one) return nothing;
  if (isRemoved(context, node.id)) return drawTag(at.x, at.y + r - 6, "removed");
  if (base === 0) return site ? drawTag(at.x, at.y + r, site) : nothing;
  const text = site
    ? r >= RADIUS_FOR.three
      ? `${site} · ≤ ${base}`
      : site
    : r >= 40
      ? "snapshot"
      : r >= RADIUS_FOR.two
        ? `≤ ${base}`
        : "≤";
  return svg`<g class="snapshot" data-mark=${marks(text.includes("≤") && "snapshot-tag")}>
    <title>A snapshot has replaced entries 1 to ${base} (§7)</title>${drawTag(at.x, at.y + r, text)}</g>`;
}

interface ServerStatus {
  readonly membership: Membership;
  /** A leader's first uncommitted entry. */
  readonly uncommitted: UncommittedEntry | null;
  /** Its vote in words, if the picture shows that. */
  readonly vote: string | null;
}

/** Draws a server's circle, timer, crown and votes, with `contents` inside the circle. */
function serverButton(
  context: Context,
  node: Node,
  { membership, uncommitted, vote }: ServerStatus,
  contents: unknown,
) {
  const { role, term } = stateOf(node);
  const at = context.layout.at.get(node.id) as Point;
  const { nodeR: r, timerR } = context.layout;
  const down = node.status === "down";
  const classes = `server h${hue(term)} ${down ? "" : role} ${membership === "member" ? "" : membership}`;
  const isPale = !down && role !== "leader" && (membership === "spare" || membership === "joining");
  const drawing = svg`
    <circle class="halo" cx=${n(at.x)} cy=${n(at.y)} r=${n(timerR + HALO_GAP)} />
    ${down ? nothing : drawTimer(context, node, at)}
    <circle class="body" data-mark=${marks("term", isPale && "not-member")} cx=${n(at.x)} cy=${n(at.y)} r=${n(r)} />
    ${node.status === "up" && role === "leader" ? drawCrown(at, r) : nothing}
    ${contents}
    ${drawServerTag(context, node, at, r)}
    ${drawVoterDots(context, node, uncommitted, at)}`;
  const words = [serverInWords(node, membership), vote, isRemoved(context, node.id) && "removed"];
  return nodeButton(context, node, classes, words.filter(Boolean).join(", "), drawing);
}

/** The state that is drawn: the server's own, or while it is down what is on its disk. */
type Shown = Pick<Server, "role" | "term" | "lastIndex" | "commitIndex" | "durable">;

/** Returns the Raft state to draw for a server. For a crashed server it is made from the server's disk. */
export function stateOf(node: Node): Shown {
  // A crashed server has no `server`.
  if (node.server) return node.server;
  const durable = node.durable ?? { known: true, term: 0, votedFor: null, lastIndex: 0, lastIncludedIndex: 0 };
  return { role: "follower", term: durable.term, lastIndex: durable.lastIndex, commitIndex: 0, durable };
}

/** Describes a server for screen readers: its name, role, term and log. `membership` is its membership. */
export function serverInWords(node: Node, membership: Membership = "member"): string {
  const server = stateOf(node);
  const state = `term ${server.term}, log ${server.lastIndex}, committed ${server.commitIndex}`;
  const base = node.server?.lastIncludedIndex ?? server.durable.lastIncludedIndex;
  return `${node.name}, ${roleOf(node, server, membership)}, ${state}${base > 0 ? `, snapshot up to ${base}` : ""}`;
}

const MEMBERSHIP_WORDS = { joining: "joining", leaving: "leaving", spare: "spare" } as const;

/**
 * Returns the word for a server's state: crashed, paused or its Raft role. A follower that joins, leaves or is a spare
 * says that.
 */
export function roleOf(node: Node, server: Shown, membership: Membership) {
  if (node.status !== "up") return node.status === "down" ? "crashed" : "paused";
  return membership !== "member" && server.role === "follower" ? MEMBERSHIP_WORDS[membership] : server.role;
}

/** The size of a log entry's square. */
interface TileStyle {
  readonly size: number;
  readonly corner: number;
  readonly fontSize: number;
  readonly baseline: number;
}

/**
 * Draws the last three entries of a server's log inside its circle. An entry that it does not know to be committed is
 * dashed.
 */
function drawLogTail(context: Context, node: Node, { size, corner, fontSize, baseline }: TileStyle) {
  const at = context.layout.at.get(node.id) as Point;
  const row = context.logs.find((one) => one.server === node.id);
  const entries = row?.entries.slice(-3) ?? [];
  const y = at.y + context.layout.nodeR * 0.34;
  return entries.map((entry, i) => {
    const x = at.x + (i - entries.length / 2) * (size + 2) + 1;
    const isOpen = entry.index > (row?.commitIndex ?? 0);
    return svg`<g class=${`entry h${hue(entry.term)} ${isOpen ? "open" : ""}`} data-mark=${marks(isOpen ? "uncommitted" : "committed", "short-term")}>
      <rect x=${n(x)} y=${n(y)} width=${size} height=${size} rx=${corner} />
      <text x=${n(x + size / 2)} y=${n(y + baseline)} font-size=${fontSize}>t${entry.term}</text></g>`;
  });
}

/**
 * Draws the time left on a server's election or heartbeat timer: an arc that shrinks from a full circle until the timer
 * fires.
 */
function drawTimer(context: Context, node: Node, at: Point) {
  const ring = svg`<circle class="track" cx=${n(at.x)} cy=${n(at.y)} r=${n(context.layout.timerR)} />`;
  const next =
    node.timers.find((timer) => timer.name === "election") ?? node.timers.find((timer) => timer.name === "heartbeat");
  if (!next) return ring;
  const left = { centre: at, radius: context.layout.timerR, emptyAt: next.firesAt, fullAt: next.armedAt };
  const mark = next.name === "election" ? "election-timer" : "heartbeat-timer";
  return svg`<g data-mark=${marks(mark)}>${ring}${drawArc(`timer ${next.name}`, left)}</g>`;
}

/**
 * Draws the progress of the server's disk write, if there is one. If the disk is stalled, the arc is whole and dashed.
 */
function drawDiskWrite({ layout }: Context, { writes: [write] }: Node, at: Point) {
  if (!write) return nothing;
  const { startedAt, doneAt, what } = write;
  const radius = layout.nodeR * 0.9;
  if (doneAt === null)
    return svg`<path class="write stalled" data-mark=${marks("write")} d=${arc(at, radius, 1)}><title>Writing ${what}: the disk is stalled</title></path>`;
  const done = { centre: at, radius, emptyAt: startedAt, fullAt: doneAt };
  return drawArc("write", done, { mark: marks("write"), title: `Writing ${what}` });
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
 * Draws a dot for each voter around a candidate or a leader. It shows that voter's vote, or whether it holds the
 * leader's first uncommitted entry (`uncommitted`). Each dot is at the voter's own angle on the ring.
 */
function drawVoterDots(context: Context, node: Node, uncommitted: UncommittedEntry | null, at: Point) {
  const votes = node.server?.votes ?? [];
  if (node.status !== "up" || (votes.length === 0 && uncommitted === null)) return nothing;
  // While the members change, those after the change have a second circle.
  const { voters, next } = context.frame.members;
  /**
   * Draws the dot of the voter `id`, `away` pixels outside the server's circle, with a tick for yes and a cross for a
   * refused vote.
   */
  const drawDot = (id: NodeId, away: number) => {
    const name = nameIn(context.frame, id);
    const { vote, mark, tooltip } = uncommitted ? copyAt(id, uncommitted) : voteOf(id, votes);
    const p = polar(at, context.layout.nodeR + away, angleOf(id, ringOf(context.frame).length));
    return svg`<g class=${`pip ${vote}`} data-mark=${mark}>
      <title>${name}: ${tooltip}</title>
      <circle cx=${n(p.x)} cy=${n(p.y)} r=${context.layout.nodeR < 16 ? 3 : 5} />
      ${vote === "granted" ? svg`<path d=${`M${n(p.x - 2.4)} ${n(p.y)}l1.8 2 3-3.8`} />` : nothing}
      ${vote === "refused" ? svg`<path d=${`M${n(p.x - 2)} ${n(p.y - 2)}l4 4m0-4l-4 4`} />` : nothing}
    </g>`;
  };
  return [...voters.map((id) => drawDot(id, 6)), ...(next ?? []).map((id) => drawDot(id, 18))];
}

interface Dot {
  readonly vote: "granted" | "refused" | "asked" | "lacking";
  readonly mark: Mark;
  readonly tooltip: string;
}

/** Returns a leader's dot: whether the voter `id` holds the uncommitted entry. */
function copyAt(id: NodeId, { held, index }: UncommittedEntry): Dot {
  if (held.includes(id)) return { vote: "granted", mark: "copy", tooltip: `has entry ${index}` };
  return { vote: "lacking", mark: "no-copy", tooltip: `not known to have entry ${index}` };
}

/** Returns a candidate's dot: how the voter `id` has voted. */
function voteOf(id: NodeId, votes: Server["votes"]): Dot {
  const vote = votes.find((one) => one.voter === id)?.vote ?? "asked";
  return { vote, mark: `vote-${vote}`, tooltip: vote === "asked" ? "its vote is on the way" : `vote ${vote}` };
}
