// `splitbrain copy`: copies the files of the element, the frame and the library into a folder of a static site.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, isAbsolute, join, relative, resolve, sep } from "node:path";
import { count } from "@splitbrain/shared/format.js";
import { OPTIONAL_PARTS, type OptionalPart } from "@splitbrain/shared/optional-parts.js";
import type { Arguments } from "../arguments.js";
import { type Outcome, UsageError } from "../command.js";
import { OutputFolder } from "../io/output.js";
import { PACKAGE, PAGE, pageModules } from "../page.js";

const LICENCES = ["LICENSE-APACHE", "LICENSE-MIT"];
/** The files of a copy that the package has outside its page, by their paths in the copy. */
const OUTSIDE_PAGE = new Map([...pageModules(), ...LICENCES.map((name) => [name, join(PACKAGE, name)] as const)]);
/** The laboratory's own pages and its service worker, which no element uses. */
const LABORATORY = /^(index\.html|offline\.js(on)?|learn)$/;
/** The folders that have optional files. Releases up to 1.5 used the last two. */
const PART_FOLDERS = ["assets", "python", "texts", "go"];
/** The folders that site generators serve at the root of the site. */
const STATIC_ROOTS = ["public", "static", "docs"];
/** Sphinx serves this folder under its own name, wherever the sources are. */
const SPHINX_STATIC = "_static";
/** Lists the files that only the previous release needs, so that the next upgrade can tell them from the others. */
const PREVIOUS_LIST = "previous-release.txt";

/** One folder of the copy, and the source of each file that it gets. */
interface Planned {
  readonly folder: OutputFolder;
  /** Returns the path of one of its files within the copy. */
  readonly pathOf: (name: string) => string;
  readonly sources: ReadonlyMap<string, string>;
}

/** Copies the files, and removes outdated ones. It checks every file before it writes the first. */
export function run({ values, operands }: Arguments<"copy">): Outcome {
  const target = targetIn(operands);
  const parts = Object.keys(OPTIONAL_PARTS) as OptionalPart[];
  // An upgrade without a flag must not break a site that uses the part.
  const isUsed = (part: OptionalPart) => values[part] || filesOf(part, target).length > 0;
  const leftOut = parts.filter((part) => !isUsed(part));
  // A file that the user has copied from this package by hand has nothing to lose.
  const root = new OutputFolder(target, (contents, path) =>
    contents.equals(readFileSync(sourceOf(relative(target, path).replaceAll(sep, "/")))),
  );
  const plan = planOf(
    root,
    "",
    leftOut.flatMap((part) => filesOf(part, PAGE)),
  );

  root.check([PREVIOUS_LIST]);
  for (const { folder, sources } of plan) folder.check([...sources.keys()]);
  for (const { folder, sources } of plan)
    for (const [name, source] of sources) folder.write(name, readFileSync(source));
  const kept = keepOnlyPreviousRelease(root, plan);
  for (const { folder } of plan) {
    folder.removeTemporary();
    folder.compact();
  }

  const copied = plan.flatMap(({ sources }) => [...sources.values()]);
  const sizeOf = (part: OptionalPart) => megabytes(filesOf(part, PAGE).map(sourceOf));
  // A build on a computer without Go lacks the example in Go.
  const offered = leftOut.filter((part) => filesOf(part, PAGE).length > 0);
  return {
    lines: [
      `Copied ${count(copied.length, "file")} (${megabytes(copied)}) to ${target}.`,
      ...(kept > 0 ? [`Kept ${count(kept, "file")} of the previous release, for browsers that have cached it.`] : []),
      ...offered.map((part) => `Left out: ${OPTIONAL_PARTS[part].about}. --${part} adds ${sizeOf(part)}.`),
      "",
      "Add this to your page. Change src if your site serves the folder at another address.",
      "",
      `  <script type="module" async src="${addressOf(target)}/splitbrain.js"></script>`,
      '  <split-brain story="raft/election" buttons="step crash">',
      "  An interactive figure: Raft elects a leader.",
      "  </split-brain>",
      "",
      `For a drawing of your own, import the library from ${addressOf(target)}/library.js.`,
      "For a figure of your own run, type “splitbrain play”, and choose Share.",
    ],
    exitCode: 0,
  };
}

/** Returns the paths of a part's files in the page, or in a copy of any release. */
function filesOf(part: OptionalPart, site: string): string[] {
  const folders = PART_FOLDERS.filter((folder) => existsSync(join(site, folder, "/")));
  const paths = folders.flatMap((folder) => readdirSync(join(site, folder)).map((name) => `${folder}/${name}`));
  return paths.filter((path) => OPTIONAL_PARTS[part].files.test(path));
}

function targetIn([target, ...others]: readonly string[]): string {
  if (!target) throw new UsageError("Into which folder? Name it, as in “splitbrain copy public/splitbrain”.");
  if (others.length > 0) throw new UsageError(`One folder at a time: “${others.join(" ")}” is too much.`);
  if (!isOutside(relative(PACKAGE, target)))
    throw new UsageError(`${target} is in Splitbrain's own package. Name a folder of your site.`);
  return target;
}

/**
 * Lists what goes into `folder` and its subfolders, from `path` in the built page. Subfolders come first, so that an
 * interrupted upgrade leaves no script whose imports are missing.
 */
function planOf(folder: OutputFolder, path: string, leftOut: readonly string[]): Planned[] {
  const pathOf = (name: string) => (path ? `${path}/${name}` : name);
  const entries = readdirSync(join(PAGE, path), { withFileTypes: true }).filter(
    ({ name }) => !LABORATORY.test(pathOf(name)) && !leftOut.includes(pathOf(name)),
  );
  const outside = [...OUTSIDE_PAGE.keys()].filter((file) => file === pathOf(basename(file)));
  const names = [
    ...entries.filter((entry) => entry.isFile()).map(({ name }) => name),
    ...outside.map((file) => basename(file)),
  ];
  return [
    ...entries
      .filter((entry) => entry.isDirectory())
      .flatMap(({ name }) => planOf(folder.subfolder(name), pathOf(name), leftOut)),
    { folder, pathOf, sources: new Map(names.map((name) => [name, sourceOf(pathOf(name))])) },
  ];
}

/**
 * Removes the files that neither this release nor the previous one needs, and returns how many stay for the previous
 * one. A browser may use its cached `splitbrain.js` for days, also after a reload, and that script asks for them.
 */
function keepOnlyPreviousRelease(root: OutputFolder, plan: readonly Planned[]): number {
  const list = join(root.path, PREVIOUS_LIST);
  const keptBefore = new Set(existsSync(list) ? readFileSync(list, "utf8").split("\n") : []);
  const outdated = plan.flatMap((planned) => outdatedIn(planned).map(planned.pathOf));
  const justReplaced = outdated.filter((path) => !keptBefore.has(path));
  const isUpgrade = justReplaced.length > 0;
  const kept = isUpgrade ? justReplaced : outdated;

  for (const planned of plan)
    planned.folder.remove(outdatedIn(planned).filter((name) => !kept.includes(planned.pathOf(name))));
  // The list changes last, so that a copy after an interruption keeps the same files.
  if (kept.length > 0) root.write(PREVIOUS_LIST, `${kept.join("\n")}\n`);
  else root.remove([PREVIOUS_LIST]);
  return kept.length;
}

/** Returns the names of our unchanged files in a folder that this release does not have. */
function outdatedIn({ folder, sources }: Planned): string[] {
  const listed = new Set(folder.listed());
  const names = folder.names().filter((name) => listed.has(name) && !sources.has(name) && name !== PREVIOUS_LIST);
  return folder.adopt(names);
}

const sourceOf = (path: string): string => OUTSIDE_PAGE.get(path) ?? join(PAGE, path);

const isOutside = (relativePath: string): boolean => isAbsolute(relativePath) || relativePath.split(sep)[0] === "..";

const megabytes = (files: readonly string[]): string =>
  `${Math.round(files.reduce((sum, file) => sum + statSync(file).size, 0) / 1e6)} MB`;

/** Guesses the address at which the site serves a folder: `/splitbrain` for `public/splitbrain`. */
function addressOf(target: string): string {
  const path = relative(".", target);
  const names = isOutside(path) ? [basename(resolve(target))] : path.split(sep).filter(Boolean);
  const belowRoot = names.findLastIndex((name) => STATIC_ROOTS.includes(name)) + 1;
  const served = names.slice(Math.max(belowRoot, names.lastIndexOf(SPHINX_STATIC)));
  return served.map((name) => `/${encodeURIComponent(name)}`).join("");
}
