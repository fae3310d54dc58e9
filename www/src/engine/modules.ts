// The addresses of the WebAssembly modules, which the page gives to each of its workers.

import { address } from "virtual:files";
import { engineFile } from "./preload.js";
import type { ModuleAddresses } from "./worker/contract.js";

export async function moduleAddresses(): Promise<ModuleAddresses> {
  const [splitbrain, labs, script] = await Promise.all([address("splitbrain"), address("labs"), address("script")]);
  return { splitbrain: (await engineFile()) ?? splitbrain, labs, script };
}
