// Builds the folder of a lab for WebAssembly. It uses Go's `-overlay`, so nothing is written into the student's folder.

import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";
import { reasonOf, UsageError } from "../command.js";
import { go } from "./go.js";
import { withoutLocalImports } from "./local-imports.js";
import { goFilesIn, moduleOf, packageIn } from "./repository.js";

export interface Recipe {
  /** The real path of the lab's folder. */
  readonly folder: string;
  /** The real path of the student's repository, if it is known. A go.mod above it is not the student's. */
  readonly repository?: string;
  /** Go files to add to the folder, by their names. They get the name of the folder's package. */
  readonly hostFiles: Readonly<Record<string, string>>;
  /** For a path in the repository, the file that takes its place. An empty string removes the file. */
  readonly replaced?: Readonly<Record<string, string>>;
}

export interface Built {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** Sentences for the user that say what the build has left out. */
  readonly notes: readonly string[];
}

/**
 * - `code`: the student's code is wrong for certain.
 * - `limit`: the code builds for Linux, but not for WebAssembly.
 * - `setup`: the cause may be this computer, a missing module, the staff's files or our host file.
 */
export type BuildErrorKind = "code" | "limit" | "setup";

/** A build that gave no program. */
export class BuildError extends UsageError {
  /** The lines are what Go printed, or a sentence. `cause` is a short, stable phrase by which a table can count. */
  constructor(
    [first = "", ...more]: readonly string[],
    readonly kind: BuildErrorKind = "setup",
    override readonly cause = "cannot be built here",
  ) {
    super(first, more);
  }
}

const MISSING_MODULE = /GOPROXY=off/;
/** What Go says if this computer lacks something. */
const LACKING = /GOPROXY=off|requires go1?\b|signal: |no space left|permission denied|out of memory|cannot allocate/;

/** What Go needs to read a recipe: the flags and the environment, and for a path in the repository the file that takes its place. */
interface Prepared {
  /** A temporary folder. */
  readonly scratch: string;
  readonly overlay: Readonly<Record<string, string>>;
  readonly flags: readonly string[];
  readonly settings: Readonly<Record<string, string>>;
}

/** Builds the folder with its tests, and returns the program. The same sources and the same Go give the same bytes. Throws `BuildError`. */
export const build = (recipe: Recipe, signal: AbortSignal): Promise<Built> =>
  withOverlay(recipe, async (prepared) => {
    const { folder } = recipe;
    const { scratch, flags, settings } = prepared;
    const program = join(scratch, "program.wasm");
    // With one compiler at a time, errors come in a fixed order. The vet of an older Go ignores overlays.
    const args = ["test", "-c", "-p=1", "-trimpath", "-vet=off", ...flags, "-o", program, "."];
    const { succeeded, output } = await go(args, { folder, settings, signal });
    if (!succeeded) throw errorOf(withRepositoryPaths(output, recipe, prepared), recipe);
    if (!existsSync(program)) throw new BuildError([`The folder ${basename(folder)} has no Go tests to run.`]);
    return { bytes: new Uint8Array(readFileSync(program)), notes: [] };
  });

/** Returns the folders that the build reads, without Go's own library: the lab's, that of go.mod, and those of imported packages. */
export const foldersOf = (recipe: Recipe, signal: AbortSignal): Promise<string[]> =>
  withOverlay(recipe, async ({ flags, settings }) => {
    const { folder, repository } = recipe;
    // With -e, Go lists what it can although a file has an error.
    const args = ["list", "-e", "-deps", "-test", ...flags, "-f", "{{if not .Standard}}{{.Dir}}{{end}}", "."];
    const { output } = await go(args, { folder, settings, signal });
    return [...new Set([folder, moduleOf(folder, repository) ?? folder, ...output.split(/\r?\n/).filter(isAbsolute)])];
  });

/** Writes the overlay of a recipe into a temporary folder, which exists while `use` runs. */
async function withOverlay<Value>(recipe: Recipe, use: (prepared: Prepared) => Promise<Value>): Promise<Value> {
  const scratch = inTemporary(() => realpathSync(mkdtempSync(join(tmpdir(), "splitbrain-"))));
  try {
    const overlay = { ...recipe.replaced };
    for (const [i, [path, code]] of [...textsOf(recipe)].entries()) {
      const copy = join(scratch, `${i}-${basename(path)}`);
      inTemporary(() => writeFileSync(copy, code));
      overlay[path] = copy;
    }
    const file = join(scratch, "overlay.json");
    inTemporary(() => writeFileSync(file, JSON.stringify({ Replace: overlay })));
    const settings = { ...layoutOf(recipe), GOTMPDIR: scratch };
    return await use({ scratch, overlay, flags: ["-overlay", file], settings });
  } finally {
    rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Throws `UsageError` if a write into the temporary folder fails, since that says nothing about the student's files. */
function inTemporary<Value>(write: () => Value): Value {
  try {
    return write();
  } catch (error) {
    throw new UsageError(`The temporary folder ${tmpdir()} cannot be written: ${reasonOf(error)}.`);
  }
}

/** Returns the settings with which Go finds the other packages. The labs until 2020 have no go.mod: their repository is a GOPATH. */
function layoutOf({ folder, repository }: Recipe): Record<string, string> {
  if (moduleOf(folder, repository) !== undefined) return { GO111MODULE: "on" };
  return { GO111MODULE: "off", GOPATH: dirname(dirname(folder)) };
}

/** Returns the files that the build reads from our copies, by their paths in the repository: sources of 2020, and the host files. */
function textsOf({ folder, repository, hostFiles, replaced = {} }: Recipe): Map<string, string> {
  const isModule = moduleOf(folder, repository) !== undefined;
  const texts = isModule ? new Map<string, string>() : withoutLocalImports(folder, replaced);
  const goPackage = packageIn(folder);
  // Until 2020 the coordinator of MapReduce was called the master.
  const hasMaster = goFilesIn(folder).some((name) =>
    /^func MakeMaster\(/m.test(readFileSync(join(folder, name), "utf8")),
  );
  for (const [name, text] of Object.entries(hostFiles)) {
    const code = hasMaster ? text.replace("= MakeCoordinator", "= MakeMaster") : text;
    texts.set(join(folder, name), goPackage ? code.replace(/^package \w+/m, `package ${goPackage}`) : code);
  }
  return texts;
}

/** Makes Go's output name each file of the overlay by its place in the repository, and the repository by no path of this computer. */
function withRepositoryPaths(output: string, { folder, repository }: Recipe, { overlay, scratch }: Prepared): string {
  let text = output;
  // Go prints the shorter of a file's two paths.
  for (const [place, file] of Object.entries(overlay).filter(([, file]) => file !== ""))
    for (const path of [relative(folder, file), file]) text = text.replaceAll(path, relative(folder, place));
  text = text.replaceAll(scratch, "");
  return repository === undefined ? text : text.replaceAll(repository + sep, "").replaceAll(repository, ".");
}

/** Turns the output of a build that failed into an error, which says whether the student's code is the cause. */
function errorOf(output: string, { folder, hostFiles, replaced = {} }: Recipe): BuildError {
  if (goFilesIn(folder).length === 0) return new BuildError([`The folder ${basename(folder)} has no Go files.`]);
  const lines = (output || "Go failed, and printed nothing.").split(/\r?\n/);
  if (MISSING_MODULE.test(output))
    return new BuildError([
      ...lines,
      "Splitbrain downloads nothing. Run “go mod download” once in the folder of go.mod.",
    ]);
  // An error begins with a location, as in `./raft.go:12:3: undefined: x`.
  const files = [...output.matchAll(/^\s*(\S+\.(?:go|mod)):\d+/gm)].map(([, path = ""]) => basename(path));
  // An error in our host file or in one of the staff's files is not the student's for certain.
  const ofStaff = Object.keys(replaced).filter((path) => replaced[path] !== "");
  const foreign = [...Object.keys(hostFiles), ...ofStaff.map((path) => basename(path))];
  const isInCode = !LACKING.test(output) && files.some((name) => !foreign.includes(name));
  return isInCode ? new BuildError(lines, "code", "does not compile") : new BuildError(lines);
}
