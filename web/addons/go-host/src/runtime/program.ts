// A student's Go program, checked and prepared for the cluster. It is built from the package of their Raft with our
// file in it.

import type { ServiceForm } from "@splitbrain/shared/internal/extras.js";
import { explainRace } from "../diagnosis/race.js";
import { sectionsOf } from "./binary.js";
import { BusyWaits, type Guessing } from "./busy-waits.js";
import { nameSection } from "./crash.js";
import { Instance, type Saved } from "./instance.js";
import type { Journal } from "./journal.js";
import { LineTable } from "./lines.js";
import { type Contents, Machine } from "./machine.js";
import { probe } from "./probe.js";
import { BUILD, damagedFile, refuseForeign, refuseOthers, UnsuitableProgram } from "./refusal.js";
import { type Limit, Remarks } from "./remarks.js";
import { importsOf, type Rewritten, rewrite } from "./rewrite.js";

export { UnsuitableProgram };

/**
 * A function that every program with Go tests has. Its name is in the program even if it was built without debug
 * information.
 */
const RUNS_TESTS = "testing.(*M).Run";
/** A function of MIT's tester since 2026. */
const STARTS_PROCESSES = "tester1.runDaemon";

/** A function of our package through which that tester starts its servers. */
const HAS_SERVERS = ".splitbrainProcesses";

/** A function that only our file for a key/value service has. */
const OF_A_SERVICE = ".splitbrainForm";

/** A function that only our file for MapReduce has. */
const OF_MAPREDUCE = "splitbrainMapReduce";

/** A machine with a larger memory is not kept for the next process, since a memory cannot shrink. */
const MAX_POOLED_BYTES = 64 * 1024 * 1024;

export class Program {
  /** Whether it can be a server of the cluster, because it has our file in it. */
  readonly serves: boolean;
  /** Whether it has our file for lab 1 in it, so that it can be a coordinator and workers. */
  readonly isMapReduce: boolean;
  /** Whether it has Go tests. */
  readonly tests: boolean;
  /** Whether the command has built it, with the servers that its tests start as processes. */
  readonly hasServers: boolean;
  /** Whether its tests would start such servers, but it was built without them. */
  readonly lacksServers: boolean;
  /** The environment variables of every process. */
  readonly environment: Readonly<Record<string, string>>;
  /** The package of a sharded service, if the program has one. */
  readonly sharded: "shardkv" | "shardkv1" | null;
  /** What a new process finds in its memory. */
  readonly initialMemory: Contents;
  readonly names: Uint8Array | null;
  readonly lines: LineTable | null;
  /**
   * Why our Go file has refused to run the user's code, since the last `takeRefusal`. The processes of the program set
   * it.
   */
  refusal: string | null = null;
  /** What the processes of the program have noticed since the last `takeRemarks`. */
  remarks = new Remarks();
  /** The code positions of the loops that are known to be busy waits. Classifying them in every run is too slow. */
  readonly waitingLoops = new Set<number>();

  /** The variant of the key/value service that its folder stands for; undefined without our file for a service. */
  readonly #serviceOfFolder: ServiceForm | undefined;
  #service: ServiceForm | undefined;
  readonly #module: WebAssembly.Module;
  readonly #exports: Omit<Rewritten, "bytes">;
  /** Machines that no process uses. */
  readonly #idle: Machine[] = [];
  /** While a failed run is repeated, creates the journal of the process with a seed. */
  #journalOf: ((seed: number) => Journal) | null = null;

  /** Reads a file. If it is not a suitable program, throws a `UnsuitableProgram`, whose message says what to do. */
  static read(bytes: Uint8Array): Program {
    try {
      return new Program(bytes);
    } catch (error) {
      if (error instanceof UnsuitableProgram) throw error;
      if (error instanceof WebAssembly.LinkError)
        throw new UnsuitableProgram(
          "This program was built with a Go that is newer than this page, and needs functions that the page does not have yet. " +
            "Build it with Go 1.27 or an older one, from 1.21 on.",
        );
      if (error instanceof RangeError)
        throw new UnsuitableProgram(
          "The browser has no memory left for this program. Close other tabs, and load this page again.",
        );
      // Any other error is reported as a damaged or incomplete file.
      throw damagedFile();
    }
  }

  /**
   * Checks the file, rewrites it so that its work and memory can be limited, compiles it, and saves its initial memory
   * as `initialMemory`.
   */
  private constructor(bytes: Uint8Array) {
    refuseOthers(bytes);
    const sections = sectionsOf(bytes);
    const modules = new Set(importsOf(sections).map(({ module }) => module));
    refuseForeign(modules);
    // Our file splitbrain_test.go imports the host's functions from the module `lab`.
    this.isMapReduce = modules.has("lab") && contains(bytes, OF_MAPREDUCE, "M");
    this.hasServers = modules.has("lab") && contains(bytes, HAS_SERVERS, "P");
    this.serves = modules.has("lab") && !this.isMapReduce && !this.hasServers;
    this.#serviceOfFolder = this.serves ? serviceOfFolder(bytes) : undefined;
    this.tests = contains(bytes, RUNS_TESTS, "*");
    this.lacksServers = !this.hasServers && contains(bytes, STARTS_PROCESSES, "D");
    // A variable changes a program's memory, and with it the runs that were saved. So only a program that needs one
    // gets it.
    this.environment = contains(bytes, "os.UserHomeDir", "U") ? { HOME: "/tmp" } : {};
    // The package in the folder shardkv1 is called shardkv, so its program has both texts.
    this.sharded = (["shardkv1", "shardkv"] as const).find((name) => contains(bytes, `${name}.Test`, "T")) ?? null;
    if (!modules.has("lab") && !this.tests)
      throw new UnsuitableProgram(
        "This Go program has neither the file “splitbrain_test.go” nor tests in it. " +
          `Save that file in the directory of your Raft, and build there with ${BUILD}.`,
      );
    const { bytes: rewritten, ...exports } = rewrite(bytes);
    this.#module = new WebAssembly.Module(rewritten);
    this.#exports = exports;
    this.names = nameSection(sections);
    const first = this.takeMachine();
    this.initialMemory = first.save();
    this.lines = LineTable.of(first);
    this.giveBack(first);
  }

  /**
   * The variant of the key/value service that the program is; undefined for a Raft alone. Throws `UnsuitableProgram` if
   * it cannot be a server.
   */
  get service(): ServiceForm | undefined {
    // A service that dies in an `init` function cannot report its variant.
    if (this.#serviceOfFolder) this.#service ??= probe(this).service ?? this.#serviceOfFolder;
    return this.#service;
  }

  /** Creates a server process, which starts at its first event. All its random numbers come from the 32-bit `seed`. */
  boot(seed: number): Instance {
    const instance = Instance.boot(this, seed);
    instance.journal = this.#journalOf?.(seed) ?? null;
    return instance;
  }

  /** Describes the race behind a failure at the time `at`, in microseconds; empty if none is found. The engine calls it. */
  explainRace(at: number, servers: Uint16Array, repeatRun: () => boolean): string {
    if (!this.lines) return "";
    const failsAgain = (journalOf: (seed: number) => Journal): boolean => {
      // The remarks of a repetition are not those of the reported run.
      const remarks = this.takeRemarks();
      this.#journalOf = journalOf;
      try {
        return repeatRun();
      } finally {
        this.#journalOf = null;
        this.remarks = remarks;
      }
    };
    const failure = { at: 1000 * at, servers: [...servers], isOfService: this.service !== undefined, failsAgain };
    return explainRace(failure, this.lines).join("\n");
  }

  /** Creates a server process that continues from a snapshot. */
  restore(saved: Saved): Instance {
    return Instance.restore(this, saved);
  }

  /**
   * Returns and clears `refusal`. Call it after each run: a refused run has no verdict, although the engine reports a
   * failure.
   */
  takeRefusal(): string | null {
    const { refusal } = this;
    this.refusal = null;
    return refusal;
  }

  /** Returns and clears `remarks`. Call it after each run. */
  takeRemarks(): Remarks {
    const { remarks } = this;
    this.remarks = new Remarks();
    return remarks;
  }

  /**
   * Returns and clears only the limit in `remarks`. The engine calls it after each run. A guest cannot run without
   * parking, so a guess is a limit.
   */
  takeLimit(): Limit | null {
    return this.remarks.takeLimit();
  }

  /** Returns the `busyWaits` for a process on this machine; null if the program has no table of lines. */
  busyWaitsOn(machine: Machine, guessing: Guessing): BusyWaits | null {
    return this.lines && new BusyWaits(machine, this.lines, () => this.remarks, guessing);
  }

  /** Takes an idle machine, or makes a new one. Its memory may still hold an earlier process. */
  takeMachine(): Machine {
    return this.#idle.pop() ?? new Machine(this.#module, this.#exports);
  }

  /** Takes a machine from its process, and keeps it for the next one unless it has grown too large. */
  giveBack(machine: Machine): void {
    machine.user = null;
    if (machine.bytes.length <= MAX_POOLED_BYTES) this.#idle.push(machine);
  }
}

function serviceOfFolder(bytes: Uint8Array): ServiceForm | undefined {
  if (!contains(bytes, OF_A_SERVICE, "F")) return undefined;
  if (contains(bytes, `kvsrv1${OF_A_SERVICE}`, "F")) return "single";
  return contains(bytes, `kvraft1${OF_A_SERVICE}`, "F") ? "versions" : "sessions";
}

/**
 * Returns true if `bytes` contain `text`. `rarest` is a character of `text` that is rare in programs; the search looks
 * for it first, for speed.
 */
function contains(bytes: Uint8Array, text: string, rarest: string): boolean {
  const wanted = new TextEncoder().encode(text);
  const rare = rarest.charCodeAt(0);
  const offset = text.indexOf(rarest);
  for (let at = bytes.indexOf(rare); at >= 0; at = bytes.indexOf(rare, at + 1))
    if (wanted.every((byte, i) => bytes[at - offset + i] === byte)) return true;
  return false;
}
