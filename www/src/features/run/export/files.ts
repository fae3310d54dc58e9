// Makes files and pixels of a drawing.

import { type Drawing, svgDocument } from "./svg.js";

/** Pixels for each CSS pixel, so that text is sharp on a dense screen. */
const DENSITY = 2;

export const svgFile = (drawing: Drawing): Blob => new Blob([svgDocument(drawing)], { type: "image/svg+xml" });

export async function pngFile(drawing: Drawing): Promise<Blob> {
  const { canvas } = await rasterize(drawing);
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done));
  if (!blob) throw new Error("The picture is too large for this browser. Make the window smaller, or save it as SVG.");
  return blob;
}

export async function rasterize(drawing: Drawing): Promise<CanvasRenderingContext2D> {
  const image = new Image();
  // The content security policy allows `data:` images, but no `blob:`.
  image.src = `data:image/svg+xml,${encodeURIComponent(svgDocument(drawing))}`;
  await image.decode().catch(() => {
    throw new Error("This page cannot draw the picture. Save it as SVG, or allow data: in the page's img-src policy.");
  });
  const ctx = newCanvas(DENSITY * drawing.width, DENSITY * drawing.height);
  ctx.drawImage(image, 0, 0, ctx.canvas.width, ctx.canvas.height);
  return ctx;
}

export function newCanvas(width: number, height: number): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const ctx = canvas.getContext("2d", { willReadFrequently: true });
  if (!ctx) throw new Error("This browser cannot draw.");
  return ctx;
}
