// Saves the output of the job in view.

import { csvRow } from "@splitbrain/shared/csv.js";
import type { Connection } from "../../../engine/connection.js";
import { download } from "../../../ui/dom/dom.js";
import { jobStateOf } from "../state.js";
import { zipped } from "./archive.js";

export type Format = "text" | "csv" | "files";

const NAME = "mapreduce-output";
/** Without a byte order mark, Excel does not read a CSV file as UTF-8. */
const BYTE_ORDER_MARK = "\ufeff";

/** Every format keeps the order in which the job wrote, file after file. Never rejects: a notice says what went wrong. */
export async function downloadOutput(connection: Connection, format: Format = "text"): Promise<void> {
  try {
    const output = await connection.jobOutput();
    if (!output) return connection.showNotice("The job is not done yet, so there is no output to download.");

    const name = jobStateOf(connection).form.difference ? `earlier-${NAME}` : NAME;
    if (format === "files") return download(`${name}.zip`, [await zipped(output.files)], "application/zip");
    const texts = output.files.map(({ text }) => text);
    if (format === "text") return download(`${name}.txt`, texts);

    const source = { kind: "output", reduce: null } as const;
    const page = await connection.jobs.records({ source, sort: "file", limit: output.lines, whole: true });
    const lines = page?.rows.map(({ key, value }) => csvRow([key, value])) ?? [];
    download(`${name}.csv`, [BYTE_ORDER_MARK, csvRow(["key", "value"]), lines.join("")], "text/csv");
  } catch (error) {
    connection.showError(error);
  }
}
