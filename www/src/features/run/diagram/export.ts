// Saves what the diagram shows as a file: a picture, or the events for another tool.

import { html } from "lit";
import { download } from "../../../ui/dom/dom.js";
import { plain } from "../../../ui/style/palette.js";
import { pngFile, svgFile } from "../export/files.js";
import type { Drawing } from "../export/svg.js";
import { SvgContext } from "../export/svg-context.js";
import { drawDiagram } from "./draw.js";
import type { Event } from "./events.js";
import { type Excerpt, mermaid, shiviz, trace } from "./formats.js";
import type { Picture } from "./picture.js";

const FORMATS = [
  { id: "svg", name: "SVG picture" },
  { id: "png", name: "PNG picture" },
  { id: "mermaid", name: "Mermaid sequence" },
  { id: "shiviz", name: "ShiViz log" },
  { id: "trace", name: "Perfetto trace" },
] as const;
export type ExportFormat = (typeof FORMATS)[number]["id"];

const TEXT_FORMATS = {
  mermaid: { write: mermaid, ending: "mmd", type: "text/plain" },
  shiviz: { write: shiviz, ending: "log", type: "text/plain" },
  trace: { write: trace, ending: "json", type: "application/json" },
} as const;

export function formatChoice(choose: (format: ExportFormat) => void) {
  const onChange = (event: InputEvent) => {
    const select = event.target as HTMLSelectElement;
    const format = select.value as ExportFormat;
    select.value = "";
    choose(format);
  };
  return html`<select aria-label="Save what is in view" title="Save what is in view" @change=${onChange}>
    <option value="">Save as…</option>
    ${FORMATS.map(({ id, name }) => html`<option value=${id}>${name}</option>`)}
  </select>`;
}

/**
 * Downloads the part of the diagram that is in view, in the file format `format`. `edit` changes what a text file is
 * made of.
 */
export async function save(format: ExportFormat, shown: Picture, edit = (excerpt: Excerpt) => excerpt): Promise<void> {
  // A file does not highlight the selected event (`highlight`).
  const picture = { ...shown, highlight: null };
  if (format === "svg") download("splitbrain.svg", [svgFile(drawingOf(picture))], "image/svg+xml");
  else if (format === "png") download("splitbrain.png", [await pngFile(drawingOf(picture))], "image/png");
  else {
    const { write, ending, type } = TEXT_FORMATS[format];
    download(`splitbrain.${ending}`, [write(edit(eventsInView(picture)))], type);
  }
}

/** Collects the events in view for a text file. Throws if there are none, or too many. */
function eventsInView({ events, scale, lanes }: Picture): Excerpt {
  // `events` is null if there were too many to fetch, or if none are fetched yet.
  if (!events) throw new Error("There are too many events in view for a file. Zoom in first.");
  const nodes = new Set(lanes.map(({ node }) => node));
  const found: Event[] = [];
  for (let place = events.firstAt(scale.from); place < events.firstAt(scale.to); place++) {
    const event = events.event(place);
    if (event.node === null || nodes.has(event.node)) found.push(event);
  }
  if (found.length === 0) throw new Error("There is nothing in view. Zoom out first.");
  return { events: found, nodes: lanes };
}

function drawingOf(picture: Picture): Drawing {
  const ctx = new SvgContext();
  drawDiagram(ctx, picture);
  const { width, height } = picture.scale;
  const [from = 0, to = 0] = [picture.scale.from, picture.scale.to].map((at) => picture.axis?.real(at) ?? at);
  const title = `Messages between ${picture.lanes.map(({ name }) => name).join(", ")} from ${from / 1e6} s to ${to / 1e6} s`;
  return { width, height, markup: ctx.markup(), ground: plain("ground", picture.theme), title };
}
