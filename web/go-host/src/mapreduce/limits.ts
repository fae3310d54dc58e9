// Finds out whether a job that has failed has met a limit of the simulator. If it has, the failure says nothing about the user's code.

import { seconds } from "@splitbrain/shared/format.js";
import { type Job, MAX_STEPS } from "./job.js";
import type { JobProcess } from "./process.js";

export interface Limit {
  readonly cause: "work" | "memory" | "socket" | "missing system call";
  readonly why: string;
}

/** Go's own errors for what it lacks in WebAssembly. They never reach the simulation, so they are seen only if the program prints them. */
const MISSING =
  /not (implemented on|supported by) js|executable file not found|unknown time zone|\$HOME is not defined/;
const OUT_OF_MEMORY = /^fatal error: (runtime: )?out of memory|no space left on device/i;

export function limitReached(job: Job): Limit | null {
  if (job.events.steps >= MAX_STEPS)
    return {
      cause: "work",
      why: `The job was stopped at ${seconds(job.events.now)}, after a million file operations, prints and messages. Put a time.Sleep in each loop that waits for something.`,
    };
  if (job.unsupported !== null)
    return { cause: "missing system call", why: `Your code uses ${job.unsupported}, which the simulator lacks.` };
  for (const process of job.processes) {
    const printed = (pattern: RegExp) => process.printed.find((line) => pattern.test(line));
    const [missing, full] = [printed(MISSING), printed(OUT_OF_MEMORY)];
    if (missing)
      return { cause: "missing system call", why: `Go for WebAssembly lacks what your code uses: “${missing}”.` };
    if (full) return { cause: "memory", why: `The job needs more memory or disk than the simulator has: “${full}”.` };
    if (hasHiddenSocket(job, process))
      return {
        cause: "socket",
        why: "Your code listens on a socket that the simulator cannot connect. A Unix socket works if your code removes its file before it listens, as the course's function server does. TCP works on port 1234 only.",
      };
  }
  return null;
}

/** Returns true if the user's code in a process waits for connections, although the job knows no socket of that process. */
function hasHiddenSocket(job: Job, process: JobProcess): boolean {
  if (job.listeners.has(process)) return false;
  const accepts = (trace: string) =>
    /^net\.\(\*\w+Listener\)\.Accept/m.test(trace) && !/\.splitbrainListen\b/.test(trace);
  return process.stacks().split("\n\n").some(accepts);
}
