// Boots a program as a server before its tests, so that an unsuitable one is refused once and not by every run.

import type { ServiceForm } from "@splitbrain/shared/internal/extras.js";
import type { Program } from "./program.js";
import { HEADER } from "./records.js";
import { UnsuitableProgram } from "./refusal.js";

/** The event “start as the first of three servers, with an empty disk”. */
const BOOT = Object.assign(new Uint8Array(HEADER), { 0: 1, 9: 3 });
/** What splitbrain_test.go reports at its start if the Raft is of a year without the lab on snapshots. */
const NO_SNAPSHOTS = "no method Snapshot";

/** What it reports at its start if the program is a whole key/value service. */
const SERVICE = /service with (sessions|versions|single)/;

export interface Probed {
  /** Whether the Raft can take snapshots. */
  readonly snapshots: boolean;
  /** The variant of the key/value service that the program is; undefined if it is only a Raft. */
  readonly service: ServiceForm | undefined;
}

/** Returns what the program says of itself at its start. Throws a `UnsuitableProgram` if it cannot be a server. */
export function probe(program: Program): Probed {
  // The seed 1 is arbitrary. `feed` delivers the event at virtual time 0, and returns all that the program has written.
  const instance = program.boot(1);
  const output = new TextDecoder().decode(instance.feed(0, BOOT));
  instance.release();
  const refusal = program.takeRefusal();
  if (refusal) throw new UnsuitableProgram(refusal);
  return { snapshots: !output.includes(NO_SNAPSHOTS), service: SERVICE.exec(output)?.[1] as ServiceForm | undefined };
}
