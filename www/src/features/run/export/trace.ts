// Translates a rendered picture to plain SVG: its HTML, SVG and canvases, through all shadow roots.
//
// The browser has done the layout, so this only reads positions and computed styles. It knows the CSS that the pictures
// use, and tests/page/export.test.ts compares the result with the screen. Libraries for this task either skip shadow
// roots, or wrap the HTML in a `foreignObject`, which only browsers draw.

import { escaped } from "@splitbrain/shared/escape.js";
import type { LitElement } from "lit";
import { boxOf } from "../../../ui/dom/box.js";
import { redirected } from "../../../ui/dom/canvas.js";
import { clipped, type Define, drawBox, drawOutline, filled, insetOf, paint, pixels } from "./boxes.js";
import { type Attributes, rectanglePath, type Size, tag } from "./svg.js";
import { SvgContext } from "./svg-context.js";
import { BASELINE_OFFSET, drawLine, fontOf, linesOf, widthOf } from "./text.js";

/**
 * Selects what an export leaves out: controls, tooltips and text for screen readers. Some buttons are content: the
 * stops of a path, headings, the keys of records, and links within a text.
 */
const OMITTED =
  "button:not(.stops *, .heading *, .key, :is(p, nav, th, td) .link), select, dialog, [role=toolbar], .offer, .tip, .hidden-text";
const GEOMETRY = "d points x y dx dy width height rx ry cx cy r x1 y1 x2 y2".split(" ");
/** The attributes of a shape in which a percentage refers to the height. */
const VERTICAL = /y|height/;

interface Context {
  /** Pixels of the window for each CSS pixel. */
  readonly zoom: number;
  /** The box at whose edge text ends with an ellipsis. */
  readonly limit: DOMRect | null;
  readonly define: Define;
  readonly canvases: ReadonlyMap<Element, { ctx: SvgContext; width: number }>;
  /** Collects what covers the rest of the nearest stack. */
  readonly raised: { layer: number; markup: string }[];
}

export async function trace(picture: HTMLElement): Promise<Size & { markup: string }> {
  const canvases = await recordCanvases(picture);
  const { offsetWidth: width, offsetHeight: height } = picture;
  if (width === 0 || height === 0) throw new Error("The picture is not shown yet. Wait for it, then save it again.");

  const definitions: string[] = [];
  const define: Define = (name, attributes, content) => {
    const id = `d${definitions.length}`;
    definitions.push(tag(name, { id, ...attributes }, content));
    return `url(#${id})`;
  };

  const box = boxOf(picture);
  const zoom = box.width / width;
  const children = drawStack(picture, { zoom, limit: null, define, canvases });
  const content = clipped(children, pathOf(box), define);

  // All was drawn in the coordinates of the window, which this transform converts to those of the picture.
  const transform = `scale(${1 / zoom}) translate(${-box.x} ${-box.y})`;
  return { width, height, markup: tag("defs", {}, definitions.join("")) + tag("g", { transform }, content) };
}

const pathOf = ({ x, y, width, height }: DOMRect) => rectanglePath(x, y, width, height);

const canvasesIn = (element: Element): HTMLCanvasElement[] =>
  element instanceof HTMLCanvasElement ? [element] : [...(element.shadowRoot ?? element).children].flatMap(canvasesIn);

/** Has the owner of each canvas draw it once more, with an ink that writes SVG. */
async function recordCanvases(picture: Element): Promise<Context["canvases"]> {
  const recorded = new Map<Element, { ctx: SvgContext; width: number }>();
  for (const canvas of canvasesIn(picture)) {
    const owner = (canvas.getRootNode() as ShadowRoot).host as LitElement;
    redirected.set(canvas, (width) => {
      const ctx = new SvgContext();
      recorded.set(canvas, { ctx, width });
      return ctx as unknown as CanvasRenderingContext2D;
    });
    owner.requestUpdate();
    await owner.updateComplete.finally(() => redirected.delete(canvas));
    // The real canvas has missed that update.
    owner.requestUpdate();
  }
  return recorded;
}

/** Draws the children of an element, and over them the descendants with a positive `z-index`, however deep they are. */
function drawStack(parent: Element, context: Omit<Context, "raised">): string {
  const raised: Context["raised"] = [];
  const below = drawChildren(parent, { ...context, raised });
  raised.sort((a, b) => a.layer - b.layer);
  return below + raised.map(({ markup }) => markup).join("");
}

function drawChildren(parent: Element, context: Context): string {
  const style = getComputedStyle(parent);
  const { zoom, limit } = context;
  const draw = (node: Node) => {
    if (node instanceof Element) return drawElement(node, context);
    if (!(node instanceof Text) || !node.data.trim()) return [];
    const ellipsisWidth = limit ? widthOf("…", style) * zoom : 0;
    return linesOf(node, parent, limit, ellipsisWidth).map((line) => drawLine(line, style, zoom));
  };

  const children = [...(parent.shadowRoot ?? parent).childNodes];
  children.sort((a, b) => layerOf(a) - layerOf(b));
  return children.flatMap(draw).join("");
}

/** Returns a node's place in the order of painting. Positioned elements cover their siblings. */
function layerOf(node: Node): number {
  const style = node instanceof Element && getComputedStyle(node);
  return style && style.position !== "static" ? pixels(style.zIndex) + 0.5 : 0;
}

/** Returns true if an element's content must be drawn together: as in a stacking context, or to be clipped. */
const isStack = ({ zIndex, opacity, clipPath, overflow }: CSSStyleDeclaration): boolean =>
  zIndex !== "auto" || opacity !== "1" || clipPath !== "none" || overflow !== "visible";

const isHidden = (style: CSSStyleDeclaration) => style.display === "none" || style.visibility === "hidden";
const faded = (markup: string, { opacity }: CSSStyleDeclaration) =>
  opacity === "1" ? markup : tag("g", { opacity }, markup);

function drawElement(element: Element, outer: Context): string {
  const style = getComputedStyle(element);
  if (isHidden(style) || element.matches(OMITTED)) return "";

  const box = boxOf(element);
  const zoom = outer.zoom * (Number(style.zoom) || 1);
  const content = drawContent(element, box, style, { ...outer, zoom });
  const drawn = drawBox(box, style, zoom, outer.define) + content + drawOutline(box, style, zoom);
  const visible = insetOf(box, style, zoom);
  const markup = faded(visible ? clipped(drawn, pathOf(visible), outer.define) : drawn, style);

  const layer = layerOf(element);
  if (layer < 1) return markup;
  outer.raised.push({ layer, markup });
  return "";
}

function drawContent(element: Element, box: DOMRect, style: CSSStyleDeclaration, context: Context): string {
  const canvas = context.canvases.get(element);
  if (canvas?.width) {
    const transform = `translate(${box.x} ${box.y}) scale(${box.width / canvas.width})`;
    return clipped(tag("g", { transform }, canvas.ctx.markup()), pathOf(box), context.define);
  }
  if (element instanceof HTMLProgressElement) {
    const doneWidth = box.width * Math.max(0, element.position);
    return filled(rectanglePath(box.x, box.y, doneWidth, box.height), style.color);
  }
  if (element instanceof SVGSVGElement) return drawSvg(element, box, style, context);
  return drawHtml(element, box, style, context);
}

function drawSvg(element: SVGSVGElement, box: DOMRect, style: CSSStyleDeclaration, context: Context): string {
  const { zoom } = context;
  const view = element.hasAttribute("viewBox")
    ? element.viewBox.baseVal
    : new DOMRect(0, 0, box.width / zoom, box.height / zoom);

  // `getScreenCTM` includes zoom and rotation only in some browsers.
  const matrix = new DOMMatrix()
    .translate(box.x + box.width / 2, box.y + box.height / 2)
    .rotate(pixels(style.rotate))
    .scale(Math.min(box.width / view.width, box.height / view.height) || zoom)
    .translate(-view.x - view.width / 2, -view.y - view.height / 2);
  return tag("g", { transform: `${matrix}` }, drawShapes(element, matrix, context));
}

/**
 * Draws the content of an HTML element. Content that overflows ends with an ellipsis or is clipped, as on the screen.
 */
function drawHtml(element: Element, box: DOMRect, style: CSSStyleDeclaration, context: Context): string {
  const { zoom, define } = context;
  // These sizes are rounded, so a difference of one pixel is no overflow.
  const isTooWide = style.overflowX !== "visible" && element.scrollWidth > element.clientWidth + 1;
  const isTooHigh = style.overflowY !== "visible" && element.scrollHeight > element.clientHeight + 1;

  let { limit } = context;
  if (isTooWide && style.textOverflow === "ellipsis")
    limit = new DOMRect(box.x, box.y, box.width - pixels(style.paddingRight) * zoom, box.height);
  else if (isTooHigh && pixels(style.webkitLineClamp)) limit = box;

  const draw = isStack(style) ? drawStack : drawChildren;
  const children = draw(element, { ...context, limit });
  const content = drawSign(element, "::before", box, context) + children + drawSign(element, "::after", box, context);
  return !limit && (isTooWide || isTooHigh) ? clipped(content, pathOf(box), define) : content;
}

/** Draws a pseudo-element. The DOM does not tell its position, so it must be a sign at one end of a single line. */
function drawSign(element: Element, end: "::before" | "::after", box: DOMRect, { zoom, define }: Context): string {
  const style = getComputedStyle(element, end);
  const text = /^"(.*?)"/.exec(style.content)?.[1];
  if (text === undefined || isHidden(style)) return "";

  const width = (text ? widthOf(text, style) : pixels(style.width)) * zoom;
  const left = end === "::before" ? box.x + pixels(style.paddingLeft) * zoom : box.right - width;
  const middle = box.y + (box.height + pixels(style.marginTop) * zoom) / 2;
  if (text) return drawLine({ text, left, right: left + width, middle }, style, zoom);

  const height = pixels(style.height) * zoom;
  return drawBox(new DOMRect(left, middle - height / 2, width, height), style, zoom, define);
}

/**
 * Copies the content of an SVG element, with the styles as attributes. `matrix` converts its units to those of the
 * window.
 */
function drawShapes(parent: Element, matrix: DOMMatrix, context: Context): string {
  const parts = [...parent.childNodes].map((node) => {
    if (node instanceof Text && parent instanceof SVGTextContentElement) return escaped(node.data.replace(/\s+/g, " "));
    return node instanceof SVGGraphicsElement ? drawSvgElement(node, matrix, context) : "";
  });
  return parts.join("").trim();
}

/** Copies a group, a shape or a `foreignObject`. `matrix` converts the units of its parent to those of the window. */
function drawSvgElement(element: SVGGraphicsElement, matrix: DOMMatrix, context: Context): string {
  const style = getComputedStyle(element);
  // A picture that plays hides its moving shapes, and has copies of them on the screen's canvas only.
  if (isHidden(style) && !element.matches(".moving")) return "";

  if (element instanceof SVGForeignObjectElement) {
    // HTML is drawn in the coordinates of the window, so the transforms around it are undone.
    const children = drawStack(element, { ...context, zoom: matrix.a });
    return tag("g", { transform: `${matrix.inverse()}` }, children);
  }

  const ownMatrix = [...element.transform.baseVal].reduce((product, next) => product.multiply(next.matrix), matrix);
  const content = drawShapes(element, ownMatrix, context);
  const drawn = element instanceof SVGGElement ? content : drawShape(element, style, content);
  if (!drawn) return "";

  const transform = element.getAttribute("transform");
  return faded(transform ? tag("g", { transform }, drawn) : drawn, style);
}

/** Returns an attribute of a shape. A percentage is resolved, because in the file it would refer to the whole image. */
function geometryOf(shape: SVGGraphicsElement, name: string): string | number {
  const value = shape.getAttribute(name) ?? "";
  const svg = shape.ownerSVGElement;
  if (!svg || !value.endsWith("%")) return value;
  return pixels(value, VERTICAL.test(name) ? svg.clientHeight : svg.clientWidth);
}

function drawShape(shape: SVGGraphicsElement, style: CSSStyleDeclaration, content: string): string {
  const attributes: Attributes = Object.fromEntries(GEOMETRY.map((name) => [name, geometryOf(shape, name)]));
  if (shape instanceof SVGTextContentElement)
    Object.assign(attributes, fontOf(style), { "text-anchor": style.textAnchor });
  if (shape instanceof SVGTextElement && style.dominantBaseline === "central")
    attributes.y = Number(attributes.y) + BASELINE_OFFSET * pixels(style.fontSize);

  const draw = (more: Attributes = {}) =>
    tag(shape.localName, { ...attributes, ...paint("fill", style.fill, Number(style.fillOpacity)), ...more }, content);
  if (style.stroke === "none") return draw();

  // Few programs know `pathLength` and `paint-order`. So the dashes are scaled here, and the fill is drawn again over
  // the stroke.
  const length = Number(shape.getAttribute("pathLength"));
  const unit = length ? (shape as SVGGeometryElement).getTotalLength() / length : 1;
  const outlined = draw({
    ...paint("stroke", style.stroke, Number(style.strokeOpacity)),
    "stroke-width": pixels(style.strokeWidth),
    "stroke-linecap": style.strokeLinecap,
    "stroke-linejoin": style.strokeLinejoin,
    "stroke-dasharray": style.strokeDasharray.replace(/[\d.]+(px)?/g, (dash) => `${pixels(dash) * unit}`),
  });
  return style.paintOrder.startsWith("stroke") ? outlined + draw() : outlined;
}
