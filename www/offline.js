// The service worker, with which the page works offline after the first visit. While there is a network, files come from there, so that the
// page is never out of date. The page and the engine are cached at once (the build inserts their list below). The editor follows at the first
// click or key. The extras, the interpreter of user programs and the texts are cached when they are used.

const CACHE = "splitbrain";
const first = FIRST;

self.addEventListener("install", (event) => {
  event.waitUntil(keep(first));
  self.skipWaiting();
});

self.addEventListener("activate", (event) => {
  event.waitUntil(self.clients.claim());
});

self.addEventListener("message", (event) => {
  if (event.data === "keep the rest") event.waitUntil(keepTheRest());
  // The tutorials tell stories, which need the extras.
  if (event.data === "keep everything") event.waitUntil(keepTheRest(true));
});

self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || new URL(request.url).origin !== self.location.origin) return;
  event.respondWith(fresh(event));
});

/** Caches the files that are missing, and anew those whose names have no hash of their contents. */
async function keep(files) {
  const cache = await caches.open(CACHE);
  const missing = await Promise.all(
    files.map(async (file) => !/-[\w-]{8}\.\w+$/.test(file) || !(await cache.match(file))),
  );
  const add = async (file) => {
    const response = await fetch(file);
    if (!response.ok) throw new Error(`${file}: ${response.status}`);
    await store(file, response);
  };
  await Promise.all(files.filter((_, i) => missing[i]).map(add));
}

/** The name of a file in the cache. Hosts serve `x.html` as `x` too, and `index.html` as its folder, so these have one name. */
function keyOf(address) {
  const { origin, pathname } = new URL(address, self.location.href);
  return origin + pathname.replace(/\.html$/, "").replace(/\/index$/, "/");
}

/** A browser refuses to show a page from a response that was redirected, so only the contents of such a response are kept. */
async function store(address, response) {
  const cache = await caches.open(CACHE);
  await cache.put(keyOf(address), response.redirected ? new Response(response.body, response) : response);
}

async function keepTheRest(everything = false) {
  const { later, used } = await (await fetch("offline.json")).json();
  await keep(everything ? [...later, ...used] : later);
  await forgetOthers([...first, ...later, ...used]);
}

async function fresh(event) {
  const { request } = event;
  try {
    const response = await fetch(request);
    // A cache that is full or not allowed must not spoil a good answer.
    if (response.ok) event.waitUntil(store(request.url, response.clone()).catch(() => {}));
    return response;
  } catch (error) {
    const kept = await caches.match(keyOf(request.url), { cacheName: CACHE, ignoreVary: true });
    if (kept) return kept;
    throw error;
  }
}

/** Deletes the files of earlier builds from the cache. */
async function forgetOthers(files) {
  const cache = await caches.open(CACHE);
  const wanted = new Set(files.map(keyOf));
  for (const request of await cache.keys()) {
    if (!wanted.has(request.url) && !request.url.includes("/texts/")) await cache.delete(request);
  }
}
