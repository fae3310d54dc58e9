// Imported for its effect: V8 optimises a function of WebAssembly only after it has run for long. Most programs here
// run for a second or two, and optimising them took a fifth of the time.

import { setFlagsFromString } from "node:v8";

setFlagsFromString("--wasm-tiering-budget=200000000");
