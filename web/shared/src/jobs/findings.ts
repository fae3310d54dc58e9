// What the findings of a trial and the skipped records mean, for the verdict of the page and of the command.

import { count } from "../format.js";
import type { JobFinding, JobTrial, LeftOut } from "../internal/extras.js";

/** A right program can have these: a ranking may leave its ties open, or be written for one reduce task. */
const MAY_BE_INTENDED: readonly JobFinding["kind"][] = ["value-order", "reduce-tasks", "hash-seed"];

export const OTHER_ORDER = "The items of a line can come in another order on a real cluster.";

export const MAY_BE_MISTAKEN = "The program seems to have a mistake.";

export const TEXTS_MATTER = "The values are texts, and numbers would give another output.";

/** Returns a sentence that says how much the job has skipped. */
export function describeLeftOut({ records, keys }: Pick<LeftOut, "records" | "keys">): string {
  const parts = [records > 0 && count(records, "record"), keys > 0 && count(keys, "key")].filter(Boolean);
  const withValues = keys === 0 ? "" : `, ${records > 0 || keys > 1 ? "each key " : ""}with all its values`;
  return `${parts.join(" and ")} ${records + keys === 1 ? "was" : "were"} left out${withValues}.`;
}

/** Returns false if the findings show only that the output can differ between runs. */
export const suggestMistake = (findings: readonly JobFinding[]): boolean =>
  findings.some(({ kind }) => !MAY_BE_INTENDED.includes(kind));

/** Returns true if items can change places. The shape of the data decides whether that is a finding or only a note. */
export const isAboutOrder = ({ reorders = false, findings }: JobTrial): boolean =>
  reorders && findings.every(({ kind }) => kind === "value-order");
