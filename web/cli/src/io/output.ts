// The one place that writes and removes files outside our temporary folders. It touches only what Splitbrain wrote and
// nobody has changed: never an input, and nothing through a symbolic link. A file is written whole or not at all, also
// if the process is killed.
//
// A folder of results has a manifest, a hidden file with the hash of each file that was written there. A single file is
// recognised by its contents.

import { createHash, randomBytes } from "node:crypto";
import {
  accessSync,
  appendFileSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import { reasonOf, UsageError } from "../command.js";
import { isInput } from "./input.js";

type Contents = string | Uint8Array;

/** Returns true if Splitbrain wrote the file with these contents. It may throw for contents that it cannot parse. */
export type Recogniser = (contents: Buffer, path: string) => boolean;

const MANIFEST = ".splitbrain-files";
const HEADING = "# Splitbrain wrote these files. It replaces or removes one only while it has this hash.";
const TEMPORARY = /^\.splitbrain-[0-9a-f]{16}\.part$/;

/** Returns the SHA-256 of a text or of bytes, in hexadecimal. */
export const hashOf = (contents: Contents): string => createHash("sha256").update(contents).digest("hex");

/** Checks that a single file can be written, and returns the function that writes it. Both throw `UsageError`. */
export function outputFile(path: string, isOurs: Recogniser): (contents: Contents) => void {
  if (isStream(path)) return (contents) => orUsageError(path, () => appendFileSync(path, contents));
  // An empty file, as `mktemp` makes it, has nothing to lose.
  const check = () => refuseForeign(path, (contents) => contents.length === 0 || isOurs(contents, path));
  check();
  orUsageError(path, () => probe(dirname(path)));
  return (contents) => {
    check();
    writeWhole(path, contents);
  };
}

/** A folder of results. It is created when the first file is written. All methods throw `UsageError`. */
export class OutputFolder {
  /** For each name in the manifest, its hashes. There are two while a file is being replaced. */
  #hashes = new Map<string, Set<string>>();
  /**
   * The lines that the manifest lacks for files which `isUnlisted` has recognised. That can depend on files which are
   * about to go.
   */
  readonly #adopted = new Set<string>();

  /**
   * `isUnlisted` recognises our files that no manifest lists. A folder with a `parent` is named by us, and must not be
   * a link.
   */
  constructor(
    readonly path: string,
    private readonly isUnlisted: Recogniser,
    private readonly parent?: OutputFolder,
  ) {}

  subfolder(name: string): OutputFolder {
    return new OutputFolder(join(this.path, name), this.isUnlisted, this);
  }

  /** Returns the names of all entries that are not hidden, ours or not. */
  names(): string[] {
    return this.#entries().filter((name) => !name.startsWith("."));
  }

  hasManifest(): boolean {
    return existsSync(join(this.path, MANIFEST));
  }

  /** Returns the names in the manifest. */
  listed(): string[] {
    this.#load();
    return [...this.#hashes.keys()];
  }

  /** Checks that files with these names can be written. It changes nothing. */
  check(names: readonly string[]): void {
    this.#load();
    for (const name of names) this.#refuseForeign(name);
    let nearest = resolve(this.path);
    while (!entryAt(nearest) && dirname(nearest) !== nearest) nearest = dirname(nearest);
    orUsageError(this.path, () => probe(nearest));
  }

  /** Writes a file, and returns its path. */
  write(name: string, contents: Contents): string {
    const path = join(this.path, name);
    this.#refuseLinks();
    this.#refuseForeign(name);
    orUsageError(this.path, () => mkdirSync(this.path, { recursive: true }));
    this.#append([lineOf(name, hashOf(contents))]);
    writeWhole(path, contents);
    return path;
  }

  /** Makes sure that the manifest lists those of these files that are ours, and returns their names. */
  adopt(names: readonly string[]): string[] {
    this.#load();
    const ours = [...new Set(names)].filter(
      (name) => obstacleAt(join(this.path, name), (contents) => this.#isOurs(name, contents)) === null,
    );
    this.#append([]);
    return ours;
  }

  /** Removes those of these files that are ours, in this order. Any other stays. */
  remove(names: readonly string[]): void {
    for (const path of this.adopt(names).map((name) => join(this.path, name)))
      orUsageError(path, () => rmSync(path, { force: true }));
  }

  /** Removes what a killed process has left half written. No other process may be writing into the folder. */
  removeTemporary(): void {
    for (const name of this.#entries().filter((name) => TEMPORARY.test(name)))
      orUsageError(this.path, () => rmSync(join(this.path, name)));
  }

  /** Sorts the manifest and drops its outdated lines, so that the same files give the same bytes. */
  compact(): void {
    this.#load();
    if (this.#hashes.size === 0) return;
    const lines = [...this.#hashes].flatMap(([name, hashes]) => {
      const path = join(this.path, name);
      if (!entryAt(path)?.isFile()) return [];
      const now = hashes.size > 1 ? hashOf(readFileSync(path)) : "";
      return (hashes.has(now) ? [now] : [...hashes]).map((hash) => lineOf(name, hash));
    });
    writeWhole(join(this.path, MANIFEST), textOf([HEADING, ...lines.sort()]));
  }

  #refuseForeign(name: string): void {
    refuseForeign(join(this.path, name), (contents) => this.#isOurs(name, contents));
  }

  #isOurs(name: string, contents: Buffer): boolean {
    const hash = hashOf(contents);
    // Another process may have written the file since the manifest was read.
    if (!this.#hashes.get(name)?.has(hash)) this.#load();
    const listed = this.#hashes.get(name);
    if (listed) return listed.has(hash);
    if (!this.isUnlisted(contents, join(this.path, name))) return false;
    this.#adopted.add(lineOf(name, hash));
    this.#remember(lineOf(name, hash));
    return true;
  }

  #refuseLinks(): void {
    if (!this.parent) return;
    this.parent.#refuseLinks();
    if (entryAt(this.path)?.isSymbolicLink()) throw refusal(this.path, "is a symbolic link");
  }

  #entries(): string[] {
    this.#refuseLinks();
    return existsSync(this.path) ? orUsageError(this.path, () => readdirSync(this.path).sort()) : [];
  }

  #load(): void {
    this.#refuseLinks();
    const path = join(this.path, MANIFEST);
    refuseForeign(path, (contents) => contents.length === 0 || String(contents).startsWith(HEADING));
    const lines = existsSync(path) ? readFileSync(path, "utf8").split(/\r?\n/) : [];
    this.#hashes = new Map();
    for (const line of [...lines, ...this.#adopted]) this.#remember(line);
  }

  #remember(line: string): void {
    // A name with a separator could lead out of the folder.
    const [, hash, name] = /^([0-9a-f]{64}) {2}([^/\\]+)$/.exec(line) ?? [];
    if (hash && name) this.#hashes.set(name, (this.#hashes.get(name) ?? new Set<string>()).add(hash));
  }

  /** Adds lines to the manifest. Appending lets several processes share a folder, as the shards of a grading can. */
  #append(lines: readonly string[]): void {
    const added = [...this.#adopted, ...lines];
    if (added.length === 0) return;
    const path = join(this.path, MANIFEST);
    if (this.#hashes.size === 0 || !entryAt(path)?.isFile()) this.#load();
    // The empty line ends a line that a full disk has cut short.
    orUsageError(this.path, () => appendFileSync(path, textOf([entryAt(path)?.size ? "" : HEADING, ...added])));
    this.#adopted.clear();
    for (const line of added) this.#remember(line);
  }
}

const lineOf = (name: string, hash: string): string => `${hash}  ${name}`;
const textOf = (lines: readonly string[]): string => `${lines.join("\n")}\n`;

/** Returns what is at a path, without following a link; undefined if there is nothing. */
const entryAt = (path: string): Stats | undefined =>
  orUsageError(path, () => lstatSync(path, { throwIfNoEntry: false }));

/** Returns true for a device, a pipe and /dev/stdout, where writing replaces nothing. */
function isStream(path: string): boolean {
  if (/^\/dev\/(stdout|stderr|fd\/\d+)$/.test(path)) return true;
  if (!existsSync(path)) return false;
  const found = statSync(path);
  return found.isCharacterDevice() || found.isFIFO();
}

function refuseForeign(path: string, isOurs: (contents: Buffer) => boolean): void {
  const obstacle = obstacleAt(path, isOurs);
  // Another shard may have removed the file while it was being looked at.
  if (obstacle !== null && entryAt(path)) throw refusal(path, obstacle);
}

const refusal = (path: string, obstacle: string): UsageError =>
  new UsageError(`${path} ${obstacle}, so it is not replaced: move it away, or write to another place.`);

/** Returns why the entry at `path` must stay, to follow its name; null if there is none or it may go. */
function obstacleAt(path: string, isOurs: (contents: Buffer) => boolean): string | null {
  const entry = entryAt(path);
  if (entry === undefined) return null;
  if (entry.isSymbolicLink()) return "is a symbolic link";
  if (!entry.isFile()) return entry.isDirectory() ? "is a folder" : "is not a regular file";
  if (holds(() => isInput(path))) return "is an input of this command";
  if (!holds(() => isOurs(readFileSync(path)))) return "was not written by Splitbrain, or was changed since";
  return holds(() => accessSync(path, constants.W_OK) === undefined) ? null : "is read-only";
}

/** Returns false if the condition throws. */
function holds(condition: () => boolean): boolean {
  try {
    return condition();
  } catch {
    return false;
  }
}

/**
 * Writes a byte into a folder, and removes it. Permissions alone do not reveal a full disk, nor of anything on Windows.
 */
function probe(folder: string): void {
  withTemporary(folder, "\n", () => {});
}

function writeWhole(path: string, contents: Contents): void {
  orUsageError(path, () =>
    withTemporary(dirname(path), contents, (file) => renameSync(file, path), entryAt(path)?.mode),
  );
}

function withTemporary(folder: string, contents: Contents, use: (file: string) => void, mode = 0o666): void {
  const file = join(folder, `.splitbrain-${randomBytes(8).toString("hex")}.part`);
  try {
    writeFileSync(file, contents, { flag: "wx", mode: mode & 0o777 });
    use(file);
  } finally {
    if (existsSync(file)) rmSync(file);
  }
}

function orUsageError<Value>(path: string, work: () => Value): Value {
  try {
    return work();
  } catch (error) {
    if (!(error as NodeJS.ErrnoException).syscall) throw error;
    throw new UsageError(`${path} cannot be written: ${reasonOf(error)}.`);
  }
}
