import { defineConfig } from "vitest/config";

// Installing from git builds everything anew, so only `make proofs` does it.
export default defineConfig({
  test: {
    include: process.env.PROOFS ? ["*.test.ts", "*.proof.ts"] : ["*.test.ts"],
    maxWorkers: 1,
    testTimeout: process.env.PROOFS ? 1_800_000 : 180_000,
    expect: { poll: { timeout: 90_000 } },
  },
});
