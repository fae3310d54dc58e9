// The published types have the calls of the manuals, and no others.

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type ESTree, parseSync } from "vite";
import { expect, test } from "vitest";
import { PUBLIC_CALLS } from "../../tools/public-calls.mjs";

const ROOT = join(import.meta.dirname, "../..");
const MODULES = ["splitbrain", "labs", "script"];

interface Call {
  readonly name: string;
  /** The class of a method. */
  readonly owner?: string;
}

const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");
const fullName = ({ owner, name }: Call): string => (owner ? `${owner}.${name}` : name);

/** Returns the declarations that a file of web/pkg exports by name. */
function declarationsOf(file: string): ESTree.Declaration[] {
  const { program } = parseSync("types.d.ts", read(`web/pkg/${file}.d.ts`));
  return program.body.flatMap(
    (statement) => (statement.type === "ExportNamedDeclaration" && statement.declaration) || [],
  );
}

function namesOf(file: string): string[] {
  return declarationsOf(file).flatMap((declared) =>
    "id" in declared && declared.id?.type === "Identifier" ? declared.id.name : [],
  );
}

/** Returns the functions, classes and methods of a file. */
function callsOf(file: string): Call[] {
  return declarationsOf(file).flatMap((declared) => {
    if (declared.type !== "ClassDeclaration" && declared.type !== "TSDeclareFunction") return [];
    const owner = declared.id?.name ?? "";
    if (declared.type !== "ClassDeclaration") return [{ name: owner }];

    const methods = declared.body.body.flatMap((member) =>
      member.type === "MethodDefinition" && member.key.type === "Identifier" ? [{ name: member.key.name, owner }] : [],
    );
    return [{ name: owner }, ...methods.filter(({ name }) => name !== "constructor" && name !== "free")];
  });
}

/** Returns the programs and the inline code of each manual that names a module of the library. */
function codeOfManuals(): string {
  const manuals = readdirSync(join(ROOT, "docs"), { recursive: true, encoding: "utf8" }).filter((file) =>
    file.endsWith(".md"),
  );
  const texts = ["web/package/README.md", ...manuals.map((file) => `docs/${file}`)].map(read);
  const ofLibrary = texts.filter((text) => /splitbrain\/(simulation|extras|script)\b|from "splitbrain"/.test(text));
  const pieces = ofLibrary.flatMap((text) => text.match(/```.*?```|`[^`\n]+`/gs) ?? []);
  return pieces.filter((piece) => /^(```[jt]s\n|`[^`])/.test(piece)).join("\n");
}

const CODE = codeOfManuals();
const PUBLISHED = MODULES.flatMap(callsOf);
const ALL = MODULES.flatMap((module) => callsOf(`internal/${module}`));

// A text seldom names the class of a call, so a public call of the same name accounts for a mention.
const OF_SIMULATION = read("web/pkg/simulation.d.ts").match(/(?<=^ +)\w+(?=\()/gm) ?? [];
const PUBLIC_NAMES = [...OF_SIMULATION, ...PUBLISHED.map(({ name }) => name)];
const INTERNAL = ALL.filter(({ name }) => !PUBLIC_NAMES.includes(name));

/**
 * Returns true if a manual makes the call, imports it, or names it with its module: “`run` of `splitbrain/script`”.
 * A name in camel case is no ordinary word, so any mention of it counts.
 */
function isDocumented({ name }: Call): boolean {
  if (/[a-z][A-Z]/.test(name)) return new RegExp(`\\b${name}\\b`).test(CODE);
  return new RegExp(`\\b${name}\\(|\`${name}\`\\n\`splitbrain/|import .*\\b${name}\\b.* from "splitbrain`).test(CODE);
}

test.each(MODULES)("the types of %s have exactly the listed calls", (module) => {
  expect(callsOf(module).map(fullName).sort()).toEqual(PUBLIC_CALLS[module]?.toSorted());
});

test("each published call is in a manual", () => {
  expect(PUBLISHED.filter((call) => !isDocumented(call)).map(fullName)).toEqual([]);
});

test("each call in a manual is published", () => {
  const withinReach = INTERNAL.filter(({ owner }) => owner === undefined || PUBLIC_NAMES.includes(owner));
  expect(withinReach.map(fullName)).toContain("Playground.provokeTrap");
  expect(withinReach.filter(isDocumented).map(fullName)).toEqual([]);
});

test("each type that the manual of the command names is published", () => {
  const manual = read("docs/reference/command.md");
  const named = namesOf("internal/labs").filter((name) => /^[A-Z]/.test(name) && manual.includes(`\`${name}\``));
  expect(named).toContain("Story");
  expect(namesOf("labs")).toEqual(expect.arrayContaining(named));
});

test("no published type has a mark of an internal call, or names one", () => {
  const files = readdirSync(join(ROOT, "web/pkg")).filter((file) => file.endsWith(".d.ts"));
  const text = files.map((file) => read(`web/pkg/${file}`)).join("\n");
  expect(text).not.toMatch(/@internal|@splitbrain\/|provokeTrap/);

  const unmistakable = INTERNAL.filter(({ name }) => /[a-z][A-Z]/.test(name));
  const named = unmistakable.filter(({ name }) => new RegExp(`[\`.]${name}[\`(]`).test(text));
  expect(named.map(fullName)).toEqual([]);
});

// With `skipLibCheck`, as in our own projects, a type that is not declared would be `any`.
test("the published and the full types of each module declare all that they use", () => {
  const files = [...MODULES, "simulation", "internal/splitbrain", "internal/labs"].map((file) => `${file}.d.ts`);
  const options =
    "--ignoreConfig --noEmit --strict --skipLibCheck false --module esnext --moduleResolution bundler --lib es2023,dom";
  const tsc = join(ROOT, "node_modules/.bin/tsc");
  const compiled = spawnSync(tsc, [...options.split(" "), ...files], { cwd: join(ROOT, "web/pkg"), encoding: "utf8" });
  expect(compiled).toMatchObject({ status: 0, stdout: "" });
});

test("the package has each manual that its README names", () => {
  const paths = read("web/package/README.md").match(/page\/docs\/[^`]+/g) ?? [];
  expect(paths).toContain("page/docs/library.html");
  for (const path of paths) expect(read(`web/pkg/${path}`)).toContain("<h1");
});
