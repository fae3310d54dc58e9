// MapReduce jobs in words: the applications, the state of a task, the progress of a job.

import { count } from "@splitbrain/shared/format.js";
import type { Job, JobInput, Task } from "splitbrain";
import { nth, type View } from "./view.js";

/** An application's name as a job has it. */
export type AppName = Exclude<JobInput["app"], object> | "grep" | "script";

export interface Application {
  readonly name: AppName;
  readonly label: string;
  /** What it does, in one line. */
  readonly about: string;
}

export const GROUPS: readonly { readonly name: string; readonly apps: readonly Application[] }[] = [
  {
    name: "From the paper (§2)",
    apps: [
      { name: "word-count", label: "Word count", about: "How often each word occurs: whale 868." },
      { name: "inverted-index", label: "Inverted index", about: "In how many inputs, and in which, each word occurs." },
      {
        name: "grep",
        label: "Distributed grep",
        about: "Every line that contains a text, and the inputs in which it occurs.",
      },
      {
        name: "sort",
        label: "Distributed sort",
        about: "Every line in order over all output files, with how often it occurs.",
      },
      {
        name: "url-frequency",
        label: "Page requests by address",
        about: "How often each web address is named.",
      },
      { name: "reverse-links", label: "Reverse web-link graph", about: "Which inputs name each web address." },
    ],
  },
  {
    name: "The course's",
    apps: [
      { name: "map-timing", label: "Map timing", about: "A call of map takes a second: several run at the same time." },
      {
        name: "reduce-timing",
        label: "Reduce timing",
        about: "A call of reduce takes a second: several run at the same time.",
      },
      {
        name: "job-count",
        label: "Job count",
        about: "How often map was called, which takes seconds: once for each input if nothing fails.",
      },
      {
        name: "early-exit",
        label: "Early exit",
        about: "Some calls of reduce take three seconds: no worker may exit before the last is done.",
      },
      { name: "crash", label: "Crash", about: "Describes its inputs. Crash the workers while it runs." },
    ],
  },
  {
    name: "Yours",
    apps: [
      {
        name: "script",
        label: "My own program",
        about: "map and reduce in JavaScript, deterministic and sandboxed.",
      },
    ],
  },
];

const APPS = GROUPS.flatMap(({ apps }) => apps);

/** Looks up an application by name. An unknown name is treated as a user's program. */
export const application = (name: string): Application =>
  APPS.find((app) => app.name === name) ?? { name: "script", label: name.replaceAll("-", " "), about: "" };

/** Returns a key that identifies the job in view across runs and branches; empty if there is no job. */
export const keyOf = ({ opened, frame: { moment, job } }: View): string =>
  job ? `${opened} ${moment.branch} ${job.id} ${job.submittedAt}` : "";

export const countDone = (tasks: readonly Task[]): number => tasks.filter((task) => task.state === "done").length;

/** Counts the job's finished tasks that the node `worker` did. The count stays when that worker crashes. */
export const doneBy = (job: Job | null, worker: number): number =>
  countDone([...(job?.maps ?? []), ...(job?.reduces ?? [])].filter((task) => task.worker === worker));

/** The progress of a job, from 0 to 1. */
export const fractionDone = (job: Job | null): number =>
  job ? (countDone(job.maps) + countDone(job.reduces)) / Math.max(1, job.maps.length + job.reduces.length) : 0;

export const isOver = (job: Job | null): boolean => job === null || job.phase === "done" || job.phase === "failed";

const AGAIN = "and run it again";
const ADVICE: Record<NonNullable<Job["failure"]>["kind"], string> = {
  // These two failures belong to one record, which can be skipped (§4.6).
  thrown: `Change the program ${AGAIN}, or let bad records be skipped.`,
  wrong: `Change the program ${AGAIN}, or let bad records be skipped.`,
  program: `Change the program ${AGAIN}.`,
  fuel: `Do less work in each call, ${AGAIN}.`,
  memory: `Use less memory at a time, ${AGAIN}.`,
  stack: `Reduce the depth of recursion, ${AGAIN}.`,
  output: `Emit, return or count less, ${AGAIN}.`,
  nondeterministic: `Make the program return the same result for the same input, ${AGAIN}.`,
  unavailable: "The program was not run. Submit the job again; if that fails too, reload the page.",
};

/** Returns advice on what to change after a job has failed. `refused` is true if the run was opened without running its code. */
export function whatNext({ code, failure }: Job, refused: boolean): string {
  if (code === null || failure === null) return "Change the job below and run it again.";
  if (failure.kind === "unavailable" && refused)
    return "The program was not run, because this run was opened without running its code. Open it again to choose otherwise.";
  return ADVICE[failure.kind];
}

/** The CSS classes of a task's tile. Each has a shape besides its colour. */
export function tileClasses(task: Task): string {
  // `nth` gives the attempt's number from 1, without the offset that a new coordinator adds.
  const again = nth(task.attempt) > 1 ? " again" : "";
  if (task.state === "done") return `done${again}`;
  if (task.state === "running") return `running${task.backup === null ? "" : " backup"}${again}`;
  return task.failures > 0 ? `idle failed${again}` : `idle${again}`;
}

export function taskInWords(task: Task, name: (node: number) => string): string {
  const by = task.worker !== null && task.state !== "idle" ? ` by ${name(task.worker)}` : "";
  const backup = task.backup !== null ? `, backup on ${name(task.backup)}` : "";
  const attempt = nth(task.attempt) > 1 ? `, attempt ${nth(task.attempt)}` : "";
  const failures = task.failures > 0 ? `, failed ${count(task.failures, "time")}` : "";
  return `${task.state}${by}${backup}${attempt}${failures}`;
}

/** Returns a phrase for each reason why tasks were repeated, such as `2 reassigned`; none if no task was repeated. */
export function repetitions(job: Job): string[] {
  const phrases: string[] = [];
  if (job.reissued > 0) phrases.push(`${job.reissued} reassigned`);
  if (job.backups > 0) phrases.push(count(job.backups, "backup"));
  if (job.lost > 0) phrases.push(`${job.lost} lost and run again`);
  return phrases;
}
