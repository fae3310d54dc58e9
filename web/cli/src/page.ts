// The page that comes with the package.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { errorText } from "@splitbrain/shared/format.js";
import { serve } from "../../../tools/serve.mjs";
import { UsageError } from "./command.js";

export const PACKAGE = fileURLToPath(new URL("..", import.meta.url));
export const PAGE = join(PACKAGE, "page");

/** Returns the files of the page's WebAssembly modules, by their paths in the site. They are not in `PAGE`, but beside it. */
export function pageModules(): Map<string, string> {
  const names: Record<string, string> = JSON.parse(readFileSync(join(PACKAGE, "page-modules.json"), "utf8"));
  return new Map(Object.entries(names).map(([path, name]) => [path, join(PACKAGE, name)]));
}

export type Server = Awaited<ReturnType<typeof serve>>;

/** Serves the page, or a copy of it, at `port` of 127.0.0.1; 0 takes any free port. Throws `UsageError`. */
export const servePage = (port: number, folder = PAGE): Promise<Server> =>
  serve(folder, port, "127.0.0.1", { elsewhere: pageModules() }).catch((error: unknown) => {
    throw new UsageError(`The page cannot be served: ${errorText(error)}. --port 0 takes any free port.`);
  });
