// The detailed drawing of a small job, in which every record can be read.

import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import type { Box } from "../../../model/geometry/layout.js";
import type { View } from "../../../model/view.js";
import { onPictureKey } from "../../../ui/dom/arrow-keys.js";
import { isMapOnly } from "../records/parts.js";
import { drawFile, drawTask, type FlowContext, headHeight, linesThatFit } from "./boxes.js";
import { type Cell, linesOf, RECORD_MARGIN, rowsOf, wrapped } from "./cells.js";
import type { Contents, FileContents, FollowedKey, TaskContents } from "./contents.js";
import { captionsOf, drawHeading, TITLES } from "./headings.js";
import type { Needs, Stage } from "./layout.js";
import { placed } from "./placed.js";
import { drawPackets, drawWires, wiresOf } from "./wires.js";

/** Records of a usual width, by which a box gets its size before it is filled. */
const USUAL = { pair: "ship 1", group: "sea [1,1]" };

export function needsOf(
  { splits, maps, files, reduces, outputs }: Contents,
  { attemptsOf, measure }: Pick<FlowContext, "attemptsOf" | "measure">,
): Needs {
  const rows = (box: { cells: readonly Cell[]; expected: number } | undefined, width: number, usual: string) => {
    const inRow = Math.max(1, Math.floor(width / (measure(usual) + RECORD_MARGIN)));
    return Math.max(rowsOf(box?.cells ?? [], width, measure).length, Math.ceil((box?.expected ?? 0) / inRow));
  };
  return {
    splitRows: (m, width) => rows(splits[m], width, "") + (splits[m]?.replicas?.length ? 1 : 0),
    fileRows: (r, width) => Math.max(...files.map((ofMap) => rows(ofMap[r], width, USUAL.pair))),
    groupRows: (r, width) => rows(reduces[r], width, USUAL.group),
    wrappedRows: (r, width) => {
      const cells = reduces[r]?.cells ?? [];
      return linesOf(cells.map((cell) => wrapped(cell, width, measure))) - cells.length;
    },
    outputRows: (r, width) => rows(outputs[r], width, USUAL.pair),
    attemptLines: (phase, number) => attemptsOf((phase === "map" ? maps : reduces)[number] as TaskContents).length,
  };
}

export function drawDetailed(
  context: FlowContext,
  contents: Contents,
  following: FollowedKey,
  view: View,
  spotlight: Box | null,
) {
  const { layout, attemptsOf } = context;
  const job = view.flow?.job ?? null;
  const captions = captionsOf(job, contents, following, context.isAsking);
  const wires = wiresOf(contents, layout);
  const openResult = job?.phase === "done" ? () => context.open({ kind: "result" }) : undefined;
  const stage = (name: Stage, boxes: unknown) =>
    html`<div role="group" aria-label=${TITLES[name]}>${drawHeading(name, captions[name], layout, name === "output" ? openResult : undefined)}${boxes}</div>`;
  const tasks = (all: readonly TaskContents[], boxes: readonly Box[]) =>
    all.map((task, i) => drawTask(context, task, attemptsOf(task), boxes[i] as Box));
  const drawOutput = (file: FileContents, r: number) => {
    const reduce = contents.reduces[r];
    if (!reduce) return drawFile(context, file, layout.outputs[r] as Box, { kind: "output" });
    const lines = linesThatFit(attemptsOf(reduce), reduce, layout.reduces[r] as Box, layout.row);
    const level = layout.isDown ? undefined : headHeight(lines);
    return drawFile(context, file, layout.outputs[r] as Box, { kind: "output", partition: r, level });
  };
  const drawFilesOfMap = (files: readonly FileContents[], m: number) =>
    files.map((file, r) =>
      drawFile(context, file, layout.files[m]?.[r] as Box, { kind: "intermediate", partition: r }),
    );
  const drawShuffleAndReduce = () => [
    stage("files", contents.files.flatMap(drawFilesOfMap)),
    stage("shuffle", html`<p class="hidden-text">${shuffleInWords(contents)}</p>`),
    stage("reduce", tasks(contents.reduces, layout.reduces)),
  ];
  const boxesKey = JSON.stringify([layout.maps, layout.files, layout.reduces, layout.width, layout.height]);
  return html`<div class="drawing ${layout.isDown ? "down" : "across"}" role="group" aria-label="Data flow" @keydown=${onPictureKey}
    ${placed({ width: layout.width, height: layout.height })}>
    ${guard([contents, boxesKey], () => drawWires(wires, layout))}
    ${stage(
      "splits",
      contents.splits.map((file, m) =>
        drawFile(context, file, layout.splits[m] as Box, { kind: "split", isTabStop: m === 0 }),
      ),
    )}
    ${stage("map", tasks(contents.maps, layout.maps))}
    ${isMapOnly(contents) ? nothing : drawShuffleAndReduce()}
    ${stage("output", contents.outputs.map(drawOutput))}
    ${spotlight && html`<div class="spotlight" ${placed(spotlight)}></div>`}
    ${drawPackets(wires, layout, view)}
  </div>`;
}

/** Tells a screen reader what the wires of the shuffle show. */
function shuffleInWords({ maps, reduces }: Contents): string {
  const sentences = reduces.map(({ task, number }) => {
    const fetched = task?.output
      ? maps.length
      : Math.max(0, ...(task?.attempts ?? []).map((one) => one.fetched?.length ?? 0));
    return `Reduce ${number} has fetched its partition from ${fetched} of ${maps.length} maps.`;
  });
  return sentences.join(" ");
}
