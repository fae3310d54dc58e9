// The pictures of the tutorials, chapters, challenges and real bugs. A challenge's picture shows its goal, and never
// its solution.

import { LAB_PICTURES } from "./labs.js";
import { cell, exchange, LOST, lanes, logs, remark, ring, snapshot, uncommitted } from "./layouts.js";
import { arrow, box, candidate, DOWN, type Drawing, file, follower, label, leader } from "./shapes.js";

/** Draws the input and the output of a program. */
const program = (input: readonly string[], output: readonly string[]): Drawing => [
  file([8, 20, 84, 70], "input", input),
  arrow([98, 55], [122, 55]),
  file([128, 20, 84, 70], "output", output, 2, "tinted"),
];

// biome-ignore format: a line for each lane.
const staleRead = (cause: string): Drawing => [
  lanes({
    C1: [[0, 30, "Put x 1", 1], [33, 63, "Put x 2", 2]],
    C2: [[66, 100, "Get → 1", "wrong"]],
  }),
  label([110, 97], cause, "fault"),
];

const PAXOS = exchange(
  "N1",
  follower(6),
  ["request", "prepare 7"],
  ["reply", "promise"],
  ["request", "accept 7, red"],
  ["reply", "accepted", "success"],
);

/** By the title of the chapter. */
// biome-ignore format: a row for each picture reads as a table.
export const CHAPTER_PICTURES: Readonly<Record<string, Drawing>> = {
  Elections: LAB_PICTURES.election,
  "The log": LAB_PICTURES.replication,
  Safety: logs([DOWN, 1, 1, 2], [leader(3), 1, 1, 2, remark("can win", 4, "success")], [follower(3), 1, 1, remark("cannot win", 5, "fault")]),
  "Crashes and disks": LAB_PICTURES.reboot,
  Snapshots: LAB_PICTURES["install-snapshot"],
  Members: ring([leader(1), follower(0), follower(0), follower(1), follower(1)], ["from 3 servers", "to 5"]),
  Clients: LAB_PICTURES.retry,
  "Latency and throughput": lanes({ C1: [[0, 28, "near", 2]], C2: [[0, 60, "far", 1]], C3: [[0, 100, "another continent", 3]] }),
  "Jobs and workers": LAB_PICTURES["map-and-reduce"],
  "Moving shards": [
    lanes({ G1: [[0, 31, "shard 0", 1, "solid"], [34, 65, "shard 1", 1, "dashed"]], G2: [[0, 31, "shard 2", 3, "solid"]] }),
    arrow([134, 54], [151, 68]),
    box([157, 60, 55, 22], "shard 1", 3, "solid"),
  ],
  "Example protocols": PAXOS,
};

/** By the name of the entry. */
// biome-ignore format: a row for each picture reads as a table.
export const ENTRY_PICTURES: Readonly<Record<string, Drawing>> = {
  ...LAB_PICTURES,

  "learn/raft.html": ring([leader(1), follower(1), follower(1), follower(1), follower(1)], ["one leader,", "one log"]),
  "learn/exactly-once.html": LAB_PICTURES.retry,
  "learn/mapreduce.html": LAB_PICTURES["map-and-reduce"],
  "learn/lost-entry.html": logs([leader(3), 1, 1, uncommitted(3)], [follower(3), 1, 1, LOST, remark("why?", 2, "wrong")], [DOWN, 1, 1, 2]),
  "learn/paxos.html": PAXOS,
  "learn/your-raft.html": [
    file([8, 20, 90, 70], "raft.go", ["func Make(", "  …", ")"]),
    arrow([104, 55], [126, 55]),
    box([132, 16, 80, 22], "✓ election", 2, "tinted"),
    box([132, 44, 80, 22], "✓ log", 2, "tinted"),
    box([132, 72, 80, 22], "✕ reboot", "wrong", "tinted"),
  ],

  "challenges/no-leader": ring([follower(2), candidate(3), follower(2), follower(2), follower(2)], ["no leader", "for 5 s"], "fault"),
  "challenges/one-line": ring([leader(1), follower(1), follower(1), follower(1)], ["where do", "you cut?"], "fault"),
  "challenges/all-candidates": ring([candidate(2), candidate(2), follower(2), candidate(2), follower(2)], ["nobody has", "3 votes"], "fault"),
  "challenges/lost-entry": logs(
    [leader(1), 1, cell("x=1", 1, "dashed", 2)],
    [follower(1), 1, cell("x=1", 1, "dashed", 2)],
    [follower(1), 1, remark("three servers lack it", 6)],
  ),
  "challenges/useless-leader": exchange("C1", leader(1), ["request", "Put x 1"], ["request", "no answer for 5 s", "fault"]),
  "challenges/two-in-a-term": ring([follower(2), leader(2), follower(2), follower(2), leader(2)], ["both lead", "one term"], "wrong"),
  "challenges/short-log": logs([follower(2), 1, 1, 1, 1], [follower(2), 1, 1, 1, 1], [leader(2), 1, 1, remark("too short", 3, "wrong")]),
  "challenges/figure-8": logs([DOWN, 1, uncommitted(2)], [follower(2), 1, uncommitted(2), remark("which one stays?", 5)], [DOWN, 1, uncommitted(3)]),
  "challenges/power-cut": logs([leader(1), 1, 1, 1], [DOWN, 1, 1, LOST, remark("“saved”", 3, "wrong")], [follower(1), 1, 1]),
  "challenges/unbreakable": ring([leader(4), DOWN, follower(4), follower(4), DOWN], ["all rules on,", "any fault"]),
  "challenges/too-far-behind": LAB_PICTURES["install-snapshot"],
  "challenges/back-in-time": [logs([follower(1), 1, 1, 1, 1, 1], [follower(1), snapshot(3), LOST, LOST]), arrow([99, 39], [99, 71], "wrong")],
  "challenges/grow-and-survive": ring([leader(2), DOWN, follower(2), DOWN, follower(2), follower(2), DOWN], ["4 of 7", "are enough"], "success"),
  "challenges/two-majorities": lanes({ old: [[0, 40, "2 of 3 ✓", 1, "solid"]], new: [[42, 100, "3 of 5 ✓", 3, "solid"]] }),
  "challenges/new-leader-old-value": staleRead("a new leader answers"),
  "challenges/twice": exchange("C1", leader(1), ["request", "Append x a"], ["request", "Get x"], ["reply", "“aa”", "wrong"]),
  "challenges/slow-clock": staleRead("a leader trusts its lease"),
  "challenges/two-holders": lanes({ C1: [[0, 72, "holds the lock", 1]], C2: [[30, 100, "holds the lock", "wrong"]] }),
  "challenges/each-worker-once": lanes({
    W1: [[0, 20, "✕", "fault", "dashed"], [50, 80, "map 1", 2, "solid"]],
    W2: [[10, 30, "✕", "fault", "dashed"], [60, 90, "map 2", 2, "solid"]],
    W3: [[20, 40, "✕", "fault", "dashed"], [70, 100, "map 0", 2, "solid"]],
  }),
  "challenges/backup-wins": lanes({ W1: [[0, 100, "map 0", "fault", "dashed"]], W2: [[36, 80, "backup ✓", 2, "solid"]] }),
  "challenges/done-but-not-there": [
    box([8, 43, 84, 24], "map 0 done", 2, "solid"),
    arrow([98, 55], [122, 55]),
    file([128, 20, 84, 70], "mr-0-0", ["missing"], "wrong", "dashed"),
  ],
  "exercise/warm-places": program(["Rome,18", "Oslo,4", "Rome,21"], ["Rome 21"]),
  "exercise/unsold-items": program(["1,pen", "2,ink", "Monday,1"], ["2 ink"]),
  "exercise/count-degrees": program(["a b", "b c", "b d"], ["1 3", "3 1"]),

  "museum/forgotten-vote": ring([follower(2), leader(2), leader(2)], ["one server", "votes twice"], "wrong"),
  "museum/endless-hand-over": exchange("C1", leader(1), ["request", "Put x 1"], ["reply", "refused for hours", "wrong"]),
  "museum/old-members": logs([leader(2), snapshot(3), 2], [candidate(3), snapshot(3), cell("old members", "wrong", "dashed", 4)]),
  "museum/hasty-heartbeat": exchange(leader(1), follower(1), ["request", "a new entry"], ["request", "heartbeat"], ["reply", "ok, but not on disk", "wrong"]),
  "museum/stuck-follower": logs([leader(2), 1, 1, 2, 2, 2, 2, 2], [follower(2), 1, remark("for 5.7 hours", 4, "wrong")]),
  "museum/old-replies": exchange(leader(1), follower(2), ["request", "still the leader?"], ["reply", "an earlier “yes”", "wrong"]),
  "museum/late-look": lanes({ old: [[0, 48, "lease", 1, "solid"], [50, 84, "expired", "wrong", "dashed"]], new: [[56, 100, "leader", 2, "solid"]] }),
  "museum/deaf-pre-vote": ring([DOWN, candidate(3), candidate(1), candidate(3)], ["3 of 4 up,", "no leader"], "wrong"),
  "museum/false-alarm": logs([follower(1), cell("a", 1, "dashed")], [follower(2), cell("b", 2, "dashed"), remark("safe", 3, "success")], [follower(2)]),
  "museum/one-power-failure": logs([follower(1), 1, 1, 1, 1], [DOWN, 1, LOST, LOST, LOST, remark("not synced", 3, "wrong")], [follower(1), 1]),
  "museum/restarted-follower": exchange(leader(1), candidate(2), ["request", "heartbeat, term 1"], ["reply", "no, term 2", "fault"]),
  "museum/late-snapshot": logs([leader(1), snapshot(3), 1, 1], [follower(1), snapshot(3), LOST, LOST], [follower(1), 1, 1, 1]),
};
