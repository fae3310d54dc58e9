// Decides why a folder does not build: the student's code, a limit of WebAssembly, or this computer.

import { basename, dirname, join, resolve, sep } from "node:path";
import { UsageError } from "../../command.js";
import { errorsOfGo, INSTALL } from "./go.js";
import { adviceOnModules, lacksModule, withoutAdvice } from "./modules.js";
import { compile, listPackages, type Recipe } from "./overlay.js";
import { moduleOf } from "./repository.js";

/**
 * - `code`: the student's code is wrong for certain.
 * - `limit`: the code builds for Linux, but not for WebAssembly.
 * - `setup`: the cause may be this computer, its Go, a missing module, the staff's files or our host file.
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

/**
 * What Go says if this computer lacks something. The compiler “could not import” a package whose file in Go's cache is
 * damaged.
 */
const LACKING =
  /requires go1?\b|signal: |no space left|permission denied|out of memory|cannot allocate|could not import/;
const LINUX = { GOOS: "linux", GOARCH: "amd64" };

/**
 * Returns the names of the files in Go's errors. An error begins with a location, as in `./raft.go:12:3: undefined: x`.
 */
export const filesIn = (errors: string): string[] =>
  [...errors.matchAll(/^\s*(\S+\.(?:go|mod)):\d+/gm)].map(([, path = ""]) => basename(path));

/** Returns the lines of Go's errors, without those that only name a package. */
export function linesOf(errors: string): string[] {
  const lines = errors.split(/\r?\n/);
  const relevant = lines.filter((line) => !/^(# |go: downloading |FAIL\b)/.test(line));
  return relevant.length > 0 ? relevant : lines;
}

/**
 * Turns the errors of a build for WebAssembly into a `BuildError`. It may build again, without our files or for Linux.
 */
export async function errorOf(errors: string, recipe: Recipe, signal: AbortSignal): Promise<BuildError> {
  const lines = linesOf(errors);
  if (lacksModule(errors)) {
    const advice = await adviceOnModules(recipe, signal);
    return new BuildError([...linesOf(withoutAdvice(errors)), ...advice], "setup", "missing module");
  }
  // A Go that lacks its library reports that at the student's imports.
  const ofGo = await errorsOfGo(recipe.folder, signal);
  if (ofGo !== null) return notTested(`this Go cannot build its own library. ${INSTALL}`, linesOf(ofGo), "broken Go");
  if (LACKING.test(errors)) return new BuildError(lines);
  if (isOutside(errors, recipe)) return notTested("a file outside the lab does not compile.", lines);

  const plain = { ...recipe, hostFiles: {}, withServers: false };
  const withCgo = await filesWithCgo(plain, signal);
  if (withCgo.length > 0) return limit("it uses cgo, which does not exist for WebAssembly", withCgo);
  const namesHostFile = filesIn(errors).some((name) => name in recipe.hostFiles);
  const ownErrors = namesHostFile || recipe.withServers ? (await compile(plain, signal)).errors : errors;
  if (ownErrors === null && recipe.withServers)
    return limit("its tester or its servers' main files differ from the course's", lines);
  if (ownErrors === null)
    return new BuildError(["This lab compiles, but not together with the file that Splitbrain adds to it:", ...lines]);
  // The first build for Linux compiles Go's library, which is too slow for every typing mistake.
  if (!(await dependsOnPlatform(plain, signal))) return compileError(ownErrors, recipe);
  const onLinux = await compile({ ...plain, platform: LINUX }, signal);
  if (onLinux.errors !== null) return compileError(onLinux.errors, recipe);
  return limit("it builds for Linux, but not for WebAssembly", linesOf(ownErrors));
}

const limit = (why: string, lines: readonly string[]): BuildError =>
  new BuildError([`Splitbrain cannot run this lab: ${why}.`, ...lines], "limit", "not for WebAssembly");

const notTested = (why: string, lines: readonly string[], cause?: string): BuildError =>
  new BuildError([`The lab was not tested, because ${why}`, ...lines], "setup", cause);

/**
 * Returns true if an error is in a file outside the student's repository, such as one of Go's library or of a module.
 */
function isOutside(errors: string, { folder, repository }: Recipe): boolean {
  const top = repository ?? moduleOf(folder) ?? dirname(folder);
  // An indented line only adds to the error above it.
  const paths = [...errors.matchAll(/^(\S.*?\.(?:go|s|mod)):\d+/gm)].map(([, path = ""]) => resolve(folder, path));
  return paths.some((path) => !path.startsWith(join(top, sep)));
}

/**
 * Returns the error for code that builds on no platform. An error in one of the staff's files is not the student's for
 * certain.
 */
function compileError(errors: string, recipe: Recipe): BuildError {
  const { replaced = {} } = recipe;
  const ofStaff = Object.keys(replaced).flatMap((path) => (replaced[path] === "" ? [] : [basename(path)]));
  const mayBeSetup = LACKING.test(errors) || lacksModule(errors) || isOutside(errors, recipe);
  const isInCode = !mayBeSetup && filesIn(errors).some((name) => !ofStaff.includes(name));
  return isInCode ? new BuildError(linesOf(errors), "code", "does not compile") : new BuildError(linesOf(errors));
}

/**
 * Returns a line for each file that uses cgo. Such a file is not compiled for Linux, because that would start a C
 * compiler on it.
 */
async function filesWithCgo(recipe: Recipe, signal: AbortSignal): Promise<string[]> {
  const platform = { ...LINUX, CGO_ENABLED: "1" };
  const lines = await listPackages({ ...recipe, platform }, '{{range .CgoFiles}}cgo {{.}}{{"\\n"}}{{end}}', signal);
  return [...new Set(lines)].flatMap((line) => (line.startsWith("cgo ") ? [`${line.slice(4)}: import "C"`] : []));
}

/**
 * Returns true if the code has other files for Linux, or imports a package of Go's library whose declarations differ
 * there.
 */
async function dependsOnPlatform(recipe: Recipe, signal: AbortSignal): Promise<boolean> {
  const template = "{{.ImportPath}} {{.GoFiles}} {{.SFiles}} {{.Imports}}";
  const here = await listPackages(recipe, template, signal);
  if (here.some((line) => /[ [](syscall|log\/syslog|runtime\/cgo)[ \]]/.test(line))) return true;
  const onLinux = await listPackages({ ...recipe, platform: LINUX }, template, signal);
  return here.sort().join() !== onLinux.sort().join();
}
