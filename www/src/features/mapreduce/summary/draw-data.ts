// Draws the data of a large job, all of it by its bytes: splits, intermediate files, the shuffle and output files.

import { bytes, cut } from "@splitbrain/shared/format.js";
import { outputName } from "@splitbrain/shared/jobs/file-names.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { isMapOnly, outputWriters } from "../records/parts.js";
import { largest, leadingAttempt, sum } from "./figures.js";
import { type Box, boxOf, TEXT_HEIGHT } from "./layout.js";
import { inset, type Painter } from "./painter.js";
import type { Picture } from "./picture.js";

/** The part of a reduce task's height, or of its rows' height, that the bands may cover. */
const BAND_ROOM = 0.92;

export function drawSplits(painter: Painter, { layout, splits, maps, highlight, nameOf }: Picture): void {
  const { colours } = painter;
  const { columns, mapsPerRow, rowHeight, isNarrow } = layout;
  const hasCards = mapsPerRow === 1;
  for (const [map, place] of layout.splits.entries()) {
    const split = splits[map];
    const bar = inset({ ...place, width: Math.max(place.width, 1) });
    const isHighlighted = highlight?.maps.has(map);
    if (!split?.loaded) {
      painter.fill(bar, colours.line, 0.6, false);
      continue;
    }
    if (!hasCards) {
      painter.fill(
        bar,
        isHighlighted ? painter.trail : colours.soft,
        isHighlighted ? 0.8 : maps[map]?.output ? 0.25 : 0.5,
        false,
      );
      continue;
    }
    const card = inset(boxOf(layout, { column: "splits", index: map }));
    painter.fill(card, colours.card);
    painter.fill(bar, isHighlighted ? colours.highlight : colours.line, isHighlighted ? 1 : 0.6);
    painter.outline(card, colours.line);
    const y = card.y + card.height / 2;
    const pad = isNarrow ? 2 : 6;
    const style = { colour: colours.soft, size: isNarrow ? 9.5 : 10.5 };
    const holders = split.replicas.map(nameOf).join(" ");
    const located = holders ? [`${bytes(split.bytes)} on ${holders}`, `on ${holders}`] : [];
    if (card.height >= 28 && !isNarrow) {
      painter.write([split.name, cut(split.name, 14), cut(split.name, 9)], pad, y - 6, card.width - 2 * pad);
      painter.write([...located, bytes(split.bytes)], pad, y + 7, card.width - pad, style);
    } else
      painter.write(
        [...located, `split ${map} · ${bytes(split.bytes)}`, bytes(split.bytes)],
        pad,
        y,
        card.width - 2 * pad,
        style,
      );
  }
  if (isNarrow) return;
  // Between the splits and the tasks stands a link, or the number of the row's first map.
  const every = [1, 2, 4, 5, 10, 20].find((rows) => rows * rowHeight >= 14) ?? 50;
  for (let row = 0; row < layout.rows; row += every) {
    const y = layout.top + (row + 0.5) * rowHeight;
    if (!hasCards) {
      painter.write([`${row * mapsPerRow}`], columns.maps.x - 4, y, 26, { colour: colours.soft, size: 9.5, anchor: 1 });
      continue;
    }
    const [colour, height] = highlight?.maps.has(row) ? [painter.trail, 2.5] : [colours.faint, 1];
    for (const [from, to] of [
      [columns.splits, columns.maps],
      [columns.maps, columns.files],
    ] as const) {
      const x = from.x + from.width - 2;
      painter.fill({ x, y: y - height / 2, width: to.x - x, height }, colour);
    }
  }
}

/** Draws the map × reduce matrix. The more bytes a cell has, the stronger is its partition's colour. */
export function drawFiles(painter: Painter, { layout, cells, highlight }: Picture): void {
  const { colours } = painter;
  const { rows, rowHeight, top, mapsPerRow } = layout;
  const partitions = layout.reduces.length;
  const { x, width } = layout.columns.files;
  const cellWidth = width / partitions;
  const hasText = cellWidth >= 40 && rowHeight >= TEXT_HEIGHT + 2;
  const most = Math.max(1, largest(cells));
  const highlightedRows = new Set([...(highlight?.maps ?? [])].map((map) => Math.floor(map / mapsPerRow)));
  // Where partitions are narrower than a pixel, a cell shows the largest of them.
  const step = Math.ceil(1 / cellWidth);
  const labelEvery =
    [1, 2, 5, 10, 20, 50, 100].find((n) => n * cellWidth >= (partitions > 100 ? 32 : partitions > 10 ? 22 : 11)) ?? 250;
  for (let r = 0; r < partitions; r += step) {
    const colour = painter.hue(r);
    for (let row = 0; row < rows; row++) {
      const at = row * partitions + r;
      const size =
        step === 1 ? (cells[at] ?? 0) : largest(cells.subarray(at, Math.min(at + step, (row + 1) * partitions)));
      const box = inset({ x: x + r * cellWidth, y: top + row * rowHeight, width: cellWidth * step, height: rowHeight });
      const isHighlighted = highlight?.reduce === r && highlightedRows.has(row);
      if (isHighlighted) painter.highlight(box);
      else if (size === 0) painter.fill(box, colours.line, 0.4);
      else painter.fill(box, colour, (0.1 + (0.9 * size) / most) * (hasText || highlight ? 0.5 : 1));
      if (hasText && size > 0)
        painter.write([bytes(size)], box.x + box.width / 2, box.y + box.height / 2, box.width, {
          size: 10.5,
          anchor: 0.5,
        });
    }
  }
  for (let r = 0; r < partitions; r += labelEvery)
    painter.write([`${r}`], x + (r + 0.5) * cellWidth, top - 6, 30, { colour: colours.soft, size: 9.5, anchor: 0.5 });
}

/**
 * Draws a band from each group of rows to each reduce task. It fills from the left as that task fetches. `chosen`
 * stands out.
 */
export function drawShuffle(
  painter: Painter,
  { layout, bands, fetched, highlight }: Picture,
  chosen: number | null,
): void {
  const { ctx, colours } = painter;
  const { rows, rowHeight, rowsPerBand, reduces } = layout;
  const [left, right] = [layout.columns.shuffle.x + 4, layout.columns.reduces.x];
  const sources = Array.from({ length: bands.length / reduces.length }, (_, i) => ({
    y: layout.top + i * rowsPerBand * rowHeight,
    height: Math.min(rowsPerBand, rows - i * rowsPerBand) * rowHeight,
    bytes: sum(bands.subarray(i * reduces.length, (i + 1) * reduces.length)),
  }));
  const targets = reduces.map((box, r) => ({
    ...box,
    bytes: sum(sources.map((_, i) => bands[i * reduces.length + r] ?? 0)),
  }));
  // One scale holds for all bands.
  const perByte = BAND_ROOM / largest([...sources, ...targets].map(({ bytes, height }) => bytes / height));
  const start = ({ y, height, bytes }: (typeof sources)[number]) => y + (height - (bytes && bytes * perByte)) / 2;
  const arrivals = targets.map(start);
  const highlightedSources = new Set(
    [...(highlight?.maps ?? [])].map((map) => Math.floor(map / (layout.mapsPerRow * rowsPerBand))),
  );
  const emphasised = chosen ?? highlight?.reduce ?? null;
  const trails: [number, number][] = [];

  sources.forEach((source, i) => {
    if (rowsPerBand > 1)
      painter.fill({ x: left - 2, y: source.y + 2, width: 2, height: Math.max(1, source.height - 4) }, colours.faint);
    let from = start(source);
    targets.forEach((_, r) => {
      const size = bands[i * reduces.length + r] ?? 0;
      if (size === 0) return;
      const to = arrivals[r] ?? 0;
      const thickness = size * perByte;
      const part = (fetched[i * reduces.length + r] ?? 0) / size;
      const strength = emphasised === null ? 1 : emphasised === r ? 1.5 : 0.4;
      for (const [until, alpha] of part === 1
        ? [[1, 0.6]]
        : [
            [1, 0.18],
            [part, 0.6],
          ]) {
        if (!until || !alpha) continue;
        painter.fillWith(painter.hue(r), alpha * strength);
        traceBand(ctx, left, right, from, to, Math.max(thickness, 0.5), until);
        ctx.fill();
      }
      if (highlight?.reduce === r && highlightedSources.has(i)) trails.push([from + thickness / 2, to + thickness / 2]);
      from += thickness;
      arrivals[r] = to + thickness;
    });
  });
  painter.strokeWith(painter.trail, 2);
  for (const [from, to] of trails) {
    traceBand(ctx, left, right, from, to, 0, 1);
    ctx.stroke();
  }
}

/** Traces the first `part` of an S-shaped band whose upper edge goes from the height `from` to the height `to`. */
function traceBand(
  ctx: CanvasRenderingContext2D,
  left: number,
  right: number,
  from: number,
  to: number,
  thickness: number,
  part: number,
): void {
  // These are the control points of the whole curve, cut at `part` by de Casteljau's algorithm. x grows evenly along
  // the curve.
  const x = (third: number) => left + ((right - left) * part * third) / 3;
  const control = from + (to - from) * part ** 2;
  const end = from + (to - from) * part ** 2 * (3 - 2 * part);
  ctx.beginPath();
  ctx.moveTo(left, from);
  ctx.bezierCurveTo(x(1), from, x(2), control, x(3), end);
  if (thickness === 0) return;
  ctx.lineTo(x(3), end + thickness);
  ctx.bezierCurveTo(x(2), control + thickness, x(1), from + thickness, left, from + thickness);
}

/** Draws each output file as a bar as long as its bytes, or as a shaded tile if a row has several. A temporary file is dashed. */
export function drawOutputs(painter: Painter, picture: Picture): void {
  const { colours } = painter;
  const { layout, highlight } = picture;
  const writers = outputWriters(picture);
  const sizes = writers.map((task) => task.output?.bytes ?? leadingAttempt(task)?.temporary?.bytes ?? null);
  const most = Math.max(1, largest(sizes.map((size) => size ?? 0)));
  for (const { number, output } of writers) {
    const whole = inset(boxOf(layout, { column: "outputs", index: number }));
    const height = Math.min(whole.height, 38);
    const box: Box = { ...whole, y: whole.y + (whole.height - height) / 2, height };
    const size = sizes[number] ?? null;
    const hasText = height >= TEXT_HEIGHT;
    const y = box.y + height / 2;
    if (size === null) {
      painter.fill(box, colours.line, 0.4);
      continue;
    }
    const bar = { ...box, width: Math.max(1, (box.width * size) / most) };
    const strength = output && !highlight ? 0.36 : 0.2;
    painter.fill(box, colours.card);
    if (!isMapOnly(picture)) {
      drawLinkFromReduce(painter, picture, number, box);
      painter.fill(bar, painter.hue(number), strength);
    } else if (highlight?.maps.has(number)) painter.highlight(box);
    else if (layout.mapsPerRow > 1) painter.fill(box, colours.accent, strength * (0.5 + (2 * size) / most));
    else painter.fill(bar, colours.accent, strength);
    if (hasText || !output) painter.outline(box, output ? colours.line : colours.soft, 1, !output);
    if (!hasText) continue;
    const pad = layout.isNarrow ? 3 : 7;
    const x = box.x + pad;
    const room = box.width - 2 * pad;
    const name = output ? outputName(number) : "temporary";
    const style = { size: layout.isNarrow ? 9.5 : 10.5 };
    if (height < 30 || layout.isNarrow) painter.write([`${name} · ${bytes(size)}`, bytes(size)], x, y, room, style);
    else {
      painter.write([name], x, y - 7, room);
      painter.write([bytes(size)], x, y + 7, room, style);
    }
  }
}

function drawLinkFromReduce(painter: Painter, { layout, highlight }: Picture, reduce: number, file: Box): void {
  const isHighlighted = highlight?.reduce === reduce && highlight.result !== null;
  const x = layout.columns.reduces.x + layout.columns.reduces.width - 2;
  const height = isHighlighted ? 2.5 : 1;
  painter.fill(
    { x, y: file.y + (file.height - height) / 2, width: file.x - x, height },
    isHighlighted ? painter.trail : painter.colours.faint,
  );
}

/** Writes the followed key's line of output over its file, however small that is drawn. */
export function drawResult(painter: Painter, { layout, highlight }: Picture): void {
  if (!highlight || highlight.reduce === null || highlight.result === null) return;
  const { x, y, width, height } = boxOf(layout, { column: "outputs", index: highlight.reduce });
  const style = { size: layout.isNarrow ? 10 : 11.5, isBold: true, anchor: 0.5 };
  const text = cut(highlight.result, layout.isNarrow ? 12 : 22);
  // A long line reaches over the reduce task.
  const wide = Math.max(width, textWidth(text, `600 ${style.size}px ${FONT}`) + 10);
  const tall = Math.max(16, Math.min(38, height - 2));
  const box = { x: x + width - wide, y: Math.min(y + (height - tall) / 2, y + height - 14), width: wide, height: tall };
  painter.highlight(box);
  painter.write([text], box.x + wide / 2, box.y + tall / 2, wide, style);
}
