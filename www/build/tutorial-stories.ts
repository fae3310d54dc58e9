// Copies the stories of the tutorials' figures into the site. Vite does not follow the attribute `story`.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";

const FOLDER = join(import.meta.dirname, "../learn/stories");

export const tutorialStories: Plugin = {
  name: "tutorial-stories",
  generateBundle() {
    for (const file of readdirSync(FOLDER))
      this.emitFile({ type: "asset", fileName: `learn/stories/${file}`, source: readFileSync(join(FOLDER, file)) });
  },
};
