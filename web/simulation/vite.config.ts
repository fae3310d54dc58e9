import { join } from "node:path";
import { defineConfig } from "vite";
import { checkNotices } from "../../tools/notices/plugin.js";

// `splitbrain/simulation`, into the npm package. It uses the engine of the same package, and `tsc` writes its types.
export default defineConfig({
  publicDir: false,
  // A bundler cannot see through `export *` of an external module, and would look up each name at run time.
  resolve: { alias: { "@splitbrain/shared/internal/extras.js": "splitbrain/labs" } },
  plugins: [checkNotices()],
  build: {
    target: "es2022",
    minify: false,
    outDir: join(import.meta.dirname, "../pkg"),
    emptyOutDir: false,
    lib: { entry: join(import.meta.dirname, "simulation.ts"), formats: ["es"] },
    rolldownOptions: {
      external: /^splitbrain\//,
      output: { entryFileNames: "[name].js", chunkFileNames: "simulation-[name].js" },
    },
  },
});
