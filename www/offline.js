// The service worker, with which the page works offline after the first visit, and an open tab survives a deployment. Files with a hash in
// their names never change, so they come from the cache. Our other files come from the network while the server works, so that the page is
// never out of date. The page and the engine are cached at once. The other scripts follow when a page asks, and with them
// the stories of that page if it is a tutorial. All other files are cached when they are used.
//
// A new worker waits until the last tab of the previous one is closed, and only then deletes the files of earlier builds. Until then the
// previous worker also serves the tabs of the new build.
//
// A browser keeps a worker although its site has gone. So this one leaves other programs' requests alone, and removes itself.

const { scope } = self.registration;
/** Each copy of the site on an origin has its own cache. */
const CACHE = `splitbrain ${scope}`;
/** The cache that all copies on an origin shared in releases up to 1.0. */
const SHARED_CACHE = "splitbrain";
/** The files of this build, which the build inserts. */
const { first, rest } = FILES;
/** With these, a server says that it has no service worker. Our own server answers 204. */
const NO_SCRIPT = [204, 404, 410];

self.addEventListener("install", (event) => {
  event.waitUntil(install());
});

self.addEventListener("activate", (event) => {
  event.waitUntil(activate());
});

self.addEventListener("message", (event) => {
  if (event.data === "keep the rest") event.waitUntil(keepTheRest(event.source.url));
});

self.addEventListener("fetch", (event) => {
  const { method, mode, url } = event.request;
  const stays = mode === "navigate" ? leaveIfSiteIsGone() : Promise.resolve(true);
  event.waitUntil(stays);
  if (method === "GET" && (isOfThisBuild(url) || isHashed(url))) event.respondWith(answer(event, stays));
});

async function install() {
  await keep(first);
  // A worker that uses the shared cache deletes files that open tabs and other copies need, so it is replaced at once.
  if (await caches.match(scope, { cacheName: SHARED_CACHE, ignoreVary: true })) await self.skipWaiting();
}

async function activate() {
  await self.clients.claim();
  await forgetEarlierBuilds();
  // This comes last, because tabs that need these files may still be open.
  await leaveSharedCache();
}

/** Removes this worker and its cache if the server no longer has its script. Returns false if it did. No answer proves nothing. */
async function leaveIfSiteIsGone() {
  const response = await fetch(self.location.href, { method: "HEAD", cache: "no-store" }).catch(() => null);
  // The server of a single-page application answers every unknown address with its page.
  const isGone = response && (NO_SCRIPT.includes(response.status) || (response.ok && isPage(response)));
  if (isGone) await Promise.all([self.registration.unregister(), caches.delete(CACHE)]);
  return !isGone;
}

/** `stays` resolves to false if the address now belongs to another program, whose answers must be neither kept nor replaced. */
async function answer(event, stays) {
  const { request } = event;
  const kept = () => caches.match(keyOf(request.url), { cacheName: CACHE, ignoreVary: true }).catch(() => {});
  const unchanged = isHashed(request.url) && (await kept());
  if (unchanged) return unchanged;
  try {
    const response = await fetch(request);
    // A cache that is full or not allowed must not spoil a good answer.
    if (response.ok) event.waitUntil(storeIf(stays, request.url, response.clone()).catch(() => {}));
    const isServerDown = response.status >= 500 && (await stays);
    return (isServerDown && (await kept())) || response;
  } catch (error) {
    return (await kept()) ?? Promise.reject(error);
  }
}

/** A worker that has left still gets the requests of open tabs, and must not make a new cache for them. */
async function storeIf(stays, address, response) {
  if ((await stays) && (await caches.has(CACHE))) await store(address, response);
}

/** Caches the other files that the page at `address` needs. They are of the site's current build, which may be newer than this worker. */
async function keepTheRest(address) {
  const { later, tutorials } = await (await fetch("offline.json", { cache: "no-cache" })).json();
  const tutorial = Object.keys(tutorials).find((page) => keyOf(page) === keyOf(address));
  await keep([...(tutorials[tutorial] ?? []), ...later]);
}

/** Caches the files that are missing, and anew those whose names have no hash of their contents. */
async function keep(files) {
  const cache = await caches.open(CACHE);
  const add = async (file) => {
    if (isHashed(file) && (await cache.match(file, { ignoreVary: true }))) return;
    const response = await download(file);
    if (!response.ok) throw new Error(`${file}: ${response.status}`);
    await store(file, response);
  };
  await Promise.all(files.map(add));
}

/** A file with a hash never changes, so the browser's copy serves even if the server sent no caching headers with it. */
async function download(file) {
  const copy = isHashed(file) && (await fetch(file, { cache: "force-cache" }));
  // The browser may also have kept an error from the middle of a deployment.
  return copy.ok && !isPage(copy) ? copy : fetch(file, { cache: "no-cache" });
}

/** A browser refuses to show a page from a response that was redirected, so only the contents of such a response are kept. */
async function store(address, response) {
  // Some hosts answer every unknown address with a page, which must not take the place of a script for good.
  if (isHashed(address) && isPage(response)) return;
  const cache = await caches.open(CACHE);
  await cache.put(keyOf(address), response.redirected ? new Response(response.body, response) : response);
}

async function forgetEarlierBuilds() {
  const cache = await caches.open(CACHE);
  for (const request of await cache.keys()) if (!isOfThisBuild(request.url)) await cache.delete(request);
}

/** Moves this copy's files out of the shared cache. Other copies may still use that cache, so the last one deletes it. */
async function leaveSharedCache() {
  if (!(await caches.has(SHARED_CACHE))) return;
  const [shared, own] = await Promise.all([caches.open(SHARED_CACHE), caches.open(CACHE)]);
  for (const request of await shared.keys()) {
    const { url } = request;
    if (!isHashed(url) && !isOfThisBuild(url)) continue;
    if (!(await own.match(keyOf(url), { ignoreVary: true }))) await store(url, await shared.match(request));
    await shared.delete(request);
  }
  if ((await shared.keys()).length === 0) await caches.delete(SHARED_CACHE);
}

/** The name of a file in the cache. Hosts serve `x.html` as `x` too, and `index.html` as its folder, so these have one name. */
function keyOf(address) {
  const { origin, pathname } = new URL(address, scope);
  return origin + pathname.replace(/\.html$/, "").replace(/\/index$/, "/");
}

const keys = new Set([...first, ...rest].map(keyOf));
const isOfThisBuild = (address) => keys.has(keyOf(address));
const isPage = (response) => response.headers.get("content-type")?.startsWith("text/html");
/** Python's files have their version in their names, except for the notices. */
const isHashed = (address) =>
  (keyOf(address).startsWith(`${scope}assets/`) && /-[\w-]{8}\.\w+$/.test(address)) ||
  (keyOf(address).startsWith(`${scope}python/`) && /-\d[\w.-]+$/.test(address));
