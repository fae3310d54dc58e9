// Copies text for the user, or shows it where the browser does not let a page copy.

import { html, type TemplateResult } from "lit";
import { ref } from "lit/directives/ref.js";

/** Copies text, and returns what to tell the user: that it is copied, or a field with the text in it, selected. `name` says what it is. */
export async function copied(text: string, name: string): Promise<string | TemplateResult> {
  try {
    await navigator.clipboard.writeText(text);
    return "Copied.";
  } catch {
    // It can be selected only once it is in the page.
    const select = (field?: Element) => queueMicrotask(() => (field as HTMLTextAreaElement | undefined)?.select());
    return html`<label class="field">The browser does not let this page copy. Press Ctrl C (⌘ C):
      <textarea readonly rows="2" aria-label=${name} .value=${text} ${ref(select)}></textarea></label>`;
  }
}
