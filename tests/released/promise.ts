// The releases, and tests whose failure names the promise that is broken.

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { errorText } from "../../www/src/parse-and-format/format.js";

export const ROOT = join(import.meta.dirname, "../..");

export class Release {
  constructor(readonly commit: string) {}

  path = (name: string): string => join(import.meta.dirname, this.commit, name);
  text = (name: string): string => readFileSync(this.path(name), "utf8");
  json = <T>(name: string): T => JSON.parse(this.text(name));
  files = (folder: string, ending: string): string[] =>
    readdirSync(this.path(folder)).filter((file) => file.endsWith(ending));
}

const RELEASES = readdirSync(import.meta.dirname)
  .filter((name) => /^[0-9a-f]{7}$/.test(name))
  .map((commit) => new Release(commit));

const promised = (promise: string, remedy: string) => (claim: string, check: (release: Release) => unknown) => {
  for (const release of RELEASES)
    test(`${release.commit}: ${claim}`, async () => {
      try {
        await check(release);
      } catch (cause) {
        const broken = `The promise “${promise}” is broken for release ${release.commit}. ${remedy}`;
        throw new Error(`${broken}\n${errorText(cause)}`, { cause });
      }
    });
};

export const keepsWorking = promised("programs keep working", "Keep the old name or form beside the new one.");
export const stillOpens = promised("what people stored opens, whole", "Read the old form too, or migrate it.");

/** Runs a program and returns its output. If it ends with another code than `expected`, the error has all that it wrote. */
export function run([program = "", ...words]: readonly string[], cwd = ROOT, expected = 0): string {
  const { error, status, stdout, stderr } = spawnSync(program, words, { cwd, encoding: "utf8" });
  if (status !== expected) throw new Error(`${program} ended with ${error ?? status}:\n${stdout}${stderr}`);
  return stdout;
}
