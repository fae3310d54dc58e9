// Checks each version of a protocol in a few short runs before the stage shows it. Checks have their own worker, so the
// run on the stage continues meanwhile.

import { sentence } from "@splitbrain/shared/format.js";
import type { Config } from "@splitbrain/shared/internal/engine.js";
import type { ProtocolMistake, ProtocolTrial, Rerun } from "@splitbrain/shared/internal/extras.js";
import { clock, type Timer } from "../../../engine/clock.js";
import { ExtrasWorker } from "../../../engine/extras.js";
import { EngineLost } from "../../../engine/watchdog.js";
import type { Splitbrain } from "../../../engine/worker/contract.js";

/** The timeout of a check in milliseconds. The fuel of the interpreter ends a program's endless loop long before. */
const TIMEOUT_MS = 60_000;

const worker = new ExtrasWorker(TIMEOUT_MS);

/** `nodes` is the size with which the protocol was checked. `hasOwnSize`: that size comes from its `cluster(…)`. */
export type ProtocolCheck = ProtocolTrial & { readonly nodes: number; readonly hasOwnSize: boolean };

export class ProtocolChecks {
  /** Whether the text will be checked soon, or is being checked. */
  isPending = false;
  /** The names of a node's fields in the last version that loaded, such as `acceptor.promised`. */
  fields: readonly string[] = [];
  /** Whether the last version that ran sets its number of nodes. */
  hasOwnSize = false;

  #last: (ProtocolCheck & { readonly text: string }) | null = null;
  #timer: Timer | undefined;

  constructor(private readonly onChange: () => void) {}

  /** Returns the last check, if it was of this text. */
  of(text: string): ProtocolCheck | null {
    return this.#last?.text === text ? this.#last : null;
  }

  /** Calls `start` after `pause` milliseconds, unless another check is scheduled first. */
  schedule(pause: number, start: () => void): void {
    this.isPending = true;
    clock.cancel(this.#timer);
    this.#timer = clock.after(pause, start);
    this.onChange();
  }

  record(check: ProtocolCheck, text: string): void {
    this.#last = { ...check, text };
    if (check.fields.length > 0) this.fields = check.fields;
    if (check.runs) this.hasOwnSize = check.hasOwnSize;
    this.onChange();
  }

  reset(): void {
    clock.cancel(this.#timer);
    this.isPending = this.hasOwnSize = false;
    this.#last = null;
  }
}

async function interpreter(): Promise<Splitbrain> {
  await worker.splitbrain.allowPrograms();
  return worker.splitbrain;
}

/**
 * Checks a protocol in a few short runs, on `chosen` nodes unless it sets its own number. One that crashes the engine is
 * refused too.
 */
export async function checkProtocol(code: string, chosen: number): Promise<ProtocolCheck> {
  const splitbrain = await interpreter();
  try {
    const declared = await splitbrain.protocolNodes(code);
    const nodes = declared ?? chosen;
    return { ...(await splitbrain.tryProtocol(code, nodes)), nodes, hasOwnSize: declared !== undefined };
  } catch (error) {
    if (!(error instanceof EngineLost)) throw error;
    const message = `the engine stopped while it tried this program (${error.message}): let it do less in each step`;
    const empty = { fields: [], planned: 0, assumptions: [], properties: [], names: [] };
    return { ...empty, runs: false, mistake: { line: null, message }, nodes: chosen, hasOwnSize: false };
  }
}

export async function firstThatRuns(versions: readonly ({ code: string; nodes: number } | undefined)[]) {
  for (const version of versions) {
    const check = version && (await checkProtocol(version.code, version.nodes));
    if (version && check?.runs) return { code: version.code, nodes: check.nodes };
  }
  return null;
}

/** Throws an error with the line and the reason if a protocol cannot run. */
export async function admit({ script, nodes }: NonNullable<Config["protocol"]>): Promise<void> {
  const { runs, mistake } = await checkProtocol(script.code, nodes);
  if (!runs) throw refusal(mistake);
}

export const refusal = (mistake: ProtocolMistake | null): Error =>
  new Error(`This protocol cannot run. ${mistake ? describe(mistake) : ""}`.trim());

const describe = ({ line, message }: ProtocolMistake): string =>
  sentence(line === null ? message : `line ${line}: ${message}`);

/**
 * Returns the configuration of a run in which `nodes` nodes run the protocol `code`, without Raft servers, clients or
 * workers.
 */
export const configOf = (code: string, nodes: number): Partial<Config> => ({
  servers: 0,
  clients: 0,
  workers: 0,
  seed: 1,
  protocol: { nodes, script: { code } },
});

/** Returns a new saved run of a protocol, without faults. */
export async function freshRun(code: string, nodes: number): Promise<string> {
  const run = await (await interpreter()).Playground.open(configOf(code, nodes));
  const savedRun = await run.script();
  await run.free();
  return savedRun;
}

/** Replays a saved run with another version of its protocol. */
export const withProtocol = async (savedRun: string, code: string, nodes: number): Promise<Rerun> =>
  (await interpreter()).withProtocol(savedRun, code, nodes);
