// Runs the page's experiments on the real engine, without workers.

import * as engine from "@splitbrain/shared/internal/extras.js";
import { expect } from "vitest";
import { firstPlan, type Plan, type Point, pointsOf } from "../src/features/analysis/experiment/points.js";
import { EXPERIMENTS } from "../src/features/analysis/experiment/presets/all.js";
import { measure } from "../src/model/measurements/play.js";

await engine.default();

export const experimentNamed = (name: string) => EXPERIMENTS.get(name) ?? expect.unreachable(name);

export async function planOf(name: string, values?: string[]): Promise<Plan> {
  const plan = firstPlan(await experimentNamed(name).design({ network: async (one) => engine.Playground.preset(one) }));
  return { ...plan, values: values ?? plan.values };
}

/** Returns the plan of a user who varies the setting with the label `varied`, and changes the `fixed` ones. */
export async function chosen(
  name: string,
  varied: string,
  fixed: Record<string, string> = {},
  values?: string[],
): Promise<Plan> {
  const { design } = await planOf(name);
  const settingOf = (label: string) => design.settings.find((one) => one.label === label) ?? expect.unreachable(label);
  const changed = new Map(Object.entries(fixed).map(([label, value]) => [settingOf(label), value]));
  return { design, varied: settingOf(varied), values: values ?? settingOf(varied).values, changed };
}

/** Returns the points of a plan with their first `seeds` runs. */
export const measured = (plan: Plan, seeds = 1): Point[] =>
  pointsOf(plan).map((point) => ({
    ...point,
    measurements: Array.from({ length: seeds }, (_, i) => measure(engine, point.setup, i + 1)),
  }));
