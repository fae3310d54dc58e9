// Keeps an experiment over a reload: what the user has chosen, and the results. Like a run, it ends with the tab.

import { checksumOf } from "../../../model/bookmark.js";
import type { Measurement, Metric } from "../../../model/measurements/setup.js";
import type { Design, Setting } from "./experiment.js";
import { firstPlan, type Plan, type Point, pointsOf } from "./points.js";

const KEY = "splitbrain.experiment";

export interface State {
  readonly plan: Plan;
  readonly points: readonly Point[];
  readonly metric: Metric | null;
  readonly guess: number | null;
}

/** A `State` as JSON. Settings are named by their labels. */
interface Stored extends Pick<State, "metric" | "guess"> {
  readonly varied: string;
  readonly values: readonly string[];
  readonly changed: readonly (readonly [label: string, value: string])[];
  /** The `signatureOf` what was measured. */
  readonly signature: string;
  /** The measurements of each point. */
  readonly results: readonly Measurement[][];
}

/** Identifies all that decides the results besides the user's choices. It gives away nothing of a job's input. */
export const signatureOf = ({ base }: Design, engineVersion: string): string =>
  `${engineVersion} ${checksumOf(JSON.stringify(base))}`;

/** Saves the choices alone if the results do not fit. They are then measured again. */
export function saveExperiment(name: string, { plan, points, metric, guess }: State, signature: string): void {
  const changed = [...plan.changed].map(([{ label }, value]) => [label, value] as const);
  const choices = { varied: plan.varied.label, values: plan.values, changed, metric, guess, signature };

  for (const results of [points.map(({ measurements }) => measurements), []]) {
    try {
      sessionStorage.setItem(`${KEY}/${name}`, JSON.stringify({ ...choices, results } satisfies Stored));
      return;
    } catch {
      // The storage is full or blocked.
    }
  }
}

/**
 * Returns what `saveExperiment` saved, without the results if they have another signature; null if nothing readable
 * was saved.
 */
export function savedExperiment(name: string, design: Design, signature: string): State | null {
  try {
    const stored: Stored | null = JSON.parse(sessionStorage.getItem(`${KEY}/${name}`) ?? "null");
    if (!stored) return null;

    const plan = planOf(stored, design);
    const results = plan && stored.signature === signature ? stored.results : [];
    const chosen = plan ?? firstPlan(design);
    const points = pointsOf(chosen).map((point, i) => ({ ...point, measurements: results[i] ?? [] }));
    const metric = design.metrics.find((one) => one === stored.metric) ?? null;
    return { plan: chosen, points, metric, guess: stored.guess };
  } catch {
    return null;
  }
}

/** Returns null if the design no longer offers one of the choices, as after a change of the user's own run. */
function planOf(stored: Stored, design: Design): Plan | null {
  const offering = (label: string, values: readonly string[]) =>
    design.settings.find(
      (one) => one.label === label && (one.numbers || values.every((value) => one.values.includes(value))),
    );

  const varied = offering(stored.varied, stored.values);
  const changed = new Map<Setting, string>();
  for (const [label, value] of stored.changed) {
    const setting = offering(label, [value]);
    if (!setting) return null;
    changed.set(setting, value);
  }
  if (!varied) return null;

  // The question and the published figures apply only to a setting's own list of values.
  const hasOwnValues = varied.values.join() === stored.values.join();
  return { design, varied, values: hasOwnValues ? varied.values : stored.values, changed };
}
