// The contract between the scripts of this folder and their two hosts: mod.rs here, and `splitbrain stream`.

/** A job's place in its chain, as in core/src/protocols/mapreduce/programs/user_program.rs. */
export interface Position {
  readonly step?: number;
  readonly round?: number;
  readonly readsOriginal?: boolean;
  readonly output?: string;
  readonly counters?: readonly (readonly [string, number])[];
  readonly isDone?: boolean;
}

/** A setting of Hadoop. `step` counts from 0; without it, the setting applies to all steps. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly step?: number;
}

/** The task that makes a call. `start` and `length` are the bytes of a map's split in its file. */
export interface Task {
  readonly number: number;
  readonly reduces: number;
  readonly start: number;
  readonly length: number;
  readonly unsorted: boolean;
  readonly separatesAll?: boolean;
}

/** A program with all that it can read. user_program.rs describes the fields. */
export interface Module {
  readonly language?: "javascript" | "python";
  readonly code: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly params?: Readonly<Record<string, string>>;
  readonly position?: Position;
  readonly settings?: readonly Setting[];
  readonly repeatedParams?: Readonly<Record<string, readonly string[]>>;
  readonly binaryFiles?: Readonly<Record<string, string>>;
  readonly encodings?: Readonly<Record<string, string>>;
  readonly revision?: number;
  readonly hashSeed?: number;
  /** For Python: a seed from 1 that replaces both the task's and the program's own. */
  readonly otherSeed?: number;
  readonly task?: Task;
}

export interface Host {
  readonly module: Module;
  /** Runs a script under a file name that ends with `program`. */
  evaluate(code: string): void;
  /** Returns a top-level variable of the program. */
  lookUp(name: string): unknown;
  refuse(message: string): never;
  note(text: string): void;
  /** Evaluates advice.js, and calls its function with that of watch.js. */
  advisor(): Advisor;
  /** Takes a pair of map. Each part is a string, or JSON. */
  givePair(key: string, isJsonKey: boolean, value: string, isJsonValue: boolean): void;
  /** Takes a line of the output. */
  giveLine(line: string): void;
}

export interface Advisor {
  /** Returns what to append to the error about a line that does not parse. It may be empty. */
  onSyntax(line: string): string;
  /** Takes the error with which a program has failed to load, and rewords it if it hides its cause. */
  onLoad(error: Error, text: string, evaluate: Host["evaluate"]): Error;
  /** Returns a sentence for each function of a step that plainly mistakes its key for something else. */
  onStep(code: string, step: object): string[];
  /** Returns a sentence about the mistake that a call shows, with its line. It may make the call again. */
  onCall(code: string, step: object, call: Call): string | undefined;
  /** Makes a call again that has failed, and returns what it can tell of the cause. */
  onFailure(code: string, step: object, call: Call): Cause | undefined;
}

export type Advised = "map" | "combine" | "reduce";

type Emit = (key: unknown, value: unknown) => void;

/** A call of one of the program's functions. */
export interface Call {
  readonly name: Advised;
  readonly key: unknown;
  /** The record of `map`, or the key's values. */
  readonly data: unknown;
  /** The step's `emit`. The host drops its pairs. */
  readonly emit: Emit;
  /** False if the function has emitted, returned and counted nothing in its whole task. */
  readonly hasGiven: boolean;
}

/** The place of a mistake, from 1. Without `text`, it is only the place of a value that was refused. */
export interface Cause {
  readonly line: number;
  readonly column?: number;
  readonly text?: string;
}

export interface Step {
  /** Returns JSON with the `steps` of the program, `advice` on this one, and after a round the `next` position. */
  check(): string;
  /** Returns what `Advisor.onCall` says about a call of this step. */
  advise(call: Call): string | undefined;
  /** Returns what `Advisor.onFailure` says about a call of this step. */
  explain(call: Call): Cause | undefined;
  readonly emit: Emit;
  map(key: string, value: string, emit: Emit): void;
  readonly combine?: (key: unknown, values: unknown[]) => [text: string, isJson: boolean];
  readonly partition?: (key: unknown, n: number) => unknown;
  /** Gives its lines to the host, or returns a single result, which each host writes as it did in release 1.0. */
  reduce(key: unknown, values: unknown[]): string | undefined;
}

/** A row of a table. It has the lines from `first` up to but without `next`, which count from 0. */
export interface TableRow {
  readonly cells: readonly string[];
  readonly first: number;
  readonly next: number;
  /** Whether the text ends inside a quoted cell. `cells` then lacks that cell. */
  readonly isOpen: boolean;
}

export interface TableReader {
  /** The separators of cells, each with its name. */
  readonly SEPARATORS: Readonly<Record<string, string>>;
  /** Yields the rows that are not blank. With `onlyQuoted`, it saves the time for those without a quote. */
  splitRows(text: string, separator: string, options?: { onlyQuoted?: boolean }): Generator<TableRow>;
  /** The function that programs call. docs/reference/mapreduce-programs.md describes it. */
  parseRows(
    text: string,
    columns: Readonly<Record<string, "text" | "number" | "optional">>,
    separator?: string,
  ): Record<string, string | number>[];
}

export interface Collation {
  /** What to write in place of a call that is refused. */
  readonly REMEDY: string;
  compare(a: string, b: string, options?: Intl.CollatorOptions): number;
}

export interface NumberFormat {
  /** What to write in place of a call that is refused. */
  readonly REMEDY: string;
  format(number: number | bigint, options?: Intl.NumberFormatOptions): string;
}

export type MakeCollation = (refuse: Host["refuse"]) => Collation;
export type MakeNumberFormat = (refuse: Host["refuse"]) => NumberFormat;
export type ReplaceBuiltIns = (
  host: Pick<Host, "refuse">,
  loadCollation: () => MakeCollation,
  loadNumberFormat: () => MakeNumberFormat,
) => void;
export type MakeTableReader = () => TableReader;
export type UtcDate = (native: DateConstructor, refuse: Host["refuse"]) => unknown;
export type MakeWatcher = (notCode: RegExp) => object;
export type MakeAdvisor = (makeWatcher: MakeWatcher) => Advisor;
export type Load = (host: Host, utcDate: UtcDate, tables: MakeTableReader) => object;
export type Prepare = (host: Host) => (loaded: object) => Step;
