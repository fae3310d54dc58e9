// Downloads the files that the page fetches when it first needs them.

import { address, type Name } from "virtual:files";
import type { OPTIONAL_PARTS } from "@splitbrain/shared/optional-parts.js";
import { COPY_COMMAND, isPage, LoadError, loadError, type Wanted } from "./load-error.js";

const FLAGS: Partial<Record<Name, keyof typeof OPTIONAL_PARTS>> = {
  "moby-dick": "texts",
  addresses: "texts",
  example: "go",
  python: "python",
  stdlib: "python",
};

/** Fetches one of our files, or throws a `LoadError` that names it as `title`. */
export async function download(name: Name, title: string, options?: RequestInit): Promise<Response> {
  const url = await address(name);
  const copyCommand = FLAGS[name] && `${COPY_COMMAND} --${FLAGS[name]}`;
  if (url) return downloadFrom({ title, url, copyCommand }, options);
  throw new LoadError(
    `The file “${name}” is not part of the bundled element. ` +
      `The site's author gets it with “${copyCommand ?? COPY_COMMAND}”, and then loads splitbrain.js from that folder.`,
  );
}

/** Fetches a file that is not a web page, or throws a `LoadError`. */
export async function downloadFrom(wanted: Wanted & { url: string }, options?: RequestInit): Promise<Response> {
  const response = await fetch(wanted.url, options).catch(async (error: unknown) => {
    throw await loadError(wanted, error);
  });
  if (response.ok && !isPage(response)) return response;
  throw await loadError(wanted);
}
