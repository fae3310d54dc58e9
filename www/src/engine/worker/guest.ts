// The guest inside a worker. Its file is read when it is first needed there, and the Go host is downloaded then.

import type { Capabilities, GuestFile } from "@splitbrain/go-host/guest-file.js";
import type { MapReduceResult } from "@splitbrain/go-host/mapreduce/tests.js";
import type { Program } from "@splitbrain/go-host/runtime/program.js";
import { LATEST_YEAR, yearOfTests } from "@splitbrain/shared/course-years.js";
import type { GuestProgram } from "@splitbrain/shared/internal/engine.js";
import { imported } from "../load-error.js";
import { type LoadBinding, loadExtras } from "./modules.js";
import { guest, loadGuest } from "./stored-guest.js";

export interface StoredGuest {
  readonly file: GuestFile;
  reading: Promise<Program> | null;
}

/** Parses the guest, and registers it with a module, which can then run it as servers. */
export async function registerGuest(load: LoadBinding, { file }: StoredGuest): Promise<void> {
  (await load()).setGuestProgram(file.hash, (await readProgram()) as GuestProgram);
}

/**
 * Finds out whether the guest can be a server, which Go tests it has, and whether it lacks snapshots. This may run the
 * guest.
 */
export async function guestCapabilities(): Promise<Capabilities> {
  const program = await readProgram();
  const { serves } = program;
  const tests = program.tests ? (await imported(import("@splitbrain/go-host/runtime/suite.js"))).testsIn(program) : [];
  const year = program.hasServers || program.lacksServers ? LATEST_YEAR : yearOfTests(tests);
  if (program.isMapReduce) {
    const { MAPREDUCE_TESTS } = await imported(import("@splitbrain/go-host/mapreduce/tests.js"));
    return { serves, tests: [], jobs: MAPREDUCE_TESTS.map(({ title }) => title) };
  }
  if (program.service) {
    await loadGuest(loadExtras);
    const service = { form: program.service, tests: (await loadExtras()).serviceTests() };
    return { serves, tests, year, service };
  }
  const lacksSnapshots =
    serves && !(await imported(import("@splitbrain/go-host/runtime/probe.js"))).probe(program).snapshots;
  return { serves, tests, year, lacksSnapshots };
}

/** Returns why our Go file has refused to run the guest in the last run; null if it has not. */
export const takeGuestRefusal = async (): Promise<string | null> => (await readProgram()).takeRefusal();

/**
 * Returns and clears the busy waits of the servers in the last run: as warnings, and added to `why`, the reason of its
 * failure. Also says whether that failure is a deadlock.
 */
export async function takeGuestRemarks(why: string) {
  const remarks = (await readProgram()).takeRemarks();
  return { warnings: remarks.warnings, why: remarks.explain(why), isDeadlock: remarks.isDeadlock(why) };
}

/** Runs the Go test named `test` that is compiled into the guest, in virtual time. Returns its result. */
export async function runGuestTest(test: string, seed: number) {
  const { runGoTest } = await imported(import("@splitbrain/go-host/runtime/suite.js"));
  return runGoTest(await readProgram(), test, seed, (await loadExtras()).History);
}

/** Runs the test of MapReduce that has this title on the guest. Returns its result. */
export async function runGuestJob(
  title: string,
  seed: number,
  year: number | null,
  revision?: number,
  onFailure?: (soFar: MapReduceResult) => void,
) {
  const { runMapReduceTest } = await imported(import("@splitbrain/go-host/mapreduce/tests.js"));
  return runMapReduceTest(await readProgram(), title, seed, year, revision, onFailure);
}

/**
 * Parses the guest's file at the first call, and returns the same result afterwards. Throws if there is no guest or its
 * file is unsuitable.
 */
function readProgram(): Promise<Program> {
  if (!guest) throw new Error("No Raft of your own is open yet.");
  const { file } = guest;
  guest.reading ??= imported(import("@splitbrain/go-host/runtime/program.js")).then(({ Program }) =>
    Program.read(file.bytes),
  );
  return guest.reading;
}
