// The arcs that grow or shrink with time: timers and disk writes.
//
// They are part of the SVG, and the style sheet gives them their look. But a change of the SVG makes the browser paint
// the whole ring again. So while the run plays they are hidden there and stay as they are, and the canvas has copies.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { nothing, svg } from "lit";
import { arc, type Point } from "../../../model/geometry/geometry.js";

interface Arc {
  readonly centre: Point;
  readonly radius: number;
  /** The times at which it has no length, and at which it is a whole circle. */
  readonly emptyAt: Micros;
  readonly fullAt: Micros;
}

/** Paints one shape on the canvas, as it is at the time `now`. */
export type Painter = (ctx: CanvasRenderingContext2D, now: Micros) => void;

/** Selects the circles and rounded rectangles that can lie over an arc. */
const COVERS = ".body, .pip circle, .tag rect";

type Shape = SVGElement & { readonly arc?: Arc };

/** How the style sheet strokes a shape. */
interface Stroke {
  readonly colour: string;
  readonly width: number;
  readonly opacity: number;
  readonly dashes: number[];
}

/** Draws an arc without a length. `shapeArcs` gives it one. */
export function drawArc(classes: string, shape: Arc, { mark, title }: { mark?: string; title?: string } = {}) {
  const tooltip = title ? svg`<title>${title}</title>` : nothing;
  return svg`<path class="moving ${classes}" data-mark=${mark ?? nothing} .arc=${shape}>${tooltip}</path>`;
}

/** Makes the arcs of a drawing as long as they are at the time `now`. */
export function shapeArcs(drawing: SVGSVGElement, now: Micros): void {
  for (const path of drawing.querySelectorAll<Shape>(".moving"))
    if (path.arc) path.setAttribute("d", pathOf(path.arc, now));
}

function pathOf({ centre, radius, emptyAt, fullAt }: Arc, now: Micros): string {
  const part = fullAt === emptyAt ? 0 : (now - emptyAt) / (fullAt - emptyAt);
  return arc(centre, radius, part);
}

/** Copies arcs to a canvas. It remembers what the style sheet says, so another theme needs another copier. */
export class ArcCopier {
  /** By the classes of a shape and of the groups around it. Reading a style would force a layout in every frame. */
  readonly #strokes = new Map<string, Stroke>();

  /** Returns the painters that copy the arcs of a drawing to an empty canvas above it, in the order of painting. */
  paintersOf(drawing: SVGSVGElement): Painter[] {
    return [...drawing.querySelectorAll<Shape>(`.moving, ${COVERS}`)].map((shape) => {
      const stroke = this.#strokeOf(shape, drawing);
      return shape.arc ? copyOf(shape.arc, stroke) : eraserOf(shape, stroke);
    });
  }

  #strokeOf(shape: Element, drawing: Element): Stroke {
    let selector = "";
    for (let one: Element | null = shape; one && one !== drawing; one = one.parentElement)
      selector += `${one.localName} ${one.getAttribute("class")},`;

    const stroke = this.#strokes.get(selector) ?? readStroke(shape);
    // A drawing that is out of the page has no styles.
    if (shape.isConnected) this.#strokes.set(selector, stroke);
    return stroke;
  }
}

function readStroke(shape: Element): Stroke {
  const { stroke, strokeWidth, strokeOpacity, strokeDasharray } = getComputedStyle(shape);
  const dashes = strokeDasharray.match(/[\d.]+/g)?.map(Number) ?? [];
  return { colour: stroke, width: Number.parseFloat(strokeWidth), opacity: Number(strokeOpacity), dashes };
}

function copyOf(shape: Arc, { colour, width, opacity, dashes }: Stroke): Painter {
  return (ctx, now) => {
    ctx.save();
    ctx.strokeStyle = colour;
    ctx.globalAlpha = opacity;
    ctx.lineWidth = width;
    ctx.lineCap = "round";
    ctx.setLineDash(dashes);
    ctx.stroke(new Path2D(pathOf(shape, now)));
    ctx.restore();
  };
}

/** Clears the canvas above a circle or a rectangle of the SVG, so that it seems to cover the arcs before it. */
function eraserOf(cover: SVGElement, stroke: Stroke): Painter {
  const read = (name: string) => Number(cover.getAttribute(name));
  const edge = stroke.width / 2;
  const outline = new Path2D();
  if (cover instanceof SVGCircleElement) outline.arc(read("cx"), read("cy"), read("r") + edge, 0, 2 * Math.PI);
  else {
    const width = read("width") + 2 * edge;
    const height = read("height") + 2 * edge;
    outline.roundRect(read("x") - edge, read("y") - edge, width, height, read("rx") + edge);
  }
  return (ctx) => {
    ctx.save();
    ctx.globalCompositeOperation = "destination-out";
    ctx.fill(outline);
    ctx.restore();
  };
}
