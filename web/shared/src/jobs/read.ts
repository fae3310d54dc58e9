// Reads the files of a job, one after the other. A bad file is reported by its name, and the others are kept.

import type { DecodedText } from "splitbrain";
import { joined } from "../bytes.js";
import { bytes, count, errorText, sentence } from "../format.js";
import { isTrap } from "../trap.js";
import { archiveProblem } from "./archives.js";
import { DamagedGzip, gunzipped, isGzip } from "./gzip.js";
import type { Language } from "./language.js";
import { codecOf, exactText, MIXED } from "./module/encoding.js";
import { MAX_FILES, wayOut } from "./plan.js";
import { type InputFile, normalizedFile, totalBytes } from "./splits.js";

/** A `File` is a source. */
export interface Source {
  readonly name: string;
  /** 0 if it is not known. */
  readonly size: number;
  stream(): ReadableStream<Uint8Array>;
}

export interface BadFile {
  readonly name: string;
  /** Sentences that do not name the file. */
  readonly problem: string;
  readonly tooLarge: boolean;
}

export interface ReadOptions {
  /** The engine's `decodeTextFile`. */
  decode(content: Uint8Array): DecodedText | Promise<DecodedText>;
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
const NOT_UTF_8 =
  "The file is not UTF-8. A script that names an encoding gets its bytes, and any other reads it as Windows-1252. mrjob reads its input as Latin-1.";
const PARTLY_UTF_8 =
  "Some bytes are not UTF-8, and are read as Windows-1252. In the input, a script gets them converted to UTF-8; a side file keeps its bytes.";

class TooLarge extends Error {}

export async function readFiles(
  sources: readonly Source[],
  options: ReadOptions,
): Promise<{ files: InputFile[]; bad: BadFile[] }> {
  const { taken = [], maxBytes, signal, onProgress } = options;
  const names = new Set(taken.map(({ name }) => name));
  const files: InputFile[] = [];
  const bad: BadFile[] = [];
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
      const file = await readFile(source, freeName(source.name, names), room, options);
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
  return { files, bad };
}

/** Returns the notes of a file that hold for a program in this language. */
export function notesOf({ notes = [], encoding, text }: InputFile, language: Language): readonly string[] {
  if (language !== "python") return notes;
  const damage = encoding && text.includes("\0") ? ["It has zero bytes, so it is binary or damaged."] : [];
  // The decoder advises saving the file as UTF-8, which would break a script that names the encoding.
  if (encoding === "cp1252") return [NOT_UTF_8, ...damage];
  if (encoding === MIXED) return [PARTLY_UTF_8, ...damage];
  return notes.filter((note) => note !== NORMALIZED);
}

async function readFile(source: Source, name: string, room: number, options: ReadOptions): Promise<InputFile> {
  if (source.size > room) throw new TooLarge();
  const { original, content } = await contentOf(source, room, options.signal);
  let decoded: DecodedText;
  try {
    // The decoder names most formats itself, and also tells a spreadsheet from another zip file.
    decoded = await options.decode(content);
    const problem = archiveProblem(content);
    if (problem) throw new Error(problem);
  } catch (error) {
    if (isTrap(error) || !options.keepsBinary?.(name)) throw error;
    return { name, text: "", bytes: original.length, original, notText: sentence(errorText(error)) };
  }

  const { text, note } = decoded;
  const file = normalizedFile(name, text);
  if (file.bytes > room) throw new TooLarge();
  const notes = [note, file.unnormalized && NORMALIZED, text === "" && "The file is empty."].filter(
    (one) => typeof one === "string",
  );
  if (exactText(original) === text) return { ...file, notes };
  return { ...file, notes, original, encoding: codecOf(content, text) };
}

/** Returns a file's own bytes, and its content after inflating. */
async function contentOf(
  source: Source,
  room: number,
  signal?: AbortSignal,
): Promise<{ original: Uint8Array; content: Uint8Array }> {
  const read: Uint8Array[] = [];
  const recorder = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, next) {
      read.push(chunk);
      next.enqueue(chunk);
    },
  });

  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    // The pipe also lets the signal end a read that is stuck, as on a network drive.
    for await (const chunk of gunzipped(source.stream().pipeThrough(recorder, { signal }))) {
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

function tooLargeText({ size }: Source, room: number, maxBytes: number): string {
  const has = size > room ? `It has ${bytes(size)}` : `Its text has more than ${bytes(room)}`;
  const others = room < maxBytes && size <= maxBytes ? ` The other files have ${bytes(maxBytes - room)}.` : "";
  return `${has}, and a job here takes at most ${bytes(maxBytes)}.${others} ${wayOut(maxBytes)}`;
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
