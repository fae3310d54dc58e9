// The warnings about the lines of a story, which are meant for its author.

import { sentence } from "@splitbrain/shared/format.js";
import type { Story } from "@splitbrain/shared/internal/engine.js";

export type Warning = NonNullable<Story["warnings"]>[number];

export const warningText = ({ line, text }: Warning): string => `Line ${line}: ${sentence(text)}`;

/** Returns the warnings that came with the error of a story. After a Worker has sent it, it is a plain `Error`. */
export const warningsIn = (error: unknown): readonly Warning[] => Object(error).warnings ?? [];

export function logWarnings(warnings: readonly Warning[]): void {
  for (const warning of warnings) console.warn(`splitbrain: ${warningText(warning)}`);
}
