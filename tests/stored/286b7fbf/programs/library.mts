// A program for Node that uses what is new in this release: the state of the service, jobs, searches, and errors with codes.

/// <reference types="splitbrain/protocol/all" />
import init, { decodeTextFile, type EngineError, findJobProblem, type JobInput, JobReader, jobBytes, Playground, previewJob, protocolNodes, searchProtocol, setInterpreter, setProtocolInterpreter, sizeLimits, story } from "splitbrain/extras";
import initScript, { run as interpret, runProtocol } from "splitbrain/script";

await Promise.all([init(), initScript()]);
setInterpreter(interpret);
setProtocolInterpreter(runProtocol);

const service = Playground.open({ servers: 3, clients: 1, workers: 0, seed: 7 });
service.runUntil(2_000_000, 100_000);
service.dropNextReply({});
service.act({ do: "append", client: 3, key: "x", value: "a" });
service.runUntil(5_000_000, 100_000);
service.act({ do: "ask", node: 0, what: "snapshot" });
service.runUntil(6_000_000, 100_000);
const machines = service.stateMachines({ keys: 10 });
console.log(machines.map(({ applied, keyCount, sessions, snapshot }) => `${applied} ${keyCount} ${sessions.length} ${snapshot !== null}`).join(", "));
console.log(service.clientHistory(0, 6_000_000, 10).operations.length, service.operations(5).length, service.frameFor("kv").nodes.length);
const kinds = service.marks(0).map(({ kind }) => kind);
console.log((["lost-reply", "duplicate", "snapshot"] as const).map((kind) => kinds.includes(kind)).join(" "));

const job: JobInput = { app: "word-count", records: "lines", reduceTasks: 2, inputs: [{ name: "a.txt", firstLine: 41, text: "the sea\nthe whale\n" }] };
const workers = Playground.open({ servers: 0, clients: 0, workers: 3, seed: 7 });
workers.submit(job);
workers.runUntil(5_000_000, 100_000);
const reader = new JobReader();
const lineage = reader.lineage(workers, "whale", 100_000)?.lineage;
console.log(lineage?.maps[0]?.lines[0]?.line, reader.flow(workers)?.reduces.length, reader.problems(workers)?.skippedCount, jobBytes(workers) !== null);
const code = "function map(key, line, emit) {\n  console.log(key);\n  if (line.includes('whale')) throw new Error('too large');\n}\nfunction reduce() {}";
const failing = { ...job, app: { script: { code } } };
console.log(previewJob(job, 20).records.length, previewJob(failing, 20).problem?.line, findJobProblem(failing)?.line, findJobProblem(job));

/** Never called: its text is the protocol, so that the compiler checks its words. */
function register() {
  cluster({ primary: ["Primary"], backup: ["Backup"] });
  assume({ loss: false, duplicates: false, crashes: 1 });
  assume("the backup is up", () => nodesOf("backup").every(isUp));
  const state = memory({ value: 0 });
  ask("put", (value, request) => answer(request, (state.value = value)), { at: "primary" });
  ask("get", (_, request) => answer(request, state.value), { at: "primary" });
  client(100, "Primary", "put", 7, { retry: false });
  client(900, "Primary", "get", null, { retry: false });
  show(() => role);
  always("reads see the last write", () => linearizable(asked, { write: "put", read: "get", initial: 0 }));
}
const protocol = register.toString().split("\n").slice(1, -1).join("\n");
console.log(protocolNodes(protocol), searchProtocol(protocol, 2, { from: 1, count: 200, without: "loss" }).found !== null);

console.log(decodeTextFile([0xff, 0xfe, 0xe9, 0]).text, typeof sizeLimits());
try {
  story("title Mine\nnonsense");
} catch (error) {
  console.log((error as EngineError).code, (error as EngineError).line);
}
