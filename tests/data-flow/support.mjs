// Opens runs with jobs in the extras, and moves them through time.

import init, { JobReader, Playground, setInterpreter } from "splitbrain/extras";
import initScript, { run as interpret } from "splitbrain/script";

await Promise.all([init(), initScript()]);
setInterpreter(interpret);

/** Returns a function that draws whole numbers below its argument, which the seed decides. */
export function seededRandom(seed) {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** A run in which a job was just submitted, with a reader. */
export class Lab {
  reader = new JobReader();
  now = 1_000_000;

  constructor(job, config = {}) {
    this.run = Playground.open({ servers: 0, clients: 0, workers: 3, taskTimeout: 2_000_000, ...config });
    this.pass(0);
    this.run.submit({ reduceTasks: 2, ...job });
  }

  get flow() {
    return this.reader.flow(this.run);
  }

  pass(micros) {
    this.now += micros;
    this.run.runUntil(this.now, 600_000);
  }

  /** Runs in strides until `holds` is true of the flow, and returns that flow. */
  until(holds, stride = 2_000) {
    for (const end = this.now + 120_000_000; this.now < end; this.pass(stride)) {
      const { flow } = this;
      if (flow.job && holds(flow)) return flow;
    }
    throw new Error(`it never happened: ${holds}`);
  }

  finish() {
    return this.until(({ job }) => job.doneAt !== null, 100_000);
  }

  /** Follows a key in the smallest slices, so that the search is resumed after every map. */
  lineage(key) {
    for (;;) {
      const { lineage } = this.reader.lineage(this.run, key, 0);
      if (lineage) return lineage;
    }
  }

  records(source, query = {}) {
    return this.reader.records(this.run, { source, ...query });
  }
}

export const script = (code) => ({ script: { code } });

export const TEXTS = [
  { name: "a", text: "the whale dives\nthe ship waits\n" },
  { name: "b", text: "a whale sings\na sea sleeps\n" },
  { name: "c", text: "the ship hides\nthe whale\n" },
];
