// Asks the browser not to delete the site's storage when it needs room. Firefox asks the user in turn, so that happens
// only once there is a draft, and never in the page of another author.

let isWanted = false;

/** From now on, the first draft that is stored or read makes the request. */
export function askToKeepDrafts(): void {
  isWanted = true;
}

/** Notes that the storage holds a draft. */
export function noteDraft(): void {
  if (!isWanted) return;
  isWanted = false;
  // Only a secure origin has `storage`. A refusal changes nothing for the user.
  void navigator.storage?.persist?.().catch(() => {});
}
