// Finds the links to runs and stories in a text, as mail programs, Markdown and redirectors leave them.

import { type InflateRaw, inflateRawSync } from "node:zlib";
import { decode, MAX_CODE_LENGTH, MAX_INFLATED_BYTES } from "@splitbrain/shared/link.js";

/** A redirector puts a link into its own address, with percent-encoding, and another may do that again. */
const LINK = /(?:[#&]|%(?:25)*2[36])(?:story|run)(?:=|%(?:25)*3D)([\w-]*)/gi;
/** A line that may be the next part of a wrapped link, perhaps quoted in a reply. */
const CONTINUATION = /^[>\s]*([\w-]+)\s*(\S)?/;

/** The beginning of a story's name or file, such as `raft/election` or `week-3.txt`. A code has capitals throughout. */
const NAMED_STORY = /^[a-z\d_-]+(\/|%(25)*2F|\.txt)/;

export interface FoundLink {
  /** The line on which it begins, from 1. */
  readonly line: number;
  /** The text that the link holds, the start of the name of its story, or why it cannot be read. */
  readonly content: string | Error;
}

export const isJson = (text: string): boolean => text.trimStart().startsWith("{");

/** Returns true if a link is whole, and has a story and no run. */
export const isStory = ({ content }: FoundLink): boolean => typeof content === "string" && !isJson(content);

/** Returns the links in a text. One that is repeated within its line, as in Markdown or HTML, counts once. */
export async function linksIn(text: string): Promise<FoundLink[]> {
  // That encoding writes “=” as “=3D”, and ends a line that goes on with “=”.
  const isQuotedPrintable = /=3D/.test(text) && /[\w-]=$/m.test(text);
  const plain = isQuotedPrintable ? text.replaceAll(/=$/gm, "").replaceAll("=3D", "=") : text;
  // Markdown puts a backslash before these characters.
  const lines = plain.replaceAll(/\\([_#=-])/g, "$1").split("\n");

  const found: FoundLink[] = [];
  for (const [i, line] of lines.entries()) {
    const end = line.trimEnd().length;
    const contents = new Set<string | Error>();
    for (const match of line.matchAll(LINK)) {
      const start = match[1] ?? "";
      const after = match.index + match[0].length;
      if (NAMED_STORY.test(line.slice(after - start.length))) {
        contents.add(start);
        continue;
      }

      const endsLine = after === end;
      const code = endsLine ? withoutTrailingText(joinWrapped(start, lines, i + 1)) : start;
      contents.add(await decode(code).catch((error: Error) => error));
    }
    for (const content of contents) found.push({ line: i + 1, content });
  }
  return found;
}

/** Appends to the start of a code all that may continue it, from the line with the index `next` on. */
function joinWrapped(start: string, lines: readonly string[], next: number): string {
  let code = start;
  for (let i = next; i < lines.length && code.length < MAX_CODE_LENGTH; i++) {
    const [, part, after] = CONTINUATION.exec(lines[i] ?? "") ?? [];
    if (part === undefined) break;
    code += part.slice(0, MAX_CODE_LENGTH - code.length);
    if (after !== undefined) break;
  }
  return code;
}

/** Cuts a code where its compressed data ends, because the words after a link look like more of it. */
function withoutTrailingText(code: string): string {
  try {
    // With `info`, the result says how much of the input was read. Node's types do not know that.
    const options = { info: true, maxOutputLength: MAX_INFLATED_BYTES };
    const { engine } = inflateRawSync(Buffer.from(code, "base64url"), options) as unknown as { engine: InflateRaw };
    // Four characters hold three bytes.
    return code.slice(0, Math.ceil((engine.bytesWritten * 4) / 3));
  } catch {
    // `decode` says what is wrong with it.
    return code;
  }
}
