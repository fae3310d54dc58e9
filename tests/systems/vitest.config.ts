import { defineConfig } from "vitest/config";

// One worker compiles each module once. The limit is for the quick modules on a busy machine.
export default defineConfig({
  test: {
    include: [process.env.PROOFS ? "*.proof.ts" : "*.test.ts"],
    maxWorkers: 1,
    isolate: false,
    testTimeout: 300_000,
  },
});
