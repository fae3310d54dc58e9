// Builds the folder of a lab for WebAssembly, and leaves out what blocks the build although the tests do not need it.

import { basename, dirname, isAbsolute, join } from "node:path";
import { list } from "@splitbrain/shared/format.js";
import { BuildError, errorOf, filesIn, linesOf } from "./build-error.js";
import { EXTRA_TEST_FILE } from "./extra-test.js";
import { lacksModule, withoutAdvice, withoutUnusedModules } from "./modules.js";
import { type Compiled, compile, listPackages, type Recipe } from "./overlay.js";
import { goFilesIn, labIn, moduleOf } from "./repository.js";
import { HOST_FILE } from "./table.js";

export { BuildError, type Recipe };

export interface Built {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** Sentences for the user that say what the build has left out. */
  readonly notes: readonly string[];
}

/** A build, with the recipe that it ended with. */
interface Attempt extends Compiled {
  readonly recipe: Recipe;
  readonly notes: readonly string[];
}

/** A test file with which the lab does not build. */
interface Blocking {
  readonly name: string;
  readonly errors: string;
}

/** The names of the course's test files, in all years. Any other test file is the student's addition. */
const COURSE_TEST_FILE = /^(test|mr|kvsrv|lock|raft|rsm|kvraft|shardkv)_test\.go$/;

/**
 * Builds the folder with its tests, and returns the program. The same sources and the same Go give the same bytes.
 * Throws `BuildError`.
 */
export async function build(recipe: Recipe, signal: AbortSignal): Promise<Built> {
  const { folder, hostFiles } = recipe;
  if (goFilesIn(folder).length === 0) throw new BuildError([`The folder ${basename(folder)} has no Go files.`]);
  const attempt = await (HOST_FILE in hostFiles
    ? forOurTests(recipe, signal)
    : withExtraTest({ ...recipe, withServers: true }, signal));
  const { bytes, errors, notes } = attempt;
  if (errors !== null) {
    const { message, more, kind, cause } = await errorOf(errors, attempt.recipe, signal);
    throw new BuildError([message, ...more, ...notes], kind, cause);
  }
  if (bytes !== null) return { bytes, notes };
  const advice = labIn(dirname(folder))
    ? ` It is a part of the lab in ${basename(dirname(folder))}: test that folder.`
    : "";
  throw new BuildError([`The folder ${basename(folder)} has no Go tests to run.${advice}`]);
}

/**
 * Returns the folders that the build reads, without Go's own library: the lab's, that of go.mod, and those of imported
 * packages.
 */
export async function foldersOf(recipe: Recipe, signal: AbortSignal): Promise<string[]> {
  const { folder, repository } = recipe;
  const listedFor = async (one: Recipe) => (await listPackages(one, "{{.Dir}}", signal)).filter(isAbsolute);
  const listed = await listedFor(recipe);
  // An old go.mod that names a missing module keeps Go from listing anything.
  const folders = listed.length > 0 ? listed : await listedFor((await withoutUnusedModules(recipe, signal)).recipe);
  return [...new Set([folder, moduleOf(folder, repository) ?? folder, ...folders])];
}

/** Builds without the folder's test files, which our tests do not run. */
async function forOurTests(recipe: Recipe, signal: AbortSignal): Promise<Attempt> {
  const testFiles = testFilesOf(recipe);
  const withoutTests = await withNeededModules(without(recipe, testFiles), signal);
  if (testFiles.length === 0 || !withoutTests.errors?.includes("undefined: ")) return withoutTests;
  // Under `go test`, the lab's other files can use what a test file declares.
  const whole = await forTestsInFolder(recipe, signal);
  return whole.errors === null ? whole : withoutTests;
}

/**
 * Builds with the folder's test files, and with our extra test if the recipe has one and the folder's tester fits it.
 */
async function withExtraTest(recipe: Recipe, signal: AbortSignal): Promise<Attempt> {
  const attempt = await forTestsInFolder(recipe, signal);
  const { [EXTRA_TEST_FILE]: extra, ...hostFiles } = recipe.hostFiles;
  if (extra === undefined || attempt.errors === null) return attempt;
  const plain = await forTestsInFolder({ ...recipe, hostFiles }, signal);
  if (plain.errors !== null) return plain;
  const note = "Our extra test is left out, because the tester in test.go differs from the course's.";
  return { ...plain, notes: [...plain.notes, note] };
}

/**
 * Builds with the folder's test files. Beside the course's tests, a file that the student has added is left out if it
 * does not build.
 */
async function forTestsInFolder(recipe: Recipe, signal: AbortSignal): Promise<Attempt> {
  const attempt = await withNeededModules(recipe, signal);
  const { errors } = attempt;
  const testFiles = testFilesOf(recipe);
  if (errors === null || !testFiles.some((name) => COURSE_TEST_FILE.test(name))) return attempt;
  const isOfStaff = (name: string) => recipe.replaced?.[join(recipe.folder, name)] !== undefined;
  const added = testFiles.filter((name) => !COURSE_TEST_FILE.test(name) && !isOfStaff(name));
  const named = added.filter((name) => filesIn(errors).includes(name));
  const blocking =
    named.length > 0 ? named.map((name) => ({ name, errors })) : await withBrokenImports(recipe, added, signal);
  if (blocking.length === 0) return attempt;
  const names = blocking.map(({ name }) => name);
  const next = await forTestsInFolder(without(recipe, names), signal);
  return { ...next, notes: [...blocking.map(noteOn), ...next.notes] };
}

/**
 * Returns those of the `added` test files that import a package or a module that does not build. Go's errors do not
 * name such a file.
 */
async function withBrokenImports(recipe: Recipe, added: readonly string[], signal: AbortSignal): Promise<Blocking[]> {
  const errorsWithout = async (names: readonly string[]) =>
    (await withNeededModules(without(recipe, names), signal)).errors;
  if (added.length === 0 || (await errorsWithout(added)) !== null) return [];
  const blocking: Blocking[] = [];
  for (const name of added) {
    const errors = await errorsWithout(added.filter((other) => other !== name));
    // An error in the file itself may only mean that it needs another of these files.
    if (errors !== null && !filesIn(errors).includes(name)) blocking.push({ name, errors });
  }
  return blocking;
}

function noteOn({ name, errors }: Blocking): string {
  const lines = linesOf(withoutAdvice(errors));
  const error = lines.find((line) => filesIn(line).includes(name)) ?? lines[0] ?? "";
  return `The tests in ${name} are left out, because the lab does not build with that file: ${error.trim()}`;
}

/** Builds as the recipe says. If a module is missing, it builds again without the modules that nothing imports. */
async function withNeededModules(recipe: Recipe, signal: AbortSignal): Promise<Attempt> {
  const first = { ...(await compile(recipe, signal)), recipe, notes: [] };
  if (first.errors === null || !lacksModule(first.errors)) return first;
  const { recipe: trimmed, unused } = await withoutUnusedModules(recipe, signal);
  if (unused.length === 0) return first;
  const second = await compile(trimmed, signal);
  const note = `The lab is built without ${list(unused)}, which go.mod lists but the lab does not import.`;
  return { ...second, recipe: trimmed, notes: second.errors === null ? [note] : [] };
}

/** Returns the names of the test files that a recipe builds, without our host files. */
function testFilesOf({ folder, hostFiles, replaced = {} }: Recipe): string[] {
  const ofStaff = Object.keys(replaced).flatMap((path) => (dirname(path) === folder ? [basename(path)] : []));
  return [...new Set([...goFilesIn(folder), ...ofStaff])].filter(
    (name) => name.endsWith("_test.go") && !(name in hostFiles) && replaced[join(folder, name)] !== "",
  );
}

/** Returns the recipe without these files of its folder. */
const without = (recipe: Recipe, names: readonly string[]): Recipe => ({
  ...recipe,
  replaced: { ...recipe.replaced, ...Object.fromEntries(names.map((name) => [join(recipe.folder, name), ""])) },
});
