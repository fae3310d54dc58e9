// What a run offers: which system it shows, and which tools and details stand in the column beside its picture.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import type { System } from "./fault-table.js";
import type { Tab } from "./parts.js";
import type { RunPlace } from "./places.js";

export type Section = Exclude<Tab, "stories"> | "raft";

/** The sections that can be folded, in their order, each with the runs that have it. */
export const DETAILS = [
  {
    id: "raft",
    name: "Raft",
    about: "Commands, scenarios and members",
    fits: (run) => run.servers > 0 && !run.others?.replica,
  },
  { id: "kv", name: "Console", about: "Put and get keys", fits: hasClients },
  { id: "mapreduce", name: "Job", about: "Run a MapReduce job", fits: (run) => run.workers > 0 },
  {
    id: "history",
    name: "History",
    about: "The clients' operations, and whether they are linearizable (3)",
    fits: hasClients,
  },
  { id: "checks", name: "Checks", about: "What must always hold (5)", fits: () => true },
  { id: "steps", name: "Steps", about: "What happened, and why (6)", fits: () => true },
  { id: "rules", name: "Rules", about: "Switch a rule of the protocol off (7)", fits: (run) => !run.protocol },
] as const satisfies readonly { id: Section; name: string; about: string; fits(run: Config): boolean }[];

export function hasClients({ clients, others, protocol }: Config): boolean {
  return !protocol && (clients > 0 || Boolean(others?.user || others?.caller));
}

/** Whether a story is about clients, duplicates, reads or snapshots. `panel` is from the story's line of that name. */
export const isAboutService = (panel: string | null): boolean => panel === "kv" || panel === "history";

/**
 * Returns the system that a run shows in a place. `prefersService` is for a story or an author's page that is about the
 * service.
 */
export function systemOf(run: Config, place: RunPlace | null, prefersService: boolean): System {
  if (run.protocol) return "protocol";
  if (run.others?.replica) return "shards";
  if (run.clients > 0 && run.servers > 0 && (place === "kv" || prefersService)) return "kv";
  const isForJobs = place === "mapreduce" || place === "lesson" || run.servers === 0 || run.clients === 0;
  return run.workers > 0 && isForJobs && place !== "labs" ? "mapreduce" : "raft";
}

/** Returns the section that is always open in a place; null if the workshop or a story's card takes its room. */
export function toolsOf(system: System, place: RunPlace, hasStory: boolean): Section | null {
  if (system === "protocol" || hasStory) return null;
  if (place === "labs") return "labs";
  return system === "shards" ? "kv" : system;
}
