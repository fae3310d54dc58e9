// What the page needs of the editor before it is there. It is loaded when a program is first shown, being larger than
// the rest of the page.

import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";

export const hasEditor = (): boolean => customElements.get("sb-code") !== undefined;

/** Loads the editor. If it cannot be fetched, a notice says so and the result is false. */
export async function loadEditor(connection: Connection): Promise<boolean> {
  try {
    await tracked(import("./code.js"));
    return true;
  } catch (error) {
    connection.showError(error);
    return false;
  }
}

/**
 * Invisible characters, such as those that reverse the direction of text. They can make code look different from what
 * it does. A carriage return alone belongs to them: it ends a line of code, but the page shows no line break.
 */
export const INVISIBLE = /[\p{Cf}\p{Zl}\p{Zp}]|(?![\t\n\r])\p{Cc}|\r(?!\n)/gu;

/** The text with a dot for each invisible character, as in the editor. */
export const markInvisible = (text: string): string => text.replace(INVISIBLE, "•");
