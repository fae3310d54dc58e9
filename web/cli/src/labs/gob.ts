// Builds a lab with a faster encoding/gob, which writes the same bytes. With Go's own, a Raft's tests spend most of their time in it.

import { existsSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import entries from "../../../go-host/go/gob/entries.go?raw";
import { gobFiles } from "../../../go-host/go/gob/overlay.mjs";
import types from "../../../go-host/go/gob/types.go?raw";
import { go } from "./go.js";

/** Returns the texts that the build reads in place of files of Go's library, by their paths; none if this Go keeps its own gob. */
export async function filesForGob(folder: string, signal: AbortSignal): Promise<[string, string][]> {
  // Without modules, a go.mod that Go cannot use does not get in the way.
  const settings = { GO111MODULE: "off" };
  const { succeeded, output } = await go(["env", "GOVERSION", "GOROOT", "GOMODCACHE"], { folder, settings, signal });
  const [version = "", root = "", modules] = output.split(/\r?\n/);
  const home = join(root, "src", "encoding", "gob");
  // Go refuses an overlay for a file in its module cache, where a downloaded toolchain lies.
  if (!succeeded || !existsSync(home) || (modules && root.startsWith(modules + sep))) return [];
  const files = gobFiles(version, (name) => readFileSync(join(home, name), "utf8"), { types, entries });
  return Object.entries(files).map(([name, text]) => [join(home, name), text]);
}
