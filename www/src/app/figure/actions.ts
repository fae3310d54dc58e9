// The buttons that an author offers with the attribute `actions`.

import { capital } from "@splitbrain/shared/format.js";

export interface FigureAction {
  readonly label: string;
  readonly command: string;
}

/** Parses `crash leader, Repair the network: heal`. A comma or a colon between double quotes belongs to its command. */
export function actionsOf(text: string): FigureAction[] {
  const items = (text.match(/(?:"[^"]*"|[^,])+/g) ?? []).map((item) => item.trim()).filter(Boolean);
  return items.map((item) => {
    const [, label = capital(item), command = item] = /^([^":]+):\s+(.+)$/s.exec(item) ?? [];
    return { label, command };
  });
}
