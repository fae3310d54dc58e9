// The browser's local storage. It may be full or forbidden, and the page works without it.

/** Reads a value from local storage; null if the key is missing or storage is forbidden. */
export function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Writes a value to local storage, and ignores a failure. */
export function store(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    // The next visit begins without this value.
  }
}
