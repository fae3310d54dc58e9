// A search in a run. What it has found is true only of the code that the nodes ran then, so it is forgotten when that code changes.

import type { Connection } from "../engine/connection.js";
import { type Crew, Search } from "../engine/search.js";
import { protocolIn } from "../model/saved.js";

export abstract class RunSearch extends Search {
  /** The protocol of the run that was searched last; undefined if it had none. */
  #code: string | undefined;

  /** Ends the search and drops its results, if the open run has another protocol than the one that was searched. */
  follow({ view }: Connection): void {
    const code = view?.config.protocol?.script.code;
    if (!view || code === this.#code) return;
    this.#code = code;
    this.problem = null;
    this.forget();
    super.cancel();
  }

  /** Drops the results. */
  protected abstract forget(): void;

  /** Runs `task` like `work`, and remembers the protocol of the run in `script`, so that `follow` notices when it changes. */
  protected workIn<T>(script: string, task: (crew: Crew) => Promise<T>): Promise<T | undefined> {
    this.#code = protocolIn(script)?.script.code;
    return this.work(task);
  }
}
