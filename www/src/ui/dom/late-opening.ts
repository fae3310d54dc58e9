// A dialog or a menu opens only when its code has arrived, and the user may have changed their mind by then.

/** The latest request to open something. Aborting it removes its listener. */
let latest: AbortController | undefined;

/**
 * Waits for `loading`, and returns its result if the user still wants what it opens. Returns undefined if they have
 * pressed Escape meanwhile, or have asked again for this or another dialog.
 */
export async function unlessDismissed<T>(loading: Promise<T>): Promise<T | undefined> {
  latest?.abort();
  const request = new AbortController();
  latest = request;

  const { signal } = request;
  const onKeydown = ({ key }: KeyboardEvent) => {
    if (key === "Escape") request.abort();
  };
  // Dialogs and menus stop the propagation of their keys.
  window.addEventListener("keydown", onKeydown, { capture: true, signal });

  try {
    const result = await loading;
    return signal.aborted ? undefined : result;
  } finally {
    request.abort();
  }
}
