// Invisible characters, such as those that reverse the direction of text. They can make code look different from what it does, so code is
// shown with a mark in their place.

/**
 * Invisible characters, such as those that reverse the direction of text. They can make code look different from what it does.
 * A carriage return alone belongs to them: it ends a line of code, but the page shows no line break.
 */
export const INVISIBLE = /[\p{Cf}\p{Zl}\p{Zp}]|(?![\t\n\r])\p{Cc}|\r(?!\n)/gu;

/** The text with a dot for each invisible character, as in the editor. */
export const marked = (text: string): string => text.replace(INVISIBLE, "•");
