// Reads the story or the protocol of an author's element.

/**
 * Returns the attribute `kind`, or else the text in the element's `<script>` of that kind; empty if it has neither.
 * A text ends with a line break, which tells it from a name, and has none of the page's indentation.
 */
export function sourceIn(element: Element, kind: "story" | "protocol"): string {
  const attribute = element.getAttribute(kind);
  if (attribute) return attribute.includes("\n") ? unindented(attribute) : attribute;

  const text = element.querySelector(`:scope > script[type="text/splitbrain-${kind}"]`)?.textContent;
  return text ? unindented(text) : "";
}

/** Removes the empty lines around a text, and the indentation that all its lines share. */
function unindented(text: string): string {
  const lines = text
    .replace(/^\s*\n/, "")
    .trimEnd()
    .split(/\r?\n/);
  const indents = lines.filter((line) => line.trim()).map((line) => line.search(/\S/));
  const shared = indents.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  return lines.map((line) => `${line.slice(shared)}\n`).join("");
}
