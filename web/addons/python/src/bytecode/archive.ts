// Makes the archive of the standard library that we ship. Only the build and the tests run this.

import { MemoryFile } from "../files.js";
import { startMachine, unlimitedSystem } from "../machine.js";
import APPEND from "./append.py?raw";

/** Returns `python_stdlib.zip` with bytecode appended. The result is the same on every computer. */
export async function withBytecode(wasm: BufferSource, stdlib: Uint8Array): Promise<Uint8Array> {
  const machine = await startMachine(wasm, stdlib);
  const archive = new MemoryFile();
  const errors = new MemoryFile();
  try {
    // Bytecode records which strings are interned. In the frozen runtime, no edit of our modules can change that.
    machine.frozen([], APPEND, unlimitedSystem(archive, errors));
  } catch (cause) {
    throw new Error(`Python could not compile its library. ${new TextDecoder().decode(errors.bytes)}`, { cause });
  }
  return archive.bytes;
}
