// The limit on the engine's memory, at which a run stops growing.

import type { View } from "./view.js";

/** WebAssembly can address 4 GB, so a run at the limit still has room to be rewound and saved. */
export const MAX_MEMORY_BYTES = 1e9;

export const MEMORY_LIMIT_NOTICE =
  `This run stopped at the memory limit of ${MAX_MEMORY_BYTES / 1e9} GB. ` +
  "You can still rewind it, or save it from Share. To play on, start a new run.";

/** Returns true if the view shows the end of a run that must not grow any more. */
export function isAtMemoryLimit({ memoryBytes, config, frame }: View): boolean {
  // A large job may need more memory. Unlike a client's load, it ends by itself.
  const runsOnlyJobs = config.workers > 0 && !frame.nodes.some(({ loaded }) => loaded);
  return memoryBytes >= MAX_MEMORY_BYTES && frame.moment.step >= frame.end.step && !runsOnlyJobs;
}
