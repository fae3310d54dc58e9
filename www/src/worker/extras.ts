// The calls of the worker for the panels Labs, Stories and History: they run the course's tests and the stories, judge histories, and list events for
// the space-time diagram.

import type {
  History,
  HistoryOptions,
  HistoryProgress,
  Hunt,
  OrderLimits,
  Orders,
  Playground,
  Terms,
} from "splitbrain/extras";
import type { Model } from "splitbrain/script";
import type { Abilities } from "../engine/guest.js";
import type { Place } from "../model/narration.js";
import type { DiagramAsk } from "../engine/diagram.js";
import type { Text } from "./host.js";
import { loadInterpreter, loadLabs } from "./modules.js";
import { offer, program } from "./guest.js";

/** The history that was opened last. */
let open: History | undefined;

/** The user's own model of that history. */
let model: Model | undefined;

async function modelOf(code: string): Promise<Model> {
  await loadInterpreter();
  const { Model } = await import("splitbrain/script");
  return new Model(code);
}

/** Opens a history. If it is the record of a test, the list of our own tests comes with it. */
async function replace(next: History) {
  open?.free();
  open = next;
  const record = next.record();
  return { operations: next.operations(), record, tests: record?.test ? (await loadLabs()).tests() : [] };
}

/** The search through orders of events that was begun last. */
let orders: Orders | undefined;

function opened(): History {
  if (!open) throw new Error("No history is open.");
  return open;
}

/** The search for a run that breaks a property. */
let hunt: Hunt | undefined;

/** The run whose futures are looked through. */
let searched: Playground | undefined;

function runAt({ at, step }: Place): Playground {
  if (!searched) throw new Error("No run is open for a search.");
  const { moment } = searched.frame();
  if (moment.at !== at || moment.step !== step) while (!searched.seek(at, step, 1000).done);
  return searched;
}

/** The labs, with the visitor's own Raft if there is one. */
async function judges() {
  const labs = await loadLabs();
  await offer(labs);
  return labs;
}

export const laboratory = {
  tests: async () => (await loadLabs()).tests(),
  /** `program`: the name of the visitor's own Raft, if the servers run that. */
  runTest: async (name: string, seed: number, without: string[], chapters: string[], program?: string) =>
    (await judges()).run(name, seed, without, chapters, program),
  /** Opens a run to look through its futures. `programs`: whether user programs in the script may run. */
  searchIn: async (json: string, texts: Text[], programs: boolean) => {
    const { Playground, setInterpreter } = await judges();
    if (programs) setInterpreter(await loadInterpreter());
    searched?.free();
    searched = Playground.fromScript(json, texts, programs);
  },
  /** Runs the futures of some seeds from a moment of that run. */
  futures: async (moment: Place, terms: Terms, from: number, count: number) =>
    (await loadLabs()).futures(runAt(moment), terms, from, count),
  /** The future of a seed as a script. */
  future: async (moment: Place, terms: Terms, seed: number) => (await loadLabs()).future(runAt(moment), terms, seed),
  /** Begins to look for a run that breaks a property, from a moment of that run. Another seed looks elsewhere. */
  beginHunt: async (moment: Place, seed: number) => {
    const { Hunt } = await loadLabs();
    hunt?.free();
    hunt = undefined;
    hunt = new Hunt(runAt(moment), seed);
  },
  /** Goes on with that for so many milliseconds. */
  hunt: (budget: number) => {
    if (!hunt) throw new Error("No search was begun.");
    return hunt.advance(budget);
  },
  shares: async (hits: Uint32Array, of: number) => (await loadLabs()).shares(hits, of),
  trial: async (seed: number, program: string, seconds: number) => (await judges()).trial(seed, program, seconds),
  /** What the visitor's own Raft can do here. If the file is no suitable program, the error says what to do. */
  ownRaft: async (): Promise<Abilities> => {
    const own = await program();
    const { serves, startsProcesses } = own;
    const tests = own.tests && !startsProcesses ? (await import("../go-runtime/suite.js")).testsIn(own) : [];
    const lacksSnapshots = serves && !(await import("../go-runtime/probe.js")).probe(own).snapshots;
    return { serves, tests, startsProcesses, lacksSnapshots };
  },
  /** Runs one of the visitor's own tests in virtual time. */
  runOwnTest: async (test: string, seed: number) => {
    const { Suite } = await import("../go-runtime/suite.js");
    const suite = new Suite(await program(), { seed, tests: [test] });
    while (!suite.step(Number.POSITIVE_INFINITY));
    return suite.results[0];
  },
  runStory: async (text: string) => (await loadLabs()).story(text),
  writeStory: async (script: string, title: string) => (await loadLabs()).writeStory(script, title),
  acts: async (script: string, deed: string) => (await loadLabs()).acts(script, deed),
  language: async () => (await loadLabs()).language(),
  judge: async (text: string, script: string) => (await loadLabs()).judge(text, script),
  /** `programs`: whether user programs in the runs may run here. */
  difference: async (here: string, there: string, texts: string[], programs: boolean) => {
    const labs = await judges();
    if (programs) labs.setInterpreter(await loadInterpreter());
    return labs.difference(here, there, texts, programs);
  },
  /** Begins a search through every order of events from the moment at which a run was saved. */
  searchOrders: async (script: string, texts: string[], quiet: boolean, limits: OrderLimits) => {
    const { Orders } = await loadLabs();
    orders?.free();
    orders = undefined;
    orders = new Orders(script, texts, quiet, limits);
  },
  /** Goes on with it for about so many milliseconds. */
  goOnWithOrders: async (milliseconds: number) => {
    if (!orders) throw new Error("No search was begun.");
    return orders.advance(milliseconds);
  },
  /** `code`: the user's own model, if the history is judged by that. */
  readHistory: async (file: Blob, options: HistoryOptions, code: string | null) => {
    const { History } = await loadLabs();
    const bytes = await file.arrayBuffer().catch(() => {
      throw new Error("It could not be read. If it has changed, open it again; a folder is opened under Options.");
    });
    const next = code === null ? undefined : await modelOf(code);
    model?.free();
    model = next;
    return replace(History.open(new Uint8Array(bytes), options, model));
  },
  /** `programs`: whether user programs in the run may run here, as they did in the run. */
  historyOfRun: async (script: string, texts: string[], programs: boolean, progress: HistoryProgress) => {
    const { History, setInterpreter } = await loadLabs();
    if (programs) setInterpreter(await loadInterpreter());
    return replace(History.ofRun(script, texts, programs, progress));
  },
  judgeHistory: async (steps: number, progress: HistoryProgress) => opened().judge(steps, progress),
  diagram: async (ask: DiagramAsk) => (await import("../engine/diagram.js")).look(ask),
  tellEvent: async (step: number, to: number | null) => (await import("../engine/diagram.js")).tell(step, to),
  writeHistory: async (form: "edn" | "lines" | "porcupine", steps: number, progress: HistoryProgress) =>
    opened().write(form, steps, progress),
};
