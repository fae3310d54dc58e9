// `splitbrain copy`: copies the files of the element and the frame into a folder of a static site.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, isAbsolute, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { count } from "@splitbrain/shared/format.js";
import { OPTIONAL_PARTS, type OptionalPart } from "@splitbrain/shared/optional-parts.js";
import type { Arguments } from "../arguments.js";
import { type Outcome, UsageError } from "../command.js";
import { OutputFolder } from "../io/output.js";

const PACKAGE = fileURLToPath(new URL("..", import.meta.url));
const PAGE = join(PACKAGE, "page");
const LICENCES = ["LICENSE-APACHE", "LICENSE-MIT"];
/** The laboratory's own pages and its service worker, which no element uses. */
const LABORATORY = /^(index\.html|offline\.js(on)?|learn)$/;
/** The folders that site generators serve at the root of the site. */
const STATIC_ROOTS = ["public", "static", "docs"];

/** One folder of the copy, and the source of each file that it gets. */
interface Planned {
  readonly folder: OutputFolder;
  readonly sources: ReadonlyMap<string, string>;
}

/** Copies the files, and removes those of an earlier version. It checks every file before it writes the first. */
export function run({ values, operands }: Arguments<"copy">): Outcome {
  const target = targetIn(operands);
  const parts = Object.keys(OPTIONAL_PARTS) as OptionalPart[];
  // An upgrade without a flag must not break a site that uses the part. Python's notices keep their name in every
  // version.
  const isUsed = (part: OptionalPart) =>
    values[part] || OPTIONAL_PARTS[part].files.some((file) => existsSync(join(target, file)));
  const leftOut = parts.filter((part) => !isUsed(part));
  // A file that the user has copied from this package by hand has nothing to lose.
  const root = new OutputFolder(target, (contents, path) =>
    contents.equals(readFileSync(sourceOf(relative(target, path)))),
  );
  const plan = planOf(
    root,
    "",
    leftOut.flatMap((part) => OPTIONAL_PARTS[part].files),
  );

  for (const { folder, sources } of plan) folder.check([...sources.keys()]);
  for (const { folder, sources } of plan)
    for (const [name, source] of sources) folder.write(name, readFileSync(source));
  for (const { folder, sources } of plan) {
    folder.remove(folder.listed().filter((name) => !sources.has(name)));
    folder.removeTemporary();
    folder.compact();
  }

  const copied = plan.flatMap(({ sources }) => [...sources.values()]);
  const sizeOf = (part: OptionalPart) => megabytes(OPTIONAL_PARTS[part].files.map(sourceOf));
  // A build on a computer without Go lacks the example in Go.
  const offered = leftOut.filter((part) => OPTIONAL_PARTS[part].files.every((file) => existsSync(sourceOf(file))));
  return {
    lines: [
      `Copied ${count(copied.length, "file")} (${megabytes(copied)}) to ${target}.`,
      ...offered.map((part) => `Left out: ${OPTIONAL_PARTS[part].about}. --${part} adds ${sizeOf(part)}.`),
      "",
      "Add this to your page. Change src if your site serves the folder at another address.",
      "",
      `  <script type="module" async src="${addressOf(target)}/splitbrain.js"></script>`,
      '  <split-brain story="raft/election" controls="step crash">',
      "  An interactive figure: Raft elects a leader.",
      "  </split-brain>",
      "",
      "For a figure of your own run, type “splitbrain play”, and choose Share.",
    ],
    exitCode: 0,
  };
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
  const names = [...entries.filter((entry) => entry.isFile()).map(({ name }) => name), ...(path ? [] : LICENCES)];
  return [
    ...entries
      .filter((entry) => entry.isDirectory())
      .flatMap(({ name }) => planOf(folder.subfolder(name), pathOf(name), leftOut)),
    { folder, sources: new Map(names.map((name) => [name, sourceOf(pathOf(name))])) },
  ];
}

const sourceOf = (path: string): string => join(LICENCES.includes(path) ? PACKAGE : PAGE, path);

const isOutside = (relativePath: string): boolean => isAbsolute(relativePath) || relativePath.split(sep)[0] === "..";

const megabytes = (files: readonly string[]): string =>
  `${Math.round(files.reduce((sum, file) => sum + statSync(file).size, 0) / 1e6)} MB`;

/** Guesses the address at which the site serves a folder: `/splitbrain` for `public/splitbrain`. */
function addressOf(target: string): string {
  const path = relative(".", target);
  const names = isOutside(path) ? [basename(resolve(target))] : path.split(sep).filter(Boolean);
  const served = names.slice(names.findLastIndex((name) => STATIC_ROOTS.includes(name)) + 1);
  return served.map((name) => `/${encodeURIComponent(name)}`).join("");
}
