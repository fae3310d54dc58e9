// An idle worker asks for a task only twice a second, and a small task takes a tenth of a second. So one worker does most of a small job,
// unless the job arrives just before several of them ask.

import type { Connection } from "../../engine/connection.js";
import type { View } from "../../model/view.js";

/** A job with more maps lasts long enough for every worker to ask. */
const MAX_MAPS = 8;
/** More workers than this seldom ask together. */
const MAX_TOGETHER = 3;
/** The microseconds that a split takes to load, and within which the workers must ask. */
const LOADING = 30_000;
const TOGETHER = 100_000;
/** The cluster is looked at after each `HOP` microseconds. */
const HOP = 250_000;
const MAX_HOPS = 30;

/** Whether so many workers ask together, and late enough to find the splits loaded. */
export function areAboutToAsk({ frame, now }: Pick<View, "frame" | "now">, workers: number, maps: number): boolean {
  const times = frame.nodes
    .flatMap(({ status, timers }) => (status === "up" ? timers.filter(({ name }) => name === "poll") : []))
    .map(({ firesAt }) => firesAt)
    .sort((a, b) => a - b);
  const [first = now, last = Number.POSITIVE_INFINITY] = [times[0], times[workers - 1]];
  return first - now >= maps * LOADING && last - first <= TOGETHER;
}

/** Lets an idle cluster go on until a job with this many maps would spread over its workers, but only for a few seconds. */
export async function awaitRequests(connection: Connection, maps: number): Promise<void> {
  const { view, story } = connection;
  // A lesson's run is fixed, Raft servers have a life of their own, and going on in the past would repeat later actions.
  if (!view || story || view.config.servers > 0 || view.frame.moment.step < view.frame.end.step) return;
  const up = view.frame.nodes.filter(({ kind, status }) => kind === "worker" && status === "up").length;
  const workers = Math.min(maps, up, MAX_TOGETHER);
  if (workers < 2 || maps > MAX_MAPS) return;
  connection.pause();
  for (let hops = 0; hops < MAX_HOPS && connection.view?.opened === view.opened; hops++) {
    if (areAboutToAsk(connection.view, workers, maps)) return;
    await connection.seek(connection.view.now + HOP);
  }
}
