// Compares two versions of a .d.ts file. Each is taken apart into statements about one place, such as
// `Config.seed is number`. README.md says which differences count.

import { type ESTree, parseSync } from "vite";

type Node = ESTree.Node;

/** The raw exports of the WebAssembly module, which only the generated JavaScript can call. */
const INTERNAL = "InitOutput";

class Declarations {
  /** What a program may rely on. */
  readonly offers = new Set<string>();
  /** What a program must give or be ready for, each with the place that it belongs to. */
  readonly demands = new Map<string, string>();
  readonly #named = new Map<string, Node>();
  /** The named types that programs pass in. */
  readonly #inputs = new Set<string>();

  /** The new names whose definitions are being read. A type may contain itself. */
  readonly #unfolding = new Set<string>();

  /**
   * A type whose name the `earlier` version lacks is read as if its definition stood in its place, since that is the
   * same to a program.
   */
  constructor(
    readonly source: string,
    readonly earlier?: Declarations,
  ) {
    const { program, errors } = parseSync("types.d.ts", source);
    if (errors.length > 0) throw new Error(errors[0]?.message);
    const all = program.body.flatMap((statement): [string, Node][] => {
      if (statement.type === "ExportDefaultDeclaration") return [["default", statement.declaration]];
      const node = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
      return node && "id" in node && node.id ? [[this.#text(node.id), node]] : [];
    });
    for (const [name, node] of all) this.#named.set(name, node);
    for (const [name, node] of all) if (name !== INTERNAL) this.#place(name, node, false);
    // A set also goes through what is added meanwhile.
    for (const name of this.#inputs) this.#place(name, this.#named.get(name), true);
  }

  #text = (node: Node): string => this.source.slice(node.start, node.end).replaceAll(/\s+/g, " ");

  #place(place: string, node: Node | null | undefined, isInput: boolean): void {
    this.offers.add(`${place} exists`);
    if (!node) return;
    const isCallback = isInput && node.type === "TSFunctionType";
    if ("params" in node && "returnType" in node) this.#function(place, node.params, node.returnType, isCallback);
    else if (
      node.type === "TSTypeAnnotation" ||
      node.type === "TSTypeAliasDeclaration" ||
      node.type === "TSParenthesizedType"
    )
      this.#place(place, node.typeAnnotation, isInput);
    else if (node.type === "TSArrayType") this.#place(`${place}[]`, node.elementType, isInput);
    else if (node.type === "TSTypeLiteral") this.#members(place, node.members, isInput);
    else if (node.type === "TSInterfaceDeclaration" || node.type === "ClassDeclaration")
      this.#members(place, node.body.body, isInput && node.type !== "ClassDeclaration");
    else if (node.type === "TSUnionType")
      for (const one of node.types) for (const tag of this.#tags(one)) this.#place(place + tag, one, isInput);
    else if (this.#isNewName(this.#text(node))) {
      const name = this.#text(node);
      this.#unfolding.add(name);
      this.#place(place, this.#named.get(name), isInput);
      this.#unfolding.delete(name);
    } else {
      // To a program, `string & {}` is any string. It only lets an editor complete the other members of a union.
      const type = this.#text(node).replace(/^string & \{\}$/, "string");
      this.offers.add(`${place} is ${type}`);
      if (isInput) for (const name of type.match(/\w+/g) ?? []) if (this.#named.has(name)) this.#inputs.add(name);
      if (!isInput && /^(null|undefined)$/.test(type)) this.demands.set(`${place} can be ${type}`, place);
    }
  }

  #isNewName(name: string): boolean {
    return !!this.earlier && !this.earlier.#named.has(name) && this.#named.has(name) && !this.#unfolding.has(name);
  }

  /** Tells the objects of a union apart by their first field: `<"crash">`, or `<grep>` if its type is no text. */
  #tags(node: Node): string[] {
    const named = this.#isNewName(this.#text(node)) ? this.#named.get(this.#text(node)) : undefined;
    const members = named?.type === "TSInterfaceDeclaration" ? named.body.body : [];
    const [first] = node.type === "TSTypeLiteral" ? node.members : members;
    if (first?.type !== "TSPropertySignature") return [""];
    const texts = /^[^{]*$/.test(this.#text(first)) ? this.#text(first).match(/"[^"]*"/g) : null;
    return (texts ?? [this.#text(first.key)]).map((tag) => `<${tag}>`);
  }

  #members(owner: string, members: readonly Node[], isInput: boolean): void {
    for (const member of members) {
      if (!("key" in member)) continue;
      const place = `${owner}${"static" in member && member.static ? "::" : "."}${this.#text(member.key)}`;
      const isOptional = "optional" in member && member.optional;
      this.offers.add(`${place} is ${isOptional ? "optional" : "always there"}`);
      if (isInput && !isOptional) this.demands.set(`${place} must be given`, owner);
      const type = "typeAnnotation" in member ? member.typeAnnotation : member;
      this.#place(place, member.type === "MethodDefinition" ? member.value : type, isInput);
    }
  }

  /** A program passes the arguments of our functions, but it gets those of its own callback, and gives the result. */
  #function(owner: string, parameters: readonly Node[], result: Node | null | undefined, isCallback: boolean): void {
    for (const [i, parameter] of parameters.entries()) {
      const place = `${owner}(argument ${i + 1})`;
      if (!("optional" in parameter && parameter.optional)) this.demands.set(`${place} must be given`, owner);
      this.#place(place, "typeAnnotation" in parameter ? parameter.typeAnnotation : null, !isCallback);
    }
    this.#place(`${owner}()`, result, isCallback);
  }
}

/**
 * Release 1.0 wrote the fields of `Fault` with aliases that have Rust's names. This puts their definitions in their
 * place.
 */
const withoutRustAliases = (source: string): string =>
  source.replace(/^export type Fault =.*?;$/ms, (fault) =>
    fault
      .replaceAll(/Option<(\w+)>/g, "$1 | null")
      .replaceAll(/Vec<Vec<(\w+)>>/g, "$1[][]")
      .replaceAll(/\b(i32|u32|u64)\b/g, "number")
      .replaceAll(/\bString\b/g, "string"),
  );

/** An argument of the type `WithNames<T>` accepts every `T`. */
const withoutNames = (source: string): string => source.replaceAll(/(?<=\w: )WithNames<(\w+|Partial<\w+>)>/g, "$1");

/** Returns each difference that can break a program which was written against `released`. */
export function breaks(released: string, today: string): string[] {
  const before = new Declarations(withoutRustAliases(released));
  const now = new Declarations(released.includes("WithNames") ? today : withoutNames(today), before);
  const lost = [...before.offers].filter((offer) => !now.offers.has(offer));
  const added = [...now.demands].filter(
    ([demand, place]) => !before.demands.has(demand) && before.offers.has(`${place} exists`),
  );
  return [...lost.map((offer) => `no longer: ${offer}`), ...added.map(([demand]) => `new: ${demand}`)];
}
