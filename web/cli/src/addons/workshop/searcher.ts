// One search of a protocol: runs the seeds in workers, and shrinks the first counterexample.

import { count } from "@splitbrain/shared/format.js";
import type { SearchFind, SmallRun } from "@splitbrain/shared/internal/extras.js";
import {
  cannotTell,
  type SearchTotals,
  type Verdict,
  verdictOfFailure,
  verdictWithoutFailure,
} from "@splitbrain/shared/search-verdict.js";
import { duration, type Progress } from "../../io/progress.js";
import { ask, askAll, endWorker } from "../worker-pool.js";
import { type BatchAnswer, Batches } from "./batches.js";
import { type Counterexample, saveCounterexample } from "./counterexample.js";
import type { Options } from "./options.js";
import { cannotRun, type Protocol } from "./protocol.js";
import type { Answers, Refusal, Request } from "./worker.js";

export interface Result extends SearchTotals {
  /** The id of the dropped assumption. */
  readonly without: string | null;
  readonly verdict: Verdict;
  readonly counterexample: Counterexample | null;
}

type SearchRequest = Extract<Request, { do: "search" }>;

export class Searcher {
  constructor(
    private readonly protocol: Protocol,
    private readonly options: Options,
    private readonly progress: Progress,
    private readonly signal: AbortSignal,
  ) {}

  /**
   * Returns what is known so far when the signal aborts. Throws `UsageError` if the program turns out to hide state.
   */
  async search(without: string | null): Promise<Result> {
    const { totals, last } = await this.#runSeeds(without);
    const result = (verdict: Verdict, counterexample: Counterexample | null = null): Result => ({
      without,
      verdict,
      ...totals,
      counterexample,
    });
    const answer = last?.answer;
    if (answer && "refusal" in answer) throw cannotRun(this.options, answer.refusal);
    if (answer && "unfinished" in answer) {
      const runs = `${count(last.seeds.count, "run")} from seed ${last.seeds.from}`;
      return result(cannotTell(`${runs} did not end. ${answer.why.replace(/\.$/, "")}`));
    }
    if (answer?.found) {
      const small = await this.#shrink(answer.found, without);
      return result(verdictOn(small, without), await saveCounterexample(answer.found, small, this.options));
    }
    if (this.signal.aborted) return result(cannotTell(`interrupted after ${count(totals.runs, "run")}`));
    return result(verdictWithoutFailure(totals, this.protocol.properties.length));
  }

  async #runSeeds(without: string | null): Promise<Batches> {
    const { nodes, startWorker } = this.protocol;
    const { seeds, jobs, timeout } = this.options;
    const batches = new Batches(seeds);
    function* requests(): Generator<SearchRequest> {
      for (const batch of batches) yield { do: "search", nodes, seeds: batch, without };
    }
    const began = Date.now();
    const showProgress = () => {
      const { runs } = batches.totals;
      const secondsLeft = ((Date.now() - began) / 1000 / runs) * (seeds.count - runs);
      const left = runs > 0 ? `, about ${duration(secondsLeft)} left` : "";
      this.#show(without, `${runs.toLocaleString("en")} of ${count(seeds.count, "run")}${left}`);
    };
    showProgress();
    const decided = new AbortController();
    const pool = { size: jobs, timeout, startWorker, signal: AbortSignal.any([this.signal, decided.signal]) };
    await askAll<SearchRequest, BatchAnswer>(requests(), pool, (request, answer) => {
      batches.record(request.seeds, answer);
      if (batches.isDecided) decided.abort();
      showProgress();
    });
    return batches;
  }

  /** Returns the smallest run, or why there is none. */
  async #shrink(found: SearchFind, without: string | null): Promise<SmallRun | string> {
    const { signal, options } = this;
    const worker = this.protocol.startWorker();
    const request: Request = { do: "shrink", found };
    this.#show(without, `shrinking seed ${found.seed}`);
    try {
      for (;;) {
        const answer = await ask<Answers["shrink"] | Refusal>(worker, request, options.timeout, signal);
        if (signal.aborted) return "interrupted";
        if ("unfinished" in answer) return answer.why;
        if ("refusal" in answer) return answer.refusal;
        if (answer.small) return answer.small;
        this.#show(without, `shrinking seed ${found.seed}: ${count(answer.acts, "action")}`);
      }
    } finally {
      await endWorker(worker, signal);
    }
  }

  #show(without: string | null, line: string): void {
    this.progress.show(without === null ? line : `without ${without}: ${line}`);
  }
}

/** Only a shrunk run shows whether the dropped assumption has a part in the failure. */
function verdictOn(small: SmallRun | string, without: string | null): Verdict {
  if (typeof small !== "string") return verdictOfFailure(without, small.breached);
  return without === null ? verdictOfFailure(null, []) : cannotTell("a run breaks, but it was not shrunk");
}
