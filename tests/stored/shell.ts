// Runs the shell script of a release, `programs/commands.sh`, with today's command.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { scratch } from "../embedding/support/packed.mjs";
import { SHORT_RUN } from "../support/command.mjs";
import { addLabs } from "./labs.js";
import { type Release, run } from "./promise.js";

/** Returns true if the script calls `check-history`, an example of the crate, which must be compiled first. */
export const callsRustExample = ({ text }: Release): boolean => text("programs/commands.sh").includes("check-history");

/** Throws if the script fails. The package is installed in `folder`, and `morePaths` are added to the PATH. */
export function runShellScript(release: Release, folder: string, ...morePaths: string[]): void {
  const { has, unpack } = release;
  const cwd = scratch();
  unpack("programs", cwd);
  stateInitialValue(join(cwd, "commands.sh"));
  if (has("logs")) unpack("logs", join(cwd, "logs"));
  const places = [commandFolder(folder), ...morePaths, addLabs(cwd, release)].join(":");
  run(["env", `PATH=${places}`, "bash", "commands.sh"], cwd);
}

/** Returns a folder whose `splitbrain` runs the command that is installed in `folder`, and counts its starts as `count` does. */
function commandFolder(folder: string): string {
  const bin = scratch();
  const script = `#!/bin/sh
echo command >>"\${SPLITBRAIN_COUNTS:-/dev/null}"
exec "${process.execPath}" ${SHORT_RUN} "${join(folder, "node_modules/.bin/splitbrain")}" "$@"
`;
  writeFileSync(join(bin, "splitbrain"), script, { mode: 0o755 });
  return bin;
}

/** Applies the remedy that docs/reference/compatibility.md lists for a history that fails only by the assumed initial value. */
function stateInitialValue(script: string): void {
  const released = ":f :read :value 1}' | ends_with 1 splitbrain check";
  writeFileSync(script, readFileSync(script, "utf8").replace(released, `${released} --initial nil`));
}
