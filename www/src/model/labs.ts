// What labs 1 to 3 of MIT 6.824 consist of, in the labs' own terms, each with the demonstration that plays it.

import {
  DEMONSTRATIONS,
  type DemonstrationName,
  type DemonstrationPlace,
  demonstrationAddress,
} from "./demonstrations.js";

export interface LabItem {
  readonly title: string;
  readonly about: string;
  /** The part of the lab, as it was called until 2023. */
  readonly part: string;
  /** The same part in today's course, 6.5840. */
  readonly partToday: string;
  /** The place and the name of its demonstration. */
  readonly place: DemonstrationPlace;
  readonly name: string;
  readonly address: string;
}

export interface Lab {
  readonly title: string;
  /** Its number until 2023. */
  readonly number: number;
  readonly numberToday: number;
  readonly items: readonly LabItem[];
}

const playedBy = <Place extends DemonstrationPlace>(place: Place, name: DemonstrationName<Place>) => ({
  title: DEMONSTRATIONS[place][name] as string,
  place,
  name,
  address: demonstrationAddress(place, name),
});

/** The last year in which the labs had the numbers that they have here. */
export const YEAR_OF_LABS = 2023;

export const LABS: readonly Lab[] = [
  {
    title: "MapReduce",
    number: 1,
    numberToday: 1,
    items: [
      {
        about: "Your two functions run on many workers.",
        part: "1",
        partToday: "1",
        ...playedBy("mapreduce", "map-and-reduce"),
      },
      {
        about: "Map task X writes JSON to mr-X-Y, for reduce task Y.",
        part: "1",
        partToday: "1",
        ...playedBy("mapreduce", "intermediate-files"),
      },
      {
        about: "A file gets its final name only when it is complete.",
        part: "1",
        partToday: "1",
        ...playedBy("mapreduce", "atomic-rename"),
      },
      {
        about: "Its partial output is never read, and its task runs again.",
        part: "1",
        partToday: "1",
        ...playedBy("mapreduce", "worker-crash"),
      },
      {
        about: "After ten seconds, the coordinator reassigns the task.",
        part: "1",
        partToday: "1",
        ...playedBy("mapreduce", "task-timeout"),
      },
    ],
  },
  {
    title: "Raft",
    number: 2,
    numberToday: 3,
    items: [
      {
        about: "A follower that hears no heartbeat sends RequestVote.",
        part: "2A",
        partToday: "3A",
        ...playedBy("raft", "election"),
      },
      {
        about: "AppendEntries copies an entry, and a majority commits it.",
        part: "2B",
        partToday: "3B",
        ...playedBy("raft", "replication"),
      },
      {
        about: "The leader backs up nextIndex, and overwrites conflicting entries.",
        part: "2B",
        partToday: "3B",
        ...playedBy("raft", "log-repair"),
      },
      {
        about: "A partition leaves two leaders, and only one can commit.",
        part: "2B",
        partToday: "3B",
        ...playedBy("raft", "two-leaders"),
      },
      {
        about: "currentTerm, votedFor and the log survive a reboot.",
        part: "2C",
        partToday: "3C",
        ...playedBy("raft", "reboot"),
      },
      {
        about: "A follower needs entries that the leader has discarded.",
        part: "2D",
        partToday: "3D",
        ...playedBy("kv", "install-snapshot"),
      },
      {
        about: "A late snapshot must not undo what is applied (CondInstallSnapshot).",
        part: "2D",
        partToday: "3D",
        ...playedBy("kv", "stale-snapshot"),
      },
    ],
  },
  {
    title: "Key/value service",
    number: 3,
    numberToday: 4,
    items: [
      {
        about: "Every operation goes through the Raft log.",
        part: "3A",
        partToday: "4B",
        ...playedBy("kv", "operations"),
      },
      {
        about: "After ErrWrongLeader or a timeout, the Clerk tries another server.",
        part: "3A",
        partToday: "4B",
        ...playedBy("kv", "wrong-leader"),
      },
      {
        about: "A request that is sent twice is executed exactly once.",
        part: "3A",
        partToday: "4B",
        ...playedBy("kv", "retry"),
      },
      {
        about: "A minority makes no progress, and the client waits.",
        part: "3A",
        partToday: "4B",
        ...playedBy("kv", "no-majority"),
      },
      {
        about: "One order of the operations must explain every answer.",
        part: "3A",
        partToday: "4B",
        ...playedBy("kv", "linearizability"),
      },
      {
        about: "When the log grows too large, a snapshot replaces it.",
        part: "3B",
        partToday: "4C",
        ...playedBy("kv", "maxraftstate"),
      },
    ],
  },
];

/** The items of all labs, in the order of the tour. */
export const TOUR: readonly LabItem[] = LABS.flatMap(({ items }) => items);
