// The built command `splitbrain`, as the tests start it.

import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { count } from "./count.mjs";

export const COMMAND = fileURLToPath(new URL("../../web/pkg/cli/splitbrain.js", import.meta.url));

/**
 * Stops Node from optimising WebAssembly. In a run of a few seconds, optimising takes more CPU time than it saves: up
 * to half of it.
 */
export const SHORT_RUN = "--liftoff-only";

/**
 * Runs the command to its end, which must come within seconds.
 * @param {readonly string[]} words
 * @param {{ cwd: string, env?: NodeJS.ProcessEnv }} options
 */
export function runCommand(words, options) {
  count("command");
  return spawnSync(process.execPath, [SHORT_RUN, COMMAND, ...words], { ...options, encoding: "utf8" });
}
