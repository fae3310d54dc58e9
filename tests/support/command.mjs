// The built command `splitbrain`, as the tests start it.

import { execFileSync, spawn, spawnSync } from "node:child_process";
import { closeSync, openSync, readFileSync, readSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { scratch } from "../embedding/support/packed.mjs";
import { count } from "./count.mjs";
import { IN_PROOFS } from "./proofs.mjs";

export const COMMAND = fileURLToPath(new URL("../../web/pkg/cli/splitbrain.js", import.meta.url));
const LAUNCHER = fileURLToPath(new URL("launcher.mjs", import.meta.url));

/**
 * Stops Node from optimising WebAssembly. In a run of a few seconds, optimising takes more CPU time than it saves: up
 * to half of it.
 */
export const SHORT_RUN = "--liftoff-only";

/** @typedef {{ cwd: string, env?: NodeJS.ProcessEnv, timeout?: number }} Options */
/**
 * `status` is null if the command has crashed or timed out.
 * @typedef {{ status: number | null, stdout: string, stderr: string }} Result
 */

/** @type {Launcher | undefined} */
let launcher;

/**
 * Runs the command to its end, with an empty standard input. A new process would spend most of its time on compiling
 * the engine, so the command gets only a new thread of launcher.mjs. In the proofs it gets a process.
 * @type {(words: readonly string[], options: Options) => Result}
 */
export function runCommand(words, { cwd, env = process.env, timeout }) {
  if (IN_PROOFS) {
    count("command");
    return spawnSync(process.execPath, [COMMAND, ...words], { cwd, env, encoding: "utf8", timeout });
  }
  launcher ??= new Launcher();
  const result = launcher.run({ words, cwd, env, timeout });
  if (result.status === null) launcher = undefined;
  return result;
}

/** The process of launcher.mjs. It ends with this process. */
class Launcher {
  #folder = scratch();
  #requestFile = join(this.#folder, "request.json");
  #stdoutFile = join(this.#folder, "stdout");
  #stderrFile = join(this.#folder, "stderr");
  #requests = blockingPipe(join(this.#folder, "requests"));
  #exitCodes = blockingPipe(join(this.#folder, "exit-codes"));

  constructor() {
    count("command");
    const outputs = [this.#stdoutFile, this.#stderrFile].map((file) => openSync(file, "a"));
    const descriptors = [...outputs, this.#requests.reader, this.#exitCodes.writer];
    // With any flag of V8, Node would compile its own library again in each thread.
    const child = spawn(process.execPath, [LAUNCHER, this.#requestFile], { stdio: ["ignore", ...descriptors] });
    child.unref();
    // By itself it would end only when V8 has finished optimising.
    process.on("exit", () => child.kill("SIGKILL"));
    for (const descriptor of descriptors) closeSync(descriptor);
  }

  /**
   * @param {import("./launcher.mjs").Request} request
   * @returns {Result}
   */
  run(request) {
    writeFileSync(this.#requestFile, JSON.stringify(request));
    writeFileSync(this.#stdoutFile, "");
    writeFileSync(this.#stderrFile, "");
    writeSync(this.#requests.writer, ".");

    const exitCode = Buffer.alloc(1);
    const hasDied = readSync(this.#exitCodes.reader, exitCode) === 0;
    const stdout = readFileSync(this.#stdoutFile, "utf8");
    const stderr = readFileSync(this.#stderrFile, "utf8");
    return { status: hasDied ? null : exitCode.readUInt8(), stdout, stderr };
  }
}

/**
 * Makes a named pipe, and opens both ends. Node's own pipes cannot be read synchronously.
 * @param {string} path
 */
function blockingPipe(path) {
  execFileSync("mkfifo", [path]);
  // To open one end would block until the other is open.
  const both = openSync(path, "r+");
  const ends = { reader: openSync(path, "r"), writer: openSync(path, "w") };
  closeSync(both);
  return ends;
}
