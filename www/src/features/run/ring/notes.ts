// The notes beside the servers of the ring: a snapshot that one has ignored, and the failed attempts of a client.

import type { ClientOperation, NodeId } from "@splitbrain/shared/internal/engine.js";
import { type SVGTemplateResult, svg } from "lit";
import { guard } from "lit/directives/guard.js";
import { freeBox } from "../../../model/geometry/free-room.js";
import { type Box, between, distance, middleOf, n, nearestIn, type Point } from "../../../model/geometry/geometry.js";
import type { Layout } from "../../../model/geometry/layout.js";
import { followedOperation } from "../../../model/operation-trace.js";
import { ignoredSnapshot, searchOf } from "../../../model/service/notes.js";
import { nameIn } from "../../../model/view.js";
import { type Context, drawCardBox, drawText } from "./context.js";

/** The width of a letter and the height of a line, in pixels. */
const LETTER = 6.1;
const LINE = 13;
const LAST_SPACE = / (?=\S+$)/;
/** A note that is further from its server could be taken for another's, in pixels. */
const MAX_GAP = 24;

interface Note {
  readonly server: NodeId;
  /** Its lines, in forms that need less and less room. */
  readonly forms: readonly (readonly string[])[];
}

export function drawNotes(context: Context, operations: readonly ClientOperation[]): unknown {
  const { frame, layout } = context;
  const notes = [...ignoredSnapshots(context), ...failedAttempts(context, operations)];
  const leaders = frame.nodes.filter(({ server }) => server?.role === "leader").map(({ id }) => id);
  // The search for room is too slow for every animation frame.
  return guard([layout, JSON.stringify([notes, leaders])], () => drawWhereFree(notes, layout, leaders));
}

function drawWhereFree(notes: readonly Note[], layout: Layout, leaders: readonly NodeId[]): SVGTemplateResult[] {
  // Only a leader uses the label for the copies of its entry.
  const labels =
    layout.labels?.flatMap(({ term, vote, count }, id) => [term, vote, leaders.includes(id) ? count : null]) ?? [];
  const taken = [...layout.cards.values(), ...labels].filter((box) => box !== null);

  return notes.flatMap(({ server, forms }) => {
    const at = layout.at.get(server) as Point;
    for (const lines of forms) {
      const box = placeNote(lines, at, layout, taken);
      if (!box) continue;
      taken.push(box);
      return drawNote(lines, box, at, layout.nodeR);
    }
    return [];
  });
}

function ignoredSnapshots({ frame, now }: Context): Note[] {
  return frame.nodes.flatMap((node) => {
    const stale = ignoredSnapshot(node, now);
    if (!stale) return [];
    const { index, applied } = stale;
    const forms = [
      ["Snapshot ignored:", `it ends at entry ${index}, and`, `${node.name} has applied ${applied}`],
      ["Snapshot", "ignored:", `ends at ${index},`, `applied ${applied}`],
      ["snapshot", "ignored"],
    ];
    return { server: node.id, forms };
  });
}

/** Returns a note for each server that the client of the user's newest operation has asked in vain. */
function failedAttempts({ frame, now }: Context, operations: readonly ClientOperation[]): Note[] {
  const operation = followedOperation(operations, null);
  const heading = `${nameIn(frame, operation?.client)} asked:`;
  return searchOf(operation, frame.leader, now).map(({ server, result }) => ({
    server,
    forms: [[heading, result], [result], result.split(LAST_SPACE)],
  }));
}

/** Returns a free box beside the server at `at`, outside the ring if possible. */
function placeNote(lines: readonly string[], at: Point, layout: Layout, taken: readonly Box[]): Box | null {
  const width = 8 + LETTER * Math.max(...lines.map(({ length }) => length));
  return freeBox(layout, { width, height: 5 + LINE * lines.length }, taken, (box) => {
    const gap = distance(at, nearestIn(box, at)) - layout.timerR;
    return gap > MAX_GAP ? Infinity : 2 * gap - distance(layout.ring.centre, middleOf(box));
  });
}

/** Draws a note, with a line to the edge of its server. */
function drawNote(lines: readonly string[], box: Box, server: Point, radius: number): SVGTemplateResult {
  const from = nearestIn(box, server);
  const to = between(server, from, radius / distance(server, from));
  return svg`<g class="note"><path d="M${n(from.x)} ${n(from.y)}L${n(to.x)} ${n(to.y)}" />${drawCardBox(box, 6, "")}
    ${lines.map((line, i) => drawText("", box.x + box.width / 2, box.y + LINE * (i + 1), 11, line))}</g>`;
}
