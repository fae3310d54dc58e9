// The faults of `job --faults`. They follow the progress of the job and not the clock, so they hit a job of any length
// while it works.

import { createHash } from "node:crypto";
import type {
  Action,
  BusyWorker,
  JobProgress,
  JobReader,
  Micros,
  NodeId,
  Playground,
} from "@splitbrain/shared/internal/extras.js";
import type { FAULTS } from "../table.js";

export type FaultKind = (typeof FAULTS)[number];

export interface InjectedFault {
  readonly kind: FaultKind;
  readonly worker: string;
  /** The task that the worker had, such as `map 3`. */
  readonly task: string;
  readonly from: Micros;
  /** Null if the job ended first. */
  to: Micros | null;
}

interface ActiveFault {
  readonly fault: InjectedFault;
  readonly node: NodeId;
  readonly until: Micros;
}

type Actions = (node: NodeId) => Action[];

const KINDS: Record<FaultKind, { begin: Actions; end: Actions }> = {
  crash: { begin: (node) => [{ do: "crash", node }], end: (node) => [{ do: "restart", node }] },
  "disk-loss": {
    begin: (node) => [
      { do: "crash", node },
      { do: "wipe", node },
    ],
    end: (node) => [{ do: "restart", node }],
  },
  pause: { begin: (node) => [{ do: "pause", node }], end: (node) => [{ do: "resume", node }] },
  straggler: {
    begin: (node) => [{ do: "speed", node, percent: 5 }],
    end: (node) => [{ do: "speed", node, percent: 100 }],
  },
  isolation: { begin: (node) => [{ do: "isolate", node }], end: () => [{ do: "heal" }] },
  "message-loss": {
    begin: (node) => [{ do: "quality", from: node, to: null, loss: 300 }],
    end: (node) => [{ do: "quality", from: node, to: null, loss: 0 }],
  },
};

/** A fault is due at the latest when this share of its phase's tasks is done. */
const LATEST_SHARE = 0.7;

/** Plans each kind of fault once for the map phase and once for the reduce phase of each job. */
export class Faults {
  readonly injected: InjectedFault[] = [];
  /** `due` counts the phases that are done: 1.5 is the middle of the reduce phase. */
  #planned: { kind: FaultKind; due: number }[] = [];
  #job = 0;
  #active: ActiveFault[] = [];
  #draws = 0;

  constructor(
    private readonly kinds: readonly FaultKind[],
    private readonly seed: number,
    private readonly taskTimeout: Micros,
  ) {}

  #plan(job: number): void {
    this.#job = job;
    this.#planned = [0, 1]
      .flatMap((phase) => this.kinds.map((kind) => ({ kind, due: phase + LATEST_SHARE * this.#random() })))
      .sort((one, other) => one.due - other.due);
  }

  /** Ends the faults whose time is over, and begins at most one that is due. */
  act(run: Playground, reader: JobReader, job: JobProgress, now: Micros): void {
    if (job.id !== this.#job) this.#plan(job.id);
    const phasesDone = job.mapsDone / job.maps + job.reducesDone / Math.max(1, job.reduces);
    const isOver = ({ until }: ActiveFault) => until <= now;
    const over = this.#active.filter(isOver);
    this.#active = this.#active.filter((active) => !isOver(active));

    // Faults of one kind do not overlap, because the end of an isolation heals all links.
    const next = this.#planned.find(
      ({ kind, due }) => due <= phasesDone && !this.#active.some(({ fault }) => fault.kind === kind),
    );
    const workers = next ? reader.busyWorkers(run) : [];
    const busy = workers.filter(({ id }) => !this.#active.some(({ node }) => node === id));

    for (const { fault, node } of over) {
      for (const action of KINDS[fault.kind].end(node)) run.act(action);
      fault.to = now;
    }
    if (!next || busy.length === 0) return;
    this.#planned = this.#planned.filter((one) => one !== next);
    this.#begin(run, next.kind, busy[Math.floor(this.#random() * busy.length)] as BusyWorker, now);
  }

  #begin(run: Playground, kind: FaultKind, { id, name, task }: BusyWorker, now: Micros): void {
    for (const action of KINDS[kind].begin(id)) run.act(action);
    const fault = { kind, worker: name, task: `${task.phase} ${task.number}`, from: now, to: null };
    this.injected.push(fault);
    // Some faults end before the task's timeout, and some after it.
    this.#active.push({ fault, node: id, until: now + this.taskTimeout * (0.1 + 1.4 * this.#random()) });
  }

  /** Returns the seed's next number from 0 to less than 1. */
  #random(): number {
    return (
      createHash("sha256")
        .update(`${this.seed} ${this.#draws++}`)
        .digest()
        .readUInt32BE() /
      2 ** 32
    );
  }
}
