// Recognises a file that holds a drawn history.

import { decodeFile, decodeLossy, withLineFeeds } from "@splitbrain/shared/decode.js";
import { beginsHistory } from "@splitbrain/shared/history-start.js";
import { extras } from "../../../../engine/extras.js";

/** A drawing has a few lines, so a larger file is not read for this question. */
const MAX_BYTES = 1 << 16;

/** Returns the text of a file with bars; null for any other file, and for one whose encoding is unknown. */
export const readDrawnFile = (file: Blob): Promise<string | null> => drawingIn(file, (bytes) => decodeFile(bytes).text);

/** Returns true for a file with bars, whatever the encoding of their labels. */
export const isDrawnFile = async (file: Blob): Promise<boolean> => (await drawingIn(file, decodeLossy)) !== null;

async function drawingIn(file: Blob, decode: (bytes: Uint8Array) => string): Promise<string | null> {
  if (file.size > MAX_BYTES) return null;
  try {
    const text = withLineFeeds(decode(new Uint8Array(await file.arrayBuffer())));
    return !beginsHistory(text) && (await extras.isDrawnHistory(text)) ? text : null;
  } catch {
    // The reader that gets the file instead says what is wrong with it.
    return null;
  }
}
