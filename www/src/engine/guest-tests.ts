// Judges the visitor's own Raft: the course's tests, and runs under faults, on many seeds, in as many workers as there are cores.

import { errorText } from "../model/format.js";
import { refusalIn } from "../model/unsuitable.js";
import { Crew } from "./search.js";
import { type Engine, EngineLost, GivenUp } from "./watchdog.js";

/** One run: a test of ours by its name, a test of the program's own, or a run under faults. */
export interface Task {
  readonly kind: "test" | "own" | "trial";
  readonly name: string;
  readonly seed: number;
}

/** What went wrong in a run. */
export interface Finding {
  readonly task: Task;
  readonly why: string;
  /** The rule of the paper that was broken, and where it stands. */
  readonly rule?: { readonly name: string; readonly sentence: string; readonly citation: string } | null;
  /** The run, which opens at the moment of the failure. A test of the program's own has its output instead. */
  readonly script?: string;
  readonly output?: string;
}

export interface Tally {
  readonly passed: number;
  readonly findings: readonly Finding[];
}

/** The time-out of one run in milliseconds. The slowest tests take half a minute. */
const PATIENCE_MS = 240_000;
/** How long a run under faults is, in virtual seconds. */
const TRIAL_SECONDS = 20;
/** Each worker has a cluster of its own, which takes about 200 MB. */
const MOST_WORKERS = 6;

class Judge {
  /** The results by the name of the test, in the order in which the tests began. */
  readonly tallies = new Map<string, Tally>();
  /** The progress, and the test that began last. */
  running: { readonly done: number; readonly of: number; readonly name: string } | null = null;
  problem: string | null = null;
  changed: () => void = () => {};
  /** Called for the first failure since `run`. */
  found: (finding: Finding) => void = () => {};

  readonly #crew = new Crew();

  /** Runs these tasks on the program with this file name. A second call replaces the first. */
  async run(program: string, tasks: readonly Task[]): Promise<void> {
    this.cancel();
    this.tallies.clear();
    this.problem = null;
    const waiting = [...tasks];
    let done = 0;
    let isFirst = true;
    this.running = { done, of: tasks.length, name: tasks[0]?.name ?? "" };
    this.changed();
    const work = async (engine: Engine, isOver: () => boolean) => {
      for (let task = waiting.shift(); task !== undefined && !isOver(); task = waiting.shift()) {
        this.running = { done, of: tasks.length, name: task.name };
        this.changed();
        const finding = await judged(engine, program, task);
        if (isOver()) return;
        const refusal = refusalIn(finding?.why ?? "");
        if (refusal) throw new Error(refusal);
        this.#count(task, finding);
        this.running = { done: ++done, of: tasks.length, name: task.name };
        if (finding && isFirst) {
          isFirst = false;
          this.found(finding);
        }
        this.changed();
      }
      engine.end();
    };
    const most = Math.min(tasks.length, MOST_WORKERS);
    const all = this.#crew.work(most, (engines, isOver) => Promise.all(engines.map((engine) => work(engine, isOver))));
    const isLast = await all.catch((error: unknown) => {
      this.problem = errorText(error);
      return true;
    });
    if (isLast) this.cancel();
  }

  /** Stops. Results so far are kept. */
  cancel(): void {
    this.#crew.stop();
    this.running = null;
    this.changed();
  }

  /** Forgets all results, for another program. */
  clear(): void {
    this.cancel();
    this.tallies.clear();
    this.problem = null;
  }

  #count({ name }: Task, finding: Finding | null) {
    const { passed, findings } = this.tallies.get(name) ?? { passed: 0, findings: [] };
    this.tallies.set(name, finding ? { passed, findings: [...findings, finding] } : { passed: passed + 1, findings });
  }
}

/** Makes one run. Returns what went wrong, if anything did. */
async function judged(engine: Engine, program: string, task: Task): Promise<Finding | null> {
  const { kind, name, seed } = task;
  try {
    switch (kind) {
      case "test": {
        const { report, script } = await engine.call((host) => host.runTest(name, seed, [], [], program), PATIENCE_MS);
        // An unlucky test says nothing about the program.
        return report.verdict.kind === "failed" ? { task, why: report.verdict.failure.why, script } : null;
      }
      case "trial": {
        const { broken, script } = await engine.call((host) => host.trial(seed, program, TRIAL_SECONDS), PATIENCE_MS);
        return broken ? { task, why: broken.why, rule: broken.rule, script } : null;
      }
      case "own": {
        const result = await engine.call((host) => host.runOwnTest(name, seed), PATIENCE_MS);
        return result?.outcome === "failed" ? { task, why: lastLine(result.output), output: result.output } : null;
      }
    }
  } catch (error) {
    if (!(error instanceof EngineLost) || error instanceof GivenUp) throw error;
    engine.discard();
    return { task, why: `The run was stopped: ${error.message}.` };
  }
}

/** The line of a test's output that says most: Go prints the reason last, before its own words. */
function lastLine(output: string): string {
  const lines = output.split("\n").filter((line) => line.trim() !== "" && !/^(---|FAIL|PASS|exit|=== )/.test(line));
  return lines.at(-1)?.trim() ?? "It failed without a word.";
}

/** The only instance. It goes on while another panel is shown. */
export const judge = new Judge();
