// The objects with which the page runs a user's Raft. guest.rs calls their methods.

/** A user's program that can run as a server. */
export interface GuestProgram {
  /** Creates a process in which nothing has happened yet. All its randomness comes from the seed. */
  boot(seed: number): GuestInstance;
  /** Creates a process that goes on where another one was saved. */
  restore(saved: GuestSaved): GuestInstance;
  /** Set if the program is a whole key/value service and not only a Raft. */
  readonly service?: ServiceForm | undefined;
  /** Returns and clears the limit of the host at which a process was stopped: a short, stable phrase and a sentence. */
  takeLimit?(): { readonly cause: string; readonly why: string } | null;
  /**
   * Describes the race behind a failure at the time `at`; empty if none is found. `servers` is empty if the failure names none.
   * `failsAgain` repeats the run.
   */
  explainRace?(at: number, servers: Uint16Array, failsAgain: () => boolean): string;
}

/** A key/value service: replicated with `Append` (until 2024), replicated with versions, or a single server with versions. */
export type ServiceForm = "sessions" | "versions" | "single";

/** A process. */
export interface GuestInstance {
  /** Gives it an event at a virtual time in microseconds, and returns what it does until it waits. */
  feed(at: number, event: Uint8Array): Uint8Array;
  save(): GuestSaved;
  /** It is not needed any more. */
  release(): void;
}

/** A copy of a process's memory. */
export interface GuestSaved {
  /** How many bytes it takes besides earlier copies. */
  readonly bytes: number;
}
