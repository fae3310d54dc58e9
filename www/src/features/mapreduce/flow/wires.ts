// The wires between the boxes, and the records that travel along them. Each is a message that the engine has in flight.

import { count } from "@splitbrain/shared/format.js";
import type { Flight } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, svg } from "lit";
import { LOSS_POINT, travelled } from "../../../model/geometry/flight.js";
import { n, type Point } from "../../../model/geometry/geometry.js";
import type { Box } from "../../../model/geometry/layout.js";
import type { FlowTask } from "../../../model/job.js";
import { marks } from "../../../model/marks.js";
import { partitionHue } from "../../../model/partition-hue.js";
import type { View } from "../../../model/view.js";
import { type Contents, type FileContents, hasHighlight } from "./contents.js";
import type { FlowLayout } from "./layout.js";
import { placed } from "./placed.js";

export interface Wire {
  readonly from: Point;
  readonly to: Point;
  readonly state: "idle" | "active" | "used";
  readonly partition: number | null;
  readonly isHighlighted: boolean;
  /** The ids of the messages that carry data along it. */
  readonly flights: readonly number[];
  /** In the shuffle: the file that is fetched. */
  readonly file?: FileContents;
}

const isAtStage = (task: FlowTask | null, ...steps: string[]) =>
  task?.attempts.some(({ activity }) => activity && steps.includes(activity.stage)) ?? false;

/** Returns the messages that carry part number `part` of what a task reads or writes. */
const flightsOf = (task: FlowTask | null, stage: "reading" | "writing", part: number) =>
  (task?.attempts ?? [])
    .flatMap(({ activity, transfers }) => (activity?.stage === stage ? transfers : []))
    .flatMap((transfer) => (transfer.part === part ? transfer.flight : []));

const stateOf = (isActive: boolean, isUsed: boolean) => (isActive ? "active" : isUsed ? "used" : "idle");
const hasRead = (task: FlowTask | null) => !!task?.output || isAtStage(task, "computing", "writing", "renaming");

/** Returns the wire from a task to a file that it writes. */
const writing = (task: FlowTask | null, file: FileContents, part: number) =>
  ({
    state: stateOf(isAtStage(task, "writing", "renaming"), file.state === "available" || file.state === "unreachable"),
    isHighlighted: hasHighlight(file) && file.state !== "abandoned" && file.state !== "lost",
    flights: flightsOf(task, "writing", part),
  }) as const;

export function wiresOf({ splits, maps, files, reduces, outputs }: Contents, layout: FlowLayout): Wire[] {
  /** Returns the point at which wires enter or leave a box, at the fraction `at` of its edge. */
  const port = (box: Box | undefined, side: "in" | "out", at = 0.5): Point => {
    const { x, y, width, height } = box as Box;
    const far = side === "out" ? 1 : 0;
    return layout.isDown ? { x: x + width * at, y: y + height * far } : { x: x + width * far, y: y + height * at };
  };
  /** Wires that share an edge keep this part of it between them. */
  const spread = (index: number, all: number, step: number) =>
    0.5 + (index - (all - 1) / 2) * Math.min(step, 0.8 / all);
  const wires: Wire[] = [];
  maps.forEach(({ task }, m) => {
    const boxes = layout.files[m] ?? [];
    wires.push({
      from: port(layout.splits[m], "out"),
      // Rounding must not bend this wire.
      to: {
        ...port(layout.splits[m], "out"),
        ...(layout.isDown ? { y: layout.maps[m]?.y ?? 0 } : { x: layout.maps[m]?.x ?? 0 }),
      },
      state: stateOf(isAtStage(task, "reading"), hasRead(task)),
      partition: null,
      isHighlighted: hasHighlight(splits[m] as FileContents),
      flights: flightsOf(task, "reading", 0),
    });
    files[m]?.forEach((file, r) => {
      // In a narrow drawing the files of a map are one stack, with a place for each partition at its top and its
      // bottom.
      const at = layout.isDown ? spread(r, reduces.length, 0.2) : 0.5;
      const [first, last] = layout.isDown ? [boxes[0], boxes.at(-1)] : [boxes[r], boxes[r]];
      wires.push({
        from: port(layout.maps[m], "out", at),
        to: port(first, "in", at),
        partition: r,
        ...writing(task, file, r),
      });
      const reduce = reduces[r]?.task ?? null;
      const attempts = reduce?.attempts ?? [];
      wires.push({
        from: port(last, "out", at),
        to: port(layout.reduces[r], "in", spread(m, maps.length, 0.09)),
        state: stateOf(
          attempts.some(({ fetching }) => fetching?.includes(m)),
          hasRead(reduce) || attempts.some(({ fetched }) => fetched?.includes(m)),
        ),
        partition: r,
        isHighlighted: writing(task, file, r).isHighlighted,
        flights: flightsOf(reduce, "reading", m),
        file,
      });
    });
  });
  const hasShuffle = reduces.length > 0;
  const writers = hasShuffle ? reduces : maps;
  const writerBoxes = hasShuffle ? layout.reduces : layout.maps;
  writers.forEach(({ task }, i) => {
    const ends = { from: port(writerBoxes[i], "out"), to: port(layout.outputs[i], "in") };
    wires.push({ ...ends, partition: hasShuffle ? i : null, ...writing(task, outputs[i] as FileContents, 0) });
  });
  return wires;
}

/** Returns the four points of a wire's Bézier curve. */
function curveOf({ from, to }: Wire, isDown: boolean): [Point, Point, Point, Point] {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const control = (end: Point) => (isDown ? { x: end.x, y: middle.y } : { x: middle.x, y: end.y });
  return [from, control(from), control(to), to];
}

function pointOn([a, b, c, d]: readonly [Point, Point, Point, Point], t: number): Point {
  const u = 1 - t;
  const along = (axis: "x" | "y") =>
    u ** 3 * a[axis] + 3 * u * u * t * b[axis] + 3 * u * t * t * c[axis] + t ** 3 * d[axis];
  return { x: along("x"), y: along("y") };
}

const hueOf = ({ partition }: Wire) => `h${partition === null ? 0 : partitionHue(partition)}`;

export function drawWires(wires: readonly Wire[], { isDown, width, height }: FlowLayout) {
  const pathOf = (wire: Wire) =>
    curveOf(wire, isDown)
      .map(({ x, y }, i) => `${["M", "C", " ", " "][i]}${n(x)} ${n(y)}`)
      .join("");
  const draw = (wire: Wire) =>
    svg`<path class="wire ${wire.state} ${hueOf(wire)} ${wire.isHighlighted ? "highlight" : ""}" d=${pathOf(wire)}
      data-mark=${marks(wire.state === "active" && "transfer")} />`;
  const highlighted = wires.filter(({ isHighlighted }) => isHighlighted);
  const others = wires.filter(({ isHighlighted }) => !isHighlighted);
  return html`<svg class="wires ${highlighted.length > 0 ? "following" : ""}" width=${width} height=${height} aria-hidden="true">
    ${others.map(draw)}${highlighted.map((wire) => svg`<path class="glow" d=${pathOf(wire)} />`)}${highlighted.map(draw)}
  </svg>`;
}

export function drawPackets(wires: readonly Wire[], { isDown }: FlowLayout, { frame, now }: View) {
  const draw = (wire: Wire, flight: Flight | undefined) => {
    const part = flight ? travelled(flight, now) : 0;
    if (!flight || (flight.lost && part >= LOSS_POINT)) return nothing;
    // Files that wait at a paused worker would pile up over its task.
    if (frame.nodes[flight.to]?.status === "paused") return nothing;
    const cells = wire.file?.cells;
    const [highlighted, ...more] = cells?.filter(({ isHighlighted }) => isHighlighted) ?? [];
    const label = highlighted
      ? `${highlighted.text} ${[highlighted, ...more].map(({ value }) => value).join(",")}`
      : cells
        ? count(cells.length, "pair")
        : "";
    return html`<bdi class="packet ${hueOf(wire)} ${wire.isHighlighted ? "highlight" : ""} ${label ? "" : "bare"}"
      ${placed(pointOn(curveOf(wire, isDown), part))}>${label}</bdi>`;
  };
  return html`<div aria-hidden="true">${wires.flatMap((wire) =>
    wire.flights.map((id) =>
      draw(
        wire,
        frame.flights.find((flight) => flight.id === id),
      ),
    ),
  )}</div>`;
}
