// Canvases with the resolution of the screen.

import { zoomOf } from "./box.js";

export const FONT = 'system-ui, "Noto Sans", "DejaVu Sans", sans-serif';

/**
 * While a picture is exported, what would be drawn on one of these canvases goes to the context that its function
 * returns.
 */
export const redirected = new WeakMap<HTMLCanvasElement, (width: number) => CanvasRenderingContext2D>();

/**
 * Resizes and clears a canvas, and returns its context, or null if the browser has none. One unit of `width`, `height`
 * and the context is `zoom` CSS pixels.
 */
export function clearedContext(
  canvas: HTMLCanvasElement,
  width: number,
  height: number,
  zoom = 1,
): CanvasRenderingContext2D | null {
  const redirect = redirected.get(canvas);
  if (redirect) return redirect(width);
  const scale = Math.min(window.devicePixelRatio || 1, 2.5) * zoom * enlargementOf(canvas, width * zoom, height * zoom);
  const columns = Math.round(width * scale);
  const rows = Math.round(height * scale);
  // Setting the size clears the canvas as well, but costs more than `clearRect`.
  if (canvas.width !== columns || canvas.height !== rows) {
    canvas.width = columns;
    canvas.height = rows;
  }
  const ctx = canvas.getContext("2d");
  ctx?.setTransform(scale, 0, 0, scale, 0, 0);
  ctx?.clearRect(0, 0, width, height);
  return ctx;
}

/** By how much each canvas is enlarged, and its size in CSS pixels when that was read. */
const enlargements = new WeakMap<Element, { readonly width: number; readonly height: number; readonly zoom: number }>();
let resizes: ResizeObserver | undefined;

/**
 * Returns the CSS `zoom` around a canvas, with which the screen of a story enlarges the picture. Reading it makes the
 * browser work out styles and layout in the middle of a frame, so it is kept until the canvas has another size.
 */
function enlargementOf(canvas: HTMLCanvasElement, width: number, height: number): number {
  const known = enlargements.get(canvas);
  if (known?.width === width && known.height === height) return known.zoom;

  const host = canvas.isConnected ? (canvas.getRootNode() as Partial<ShadowRoot>).host : undefined;
  if (!host) return 1;
  const zoom = zoomOf(host);
  // Safari cannot report a change of the zoom alone.
  if (!("devicePixelContentBoxSize" in ResizeObserverEntry.prototype)) return zoom;

  resizes ??= new ResizeObserver((entries) => {
    for (const { target } of entries) enlargements.delete(target);
  });
  resizes.observe(canvas, { box: "device-pixel-content-box" });
  enlargements.set(canvas, { width, height, zoom });
  return zoom;
}
