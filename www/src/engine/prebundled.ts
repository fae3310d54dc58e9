// Finds the package's files under the development server of Vite 7 and earlier, which Astro also uses. That server
// bundles the element's code into a cache, usually node_modules/.vite/deps, and leaves the worker, the engine and the
// stories in the package.

type Addresses = Readonly<Record<string, string>>;

/**
 * Returns the addresses of the files in the package, if `expected` points into Vite's cache. Otherwise returns
 * `expected`. `specifier` is the package's export of its engine.
 */
export async function relocated(expected: Addresses, specifier: string): Promise<Addresses> {
  const worker = new URL(expected.worker ?? "", location.href);
  if (!worker.pathname.endsWith("/deps/worker.js")) return expected;
  const engine = await engineAddress(worker, specifier).catch(() => null);
  if (!engine) return expected;
  const inPackage = (address: string) => {
    const file = new URL(address, worker).pathname.replace(/.*\//, "");
    return new URL(file.endsWith(".wasm") ? file : `element/${file}`, engine).href;
  };
  return Object.fromEntries(Object.entries(expected).map(([name, address]) => [name, inPackage(address)]));
}

/**
 * Asks the server where the engine is. The cache does not tell: in a monorepo and with pnpm, the package is not beside
 * it.
 */
async function engineAddress(inCache: URL, specifier: string): Promise<URL | null> {
  const client = document.querySelector<HTMLScriptElement>('script[src$="/@vite/client"]');
  const [base] = (client?.src ?? inCache.href).split(/\/(?:@vite|@fs|node_modules)\//);
  // The answer is a module. It is read as text, because bundlers warn of an `import()` whose address is computed.
  const response = await fetch(`${base}/@id/${specifier}?import&url`);
  const [, path] = /^export default (".*")/.exec(await response.text()) ?? [];
  return path ? new URL(JSON.parse(path), inCache) : null;
}
