// The arcs that grow or shrink with time: timers and disk writes.
//
// They are part of the SVG, and the style sheet gives them their look. But a change of the SVG makes the browser paint
// the whole ring again. So while the run plays they are hidden there, and the canvas has copies of them.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { type SVGTemplateResult, svg } from "lit";
import { arc, type Point } from "../../../model/geometry/geometry.js";

interface Arc {
  readonly centre: Point;
  readonly radius: number;
  /** The times at which it has no length, and at which it is a whole circle. */
  readonly emptyAt: Micros;
  readonly fullAt: Micros;
}

/** Paints one shape on the canvas, as it is at the time `now`. */
export type Painter = (ink: CanvasRenderingContext2D, now: Micros) => void;

/** Selects the circles and rounded rectangles that can lie over an arc. */
const COVERS = ".body, .pip circle, .tag rect";

export function drawArc(classes: string, shape: Arc, now: Micros, title?: SVGTemplateResult): SVGTemplateResult {
  return svg`<path class="moving ${classes}" .arc=${shape} d=${pathOf(shape, now)}>${title}</path>`;
}

function pathOf({ centre, radius, emptyAt, fullAt }: Arc, now: Micros): string {
  const part = fullAt === emptyAt ? 0 : (now - emptyAt) / (fullAt - emptyAt);
  return arc(centre, radius, part);
}

/** Returns the painters that copy the arcs of a drawing to an empty canvas above it, in the order of painting. */
export function copyArcs(drawing: SVGSVGElement): Painter[] {
  const shapes = drawing.querySelectorAll<SVGElement & { arc?: Arc }>(`.moving, ${COVERS}`);
  return [...shapes].map((shape) => (shape.arc ? copyOf(shape, shape.arc) : eraserOf(shape)));
}

function copyOf(path: SVGElement, shape: Arc): Painter {
  const { stroke, strokeWidth, strokeOpacity, strokeDasharray } = getComputedStyle(path);
  const dashes = strokeDasharray.match(/[\d.]+/g)?.map(Number) ?? [];
  return (ink, now) => {
    ink.save();
    ink.strokeStyle = stroke;
    ink.globalAlpha = Number(strokeOpacity);
    ink.lineWidth = Number.parseFloat(strokeWidth);
    ink.lineCap = "round";
    ink.setLineDash(dashes);
    ink.stroke(new Path2D(pathOf(shape, now)));
    ink.restore();
  };
}

/** Clears the canvas above a circle or a rectangle of the SVG, so that it seems to cover the arcs before it. */
function eraserOf(cover: SVGElement): Painter {
  const read = (name: string) => Number(cover.getAttribute(name));
  const edge = Number.parseFloat(getComputedStyle(cover).strokeWidth) / 2;
  const outline = new Path2D();
  if (cover instanceof SVGCircleElement) outline.arc(read("cx"), read("cy"), read("r") + edge, 0, 2 * Math.PI);
  else {
    const width = read("width") + 2 * edge;
    const height = read("height") + 2 * edge;
    outline.roundRect(read("x") - edge, read("y") - edge, width, height, read("rx") + edge);
  }
  return (ink) => {
    ink.save();
    ink.globalCompositeOperation = "destination-out";
    ink.fill(outline);
    ink.restore();
  };
}
