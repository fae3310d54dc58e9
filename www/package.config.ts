import { join } from "node:path";
import { defineConfig } from "vite";
import { checkNotices, notices } from "../tools/notices/plugin.js";
import { chunkName } from "./build/chunk-name.js";
import { files } from "./build/files.js";
import { prefixes } from "./build/prefixes.js";
import { WITHOUT_PYTHON } from "./build/python.js";

const from = (path: string) => join(import.meta.dirname, path);

// The element for others, into the npm package: `element/` for pages and bundlers; with `--mode widget` one file that
// holds all it needs, for notebooks and for bundlers that copy no files.
export default defineConfig(({ mode }) => {
  const isWidget = mode === "widget";
  return {
    base: "./",
    define: { "process.env.NODE_ENV": '"production"', ...WITHOUT_PYTHON },
    build: {
      target: "es2022",
      outDir: from(isWidget ? "../web/pkg/widget" : "../web/pkg/element"),
      emptyOutDir: true,
      assetsInlineLimit: 0,
      modulePreload: false,
      lib: {
        entry: { [isWidget ? "widget" : "element"]: from(isWidget ? "src/app/widget.ts" : "src/app/splitbrain.ts") },
        formats: ["es"],
      },
      rolldownOptions: {
        output: {
          entryFileNames: "[name].js",
          chunkFileNames: (chunk) => `${chunkName(chunk)}.js`,
          assetFileNames: "[name][extname]",
          codeSplitting: !isWidget,
          // Pages load these files as they are, and Vite would keep the white space of a library.
          minify: true,
        },
      },
    },
    // A bundler copies the worker as it is, so it must be a single file. The widget starts it as a classic script.
    worker: {
      format: "iife",
      plugins: () => [files("package"), checkNotices()],
      rolldownOptions: { output: { entryFileNames: "[name].js", codeSplitting: false } },
    },
    plugins: [files(isWidget ? "widget" : "package"), prefixes, notices(isWidget ? undefined : ".."), checkNotices()],
  };
});
