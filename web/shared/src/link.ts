// A run as a link: its JSON, deflated, in base64url after `#run=`. A story is its text after `#story=`. A link may be
// hostile, so its size is checked before and while it is inflated.

import { fromBase64, toBase64url } from "./base64.js";

/** The beginning of a URL fragment that holds a run. */
export const PREFIX = "#run=";
/** The beginning of a URL fragment that names or holds a story. */
export const STORY = "#story=";

/** The longest code in a link. Some browsers and chat programs cannot handle much longer ones. */
export const MAX_CODE_LENGTH = 64_000;
/** The largest saved run in a link, in bytes of JSON. */
export const MAX_INFLATED_BYTES = 4_000_000;

/** The longest address that a QR code can hold. */
export const MAX_QR_LENGTH = 2_953;

const TOO_LONG = "This run is too long for a link. Save it as a file and send that instead.";
const TOO_LARGE = "This run is larger than this page opens from a link (4 MB). Ask for it as a file.";

/** A link that cannot be made or read. The message is shown to the user. */
export class ShareError extends Error {}

/** Compresses a saved run to the base64url text (the “code”) of a link. Throws `ShareError` if it is too long. */
export async function encode(json: string): Promise<string> {
  const savedRun = new Blob([json]);
  // A large run may still compress to a short code, but `decode` would refuse it.
  if (savedRun.size > MAX_INFLATED_BYTES) throw new ShareError(TOO_LONG);
  const packed = await readLimited(
    savedRun.stream().pipeThrough(new CompressionStream("deflate-raw")),
    MAX_CODE_LENGTH,
    TOO_LONG,
  );
  const code = toBase64url(packed);
  if (code.length > MAX_CODE_LENGTH) throw new ShareError(TOO_LONG);
  return code;
}

/**
 * Decompresses the base64url text of a link to a saved run. Throws `ShareError` if the text is damaged or too large.
 */
export async function decode(code: string): Promise<string> {
  if (code.length > MAX_CODE_LENGTH)
    throw new ShareError("This link is longer than any that this page makes. Ask for the run as a file.");
  if (code === "" || !/^[A-Za-z0-9_-]+$/.test(code)) throw damaged();
  try {
    const stream = new Blob([fromBase64(code)]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
    return new TextDecoder("utf-8", { fatal: true }).decode(await readLimited(stream, MAX_INFLATED_BYTES, TOO_LARGE));
  } catch (error) {
    if (error instanceof ShareError) throw error;
    throw damaged();
  }
}

/**
 * Returns true if the address is HTTP or HTTPS and not a loopback address, so that other devices may be able to open
 * it.
 */
export const isReachable = ({ protocol, hostname }: Pick<Location, "protocol" | "hostname">): boolean =>
  /^https?:$/.test(protocol) && !/^(localhost|.*\.localhost|127(\.\d+){3}|\[::1\]|0\.0\.0\.0)$/.test(hostname);

const damaged = () => new ShareError("This link is damaged: part of it is missing or changed. Copy it again, whole.");

/**
 * Reads a whole stream. Throws the message `tooLargeMessage` after `maxBytes` bytes, because a short code can inflate
 * to gigabytes.
 */
export async function readLimited(
  stream: ReadableStream<Uint8Array>,
  maxBytes: number,
  tooLargeMessage: string,
): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const reader = stream.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return new Uint8Array(await new Blob(parts).arrayBuffer());
    size += value.length;
    if (size > maxBytes) {
      await reader.cancel();
      throw new ShareError(tooLargeMessage);
    }
    parts.push(value as Uint8Array<ArrayBuffer>);
  }
}
