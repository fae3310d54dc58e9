// Tries a protocol, which is a user's JavaScript program for the nodes, before the page shows it. The trial runs in a worker of its own,
// so that the run on the page goes on meanwhile.

import { sentence } from "@splitbrain/shared/format.js";
import type { Config } from "splitbrain";
import type { ProtocolMistake, ProtocolTrial } from "splitbrain/extras";
import { ExtrasWorker } from "../../engine/extras.js";
import { EngineLost } from "../../engine/watchdog.js";
import type { Extras } from "../../engine/worker/contract.js";

/** The time-out of a trial in milliseconds. The fuel of the interpreter ends a program's endless loop long before. */
const TIMEOUT_MS = 60_000;

const worker = new ExtrasWorker(TIMEOUT_MS);

/** Lets the trial worker run users' programs, and returns its remote interface (`Extras`), through which protocols are tried and run. */
export async function interpreter(): Promise<Extras> {
  await worker.extras.allowPrograms();
  return worker.extras;
}

/** Loads a protocol and tries it in a few short runs. One that brings the engine down is refused too. */
export async function tryProtocol(code: string, nodes: number): Promise<ProtocolTrial> {
  const extras = await interpreter();
  try {
    return await extras.tryProtocol(code, nodes);
  } catch (error) {
    if (!(error instanceof EngineLost)) throw error;
    const message = `the engine stopped while it tried this program (${error.message}): let it do less in each step`;
    return { runs: false, mistake: { line: null, message }, fields: [], planned: 0 };
  }
}

/** Throws an error with the line and the mistake if a protocol cannot run. */
export async function admit({ script, nodes }: NonNullable<Config["protocol"]>): Promise<void> {
  const { runs, mistake } = await tryProtocol(script.code, nodes);
  if (!runs) throw refusal(mistake);
}

/** The error for a protocol that cannot run. */
export const refusal = (mistake: ProtocolMistake | null): Error =>
  new Error(`This protocol cannot run. ${mistake ? told(mistake) : ""}`.trim());

/** A mistake as a sentence, with its line. */
export const told = ({ line, message }: ProtocolMistake): string =>
  sentence(line === null ? message : `line ${line}: ${message}`);

/** Returns the configuration of a run in which `nodes` nodes run the protocol `code`, without Raft servers, clients or workers. */
export const configOf = (code: string, nodes: number): Partial<Config> => ({
  servers: 0,
  clients: 0,
  workers: 0,
  seed: 1,
  protocol: { nodes, script: { code } },
});

/** Returns the script (the saved form, as JSON) of a new run of a protocol, without any faults. */
export async function freshRun(code: string, nodes: number): Promise<string> {
  const run = await (await interpreter()).Playground.open(configOf(code, nodes));
  const script = await run.script();
  await run.free();
  return script;
}
