// The side files and the parameters that a program names. They are found in its text, so that nothing has to run.

import type { Program } from "./language.js";
import { scriptsOf, withoutComments } from "./scripts.js";

/** A parameter that was given more than once has a list of its values. */
export type Params = Readonly<Record<string, string | readonly string[]>>;

/** A string that looks like a file's name, with that name after any `./`. */
const FILE_NAME = /^(?:\.\/)?([^:*{}%]*[^\s/]\.[a-z]\w*)$/i;
/** The declaration of an mrjob job's option, with its kind and its arguments. */
const OPTION = /\badd_(passthru|file)_arg\(((?:"[^"\n]*"|'[^'\n]*'|[^)"'])*)/g;
/** The list of the files or the folders that an mrjob job sends to its tasks. */
const UPLOADS = /^[ \t]+(FILES|DIRS)\s*=\s*[[(]([^\])]*)/gm;
/** A read of an environment variable that Hadoop does not set, with its name and its default. */
const VARIABLE =
  /\b(?:environ\[|environ\.get\(|getenv\(|jobconf_from_env\()["'](?!map(?:red|reduce)?[_.])([\w.]+)["'](?:,\s*([^)\n]*))?/g;

/** Returns the first two arguments of each call of a global function, if the first is a string literal. */
function callsOf(name: string, code: string): [first: string, second: string][] {
  const bare = code.replace(/^[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm, "");
  // A program may have a function of its own with this name.
  const definition = new RegExp(`\\bfunction\\s+${name}\\b|\\b${name}\\s*=[^=]`);
  if (definition.test(bare)) return [];

  const call = new RegExp(`(?<![\\w.])${name}\\(\\s*(["'])(.+?)\\1\\s*(?:,\\s*([^)\\n]*))?\\)`, "g");
  return [...bare.matchAll(call)].map(([, _quote, first = "", second = ""]) => [first, second]);
}

const stringsIn = (code: string): string[] => [...code.matchAll(/(["'])(.*?)\1/g)].map(([, , text = ""]) => text);

const unquoted = (text: string): string => text.replace(/^["']|["']$/g, "");

interface Option {
  readonly isFile: boolean;
  /** The names by which a parameter sets it: the long ones, the short ones, and its `dest`. */
  readonly names: readonly string[];
  /** The code of its default. */
  readonly byDefault: string;
}

/** Returns the options that an mrjob job declares, from its code without comments. */
export function optionsIn(bare: string): Option[] {
  return [...bare.matchAll(OPTION)].map(([, kind, args = ""]) => {
    const strings = stringsIn(args);
    const long = strings.flatMap((text) => /^--([\w-]+)$/.exec(text)?.[1] ?? []);
    const short = strings.flatMap((text) => /^-([a-z]\w*)$/i.exec(text)?.[1] ?? []);
    const dest = /\bdest\s*=\s*["'](\w+)/.exec(args)?.[1] ?? long[0]?.replaceAll("-", "_");
    const byDefault = /\bdefault\s*=\s*([^,)\n]*)/.exec(args)?.[1] ?? "";
    return { isFile: kind === "file", names: [...long, ...short, ...(dest ? [dest] : [])], byDefault };
  });
}

/** Returns the values of the parameters that an mrjob job declares as files. */
export function filesInParams({ code, language }: Program, params: Params): string[] {
  const options = language === "python" ? optionsIn(withoutComments(code)).filter(({ isFile }) => isFile) : [];
  return options.flatMap(({ names }) => names.flatMap((name) => (Object.hasOwn(params, name) && params[name]) || []));
}

/** Returns the files and the folders that an mrjob job declares. They need no extension. */
function declaredFiles(code: string, params: Params): string[] {
  const bare = withoutComments(code);
  // What follows `#` is a second name, which the task gives to the file.
  const pathOf = (text: string) => text.replace(/^\.\/|\/?(?:#.*)?$/g, "");
  const uploads = [...bare.matchAll(UPLOADS)].flatMap(([, kind, list = ""]) =>
    stringsIn(list).map((text) => pathOf(text) + (kind === "DIRS" ? "/" : "")),
  );

  const words = scriptsOf(code).flatMap(({ args }) => args.flatMap((word) => word.split("=")));
  const ofHeader = words.map((word, i) => [word.replace(/^-+/, ""), words[i + 1] ?? []] as const);
  const given = [...ofHeader, ...Object.entries(params)];
  const fileOptions = optionsIn(bare).filter(({ isFile }) => isFile);
  const values = fileOptions.flatMap(({ names, byDefault }) => [
    ...stringsIn(byDefault),
    ...given.flatMap(([name, value]) => (names.includes(name) ? value : [])),
  ]);
  return [...uploads, ...values.map(pathOf)].filter((name) => !/^\/?$|\.py$/.test(name));
}

/**
 * Returns the names of the files that a program in Python may open. A script often passes a name to `open` through a
 * variable or an argument, so all strings, arguments and parameters count.
 */
function openedFiles(code: string, params: Params): string[] {
  const bare = withoutComments(code);
  if (!/\b(?:open|read_text|read_bytes|connect|GzipFile|ZipFile)\(/.test(bare)) return [];

  // A join also names its inputs, to tell them apart. There, only the strings after `open(`, `connect(` or `FILES` count.
  const asksForInputName = /input[_.]file["']/.test(bare);
  const searched = asksForInputName ? (bare.match(/\b(?:open\(|connect\(|FILES\b).*/g) ?? []).join("\n") : bare;
  const strings = [...searched.matchAll(/["']([^"'\n]+)(?=["'])/g)].map(([, text = ""]) => text);

  const args = scriptsOf(code).flatMap((script) => script.args);
  const argumentValues = args.map((word) => word.replace(/^-.*?=/, ""));

  const candidates = [...strings, ...argumentValues, ...Object.values(params).flat()];
  return candidates.flatMap((text) => FILE_NAME.exec(text)?.[1] ?? []);
}

/** Returns the options of an mrjob job, and the environment variables that Hadoop does not set. */
function pythonParams(code: string): [name: string, byDefault: string][] {
  const bare = withoutComments(code);
  const options = optionsIn(bare).map(({ names, byDefault }) => [names[0], byDefault]);
  const variables = [...bare.matchAll(VARIABLE)].map(([, name, byDefault]) => [name, byDefault]);
  return [...options, ...variables].flatMap(([name, byDefault = ""]) => (name ? [[name, byDefault]] : []));
}

/** Returns the names of the side files that a program may read. The name of a folder ends with a slash. */
export function sideFileNames({ code, language }: Program, params: Params = {}): string[] {
  const names =
    language === "python"
      ? [...openedFiles(code, params), ...declaredFiles(code, params)]
      : callsOf("readFile", code).map(([name]) => name);
  return [...new Set(names)];
}

/** Returns each parameter with the text of its default. */
export function paramsIn({ code, language }: Program): Map<string, string> {
  const params = language === "python" ? pythonParams(code) : callsOf("param", code);
  return new Map(params.map(([name, byDefault]) => [name, unquoted(byDefault)]));
}

/** Returns the name by which a program reads a file, if one of `names` is the file or a folder above it. */
export function sideNameOf({ name }: { readonly name: string }, names: readonly string[]): string | undefined {
  const path = `/${name}`;
  const folder = names.find((one) => one.endsWith("/") && path.includes(`/${one}`));
  return folder ? name.slice(path.lastIndexOf(`/${folder}`)) : names.find((one) => path.endsWith(`/${one}`));
}

/**
 * Takes the side files out of the input, unless no input would remain. Throws if two files could be meant by one name.
 */
export function separate<File extends { readonly name: string }>(
  program: Program,
  files: readonly File[],
  params: Params = {},
): { inputs: readonly File[]; side: Map<string, File> } {
  const side = new Map<string, File>();
  for (const wanted of sideFileNames(program, params)) {
    for (const file of files) {
      const name = sideNameOf(file, [wanted]);
      if (name === undefined) continue;
      const first = side.get(name) ?? file;
      if (first !== file)
        throw new Error(`Both ${first.name} and ${file.name} could be the side file ${name}. Remove one.`);
      side.set(name, file);
    }
  }

  const sideFiles = new Set(side.values());
  const inputs = files.filter((file) => !sideFiles.has(file));
  return { inputs: inputs.length > 0 ? inputs : files, side };
}
