// Serves a folder of static files, and nothing else that its caller has not named.
//
//   node tools/serve.mjs www/dist
//
// PORT=8080 and HOST=127.0.0.1, unless the environment says otherwise. PORT=0 takes any free port, and with
// HOST=0.0.0.0 other machines can open the page too.
//
// This server uses no package. It names the type of WebAssembly files, so that browsers compile them while they load,
// and a page that asks for trust should have few dependencies. The command `splitbrain play` contains it.

import { createReadStream, realpathSync } from "node:fs";
import { realpath, stat } from "node:fs/promises";
import { createServer } from "node:http";
import { isIP, isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import { extname, join, resolve, sep } from "node:path";
import { pipeline } from "node:stream";
import { fileURLToPath } from "node:url";
import { createGzip } from "node:zlib";

/** @typedef {ReadonlyMap<string, string>} Elsewhere files that are served as if they were in the folder, by their paths in it */

const types = new Map([
  [".css", "text/css; charset=utf-8"],
  [".html", "text/html; charset=utf-8"],
  [".ico", "image/x-icon"],
  [".js", "text/javascript; charset=utf-8"],
  [".json", "application/json; charset=utf-8"],
  [".map", "application/json; charset=utf-8"],
  [".mjs", "text/javascript; charset=utf-8"],
  [".png", "image/png"],
  [".svg", "image/svg+xml"],
  [".txt", "text/plain; charset=utf-8"],
  [".wasm", "application/wasm"],
  [".webmanifest", "application/manifest+json"],
  [".woff2", "font/woff2"],
]);

/**
 * The file that a request's path names, or the status that refuses it.
 * @param {string} root the folder's real path
 * @param {string} target the request line's path, as it came
 * @param {Elsewhere} elsewhere
 * @returns {Promise<{ path: string, source: string, size: number } | { status: number }>}
 */
async function find(root, target, elsewhere) {
  let path;
  try {
    path = decodeURIComponent(target.replace(/[?#].*$/s, ""));
  } catch {
    return { status: 400 };
  }
  if (!path.startsWith("/") || path.includes("\0")) return { status: 400 };
  if (path.endsWith("/")) path += "index.html";
  try {
    const source = elsewhere.get(path.slice(1));
    if (source) return { path: join(root, path), source, size: (await stat(source)).size };

    // The file system resolves dots, backslashes and links, so the check below sees the real path.
    const real = await realpath(join(root, path));
    if (!real.startsWith(root + sep)) return { status: 404 };
    const found = await stat(real);
    return found.isFile() ? { path: real, source: real, size: found.size } : { status: 404 };
  } catch {
    return { status: 404 };
  }
}

/**
 * The addresses of a server: the one for this machine first, then those for other machines if it listens to them all.
 * @param {{ address: string, port: number }} listening
 * @returns {string[]}
 */
export function addressesOf({ address, port }, cards = networkInterfaces()) {
  const all = { "0.0.0.0": "127.0.0.1", "::": "::1" }[address];
  const others = Object.values(cards).flatMap((card) => card ?? []);
  const reachable = others.filter(({ family, internal }) => family === "IPv4" && !internal);
  return [all ?? address, ...(all ? reachable.map((card) => card.address) : [])].map(
    (ip) => `http://${isIPv6(ip) ? `[${ip}]` : ip}:${port}/`,
  );
}

/**
 * Starts serving. Rejects with the system's error (`EADDRINUSE`, `EACCES`) where the port cannot be had.
 * @param {string} folder what to serve
 * @param {number} port where; 0 for any free port
 * @param {string} host the address of this machine to listen at; `0.0.0.0` for all
 * @param {{ compresses?: boolean, elsewhere?: Elsewhere, offersWorker?: boolean }} options without compression, a visit from this
 *   machine takes less CPU time. With the service worker, the server stands in for a host that will keep the page
 * @returns {Promise<{ address: string, others: string[], close: () => Promise<void> }>}
 */
export function serve(folder, port, host = "127.0.0.1", options = {}) {
  const { compresses = true, elsewhere = new Map(), offersWorker = false } = options;
  // `realpath` in `find` asks the system, and only `native` does so too. Windows then corrects the case and expands
  // short names.
  const root = realpathSync.native(resolve(folder));
  const server = createServer(async (request, response) => {
    const say = (status, headers = {}) => {
      response.writeHead(status, { "content-type": "text/plain; charset=utf-8", ...headers });
      response.end(`${status}\n`);
    };
    if (request.method !== "GET" && request.method !== "HEAD") return say(405, { allow: "GET, HEAD" });
    const file = await find(root, request.url ?? "/", elsewhere);
    if ("status" in file) return say(file.status);
    // The worker would outlive this server, and another program may be next on its port. 404 would be an error in the console.
    if (!offersWorker && file.path === join(root, "offline.js"))
      return response.writeHead(204, { "cache-control": "no-store", "content-type": types.get(".js") }).end();
    // Pictures and fonts are already compressed.
    const compress =
      compresses && !/\.(ico|png|woff2)$/i.test(file.path) && /\bgzip\b/.test(request.headers["accept-encoding"] ?? "");
    response.writeHead(200, {
      // The names of the files in this folder contain a hash of their contents.
      "cache-control": file.path.startsWith(join(root, "assets") + sep) ? "max-age=31536000, immutable" : "no-cache",
      ...(compress ? { "content-encoding": "gzip" } : { "content-length": file.size }),
      "content-type": types.get(extname(file.path).toLowerCase()) ?? "application/octet-stream",
      "cross-origin-resource-policy": "same-origin",
      vary: "accept-encoding",
      "x-content-type-options": "nosniff",
    });
    if (request.method === "HEAD") return response.end();
    // Errors are ignored: the browser may close the connection early.
    pipeline([createReadStream(file.source), ...(compress ? [createGzip()] : []), response], () => {});
  });
  return new Promise((done, refuse) => {
    server.once("error", refuse);
    server.listen(port, host, () => {
      const [address, ...others] = addressesOf(server.address());
      done({
        address,
        others,
        close: () =>
          new Promise((closed) => {
            server.close(() => closed());
            server.closeAllConnections();
          }),
      });
    });
  });
}

/**
 * Serves the page, and returns the lines that say where it is. If it cannot be served, the error says why, and what to
 * type.
 * @param {string} folder
 * @param {string} port
 * @param {string} host an IP address of this machine, or `localhost`
 * @param {(name: "port" | "host", value: string | number) => string} typed an option as its user types it
 * @param {Elsewhere} [elsewhere]
 * @returns {Promise<string[]>}
 */
export async function announce(folder, port, host, typed, elsewhere) {
  const number = /^\d{1,5}$/.test(port) ? Number(port) : Number.NaN;
  const noHost = `${typed("host", host)} is not an address of this machine. ${typed("host", "0.0.0.0")} stands for all that it has.`;
  if (!(number <= 65535)) throw new Error(`${typed("port", port)} is not a port: give a number from 0 to 65535.`);
  if (!isAddress(host)) throw new Error(noHost);
  try {
    const { address, others } = await serve(folder, number, host, { elsewhere });
    const lines = [`Splitbrain is at ${address}  (Ctrl-C stops it)`];
    if (others.length > 0) lines.push(`Other machines find it at ${others.join(" or ")}`);
    return ["", ...lines.map((line) => `  ${line}`), ""];
  } catch (error) {
    const why = {
      EACCES: `Port ${port} is not ours to use. Choose one above 1023, such as ${typed("port", 8081)}.`,
      EADDRINUSE: `Port ${port} is taken, perhaps by another Splitbrain. Choose another, such as ${typed("port", (number % 65535) + 1)}.`,
      EADDRNOTAVAIL: noHost,
      ENOENT: `There is no folder ${folder} yet: run make build.`,
    };
    throw new Error(why[error.code] ?? `The page could not be served: ${error.message}`);
  }
}

/** Names of other machines would have to be looked up in the network. */
const isAddress = (host) => isIP(host) !== 0 || host === "localhost";

async function main() {
  const [folder] = process.argv.slice(2);
  const { PORT, HOST } = process.env;
  // Some shells and compilers set HOST to a name. The page must not be open to a network because of that.
  const isIgnored = HOST && !isAddress(HOST);
  try {
    if (!folder) throw new Error("Say which folder to serve: node tools/serve.mjs www/dist");
    const host = isIgnored ? "127.0.0.1" : HOST || "127.0.0.1";
    const lines = await announce(folder, PORT || "8080", host, (name, value) => `${name.toUpperCase()}=${value}`);
    console.log(lines.join("\n"));
    if (isIgnored) console.log(`  HOST=${HOST} is not an IP address, so only this machine can open the page.\n`);
  } catch (error) {
    console.error(`\n  ${error.message}\n`);
    process.exit(1);
  }
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) await main();
