// Finds out whether a job that has failed has met a limit of the simulator. If it has, the failure says nothing about
// the user's code.

import { seconds } from "@splitbrain/shared/format.js";
import { type Job, MAX_STEPS } from "./job.js";
import type { JobProcess } from "./process.js";

export interface Limit {
  readonly cause: "work" | "memory" | "socket";
  readonly why: string;
}

const OUT_OF_MEMORY = /^fatal error: (runtime: )?out of memory/;

export function limitReached(job: Job): Limit | null {
  if (job.events.steps >= MAX_STEPS)
    return {
      cause: "work",
      why:
        `The job was stopped at ${seconds(job.events.now)}, after a million file operations, prints and messages. ` +
        "Put a time.Sleep in each loop that waits for something.",
    };
  for (const process of job.processes) {
    const full = process.printed.find((line) => OUT_OF_MEMORY.test(line));
    if (full) return { cause: "memory", why: `The job needs more memory than the simulator has: “${full}”.` };
    if (hasHiddenSocket(job, process))
      return {
        cause: "socket",
        why:
          "Your code listens on a socket that the simulator cannot connect. " +
          "A Unix socket works if your code removes its file before it listens, as the course's function server does. " +
          "TCP works on port 1234 only.",
      };
  }
  return null;
}

/**
 * Returns true if the user's code in a process waits for connections, although the job knows no socket of that process.
 */
function hasHiddenSocket(job: Job, process: JobProcess): boolean {
  if (job.listeners.has(process)) return false;
  const accepts = (trace: string) =>
    /^net\.\(\*\w+Listener\)\.Accept/m.test(trace) && !/\.splitbrainListen\b/.test(trace);
  return process.stacks().split("\n\n").some(accepts);
}
