// The side files and the parameters that a program names. They are found in its text, so that nothing has to run.

import { isPython } from "./language.js";
import { scriptsOf, withoutComments } from "./scripts.js";

type Params = Readonly<Record<string, string>>;

/** A string that looks like a file's name, with that name after any `./`. */
const FILE_NAME = /^(?:\.\/)?([^:*{}%]*[^\s/]\.[a-z]\w*)$/i;
/** The declaration of an mrjob job's option, with its name and its default. */
const OPTION = /\badd_(?:passthru|file)_arg\([^)]*?["']--([\w-]+)["'](?:[^)]*?\bdefault\s*=\s*([^,)\n]*))?/g;
/** A read of an environment variable that Hadoop does not set, with its name and its default. */
const VARIABLE =
  /\b(?:environ\[|environ\.get\(|getenv\(|jobconf_from_env\()["'](?!map(?:red|reduce)?[_.])([\w.]+)["'](?:,\s*([^)\n]*))?/g;

/** Returns the first two arguments of each call of a global function, if the first is a string literal. */
function callsOf(name: string, code: string): [first: string, second: string][] {
  const bare = code.replace(/^[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm, "");
  // An older program may have a function of its own with this name.
  const definition = new RegExp(`\\bfunction\\s+${name}\\b|\\b${name}\\s*=[^=]`);
  if (definition.test(bare)) return [];

  const call = new RegExp(`(?<![\\w.])${name}\\(\\s*(["'])(.+?)\\1\\s*(?:,\\s*([^)\\n]*))?\\)`, "g");
  return [...bare.matchAll(call)].map(([, _quote, first = "", second = ""]) => [first, second]);
}

/**
 * Returns the names of the files that a program in Python may open. A script often passes a name to `open` through a
 * variable or an argument, so all strings, arguments and parameters count.
 */
function pythonFiles(code: string, params: Params): string[] {
  const bare = withoutComments(code);
  if (!/\b(?:open|read_text|read_bytes)\(/.test(bare)) return [];

  // A join also names its inputs, to tell them apart. There, only the strings after `open(` or `FILES` count.
  const asksForInputName = /input[_.]file["']/.test(bare);
  const searched = asksForInputName ? (bare.match(/\b(?:open\(|FILES\b).*/g) ?? []).join("\n") : bare;
  const strings = [...searched.matchAll(/["']([^"'\n]+)(?=["'])/g)].map(([, text = ""]) => text);

  const args = scriptsOf(code).flatMap((script) => script.args);
  const argumentValues = args.map((word) => word.replace(/^-.*?=/, ""));

  const candidates = [...strings, ...argumentValues, ...Object.values(params)];
  return candidates.flatMap((text) => FILE_NAME.exec(text)?.[1] ?? []);
}

/** Returns the options of an mrjob job, and the environment variables that Hadoop does not set. */
function pythonParams(code: string): [name: string, byDefault: string][] {
  const bare = withoutComments(code);
  const matches = [...bare.matchAll(OPTION), ...bare.matchAll(VARIABLE)];
  return matches.map(([, name = "", byDefault = ""]) => [name, byDefault]);
}

export function sideFileNames(code: string, params: Params = {}): string[] {
  const names = isPython(code) ? pythonFiles(code, params) : callsOf("readFile", code).map(([name]) => name);
  return [...new Set(names)];
}

/** Returns each parameter with the text of its default. */
export function paramsIn(code: string): Map<string, string> {
  const params = isPython(code) ? pythonParams(code) : callsOf("param", code);
  const unquoted = (text: string) => text.replace(/^["']|["']$/g, "");
  return new Map(params.map(([name, byDefault]) => [name, unquoted(byDefault)]));
}

/** Returns the one of `names` by which a program reads a file, if it does. */
export const sideNameOf = ({ name }: { readonly name: string }, names: readonly string[]): string | undefined =>
  names.find((one) => `/${name}`.endsWith(`/${one}`));

/**
 * Takes the side files out of the input, unless no input would remain. Throws if two files could be meant by one name.
 */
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

  const sideFiles = new Set(side.values());
  const inputs = files.filter((file) => !sideFiles.has(file));
  return { inputs: inputs.length > 0 ? inputs : files, side };
}
