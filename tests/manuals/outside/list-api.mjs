// Prints a Rust program that compiles only while the crates have all that they have now: node list-api.mjs
// splitbrain.json splitbrain_course.json
//
// The files are rustdoc's JSON. The program names every public path, method and field, matches each exhaustive enum
// without a wildcard, and destructures each struct with only public fields without `..`. README.md says when to run
// this.
//
// With the switch, any type may grow. So `--growing` adds the wildcards, and leaves out the types of constants, which
// can be arrays.

import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";

const { values, positionals: files } = parseArgs({ options: { growing: { type: "boolean" } }, allowPositionals: true });

/**
 * A node of rustdoc's JSON, whose format changes with the version of Rust.
 * @typedef {any} Json
 */

/** The traits of the standard library and of serde whose loss is noticed. They have no parameters. */
const TRAITS = /^(Clone|Copy|Debug|Default|Display|Eq|Error|Hash|Iterator|Ord|PartialOrd|Send|Serialize|Sync)$/;

const CONDITION = values.growing
  ? "that this release had with the switch"
  : "of this release, and no exhaustive type has grown";
const HEAD = `//! Compiles only while the crates have every public item ${CONDITION}. Written by list-api.mjs.

#![allow(warnings, clippy::all)]

use serde::{Deserialize, Serialize, de::{DeserializeOwned, MapAccess}};
use splitbrain_mit as splitbrain_course;
use std::{borrow::*, collections::*, error::Error, fmt::{Debug, Display}, hash::Hash, ops::*, rc::Rc};

fn main() {}
`;

/**
 * The shortest public path of each item, by the path at which it is defined.
 * @type {Map<string, string>}
 */
const publicPaths = new Map();

/** @type {(value: Json) => [string, Json]} Returns the name and the content of a value of a Rust enum. */
const variantOf = (value) => (typeof value === "string" ? [value, null] : (Object.entries(value)[0] ?? ["", null]));
/** @type {(parts: string[]) => string} */
const angled = (parts) => (parts.length > 0 ? `<${parts.join(", ")}>` : "");
/** @type {(item: Json) => boolean} */
const isExhaustive = (item) => !values.growing && !item.attrs.includes("non_exhaustive");

class Crate {
  /** @type {string[]} */
  lines = [];
  /** @type {Set<Json>} */
  #items = new Set();

  /** @param {Json} json */
  constructor(json) {
    this.index = json.index;
    this.paths = json.paths;
    const root = this.index[json.root];
    this.#importModule(root, root.name);
    for (const item of this.#items) this.#useItem(item);
  }

  /** @type {(module: Json) => [string, Json][]} Returns the public names of a module, each with its item unless another crate defines it. */
  #members = (module) =>
    (module.inner.module?.items ?? module.inner.enum.variants).flatMap((/** @type {number} */ id) => {
      const { name, inner } = this.index[id];
      if (!inner.use) return name ? [[name, this.index[id]]] : [];
      return inner.use.is_glob ? this.#members(this.index[inner.use.id]) : [[inner.use.name, this.index[inner.use.id]]];
    });

  /** @type {(module: Json, path: string) => void} */
  #importModule(module, path) {
    const members = new Map(this.#members(module));
    this.lines.push(`const _: () = { use ${path}::{${[...members.keys()].join(", ")}}; };`);
    for (const [name, item] of this.#members(module)) {
      if (item?.inner.module) this.#importModule(item, `${path}::${name}`);
      else if (item) {
        const known = publicPaths.get(this.#definedAt(item.id));
        if (!known || `${path}::${name}` === this.#definedAt(item.id))
          publicPaths.set(this.#definedAt(item.id), `${path}::${name}`);
        this.#items.add(item);
      }
    }
  }

  /** @type {(id: number) => string} */
  #definedAt = (id) => this.paths[id].path.join("::");
  /** @type {(id: number) => string} What is not ours is imported by `HEAD`. */
  #name = (id) => publicPaths.get(this.#definedAt(id)) ?? this.paths[id].path.at(-1);

  /** @type {(item: Json) => void} Writes functions that use all parts of an item, which they call `It`. */
  #useItem(item) {
    const [kind, inner] = variantOf(item.inner);
    const parameters = inner.generics?.params.map((/** @type {Json} */ { name }) => name) ?? [];
    const it = `It${angled(parameters)}`;
    /** @type {string[]} */
    const uses = [];
    if (kind === "constant" && !values.growing) uses.push(`const _: ${this.#type(inner.type)} = It;`);
    if (kind === "trait") uses.push(...this.#useMembers(inner.items, "This", [inner.generics], [`This: ${it}`]));
    if (kind === "struct" || kind === "enum") {
      const impls = inner.impls.map((/** @type {number} */ id) => this.index[id].inner.impl);
      const traits = impls
        .filter((/** @type {Json} */ one) => one.trait && !one.is_negative && !one.blanket_impl)
        .filter((/** @type {Json} */ one) => one.generics.params.length === 0 && parameters.length === 0)
        .map((/** @type {Json} */ one) => this.#name(one.trait.id))
        .filter((/** @type {string} */ name) => TRAITS.test(name));
      const bounds = traits.length > 0 ? [`It: ${[...new Set(traits)].join(" + ")}`] : [];
      const arms = kind === "struct" ? [this.#pattern(item, "It")] : this.#arms(item);
      const body = `match *it { ${arms.length > 0 ? `${arms.join(" | ")} => {} ` : ""}}`;
      uses.push(this.#function([inner.generics], [], [`it: &${it}`], bounds, body));
      for (const one of impls.filter((/** @type {Json} */ { trait }) => !trait)) {
        const owner = this.#type(one.for).replace(this.#name(item.id), "It");
        uses.push(...this.#useMembers(one.items, owner, [one.generics], []));
      }
    }
    const numbered = uses.map((use, i) => use.replace(/^fn /, `fn f${i}`));
    if (uses.length > 0) this.lines.push(`const _: () = { use ${this.#name(item.id)} as It; ${numbered.join(" ")} };`);
  }

  /** @type {(item: Json) => string[]} */
  #arms(item) {
    const variants = item.inner.enum.variants.map((/** @type {number} */ id) => this.index[id]);
    const arms = variants.map((/** @type {Json} */ one) => this.#pattern(one, `It::${one.name}`));
    return isExhaustive(item) ? arms : [...arms, "_"];
  }

  /** @type {(item: Json, path: string) => string} Returns the pattern of a struct or a variant. */
  #pattern(item, path) {
    const [kind, content] = variantOf(variantOf(item.inner)[1].kind);
    /** @type {(number | null)[]} A private field of a tuple is null. */
    const fields = content?.fields ?? content ?? [];
    const named = fields.flatMap((id) => (id === null ? [] : `${this.index[id].name}: _`));
    if (!isExhaustive(item) || content?.has_stripped_fields || fields.includes(null))
      return `${path} { ${[...named, ".."].join(", ")} }`;
    if (kind === "tuple") return `${path}(${fields.map(() => "_").join(", ")})`;
    return content ? `${path} { ${named.join(", ")} }` : path;
  }

  /** @type {(ids: number[], owner: string, generics: Json[], extra: string[]) => string[]} Names the methods and constants of `owner`. */
  #useMembers(ids, owner, generics, extra) {
    const members = ids.map((id) => this.index[id]).filter(({ inner }) => !inner.assoc_type);
    const typeParameters = (/** @type {Json} */ { inner }) =>
      inner.function?.generics.params.filter((/** @type {Json} */ { kind }) => !kind.lifetime) ?? [];
    const path = (/** @type {Json} */ { name }) => `${owner.includes("<") ? `<${owner}>` : owner}::${name}`;
    const plain = members.filter(
      (member) => typeParameters(member).length === 0 && !member.inner.function?.generics.where_predicates.length,
    );
    // A generic method cannot be named without its types, so it is called.
    const calls = members
      .filter((member) => !plain.includes(member))
      .map((member) => {
        const { sig, generics: own } = member.inner.function;
        const inputs = sig.inputs.map(
          (/** @type {Json} */ [, type], /** @type {number} */ i) => `a${i}: ${this.#type(type)}`,
        );
        const named = typeParameters(member).filter((/** @type {Json} */ { kind }) => !kind.type?.is_synthetic);
        const types = angled(named.map((/** @type {Json} */ { name }) => name)).replace("<", "::<");
        const call = `${path(member)}${types}(${inputs.map((/** @type {string} */ one) => one.split(":")[0]).join(", ")});`;
        return this.#function([...generics, own], extra, inputs, [], call).replaceAll(/\bSelf\b/g, owner);
      });
    if (plain.length === 0) return calls;
    return [this.#function(generics, extra, [`_: &${owner}`], [], `(${plain.map(path).join(", ")});`), ...calls];
  }

  /** @type {(generics: Json[], extra: string[], inputs: string[], bounds: string[], body: string) => string} */
  #function(generics, extra, inputs, bounds, body) {
    const parameters = generics
      .flatMap(({ params }) => params)
      .filter(({ kind }) => !kind.type?.is_synthetic)
      .sort((a, b) => Number(!a.kind.lifetime) - Number(!b.kind.lifetime))
      .map(({ name, kind }) => {
        if (kind.const) return `const ${name}: ${this.#type(kind.const.type)}`;
        return kind.type?.bounds.length ? `${name}: ${this.#bounds(kind.type.bounds)}` : name;
      });
    const clauses = generics
      .flatMap(({ where_predicates }) => where_predicates)
      .map(({ bound_predicate: one }) => `${this.#type(one.type)}: ${this.#bounds(one.bounds)}`)
      .concat(bounds);
    const where = clauses.length > 0 ? ` where ${clauses.join(", ")}` : "";
    return `fn ${angled([...parameters, ...extra])}(${inputs.join(", ")})${where} { ${body} }`;
  }

  /** @type {(bounds: Json[]) => string} */
  #bounds = (bounds) =>
    bounds
      .map(
        ({ outlives, trait_bound: one }) => outlives ?? (one.modifier === "maybe" ? "?" : "") + this.#path(one.trait),
      )
      .join(" + ");

  /** @type {(path: Json) => string} */
  #path({ id, args }) {
    if (args?.parenthesized)
      return this.#name(id) + this.#signature(args.parenthesized.inputs, args.parenthesized.output);
    /** @type {{ args: Json[], constraints: Json[] }} */
    const { args: types, constraints } = args?.angle_bracketed ?? { args: [], constraints: [] };
    const given = types.map((one) => one.lifetime ?? one.const?.expr ?? this.#type(one.type));
    const bound = constraints.map(({ name, binding }) =>
      binding.equality
        ? `${name} = ${this.#type(binding.equality.type)}`
        : `${name}: ${this.#bounds(binding.constraint)}`,
    );
    return this.#name(id) + angled([...given, ...bound]);
  }

  /** @type {(inputs: Json[], output: Json) => string} */
  #signature = (inputs, output) => `(${inputs.map(this.#type).join(", ")})${output ? ` -> ${this.#type(output)}` : ""}`;

  /** @type {(type: Json) => string} */
  #type = (type) => {
    const [kind, it] = variantOf(type);
    if (kind === "generic" || kind === "primitive") return it;
    if (kind === "resolved_path") return this.#path(it);
    if (kind === "borrowed_ref")
      return `&${it.lifetime ? `${it.lifetime} ` : ""}${it.is_mutable ? "mut " : ""}${this.#type(it.type)}`;
    if (kind === "slice") return `[${this.#type(it)}]`;
    if (kind === "array") return `[${this.#type(it.type)}; ${it.len}]`;
    if (kind === "tuple") return `(${it.map(this.#type).join(", ")})`;
    if (kind === "impl_trait") return `impl ${this.#bounds(it)}`;
    if (kind === "dyn_trait") return `dyn ${this.#path(it.traits[0].trait)}`;
    if (kind === "qualified_path") return `<${this.#type(it.self_type)} as ${this.#path(it.trait)}>::${it.name}`;
    if (kind === "function_pointer")
      return `fn${this.#signature(
        it.sig.inputs.map((/** @type {Json} */ [, input]) => input),
        it.sig.output,
      )}`;
    throw new Error(`list-api.mjs cannot write a type of the kind ${kind} yet.`);
  };
}

const crates = files.map((file) => new Crate(JSON.parse(readFileSync(file, "utf8"))));
console.log([HEAD, ...crates.flatMap(({ lines }) => lines)].join("\n"));
