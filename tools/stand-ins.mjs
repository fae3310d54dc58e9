// Other machines for the tests of the set-up. A machine is a folder of small scripts, which stand in for its programs.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The programs that the set-up itself needs. */
export const BASICS = ["bash", "dirname", "sed", "seq", "uname"];

/** Those that it needs to install a tool into the cache. */
export const FILE_TOOLS = ["chmod", "ln", "mkdir", "mktemp", "mv", "rm"];

/** @type {(name: string) => string} */
export const which = (name) => execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim();

/**
 * Returns a folder with only these programs of the real machine, and these scripts. It can serve as the whole PATH,
 * and as the home.
 * @param {import("node:test").TestContext} context
 * @param {string[]} programs
 * @param {Record<string, string>} scripts
 */
export function folderWith(context, programs, scripts = {}) {
  const bin = mkdtempSync(join(tmpdir(), "splitbrain-"));
  context.after(() => rmSync(bin, { recursive: true }));
  for (const name of programs.filter((name) => !(name in scripts))) symlinkSync(which(name), join(bin, name));
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(bin, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 });
  return bin;
}
