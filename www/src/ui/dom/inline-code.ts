// Inline code in sentences that come from the engine.

import { html } from "lit";

/** Draws a text, with the parts between backquotes as `<code>`. */
export const withCode = (text: string) => text.split("`").map((part, i) => (i % 2 ? html`<code>${part}</code>` : part));
