// Saves a figure with its caption: one moment as SVG or PNG, or its whole range as a GIF.

import type { ImageOptions } from "splitbrain/element";
import { colourOf } from "./boxes.js";
import { captioned } from "./caption.js";
import { pngFile, rasterize, svgFile } from "./files.js";
import { Gif } from "./gif.js";
import type { Drawing } from "./svg.js";
import { trace } from "./trace.js";

/** A time of the run in microseconds. Two stops of a story can have the same time, and differ in their step. */
interface Moment {
  readonly at: number;
  readonly step?: number;
}

export interface Clip {
  readonly figure: HTMLElement;
  /** The picture of the moment shown. A story may have another one at each stop. */
  readonly picture: HTMLElement;
  /** The caption of the moment shown. */
  readonly caption: string;
  /** The length of the playback, in milliseconds. */
  readonly duration: number;
  /** Returns the moment after `elapsed` milliseconds of playback. */
  momentAt(elapsed: number): Moment;
  /** Pauses at a moment, and resolves when that is drawn. */
  show(moment: Moment): Promise<void>;
}

const FRAME_MS = 80;
/** A longer clip gets fewer frames per second, which bounds the memory and the wait. */
const MAX_FRAMES = 500;
/** The pause before the animation repeats. */
const LAST_FRAME_MS = 3_000;

/**
 * The last export of each figure. The next one waits for it, because both need the picture's canvases and its moment.
 */
const exporting = new WeakMap<HTMLElement, Promise<unknown>>();

export function blobOf(clip: Clip, format: "svg" | "png" | "gif", options: ImageOptions = {}): Promise<Blob> {
  const file = Promise.allSettled([exporting.get(clip.figure)]).then(() => fileOf(clip, format, options));
  exporting.set(clip.figure, file);
  return file;
}

async function fileOf(clip: Clip, format: string, options: ImageOptions): Promise<Blob> {
  if (format === "svg") return svgFile(await drawingOf(clip));
  if (format === "png") return pngFile(await drawingOf(clip));
  if (format === "gif") return gifOf(clip, options);
  throw new Error(`A figure cannot be saved as “${format}”. Choose "svg", "png" or "gif".`);
}

/** A moment of an animation, which is shown for `delay` milliseconds. */
interface Stop {
  readonly moment: Moment;
  delay: number;
}

/** Returns the moments of a clip's frames. Successive frames of the same moment become one longer stop. */
function stopsOf(clip: Clip): Stop[] {
  const frameMs = Math.max(FRAME_MS, clip.duration / MAX_FRAMES);
  const lastFrame = Math.ceil(clip.duration / frameMs);

  const stops: Stop[] = [];
  for (let frame = 0; frame <= lastFrame; frame++) {
    const isLast = frame === lastFrame;
    const moment = clip.momentAt(isLast ? clip.duration : frame * frameMs);
    const delay = isLast ? LAST_FRAME_MS : frameMs;

    const previous = stops.at(-1);
    if (previous?.moment.at === moment.at && previous.moment.step === moment.step) previous.delay += delay;
    else stops.push({ moment, delay });
  }
  return stops;
}

/** Records the whole clip as a GIF. It leaves the figure at the last moment that it has recorded. */
async function gifOf(clip: Clip, { signal, progress }: ImageOptions): Promise<Blob> {
  const stops = stopsOf(clip);
  // Each stop counts twice: when it is traced, and when it is encoded.
  let done = 0;
  const advance = () => {
    signal?.throwIfAborted();
    progress?.(++done / (2 * stops.length));
  };

  // The longest caption decides the size, so all frames are traced before the first is encoded.
  const frames: (Drawing & { delay: number })[] = [];
  for (const { moment, delay } of stops) {
    await clip.show(moment);
    advance();
    frames.push({ ...(await drawingOf(clip)), delay });
  }

  const width = Math.max(...frames.map((frame) => frame.width));
  const height = Math.max(...frames.map((frame) => frame.height));
  const gif = new Gif();
  for (const frame of frames) {
    const ctx = await rasterize({ ...frame, width, height });
    advance();
    gif.add(ctx.getImageData(0, 0, ctx.canvas.width, ctx.canvas.height), frame.delay);
  }
  return gif.finish();
}

async function drawingOf({ picture, caption }: Clip): Promise<Drawing> {
  const traced = await trace(picture);
  const drawing = { ...traced, ground: backgroundOf(picture), title: caption.replace(/\s+/g, " ") };
  const textColour = colourOf(getComputedStyle(picture).color).hex;
  return captioned(drawing, textColour);
}

/** Returns the first opaque background behind an element. */
function backgroundOf(element: Element | undefined): string {
  if (!element) return "#ffffff";
  const { hex, alpha } = colourOf(getComputedStyle(element).backgroundColor);
  if (alpha === 1) return hex;

  const parent = element.parentElement ?? (element.getRootNode() as ShadowRoot).host;
  return backgroundOf(parent);
}
