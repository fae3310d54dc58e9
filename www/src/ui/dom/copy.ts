// Copies text to the clipboard.

import { html, type TemplateResult } from "lit";
import { ref } from "lit/directives/ref.js";

/**
 * Copies text to the clipboard, and returns the message to show: `success` or, if the browser refuses, a field labelled
 * `name` with the text selected.
 */
export async function copyOrShow(text: string, name: string, success = "Copied."): Promise<string | TemplateResult> {
  try {
    await navigator.clipboard.writeText(text);
    return success;
  } catch {
    // A moment later, because the field is not in the page yet. `select` alone does not take the focus in every
    // browser.
    const select = (field?: Element) =>
      queueMicrotask(() => {
        if (!(field instanceof HTMLTextAreaElement)) return;
        field.focus();
        field.select();
      });
    return html`<label class="field">The browser does not let this page copy. Press Ctrl C (⌘ C):
      <textarea readonly rows="2" aria-label=${name} .value=${text} ${ref(select)}></textarea></label>`;
  }
}
