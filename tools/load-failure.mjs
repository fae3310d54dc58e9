// Makes a failure of the library's `init()` name its cause and its remedy. The two functions at the end are copied into
// the glue of each module as text, so that it stays one file. They may use nothing else of this file.

import { patched } from "./patch.mjs";

const PLAIN_LOAD = "await __wbg_load(await module_or_path, imports)";
const EXPLAINED_LOAD = "await loadOrExplain(module_or_path, (source) => __wbg_load(source, imports))";

/** @type {(glue: string) => string} */
export const withExplainedFailures = (glue) =>
  `${patched(glue, PLAIN_LOAD, EXPLAINED_LOAD)}\n${loadOrExplain}\n\n${explanationOf}\n`;

/**
 * Takes the advice for programmers out again, for the page, which has its own notices for readers.
 * @type {(glue: string) => string}
 */
export const withPlainFailures = (glue) => patched(glue, EXPLAINED_LOAD, PLAIN_LOAD);

/** @type {<Loaded>(pending: unknown, load: (source: unknown) => Promise<Loaded>) => Promise<Loaded>} */
async function loadOrExplain(pending, load) {
  let source;
  try {
    source = await pending;
    return await load(source);
  } catch (error) {
    const explanation = explanationOf(error, source);
    // The error keeps its class, on which a program may depend.
    if (explanation) throw new error.constructor(`splitbrain: ${explanation} (${error.message})`, { cause: error });
    throw error;
  }
}

/**
 * @param {unknown} error
 * @param {Partial<Response> | undefined} source the server's response, or the bytes; undefined if neither has arrived
 * @returns {string | undefined} the cause and the remedy; undefined if the error says more, as one of the file system does
 */
function explanationOf(error, source) {
  if (source === undefined) {
    if (!(error instanceof TypeError)) return undefined;
    return "the WebAssembly module could not be fetched. Check the connection, and that CORS and the policy's connect-src allow its address.";
  }

  // A server for a single-page application answers every unknown address with its page.
  const isPage = source?.ok && source.headers.get("content-type")?.startsWith("text/html");
  if (isPage || [403, 404, 410].includes(source?.status)) {
    const isInViteCache = /\/deps\/\w+_bg\.wasm$/.test(source.url);
    const remedy = isInViteCache
      ? 'Add optimizeDeps: { exclude: ["splitbrain"] } to the configuration of Vite.'
      : "Copy node_modules/splitbrain/*.wasm to that folder, or give the file's address: init({ module_or_path }).";
    return `the server does not have ${source.url}. ${remedy}`;
  }
  if (source?.ok === false) return "the server did not send the WebAssembly module. Try again later.";

  if (typeof WebAssembly === "undefined") return "WebAssembly is switched off. Allow it, or use another browser.";
  if (error instanceof RangeError)
    return "there is too little memory. Close other tabs or programs, or raise the limit.";
  try {
    // Only a policy refuses the empty module.
    new WebAssembly.Module(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0));
  } catch {
    return "the Content-Security-Policy forbids WebAssembly. Add 'wasm-unsafe-eval' to its script-src.";
  }

  if (error instanceof WebAssembly.CompileError || error instanceof WebAssembly.LinkError)
    return `${source.url || "the module"} is damaged, or of another version. Copy it from node_modules/splitbrain again.`;
  return undefined;
}
