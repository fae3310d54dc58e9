// The words of the searches. Raft has properties; a user's protocol has claims, whose names are shown as their author wrote them.

import type { View } from "../model/view.js";
import { inWords } from "../text/format.js";

interface Words {
  readonly property: string;
  readonly properties: string;
  /** Returns the name of a property or a claim for the beginning of a sentence. */
  named(name: string): string;
}

const RAFT: Words = { property: "property", properties: "properties", named: inWords };
const PROTOCOL: Words = { property: "claim", properties: "claims", named: (claim) => `“${claim}”` };

export const wordsFor = (view: View | null): Words => (view?.config.protocol ? PROTOCOL : RAFT);
