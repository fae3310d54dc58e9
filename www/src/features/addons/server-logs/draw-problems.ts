// Draws the periods without a leader behind the diagram of logs, and the warnings beside its lanes.

import { lengthOf, worstFirst } from "@splitbrain/shared/addons/server-logs/answer.js";
import type { LogMoment } from "@splitbrain/shared/internal/extras.js";
import { bisect } from "../../../model/bisect.js";
import { plain } from "../../../ui/style/palette.js";
import { across, along, gap, type Picture, point, rectangle, timeAt } from "../../run/diagram/picture.js";
import { tracePolygon } from "../../run/diagram/shapes.js";
import type { DrawingContext } from "../../run/export/svg-context.js";
import type { Drawn } from "./drawn.js";

/** The least distance between two triangles of a lane, in pixels. */
const WARNING_DISTANCE = 9;

/** An outage that only some servers show covers only their lanes. */
export function drawOutages(ctx: DrawingContext, { scale, theme }: Picture, { report, axis }: Drawn): void {
  const { outages } = report.incident;
  const placeOf = (moment: LogMoment) => axis.places[moment.fact] ?? 0;
  ctx.textAlign = "left";
  const labels: [from: number, to: number][] = [];
  for (const outage of worstFirst(outages)) {
    const from = Math.max(placeOf(outage.from), scale.from);
    const to = Math.min(placeOf(outage.until), scale.to);
    if (from > to) continue;
    const start = along(scale, from);
    const size = Math.max(2, along(scale, to) - start);
    const band = (lane: number, thickness: number) =>
      ctx.fillRect(...rectangle(scale, start, across(scale, lane - 0.5), size, thickness));
    ctx.fillStyle = plain("highlight", theme);
    ctx.globalAlpha = 0.75;
    if (outage.scope === "cluster") band(0, gap(scale) * scale.lanes);
    else for (const name of outage.servers) band(report.servers.indexOf(name), gap(scale));
    ctx.globalAlpha = 1;
    ctx.fillStyle = plain("warn", theme);
    if (outage.scope === "cluster") ctx.fillRect(...rectangle(scale, start, across(scale, -0.5) - 3, size, 3));

    const number = `${outages.indexOf(outage) + 1}`;
    const words = `${number}. no leader${lengthOf(outage) && `, ${lengthOf(outage)}`}`;
    // Where time runs down, words would cross the lanes.
    for (const text of scale.down ? [number] : [words, `${number}. no leader`, number]) {
      const until = start + 6 + (scale.down ? 8 : ctx.measureText(text).width);
      if (
        (text !== number && until > start + size + 12) ||
        labels.some(([first, last]) => start < last && first < until)
      )
        continue;
      labels.push([start, until]);
      ctx.fillText(text, ...point(scale, start + (scale.down ? 8 : 0), across(scale, -0.5) + (scale.down ? 6 : -11)));
      break;
    }
  }
}

export function drawWarnings(ctx: DrawingContext, { scale, theme }: Picture, { warnings, axis, facts }: Drawn): void {
  ctx.textAlign = "left";
  const distance = timeAt(scale, WARNING_DISTANCE) - timeAt(scale, 0);
  const offset = Math.min(scale.down ? 14 : 30, gap(scale) * 0.35);
  ctx.fillStyle = plain("warn", theme);
  for (const [lane, ofLane] of warnings.entries()) {
    const firstFrom = (place: number) => bisect(ofLane, (fact) => (axis.places[fact] as number) >= place);
    let named = "";
    let namedUntil = 0;
    for (let i = firstFrom(scale.from), last = firstFrom(scale.to); i < last; ) {
      const fact = ofLane[i] as number;
      const place = axis.places[fact] as number;
      const [x, y] = point(scale, along(scale, place), across(scale, lane) + offset);
      ctx.beginPath();
      tracePolygon(ctx, [x, y - 4], [x + 4, y + 3], [x - 4, y + 3]);
      ctx.fill();
      const name = facts.kinds[facts.kind[fact] as number]?.replace("-", " ") ?? "";
      const until = x + ctx.measureText(name).width + 8;
      if (!scale.down && gap(scale) >= 80 && name !== named && x > namedUntil && until < scale.width) {
        ctx.fillText(name, x - 4, y + 12);
        named = name;
        namedUntil = until;
      }
      i = Math.max(i + 1, firstFrom(place + distance));
    }
  }
}
