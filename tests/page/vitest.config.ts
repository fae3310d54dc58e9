import { defineConfig } from "vitest/config";

const proofs = Boolean(process.env.PROOFS);

// One server for all files, and one browser for each worker. A test has a context of its own, so that nothing of
// another's is left in it. The limits are for a busy machine, since every wait ends as soon as the page shows what it
// waits for.
export default defineConfig({
  test: {
    include: proofs ? ["*.test.ts", "*.proof.ts"] : ["*.test.ts"],
    provide: { proofs, slow: process.env.SLOW ?? "" },
    globalSetup: "./support/setup.mjs",
    // The state of a test is in the browser, so a worker loads Playwright once and not for each file.
    isolate: false,
    // A third test uses the cores while the others wait. The proofs measure times, and leave room for that.
    maxWorkers: proofs ? 2 : 3,
    testTimeout: 300_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 60_000 } },
  },
});
