// Packs the example protocols for the page, with the types from which the editor completes and explains.

import { readFileSync } from "node:fs";
import { join } from "node:path";

const read = (path: string) => readFileSync(join(import.meta.dirname, "../..", path), "utf8");

/** All protocols in the order of `example-protocols.json`, and the declarations of the protocol API. */
export function packedExamples() {
  const listed = JSON.parse(read("core/example-protocols/index.json")) as { name: string }[];
  return {
    protocols: listed.map((one) => ({ ...one, code: read(`core/example-protocols/${one.name}.js`) })),
    types: `${read("web/package/protocol.d.ts")}\n${read("web/package/protocol-all.d.ts")}`,
  };
}
