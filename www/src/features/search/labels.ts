// The words of the searches. Raft has properties; a user's protocol has claims, whose names are shown as their author wrote them.

import { count, inWords } from "@splitbrain/shared/format.js";
import type { View } from "../../model/view.js";

interface Words {
  readonly property: string;
  readonly properties: string;
  /** Returns the name of a property or a claim for the beginning of a sentence. */
  named(name: string): string;
}

const RAFT: Words = { property: "property", properties: "properties", named: inWords };
const PROTOCOL: Words = { property: "claim", properties: "claims", named: (claim) => `“${claim}”` };

/** Says how many runs of a search were given up before their claims were judged; empty if none was. */
export const givenUpInWords = (runs: number): string =>
  runs === 0
    ? ""
    : `${count(runs, "run")} had too many steps to be finished, so claims made with eventually(…) were not judged there. ` +
      "Send fewer messages, or wait longer between them.";

/** Returns the words for the open run: those about claims if it has a user's protocol, else those about Raft's properties. */
export const wordsFor = (view: View | null): Words => (view?.config.protocol ? PROTOCOL : RAFT);
