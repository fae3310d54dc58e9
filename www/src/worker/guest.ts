// The visitor's own Raft inside a worker. The file is read when it is first needed there, and what runs it is fetched then.

import type { GuestProgram } from "splitbrain/extras";
import type { OwnRaft } from "../engine/guest.js";
import type { Program } from "../go-runtime/program.js";

let given: { readonly raft: OwnRaft; reading: Promise<Program> | null } | null = null;

export function seat(raft: OwnRaft): void {
  given = { raft, reading: null };
}

/** The program. If the file is no suitable one, the error says what to do. */
export function program(): Promise<Program> {
  if (!given) throw new Error("No Raft of your own is open yet.");
  const { raft } = given;
  given.reading ??= import("../go-runtime/program.js").then(({ Program }) => Program.read(raft.bytes));
  return given.reading;
}

/** Hands the program to an engine of this worker, if there is one. */
export async function offer(engine: { setGuestProgram(hash: string, program: GuestProgram): void }): Promise<void> {
  if (given) engine.setGuestProgram(given.raft.hash, (await program()) as GuestProgram);
}
