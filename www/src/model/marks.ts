// A drawing names its marks in the attribute `data-mark`, so the key of a lesson lists exactly those that are drawn.

import type { Command, Flight } from "@splitbrain/shared/internal/engine.js";
import type { Mark } from "./key.js";

/** A message that is drawn with a letter is explained by its kind. */
export const LETTERED = "lettered";

/** Returns the value of `data-mark` for the marks that are given. */
export const marks = (...names: (Mark | typeof LETTERED | false | null | undefined)[]): string =>
  names.filter(Boolean).join(" ");

/** Returns the mark that explains the shorthand of a command; null if it has none. */
export function markOfShorthand(command: Command): Mark | null {
  if (command.kind === "opaque" || command.kind === "no-op") return null;
  return command.kind === "members" && command.next ? "joint" : command.kind;
}

/** Returns the marks of the messages on a canvas. Without `hasLetters`, each message is a dot. */
export function marksOfFlights(flights: readonly Flight[], hasLetters: boolean): string {
  const dots = flights.filter(({ letter }) => !hasLetters || letter === "");
  return marks(
    dots.some(({ reply }) => !reply) && "message",
    dots.some(({ reply }) => reply) && "reply",
    dots.length < flights.length && LETTERED,
  );
}
