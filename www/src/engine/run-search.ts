// A search in a run. What it has found is true only of the code that the nodes ran then, so it is forgotten when that code changes.

import { protocolIn } from "@splitbrain/shared/saved-run.js";
import type { Config } from "splitbrain";
import type { Connection } from "./connection.js";
import { type Crew, Search } from "./search.js";

/** Returns a key made of a protocol's code and its number of nodes, to notice when either changes; undefined without a protocol. */
const protocolKey = (protocol: Config["protocol"] | null) =>
  protocol ? `${protocol.nodes} ${protocol.script.code}` : undefined;

export abstract class RunSearch extends Search {
  /** The protocol of the run that was searched last; undefined if it had none. */
  #searchedKey: string | undefined;

  /** Ends the search and drops its results, if the open run has another protocol than the one that was searched. */
  follow({ view }: Connection): void {
    const key = protocolKey(view?.config.protocol);
    if (!view || key === this.#searchedKey) return;
    this.#searchedKey = key;
    this.problem = null;
    this.forget();
    super.cancel();
  }

  /** Drops the results. */
  protected abstract forget(): void;

  /**
   * Runs `task` with the search's web workers (`crew`), by `Search.work`. It remembers the protocol of the run in `script`, so that
   * `follow` notices when that changes.
   */
  protected workIn<T>(script: string, task: (crew: Crew) => Promise<T>): Promise<T | undefined> {
    this.#searchedKey = protocolKey(protocolIn(script));
    return this.work(task);
  }
}
