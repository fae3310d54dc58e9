// One run of a Go test, from its start to its exit: the process of the test and, since 2026, the servers that it
// starts. They share the clock, the files and the output.

import { Observer } from "../diagnosis/observer.js";
import { crashOf } from "../runtime/crash.js";
import type { Program } from "../runtime/program.js";
import { isTimedOut, labFrameIn, labPlaceIn } from "../runtime/reason.js";
import { type Limit, lacking, longLoopAt, MEMORY_LIMIT, type Remarks } from "../runtime/remarks.js";
import type { Attempt } from "../runtime/verdict.js";
import { type Pace, WorkClock } from "../runtime/work-clock.js";
import { EventQueue, MILLISECOND, Rng, SECOND } from "./event-queue.js";
import { traceOfExit } from "./exit-trace.js";
import { splitFields, textOf } from "./fields.js";
import { DISK_FOR_LOGS, Files } from "./files.js";
import { Sockets } from "./sockets.js";
import { SystemCalls } from "./system-calls.js";
import { type TestContext, TestProcess } from "./test-process.js";
import { OTHER_PROGRAMS } from "./unsupported.js";

/** How many calls of an endless loop are shown. The student's own may be far below those of Go's encoder. */
const MAX_FRAMES = 100;
/** The course's tester finds its servers by the last `src` in this path. */
const WORKING_DIRECTORY = "/src/lab";
/** The microseconds that a message between two processes takes. A call between two servers is four messages. */
const LATENCY = [20, 100] as const;
const START_DELAY = 2 * MILLISECOND;
/**
 * The course's tester fails when it shuts down a server that has ended by itself, which may be minutes later. So the
 * test ends this long after the server, unless the tester has killed it: a server may crash between its last checkpoint
 * and its kill.
 */
const CRASH_GRACE = SECOND;
/**
 * The most memory that all servers of a test may have together. A sharded service has about 25 of them, with 15 MiB
 * each.
 */
const MAX_MEMORY = 1024 * 1024 * 1024;
const WAITS_FOR_LOCK = /^goroutine \d+ \[sync\.(RW)?Mutex\.R?Lock/;

const NO_SERVERS: Limit = {
  cause: "built without servers",
  why: "the test starts servers that are not in this program. Build it with “splitbrain test --own --save-program lab.wasm” and the folder of your lab.",
};
/** The time that a test gets after a known message of failure, to clean up and to write its history. */
const TIME_TO_END = SECOND;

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
  readonly files: Files;
  readonly lines: string[] = [];
  readonly observer = new Observer();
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
  #lastPid = 0;
  #isOver = false;

  /** Runs the program with the command-line arguments `args`. */
  constructor(program: Program, seed: number, args: readonly string[], pace: Pace) {
    this.program = program;
    this.workClock = new WorkClock(pace);
    this.#rng = new Rng(~seed);
    this.#sockets = new Sockets(this.events, this.#rng, LATENCY);
    this.files = new Files({ ...DISK_FOR_LOGS, directories: ["/tmp", "/src", WORKING_DIRECTORY] }, this.events);
    this.#tester = this.#newProcess(seed, WORKING_DIRECTORY);
    if (program.hasServers) this.#watchMemory();
    try {
      this.#tester.start(["raft.test", ...args], program.environment);
      while (!this.#isOver && !this.#missesServers) if (!this.events.step()) this.#tester.reportDeadlock();
      if (this.#missesServers) program.remarks.limit = NO_SERVERS;
      if (this.exitCode !== 0) this.trap = [...this.#crashes.values()][0] ?? this.trap;
      this.remarks = program.takeRemarks();
      if (this.#servers.size > 0 && isTimedOut(this.output)) this.#askForStacks();
    } finally {
      for (const { process } of this.#servers.values()) process.kill();
      this.#tester.kill();
      // What the servers did after the end of the test does not count.
      program.takeRemarks();
    }
  }

  get output(): string {
    return this.lines.join("\n");
  }

  get seconds(): number {
    return this.events.now / SECOND;
  }

  onLine(line: string, at: number): void {
    this.lines.push(line);
    if (this.observer.read(line, at)) this.events.at(at + TIME_TO_END, () => this.#stopFailedTest());
  }

  onRandom(process: TestProcess, bytes: Uint8Array): void {
    if (process === this.#tester) this.observer.strings.add(bytes, process.process.now);
  }

  onRecord(process: TestProcess, kind: string, name: string, fields: readonly Uint8Array[]): void {
    if (kind === "data") this.#sockets.write(process, name, fields);
    else if (kind === "close") this.#sockets.close(process, name);
    else if (kind === "listen") this.#sockets.listeners.set(name, process);
    else if (kind === "unlisten") this.#sockets.listeners.delete(name);
    else if (kind === "dial") this.#dial(process, name, textOf(fields[0]));
    else if (kind === "start") this.events.after(0, () => this.#start(process, name, fields));
    else if (kind === "kill") this.#kill(name);
    else if (kind === "missing") this.#giveUp(lacking(`the program ${textOf(fields[0])}`));
    else if (kind === "stacks") this.#addStacks(textOf(fields[0]));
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

  /**
   * Whether the tester has tried to start a server in a program that has none. It would go on without it until its
   * time-out.
   */
  get #missesServers(): boolean {
    return this.program.lacksServers && this.#tester.process.lacked === OTHER_PROGRAMS;
  }

  #newProcess(seed: number, directory: string): TestProcess {
    const pid = ++this.#lastPid;
    return new TestProcess(this, seed, new SystemCalls(this.files, { name: String(pid), pid, directory }));
  }

  #giveUp(limit: Limit): void {
    this.program.remarks.limit ??= limit;
    this.#isOver = true;
  }

  /** Ends the run if its servers have too much memory. Otherwise it looks again in a second. */
  #watchMemory(): void {
    const running = [...this.#servers.values()].filter(({ process }) => !process.hasEnded);
    if (running.reduce((sum, { process }) => sum + process.process.machine.size, 0) > MAX_MEMORY)
      this.#giveUp(MEMORY_LIMIT);
    else this.events.after(SECOND, () => this.#watchMemory());
  }

  /** After a time-out Go prints only the goroutines of the tester, but a deadlock is in a server. */
  #askForStacks(): void {
    const { exitCode, trap } = this;
    for (const { process } of this.#servers.values()) process.send("stacks", "");
    // The verdict is fixed, whatever a server does now.
    this.exitCode = exitCode;
    this.trap = trap;
  }

  #addStacks(stacks: string): void {
    const locked = stacks.split("\n\n").filter((trace) => WAITS_FOR_LOCK.test(trace));
    if (locked.length === 0) return;
    const text = ["", "These goroutines of a server wait for a lock:", ...locked].join("\n\n");
    for (const line of text.split("\n").slice(1)) this.lines.push(line);
  }

  /**
   * A client that fails leaves its test waiting for it until the time-out, and the other clients would compute for
   * minutes.
   */
  #stopFailedTest(): void {
    this.lines.push("--- FAIL: the test has failed but has not ended, so it is stopped");
    this.#isOver = true;
  }

  #dial(process: TestProcess, connection: string, address: string): void {
    const isAccepted = this.#sockets.dial(process, connection, address, ["dial", address, connection]);
    this.events.after(0, () => process.send(isAccepted ? "connected" : "refused", connection));
  }

  /** Starts a server. The fields are its working directory, its arguments and its environment variables. */
  #start(parent: TestProcess, name: string, fields: readonly Uint8Array[]): void {
    const [args = [], settings = []] = fields.slice(1).map((list) => splitFields(list).map(textOf));
    const environment = Object.fromEntries(settings.map((setting) => setting.split(/=(.*)/s, 2)));
    const process = this.#newProcess(this.#rng.bits(), parent.process.system.path(textOf(fields[0]) || "."));
    this.#servers.set(name, { process, parent, name, title: args[0]?.split("/").at(-1) ?? "" });
    this.events.after(START_DELAY, () => process.start(args, environment));
    parent.send("started", name, String(this.#lastPid));
  }

  #kill(name: string): void {
    const server = this.#servers.get(name);
    if (server === undefined) return;
    this.#servers.delete(name);
    server.process.kill();
    if (this.#crashes.delete(server)) return;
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

  /**
   * Returns the lines that say why and where a process has trapped. The work clock makes it trap in an endless loop.
   */
  #describeTrap({ process }: TestProcess, error: unknown): string[] {
    const { isOutOfWork, reason, functions } = crashOf(error, process, this.program.names);
    if (isOutOfWork && this.workClock.isTooCostly) return [];
    const trace = isOutOfWork ? this.program.lines?.trace(process.machine, MAX_FRAMES) : undefined;
    if (isOutOfWork) this.program.remarks.limit ??= longLoopAt(labPlaceIn(trace ?? ""));
    if (trace) return [`stopped: a loop never waits${labFrameIn(trace)}`, ...trace.split("\n")];
    return [`stopped: ${reason}. It was in`, ...functions.map((name) => `    ${name}`)];
  }
}
