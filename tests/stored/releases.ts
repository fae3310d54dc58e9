// The releases, and a test for each whose failure names the promise that is broken.

import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { errorText } from "@splitbrain/shared/format.js";
import { test } from "vitest";

export const ROOT = join(import.meta.dirname, "../..");

export class Release {
  constructor(
    readonly commit: string,
    readonly version: string,
  ) {}

  path = (name: string): string => join(import.meta.dirname, this.commit, name);
  has = (name: string): boolean => existsSync(this.path(name));
  text = (name: string): string => readFileSync(this.path(name), "utf8");
  json = <T>(name: string): T => JSON.parse(this.text(name));
  files = (folder: string, ending: string): string[] =>
    some(readdirSync(this.path(folder)).filter((file) => file.endsWith(ending)));

  /** Returns a user's program in Go, such as `old-term.wasm`. */
  program = (name: string): Uint8Array<ArrayBuffer> =>
    new Uint8Array(gunzipSync(readFileSync(this.path(`failures/${name}.gz`))));

  /** Copies a folder as it was written: programs are kept compressed here, and their copies as links. */
  unpack = (folder: string, to: string): void => {
    for (const name of readdirSync(this.path(folder), { recursive: true, encoding: "utf8" })) {
      const from = this.path(join(folder, name));
      if (statSync(from).isDirectory()) continue;
      const bytes = readFileSync(from);
      mkdirSync(dirname(join(to, name)), { recursive: true });
      writeFileSync(join(to, name.replace(/\.gz$/, "")), name.endsWith(".gz") ? gunzipSync(bytes) : bytes);
    }
  };
}

/** A file of a release's folder `runs`. */
export interface Saved {
  readonly script: string;
  readonly end: { readonly at: number; readonly step: number };
  readonly fingerprint: string;
  /** The number of properties that were broken at the end. */
  readonly broken?: number;
  /** The fingerprint at the end of each branch, oldest first. */
  readonly branches?: readonly string[];
}

/** A release's `homework.json`: for each folder in `homework`, the link that was handed out, and what came back. */
export type Homework = Record<string, { readonly link: string; readonly solutions: Record<string, Solution> }>;

export interface Solution {
  readonly link: string;
  readonly verdict: "solved" | "not solved";
  /** The number of actions that count; null unless the task is solved. */
  readonly spent: number | null;
}

export const LATEST = new Release("ada85b7a", "1.5.0");
export const RELEASES = [
  new Release("37cb9c0", "0.1.0"),
  new Release("86b51139", "1.0.0"),
  new Release("286b7fbf", "1.0.0"),
  new Release("4aedf8d1", "1.1.0"),
  new Release("7bd9b374", "1.2.0"),
  new Release("a4a88454", "1.3.0"),
  new Release("856c160b", "1.4.0"),
  LATEST,
];

/** Returns the list, and throws if it is empty: a loop over nothing would pass. */
export function some<T>(list: T[]): T[] {
  if (list.length === 0) throw new Error("Nothing of this kind is recorded.");
  return list;
}

/** Returns the releases that have a file or folder, for what not every release could save. */
export const having = (name: string): Release[] => some(RELEASES.filter((release) => release.has(name)));

/** Returns the releases whose JSON file has this key. */
export const havingKey = (file: string, key: string): Release[] =>
  some(having(file).filter(({ json }) => key in json<object>(file)));

/** Declares a test of `title` for each of the releases. */
export function stillOpens(title: string, check: (release: Release) => unknown, releases = RELEASES): void {
  for (const release of releases)
    test(`${release.commit}: ${title}`, async () => {
      try {
        await check(release);
      } catch (cause) {
        const broken = `What people stored with release ${release.commit} must open, whole. Migrate it on loading.`;
        throw new Error(`${broken}\n${errorText(cause)}`, { cause });
      }
    });
}
