// All that one frame of the summary needs. What depends only on the files is kept until a file changes, because a job
// can have 32,000 of them.

import type { Lineage } from "../../../model/job.js";
import { memo } from "../../../model/memo.js";
import { fetchedOf, type JobParts, sumRows } from "./figures.js";
import { type Layout, layOut } from "./layout.js";

export interface Picture extends JobParts {
  readonly layout: Layout;
  /** The bytes of each row's files, at row × partitions + partition. */
  readonly cells: Float64Array;
  /** The bytes of each shuffle band, and how many of them were fetched, at source × partitions + partition. */
  readonly bands: Float64Array;
  readonly fetched: Float64Array;
  /** Where the followed key has been; null if none is followed, or no map has emitted it yet. */
  readonly highlight: {
    readonly maps: ReadonlySet<number>;
    readonly reduce: number | null;
    readonly result: string | null;
  } | null;
  readonly now: number;
  readonly nameOf: (node: number) => string;
}

export class Pictures {
  readonly #files = memo<Pick<Picture, "layout" | "cells" | "bands">>();
  readonly #highlight = memo<Picture["highlight"]>();

  of(parts: JobParts, lineage: Lineage | null, width: number, height: number): Omit<Picture, "now" | "nameOf"> {
    const mapsPerBand = ({ mapsPerRow, rowsPerBand }: Layout) => mapsPerRow * rowsPerBand;
    const files = this.#files([parts.matrix, parts.splits, parts.reduces.length, width, height], () => {
      const layout = layOut(parts, width, height);
      return { layout, cells: sumRows(parts, layout.mapsPerRow), bands: sumRows(parts, mapsPerBand(layout)) };
    });
    const highlight = this.#highlight([lineage], () => {
      if (!lineage?.found) return null;
      const result = lineage.reduce?.output?.text ?? null;
      return { maps: new Set(lineage.emittedBy), reduce: lineage.partition.reduce, result };
    });
    return { ...parts, ...files, highlight, fetched: fetchedOf(parts, mapsPerBand(files.layout), files.bands) };
  }
}
