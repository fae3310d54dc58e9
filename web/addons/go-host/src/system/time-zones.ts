// The files that Go's `time.LoadLocation` reads. A run lasts minutes, so a zone has only the offset that it has at the
// run's start.

/** The date at virtual time 0, in milliseconds since 1970. */
export const EPOCH = Date.UTC(2026, 0, 1);

const FOLDER = "/usr/share/zoneinfo/";

// Where the format TZif (RFC 8536) has the number of offsets, the length of their names, and the first offset.
const OFFSET_COUNT = 36;
const NAMES_LENGTH = 40;
const FIRST_OFFSET = 44;

const OFFSET_BYTES = 6;

/** Returns the content of the file at `path`; null if that is not the file of a time zone. */
export function zoneFile(path: string): Uint8Array | null {
  const offset = path.startsWith(FOLDER) ? offsetOf(path.slice(FOLDER.length)) : null;
  if (offset === null) return null;
  const encoder = new TextEncoder();
  const name = encoder.encode(`${offset.name}\0`);
  const bytes = new Uint8Array(FIRST_OFFSET + OFFSET_BYTES + name.length);
  const view = new DataView(bytes.buffer);
  bytes.set(encoder.encode("TZif"));
  view.setUint32(OFFSET_COUNT, 1);
  view.setUint32(NAMES_LENGTH, name.length);
  view.setInt32(FIRST_OFFSET, offset.seconds);
  bytes.set(name, FIRST_OFFSET + OFFSET_BYTES);
  return bytes;
}

/** Returns how far a zone is ahead of UTC, and a name such as `+0530`; null for an unknown zone. */
function offsetOf(timeZone: string): { seconds: number; name: string } | null {
  try {
    const text = new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" }).format(EPOCH);
    const [, sign = "+", hours = "00", minutes = "00"] = /GMT([+-])(\d\d):(\d\d)/.exec(text) ?? [];
    return { seconds: Number(`${sign}60`) * (60 * Number(hours) + Number(minutes)), name: sign + hours + minutes };
  } catch {
    return null;
  }
}
