// Finds out why a script, a WebAssembly module or another file could not be loaded, on the page or in a worker. Browsers
// give the same error for most causes. This code is in the first load, because a later download may fail too.

/** A failure to load. Its message is for the user, and names the cause and the remedy. */
export class LoadError extends Error {}

/** The site no longer has a file of this tab's release. Only an error's name survives the way from a worker. */
const OUTDATED = "OutdatedTabError";

/** Returns true if a reload is the remedy for this error. */
export const needsReload = (error: unknown): boolean => error instanceof Error && error.name === OUTDATED;

export interface Wanted {
  /** Names it in the message, such as “the engine”. */
  readonly title: string;
  readonly url?: string | undefined;
  /** The address from which a worker was started: `url`, or a local script that imports it. */
  readonly workerUrl?: string;
  /** Browsers refuse a script of the wrong content type. */
  readonly isScript?: boolean;
  /** The command that puts the file on a site, if that needs a flag. */
  readonly copyCommand?: string | undefined;
}

/** What is wrong with a site. */
interface Fault {
  readonly text: string;
  /** True if it has been deployed anew since this tab was opened. */
  readonly isOutdated?: boolean;
}

export const COPY_COMMAND = "splitbrain copy FOLDER";
export const MEMORY_ADVICE = "Close other tabs, or use a device with more memory.";
const CONNECTION_ADVICE = "Check the connection, or reload the page.";

/** The path of the folder into which Vite's development server bundles dependencies. */
const VITE_CACHE = /(vite|cache).*\/(deps\/[\w.]+|\w+_bg\.wasm)$/;
const HASHED = /\/assets\/[^/]+-[\w-]{8}\.\w+$/;
/** Some hosts of static files answer 403 for a missing file, so as not to reveal which files exist. */
const MISSING = [403, 404, 410];
const HEAD_UNSUPPORTED = [405, 501];
const EMPTY_MODULE = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];

/** The directive that first blocked each address. A browser may report only the origin or the scheme. */
const blocked = new Map<string, string>();

globalThis.addEventListener?.("securitypolicyviolation", ({ blockedURI, effectiveDirective, disposition }) => {
  if (disposition === "enforce" && blockedURI && !blocked.has(blockedURI))
    blocked.set(blockedURI, effectiveDirective.replace("-elem", ""));
});

/** Passes on the result of a dynamic import, or rejects with a `LoadError`. */
export const imported = <T>(module: Promise<T>): Promise<T> =>
  module.catch(async (error: unknown) => {
    // The bundler chooses the address, and the error has no field for it.
    const url = /https?:\/\/\S+/.exec(String(error))?.[0];
    throw await loadError({ title: "this part of the page", url, isScript: true }, error);
  });

/** Returns the error to show. `error` is the browser's own, which is quoted if no cause is found. */
export async function loadError(wanted: Wanted, error?: unknown): Promise<LoadError> {
  const refusal = refusalOfBrowser(error);
  const fault = refusal ? { text: refusal } : await faultOfSite(wanted);
  const quoted = error instanceof Error ? ` (${error.message})` : "";
  const advice = isCompileError(error) ? "The file is damaged, or this browser is too old." : CONNECTION_ADVICE;
  const explanation = fault ? `. ${fault.text}` : `${quoted}. ${advice}`;
  const failure = new LoadError(`Could not load ${wanted.title}${explanation}`, { cause: error });
  if (fault?.isOutdated) failure.name = OUTDATED;
  return failure;
}

/** Whether the answer is a web page. A server for a single-page application sends one for every unknown address. */
export const isPage = (response: Response): boolean => typeOf(response) === "text/html";

const typeOf = ({ headers }: Response): string => headers.get("content-type")?.split(";")[0] ?? "";

/** Safari throws `EvalError` if a policy forbids WebAssembly. */
const isCompileError = (error: unknown): boolean =>
  error instanceof Error && ["CompileError", "EvalError"].includes(error.name);

const blockedBy = (directive: string, source: string): string =>
  `This site's Content-Security-Policy blocks it. The site's author must add ${source} to ${directive}.`;

/** Says why the browser did not start a WebAssembly module; null if the module may be at fault. */
function refusalOfBrowser(error: unknown): string | null {
  if (error instanceof RangeError) return `There is not enough memory. ${MEMORY_ADVICE}`;
  if (!isCompileError(error)) return null;
  try {
    new WebAssembly.Module(Uint8Array.from(EMPTY_MODULE));
    return null;
  } catch {
    return blockedBy("script-src", "'wasm-unsafe-eval'");
  }
}

/** Asks the site for the file again, and says what is wrong; null if nothing is, or if the site does not answer. */
async function faultOfSite(wanted: Wanted): Promise<Fault | null> {
  if (!wanted.url) return null;
  const url = new URL(wanted.url, location.href);
  const response = await probe(url.href);
  // A blocked request fails at once, and its violation is reported in a task.
  await nextTask();
  const violation = violationOf(new URL(wanted.workerUrl ?? url, url)) ?? violationOf(url);
  if (violation) return { text: violation };
  if (!response) return null;

  const fault = faultOf(response, wanted);
  if (fault || !wanted.isScript) return fault;

  // No event reports a blocked import of a worker that has not started.
  if (wanted.workerUrl && wanted.workerUrl !== wanted.url)
    return { text: `This site's Content-Security-Policy probably blocks it. Its worker-src must allow ${url.origin}.` };

  // A browser names the script that was asked for, even if one of that script's imports has failed.
  const responses = await Promise.all(scriptsBeside(url).map(probe));
  return responses.map((other) => other && faultOf(other, wanted)).findLast(Boolean) ?? null;
}

/** The clock imports this module, so this cannot use its timers. */
async function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
  port1.close();
}

const probe = (url: string): Promise<Response | null> =>
  fetch(url, { method: "HEAD", cache: "no-store" }).catch(() => null);

function violationOf({ href, protocol, origin }: URL): string | null {
  const directive = blocked.get(href) ?? blocked.get(origin) ?? blocked.get(protocol.slice(0, -1));
  if (!directive) return null;
  if (!protocol.startsWith("http")) return blockedBy(directive, protocol);
  return blockedBy(directive, origin === location.origin ? "'self'" : origin);
}

/** Returns the addresses of the saved runs that were requested from the folder of `url`, the latest last. */
function scriptsBeside(url: URL): string[] {
  const folder = new URL(".", url).href;
  const requested = new Set(performance.getEntriesByType("resource").map(({ name }) => name));
  return [...requested].filter((name) => name.startsWith(folder) && name.endsWith(".js"));
}

function faultOf(response: Response, wanted: Wanted): Fault | null {
  const { ok, status } = response;
  const { pathname } = new URL(response.url);
  if (ok ? isPage(response) : MISSING.includes(status)) return missingFile(pathname, wanted);
  if (HEAD_UNSUPPORTED.includes(status)) return null;
  if (!ok) return { text: `The site answered ${status} for ${pathname}. Reload the page later.` };

  const type = typeOf(response);
  if (!wanted.isScript || /(java|ecma)script/i.test(type)) return null;
  const sent = type ? `the content type ${type}` : "no content type";
  return { text: `The file ${pathname} has ${sent}. The site's author must serve it as text/javascript.` };
}

function missingFile(path: string, { copyCommand }: Wanted): Fault {
  const isHashed = HASHED.test(path);
  const orWidget = copyCommand || isHashed ? "" : ", or import “splitbrain/widget” if the bundler copies no files";
  const fix = VITE_CACHE.test(path)
    ? `must add optimizeDeps: { exclude: ["splitbrain"] } to the configuration of Vite`
    : `can add it with “${copyCommand ?? COPY_COMMAND}”${orWidget}`;
  // A deployment removes the files of the earlier build that have a hash in their names.
  const advice = isHashed
    ? "The site was probably updated: reload the page. If that does not help, the site's author"
    : "The site's author";
  return { text: `The file ${path} is missing from this site. ${advice} ${fix}.`, isOutdated: isHashed };
}
