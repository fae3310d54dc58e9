// Reads the `ApplyMsg` that a goroutine is about to send, in the hook `send` or `select`. A service takes these messages itself, so
// they show nowhere else. The layouts are those of `hchan`, `scase` and `abi.StructType` in Go's runtime.

import type { Machine } from "./machine.js";

export interface ApplyMessage {
  /** The address of the channel. */
  readonly channel: number;
  readonly index: number;
  readonly isSnapshot: boolean;
}

/** Where a channel has the type of its elements: until Go 1.22, and since then, behind a timer that a sender's channel lacks. */
const ELEMENT_TYPE = { older: 32, newer: 40 };
const TYPE = { kind: 23, fields: 56, fieldCount: 64 };
const KIND = { mask: 31, struct: 25 };
const FIELD = { size: 24, offset: 16 };
/** Where `chansend1` and `selectgo` have their arguments, from the stack pointer. */
const ARGUMENT = { first: 8, sendCount: 32 };

/** Returns the message of a send, or of the first send of a `select`; undefined if that is not a valid `ApplyMsg`. */
export function applyMessageOf(machine: Machine, isSelect: boolean): ApplyMessage | undefined {
  const read = (at: number) => machine.view.getUint32(at, true);
  const top = machine.stackPointer();
  if (isSelect && read(top + ARGUMENT.sendCount) === 0) return undefined;

  // Both the arguments of a send and a case of a `select` are the channel, and then the address of the value.
  const pair = isSelect ? read(top + ARGUMENT.first) : top + ARGUMENT.first;
  const channel = read(pair);
  const value = read(pair + 8);
  if (channel === 0) return undefined;

  const offsets = fieldOffsets(machine, read(channel + ELEMENT_TYPE.older) || read(channel + ELEMENT_TYPE.newer));
  for (const kind of ["Command", "Snapshot"]) {
    const valid = offsets.get(`${kind}Valid`);
    const index = offsets.get(`${kind}Index`);
    if (valid !== undefined && index !== undefined && machine.bytes[value + valid] === 1)
      return { channel, index: machine.view.getInt32(value + index, true), isSnapshot: kind === "Snapshot" };
  }
  return undefined;
}

/** Returns the offset of each field of a type by its name; empty if the type is not a struct. */
function fieldOffsets({ view, bytes }: Machine, type: number): Map<string, number> {
  const offsets = new Map<string, number>();
  if ((view.getUint8(type + TYPE.kind) & KIND.mask) !== KIND.struct) return offsets;

  for (let i = 0; i < view.getUint32(type + TYPE.fieldCount, true); i++) {
    const field = view.getUint32(type + TYPE.fields, true) + i * FIELD.size;
    // A short name is a byte of flags, a byte with its length, and its text.
    const text = view.getUint32(field, true) + 2;
    const name = String.fromCharCode(...bytes.subarray(text, text + view.getUint8(text - 1)));
    offsets.set(name, view.getUint32(field + FIELD.offset, true));
  }
  return offsets;
}
