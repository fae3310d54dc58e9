// A process that runs the built command again and again, each time in a new thread. command.mjs starts it.
//
//   node launcher.mjs FILE
//
// Each byte on descriptor 3 asks for the run that FILE describes, and the byte on descriptor 4 is its exit code. A thread
// has its own JavaScript and its own instance of the engine, so nothing is left of an earlier run but the machine code.

import { once } from "node:events";
import { readFileSync, readSync, writeSync } from "node:fs";
import { Worker } from "node:worker_threads";

/** @typedef {{ words: readonly string[], cwd: string, env: NodeJS.ProcessEnv, timeout: number | undefined }} Request */

const STANDARD_ERROR = 2;
const REQUESTS = 3;
const EXIT_CODES = 4;

const PACKAGE = new URL("../../web/pkg/", import.meta.url);

/** While a module is alive, V8 gives its machine code to each thread that compiles the same bytes. */
export const keptModules = ["labs_bg.wasm", "script_bg.wasm"].map(
  (name) => new WebAssembly.Module(readFileSync(new URL(name, PACKAGE))),
);

/** @type {(request: Request) => Promise<number>} */
async function exitCodeOf({ words, cwd, env, timeout }) {
  process.chdir(cwd);
  const cpuBefore = process.cpuUsage();
  const thread = new Worker(new URL("cli/splitbrain.js", PACKAGE), { argv: [...words], env });

  const onHang = () => {
    // An idle thread has missed an event. A busy one is in a loop or, if it takes no CPU time, in a deadlock.
    const idleMs = Math.round(thread.performance.eventLoopUtilization().idle);
    const cpuMs = Math.round(process.cpuUsage(cpuBefore).user / 1000);
    writeSync(STANDARD_ERROR, `The command has not ended in ${timeout} ms (idle: ${idleMs} ms, CPU: ${cpuMs} ms).\n`);
    process.kill(process.pid, "SIGKILL");
  };
  const timer = timeout === undefined ? undefined : setTimeout(onHang, timeout);
  const [exitCode] = await once(thread, "exit");
  clearTimeout(timer);
  return exitCode;
}

const [requestFile = ""] = process.argv.slice(2);
while (readSync(REQUESTS, Buffer.alloc(1)) > 0) {
  const exitCode = await exitCodeOf(JSON.parse(readFileSync(requestFile, "utf8")));
  writeSync(EXIT_CODES, Buffer.of(exitCode));
}
