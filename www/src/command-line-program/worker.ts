// A worker: it performs one run after another, each when it is asked to.

import { parentPort, workerData } from "node:worker_threads";
import init, { setGuestProgram } from "splitbrain/extras";
import { Program } from "../go-runtime/program.js";
import { errorText } from "../parse-and-format/format.js";
import type { GuestFile } from "../worker/contract.js";
import { perform } from "./perform.js";
import type { Run } from "./tests.js";

const { name, hash, bytes }: GuestFile = workerData;

// If the engine fails, it says where on the console, and then traps without a reason.
let firstConsoleError: string | null = null;
console.error = (line: unknown) => {
  firstConsoleError ??= String(line);
};

await init();
// Each worker reads the program, but its machine code exists once in a process: Node finds it by the bytes.
const program = Program.read(bytes);
setGuestProgram(hash, program);

parentPort?.on("message", (run: Run) => {
  try {
    parentPort?.postMessage(perform(run, program, name));
  } catch (error) {
    // The engine cannot go on after that, so the worker ends with this error.
    throw new Error(firstConsoleError ?? errorText(error));
  }
});
