// The MapReduce part of the stage while there is no job: a button that leads to the form for one.

import { nothing, type SVGTemplateResult, svg } from "lit";
import { n } from "../model/geometry.js";
import { isClaiming } from "../model/view.js";
import type { Context } from "./context.js";

export function drawStart(context: Context, start: () => void): SVGTemplateResult | typeof nothing {
  const { ground } = context.layout;
  if (!ground) return nothing;
  return svg`<text class="soft" x=${n(ground.title.x)} y=${n(ground.title.y)} font-size="12">MapReduce · ${isClaiming(context.frame) ? "submitted" : "no job yet"}</text>
    <g class="start" role="button" tabindex="0" @click=${start}
      @keydown=${(event: KeyboardEvent) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        event.stopPropagation();
        start();
      }}>
      <rect class="card" x=${n(ground.tiles.x)} y=${n(ground.tiles.y)} width=${n(Math.min(260, ground.tiles.width))} height=${context.layout.narrow ? 48 : 40} rx="9" />
      <text x=${n(ground.tiles.x + 14)} y=${n(ground.tiles.y + (context.layout.narrow ? 29 : 25))} font-size="12.5">Count the words of Moby Dick…</text>
    </g>`;
}
