// Writes the third-party notices: the licence files of the dependencies, and then others.txt, which has what no package
// declares.

import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Dependency } from "./dependencies.js";

const INTRODUCTION = `Third-party notices of Splitbrain

Splitbrain is under the Apache License 2.0 or the MIT License, at your choice. Its
page, element, command and WebAssembly modules contain the following work of others.`;
const RULE = "=".repeat(80);
const LICENCE_FILE = /^(licen[cs]e|copying|copyright|notice)([-_]\w+)*(\.md|\.txt)?$/i;

/** Returns the notices of `dependencies`. Those with the same text share a section. Throws if one has no notice. */
export function noticesOf(dependencies: readonly Dependency[]): string {
  const others = readFileSync(join(import.meta.dirname, "others.txt"), "utf8");
  const headings = new Map<string, string[]>();
  for (const dependency of dependencies) {
    const { name, version } = dependency;
    const text = licenceOf(dependency);
    if (text) {
      const earlier = headings.get(text) ?? [];
      headings.set(text, [...earlier, headingOf(dependency)]);
    } else if (!others.split("\n").includes(name)) {
      throw new Error(`${name} ${version} has no licence file. Add its notice to tools/notices/others.txt.`);
    }
  }

  const sections = [...headings].map(([text, lines]) => `${RULE}\n${lines.join("\n")}\n\n${text}`);
  // With the byte order mark, browsers read the file as UTF-8 on hosts that name no encoding.
  return `\uFEFF${[INTRODUCTION, ...sections, others].join("\n\n")}`;
}

/**
 * Returns the line that names a dependency. It has the authors, because some licence files name no copyright holder.
 */
function headingOf({ name, version, license, authors = [] }: Dependency): string {
  const withoutAddresses = authors.map((author) => author.replace(/ *<.*/, ""));
  const by = authors.length > 0 ? `, by ${withoutAddresses.join(", ")}` : "";
  return `${name} ${version} (${license})${by}`;
}

/** Returns the licence files of a dependency as one text, also those of code that it contains, such as QuickJS. */
function licenceOf({ folder, license }: Dependency): string {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => LICENCE_FILE.test(basename(path)))
    .sort();
  // Where we have the choice, we take the MIT License, which is short.
  const takesMit = / OR /.test(license) && files.some((path) => /^licen[cs]e[-_]mit/i.test(path));
  return files
    .filter((path) => !(takesMit && /^licen[cs]e[-_](apache|zlib)/i.test(path)))
    .map((path) => readFileSync(join(folder, path), "utf8").replaceAll("\r", "").trim())
    .join("\n\n")
    .trim();
}
