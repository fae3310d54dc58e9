// The row of a server: its circle, its snapshot and log, its store and its table. The canvas draws the timer around the
// circle.

import type { LogRow, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, svg, type TemplateResult } from "lit";
import { marks } from "../../../../model/marks.js";
import { isRemoved, membershipOf } from "../../../../model/members.js";
import { isDeposed } from "../../../../model/service/evidence.js";
import { prominenceOf, subjectsOf } from "../../../../model/spotlight.js";
import { nodeOf } from "../../../../model/view.js";
import { violators } from "../../../../model/violators.js";
import { voteInWords } from "../../../../model/votes.js";
import { hue } from "../../../../ui/style/palette.js";
import { roleOf, serverInWords, stateOf } from "../../../run/ring/server.js";
import { type Context, classes, isSelected } from "../context.js";
import { drawDiskAndMemory } from "./disk.js";
import { drawLog } from "./log.js";
import { drawIgnoredSnapshot } from "./notes.js";
import { drawSnapshot } from "./snapshot.js";
import { drawStore, drawTable } from "./state-machine.js";
import { drawStoryLog } from "./story-log.js";

/** A stop that names more nodes is about the whole cluster. */
const MAX_HIGHLIGHTED_SERVERS = 4;
/** The least height of a row that has a server's role, its term and its vote. */
const ROW_FOR_THREE_LINES = 42;

export function drawRow(context: Context, row: LogRow, position: number): TemplateResult | typeof nothing {
  const { frame } = context.view;
  const node = nodeOf(frame, row.server);
  if (!node) return nothing;
  const machine = context.view.machines.find(({ server }) => server === node.id);
  const { hasStore, hasTable, simplified } = context.contents;
  // In a story, a server that is cut off is often the subject, and must not look like a crashed one.
  const isAway = node.status !== "up" || (!simplified && context.cutOff.includes(node.id));
  const prominence = prominenceOf(context.spotlight, node, frame.nodes);
  // Nothing on a story's screen would explain the red frame of a server that the stop is not about.
  const isViolator = violators(context.view).includes(node.name) && !(simplified && prominence === "dimmed");
  const classNames = classes(
    "server-row",
    `h${hue(stateOf(node).term)}`,
    frame.leader === node.id && "leads",
    prominence,
    isAway && "away",
    isViolator && "violates",
  );
  const state = simplified?.hasDisk
    ? drawDiskAndMemory(context, node)
    : [
        hasStore ? drawStore(context, node, machine) : nothing,
        hasTable ? drawTable(context, node, row, machine) : nothing,
      ];
  return html`<div class=${classNames} role="group" aria-label="Server ${node.name}" data-mark=${marks(isViolator && "violation")}>
    ${drawServer(context, node, position === 0)}
    ${context.layout.snapshot > 0 ? drawSnapshot(context, node, row, machine) : nothing}
    ${context.span ? drawStoryLog(context, node, row, context.span) : drawLog(context, node, row)}
    <div class="machine">${state}</div>
    ${context.contents.hasMoves ? html`<slot name=${node.name}></slot>` : nothing}
    ${drawIgnoredSnapshot(context, node)}
  </div>`;
}

/** Whether the stop singles a server out as a whole, so that nothing else in its row is highlighted. */
function isOnlyNamed({ spotlight }: Context, { id }: Node): boolean {
  const isOneOfMany = subjectsOf(spotlight, "node").length > MAX_HIGHLIGHTED_SERVERS;
  const own = spotlight?.subjects.filter((subject) => "node" in subject && (subject.node ?? id) === id) ?? [];
  return !isOneOfMany && own.length > 0 && own.every(({ is }) => is === "node");
}

/**
 * Draws a server's circle in its term's colour, and its state in words. Tab reaches the first server, and the arrow
 * keys all else.
 */
function drawServer(context: Context, node: Node, isTabStop: boolean) {
  const { frame } = context.view;
  const { radius, centre, words, row, isPhone } = context.layout;
  const isSimplified = context.contents.simplified !== undefined;
  const state = stateOf(node);
  const membership = membershipOf(frame, node.id);
  // In a simplified picture the story says that a leader is replaced or cut off, and needs its role and its term.
  const deposed = !isSimplified && node.status === "up" && isDeposed(frame, node);
  const removed = node.status === "up" && isRemoved(context.view, node.id);
  const role = deposed ? "deposed" : removed && isSimplified ? "removed" : roleOf(node, state, membership);
  const hasVotes = !!context.contents.simplified?.hasVotes;
  const vote = hasVotes ? voteInWords(frame, node, !!context.spotlight?.isAsking) : null;
  const fault =
    context.cutOff.includes(node.id) && !isSimplified
      ? "cut off"
      : node.stalled
        ? isPhone && isSimplified
          ? "stalled"
          : "disk stalled"
        : "";
  const lines = [
    html`<b class=${deposed || node.status !== "up" ? "warn" : ""}>${role}</b>`,
    fault ? html`<b class="warn">${fault}</b>` : html`<span>term ${state.term}</span>`,
  ];
  const hasRoomInStory = words === "below" || (!isPhone && (!hasVotes || row >= ROW_FOR_THREE_LINES));
  const hasTwoLines = isSimplified ? hasRoomInStory : row >= (words === "beside" ? 30 : isPhone ? 64 : 0);
  // The circle shows the role, so a story with room for one line gives it to the term.
  const prefersSecond = node.status === "up" && (isSimplified || (fault && !deposed));
  const mainLine = lines[prefersSecond ? 1 : 0];
  const hasStateLine = hasTwoLines && !(isPhone && words === "beside");
  const stateLine = isPhone ? mainLine : html`<span>${lines[0]}, ${lines[1]}</span>`;
  const withSite = [html`<span class="site">${node.site}</span>`, hasStateLine ? stateLine : nothing];
  const shown = context.contents.hasSites ? withSite : hasTwoLines ? lines : mainLine;
  // The line keeps its room while a question hides the vote. A removal matters more, if the role has no line.
  const voteLine = hasVotes ? html`<span class="vote">${removed && !hasTwoLines ? role : vote}</span>` : nothing;
  const name = [serverInWords(node, membership), vote, node.site && `in ${node.site}`].filter(Boolean).join(", ");
  const leads = node.status === "up" && state.role === "leader";
  const hasCrown = leads && radius >= 14;
  // A small circle has no room for the crown inside, so it wears it.
  const crown = hasCrown
    ? `translate(${centre.x} ${centre.y - radius * 0.52}) scale(${radius / 40})`
    : `translate(${centre.x} ${centre.y - radius - 2}) scale(0.8)`;
  const hasTimer = !leads && node.timers.some((timer) => timer.name === "election");
  const isPale = node.status === "up" && (membership === "spare" || membership === "joining");
  const isNamed = isSimplified && isOnlyNamed(context, node);
  return html`<div class=${classes("server", node.status, state.role, membership, isNamed && "named")} role="button" data-node=${node.id}
    tabindex=${isTabStop ? 0 : -1} aria-pressed=${isSelected(context, node.id)}
    aria-description=${[deposed && "deposed", fault].filter(Boolean).join(", ") || nothing} @click=${() => context.select(node.id)}>
    <svg role="img" data-mark=${marks("term", hasTimer && "election-timer", isPale && "not-member")}>
      <title>${name}</title>
      <circle cx=${centre.x} cy=${centre.y} r=${radius} />
      ${leads ? svg`<path class=${hasCrown ? "" : "worn"} transform=${crown} d="M-9-5.5l4.5 4.5 4.5-6.5 4.5 6.5 4.5-4.5-1.8 9h-14.4z" />` : nothing}
      <text x=${centre.x} y=${centre.y + (hasCrown ? radius * 0.14 : 0)}
        font-size=${Math.max(isSimplified ? 11 : 9, Math.round(radius * 0.72))}>${node.name}</text>
    </svg>
    ${words === "none" ? nothing : html`<div class="words" aria-hidden="true">${shown}${voteLine}</div>`}
  </div>`;
}
