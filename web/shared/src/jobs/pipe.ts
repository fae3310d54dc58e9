// The shell command that runs a program in Python with the user's own Python.

import { pipelineOf, type Script, scriptsOf } from "./scripts.js";

/** Quotes a word for a POSIX shell. */
export const shellWord = (word: string): string =>
  /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

/** Quotes a file's name, so that it is neither expanded nor taken for an option. */
export const shellPath = (name: string): string => shellWord(name.startsWith("-") ? `./${name}` : name);

/** A flag takes no value. */
function option(code: string, name: string, value: string): string[] {
  const isFlag = code.split(`--${name}`).some((rest) => /^["'][^)]*store_(?:true|false)/.test(rest));
  return isFlag ? (/^true$/i.test(value) ? [`--${name}`] : []) : [`--${name}`, value];
}

/** `inputs` is already quoted. Throws if the roles of the scripts are not clear. */
export function pipeFor(code: string, inputs: string, params: Readonly<Record<string, string>> = {}): string {
  const pipeline = pipelineOf(scriptsOf(code));
  const [options, variables]: [string[], string[]] = [[], []];
  for (const [name, value] of Object.entries(params))
    if (!Array.isArray(pipeline) && code.includes(`--${name}`))
      options.push(...option(code, name, value).map(shellWord));
    else variables.push(`${shellWord(name.replaceAll(".", "_"))}=${shellWord(value)}`);
  const run = ({ name, args }: Script) =>
    [...variables, "python3", shellPath(name), ...args.map(shellWord), ...options].join(" ");
  if (!Array.isArray(pipeline)) return `${run(pipeline)} ${inputs}`;
  const steps = pipeline.flatMap(({ mapper, reducer }) => [
    mapper && run(mapper),
    reducer && `LC_ALL=C sort | ${run(reducer)}`,
  ]);
  return [`cat ${inputs}`, ...steps].filter(Boolean).join(" | ");
}
