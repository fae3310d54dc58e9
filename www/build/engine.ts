// The engine, for the steps of the build that read or run a story.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Engine from "@splitbrain/shared/internal/engine.js";

const PACKAGE = join(import.meta.dirname, "../../web/pkg");

/** Imports a module by a computed address, so that Vite does not bundle it into its configuration. */
export async function load<Module>(name: string): Promise<Module> {
  const module = await import(pathToFileURL(join(PACKAGE, `${name}.js`)).href);
  module.initSync({ module: readFileSync(join(PACKAGE, `${name}_bg.wasm`)) });
  return module;
}

export const engine = await load<typeof Engine>("splitbrain");
