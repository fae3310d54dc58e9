// What the user copies: text for the clipboard, and the snippet that shows a cluster in another page.

import { escapedHtml } from "@splitbrain/shared/escape.js";
import { html, type TemplateResult } from "lit";
import { ref } from "lit/directives/ref.js";

/**
 * Copies text to the clipboard, and returns the message to show: "Copied." or, if the browser refuses, a field labelled
 * `name` with the text selected.
 */
export async function copyOrShow(text: string, name: string): Promise<string | TemplateResult> {
  try {
    await navigator.clipboard.writeText(text);
    return "Copied.";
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

/** Makes a frame as high as its content. It is inline, so that the author's page loads no script from another site. */
const FOLLOW_HEIGHT =
  "window.addEventListener('message',e=>{if(e.source==this.contentWindow)this.height=e.data.height||this.height});" +
  "this.contentWindow.postMessage({splitbrain:'hello'},'*')";

/**
 * Returns the HTML of an iframe that shows the URL fragment `fragment`. A figure's frame begins with `figureHeight`,
 * and then follows it.
 */
export function snippet(fragment: string, title: string, figureHeight?: number): string {
  const { href } = new URL(`embed.html${fragment}`, location.href);
  const height = figureHeight ? `height="${figureHeight}" onload="${FOLLOW_HEIGHT}"` : 'height="440"';
  return `<iframe src="${escapedHtml(href)}" title="${escapedHtml(title)}" width="100%" ${height} style="border: 0; margin-block: 16px"></iframe>`;
}
