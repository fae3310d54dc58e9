// Chooses the WebAssembly modules of this page's workers. Most embedded clusters tell a story, so they load the player,
// which is the first module with the stories and the diagram.

import { address } from "virtual:files";
import type { ModuleAddresses } from "./worker/contract.js";

let usesPlayer = true;

/**
 * Makes workers load the first module in place of the player. The laboratory's own page calls this before a worker
 * starts, because its first screen should load as little as possible.
 */
export function useFirstModule(): void {
  usesPlayer = false;
}

export async function moduleAddresses(): Promise<ModuleAddresses> {
  // The widget holds the extras anyway, and so has no player.
  const player = usesPlayer ? await address("player") : undefined;
  const [splitbrain, labs, script] = await Promise.all([address("splitbrain"), address("labs"), address("script")]);
  return { splitbrain, player, labs, script };
}
