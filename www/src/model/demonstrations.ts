// The demonstrations of each place. Their scripts are in the features, so a page can list them without downloading those.

/** The title of each demonstration, by its place and name. The names are in addresses, so they never change. */
export const DEMONSTRATIONS = {
  mapreduce: {
    "map-and-reduce": "Map, shuffle, reduce",
    "worker-crash": "Crash during a map",
    "atomic-rename": "The atomic rename",
    "intermediate-files": "Intermediate files",
    "task-timeout": "A task times out",
    straggler: "A straggler",
    "lost-output": "Lost map output",
    "coordinator-crash": "Coordinator crash",
    combiner: "With a combiner",
  },
  raft: {
    election: "Elect a new leader",
    "log-repair": "Repair a log",
    reboot: "Reboot a server",
    "two-leaders": "Make two leaders",
    replication: "Replicate a command",
    "split-vote": "Split the vote",
    "hand-over": "Hand over leadership",
  },
  kv: {
    retry: "A lost reply and a retry",
    "wrong-leader": "A client finds the new leader",
    operations: "Put, Append and Get",
    "no-majority": "No majority, no answer",
    "deposed-leader": "A read from a deposed leader",
    linearizability: "The linearizability check",
    maxraftstate: "A snapshot at maxraftstate",
    "install-snapshot": "A snapshot for a server that fell behind",
    "stale-snapshot": "A stale snapshot is refused",
  },
  shards: {
    "shard-move": "A shard moves to another group",
  },
} as const;

export type DemonstrationPlace = keyof typeof DEMONSTRATIONS;
export type DemonstrationName<Place extends DemonstrationPlace> = keyof (typeof DEMONSTRATIONS)[Place] & string;

/** Returns the address that plays a demonstration. */
export const demonstrationAddress = <Place extends DemonstrationPlace>(
  place: Place,
  name: DemonstrationName<Place>,
): string => `#${place}/show/${name}`;
