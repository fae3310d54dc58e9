// Compiles the WebAssembly modules before the first test file, and holds them until the last. The threads of a process
// share the machine code of equal modules for as long as one of them is alive, so no file compiles the engine again.

import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

const PACKAGE = join(import.meta.dirname, "../../web/pkg");

export default async function setup(): Promise<() => void> {
  const files = (await readdir(PACKAGE)).filter((file) => file.endsWith(".wasm"));
  const compile = async (file: string) => WebAssembly.compile(await readFile(join(PACKAGE, file)));
  const modules = new Set(await Promise.all(files.map(compile)));
  return () => modules.clear();
}
