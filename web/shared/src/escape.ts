// Keeps a user's text from being read as markup in a saved file.

/** Replaces what would end a line, reorder it, or be invalid in XML. */
export const printable = (text: string): string =>
  text.replaceAll(/[^\P{Cc}\t]|[\p{Bidi_Control}\p{Zl}\p{Zp}\p{Cs}\ufffe\uffff]/gu, "\ufffd");

/** Escapes a text for the content of an XML element. */
export const escaped = (text: string): string =>
  printable(text).replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
