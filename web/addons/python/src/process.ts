// Runs one script as a process with limits, and records which part of its input it had read when it wrote each part of
// its output.

import { fromBase64 } from "@splitbrain/shared/base64.js";
import { importsOf, type Role, type Script } from "@splitbrain/shared/jobs/scripts.js";
import { FOLDER, MemoryFile, resolve } from "./files.js";
import { Exit, MAX_MEMORY_MIB, type Machine, type System, Unsupported } from "./machine.js";
import { pieceEncoder, utf8 } from "./system/encodings.js";

/** Why a process has failed, as in core/src/protocols/mapreduce/programs/script.rs. */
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
  /** Absent in a stored run of release 1.1, as are all the fields below. Such a command runs in the frozen runtime. */
  readonly language?: string | undefined;
  readonly settings?: readonly { name: string; value: string; step?: number | null | undefined }[] | undefined;
  /** Hadoop's current names of settings, by their old ones. */
  readonly newNames?: Readonly<Record<string, string>> | undefined;
  readonly repeatedParams?: Readonly<Record<string, readonly string[]>> | undefined;
  /** Side files in base64. */
  readonly binaryFiles?: Readonly<Record<string, string>> | undefined;
  /** The codecs of the text files that are not plain UTF-8. */
  readonly encodings?: Readonly<Record<string, string>> | undefined;
  /** The codec of the file that the standard input comes from, unless that is plain UTF-8. */
  readonly encoding?: string | undefined;
  /** True if the standard input begins with the first line of that file. */
  readonly startsFile?: boolean | undefined;
  /** The module's revision. */
  readonly revision?: number | undefined;
  /** The seed of the process's random numbers. All processes without one get the same numbers. */
  readonly seed?: number | undefined;
  /** True if `random.seed` has no effect. */
  readonly ignoresOwnSeed?: boolean;
  /** The value of `PYTHONHASHSEED`, by default 0. */
  readonly hashSeed?: number | undefined;
  /** The milliseconds by which the date is later than usual. */
  readonly dateOffset?: number;
}

export interface Lines {
  /** The index of the piece of input: -1 before the first, and their number after the last. */
  readonly piece: number;
  readonly lines: readonly string[];
}

export interface Result {
  readonly stdout: readonly Lines[];
  readonly stderr: readonly Lines[];
  /** Why the process has failed. Its `record` is the piece at which the process ended. */
  readonly failure?: Failure | undefined;
  readonly notes: readonly string[];
  /** Reasons why the job would fail or be wrong on a cluster. */
  readonly warnings?: readonly string[];
  /** The steps that an mrjob job reports when it is checked. */
  readonly steps?: readonly Step[] | undefined;
  /** True if the process has drawn random numbers. */
  readonly isRandom?: boolean | undefined;
  /** True if the process has asked for the date. */
  readonly readsDate?: boolean;
  /** True if the process has ended without reading from its standard input. */
  readonly ignoresInput?: boolean | undefined;
  /** True if a protocol of mrjob has read input in Windows-1252 as Latin-1. */
  readonly readsLatin1?: boolean | undefined;
}

export interface Step {
  readonly name: string;
  readonly roles: readonly Role[];
  readonly sortsValues: boolean;
  /** The settings and the partitioner's class that an mrjob job states for this step. */
  readonly jobconf?: Readonly<Record<string, string>>;
  readonly partitioner?: string | null;
}

/** A line that `_splitbrain.report` writes. */
interface Report extends Pick<Result, "failure" | "steps" | "isRandom" | "readsLatin1"> {
  readonly note?: string;
  readonly warning?: string;
}

/** The calls and loop iterations that a process may take without reading input. A long input adds more. */
const STEPS = 100_000_000;
const STEPS_PER_BYTE = 100;
/** The steps that a process gets beyond its limit, so that the signal's handler can report the line. */
const LAST_STEPS = 500_000;
const SIGXCPU = 24;
/** The bytes that a process may write without reading input. A long input adds more. */
const OUTPUT_BYTES = 16 << 20;
const OUTPUT_PER_BYTE = 32;
/** No input raises the limit further, because a JavaScript string must hold the answer. */
const MAX_OUTPUT_BYTES = 128 << 20;
const MAX_NOTES = 10;
const NEWLINE = 10;

/** Python looks for these files on its own: libraries, modules, and sources such as `<string>`. */
const PYTHONS_OWN_PATHS = /^\/(?:lib|share)\/|\.pyc?$|>$/;
const SQLITES_OWN_PATHS = /-(?:journal|wal)$|^\/(?:var|usr)\/tmp$|^\/dev\/urandom$/;

const SHARED_NUMBERS = "Every task gets the same sequence of random numbers.";
const OWN_NUMBERS =
  "Each task draws its own random numbers, unless the program sets a seed. Here they are the same in every run.";

const LIMIT_MESSAGES: Partial<Record<Failure["kind"], string>> = {
  fuel: "the program ran for too long without reading input: look for a loop that never ends",
  output: "the program wrote too much: look for a loop that never ends",
  memory: `the program used more than ${MAX_MEMORY_MIB} MiB of memory`,
  stack: "the program passed the limit of Splitbrain's Python on nested calls: write the recursion as a loop",
};

/** Counts the steps and the output of a process, and ends it if it exceeds a limit. */
class Limits {
  /** The first limit that the process has exceeded. */
  exceeded: Failure["kind"] | undefined;
  #stepsLeft = STEPS;
  #bytesRead = 0;
  #bytesWritten = 0;

  /** Counts bytes of input. Reading renews the steps, unless a limit is already exceeded. */
  countInput(bytes: number): void {
    this.#bytesRead += bytes;
    if (bytes > 0 && !this.exceeded) this.#stepsLeft = STEPS + STEPS_PER_BYTE * this.#bytesRead;
  }

  /** Counts steps. Returns `SIGXCPU` at the moment when they run out, and otherwise 0. */
  countSteps(steps: number): number {
    const hadSteps = this.#stepsLeft > 0;
    this.#stepsLeft -= steps;
    if (this.#stepsLeft < -LAST_STEPS) throw new Exit(1);
    if (this.#stepsLeft > 0 || !hadSteps) return 0;

    this.exceeded ??= "fuel";
    return SIGXCPU;
  }

  countOutput(bytes: number): void {
    this.#bytesWritten += bytes;
    const limit = Math.min(MAX_OUTPUT_BYTES, OUTPUT_BYTES + OUTPUT_PER_BYTE * this.#bytesRead);
    if (this.#bytesWritten > limit && !this.exceeded) {
      this.exceeded = "output";
      // The next step sends the signal, whose handler reports the line.
      this.#stepsLeft = 1;
    }
    if (this.#bytesWritten > limit + OUTPUT_BYTES) throw new Exit(1);
  }
}

/** The standard input. No read goes past the end of one of its pieces. */
class Input {
  /** The index of the piece that was read last: -1 before the first, and their number after the last. */
  piece = -1;
  #unread: Uint8Array = new Uint8Array();

  constructor(
    private readonly pieces: number,
    private readonly bytesOf: (piece: number) => Uint8Array,
    private readonly limits: Limits,
  ) {}

  read(most: number): Uint8Array {
    while (this.#unread.length === 0 && this.piece < this.pieces) {
      this.piece++;
      this.#unread = this.bytesOf(this.piece);
    }

    const bytes = this.#unread.subarray(0, most);
    this.#unread = this.#unread.subarray(most);
    this.limits.countInput(bytes.length);
    return bytes;
  }
}

/** An output stream that remembers when each part was written. A line belongs to the piece in which it ends. */
class Output {
  readonly #file = new MemoryFile();
  /** For each piece, the offset of the last line break that was written during it. */
  readonly #ends = new Map<number, number>();

  constructor(readonly piece: () => number) {}

  write(bytes: Uint8Array): void {
    const newline = bytes.lastIndexOf(NEWLINE);
    if (newline >= 0) this.#ends.set(this.piece(), this.#file.length + newline);
    this.#file.write(bytes);
  }

  /** Returns the lines of each piece. With `fatal`, throws a `TypeError` for bytes that are not UTF-8. */
  lines(fatal = false): Lines[] {
    const lastByte = this.#file.bytes.at(-1) ?? NEWLINE;
    if (lastByte !== NEWLINE) this.write(Uint8Array.of(NEWLINE));

    const { bytes } = this.#file;
    const decoder = new TextDecoder("utf-8", { fatal, ignoreBOM: true });
    const pieces: Lines[] = [];
    let start = 0;
    for (const [piece, end] of this.#ends) {
      const text = decoder.decode(bytes.subarray(start, end));
      pieces.push({ piece, lines: text.split("\n") });
      start = end + 1;
    }
    return pieces;
  }
}

/** Runs a command with `pieces` as its standard input. */
export function runProcess(
  machine: Machine,
  { files, binaryFiles, startsFile = false, hashSeed = 0, dateOffset, ...command }: Command,
  pieces: readonly string[],
): Result {
  const { scripts, script, isMrjob, role, encoding = "utf-8" } = command;
  const bytesOf = pieceEncoder(pieces, encoding, startsFile);
  if (!bytesOf) {
    const message = `the input cannot be written in its encoding, ${encoding}: save the file as UTF-8`;
    return { stdout: [], stderr: [], notes: [], failure: { kind: "program", message } };
  }

  const notes = new Set<string>();
  const note = (text: string) => {
    if (notes.size < MAX_NOTES) notes.add(text);
  };

  const limits = new Limits();
  const stdin = new Input(pieces.length, bytesOf, limits);
  // mrjob reads ahead to find the end of a group, so it says when it begins the next.
  let startOfGroup = -1;
  const groupStarts = {
    write() {
      startOfGroup = stdin.piece;
    },
  };
  const piece = () => (isMrjob && role !== "mapper" ? startOfGroup : stdin.piece);
  const stdout = new Output(piece);
  const stderr = new Output(piece);
  const reports = new Output(piece);

  let isRandom = false;
  let readsDate = false;
  const system: System = {
    files: filesOf({ files, binaryFiles, scripts }),
    // `_splitbrain.py` knows the last two as the descriptors `REPORTS` and `GROUP_STARTS`.
    streams: [stdin, stdout, stderr, reports, groupStarts],
    tick: (steps) => limits.countSteps(steps),
    charge: (bytes) => limits.countOutput(bytes),
    onMissing(path) {
      const isOwn = PYTHONS_OWN_PATHS.test(path) || (command.language && SQLITES_OWN_PATHS.test(path));
      if (!isOwn) note(missingNote(path));
    },
    onCreated: (path) => notes.delete(missingNote(path)),
    seed: command.seed,
    onRandom() {
      isRandom = true;
    },
    dateOffset,
    onDate() {
      readsDate = true;
    },
  };

  const run = command.language ? machine.current(hashSeed) : machine.frozen;
  let failure: Failure | undefined;
  try {
    const encodings = ofSideFiles(command.encodings, system.files);
    // The command is passed as JSON, and that text as a string literal.
    const literal = JSON.stringify(JSON.stringify({ ...command, encodings }));
    run(modulesOf(command), `_splitbrain.main(${literal})`, system);
  } catch (error) {
    failure = failureOf(error, script.name);
  }
  for (const [path, { isWritten }] of system.files)
    if (isWritten) note(`The program writes the file ${shortName(path)}, which is deleted when the task ends.`);

  const warnings = new Set<string>();
  let steps: Result["steps"];
  let readsLatin1 = false;
  let output: Lines[] = [];
  try {
    for (const line of reports.lines().flatMap(({ lines }) => lines)) {
      const report: Report = JSON.parse(line);
      if (report.note) note(report.note);
      if (report.warning && warnings.size < MAX_NOTES) warnings.add(report.warning);
      failure = report.failure ?? failure;
      steps = report.steps ?? steps;
      if (report.isRandom) isRandom = true;
      if (report.readsLatin1) readsLatin1 = true;
    }
    if (!failure) output = stdout.lines(true);
  } catch {
    failure = { kind: "wrong", message: `${script.name} wrote bytes that are not UTF-8 text` };
  }

  if (isRandom && role) note(command.seed === undefined ? SHARED_NUMBERS : OWN_NUMBERS);

  // An exceeded limit is the cause of any failure that follows. That failure still has the line.
  const kind = limits.exceeded ?? failure?.kind;
  if (kind) {
    const message = LIMIT_MESSAGES[kind] ?? failure?.message ?? "";
    failure = { ...failure, kind, message, record: piece() };
  }
  return {
    stdout: output,
    stderr: stderr.lines(),
    failure,
    notes: [...notes],
    warnings: [...warnings],
    steps,
    isRandom,
    readsDate,
    ignoresInput: stdin.piece < 0,
    readsLatin1,
  };
}

/** Returns true if two processes have printed other lines, or have failed at another record. */
export function differ(one: Result, other: Result): boolean {
  const textOf = ({ stdout }: Result) => stdout.flatMap(({ lines }) => lines).join("\n");
  return one.failure?.record !== other.failure?.record || textOf(one) !== textOf(other);
}

/** Returns the files of the working folder: the side files and the scripts. */
function filesOf(command: Pick<Command, "files" | "binaryFiles" | "scripts">): Map<string, MemoryFile> {
  const files = new Map<string, MemoryFile>();
  const add = (name: string, bytes: Uint8Array) => files.set(resolve(name), new MemoryFile(bytes));
  for (const [name, text] of Object.entries(command.files)) add(name, utf8(text));
  for (const [name, base64] of Object.entries(command.binaryFiles ?? {})) add(name, fromBase64(base64));
  for (const { name, text } of command.scripts) add(name, utf8(text));
  return files;
}

/** Leaves out the encodings of the inputs, which a process cannot open. */
function ofSideFiles(encodings: Command["encodings"], files: System["files"]): Command["encodings"] {
  return encodings && Object.fromEntries(Object.entries(encodings).filter(([name]) => files.has(resolve(name))));
}

const missingNote = (path: string): string =>
  `The program looks for the file ${shortName(path)}, which is not one of its side files.`;

const shortName = (path: string): string => path.replace(`${FOLDER}/`, "");

/** Returns the modules that the scripts need, apart from the scripts themselves. */
function modulesOf({ scripts, encodings = {} }: Pick<Command, "scripts" | "encodings">): string[] {
  const modules = new Set(scripts.flatMap(({ text }) => importsOf(text)));
  // `strptime` imports this module at its first call.
  if (scripts.some(({ text }) => text.includes("strptime"))) modules.add("_strptime");
  if (Object.keys(encodings).length > 0) modules.add("_file_encodings");

  const isScript = (module: string) => scripts.some(({ name }) => name === `${module}.py`);
  return [...modules].filter((module) => !isScript(module)).sort();
}

/** Translates what a process has thrown. No message quotes the host, because hosts word their errors differently. */
function failureOf(error: unknown, name: string): Failure | undefined {
  if (error instanceof Exit)
    return error.status === 0 ? undefined : { kind: "thrown", message: `${name} exited with status ${error.status}` };

  if (error instanceof Unsupported) {
    return {
      kind: "program",
      message: `${name} needs the system call “${error.message}”, which is not supported: a task has only its input and its side files`,
    };
  }

  const isStackOverflow = /call stack|recursion/i.test(String(error));
  return { kind: isStackOverflow ? "stack" : "thrown", message: `Python crashed while it ran ${name}` };
}
