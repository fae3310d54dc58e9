// Writes the published types of the WebAssembly modules: the calls of public-calls.mjs, and the types that they use.
// The full declarations stay in `internal`, which is not packed.
//
//   node tools/public-types.mjs FOLDER

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync, Visitor } from "vite";
import { FURTHER_TYPES, PUBLIC_CALLS } from "./public-calls.mjs";

/** @import { ESTree } from "vite" */

/** The types name Symbol.dispose, which not every user's compiler settings include. */
const HEADER = '/// <reference lib="esnext.disposable" />';

/** The other exports of a wasm file are only for its glue. */
const MEMORY = "memory: WebAssembly.Memory;";

const [folder] = process.argv.slice(2);

for (const [module, calls] of Object.entries(PUBLIC_CALLS)) {
  const types = readFileSync(join(folder, "internal", `${module}.d.ts`), "utf8");
  writeFileSync(join(folder, `${module}_bg.wasm.d.ts`), `export const ${MEMORY}\n`);
  writeFileSync(join(folder, `${module}.d.ts`), publicTypes(types, [...calls, ...(FURTHER_TYPES[module] ?? [])]));
}

/** @type {(types: string, listed: string[]) => string} */
function publicTypes(types, listed) {
  const declarations = declarationsIn(types, (call) => listed.includes(call));

  // The loop also visits the names that it adds.
  const published = new Set(["default", ...listed]);
  for (const name of published) {
    for (const used of declarations.get(name)?.uses ?? []) published.add(used);
  }

  const texts = [...declarations].filter(([name]) => published.has(name)).map(([, { text }]) => text);
  return `${[HEADER, ...texts].join("\n\n")}\n`;
}

/**
 * Returns each declaration by its name, with its text and the types that it uses. A class has only its public methods.
 * @type {(types: string, isPublic: (call: string) => boolean) => Map<string, { text: string, uses: string[] }>}
 */
function declarationsIn(types, isPublic) {
  const { program, comments, errors } = parseSync("types.d.ts", types);
  if (errors.length > 0) throw new Error(`the types cannot be parsed: ${errors[0].codeframe}`);
  const docs = comments.filter(({ value }) => value.startsWith("*"));

  /** @type {(node: ESTree.Node, end?: number) => string} */
  const withDoc = (node, end = node.end) => {
    const doc = docs.findLast((comment) => comment.end <= node.start);
    const isAttached = doc !== undefined && types.slice(doc.end, node.start).trim() === "";
    return types.slice(isAttached ? doc.start : node.start, end);
  };

  const declarations = new Map();
  for (const statement of program.body) {
    const { declaration } = statement;
    const name = statement.type === "ExportDefaultDeclaration" ? "default" : declaration.id.name;
    // TypeScript would merge two interfaces of one name without a word.
    if (declarations.has(name)) throw new Error(`two types are called ${name}: give one \`#[tsify(rename = "…")]\``);

    let text = withDoc(statement);
    if (name === "InitOutput") text = `export interface InitOutput {\n    readonly ${MEMORY}\n}`;
    if (declaration.type === "ClassDeclaration") {
      const { body } = declaration;
      body.body = body.body.filter((member) => !isCall(member) || isPublic(`${name}.${member.key.name}`));
      const members = body.body.map((member) => `    ${withDoc(member)}\n`);
      text = `${withDoc(statement, body.start)}{\n${members.join("")}}`;
    }
    declarations.set(name, { text, uses: typesUsedBy({ ...program, body: [statement] }) });
  }
  return declarations;
}

/**
 * Returns false for fields, and for the methods that create and free an object. They are as public as their class.
 * @type {(member: ESTree.ClassElement) => boolean}
 */
function isCall(member) {
  return member.kind === "method" && !member.computed && member.key.name !== "free";
}

/** @type {(program: ESTree.Program) => string[]} */
function typesUsedBy(program) {
  const names = [];
  new Visitor({
    TSTypeReference: ({ typeName }) => names.push(typeName.name),
    TSInterfaceHeritage: ({ expression }) => names.push(expression.name),
  }).visit(program);
  return names;
}
