// Saves the report as Markdown with its picture. They come in one archive, because a browser may block a second
// download.

import { markdownOf } from "@splitbrain/shared/addons/server-logs/markdown.js";
import { svgOf } from "@splitbrain/shared/addons/server-logs/svg.js";
import { strToU8, zipSync } from "fflate";
import { download } from "../../../ui/dom/dom.js";
import type { Drawn } from "./drawn.js";
import { reading } from "./reading.js";

export async function saveReport(drawn: Drawn): Promise<void> {
  const picture = "incident.svg";
  const text = await markdownOf(drawn.report, {
    picture,
    base: location.origin + location.pathname,
    placeOf: (fact) => drawn.placeOf(fact),
    lineAt: async (place) => (await reading.lines(place, 1)).join(),
  });
  if (reading.drawn !== drawn || reading.isRunning)
    throw new Error("The logs changed while the report was written. Save it again.");
  const archive = zipSync({ "incident.md": strToU8(text), [picture]: strToU8(svgOf(drawn.report)) });
  download("incident.zip", [archive as Uint8Array<ArrayBuffer>], "application/zip");
}
