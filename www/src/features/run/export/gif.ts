// Encodes an animation. Each frame holds only the pixels that have changed, with a palette of its own.

import { GIFEncoder, nearestColorIndex, quantize } from "gifenc";

/**
 * The most frequent colours stay exact. Otherwise a moving message would leave a trail of a slightly different
 * background.
 */
const EXACT_COLOURS = 48;
/** The number of further colours, which suffices for the edges of text and shapes. More would compress worse. */
const OTHER_COLOURS = 79;
/** GIF's disposal method that leaves a frame in place below the next one. */
const KEEP = 1;

const rgb = (pixel: number) => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

export class Gif {
  readonly #encoder = GIFEncoder();
  #previous: Uint32Array | null = null;

  /** Adds a frame that is shown for `delay` milliseconds. All frames have the same size. */
  add({ data, width, height }: ImageData, delay: number): void {
    const previous = this.#previous;
    const pixels = new Uint32Array(data.buffer);
    const changed: number[] = [];
    for (let at = 0; at < pixels.length; at++) {
      if (pixels[at] !== previous?.[at]) changed.push(at);
    }

    const colours = Uint32Array.from(changed, (at) => pixels[at] ?? 0);
    const { palette, indexOf } = paletteOf(colours);

    // Index 0 is transparent, so a pixel that has not changed shows the previous frame.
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

/** Chooses a palette for some pixels. `indexOf` has the nearest entry of the palette for each of their colours. */
function paletteOf(pixels: Uint32Array): { palette: number[][]; indexOf: Map<number, number> } {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const byFrequency = [...counts].sort(([, a], [, b]) => b - a).map(([colour]) => colour);

  const exact = new Set(byFrequency.slice(0, EXACT_COLOURS));
  const others = new Uint8Array(pixels.filter((pixel) => !exact.has(pixel)).buffer);
  const approximate = others.length > 0 ? quantize(others, OTHER_COLOURS) : [];
  const palette = [...exact].map(rgb).concat(approximate);

  const indexOf = new Map(byFrequency.map((colour) => [colour, nearestColorIndex(palette, rgb(colour))]));
  return { palette, indexOf };
}
