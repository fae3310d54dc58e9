// A worker: it holds one program, and answers one request after another. A request is a run to perform, or the question
// which tests the program can take.

import { parentPort, workerData } from "node:worker_threads";
import type { GuestFile } from "@splitbrain/go-host/guest-file.js";
import { Program } from "@splitbrain/go-host/runtime/program.js";
import { setGuestProgram } from "@splitbrain/shared/internal/extras.js";
import { trapText } from "@splitbrain/shared/trap.js";
import { loadEngine } from "../../engine.js";
import { EXIT_NO_MEMORY, type Interim } from "../worker-pool.js";
import { availableTests } from "./available-tests.js";
import { type Result, runTest } from "./run-test.js";
import type { Run } from "./tests.js";

/** `own` asks for the Go tests in the program, or for ours. */
type Request = Run | { readonly own: boolean };

const { name, hash, bytes }: GuestFile = workerData;

// If the engine fails, it says where on the console, and then traps without a reason.
let firstConsoleError: string | null = null;
console.error = (line: unknown) => {
  firstConsoleError ??= String(line);
};

// Each simulated process is an instance. The layers between here and there would report its lack of memory as a crash
// of the program.
WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
  construct(Instance, [module, imports]) {
    try {
      return new Instance(module, imports);
    } catch (error) {
      if (error instanceof RangeError) process.exit(EXIT_NO_MEMORY);
      throw error;
    }
  },
});

loadEngine();
// Each worker reads the program, but its machine code exists once in a process: Node finds it by the bytes.
const program = Program.read(bytes);
setGuestProgram(hash, program);

const onFailure = (interim: Result) => parentPort?.postMessage({ interim } satisfies Interim<Result>);

parentPort?.on("message", (request: Request) => {
  try {
    parentPort?.postMessage(
      "own" in request ? availableTests(program, request.own) : runTest(request, program, name, hash, onFailure),
    );
  } catch (error) {
    // The engine cannot go on after that, so the worker ends with this error.
    throw new Error(firstConsoleError ?? trapText(error));
  }
});
