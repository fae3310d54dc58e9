// The palette's entries that change a run: faults, repairs and rules. Each acts on the open run if it applies there,
// and else goes to the place where it does.

import { inWords } from "@splitbrain/shared/format.js";
import type { Rule } from "@splitbrain/shared/internal/engine.js";
import { preview } from "../../engine/preview.js";
import { applyOffer } from "../../features/run/faults/apply-offer.js";
import { faultsOf, type Offer } from "../../model/fault-table.js";
import { once } from "../../model/once.js";
import { PLACES, type RunPlace } from "../../model/places.js";
import { RESEED, repairsOf } from "../../model/repairs.js";
import type { View } from "../../model/view.js";
import type { Page } from "../page.js";
import type { Workspace } from "../workspace.js";
import type { Entry } from "./entries.js";

/** For each protocol that has rules: the kinds of node that follow them, and the place that has such nodes. */
export const HOMES: Readonly<Record<string, { kinds: readonly string[]; place?: RunPlace }>> = {
  Raft: { kinds: ["server", "replica"], place: "raft" },
  "Key/value service": { kinds: ["client"], place: "kv" },
  MapReduce: { kinds: ["worker"], place: "mapreduce" },
  "Sharded service": { kinds: ["replica"], place: "shards" },
  "Two-phase commit": { kinds: ["participant"] },
};

const offersIn = (view: View): Offer[] => [...faultsOf(view), ...repairsOf(view), RESEED];

/** Looks the offer up again, because the run has moved on since the palette listed it. */
async function inject(label: string, workspace: Workspace): Promise<void> {
  const { connection } = workspace;
  const effect = connection.view && offersIn(connection.view).find((offer) => offer.label === label)?.effect;
  if (effect) await applyOffer(effect, connection, workspace.renderRoot.querySelector(".layout") ?? workspace);
  else connection.showNotice(`“${label}” is not possible right now.`);
}

export function faultEntries(workspace: Workspace, view: View): Entry[] {
  const suggested = faultsOf(view, workspace.system).map(({ label }) => label);
  return offersIn(view).map(({ label, hint, group, effect }) => ({
    group: "Faults and repairs",
    title: label,
    about: hint,
    keywords: group,
    system: workspace.system,
    isSuggested: effect !== null && suggested.includes(label),
    run: () => inject(label, workspace),
  }));
}

/** `here` is the open workspace, if there is one. */
export function ruleEntries(page: Page, rules: readonly Rule[], here: Workspace | null): Entry[] {
  return rules.flatMap(({ name, protocol, section, sentence }): Entry[] => {
    const { kinds = [], place } = HOMES[protocol] ?? {};
    const isHere = here?.connection.view?.frame.nodes.some(({ kind }) => kinds.includes(kind));
    if (!isHere && !place) return [];
    const target = isHere || !place ? here : page.workspaceOf(place);
    const isOn = !target?.connection.view?.frame.rulesOff.includes(name);
    const run = async () => {
      const workspace = isHere || !place ? here : await page.visit(place);
      await workspace?.connection.act({ do: "rule", rule: name, on: !isOn });
    };
    const where = isHere || !place ? "" : ` in ${PLACES[place].name}`;
    const note = isOn ? `On${where} · switch off` : `Off${where} · switch on`;
    return [
      {
        group: "Rules",
        title: inWords(name),
        about: `${section} ${sentence}`,
        aliases: isOn ? "" : "off",
        system: place,
        note,
        isWarning: !isOn,
        run,
      },
    ];
  });
}

const SYSTEMS = ["raft", "kv", "mapreduce"] as const;
export const usualRuns = once(() => preview(...SYSTEMS.map((place) => PLACES[place].config)));

/**
 * Returns the faults and rules for a page without a cluster. A fault that several systems have leads to the first of
 * them.
 */
export async function entriesElsewhere(page: Page): Promise<Entry[]> {
  const runs = await usualRuns();
  const faults = SYSTEMS.flatMap((place, i) =>
    faultsOf(runs[i] as View).map(
      ({ label, group }): Entry => ({
        group: "Faults and repairs",
        title: label,
        keywords: group,
        note: `in ${PLACES[place].name}`,
        run: async () => inject(label, await page.visit(place)),
      }),
    ),
  );
  const isFirst = (fault: Entry) => faults.find(({ title }) => title === fault.title) === fault;
  return [...faults.filter(isFirst), ...ruleEntries(page, runs[0]?.rules ?? [], null)];
}
