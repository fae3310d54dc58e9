// Builds the module that the engine takes: a program with its side files, parameters and settings.

import { fromBase64, toBase64 } from "../../base64.js";
import { isGzip } from "../../signatures.js";
import { isHadoopName } from "../hadoop-names.js";
import type { Program } from "../language.js";
import type { Params } from "../side-data.js";
import { type InputFile, inputFile, textFor } from "../splits.js";
import type { Setting } from "./settings.js";

interface ModuleFiles {
  files?: Record<string, string>;
  binaryFiles?: Record<string, string>;
  encodings?: Record<string, string>;
}

export interface Module extends Program, ModuleFiles {
  params?: Record<string, string>;
  repeatedParams?: Record<string, string[]>;
  settings?: Setting[];
}

export interface ModuleParts {
  readonly inputs?: readonly Pick<InputFile, "name" | "encoding">[];
  /** The side files, under the names by which the program reads them. */
  readonly side?: ReadonlyMap<string, InputFile>;
  readonly params?: Params;
  readonly settings?: readonly Setting[];
}

/** Throws an error for the user if a program in JavaScript has a side file that is not text. */
export function buildModule({ code, language }: Program, parts: ModuleParts = {}): Module {
  const lists = Object.entries(parts.params ?? {}).map(([name, value]) => [name, [value].flat()] as const);
  const params = lists.map(([name, values]) => [name, values.at(-1) ?? ""] as const);
  const repeated = lists.filter(([, values]) => values.length > 1);

  const ofParams = params.filter(([name]) => isHadoopName(name)).map(([name, value]) => ({ name, value }));
  const settings = [...ofParams, ...(parts.settings ?? [])];

  return {
    code,
    language,
    ...(language === "python" ? filesForPython(parts) : filesForJavaScript(parts)),
    params: Object.fromEntries(params),
    ...(repeated.length > 0 && { repeatedParams: Object.fromEntries(repeated) }),
    ...(settings.length > 0 && { settings }),
  };
}

function filesForJavaScript({ side = new Map() }: ModuleParts): ModuleFiles {
  const texts = [...side].map(([name, file]) => [name, textFor(file, "javascript")]);
  return { files: Object.fromEntries(texts) };
}

function filesForPython({ inputs = [], side }: ModuleParts): ModuleFiles {
  const texts: [string, string][] = [];
  const binaries: [string, string][] = [];
  const encodings = inputs.flatMap(({ name, encoding }) => (encoding ? [[name, encoding]] : []));
  for (const [name, file] of side ?? []) {
    const { original, encoding, notText } = file;
    if (encoding) encodings.push([name, encoding]);
    if (!original) {
      texts.push([name, textFor(file, "python")]);
      continue;
    }
    if (encoding || notText || isGzip(original)) binaries.push([name, toBase64(original)]);
    // Only its line ends differ from those of the text.
    else texts.push([name, new TextDecoder().decode(original)]);
  }
  return {
    files: Object.fromEntries(texts),
    ...(binaries.length > 0 && { binaryFiles: Object.fromEntries(binaries) }),
    ...(encodings.length > 0 && { encodings: Object.fromEntries(encodings) }),
  };
}

/** Returns the side files of a stored module, from which `buildModule` makes the same fields again. */
export function sideFilesIn({ files = {}, binaryFiles = {}, encodings = {} }: ModuleFiles): InputFile[] {
  const codecs = new Map(Object.entries(encodings));
  const texts = Object.entries(files).map(([name, text]) => inputFile(name, text));
  const binaries = Object.entries(binaryFiles).map(([name, base64]): InputFile => {
    const original = fromBase64(base64);
    const notText = "The run has this file only as bytes. Add it again to read it as text.";
    return { name, text: "", bytes: original.length, original, encoding: codecs.get(name), notText };
  });
  return [...texts, ...binaries];
}
