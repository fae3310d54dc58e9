// The form of the events and records that a process exchanges with our Go files: a list of fields, each after its
// length in four bytes.

export type Field = string | Uint8Array;

const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });
const toUtf8 = new TextEncoder();

export const textOf = (field: Uint8Array | undefined): string => utf8.decode(field);

export function joinFields(fields: readonly Field[]): Uint8Array {
  const parts = fields.map((field) => (typeof field === "string" ? toUtf8.encode(field) : field));
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + 4 + length, 0));
  const view = new DataView(bytes.buffer);
  let at = 0;
  for (const part of parts) {
    view.setUint32(at, part.length, true);
    bytes.set(part, at + 4);
    at += 4 + part.length;
  }
  return bytes;
}

/** The fields share the memory of `bytes`. */
export function splitFields(bytes: Uint8Array): Uint8Array[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const fields: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; at += 4 + view.getUint32(at, true))
    fields.push(bytes.subarray(at + 4, at + 4 + view.getUint32(at, true)));
  return fields;
}
