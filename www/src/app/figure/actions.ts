// The buttons that an author offers with the attribute `actions`.

import { capital } from "@splitbrain/shared/format.js";

export interface FigureAction {
  readonly label: string;
  readonly command: string;
}

/** An item of the list, which ends at the first comma outside double quotes. */
const ITEM = /(?:"[^"]*"|[^,])+/g;
/** An item with a label of its own: `Label: command`. */
const LABELLED = /^([^":]+):\s+(.+)$/s;

/** Parses `crash leader, Repair the network: heal`. A comma or a colon between double quotes belongs to its command. */
export function actionsOf(text: string): FigureAction[] {
  const items = (text.match(ITEM) ?? []).map((item) => item.trim()).filter(Boolean);
  return items.map((item) => {
    const [, label = capital(item), command = item] = LABELLED.exec(item) ?? [];
    return { label, command };
  });
}
