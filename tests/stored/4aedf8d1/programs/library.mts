// A program for Node that uses what is new in this release: calls that wait, names of nodes, costs, given logs and chains of jobs.

import type { SplitBrainAttributes } from "splitbrain/element";
import { askAboutLogs, canArise, type EngineError, electionStory, lossStory, Playground, rowsOfDrawing, rowsOfExercise, rowsOfRun, story, storyConfig, storyJobPrograms } from "splitbrain/extras";
import type { enablePython } from "splitbrain/python";
import { SECOND, SimulationError, simulate } from "splitbrain/simulation";

const figure: SplitBrainAttributes = { figure: true, story: "kv/retry", from: "beat 2", autoplay: true };
const loadPython: typeof enablePython = async () => {};

const service = await simulate({ servers: 3, workers: 0, seed: 1, noOp: true });
service.call({ do: "put", client: "C1", key: "x", value: "a".repeat(200) });
const leader = service.untilLeader();
service.act({ do: "partition", groups: [[leader, "C2"], ["S1", "S2", "S3", "C1"].filter((node) => node !== leader)] });
const got = service.call({ do: "get", client: "C1", key: "x" });
console.log(leader, service.untilLeader(), got.kind, got.value?.length, service.frame().worst);
try {
  service.call({ do: "put", client: "C2", key: "x", value: "b" }, 2.5 * SECOND);
} catch (error) {
  console.log(error instanceof SimulationError && error.code);
}
try {
  service.act({ do: "crash", node: "S9" });
} catch (error) {
  console.log((error as EngineError).code);
}

const regions = await simulate({ ...Playground.preset("three-regions"), servers: 3, workers: 0, seed: 1, batching: true, parallelWrite: true });
const put = regions.call({ do: "put", client: "C1", key: "x", value: "1" });
const { network, disk, waiting } = regions.operationTime(put.step)!;
console.log(regions.frame().nodes.map(({ site }) => site).join(", "), network, disk, waiting);
regions.act({ do: "concurrent", client: "C1", requests: 10, writes: 500, valueBytes: 64 });
regions.runFor(2 * SECOND);
const { answers, throughput, median, p99 } = regions.serviceBetween(put.at + SECOND, put.at + 2 * SECOND);
console.log(answers, throughput, median, p99, regions.service().p99.length > 0);

const rows = "S1: 5 6 7\nS2: 5 8\nS3: 5 8";
const { drawing, candidacies } = askAboutLogs(rows);
console.log(candidacies.map(({ wins }) => wins).join(" "), canArise(rows).verdict, JSON.stringify(rowsOfDrawing(drawing)));
console.log(JSON.stringify(rowsOfRun(Playground.open({ servers: 3, logs: drawing.servers }))));
console.log(JSON.stringify(rowsOfExercise(7, false)));
console.log(storyConfig(electionStory(rows, 1)).servers, story(lossStory(rows, 7, 2)).beats.length > 0);

const code = `export const steps = [
  { map: (key, line, emit) => line.split(param("by")).forEach((word) => emit(word, 1)), reduce: (word, ones, emit) => emit(word, ones.length) },
  { map: (key, line, emit) => emit(line.split("\\t")[1], readFile("unit.txt")), reduce: (times, words, emit) => emit(times, words.length + words[0]) },
];`;
const inputs = [{ name: "first", text: "to,be,or" }, { name: "second", text: "not,to,be" }];
const workers = await simulate({ servers: 0, clients: 0, workers: 3, mapReduce: "paper", longPoll: true, stableFingerprint: true });
const { files, equal } = workers.runJob({ app: { module: { code, params: { by: "," }, files: { "unit.txt": " words" } } }, inputs, reduceTasks: 1 });
console.log(JSON.stringify(files[0]?.text), equal, workers.until(({ job }) => job?.phase === "done").job?.phase);
try {
  workers.runJob({ app: { module: { code: "function map() {\n  throw new Error('no');\n}" } }, inputs, reduceTasks: 1 });
} catch (error) {
  console.log((error as SimulationError).code, (error as SimulationError).failure?.line);
}
console.log(Playground.taskTimeout({ workers: 3 }, [100], 1), storyJobPrograms("title Mine\ntext a: b\nsubmit program into 1 ---\nconst map = () => {};\n---")?.length);
