// Chooses the WebAssembly modules of this page's workers. Most embedded clusters tell a story, so they load the player,
// which is the first module with the stories and the diagram.

import { address } from "virtual:files";
import type { ModuleAddresses } from "./worker/contract.js";

let usesPlayer = true;

/**
 * Makes workers open runs in the first module, and load the player only for a story or the diagram. The laboratory's
 * own page calls this before a worker starts, because its first screen should load as little as possible.
 */
export function useFirstModule(): void {
  usesPlayer = false;
}

export async function moduleAddresses(): Promise<ModuleAddresses> {
  // The widget holds the extras anyway, and so has no player.
  const player = await address("player");
  const [splitbrain, labs, script] = await Promise.all([address("splitbrain"), address("labs"), address("script")]);
  return { splitbrain: usesPlayer && player ? undefined : splitbrain, player, labs, script };
}
