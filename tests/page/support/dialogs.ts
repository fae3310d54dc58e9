// A dialog that shows only for a moment takes a key or a click, and a test that looks afterwards would miss it.

import type { Page } from "playwright-core";

/**
 * Returns a function that lists the modal dialogs that have opened since this call. With `closesEach`, each is closed
 * as it appears, sooner than a test could press Escape.
 */
export async function recordDialogs(page: Page, { closesEach = false } = {}): Promise<() => Promise<string[]>> {
  const names = await page.evaluateHandle((closesEach) => {
    const names: string[] = [];
    const { showModal } = HTMLDialogElement.prototype;
    HTMLDialogElement.prototype.showModal = function () {
      showModal.call(this);
      names.push(this.ariaLabel ?? "");
      if (closesEach) this.close();
    };
    return names;
  }, closesEach);
  return () => names.jsonValue();
}
