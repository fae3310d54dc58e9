// Makes the browser start the engine's download while it still reads the laboratory's HTML. `engine/preload.ts` takes
// that download over.

import type { Plugin } from "vite";

export const preload: Plugin = {
  name: "preload",
  apply: "build",
  transformIndexHtml(_html, { path, bundle = {} }) {
    if (path !== "/index.html") return;
    const engine = Object.keys(bundle).find((file) => /splitbrain_bg.*\.wasm$/.test(file));
    if (!engine) throw new Error("The site has no engine to preload.");
    // The scripts come first, because the page draws its frame without the engine.
    const attrs = { rel: "preload", as: "fetch", fetchpriority: "low", href: `./${engine}` };
    return [{ tag: "link", attrs, injectTo: "head" }];
  },
};
