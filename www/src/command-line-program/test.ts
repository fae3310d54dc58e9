// `splitbrain test`: tests a student's Raft from MIT's course, a Go program compiled to WebAssembly. A *run* is one test with one seed.

import { basename } from "node:path";
import { Worker } from "node:worker_threads";
import init, { tests as courseOf, type LabTest } from "splitbrain/extras";
import { guestFile } from "../connection/guest.js";
import { probe } from "../go-runtime/probe.js";
import { Program } from "../go-runtime/program.js";
import { testsIn } from "../go-runtime/suite.js";
import { refusalIn, WITHOUT_SNAPSHOTS } from "../view-model/unsuitable.js";
import { bytesOf, interruption, Misuse, type Outcome } from "./command.js";
import { performAll } from "./crew.js";
import { keep } from "./keep.js";
import { type Options, optionsOf } from "./options.js";
import { line, Progress } from "./progress.js";
import { summary } from "./summary.js";
import { Tally } from "./tally.js";
import { courseTests, ownTests, runsOf, type Test } from "./tests.js";

const WORKER = new URL("./worker.js", import.meta.url);

const PASSED = 0;
const FAILED = 1;

/** Runs the tests that the command-line arguments `args` select, on every seed, in worker threads. Returns the summary. */
export async function run(args: readonly string[]): Promise<Outcome> {
  const options = optionsOf(args);
  const { file, seeds, json, out, jobs, timeout } = options;
  // The program's name, bytes and hash, which each worker gets.
  const raft = await guestFile(basename(file), bytesOf(file));
  const tests = await selectTests(raft.bytes, options);
  const tallies = new Map(tests.map((test) => [test, new Tally(test)]));
  const total = tests.length * (seeds.to - seeds.from + 1);
  const progress = new Progress(line(0, total, 0, 0));
  const crew = { size: Math.min(jobs, total), timeout, hire: () => new Worker(WORKER, { workerData: raft }) };

  const start = performance.now();
  let [done, failed] = [0, 0];
  const allDone = performAll(runsOf(tests, seeds), crew, (run, result) => {
    // If the program cannot run here at all, every other run would fail in the same way.
    const refusal = refusalIn(result.failure?.why ?? "");
    if (refusal) throw new Misuse(refusal);
    const isFailure = result.verdict === "failed";
    const tally = tallies.get(run.test);
    // `keep` writes the failed run into the folder `out`, and returns the file's path.
    tally?.add(run.seed, result, isFailure ? keep(run, result.failure, out) : null);
    if (isFailure) failed++;
    if (isFailure && tally?.failures.length === 1)
      progress.note(`${run.test.title} fails with seed ${run.seed}: ${result.failure?.why}`);
    progress.show(line(++done, total, failed, performance.now() - start));
  });
  const signalExitCode = await Promise.race([allDone.then(() => null), interruption()]).finally(() => progress.end());

  const results = [...tallies.values()];
  return {
    text: json ? asJson(results, raft.hash, options) : summary(results, raft.name, signalExitCode !== null),
    exitCode: signalExitCode ?? (failed > 0 ? FAILED : PASSED),
  };
}

/** Returns the tests that the options select for the compiled Go program in `bytes`. Throws if there are none. */
async function selectTests(bytes: Uint8Array, options: Options): Promise<Test[]> {
  const program = Program.read(bytes);
  const tests = options.own
    ? ownTests(goTestNames(program), options)
    : courseTests(await applicableCourseTests(program), options);
  if (tests.length === 0) throw new Misuse("No test has such a name in these labs.");
  return tests;
}

/** Returns the names of the Go tests in the program. Throws if it has no tests, or if they cannot run here. */
function goTestNames(program: Program): string[] {
  if (!program.tests) throw new Misuse("This program has no Go tests. Build it with “go test -c”.");
  if (program.startsProcesses)
    throw new Misuse(
      "The course's own tests start each server as a process since 2026, which is not possible here. Without --own, our tests judge your Raft.",
    );
  return testsIn(program);
}

/** Returns our versions of MIT's tests, without those of snapshots if the program lacks them. Throws if it cannot be a server. */
async function applicableCourseTests(program: Program): Promise<LabTest[]> {
  if (!program.serves)
    throw new Misuse(
      "This program cannot be a server, because the file “splitbrain_test.go” is not in it. " +
        "“splitbrain file” writes that file. Or run your own tests, with --own.",
    );
  const { snapshots } = probe(program);
  if (!snapshots) console.error(WITHOUT_SNAPSHOTS);
  await init();
  // 2D is the lab on snapshots.
  return courseOf().filter(({ suite }) => snapshots || suite !== "2D");
}

/** Formats the results for `--json`: each test's counts, failures and averages. `hash` identifies the tested program. */
function asJson(tallies: readonly Tally[], hash: string, { file, seeds }: Options): string {
  const tests = tallies.map(({ test, runs, passed, skipped, unlucky, failures, figures }) => {
    const [seconds = null, servers = null, requests = null, bytes = null, commands = null] = figures;
    const averages = { seconds, servers, requests, bytes, commands };
    return { name: test.title, runs, passed, skipped, unlucky, failures, averages };
  });
  return JSON.stringify({ program: file, hash, seeds, tests }, null, 2);
}
