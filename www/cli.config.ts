import { join } from "node:path";
import { defineConfig } from "vite";

const from = (path: string) => join(import.meta.dirname, path);

// The command `splitbrain` for Node, into the npm package. It uses the engine of the same package.
export default defineConfig({
  publicDir: false,
  build: {
    target: "node20",
    ssr: true,
    minify: true,
    outDir: from("../web/pkg/cli"),
    emptyOutDir: true,
    rolldownOptions: {
      input: {
        splitbrain: from("src/command-line-program/main.ts"),
        worker: from("src/command-line-program/worker.ts"),
        "check-worker": from("src/command-line-program/check-worker.ts"),
      },
      external: /^splitbrain\//,
      output: { entryFileNames: "[name].js", chunkFileNames: "[name].js" },
    },
  },
});
