import { readdirSync } from "node:fs";
import { join } from "node:path";
import { defineConfig } from "vite";
import { checkNotices, notices } from "../tools/notices/plugin.js";
import { chunkName } from "./build/chunk-name.js";
import { files } from "./build/files.js";
import { firstFile } from "./build/first.js";
import { offline } from "./build/offline.js";
import { CSS_TARGET, prefixes } from "./build/prefixes.js";
import { preload } from "./build/preload.js";
import { tutorialFrame } from "./build/tutorial-frame.js";

const from = (path: string) => join(import.meta.dirname, path);
const tutorials = readdirSync(from("learn")).filter((file) => file.endsWith(".html"));
/** The scripts whose addresses authors write into their pages, so that their names have no hash. */
const FOR_AUTHORS = ["splitbrain", "library"];

// The site. `package.config.ts` builds the element for others.
export default defineConfig({
  // Relative addresses, so that the site works from any folder it is put in.
  base: "./",
  build: {
    target: "es2022",
    cssTarget: CSS_TARGET,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      input: [
        "index.html",
        "embed.html",
        ...tutorials.map((file) => `learn/${file}`),
        ...FOR_AUTHORS.map((name) => `src/app/${name}.ts`),
      ].map(from),
      output: {
        entryFileNames: ({ name }) => (FOR_AUTHORS.includes(name) ? "[name].js" : "assets/[name]-[hash].js"),
        chunkFileNames: (chunk) => `assets/${chunkName(chunk)}-[hash].js`,
        codeSplitting: { groups: [firstFile] },
      },
      preserveEntrySignatures: "strict",
    },
  },
  worker: { format: "es", plugins: () => [files("site"), checkNotices()] },
  // The binding finds its wasm file beside itself; pre-bundling would part them.
  optimizeDeps: { exclude: ["splitbrain"] },
  plugins: [files("site"), preload, tutorialFrame, prefixes, notices("."), checkNotices(), offline()],
  test: {
    include: ["test/**/*.test.ts"],
    environment: "node",
    maxWorkers: "100%",
    // Each file has a thread of its own. Unlike processes, threads share the compiled engine.
    pool: "threads",
    globalSetup: "test/setup.ts",
  },
} as Parameters<typeof defineConfig>[0]);
