// The side files and the parameters that a program names. They are found in its text, so that nothing has to run.

import { isPython } from "./language.js";
import { scriptsOf, withoutComments } from "./scripts.js";

type Params = Readonly<Record<string, string>>;

/** Returns the first two arguments of each call of a global function, if the first is a string literal. */
function callsOf(name: string, code: string): [first: string, second: string][] {
  const bare = code.replace(/^[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm, "");
  // An older program may have a function of its own with this name.
  if (new RegExp(`\\bfunction\\s+${name}\\b|\\b${name}\\s*=[^=]`).test(bare)) return [];
  const calls = bare.matchAll(new RegExp(`(?<![\\w.])${name}\\(\\s*(["'])(.+?)\\1\\s*(?:,\\s*([^)\\n]*))?\\)`, "g"));
  return [...calls].map(([, , first = "", second = ""]) => [first, second]);
}

/** A script often passes a name to `open` through a variable or an argument. A join also names its inputs, to tell them apart. */
function pythonFiles(code: string, params: Params): string[] {
  const bare = withoutComments(code);
  if (!/\b(?:open|read_text|read_bytes)\(/.test(bare)) return [];
  const places = /input[_.]file["']/.test(bare) ? (bare.match(/\b(?:open\(|FILES\b).*/g) ?? []).join("\n") : bare;
  return [
    ...[...places.matchAll(/["']([^"'\n]+)(?=["'])/g)].map(([, text = ""]) => text),
    ...scriptsOf(code).flatMap(({ args }) => args.map((word) => word.replace(/^-.*?=/, ""))),
    ...Object.values(params),
  ].flatMap((text) => /^(?:\.\/)?([^:*{}%]*[^\s/]\.[a-z]\w*)$/i.exec(text)?.[1] ?? []);
}

/** The arguments of an mrjob job, and the environment variables that Hadoop does not set. */
function pythonParams(code: string): [name: string, usual: string][] {
  const bare = withoutComments(code);
  const options = bare.matchAll(
    /\badd_(?:passthru|file)_arg\([^)]*?["']--([\w-]+)["'](?:[^)]*?\bdefault\s*=\s*([^,)\n]*))?/g,
  );
  const variables = bare.matchAll(
    /\b(?:environ\[|environ\.get\(|getenv\(|jobconf_from_env\()["'](?!map(?:red|reduce)?[_.])([\w.]+)["'](?:,\s*([^)\n]*))?/g,
  );
  return [...options, ...variables].map(([, name = "", usual = ""]) => [name, usual]);
}

export const sideFileNames = (code: string, params: Params = {}): string[] => [
  ...new Set(isPython(code) ? pythonFiles(code, params) : callsOf("readFile", code).map(([name]) => name)),
];

/** Returns each parameter with the text of its default. */
export const paramsIn = (code: string): Map<string, string> =>
  new Map(
    (isPython(code) ? pythonParams(code) : callsOf("param", code)).map(([name, usual]) => [
      name,
      usual.replace(/^["']|["']$/g, ""),
    ]),
  );

/** Returns the one of `names` by which a program reads a file, if it does. */
export const sideNameOf = ({ name }: { readonly name: string }, names: readonly string[]): string | undefined =>
  names.find((one) => `/${name}`.endsWith(`/${one}`));

/** Takes the side files out of the input, unless no input would remain. Throws if two files could be meant by one name. */
export function separate<File extends { readonly name: string }>(
  code: string,
  files: readonly File[],
  params: Params = {},
): { inputs: readonly File[]; side: Map<string, File> } {
  const side = new Map<string, File>();
  for (const wanted of sideFileNames(code, params)) {
    const [file, other] = files.filter((one) => sideNameOf(one, [wanted]));
    if (file && other)
      throw new Error(`Both ${file.name} and ${other.name} could be the side file ${wanted}. Remove one.`);
    if (file) side.set(wanted, file);
  }
  const inputs = files.filter((file) => ![...side.values()].includes(file));
  return { inputs: inputs.length > 0 ? inputs : files, side };
}
