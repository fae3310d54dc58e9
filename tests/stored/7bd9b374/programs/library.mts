// A program for Node that uses what is new in this release: lines of stories, names of examples, links, drawn histories and a job's files.

import { askAboutHistory, canFollowersArise, JobReader, largerCluster, Playground, readLogs, repairsBy, story, textOfHistoryExercise } from "splitbrain/extras";
import { type ExampleJob, type NamedConfig, type Simulation, SimulationError, simulate } from "splitbrain/simulation";

function codeOf(call: () => unknown) {
  try {
    call();
  } catch (error) {
    return error instanceof SimulationError && error.code;
  }
}

const config: NamedConfig = { preset: "one-data-centre", servers: 3, spares: 1, workers: 0, seed: 1, serviceTime: 50 };
const run: Simulation = await simulate(config);
run.do(`
  until a leader
  name FIRST the leader
  > One server has won.
  add S4 by leader
  until members of S4 are S1 S2 S3 S4
`);
run.call({ do: "put", client: "C1", key: "ship", value: "Pequod" });
run.act({ do: "max-raft-state", bytes: 800 });
run.act({ do: "partition", groups: [["leader"], ["others"]] });
run.do("until a leader other than FIRST");
const { maxRaftState, nodes } = run.frame();
console.log(run.untilLeader(), maxRaftState, nodes[0]?.server?.stateBytes, nodes[0]?.server?.staleSnapshot, run.fingerprint());
console.log(["crsh S1", "restart S1", "expect S1 is down", "until S1 is down within 1 s"].map((line) => codeOf(() => run.do(line))).join(" "));

const retold = await simulate(run.story("A new leader"));
console.log(retold.fingerprint() === run.fingerprint(), (await run.link("https://example.org/")).startsWith("https://example.org/#run="));
for (const start of ["raft/election", "without/atomic-rename", "with/atomic-rename", { protocol: "paxos" }]) {
  const named = await simulate(start);
  console.log(named.frame().nodes.length, named.checks().every(({ holds }) => holds));
  named.free();
}
const { again, warnings } = story("title Twice\nwithout fast-backup\npartition S1\ncheckpoint\n> First.\nagain with fast-backup\n> Second.\n");
console.log(again?.rule, again?.story.beats.length, warnings?.map(({ line }) => line));
console.log(Playground.formFields().length > 0);

const inputs = [{ name: "first", text: "to be or" }, { name: "second", text: "Not to be" }];
const example: ExampleJob = { app: "lower-case-word-count", inputs, reduceTasks: 1 };
const workers = await simulate({ servers: 0, clients: 0, workers: 2, stableFingerprint: true });
workers.submit(example);
workers.do("until the job is done within 60 s");
console.log(JSON.stringify(workers.jobOutput()?.files[0]?.text));
const reader = new JobReader();
const store = workers.frame().nodes.find(({ name }) => name === "store")!;
const stored = reader.files(workers, { node: store.id, offset: 0, limit: 10 });
const output = reader.fileText(workers, { source: { kind: "output", reduce: 0 }, offset: 0, limit: 100 });
console.log(stored?.total, stored?.orphans, output?.name, output?.bytes, reader.trial(workers)?.trial?.findings.length);
const code = "function map(name, text, emit) { emit(name, text.length); }";
const mapOnly = workers.runJob({ app: { module: { code, language: "javascript" } }, inputs, reduceTasks: 0 });
console.log(JSON.stringify(mapOnly.files.map(({ text }) => text)));

const { unknown, outcomes } = askAboutHistory("C1: |--Wx1--|   |------Wx2------|\nC2:                 |--Rx?--|");
console.log(unknown, outcomes.map(({ values }) => values.join()), askAboutHistory("C1: |-Wx1-|\nC2:         |-Rx2-|").conflict?.bars);
console.log(JSON.stringify(textOfHistoryExercise(7)));

const rows = "S1: 1 1 3 leader\nS2: 1 2\nS3: 1 1";
console.log(readLogs(rows).readings.length, largerCluster("S1: 1 3 leader\nS2: 1 2"), canFollowersArise(rows).length, repairsBy(rows, 0).map(({ fast }) => fast.length));
