// The steady load that clients can be put under: its settings, and the actions that start, change and end it.

import { count, span } from "@splitbrain/shared/format.js";
import type { Action, Config, Load, Node, NodeId } from "@splitbrain/shared/internal/engine.js";

export type Mix = Pick<Load, "every" | "keys" | "hot" | "writes" | "cas" | "deletes" | "locks">;

export const DEFAULT_MIX: Mix = { every: 60_000, keys: 5, hot: 0, writes: 600, cas: 0, deletes: 0, locks: 0 };

/** A sharded service needs keys in every shard. */
export const SHARDS_MIX: Mix = { ...DEFAULT_MIX, every: 20_000, keys: 48, writes: 900 };

/** Pauses between two operations, in microseconds. */
export const PAUSES = [5_000, 10_000, 20_000, 60_000, 120_000, 250_000, 500_000, 1_000_000] as const;

/** Returns the slider position (an index into `PAUSES`) for a pause of `every` microseconds, rounded up. */
export const sliderPositionOf = (every: number): number => {
  const position = PAUSES.findIndex((pause) => pause >= every);
  return position < 0 ? PAUSES.length - 1 : position;
};

/** Returns the load settings of the first client that is under load; the default if none is. */
export function mixOf(clients: readonly Node[]): Mix {
  if (clients.some(({ kind }) => kind === "user")) return SHARDS_MIX;
  return clients.find((node) => node.client?.load)?.client?.load ?? DEFAULT_MIX;
}

/**
 * Returns `mix` with a setting changed. `cas` and `deletes` are thousandths of the writes: if their sum exceeds 1000,
 * the one that was not changed shrinks.
 */
export function changed(mix: Mix, change: Partial<Mix>): Mix {
  const next = { ...mix, ...change };
  if (next.cas + next.deletes <= 1000) return next;
  return change.cas === undefined ? { ...next, cas: 1000 - next.deletes } : { ...next, deletes: 1000 - next.cas };
}

/** Returns the action that puts a client under a load with readable keys and values. */
export const startLoad = (node: Node, { every, keys, hot, writes, cas, deletes, locks }: Mix): Action => ({
  do: "load",
  client: node.id,
  every,
  keys,
  writes,
  hot,
  cas,
  deletes,
  locks,
  readable: true,
});

/** `loaded` is also true for a client that only keeps concurrent requests open. */
export const hasSteadyLoad = ({ loaded, client }: Node): boolean => (client?.concurrent ? !!client.load : !!loaded);

export type Concurrent = Omit<Extract<Action, { do: "concurrent" }>, "do" | "client">;

/** Returns the action that makes a client keep requests open. */
export const keepOpen = (client: NodeId, { requests, writes, valueBytes = 0 }: Concurrent): Action => ({
  do: "concurrent",
  client,
  requests,
  writes,
  valueBytes,
});

/** Returns the actions that start the concurrent requests of these nodes again. */
export const concurrentLoads = (nodes: readonly Node[]): Action[] =>
  nodes.flatMap(({ id, client }) => (client?.concurrent?.requests ? keepOpen(id, client.concurrent) : []));

export const renewed = (clients: readonly Node[], mix: Mix): Action[] =>
  clients.filter(hasSteadyLoad).map((node) => startLoad(node, mix));

/** Returns the actions that leave `wanted` clients under load. They start or stop as few clients as possible. */
export function loaded(clients: readonly Node[], wanted: number, mix: Mix): Action[] {
  const up = clients.filter((node) => node.status !== "down");
  const busy = up.filter(hasSteadyLoad);
  const idle = up.filter((node) => !hasSteadyLoad(node));
  if (wanted >= busy.length) return idle.slice(0, wanted - busy.length).map((node) => startLoad(node, mix));
  // `quiet` also stops a client's concurrent requests.
  return busy.slice(wanted).flatMap((node) => [{ do: "quiet", client: node.id }, ...concurrentLoads([node])]);
}

export const toggled = (node: Node, mix: Mix): Action =>
  node.loaded ? { do: "quiet", client: node.id } : startLoad(node, mix);

/** Formats a share in thousandths as a percentage. */
export const percent = (share: number): string => `${Math.round(share / 10)}%`;

/** Describes the load in one line. `busy` is the number of clients under load. */
export function inBrief(busy: number, mix: Mix): string {
  if (busy === 0) return "no client is under load";
  const writes = mix.writes === 0 ? "only reads" : `${percent(mix.writes)} writes`;
  return `${count(busy, "client")}, a pause of ${span(mix.every)}, ${count(mix.keys, "key")}, ${writes}`;
}

/** The bandwidth of the presets, in bytes a second. */
const GIGABIT = 125_000_000;

/**
 * Returns true if a heavy load would measure an accident of the model. Without a bandwidth or sites, the entries that
 * a leader sends in parallel overtake each other. It repairs each gap with one message, which batches them.
 */
export const reordersEntries = ({ parallelWrite, bandwidth, topology }: Partial<Config>): boolean =>
  Boolean(parallelWrite) && !bandwidth && !topology;

/** Returns the settings with links that keep the order of entries, as TCP does. */
export const withOrderedLinks = <Settings extends Partial<Config>>(config: Settings): Settings =>
  reordersEntries(config) ? { ...config, bandwidth: GIGABIT } : config;
