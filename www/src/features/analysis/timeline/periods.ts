// The faults of a run as periods, such as a crash until the restart. They are read from the saved run. A period that is
// moved or removed gives another saved run.

import { count } from "@splitbrain/shared/format.js";
import type { Action, Config, Micros, NodeId } from "@splitbrain/shared/internal/engine.js";
import { type Recorded, readRun, type SavedAction } from "@splitbrain/shared/saved-run.js";

/** A fault from its beginning to its end. */
export interface Period {
  /** The places in the saved run of the actions that began it, and of those that ended it. */
  readonly begun: readonly number[];
  readonly ended: readonly number[];
  /** Whether no other fault ended by the same actions. */
  readonly isAlone: boolean;
  readonly at: Micros;
  /** Null if it has not ended. */
  readonly until: Micros | null;
  readonly text: string;
  /** The action that would end it; null if another fault took its place. */
  readonly repair: Action | null;
}

/** Where a period is moved to; null removes it. */
export type FaultTimes = Pick<Period, "at" | "until"> | null;

/** An action with this number follows every step at its time, whatever the steps are numbered there. */
const AFTER_ALL_STEPS = Number.MAX_SAFE_INTEGER;

/** What an action breaks and repairs. A part of the cluster is written as `crash 2` or `link 0>3`. */
interface Effect {
  readonly text?: string;
  readonly breaks: readonly string[];
  isRepaired(part: string): boolean;
  readonly repair?: Action;
}

/** A fault while the actions are read, with the parts that are still broken. */
type Found = Omit<Period, "isAlone"> & { begun: number[]; ended: number[]; parts: Set<string> };

/** What is needed to understand a saved run. */
export interface Cluster {
  readonly config: Config;
  readonly nodes: readonly NodeId[];
  name(node: NodeId): string;
  site?(node: NodeId): string | undefined;
}

/** Finds the faults among the actions of a saved run, each with the actions that began and ended it. */
export function periods(acts: readonly Recorded[], cluster: Cluster): Period[] {
  const found: Found[] = [];
  const unrepaired = new Set<Found>();
  acts.forEach(({ at, act }, index) => {
    const effect = effectOf(act, cluster);
    if (!effect) return;
    const { breaks, repair } = effect;
    // A fault ends when all its `parts` are repaired, or are broken anew by this action, which then replaces it.
    for (const fault of unrepaired) {
      const brokenBefore = fault.parts.size;
      for (const part of fault.parts) if (effect.isRepaired(part) || breaks.includes(part)) fault.parts.delete(part);
      if (fault.parts.size === brokenBefore) continue;
      // Several actions at one time can end a fault together. Earlier partial repairs do not count as its end.
      fault.ended = fault.ended.filter((before) => acts[before]?.at === at).concat(index);
      if (fault.parts.size > 0) continue;
      unrepaired.delete(fault);
      Object.assign(fault, { until: at }, breaks.length > 0 && { ended: [], repair: null });
    }
    if (breaks.length === 0 || !repair) return;
    // Links that are cut at once are one fault.
    const last = found.at(-1);
    const first = acts[last?.begun[0] ?? 0]?.act;
    if (act.do === "link" && last?.at === at && first?.do === "link" && first.state === act.state) {
      last.begun.push(index);
      unrepaired.add(last);
      for (const part of breaks) last.parts.add(part);
      Object.assign(last, {
        text: `${count(last.parts.size, "direction")} ${act.state === "cut" ? "cut" : "held"}`,
        repair: { do: "heal" },
      });
      return;
    }
    const text = effect.text ?? act.do;
    const fault = { begun: [index], ended: [], at, until: null, text, repair, parts: new Set(breaks) };
    found.push(fault);
    unrepaired.add(fault);
  });

  const faultsEndedBy = new Map<number, number>();
  for (const index of found.flatMap(({ until, ended }) => (until === null ? [] : ended)))
    faultsEndedBy.set(index, (faultsEndedBy.get(index) ?? 0) + 1);
  return found.map(({ parts, ...period }) => {
    const ended = period.until === null ? [] : period.ended;
    const isAlone = ended.every((index) => faultsEndedBy.get(index) === 1);
    return { ...period, ended, isAlone };
  });
}

/**
 * Rewrites the saved run `json`, so that a fault has the times `to` (null removes it) and the run ends at `end`. Also
 * returns `from`, the time of the first difference, and `left`, the number of later actions on single messages. Those
 * actions are dropped, because messages have other numbers in the new run.
 */
export function moved(
  json: string,
  period: Period,
  to: FaultTimes,
  end: Micros,
): { json: string; from: Micros; left: number } {
  // The fingerprint is a hash of the old run's steps. It is left out, because the new run would not match it.
  const { fingerprint, ...script } = readRun(json);
  const { begun, ended, isAlone, repair } = period;
  // The new time of each action of this fault, by its index; null removes the action. An ending action that other
  // faults share is not removed.
  const newTimes = new Map<number, Micros | null>(begun.map((index) => [index, to?.at ?? null]));
  for (const index of ended) if (to || isAlone) newTimes.set(index, to?.until ?? null);
  const changes = [...newTimes].filter(([index, at]) => script.acts[index]?.at !== at);
  const needsEndingAction = ended.length === 0 && repair !== null && to !== null && to.until !== null;
  const changedTimes = changes.flatMap(([index, at]) => [script.acts[index]?.at ?? end, at ?? end]);
  const from = Math.min(...changedTimes, needsEndingAction ? (to.until ?? end) : end);
  /** Whether an action concerns a single message, at or after the first difference between the two runs. */
  const isOnLaterMessage = ({ at, act }: Recorded) => act.do === "flight" && at >= from;
  const acts = script.acts.flatMap((one, index) => {
    const at = newTimes.has(index) ? (newTimes.get(index) ?? null) : one.at;
    return at === null || isOnLaterMessage(one) ? [] : [{ ...one, at }];
  });
  if (needsEndingAction) acts.push({ at: to.until ?? end, after: AFTER_ALL_STEPS, act: repair });
  // From the first difference on, the steps have other numbers, so actions are placed by their time alone.
  const sorted = acts
    .sort((a, b) => a.at - b.at)
    .map((one) => (one.at < from ? one : { ...one, after: AFTER_ALL_STEPS }));
  return {
    json: JSON.stringify({ ...script, acts: sorted, saved: { at: end, step: AFTER_ALL_STEPS } }),
    from,
    left: script.acts.filter(isOnLaterMessage).length,
  };
}

/** Returns the effect of an action that repairs exactly these parts of the cluster, and breaks none. */
const repairing = (...parts: string[]): Effect => ({ breaks: [], isRepaired: (part) => parts.includes(part) });

/**
 * Returns the effect of an action that breaks these parts, and repairs those in `repairs`. `repair` is the action that
 * undoes it.
 */
function breaking(text: string, breaks: readonly string[], repair: Action, repairs: readonly string[] = []): Effect {
  return { ...repairing(...repairs), text, breaks, repair };
}

/**
 * Returns which parts of the cluster an action breaks and repairs, and the action that undoes it; null if it is not
 * tracked.
 */
function effectOf(act: SavedAction, { config, nodes, name, site }: Cluster): Effect | null {
  switch (act.do) {
    case "crash":
    case "wipe": {
      const text = `${name(act.node)} ${act.do === "crash" ? "crashed" : "lost its disk"}`;
      return breaking(text, [`crash ${act.node}`], { do: "restart", node: act.node }, [`pause ${act.node}`]);
    }
    case "restart":
      return repairing(`crash ${act.node}`);
    case "pause":
      return breaking(`${name(act.node)} paused`, [`pause ${act.node}`], { do: "resume", node: act.node });
    case "resume":
      return repairing(`pause ${act.node}`);
    case "stall":
      return breaking(`${name(act.node)}'s disk stalled`, [`stall ${act.node}`], { do: "unstall", node: act.node });
    case "unstall":
      return repairing(`stall ${act.node}`);
    case "slow":
    case "drift":
    case "disk": {
      const part = `${act.do} ${act.node}`;
      const { what, value, usual } = settingOf(act, config);
      // A latency is a pair of numbers, so the values are compared as text.
      if (String(value) === String(Object.values(usual))) return repairing(part);
      return breaking(`${name(act.node)}${what}`, [part], { ...act, ...usual });
    }
    case "clock": {
      const part = `clock ${act.node}`;
      if (act.offset === 0) return repairing(part);
      const text = `${name(act.node)}'s clock ${act.offset > 0 ? "ahead" : "behind"}`;
      return breaking(text, [part], { ...act, offset: 0 });
    }
    case "link": {
      const part = `link ${act.from}>${act.to}`;
      if (act.state === "open") return repairing(part);
      const text = `${name(act.from)} → ${name(act.to)} ${act.state === "cut" ? "cut" : "held"}`;
      return breaking(text, [part], { ...act, state: "open" });
    }
    case "partition": {
      /** Returns the links between different groups if `apart` is true, else the links within each group. */
      const linksOf = (apart: boolean) =>
        act.groups.flatMap((one) =>
          act.groups.flatMap((other) =>
            (one !== other) === apart ? one.flatMap((from) => other.map((to) => `link ${from}>${to}`)) : [],
          ),
        );
      const wholeSite = (group: readonly NodeId[]) => {
        const first = site?.(group[0] ?? 0);
        return nodes.every((node) => group.includes(node) === (site?.(node) === first)) && first;
      };
      const sites = act.groups.slice(0, -1).map(wholeSite);
      const text =
        sites.length > 0 && sites.every(Boolean)
          ? `${sites.join(", ")} cut off`
          : act.groups.map((group) => group.map(name).join(" ")).join(" | ");
      return breaking(text, linksOf(true), { do: "heal" }, linksOf(false));
    }
    case "isolate": {
      const others = nodes.filter((other) => other !== act.node);
      const links = others.flatMap((other) => [`link ${act.node}>${other}`, `link ${other}>${act.node}`]);
      return breaking(`${name(act.node)} cut off`, links, { do: "heal" });
    }
    case "heal":
      return { breaks: [], isRepaired: (part) => part.startsWith("link ") };
    case "quality":
      return qualityEffect(act, config, name);
    default:
      return null;
  }
}

/**
 * Returns the value that an action gives to a setting of a node, the setting's usual value, and the words for a wrong
 * one.
 */
function settingOf(act: Extract<Action, { do: "slow" | "drift" | "disk" }>, config: Config) {
  if (act.do === "slow") return { what: " slow", value: act.by, usual: { by: 0 } };
  if (act.do === "drift") return { what: "'s clock wrong", value: act.ppm, usual: { ppm: 0 } };
  return { what: "'s disk slow", value: act.latency, usual: { latency: config.diskLatency } };
}

const MEASURES = { latency: "slow", loss: "lossy", duplication: "duplicating", reordering: "out of order" } as const;

/**
 * Returns the effect of a change of link quality. A value that differs from the run's configuration counts as a fault.
 */
function qualityEffect(act: Extract<Action, { do: "quality" }>, config: Config, name: Cluster["name"]): Effect {
  const { from = null, to = null } = act;
  const measuresSet = (Object.keys(MEASURES) as (keyof typeof MEASURES)[]).filter(
    (measure) => (act[measure] ?? null) !== null,
  );
  /** Returns the value that the run's configuration gives this measure. */
  const configured = (measure: keyof typeof MEASURES) => config[measure] ?? 0;
  const faulty = measuresSet.filter((measure) => String(act[measure]) !== String(configured(measure)));
  const links =
    from === null
      ? to === null
        ? "Links"
        : `Links to ${name(to)}`
      : to === null
        ? `Links of ${name(from)}`
        : `${name(from)} → ${name(to)}`;
  /**
   * Whether the action sets the measure and the link of this part, such as `loss 0>3`, and so ends an earlier fault
   * there.
   */
  const covers = (part: string) => {
    const [measure, ends = ""] = part.split(" ");
    const [a, b] = ends.split(">");
    return (
      measuresSet.some((one) => one === measure) &&
      (from === null || a === String(from)) &&
      (to === null || b === String(to))
    );
  };
  return {
    text: `${links} ${faulty.map((measure) => MEASURES[measure]).join(", ")}`,
    breaks: faulty.map((measure) => `${measure} ${from ?? "*"}>${to ?? "*"}`),
    isRepaired: covers,
    repair: { do: "quality", from, to, ...Object.fromEntries(faulty.map((measure) => [measure, configured(measure)])) },
  };
}
