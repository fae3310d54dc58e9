import { defineConfig } from "vitest/config";

// The limits are for a busy machine on which cargo has built nothing yet.
export default defineConfig({
  test: { include: ["*.test.ts"], maxWorkers: 2, testTimeout: 1_200_000, hookTimeout: 1_200_000 },
});
