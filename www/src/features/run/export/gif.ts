// Encodes an animation. Each frame holds only the pixels that have changed, with a palette of its own.

import { GIFEncoder, nearestColorIndex, quantize } from "gifenc";

/** The most frequent colours stay exact. Otherwise a moving message would leave a trail of a slightly different background. */
const EXACT_COLOURS = 48;
/** These suffice for the edges of text and shapes. More would compress worse. */
const OTHER_COLOURS = 79;
/** GIF's disposal method that leaves a frame in place below the next one. */
const KEEP = 1;

const rgb = (pixel: number) => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

export class Gif {
  readonly #encoder = GIFEncoder();
  #previous: Uint32Array | null = null;

  /** Adds a frame that is shown for `delay` milliseconds. All frames have the same size. */
  add({ data, width, height }: ImageData, delay: number): void {
    const [previous, pixels] = [this.#previous, new Uint32Array(data.buffer)];
    const changed: number[] = [];
    for (let at = 0; at < pixels.length; at++) if (pixels[at] !== previous?.[at]) changed.push(at);
    const colours = Uint32Array.from(changed, (at) => pixels[at] ?? 0);
    const { palette, indexOf } = paletteOf(colours);
    // Index 0 is transparent.
    const indexes = new Uint8Array(pixels.length);
    for (const at of changed) indexes[at] = 1 + (indexOf.get(pixels[at] ?? 0) ?? 0);
    const options = { palette: [rgb(0), ...palette], delay, transparent: previous !== null, dispose: KEEP };
    this.#encoder.writeFrame(indexes, width, height, options);
    this.#previous = pixels;
  }

  finish(): Blob {
    this.#encoder.finish();
    return new Blob([this.#encoder.bytes()], { type: "image/gif" });
  }
}

function paletteOf(pixels: Uint32Array): { palette: number[][]; indexOf: Map<number, number> } {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const colours = [...counts].sort(([, a], [, b]) => b - a).map(([colour]) => colour);
  const exact = new Set(colours.slice(0, EXACT_COLOURS));
  const others = new Uint8Array(pixels.filter((pixel) => !exact.has(pixel)).buffer);
  const palette = [...exact].map(rgb).concat(others.length > 0 ? quantize(others, OTHER_COLOURS) : []);
  return { palette, indexOf: new Map(colours.map((colour) => [colour, nearestColorIndex(palette, rgb(colour))])) };
}
