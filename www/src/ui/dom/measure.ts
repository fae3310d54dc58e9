// Measures text without drawing it.

let ruler: CanvasRenderingContext2D | null = null;

/** The width of a text in a font, in pixels. */
export function textWidth(text: string, font: string): number {
  ruler ??= document.createElement("canvas").getContext("2d");
  if (!ruler) return 0;
  ruler.font = font;
  return ruler.measureText(text).width;
}
