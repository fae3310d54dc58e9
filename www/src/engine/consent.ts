// A run from outside may contain programs. It waits here until the user has seen them and decided whether they may run.

import type { Program } from "@splitbrain/shared/saved-run.js";

/** Whether the user programs in a run may run; `null` if it has none. */
export type Consent = "run" | "refuse" | null;

export interface PendingRun {
  readonly json: string;
  readonly programs: readonly Program[];
  /** Why the run did not open when the user agreed before. */
  readonly problem?: string;
  /** A story has this function, which is called in place of opening `json`. */
  open?(): Promise<void>;
  /** Is called when the user has agreed and the run is open. */
  agreed?(): Promise<void>;
}

export class ConsentPrompt {
  pending: PendingRun | null = null;

  constructor(
    private readonly pause: () => void,
    private readonly changed: () => void,
  ) {}

  ask(run: PendingRun | null): void {
    this.pending = run;
    this.pause();
    this.changed();
  }

  dismiss(run: PendingRun | null): void {
    if (this.pending !== run) return;
    this.pending = null;
    this.changed();
  }
}
