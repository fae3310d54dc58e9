// The stretches of a run that demonstrations brought about. What happens in them is no achievement of the user.

import type { Micros } from "splitbrain";

/** After its repairs a cluster needs some time to settle: for example, a deposed leader has yet to step down. */
const AFTERMATH: Micros = 1_000_000;

export class Demonstrated {
  #stretches: { readonly from: Micros; to: Micros }[] = [];

  begin(now: Micros): void {
    this.end(now);
    this.#stretches.push({ from: now, to: Number.POSITIVE_INFINITY });
  }

  end(now: Micros): void {
    const last = this.#stretches.at(-1);
    if (last?.to === Number.POSITIVE_INFINITY) last.to = now + AFTERMATH;
  }

  /** Forgets the demonstrations that began after `now`, which a branch from there does not have. */
  forgetAfter(now: Micros): void {
    this.#stretches = this.#stretches.filter(({ from }) => from <= now);
  }

  includes(at: Micros): boolean {
    return this.#stretches.some(({ from, to }) => from <= at && at <= to);
  }
}
