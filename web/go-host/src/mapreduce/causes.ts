// Explains why a job has failed. Each function looks for one kind of cause, and returns sentences about what was seen, or undefined.

import { seconds } from "@splitbrain/shared/format.js";
import { mapSequentially } from "./applications.js";
import { SECOND } from "./event-queue.js";
import type { Phase } from "./faults.js";
import { type Entry, type OpenFile, type PartialRead, WORKING_DIRECTORY } from "./folder.js";
import { type Job, REDUCE_TASKS } from "./job.js";
import { type Mismatch, quote } from "./output.js";
import type { JobProcess } from "./process.js";
import { shortPath } from "./system-calls.js";
import type { Attempt } from "./trace.js";

type Cause = string | undefined;

/** Says how a process has ended, as in “W2 panicked at 1.234 s in worker.go:12: index out of range.” */
export function endOf({ name, ending }: JobProcess): string {
  const who = name === "coordinator" ? "The coordinator" : name;
  if (ending === null) return `${who} is still running.`;
  return `${`${who} ${ending.verb} at ${seconds(ending.at)} ${ending.details}`.trimEnd()}.`;
}

/** Explains a mismatch in the output; empty if no cause was seen. */
export function whyWrong(job: Job, mismatch: Mismatch, files: ReadonlyMap<string, Entry>): string {
  const { key } = mismatch;
  if (key === null) return "";
  const name = `mr-out-${reduceTaskOf(key)}`;
  const attempts = job.history.attempts.filter(
    ({ phase, subjects }) => phase === "reduce" && subjects.some((other) => reduceTaskOf(other) === reduceTaskOf(key)),
  );
  return (
    reduceTooEarly(job, attempts) ??
    doneTooEarly(job, key, attempts) ??
    halfWrittenOutput(job, name, files.get(name)) ??
    halfWrittenInput(job, attempts) ??
    wrongValues(job, key, mismatch.values) ??
    writtenAgain(name, files.get(name), attempts) ??
    failedWorker(job) ??
    (job.history.reductions.some((call) => call.key === key) ? "" : `Reduce was never called for ${quote(key)}.`)
  );
}

/** Explains why a job does not end. `isComplete` says whether its output is right. */
export function whyUnfinished(job: Job, isComplete: boolean): string {
  const noSocket =
    "The coordinator listens on no socket that Splitbrain can find: keep the course's function server, which removes a Unix socket's file and then listens there.";
  const complete = "The output is complete, but Done() has not returned true.";
  return (
    deadlock(job) ??
    (job.hasListened ? undefined : noSocket) ??
    (isComplete ? [complete, lostTask(job) ?? finishedTwice(job, "reduce")].join(" ").trimEnd() : undefined) ??
    leftHalfWritten(job) ??
    failedWorker(job) ??
    lostTask(job) ??
    noWorkers(job) ??
    [neverCalled(job), blocked(job)].join(" ").trim()
  );
}

/** The number of the reduce task of a key, by the hash function of the course's skeleton (FNV-1a). */
function reduceTaskOf(key: string): number {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(key)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash & 0x7fffffff) % REDUCE_TASKS;
}

const taskOf = (phase: Phase, subject = ""): string =>
  phase === "map" ? `the map of ${subject}` : `the reduce of ${quote(subject)}`;

/** The attempts at a file or key that were finished by a time. */
const finished = (job: Job, phase: Phase, subject: string | undefined, by = Number.POSITIVE_INFINITY): Attempt[] =>
  job.history.attempts
    .filter((attempt) => attempt.phase === phase && attempt.subjects.includes(subject ?? ""))
    .filter(({ ending, to }) => ending === "reported" && to <= by)
    .sort((a, b) => a.to - b.to);

const endingOf = (job: Job, name: string) => job.processes.find((process) => process.name === name)?.ending ?? null;

/** Whether map was called with the names of the input files as the coordinator got them. Only then can a missing map be named. */
const mapsByName = (job: Job): boolean =>
  job.history.attempts.every(({ phase, subjects }) => phase !== "map" || job.inputs.has(subjects[0] ?? ""));

function reduceTooEarly(job: Job, attempts: readonly Attempt[]): Cause {
  if (!mapsByName(job)) return undefined;
  for (const { worker, from, subjects } of attempts) {
    const file = [...job.inputs.keys()].find((file) => finished(job, "map", file, from).length === 0);
    if (file === undefined) continue;
    const early = `${worker} began ${taskOf("reduce", subjects[0])} at ${seconds(from)}, before any worker had finished ${taskOf("map", file)}.`;
    return `${early} ${finishedTwice(job, "map", from) ?? "No reduce may begin until all maps are done."}`;
  }
  return undefined;
}

function doneTooEarly(job: Job, key: string, attempts: readonly Attempt[]): Cause {
  const { doneAt } = job;
  if (doneAt === null || attempts.some(({ ending, to }) => ending === "reported" && to <= doneAt)) return undefined;
  // Without any attempt, the task may have run and found no keys.
  if (attempts.length === 0 && hasOutputFor(job, key)) return undefined;
  const early = `Done() returned true at ${seconds(doneAt)}, before any worker had finished ${taskOf("reduce", key)}.`;
  return [early, failedWorker(job) ?? finishedTwice(job, "reduce", doneAt)].join(" ").trimEnd();
}

const hasOutputFor = (job: Job, key: string): boolean =>
  job.folder.has(`${WORKING_DIRECTORY}/mr-out-${reduceTaskOf(key)}`);

/** Finds a task that two workers had finished by a time. A coordinator that counts reports counts it twice. */
function finishedTwice(job: Job, phase: Phase, by?: number): Cause {
  for (const { subjects } of job.history.attempts) {
    const [first, second] = finished(job, phase, subjects[0], by);
    if (first && second)
      return `Is a late report counted? Before that, ${taskOf(phase, subjects[0])} was finished twice, by ${first.worker} at ${seconds(first.to)} and by ${second.worker} at ${seconds(second.to)}.`;
  }
  return undefined;
}

const RENAME = "Write to a temporary file, and rename it when it is complete.";

/** Says how far a writer had come at the time `at`, when the file had `size` bytes. */
function progressOf(job: Job, { by, entry, at: openedAt }: OpenFile, size: number, at: number): string {
  const ending = endingOf(job, by);
  const crash = ending && ending.at <= at ? `, and ${ending.verb} at ${seconds(ending.at)}` : "";
  return `${by} had opened it at ${seconds(openedAt)}, had written ${size} of its ${entry.maxSize} bytes${crash}.`;
}

function halfWrittenOutput(job: Job, name: string, entry: Entry | undefined): Cause {
  if (!entry?.writer || !entry.isUnfinished || entry.size >= entry.maxSize) return undefined;
  return `${name} is half written: ${progressOf(job, entry.writer, entry.size, job.events.now)} ${RENAME}`;
}

function halfWrittenInput(job: Job, attempts: readonly Attempt[]): Cause {
  for (const { worker, from, to } of [...attempts].reverse())
    for (const { reader, writer, at, size } of job.folder.partialReads) {
      if (reader.by !== worker || at < from || at > to) continue;
      const read = `${worker} read ${shortPath(reader.path)} at ${seconds(at)}`;
      if (size < writer.entry.maxSize) return describePartialRead(job, { reader, writer, at, size });
      const crash = job.history.attempts.find((other) => other.worker === writer.by && other.ending === "crashed");
      if (crash && crash.from <= writer.at && crash.to <= at)
        return `${read}, which ${writer.by} still had open for writing when it crashed at ${seconds(crash.to)}.`;
    }
  return undefined;
}

/** Finds a file that a worker has read although its writer ended halfway, and that is still in that state. */
function leftHalfWritten(job: Job): Cause {
  const partialRead = job.folder.partialReads.find(
    ({ writer, size }) =>
      writer.entry.writer === writer &&
      size === writer.entry.size &&
      size < writer.entry.maxSize &&
      endingOf(job, writer.by),
  );
  return partialRead && [describePartialRead(job, partialRead), failedWorker(job)].join(" ").trimEnd();
}

const describePartialRead = (job: Job, { reader, writer, at, size }: PartialRead): string =>
  `${reader.by} read ${shortPath(reader.path)} at ${seconds(at)}, when it was half written: ${progressOf(job, writer, size, at)} ${RENAME}`;

/** Looks at the last call of reduce for a key. `values` are those of a sequential run. */
function wrongValues(job: Job, key: string, values: readonly string[]): Cause {
  const call = job.history.reductions.filter((call) => call.key === key).at(-1);
  if (call === undefined || call.values.length === values.length) return undefined;
  return `${call.attempt.worker} called reduce for it with ${call.values.length} value${call.values.length === 1 ? "" : "s"}, but the maps give it ${values.length}.`;
}

function writtenAgain(name: string, entry: Entry | undefined, attempts: readonly Attempt[]): Cause {
  const writer = entry?.writer;
  const earlier =
    writer &&
    attempts.find(({ ending, to, worker }) => ending === "reported" && to < entry.changedAt && worker !== writer.by);
  if (!writer || !earlier) return undefined;
  return `${earlier.worker} had finished that task at ${seconds(earlier.to)}, and ${writer.by} wrote ${name} again at ${seconds(entry.changedAt)}.`;
}

/** Finds the first worker that ended with an error of its own while the job was still running. */
function failedWorker(job: Job): Cause {
  const end = job.doneAt ?? job.coordinator.ending?.at ?? Number.POSITIVE_INFINITY;
  const [first] = job.workers
    .filter(({ ending }) => ending && ending.at < end && (ending.kind === "panicked" || ending.kind === "gave up"))
    .sort((a, b) => (a.ending?.at ?? 0) - (b.ending?.at ?? 0));
  return first && endOf(first);
}

/** Finds goroutines that wait for a lock. Code takes no time here, so a lock is only found taken if its holder waits too. */
function deadlock(job: Job): Cause {
  for (const process of job.processes) {
    const locations = process.waiting().flatMap(({ on, location }) => (on === "lock" ? [`in ${location}`] : []));
    // The goroutine with the deepest calls is the likeliest to hold the lock itself.
    const distinct = [...new Set(locations)].sort((a, b) => b.length - a.length).slice(0, 3);
    const who = process === job.coordinator ? "The coordinator" : process.name;
    if (distinct.length > 0)
      return [`${who} waits for a lock ${distinct.join("; and ")}.`, blocked(job)].join(" ").trimEnd();
  }
  return undefined;
}

/** Finds a task whose last worker crashed at least 20 seconds ago. */
function lostTask(job: Job): Cause {
  const { attempts } = job.history;
  const lost = attempts.find(
    ({ ending, phase, subjects, from }) =>
      ending === "crashed" &&
      finished(job, phase, subjects[0]).length === 0 &&
      !attempts.some(
        (other) => other.from > from && other.phase === phase && other.subjects.includes(subjects[0] ?? ""),
      ),
  );
  const worker = job.workers.find(({ name }) => name === lost?.worker);
  if (!lost || !worker || job.events.now - lost.to < 20 * SECOND) return undefined;
  const task = taskOf(lost.phase, lost.subjects[0]);
  return `${endOf(worker)} It had ${task}, and that task was never reassigned. ${blocked(job) ?? "Give a task to another worker after ten seconds."}`;
}

function noWorkers(job: Job): Cause {
  const last = [...job.workers].sort((a, b) => (a.ending?.at ?? 0) - (b.ending?.at ?? 0)).at(-1);
  if (last === undefined || job.workers.some(({ ending }) => ending === null)) return undefined;
  return `No worker is left. ${endOf(last)} ${neverCalled(job) ?? ""}`.trimEnd();
}

/** Finds a file that was never given to map, or else a key that was never given to reduce. */
function neverCalled(job: Job): Cause {
  const called = new Set(job.history.attempts.flatMap(({ subjects }) => subjects));
  const file = mapsByName(job) ? [...job.inputs.keys()].find((file) => !called.has(file)) : undefined;
  if (file !== undefined) return `Map was never called for ${file}.`;
  const key = [...mapSequentially(job.setup.application, job.inputs).keys()].find((key) => !called.has(key));
  if (key === undefined) return undefined;
  const twice = job.history.reductions.length === 0 ? finishedTwice(job, "map") : undefined;
  return [`Reduce was never called for ${quote(key)}.`, twice].join(" ").trimEnd();
}

/** Finds a call that has had no reply for a second, or else a worker that waits for another of its goroutines. */
function blocked(job: Job): Cause {
  const call = job.network.unanswered.find(({ at }) => job.events.now - at > SECOND);
  const processes = call ? [job.coordinator] : job.workers;
  const [wait] = processes.flatMap((process) =>
    process
      .waiting()
      .filter(({ on }) => on !== "lock")
      .map(
        ({ on, location }) =>
          `A goroutine of ${call ? "the coordinator" : process.name} waits on ${on === "channel" ? "a channel" : "a condition or a WaitGroup"} in ${location}.`,
      ),
  );
  if (call === undefined) return wait;
  return [`The call of ${call.method} that ${call.caller.name} made at ${seconds(call.at)} has no reply.`, wait]
    .join(" ")
    .trimEnd();
}
