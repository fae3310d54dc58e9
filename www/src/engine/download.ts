// Downloads the files that the page fetches when it first needs them.

import { address, type Name } from "virtual:files";
import { tracked } from "./clock.js";

/**
 * Returns the error for a file that could not be loaded: one that names it and the fix if the site lacks it, else
 * `otherwise`.
 */
export const downloadError = async (name: Name, otherwise: Error): Promise<Error> =>
  (await tracked(import("./missing-file.js"))
    .then(({ missingFileError }) => missingFileError(name))
    .catch(() => null)) ?? otherwise;

/** Fetches a file. `title` names it in the error, whose message is for the user. */
export async function download(name: Name, title: string, options?: RequestInit): Promise<Response> {
  const url = await address(name);
  const response = url ? await fetch(url, options).catch(() => null) : null;
  // None of these files is a page, but some servers answer every unknown address with one.
  if (response?.ok && !response.headers.get("content-type")?.startsWith("text/html")) return response;
  throw await downloadError(name, new Error(`Could not download ${title}. Check the connection, or reload the page.`));
}
