// The MapReduce part of the stage: a square for each map task, and a round tile for each reduce task.
// The stage loads this file when a run has a job.

import { nothing, type SVGTemplateResult, svg } from "lit";
import type { Job, Task } from "splitbrain";
import { n } from "../../model/geometry/geometry.js";
import { application, countDone, repetitions, taskInWords, tileClasses } from "../../model/jobs.js";
import { nameIn } from "../../model/view.js";
import type { Context } from "./context.js";

/** Draws a job's summary and a tile for each of its tasks; nothing if the layout has no MapReduce area (`ground`). */
export function drawTiles(context: Context, job: Job): SVGTemplateResult | typeof nothing {
  const { ground } = context.layout;
  if (!ground) return nothing;
  const tasks = [
    ...job.maps.map((task, i) => ({ task, phase: "map", i })),
    ...job.reduces.map((task, i) => ({ task, phase: "reduce", i })),
  ];
  const { x: pitchX, y: pitchY } = ground.pitch;
  // The pitch is the distance from one tile to the next. A tile of more than 20 pixels is large, and has text.
  const gap = pitchY > 20 ? 8 : pitchY > 8 ? 2.5 : 1.5;
  const size = { width: pitchX - gap, height: pitchY - gap };
  return svg`
    <text class="soft" x=${n(ground.title.x)} y=${n(ground.title.y)} font-size="12">${ground.tiles.width < 440 ? shortSummary(job) : summary(job)}</text>
    <g role="img" aria-label=${summary(job)}>
      ${tasks.map(({ task, phase, i }, at) => {
        const x = ground.tiles.x + (at % ground.columns) * pitchX;
        const y = ground.tiles.y + Math.floor(at / ground.columns) * pitchY;
        const state = tileClasses(task);
        return svg`<g class=${`tile ${state} ${phase}`}><title>${phase} ${i}, ${task.input}: ${taskInWords(task, (node) => nameIn(context.frame, node))}</title>
          <rect x=${n(x)} y=${n(y)} width=${n(size.width)} height=${n(size.height)} rx=${phase === "reduce" ? n(size.height / 2) : pitchY > 20 ? 6 : 2} />
          ${pitchY > 20 ? drawTileText(`${phase} ${i}`, task, context, x + size.width / 2, y) : drawStateSymbol(state, x, y, size.width)}</g>`;
      })}
    </g>`;
}

/** Draws the text of a large tile whose upper edge has its middle at `x`, `y`: the task's name, its state and its worker. */
function drawTileText(name: string, task: Task, context: Context, x: number, y: number): SVGTemplateResult {
  const by =
    task.state === "idle"
      ? "waits"
      : `${task.state === "done" ? "done by" : "on"} ${nameIn(context.frame, task.worker)}`;
  return svg`<text class="bold" x=${n(x)} y=${n(y + 18)} font-size="13">${name}</text>
    <text x=${n(x)} y=${n(y + 34)} font-size="12">${by}</text>`;
}

/**
 * Draws a symbol for a small tile's `state` (its CSS classes), so that colour is not the only sign: a hole for a running task, a
 * split for a backup, a cross for a failure.
 */
function drawStateSymbol(state: string, x: number, y: number, size: number): SVGTemplateResult | typeof nothing {
  if (state.includes("backup"))
    return svg`<rect class="sign" x=${n(x + size * 0.4)} y=${n(y)} width=${n(size * 0.2)} height=${n(size)} />`;
  if (state.includes("running"))
    return svg`<rect class="sign" x=${n(x + size * 0.25)} y=${n(y + size * 0.25)} width=${n(size / 2)} height=${n(size / 2)} rx=${n(size / 4)} />`;
  if (!state.includes("failed")) return nothing;
  const [left, top, right, bottom] = [x + 1.5, y + 1.5, x + size - 1.5, y + size - 1.5];
  return svg`<path class="cross" d="M${n(left)} ${n(top)}L${n(right)} ${n(bottom)}M${n(right)} ${n(top)}L${n(left)} ${n(bottom)}" />`;
}

/** The end of a job's summary that reports its failure and repeated tasks: ` · failed · 2 reassigned`. */
const faultSuffix = (job: Job) =>
  [job.phase === "failed" ? "failed" : "", ...repetitions(job)]
    .filter(Boolean)
    .map((one) => ` · ${one}`)
    .join("");

function shortSummary(job: Job): string {
  const fault = job.phase === "failed" ? " · failed" : job.reissued > 0 ? ` · ${job.reissued} reassigned` : "";
  return `${application(job.app).label} · ${tasksDone(job, "/")}${fault}`;
}

/** Formats the finished tasks, as in `map 3 of 8 · reduce 0 of 2`. `separator` is the text between the two numbers. */
const tasksDone = ({ maps, reduces }: Job, separator: string) =>
  `map ${countDone(maps)}${separator}${maps.length} · reduce ${countDone(reduces)}${separator}${reduces.length}`;

/** Returns the line above the tiles: the job's application, its finished tasks, and any failure or repeated tasks. */
const summary = (job: Job) =>
  `MapReduce · ${application(job.app).label} · ${tasksDone(job, " of ")}${faultSuffix(job)}`;
