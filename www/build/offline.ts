// The service worker, and the lists of the files that it caches ahead of their use. It caches every other file when a
// page uses it.

import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { minifySync, type Plugin, type Rolldown } from "vite";
import { patched } from "../../tools/patch.mjs";
import { idOf, STORIES } from "./stories.js";

type Bundle = Rolldown.OutputBundle;

/** What the first screen loads although its HTML does not name it. */
const FIRST = /^assets\/(worker|later|logs|qr|replay|missing-file)-[\w-]{8}\.js$|splitbrain_bg.*\.wasm$/;
/** The files that are large, or that few visitors need. */
const ONLY_WHEN_USED =
  /\.wasm$|^assets\/.*\.txt$|^(docs|go|learn|python)\/|^assets\/(python-|(moby-dick|addresses|logs|single-file)-.*\.json$)/;
const TUTORIAL = /^learn\/.*\.html$/;

export function offline(): Plugin {
  return {
    name: "offline",
    enforce: "post",
    generateBundle(_options, bundle) {
      // The page has the address "./".
      const files = Object.keys(bundle).filter((file) => file !== "index.html");
      const first = filesOfFirstScreen(bundle);
      const rest = files.filter((file) => !first.includes(file));
      const later = rest.filter((file) => !isOnlyCachedWhenUsed(file, bundle));
      const pages = files.filter((file) => TUTORIAL.test(file));
      const tutorials = Object.fromEntries(pages.map((page) => [page, filesOfTutorial(page, bundle)]));

      const template = readFileSync(join(import.meta.dirname, "../offline.js"), "utf8");
      const worker = patched(template, "FILES", JSON.stringify({ first: ["./", ...first], rest }));
      this.emitFile({ type: "asset", fileName: "offline.js", source: minifySync("offline.js", worker).code });
      this.emitFile({ type: "asset", fileName: "offline.json", source: JSON.stringify({ later, tutorials }) });
    },
  };
}

function filesOfFirstScreen(bundle: Bundle): string[] {
  const html = textOf("index.html", bundle);
  const first = new Set(Object.keys(bundle).filter((file) => html.includes(file) || FIRST.test(file)));
  // A set also goes through what is added meanwhile.
  for (const file of first) {
    const chunk = bundle[file];
    if (chunk?.type === "chunk") for (const needed of chunk.imports) first.add(needed);
  }
  return [...first];
}

function isOnlyCachedWhenUsed(file: string, bundle: Bundle): boolean {
  // The laboratory takes its stories from one list, so only an element needs the file of a single story.
  const isStoryOrPython = (id: string) => id.includes(`${STORIES}/`) || id.includes("@lezer/python");
  return ONLY_WHEN_USED.test(file) || modulesOf(file, bundle).some(isStoryOrPython);
}

/** Returns what only this tutorial needs: its page, its stories, and the interpreter if it runs a program. */
function filesOfTutorial(page: string, bundle: Bundle): string[] {
  const html = textOf(page, bundle);
  const find = (what: string, matches: (file: string) => boolean): string => {
    const found = Object.keys(bundle).find(matches);
    if (!found) throw new Error(`${page} needs ${what}, which the site does not have.`);
    return found;
  };

  const files = new Set([page]);
  for (const [, story = ""] of html.matchAll(/<split-brain\s[^>]*\bstory="([^"]+)"/g)) {
    const path = posix.join(posix.dirname(page), story);
    files.add(
      find(
        story,
        (file) => sourcesOf(file, bundle).includes(path) || modulesOf(file, bundle).includes(`\0${idOf(story)}`),
      ),
    );
  }
  if (/<split-brain\s[^>]*\b(protocol=|panel="code")|type="text\/splitbrain-protocol"/.test(html))
    files.add(find("the interpreter", (file) => /script_bg.*\.wasm$/.test(file)));
  return [...files];
}

const textOf = (file: string, bundle: Bundle): string => String((bundle[file] as Rolldown.OutputAsset).source);

/** Returns the files from which an asset was copied. */
function sourcesOf(file: string, bundle: Bundle): readonly string[] {
  const asset = bundle[file];
  return asset?.type === "asset" ? asset.originalFileNames : [];
}

/** The chunks of the worker count as assets, and so have no modules. */
function modulesOf(file: string, bundle: Bundle): readonly string[] {
  const chunk = bundle[file];
  return chunk?.type === "chunk" ? chunk.moduleIds : [];
}
