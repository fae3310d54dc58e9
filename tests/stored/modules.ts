// Today's WebAssembly modules, loaded and with their interpreters.

import init, * as engine from "@splitbrain/shared/internal/engine.js";
import initLabs, * as labs from "@splitbrain/shared/internal/extras.js";
import { enablePython } from "splitbrain/python";
import initScript, { run as interpret, runProtocol } from "splitbrain/script";

// `enablePython` also gives the extras their interpreter of JavaScript.
await Promise.all([init(), initLabs(), initScript(), enablePython()]);
engine.setInterpreter(interpret);
engine.setProtocolInterpreter(runProtocol);
labs.setProtocolInterpreter(runProtocol);

export { engine, labs };
