// Writes the clients' operations below their lanes, for a figure, whose reader cannot point at an event to have it
// described.

import { cut } from "@splitbrain/shared/format.js";
import type { ClientOperation } from "@splitbrain/shared/internal/engine.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { plain } from "../../../ui/style/palette.js";
import type { DrawingContext } from "../export/svg-context.js";
import { across, along, type Picture } from "./picture.js";

/** Writes the `operations`, which are given newest first. An operation that would run into a later one is left out. */
export function drawOperations(
  ctx: DrawingContext,
  { scale, lanes, theme }: Picture,
  operations: readonly ClientOperation[],
): void {
  const { font } = ctx;
  ctx.font = `600 12px ${FONT}`;
  ctx.textAlign = "left";

  for (const [lane, { node }] of lanes.entries()) {
    let freeUntil = scale.width;
    for (const { client, called, returned, text } of operations) {
      if (client !== node || (returned?.at ?? scale.to) <= scale.from) continue;

      const reply = returned ? ` → ${cut(returned.reply || "(empty)", 12)}` : "";
      const label = cut(text, 20) + reply;
      const width = textWidth(label, ctx.font) + 6;
      const calledX = along(scale, Math.max(called.at, scale.from));
      const x = Math.min(calledX - 6, scale.width - width);
      if (x + width > freeUntil) continue;

      const y = across(scale, lane) + 15;
      ctx.fillStyle = plain("ground", theme);
      ctx.fillRect(x - 3, y - 9, width, 18);
      ctx.fillStyle = plain("ink", theme);
      ctx.fillText(label, x, y);
      freeUntil = x;
    }
  }
  ctx.font = font;
}
