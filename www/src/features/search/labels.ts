// Text that several searches show.

import { count, inWords } from "@splitbrain/shared/format.js";
import type { View } from "../../model/view.js";

/** Returns the name of a property for the beginning of a sentence. A protocol's property is quoted as its author wrote it. */
export const propertyName = (view: View, name: string): string => (view.config.protocol ? `“${name}”` : inWords(name));

/** Warns of runs that exceeded the step limit; empty if there were none. */
export const stepLimitWarning = (runs: number): string =>
  runs === 0
    ? ""
    : `${count(runs, "run")} exceeded the step limit, so eventually(…) properties were not checked there. ` +
      "Send fewer messages, or wait longer between them.";
