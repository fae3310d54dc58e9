// Base64 for bytes (RFC 4648). Node 20 lacks `Uint8Array.toBase64`, and browsers lack `Buffer`.

/** A call takes only so many arguments. */
const BYTES_PER_CALL = 8192;

export function toBase64(bytes: Uint8Array): string {
  let characters = "";
  for (let at = 0; at < bytes.length; at += BYTES_PER_CALL)
    characters += String.fromCharCode(...bytes.subarray(at, at + BYTES_PER_CALL));
  return btoa(characters);
}

/** Encodes with the alphabet for URLs, and without padding. */
export const toBase64url = (bytes: Uint8Array): string =>
  toBase64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

/** Decodes either alphabet, with or without padding. Throws if the text is not base64. */
export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const characters = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = new Uint8Array(characters.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = characters.charCodeAt(at);
  return bytes;
}
