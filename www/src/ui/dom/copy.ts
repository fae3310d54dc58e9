// What the user copies: text for the clipboard, and the snippet that shows a cluster in another page.

import { html, type TemplateResult } from "lit";
import { ref } from "lit/directives/ref.js";

/**
 * Copies text to the clipboard, and returns the message to show: "Copied." or, if the browser refuses, a field labelled `name` with the
 * text selected.
 */
export async function copyOrShow(text: string, name: string): Promise<string | TemplateResult> {
  try {
    await navigator.clipboard.writeText(text);
    return "Copied.";
  } catch {
    // A moment later, because the field is not in the page yet. `select` alone does not take the focus in every browser.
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

/** Returns the HTML of an iframe that embeds the run or story in the URL fragment `fragment`. */
export function snippet(fragment: string, title: string): string {
  const address = new URL("embed.html", location.href);
  address.hash = `${fragment}&controls=step,crash`;
  // Escapes a text for an HTML attribute in double quotes.
  const quoted = (text: string) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  return `<iframe src="${quoted(address.href)}" title="${quoted(title)}" width="100%" height="440" style="border: 0"></iframe>`;
}
