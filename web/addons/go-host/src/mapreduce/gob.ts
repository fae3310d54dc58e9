// Reads one direction of a connection of Go's net/rpc, to show its calls in the trace. After a greeting in HTTP, the
// stream has a header and a body for each call or reply, in the format of `encoding/gob`: a row of messages, each the
// definition of a type or a value.

/**
 * A value. A struct is a record, and everything but a number, a list and a struct is already written as Go would write
 * it.
 */
type Decoded = number | string | Decoded[] | { [field: string]: Decoded };

type Type =
  | { readonly kind: "struct"; readonly fields: readonly (readonly [name: string, type: number])[] }
  | { readonly kind: "list"; readonly item: number }
  | { readonly kind: "map"; readonly key: number; readonly item: number }
  /** A type with an encoding of its own, such as `time.Time`. */
  | { readonly kind: "opaque" };

/** A call or a reply. */
export interface RpcMessage {
  readonly method: string;
  /** The number that a reply shares with its call. */
  readonly sequence: number;
  /** The arguments, the reply, or the error that the method has returned. */
  readonly text: string;
}

/** The numbers of gob's own types. Those from `definition` on describe types. */
const ID = {
  bool: 1,
  int: 2,
  uint: 3,
  float: 4,
  bytes: 5,
  string: 6,
  definition: 16,
  any: 17,
  name: 18,
  struct: 20,
  field: 21,
  fields: 22,
  slice: 19,
  map: 23,
};

const struct = (fields: Record<string, number>): Type => ({ kind: "struct", fields: Object.entries(fields) });

const BUILT_IN: readonly (readonly [number, Type])[] = [
  [
    ID.definition,
    struct({
      array: ID.any,
      slice: ID.slice,
      struct: ID.struct,
      map: ID.map,
      gob: ID.any,
      binary: ID.any,
      text: ID.any,
    }),
  ],
  [ID.any, struct({ name: ID.name, item: ID.int, length: ID.int })],
  [ID.name, struct({ name: ID.string, id: ID.int })],
  [ID.slice, struct({ name: ID.name, item: ID.int })],
  [ID.struct, struct({ name: ID.name, fields: ID.fields })],
  [ID.field, struct({ name: ID.string, type: ID.int })],
  [ID.fields, { kind: "list", item: ID.field }],
  [ID.map, struct({ name: ID.name, key: ID.int, item: ID.int })],
];

/** A definition as it is decoded with the types above. One of its members is set. */
interface Definition {
  readonly array?: { readonly item: number };
  readonly slice?: { readonly item: number };
  readonly struct?: { readonly fields?: readonly { readonly name: string; readonly type: number }[] };
  readonly map?: { readonly key: number; readonly item: number };
}

/** Gob leaves out a field that has its zero value. These are shown anyway, since task 0 is a task like the others. */
const ZEROS: Readonly<Record<number, Decoded>> = {
  [ID.bool]: "false",
  [ID.int]: 0,
  [ID.uint]: 0,
  [ID.float]: 0,
  [ID.string]: '""',
};

const MAX_MESSAGE_LENGTH = 300;
const LINE_FEED = 10;
const utf8 = new TextDecoder();

/** The bytes are no value that this file can read, or not yet a whole one. */
class Unreadable extends Error {}

export class RpcStream {
  readonly #types = new Map<number, Type>(BUILT_IN);
  #bytes = new Uint8Array();
  #at = 0;
  #state: "new" | "greeting" | "messages" | "unreadable" = "new";
  #header: { ServiceMethod?: Decoded; Seq?: Decoded; Error?: Decoded } | null = null;

  /**
   * Takes the next bytes, and returns the messages that they complete. After a value of an interface type nothing more
   * is read.
   */
  add(bytes: Uint8Array): RpcMessage[] {
    if (this.#state === "unreadable") return [];
    const rest = this.#bytes.subarray(this.#at);
    this.#bytes = new Uint8Array(rest.length + bytes.length);
    this.#bytes.set(rest);
    this.#bytes.set(bytes, rest.length);
    this.#at = 0;
    this.#skipGreeting();
    const messages: RpcMessage[] = [];
    try {
      while (this.#state === "messages" && this.#hasMessage()) this.#readMessage(messages);
    } catch (error) {
      if (!(error instanceof Unreadable || error instanceof RangeError)) throw error;
      this.#state = "unreadable";
      if (this.#header !== null) messages.push(this.#withBody("…"));
    }
    return messages;
  }

  /** Skips the lines of HTTP that `rpc.DialHTTP` and its server begin with. `rpc.Dial` has none. */
  #skipGreeting(): void {
    if (this.#state === "new")
      this.#state = /^(CONNECT|HTTP)/.test(utf8.decode(this.#bytes.subarray(0, 7))) ? "greeting" : "messages";
    if (this.#state !== "greeting") return;
    const end = this.#bytes.findIndex((byte, i) => byte === LINE_FEED && this.#bytes[i + 1] === LINE_FEED);
    if (end < 0) return;
    this.#at = end + 2;
    this.#state = "messages";
  }

  #hasMessage(): boolean {
    const start = this.#at;
    const first = this.#bytes[start];
    if (first === undefined || (first >= 128 && start + 256 - first >= this.#bytes.length)) return false;
    const length = this.#count();
    const isWhole = this.#at + length <= this.#bytes.length;
    this.#at = start;
    return isWhole;
  }

  /** Reads a definition, a header or a body. A body completes an entry of `messages`. */
  #readMessage(messages: RpcMessage[]): void {
    const length = this.#count();
    const end = this.#at + length;
    const id = Number(this.#signed());
    if (id < 0) this.#types.set(-id, typeOf(this.#value(ID.definition) as Definition));
    else {
      // A value that is no struct follows a zero.
      if (this.#types.get(id)?.kind !== "struct") this.#count();
      const value = this.#value(id);
      if (this.#header !== null) messages.push(this.#withBody(show(value)));
      else if (typeof value === "object" && "ServiceMethod" in value) this.#header = value;
      else throw new Unreadable();
    }
    this.#at = end;
  }

  /** Joins the header that was read last with its body. */
  #withBody(body: string): RpcMessage {
    const { ServiceMethod = "", Seq = 0, Error: error = '""' } = this.#header ?? {};
    this.#header = null;
    const text = error === '""' ? body : `the error ${show(error)}`;
    return {
      method: show(ServiceMethod).slice(1, -1),
      sequence: Number(Seq),
      text: text.length > MAX_MESSAGE_LENGTH ? `${text.slice(0, MAX_MESSAGE_LENGTH)}…` : text,
    };
  }

  #value(id: number): Decoded {
    const type = this.#types.get(id);
    if (type === undefined) return this.#basic(id);
    if (type.kind === "opaque") return `(${this.#take().length} bytes)`;
    if (type.kind === "struct") return this.#struct(type.fields);
    const items: Decoded[] = [];
    for (let left = this.#count(); left > 0; left--)
      items.push(
        type.kind === "map"
          ? `${show(this.#value(type.key))}: ${show(this.#value(type.item))}`
          : this.#value(type.item),
      );
    return items;
  }

  /** Reads a struct. Each field follows its distance from the one before, and a zero ends them. */
  #struct(fields: readonly (readonly [string, number])[]): Decoded {
    const sent = new Map<number, Decoded>();
    for (let index = -1, step = this.#count(); step > 0; step = this.#count()) {
      index += step;
      sent.set(index, this.#value(fields[index]?.[1] ?? 0));
    }
    const entries = fields.map(([name, type], index) => [name, sent.get(index) ?? ZEROS[type]]);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }

  #basic(id: number): Decoded {
    if (id === ID.bool) return String(this.#count() !== 0);
    if (id === ID.string) return JSON.stringify(utf8.decode(this.#take()));
    if (id === ID.bytes) return `(${this.#take().length} bytes)`;
    if (id === ID.float) {
      // Gob reverses the bytes of a floating-point number.
      const view = new DataView(new ArrayBuffer(8));
      view.setBigUint64(0, this.#unsigned(), true);
      return view.getFloat64(0);
    }
    if (id !== ID.int && id !== ID.uint) throw new Unreadable();
    const number = id === ID.int ? this.#signed() : this.#unsigned();
    return Number.isSafeInteger(Number(number)) ? Number(number) : String(number);
  }

  /** Reads a length, and that many bytes. */
  #take(): Uint8Array {
    const length = this.#count();
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }

  #count(): number {
    return Number(this.#unsigned());
  }

  /** Reads a number whose lowest bit is its sign. */
  #signed(): bigint {
    const bits = this.#unsigned();
    return bits & 1n ? ~(bits >> 1n) : bits >> 1n;
  }

  /** Reads a number. One below 128 is one byte. Another is the negated count of its bytes, and then these bytes. */
  #unsigned(): bigint {
    const first = this.#bytes[this.#at++];
    if (first === undefined) throw new Unreadable();
    if (first < 128) return BigInt(first);
    const digits = this.#bytes.subarray(this.#at, this.#at + 256 - first);
    this.#at += 256 - first;
    return digits.reduce((number, digit) => (number << 8n) | BigInt(digit), 0n);
  }
}

function typeOf({ array, slice, struct, map }: Definition): Type {
  // Strings are decoded with their quotes.
  if (struct)
    return { kind: "struct", fields: (struct.fields ?? []).map(({ name, type }) => [name.slice(1, -1), type]) };
  if (map) return { kind: "map", key: map.key, item: map.item };
  const list = array ?? slice;
  return list ? { kind: "list", item: list.item } : { kind: "opaque" };
}

function show(value: Decoded): string {
  if (typeof value !== "object") return String(value);
  if (Array.isArray(value)) return `[${value.map(show).join(", ")}]`;
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${show(field)}`);
  return `{${fields.join(", ")}}`;
}
