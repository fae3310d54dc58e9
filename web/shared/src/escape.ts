// Keeps a user's text from being read as markup in a saved file.

/** Replaces what would end a line, reorder it, or be invalid in XML. */
export const printable = (text: string): string =>
  text.replaceAll(/[^\P{Cc}\t]|[\p{Bidi_Control}\p{Zl}\p{Zp}\p{Cs}\ufffe\uffff]/gu, "\ufffd");

/** Escapes a text for an element's content, or for an attribute in double quotes. */
export const escapedHtml = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** Escapes a text for one line of XML, as an element's content or as an attribute in double quotes. */
export const escaped = (text: string): string => escapedHtml(printable(text));
