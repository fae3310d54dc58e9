// `splitbrain check --report`: the report on logs as Markdown, with its picture beside it.

import { basename } from "node:path";
import { markdownOf } from "@splitbrain/shared/addons/server-logs/markdown.js";
import { svgOf } from "@splitbrain/shared/addons/server-logs/svg.js";
import type { LogsReport, ServerLogs } from "@splitbrain/shared/internal/extras.js";
import { UsageError } from "../../command.js";
import { outputFile } from "../../io/output.js";
import { isReport, signedReport } from "../recognisers.js";
import { lineAt } from "./logs-text.js";

/** Writes both files, and returns their paths. */
export type ReportWriter = (logs: ServerLogs, report: LogsReport) => Promise<string[]>;

/** Checks that both files can be written, before either is. Throws `UsageError`. */
export function reportWriter(path: string, base: string): ReportWriter {
  if (!/\.md$/i.test(path))
    throw new UsageError(`--report needs a name that ends with .md, such as incident.md, not “${path}”.`);
  const picture = path.replace(/md$/i, "svg");
  const writeText = outputFile(path, isReport);
  const writePicture = outputFile(picture, isReport);
  return async (logs, report) => {
    const text = await markdownOf(report, {
      base,
      picture: basename(picture),
      placeOf: (fact) => logs.place(fact),
      lineAt: (place) => lineAt(logs, place),
    });
    writePicture(signedReport(svgOf(report)));
    writeText(signedReport(text));
    return [path, picture];
  };
}
