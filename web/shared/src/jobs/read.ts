// Reads the files of a job, one after the other. A bad file is reported by its name, and the others are kept.

import { joined } from "../bytes.js";
import {
  type Decoded,
  decodeFile,
  type EncodingHint,
  markedEncoding,
  NotText,
  UTF_8,
  withLineFeeds,
} from "../decode.js";
import { bytes, count, errorText, sentence } from "../format.js";
import { isGzip } from "../signatures.js";
import { isTrap } from "../trap.js";
import { type Chunks, DamagedGzip, gunzipped } from "./gzip.js";
import type { Language } from "./language.js";
import { commandHintFor, MAX_FILES } from "./plan.js";
import { type InputFile, normalizedFile, totalBytes } from "./splits.js";

/** A `File` is a source. */
export interface Source<Stream extends Chunks = ReadableStream<Uint8Array>> {
  readonly name: string;
  /** 0 if it is not known. */
  readonly size: number;
  stream(): Stream;
}

export interface BadFile {
  readonly name: string;
  /** Sentences that do not name the file. */
  readonly problem: string;
  readonly tooLarge: boolean;
}

/** A file that could be read if the user named its encoding. */
export interface UndecodedFile extends EncodingHint {
  readonly name: string;
}

export interface ReadFiles {
  readonly files: InputFile[];
  readonly bad: BadFile[];
  /** Each is also among the bad files, or is kept as bytes. */
  readonly undecoded: UndecodedFile[];
}

export interface ReadOptions {
  /** The encoding that the user has named for files that are not UTF-8. */
  readonly encoding?: string | undefined;
  /** Returns the sentence that says how to name an encoding, such as `example`. */
  encodingAdvice?(example: string): string;
  /** The limit for all files together, after inflating. */
  readonly maxBytes: number;
  /** Files that were read earlier. They count for the limit, and their names are not given again. */
  readonly taken?: readonly InputFile[];
  /** Returns true if a file is kept even if it is not text, because Python may open it. */
  keepsBinary?(name: string): boolean;
  /** Ends the reading. The files that are complete by then are returned. */
  readonly signal?: AbortSignal;
  /** `files` and `bytes` count the sources that are finished, and `name` is the next. */
  onProgress?(progress: { name: string; files: number; bytes: number }): void;
}

/** The engine's limit is 256 bytes, and a name may get a number. */
const MAX_NAME_BYTES = 240;

const NORMALIZED = "The text was normalized to Unicode NFC, so lengths and sort order can differ from the file's.";

class TooLarge extends Error {}

export async function readFiles(sources: readonly Source<Chunks>[], options: ReadOptions): Promise<ReadFiles> {
  const { taken = [], maxBytes, signal, onProgress } = options;
  const names = new Set(taken.map(({ name }) => name));
  const files: InputFile[] = [];
  const bad: BadFile[] = [];
  const undecoded: UndecodedFile[] = [];
  let room = maxBytes - totalBytes(taken);
  let sourceBytes = 0;
  for (const [done, source] of sources.entries()) {
    if (signal?.aborted) break;
    onProgress?.({ name: source.name, files: done, bytes: sourceBytes });
    sourceBytes += source.size;
    if (names.size >= MAX_FILES) {
      const left = count(sources.length - done, "file is", "files are");
      const problem = `A job takes at most ${count(MAX_FILES, "file")}, so ${left} left out from here on. Join small files into larger ones.`;
      bad.push({ name: source.name, problem, tooLarge: true });
      break;
    }
    try {
      const file = await readFile(source, freeName(source.name, names), room, options, undecoded);
      names.add(file.name);
      room -= file.bytes;
      files.push(file);
    } catch (error) {
      if (isTrap(error)) throw error;
      if (signal?.aborted) break;
      const tooLarge = error instanceof TooLarge;
      const problem = tooLarge ? tooLargeText(source, room, maxBytes) : sentence(errorText(error));
      bad.push({ name: source.name, problem, tooLarge });
    }
  }
  return { files, bad, undecoded };
}

/** Returns the notes of a file that hold for a program in this language. */
export function notesOf({ notes = [] }: InputFile, language: Language): readonly string[] {
  return language === "python" ? notes.filter((note) => note !== NORMALIZED) : notes;
}

/** Reads one file. Adds it to `undecoded` if it lacks only its encoding. */
async function readFile(
  source: Source<Chunks>,
  name: string,
  room: number,
  options: ReadOptions,
  undecoded: UndecodedFile[],
): Promise<InputFile> {
  if (source.size > room) throw new TooLarge();
  const { original, content } = await contentOf(source, room, options.signal);
  let decoded: Decoded;
  try {
    decoded = decodeFile(content, options.encoding);
  } catch (error) {
    if (!(error instanceof NotText)) throw error;
    const { message, hint } = error;
    if (hint) undecoded.push({ name, ...hint });
    const advice = hint && options.encodingAdvice?.(hint.first);
    const notText = advice ? `${message} ${advice}` : message;
    if (!options.keepsBinary?.(name)) throw new Error(notText);
    return { name, text: "", bytes: original.length, original, notText };
  }

  const text = withLineFeeds(decoded.text);
  const file = normalizedFile(name, text);
  if (file.bytes > room) throw new TooLarge();
  const isMarked = markedEncoding(content) !== undefined;
  const notes = [
    !isMarked && decoded.encoding !== UTF_8 && `It was read as ${decoded.encoding}.`,
    file.unnormalized && NORMALIZED,
    text === "" && "The file is empty.",
  ].filter((one) => typeof one === "string");

  const encoding = pythonCodec(decoded.encoding, isMarked);
  const isExact = encoding === undefined && original === content && text === decoded.text;
  return isExact ? { ...file, notes } : { ...file, notes, original, encoding };
}

/** Returns Python's name of an encoding; undefined for plain UTF-8. */
function pythonCodec(encoding: string, isMarked: boolean): string | undefined {
  if (encoding === UTF_8) return isMarked ? "utf-8-sig" : undefined;
  return isMarked ? "utf-16" : encoding.replace("windows-", "cp").replace("utf-16", "utf-16-");
}

/** Returns a file's own bytes, and its content after inflating. */
async function contentOf(
  source: Source<Chunks>,
  room: number,
  signal?: AbortSignal,
): Promise<{ original: Uint8Array; content: Uint8Array }> {
  const read: Uint8Array[] = [];
  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    const stream = source.stream();
    // The pipe lets the signal end a read that is stuck, as on a network drive.
    const abortable = "pipeThrough" in stream ? stream.pipeThrough(new TransformStream(), { signal }) : stream;
    for await (const chunk of gunzipped(abortable, (own) => read.push(own))) {
      length += chunk.length;
      if (length > room) throw new TooLarge();
      chunks.push(chunk);
    }
  } catch (error) {
    if (error instanceof TooLarge || error instanceof DamagedGzip) throw error;
    throw new Error(`The file could not be read (${errorText(error).replace(/\.$/, "")}).`);
  }
  const original = joined(read);
  return { original, content: isGzip(original) ? joined(chunks) : original };
}

function tooLargeText({ size }: Source<Chunks>, room: number, maxBytes: number): string {
  const has = size > room ? `It has ${bytes(size)}` : `Its text has more than ${bytes(room)}`;
  const others = room < maxBytes && size <= maxBytes ? ` The other files have ${bytes(maxBytes - room)}.` : "";
  return `${has}, and a job here takes at most ${bytes(maxBytes)}.${others} ${commandHintFor(maxBytes)}`;
}

/**
 * Returns a name that the engine accepts and that no other file has, because a program tells files apart by their
 * names.
 */
export function freeName(wanted: string, names: ReadonlySet<string> = new Set()): string {
  const characters = [...wanted.replace(/[\r\n]/g, " ")];
  const fits = () => new TextEncoder().encode(characters.join("")).length <= MAX_NAME_BYTES;
  const start = fits() ? "" : "…";
  while (!fits()) characters.shift();
  const name = start + characters.join("");
  let free = name;
  for (let n = 2; names.has(free); n++) free = `${name} (${n})`;
  return free;
}
