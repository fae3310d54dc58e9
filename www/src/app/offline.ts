// Registers the service worker, with which our own pages work offline, unless the server offers none.

/**
 * Resolves to true once the worker of the site at `root` is registered. `make play` and `splitbrain play` offer none,
 * because another program may be next on their port. A worker of an earlier release is then removed. Rejects, and
 * changes nothing, if the server does not answer.
 */
export async function registerWorker(root: URL): Promise<boolean> {
  // While developing, a kept file would only mislead.
  if (!import.meta.env.PROD || !("serviceWorker" in navigator)) return false;
  // Without a network there is nothing to register or to cache, and a request would only be an error in the console.
  if (!navigator.onLine) return false;

  const script = new URL("offline.js", root);
  const response = await fetch(script, { method: "HEAD", cache: "no-store" });
  if (response.status === 204) {
    await removeWorker(root);
    return false;
  }
  await navigator.serviceWorker.register(script);
  return true;
}

async function removeWorker(root: URL): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration(root);
  if (registration?.scope === root.href) await registration.unregister();
  // That worker serves this tab until it is closed, so its cache may be there again at the next visit.
  await caches.delete(`splitbrain ${root}`);
}

/** Has the worker cache the files that the first load did not need. */
export async function cacheRemainingFiles(): Promise<void> {
  const { active } = await navigator.serviceWorker.ready;
  active?.postMessage("keep the rest");
}
