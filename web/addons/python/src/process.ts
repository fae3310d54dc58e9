// Runs one script as a process with limits, and records which part of its input it had read when it wrote each part of its output.

import { importsOf, type Role, type Script } from "@splitbrain/shared/jobs/scripts.js";
import { START } from "./clock.js";
import { FOLDER, MemoryFile, resolve } from "./files.js";
import { Exit, MAX_MEMORY_MIB, type Machine, type System, Unsupported } from "./machine.js";

/** As in core/src/protocols/mapreduce/programs/script.rs. */
export interface Failure {
  readonly kind: "program" | "thrown" | "wrong" | "fuel" | "output" | "memory" | "stack";
  readonly message: string;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
  readonly record?: number | undefined;
}

/** What `_splitbrain.main` does. Without a role it only checks the program. */
export interface Command {
  readonly scripts: readonly Script[];
  readonly script: Script;
  readonly isMrjob: boolean;
  readonly role?: Role;
  readonly step?: number;
  readonly files: Readonly<Record<string, string>>;
  readonly params: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
}

export interface Lines {
  /** The index of the piece of input: -1 before the first, and their number after the last. */
  readonly piece: number;
  readonly lines: readonly string[];
}

export interface Result {
  readonly stdout: readonly Lines[];
  readonly stderr: readonly Lines[];
  /** Its `record` is the piece at which the process ended. */
  readonly failure?: Failure | undefined;
  readonly notes: readonly string[];
  /** Of an mrjob job that was checked. */
  readonly steps?: readonly Step[] | undefined;
}

export interface Step {
  readonly name: string;
  readonly roles: readonly Role[];
  readonly sortsValues: boolean;
}

/** The calls and loop iterations that a process may take without reading input. A long input adds more. */
const STEPS = 100_000_000;
const STEPS_PER_BYTE = 100;
/** The time for the signal's handler to report the line. */
const LAST_STEPS = 500_000;
const SIGXCPU = 24;
const OUTPUT_BYTES = 16 << 20;
const OUTPUT_PER_BYTE = 32;
/** A JavaScript string must hold the answer. */
const MAX_OUTPUT_BYTES = 128 << 20;
const MAX_NOTES = 10;
const NEWLINE = 10;

const LIMITS: Partial<Record<Failure["kind"], string>> = {
  fuel: "the program ran for too long without reading input: look for a loop that never ends",
  output: "the program wrote too much: look for a loop that never ends",
  memory: `the program used more than ${MAX_MEMORY_MIB} MiB of memory`,
  stack: "the program recursed too deeply",
};

const encoder = new TextEncoder();

/** An output stream that remembers when each part was written. A line belongs to the piece in which it ends. */
class Output {
  readonly #file = new MemoryFile();
  readonly #ends = new Map<number, number>();

  constructor(readonly piece: () => number) {}

  write(bytes: Uint8Array): void {
    const newline = bytes.lastIndexOf(NEWLINE);
    if (newline >= 0) this.#ends.set(this.piece(), this.#file.length + newline);
    this.#file.write(bytes);
  }

  /** With `fatal`, throws a `TypeError` for bytes that are not UTF-8. */
  lines(fatal = false): Lines[] {
    if ((this.#file.bytes.at(-1) ?? NEWLINE) !== NEWLINE) this.write(Uint8Array.of(NEWLINE));
    const [{ bytes }, decoder] = [this.#file, new TextDecoder("utf-8", { fatal, ignoreBOM: true })];
    let start = 0;
    return Array.from(this.#ends, ([piece, end]) => {
      const lines = decoder.decode(bytes.subarray(start, end)).split("\n");
      start = end + 1;
      return { piece, lines };
    });
  }
}

/** No read of the standard input goes past the end of one of the `pieces`. */
export function runProcess(machine: Machine, { files, ...command }: Command, pieces: readonly string[]): Result {
  const { scripts, script, isMrjob, role } = command;
  const notes = new Set<string>();
  const note = (text: string) => notes.size < MAX_NOTES && notes.add(text);
  let [lastRead, begun, unread] = [-1, -1, new Uint8Array()];
  let [bytesRead, written, stepsLeft] = [0, 0, STEPS];
  let exceeded: Failure["kind"] | undefined;
  // mrjob reads ahead to find the end of a group, so it says when it begins the next.
  const piece = () => (isMrjob && role !== "mapper" ? begun : lastRead);
  const [stdout, stderr, reports] = [new Output(piece), new Output(piece), new Output(piece)];

  function read(most: number): Uint8Array {
    while (unread.length === 0 && lastRead < pieces.length) unread = encoder.encode(pieces[++lastRead]);
    const bytes = unread.subarray(0, most);
    unread = unread.subarray(most);
    bytesRead += bytes.length;
    if (bytes.length > 0 && !exceeded) stepsLeft = STEPS + STEPS_PER_BYTE * bytesRead;
    return bytes;
  }

  const texts = [...Object.entries(files), ...scripts.map(({ name, text }) => [name, text] as const)];
  const shortName = (path: string) => path.replace(`${FOLDER}/`, "");
  const system: System = {
    files: new Map(texts.map(([name, text]) => [resolve(name), new MemoryFile(encoder.encode(text))])),
    streams: [{ read }, stdout, stderr, reports, { write: () => (begun = lastRead) }],
    tick(steps) {
      stepsLeft -= steps;
      if (stepsLeft < -LAST_STEPS) throw new Exit(1);
      if (stepsLeft > 0 || stepsLeft + steps <= 0) return 0;
      exceeded ??= "fuel";
      return SIGXCPU;
    },
    charge(bytes) {
      written += bytes;
      const limit = Math.min(MAX_OUTPUT_BYTES, OUTPUT_BYTES + OUTPUT_PER_BYTE * bytesRead);
      if (written > limit && !exceeded) [exceeded, stepsLeft] = ["output", 1];
      if (written > limit + OUTPUT_BYTES) throw new Exit(1);
    },
    onMissing: (path) =>
      /^\/(?:lib|share)\/|\.pyc?$|>$/.test(path) ||
      note(`The program looks for the file ${shortName(path)}, which is not one of its side files.`),
    onDate: () => note(`The program reads the clock, which starts on ${START} in every task.`),
  };

  let failure: Failure | undefined;
  try {
    machine(modulesOf(scripts), `_splitbrain.main(${JSON.stringify(JSON.stringify(command))})`, system);
  } catch (error) {
    failure = failureOf(error, script.name);
  }
  for (const [path, { isWritten }] of system.files)
    if (isWritten) note(`The program writes the file ${shortName(path)}, which is deleted when the task ends.`);

  let [steps, output]: [Result["steps"], Lines[]] = [undefined, []];
  try {
    for (const line of reports.lines().flatMap(({ lines }) => lines)) {
      const report: Pick<Result, "failure" | "steps"> & { note?: string } = JSON.parse(line);
      if (report.note) note(report.note);
      [failure, steps] = [report.failure ?? failure, report.steps ?? steps];
    }
    if (!failure) output = stdout.lines(true);
  } catch {
    failure = { kind: "wrong", message: `${script.name} wrote bytes that are not UTF-8 text` };
  }
  const kind = exceeded ?? failure?.kind;
  if (kind) failure = { ...failure, kind, message: LIMITS[kind] ?? failure?.message ?? "", record: piece() };
  return { stdout: output, stderr: stderr.lines(), failure, notes: [...notes], steps };
}

function modulesOf(scripts: readonly Script[]): string[] {
  const names = scripts.flatMap(({ text }) => [
    ...importsOf(text),
    ...(text.includes("strptime") ? ["_strptime"] : []),
  ]);
  return [...new Set(names)].filter((module) => !scripts.some(({ name }) => name === `${module}.py`)).sort();
}

/** No message quotes the host, because hosts word their errors differently. */
function failureOf(error: unknown, name: string): Failure | undefined {
  if (error instanceof Exit)
    return error.status === 0 ? undefined : { kind: "thrown", message: `${name} exited with status ${error.status}` };
  if (error instanceof Unsupported) {
    const call = error.message.replace(/^_*(?:syscall_|emscripten_)?|_js$/g, "");
    return {
      kind: "program",
      message: `${name} needs the system call “${call}”, which is not supported: a task has only its input and its side files`,
    };
  }
  return {
    kind: /call stack|recursion/i.test(String(error)) ? "stack" : "thrown",
    message: `Python crashed while it ran ${name}`,
  };
}
