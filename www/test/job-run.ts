// A run with workers in the real engine, as the page sees it.

import type { Action, Config, JobInput } from "@splitbrain/shared/internal/engine.js";
import init, { JobReader, Playground } from "@splitbrain/shared/internal/extras.js";
import type { Flow } from "../src/model/job.js";
import type { View } from "../src/model/view.js";

await init();

/** Returns a word count with `maps` splits of `words` words each. */
export const wordCount = (maps: number, words = 5, reduceTasks = 2): JobInput => ({
  app: "word-count",
  reduceTasks,
  inputs: Array.from({ length: maps }, (_, map) => ({
    name: `text-${map}`,
    text: Array.from({ length: words }, (_, i) => ["the", "whale", "the", "ship", "sea"][(i + map) % 5]).join(" "),
  })),
});

export class JobRun {
  readonly run: Playground;
  readonly config: Config;
  readonly #reader = new JobReader();
  now = 0;

  constructor(changes: Partial<Config> = {}) {
    this.run = Playground.open({ servers: 0, clients: 0, workers: 4, longPoll: true, ...changes });
    this.config = this.run.config();
  }

  get flow(): Flow {
    return this.#reader.flow(this.run) as Flow;
  }

  get view(): Pick<View, "config" | "frame" | "now" | "flow"> {
    return { config: this.config, frame: this.run.frame(), now: this.now, flow: this.flow };
  }

  play(micros: number) {
    this.now += micros;
    while (!this.run.seek(this.now, undefined, 1_000).done);
  }

  playUntil(isReached: (flow: Flow) => unknown, stride = 5_000) {
    for (let strides = 0; !isReached(this.flow); strides++) {
      if (strides > 20_000) throw new Error("It did not happen.");
      this.play(stride);
    }
  }

  act(...actions: Action[]) {
    for (const action of actions) this.run.act(action);
  }
}
