// Runs of the first job, made by the engine in Node. A test opens one by a link, paused at the moment that matters.

import init, {
  type Action,
  type Config,
  type Flow,
  type JobInput,
  JobReader,
  Playground,
} from "@splitbrain/shared/internal/extras.js";
import { SHORT_TEXTS } from "@splitbrain/shared/jobs/samples.js";
import { encoded } from "./code.js";

await init();

const MAX_STEPS = 20_000;

export class JobRun {
  readonly #run: Playground;

  /** Submits a word count of the three short texts to four workers, unless `config` and `job` say otherwise. */
  constructor(config: Partial<Config> = {}, job: Partial<JobInput> = {}) {
    this.#run = Playground.open({ servers: 0, clients: 0, workers: 4, seed: 1, ...config });
    const inputs = SHORT_TEXTS.map(({ name, text }) => ({ name, text }));
    this.#run.submit({ app: "word-count", reduceTasks: 2, inputs, ...job });
  }

  get flow(): Flow {
    const reader = new JobReader();
    const flow = reader.flow(this.#run) as Flow;
    reader.free();
    return flow;
  }

  act(...actions: Action[]): this {
    for (const action of actions) this.#run.act(action);
    return this;
  }

  until(holds: (flow: Flow) => unknown): this {
    for (let steps = 0; !holds(this.flow); steps++) {
      if (steps > MAX_STEPS) throw new Error(`The run never came to ${holds}`);
      this.#run.step();
    }
    return this;
  }

  toTheEnd(): this {
    return this.until(({ job }) => job?.phase === "done");
  }

  wait(ms: number): this {
    this.#run.runUntil(this.#run.frame().moment.at + ms * 1000, 30_000);
    return this;
  }

  /** Returns the worker of a map's first attempt. */
  workerOf(map: number): { id: number; name: string } {
    const { maps, workers } = this.flow;
    const worker = workers.find(({ id }) => id === maps[map]?.attempts[0]?.worker);
    if (!worker) throw new Error(`Map ${map} has not begun`);
    return worker;
  }

  /** Returns the fragment of a link to this moment. */
  async link(): Promise<string> {
    return `#run=${await encoded(this.#run.script())}`;
  }
}
