// One run of a Go test, from its start to its exit: the process of the test and, since 2026, the servers that it starts. They share the
// clock, the files and the output.

import { crashOf } from "../runtime/crash.js";
import type { Program } from "../runtime/program.js";
import { labFrameIn, labPlaceIn } from "../runtime/reason.js";
import { longLoopAt, type Remarks } from "../runtime/remarks.js";
import type { Attempt } from "../runtime/verdict.js";
import { type Pace, WorkClock } from "../runtime/work-clock.js";
import { EventQueue, MILLISECOND, Rng, SECOND } from "./event-queue.js";
import { traceOfExit } from "./exit-trace.js";
import { splitFields, textOf } from "./fields.js";
import { Sockets } from "./sockets.js";
import { type TestContext, TestProcess } from "./test-process.js";

/** How many calls of an endless loop are shown. The student's own may be far below those of Go's encoder. */
const MAX_FRAMES = 100;
/** The course's tester finds its servers by the last `src` in this path. */
const WORKING_DIRECTORY = "/src/lab";
/** The microseconds that a message between two processes takes. A call between two servers is four messages. */
const LATENCY = [20, 100] as const;
const START_DELAY = 2 * MILLISECOND;
/**
 * The course's tester fails when it shuts down a server that has ended by itself, which may be minutes later. So the test ends this long
 * after the server, unless the tester has killed it: a server may crash between its last checkpoint and its kill.
 */
const CRASH_GRACE = SECOND;
const FIRST_PID = 4000;

interface Server {
  readonly process: TestProcess;
  readonly parent: TestProcess;
  /** The name of its executable, such as `kvsrv1d`. */
  readonly title: string;
  /** The name by which the parent knows it. */
  readonly name: string;
}

export class TestRun implements Attempt, TestContext {
  readonly program: Program;
  readonly events = new EventQueue();
  readonly workClock: WorkClock;
  readonly lines: string[] = [];
  readonly remarks: Remarks;
  exitCode: number | null = null;
  trap: string | undefined;
  readonly #rng: Rng;
  readonly #sockets: Sockets<TestProcess>;
  readonly #tester: TestProcess;
  /** The servers that their parents have not killed. */
  readonly #servers = new Map<string, Server>();
  /** Why each of these has ended by itself, in the order of their ends. */
  readonly #crashes = new Map<Server, string>();
  #lastPid = FIRST_PID;
  #isOver = false;

  /** Runs the program with the command-line arguments `args`. */
  constructor(program: Program, seed: number, args: readonly string[], pace: Pace) {
    this.program = program;
    this.workClock = new WorkClock(pace);
    this.#rng = new Rng(~seed);
    this.#sockets = new Sockets(this.events, this.#rng, LATENCY);
    this.#tester = new TestProcess(this, seed);
    if (program.hasServers) this.#tester.process.identify(FIRST_PID, WORKING_DIRECTORY);
    try {
      this.#tester.start(["raft.test", ...args], {});
      while (!this.#isOver) if (!this.events.step()) this.#tester.reportDeadlock();
      if (this.exitCode !== 0) this.trap = [...this.#crashes.values()][0] ?? this.trap;
    } finally {
      for (const { process } of this.#servers.values()) process.kill();
      this.#tester.kill();
      this.remarks = program.takeRemarks();
    }
  }

  get output(): string {
    return this.lines.join("\n");
  }

  get seconds(): number {
    return this.events.now / SECOND;
  }

  onLine(line: string): void {
    this.lines.push(line);
  }

  onRecord(process: TestProcess, kind: string, name: string, fields: readonly Uint8Array[]): void {
    if (kind === "data") this.#sockets.write(process, name, fields);
    else if (kind === "close") this.#sockets.close(process, name);
    else if (kind === "listen") this.#sockets.listeners.set(name, process);
    else if (kind === "unlisten") this.#sockets.listeners.delete(name);
    else if (kind === "dial") this.#dial(process, name, textOf(fields[0]));
    else if (kind === "start") this.events.after(0, () => this.#start(process, name, fields));
    else if (kind === "kill") this.#kill(name);
  }

  onEnd(process: TestProcess, error?: unknown): void {
    const server = [...this.#servers.values()].find((known) => known.process === process);
    const trapLines = error === undefined ? [] : this.#describeTrap(process, error);
    this.lines.push(...trapLines);
    if (server === undefined || error !== undefined) {
      this.exitCode = process.process.exitCode;
      this.trap = trapLines[0];
      this.#isOver = true;
      return;
    }
    const crash = this.#describeExit(server);
    this.lines.push(crash);
    this.#crashes.set(server, crash);
    this.#announceEnd(server, process.process.exitCode === 0 ? "" : `exit status ${process.process.exitCode}`);
    this.events.after(CRASH_GRACE, () => {
      this.#isOver ||= this.#crashes.has(server);
    });
  }

  #dial(process: TestProcess, connection: string, address: string): void {
    const isAccepted = this.#sockets.dial(process, connection, address, ["dial", address, connection]);
    this.events.after(0, () => process.send(isAccepted ? "connected" : "refused", connection));
  }

  /** Starts a server. The fields are its working directory, its arguments and its environment variables. */
  #start(parent: TestProcess, name: string, fields: readonly Uint8Array[]): void {
    const [args = [], settings = []] = fields.slice(1).map((list) => splitFields(list).map(textOf));
    const environment = Object.fromEntries(settings.map((setting) => setting.split(/=(.*)/s, 2)));
    const process = new TestProcess(this, this.#rng.bits());
    process.process.identify(++this.#lastPid, WORKING_DIRECTORY);
    this.#servers.set(name, { process, parent, name, title: args[0]?.split("/").at(-1) ?? "" });
    this.events.after(START_DELAY, () => process.start(args, environment));
    parent.send("started", name, String(this.#lastPid));
  }

  #kill(name: string): void {
    const server = this.#servers.get(name);
    if (server === undefined) return;
    this.#servers.delete(name);
    if (this.#crashes.delete(server)) return;
    server.process.kill();
    this.#announceEnd(server, "signal: killed");
  }

  /** Tells a server's peers and its parent that it has ended. `status` is the error of Go's `Wait`. */
  #announceEnd({ process, parent, name }: Server, status: string): void {
    this.#sockets.leave(process);
    this.events.after(0, () => parent.send("exited", name, status));
  }

  /** Returns a line that says how and where a server has exited. A panic has printed that itself. */
  #describeExit({ process: { process, lastLine }, title }: Server): string {
    const trace = this.program.lines ? traceOfExit(process.machine, this.program.lines) : "";
    if (!/^log\.(\(\*Logger\)\.)?Fatal/m.test(trace))
      return `the server ${title} has exited with code ${process.exitCode}${labFrameIn(trace)}`;
    // A log that goes elsewhere has printed nothing, and an older line would mislead.
    const isFresh = lastLine.text !== "" && process.now - lastLine.at < 10 * MILLISECOND;
    const message = isFresh ? `: ${lastLine.text.replace(/^[\d/]{10} [\d:.]+ /, "")}` : "";
    return `the server ${title} has called log.Fatal${labFrameIn(trace)}${message}`;
  }

  /** Returns the lines that say why and where a process has trapped. The work clock makes it trap in an endless loop. */
  #describeTrap({ process }: TestProcess, error: unknown): string[] {
    const { isSpent, reason, functions } = crashOf(error, process, this.program.names);
    if (isSpent && this.workClock.isTooCostly) return [];
    const trace = isSpent ? this.program.lines?.trace(process.machine, MAX_FRAMES) : undefined;
    if (isSpent) this.program.remarks.limit ??= longLoopAt(labPlaceIn(trace ?? ""));
    if (trace) return [`stopped: a loop never waits${labFrameIn(trace)}`, ...trace.split("\n")];
    return [`stopped: ${reason}. It was in`, ...functions.map((name) => `    ${name}`)];
  }
}
