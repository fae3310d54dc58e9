// Recognises a story or a protocol between the element's tags that a site generator has formatted as Markdown.

import { errorText, sentence } from "@splitbrain/shared/format.js";

/** The beginning of a block that Markdown has made: a paragraph, indented code, a quotation, a heading or a list. */
const BLOCK_TAG = /^\s*<(p|pre|div|blockquote|h[1-6]|ul|ol)[\s>]/m;

/**
 * Returns an error that names the cause and the remedy; null if Markdown has left the text alone. Some formatted texts
 * still run, so `failure` may have another cause, and its message is kept.
 */
export function markdownError(element: Element, failure: unknown): Error | null {
  const kind = ["story", "protocol"].find((one) => isFormatted(element, one));
  if (!kind) return null;
  return new Error(
    `Markdown has changed the ${kind} between the tags. Remove all blank lines there, or put it into a file and name ` +
      `that in “${kind}”. In MDX, write ${kind}={\`…\`}. ${sentence(errorText(failure))}`,
  );
}

function isFormatted(element: Element, kind: string): boolean {
  const script = element.querySelector(`:scope > script[type="text/splitbrain-${kind}"]`);
  if (!script || element.getAttribute(kind)) return false;
  // React puts real elements into the script. In parsed HTML, their tags are part of its text.
  return script.childElementCount > 0 || BLOCK_TAG.test(script.textContent ?? "");
}
