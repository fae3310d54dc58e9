// Makes the archive of the standard library that we ship. Only the build and the tests run this.

import { MemoryFile } from "../files.js";
import { startMachine, unlimitedSystem } from "../machine.js";
import { utf8 } from "../system/encodings.js";
import APPEND from "./append.py?raw";

const OUR_MODULES = import.meta.glob<string>("../lib/**/*.py", { query: "?raw", import: "default", eager: true });

/** Returns `python_stdlib.zip` with our modules and bytecode appended. The result is the same on every computer. */
export async function withBytecode(wasm: BufferSource, stdlib: Uint8Array): Promise<Uint8Array> {
  const machine = await startMachine(wasm, stdlib);
  const archive = new MemoryFile();
  const errors = new MemoryFile();
  const system = unlimitedSystem(archive, errors);
  const modules = Object.entries(OUR_MODULES).map(([path, text]) => [path.replace("../lib/", ""), text]);
  system.files.set("/modules.json", new MemoryFile(utf8(JSON.stringify(Object.fromEntries(modules)))));

  try {
    // Only the frozen runtime starts without the archive that is made here.
    machine.frozen([], APPEND, system);
  } catch (cause) {
    throw new Error(`Python could not compile its library. ${new TextDecoder().decode(errors.bytes)}`, { cause });
  }
  return archive.bytes;
}
