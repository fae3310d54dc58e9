// Where two runs of one cluster differ: in their branches, nodes and logs, and their first difference in words.
// `here` is the run on the page, and `there` the other one. A `Difference` has, for each run, the user's action (`act`)
// and the simulation step (`step`) at which the runs first differ; either may be null.

import { count, seconds } from "@splitbrain/shared/format.js";
import type { Branch, Entry, Frame, LogRow, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import type { Difference, DifferentStep } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { nodeOf } from "../../../model/view.js";

/**
 * Returns the number of the last step that the branches with the ids `a` and `b` share; infinity if they are the same
 * branch.
 */
export function commonStep(branches: readonly Branch[], a: number, b: number): number {
  let step = Number.POSITIVE_INFINITY;
  // A branch has a higher number than the one that it left.
  for (let [low, high] = [Math.min(a, b), Math.max(a, b)]; low !== high; ) {
    const { parent, forkedAt } = branches[high] as Branch;
    step = Math.min(step, forkedAt?.step ?? 0);
    const next = parent ?? 0;
    [low, high] = [Math.min(low, next), Math.max(low, next)];
  }
  return step;
}

/**
 * Returns the branch to compare with: number `chosen` if it exists, else the current branch's parent, else the newest
 * other one.
 */
export function otherOf(branches: readonly Branch[], chosen: number | null): Branch | undefined {
  const others = branches.filter(({ current }) => !current);
  const parent = branches.find(({ current }) => current)?.parent;
  return others.find(({ id }) => id === chosen) ?? others.find(({ id }) => id === parent) ?? others.at(-1);
}

/** The nodes that have another role, term or status in the other run. For a user's protocol, all fields count. */
export function differing(here: Frame, there: Frame): NodeId[] {
  // Joins what is compared of a node into one string.
  // A server that is down has only the term on its disk (`durable`). `shown.fields` is the state of a node of a user's
  // protocol.
  const comparedState = ({ status, server, durable, shown }: Node) =>
    [status, server?.role, server?.term ?? durable?.term, here.protocol && shown?.fields].join();
  return here.nodes
    .filter((node, i) => there.nodes[i] && comparedState(node) !== comparedState(there.nodes[i] as Node))
    .map(({ id }) => id);
}

/** Says in a few words how a run stands: who leads or, for a user's protocol, whether its properties hold. */
export function summaryOf(frame: Frame): string {
  const { broken } = frame.verdict;
  if (frame.protocol) return broken > 0 ? `${count(broken, "property", "properties")} violated` : "no violation";
  const { job } = frame;
  if (job) return job.phase === "done" || job.phase === "failed" ? `job ${job.phase}` : `${job.phase} phase`;
  if (!frame.nodes.some(({ kind }) => kind === "server")) return "";
  const leader = nodeOf(frame, frame.leader);
  return leader ? `${leader.name} leads in term ${leader.server?.term}` : "no leader";
}

/** An index in the log of a server. */
export interface Cell {
  readonly index: number;
  readonly entry: Entry | null;
  readonly committed: boolean;
  /** `saved`: a snapshot has replaced the entry. `missing`: only the other run has an entry here. */
  readonly state: "same" | "differs" | "missing" | "saved" | "none";
}

export interface Compared {
  readonly server: NodeId;
  readonly here: readonly Cell[];
  readonly there: readonly Cell[];
}

export function compareLogs(
  here: readonly LogRow[],
  there: readonly LogRow[],
  from: number,
  count: number,
): Compared[] {
  return here.map((ours) => {
    const theirs = there.find(({ server }) => server === ours.server) ?? ours;
    return {
      server: ours.server,
      here: cells(ours, theirs, from, count),
      there: cells(theirs, ours, from, count),
    };
  });
}

/**
 * Returns `count` cells of the log `row` from index `from` on, each compared with the same index in the log `other`.
 */
function cells(row: LogRow, other: LogRow, from: number, count: number): Cell[] {
  return Array.from({ length: count }, (_, i) => {
    const index = from + i;
    const entry = entryAt(row, index);
    // `row.first` is the first index that no snapshot has replaced. A snapshot holds only committed entries.
    const isSaved = index < row.first;
    const state = isSaved ? "saved" : stateAt(index, entry, other);
    return { index, entry, committed: isSaved || index <= row.commitIndex, state };
  });
}

/**
 * Compares `entry` (null if there is none) with the log `other` at `index`. An entry in the other log's snapshot counts
 * as the same.
 */
function stateAt(index: number, entry: Entry | null, other: LogRow): Cell["state"] {
  if (!entry) return index <= other.lastIndex ? "missing" : "none";
  const otherEntry = entryAt(other, index);
  return index < other.first || (otherEntry && isSame(entry, otherEntry)) ? "same" : "differs";
}

/** Returns the entry with this log index; null if `row` does not hold it. */
const entryAt = (row: LogRow, index: number) => row.entries.find((entry) => entry.index === index) ?? null;

const isSame = (a: Entry, b: Entry) =>
  a.term === b.term && a.text === b.text && a.client === b.client && a.number === b.number;

/** Returns the time at which two runs first differ, with the step's number if that step is in the run `here`. */
export function startOf({ here, there }: Difference): { readonly at: number; readonly step?: number } {
  const ours = here.act ?? here.step;
  const theirs = there.act ?? there.step;
  if (ours && ours.at <= (theirs?.at ?? ours.at)) return ours;
  return { at: theirs?.at ?? 0 };
}

/**
 * Draws one side of the first difference: its action and the resulting step. Steps after `now` (microseconds) are pale.
 */
export function drawDifference({ here, there }: Difference, side: keyof Difference, now: number) {
  const { act, step } = side === "here" ? here : there;
  // Draws an action or a step with its time; nothing for null.
  const line = (one: DifferentStep | null) =>
    one
      ? html`<span class=${one.at > now ? "soft" : ""}><time>${seconds(one.at)}</time> ${one.at > now ? "(to come) " : ""}${one.text}</span>`
      : nothing;
  if (!here.step && !there.step) return [line(act), html`<span class="soft">It had no effect.</span>`];
  // Steps with the same text differ only in details that the text omits, such as the latency of their messages.
  if (here.step?.text === there.step?.text)
    return [line(act), html`<span class="soft">The same things happen in both runs, at different times.</span>`];
  return [line(act), line(step)];
}
