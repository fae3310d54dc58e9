// Measures how many bytes the maps would have written without their combiner. No worker ever writes those bytes, so the
// engine must run each map again. That is done by itself for a small input, and otherwise on request.

import type { ReactiveControllerHost } from "lit";
import type { Connection } from "../../../engine/connection.js";
import { flowKeyOf } from "../../../model/jobs.js";
import type { View } from "../../../model/view.js";

const MAX_AUTOMATIC_BYTES = 2_000_000;

export class Uncombined {
  #job = "";
  /** The number of maps that are measured, and their bytes. */
  #measured = { maps: 0, bytes: 0 };
  #isWanted = false;
  #isAsking = false;

  constructor(
    private readonly host: ReactiveControllerHost & { readonly connection: Connection; readonly view: View },
  ) {}

  /**
   * The result; else the part that is measured, from 0 to 1; else "offered". Null unless all maps are done and have
   * combined.
   */
  get state(): { bytes: number } | { fraction: number } | "offered" | null {
    const { job, maps = [] } = this.host.view.flow ?? {};
    if (!job || job.pairsCombined === null || job.mapsDone < maps.length) return null;
    const { maps: measured, bytes } = this.#measured;
    if (measured === maps.length) return { bytes };
    return this.#isWanted ? { fraction: measured / maps.length } : "offered";
  }

  want(isWanted: boolean): void {
    this.#isWanted = isWanted;
    this.host.requestUpdate();
  }

  /** Goes on measuring; call it before each drawing. */
  update(): void {
    const { view } = this.host;
    const job = view.flow?.job;
    if (!job) return;
    const key = flowKeyOf(view);
    if (key !== this.#job) {
      this.#job = key;
      this.#measured = { maps: 0, bytes: 0 };
      this.#isWanted = job.inputBytes <= MAX_AUTOMATIC_BYTES;
    }
    if (this.#isMeasuring && !this.#isAsking) void this.#measure();
  }

  get #isMeasuring(): boolean {
    const { state } = this;
    return typeof state === "object" && state !== null && "fraction" in state;
  }

  /** Asks for one map at a time, so that the run can play in between. */
  async #measure(): Promise<void> {
    this.#isAsking = true;
    for (const measured = this.#measured; measured === this.#measured && this.#isMeasuring; ) {
      const source = { kind: "emitted", map: measured.maps } as const;
      const page = await this.host.connection.jobs.records({ source, limit: 0 }).catch(() => null);
      if (page?.exists) Object.assign(measured, { maps: measured.maps + 1, bytes: measured.bytes + page.bytes });
      else this.#isWanted = false;
      if (measured.maps % 10 === 0) this.host.requestUpdate();
    }
    this.#isAsking = false;
    this.host.requestUpdate();
  }
}
