// Restores the bytes of a file, which the engine carries as text.

type Encode = (text: string) => Uint8Array;

/** The characters of the bytes 0x80 to 0x9F in Windows-1252. Every other byte is its own code point. */
const WINDOWS_1252 = "€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ";
const NOT_WINDOWS_1252 = new RegExp(`[^\\0-\\xff${WINDOWS_1252}]`);
const BYTE_ORDER_MARK = "\ufeff";

const encoder = new TextEncoder();
export const utf8: Encode = (text) => encoder.encode(text);

/** Allocating the bytes of each line would cost more than encoding them. */
const reused = new Uint8Array(1 << 16);

/** Like `utf8`, but the next call may overwrite the result. */
function transientUtf8(text: string): Uint8Array {
  const { read, written } = encoder.encodeInto(text, reused);
  return read === text.length ? reused.subarray(0, written) : utf8(text);
}

function singleBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    bytes[i] = code < 256 ? code : 0x80 + WINDOWS_1252.indexOf(text.charAt(i));
  }
  return bytes;
}

function utf16(text: string, isLittleEndian = true): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), isLittleEndian);
  return new Uint8Array(view.buffer);
}

/** The encodings in which the page and the command read files, by the names of Python's codecs. */
const ENCODERS = new Map<string, Encode>([
  ["cp1252", singleBytes],
  ["utf-8", transientUtf8],
  ["utf-8-sig", transientUtf8],
  ["utf-16", utf16],
  ["utf-16-le", utf16],
  ["utf-16-be", (text) => utf16(text, false)],
]);

/** The other codecs that have one byte for each character. */
const SINGLE_BYTE_CODEC = /^(cp874|cp125\d|iso-8859-\d+|koi8-[ru]|ibm866|macintosh)$/;

/** Inverts the decoder with which the file was read. Returns undefined for another codec, or if a character has no byte. */
function singleByteEncoder(codec: string, pieces: readonly string[]): Encode | undefined {
  if (!SINGLE_BYTE_CODEC.test(codec)) return undefined;
  let decoder: TextDecoder;
  try {
    decoder = new TextDecoder(codec.replace("cp", "windows-"));
  } catch {
    return undefined;
  }
  const characters = decoder.decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  const bytes = new Map([...characters].map((character, byte) => [character, byte]));
  if (pieces.some((piece) => [...piece].some((character) => !bytes.has(character)))) return undefined;
  return (text) => Uint8Array.from(text, (character) => bytes.get(character) ?? 0);
}

/**
 * Returns a function that gives the bytes of a piece by its index, which stay valid until its next call; undefined if the
 * codec cannot write the pieces.
 */
export function pieceEncoder(
  pieces: readonly string[],
  codec: string,
  startsFile: boolean,
): ((index: number) => Uint8Array) | undefined {
  const encode = ENCODERS.get(codec) ?? singleByteEncoder(codec, pieces);
  if (!encode) return undefined;
  if (codec === "cp1252" && pieces.some((piece) => NOT_WINDOWS_1252.test(piece))) return undefined;

  // Python cannot decode UTF-16 without its mark, so each split gets one.
  const hasMark = codec === "utf-16" || (codec === "utf-8-sig" && startsFile);
  return (index) => encode((hasMark && index === 0 ? BYTE_ORDER_MARK : "") + (pieces[index] ?? ""));
}
