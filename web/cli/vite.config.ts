import { join } from "node:path";
import { defineConfig } from "vite";
import { checkNotices } from "../../tools/notices/plugin.js";

const from = (path: string) => join(import.meta.dirname, path);

// The command `splitbrain` for Node, into the npm package. It uses the engine of the same package.
export default defineConfig({
  publicDir: false,
  // The package has no dependencies, so libraries are bundled.
  ssr: { noExternal: true },
  // A bundler cannot see through `export *` of an external module, and would look up each name at run time.
  resolve: { alias: { "@splitbrain/shared/internal/extras.js": "splitbrain/labs" } },
  plugins: [checkNotices()],
  build: {
    target: "node20",
    ssr: true,
    minify: true,
    outDir: from("../pkg/cli"),
    emptyOutDir: true,
    rolldownOptions: {
      input: {
        splitbrain: from("src/main.ts"),
        worker: from("src/addons/go-labs/worker.ts"),
        "check-worker": from("src/addons/histories/worker.ts"),
        "enable-python": from("src/enable-python.ts"),
        "job-worker": from("src/commands/job/worker.ts"),
        "python-worker": from("src/python-worker.ts"),
        "search-worker": from("src/addons/workshop/worker.ts"),
      },
      external: /^splitbrain\//,
      output: { entryFileNames: "[name].js", chunkFileNames: "[name].js" },
    },
  },
});
