// Which rules matter in a run.

import type { Rule } from "@splitbrain/shared/internal/engine.js";
import { tryReadRun } from "@splitbrain/shared/saved-run.js";
import { mainSystemOf } from "../../../model/fault-table.js";
import type { View } from "../../../model/view.js";

/**
 * Returns the rules of the systems that a run has. A rule that is off is always among them, so that it can be switched
 * on again.
 */
export function rulesInRun({ rules, config, frame }: Pick<View, "rules" | "config" | "frame">): Rule[] {
  const isInRun: Readonly<Record<Rule["system"], boolean>> = {
    raft: config.servers > 0 && (mainSystemOf(frame) !== "mapreduce" || config.coordinator === "replicated"),
    kv: config.clients > 0 || !!frame.shards,
    mapreduce: config.workers > 0,
    "two-phase-commit": frame.nodes.some(({ kind }) => kind === "participant"),
    shards: !!frame.shards,
  };
  const found = rules.filter(({ system, on }) => !on || isInRun[system]);
  // The rules of a sharded service come last in the engine's list, and matter most in its run.
  return frame.shards ? found.sort((a, b) => Number(b.system === "shards") - Number(a.system === "shards")) : found;
}

/** Returns the names of the rules that a saved run switches, at its start or later. */
export function rulesSwitchedIn(saved: string | null): string[] {
  const { config, acts = [] } = tryReadRun(saved);
  return [...(config?.without ?? []), ...acts.flatMap(({ act }) => (act.do === "rule" ? act.rule : []))];
}
