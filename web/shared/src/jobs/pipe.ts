// The shell command that runs a program in Python with the user's own Python.

import { pipelineOf, type Script, scriptsOf } from "./scripts.js";

/** Quotes a word for a POSIX shell. */
export const shellWord = (word: string): string =>
  /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

/** Quotes a file's name, so that it is neither expanded nor taken for an option. */
export const shellPath = (name: string): string => shellWord(name.startsWith("-") ? `./${name}` : name);

/**
 * Returns the words that give an option of an mrjob job its value. A flag takes no value, and is left out if it is
 * false.
 */
function option(code: string, name: string, value: string): string[] {
  const word = `--${name}`;
  const isFlag = code.split(word).some((rest) => /^["'][^)]*store_(?:true|false)/.test(rest));
  if (!isFlag) return [word, value];
  return /^true$/i.test(value) ? [word] : [];
}

/**
 * Returns the shell command for a program. `inputs` is already quoted. Throws if the roles of the scripts are not
 * clear.
 */
export function pipeFor(code: string, inputs: string, params: Readonly<Record<string, string>> = {}): string {
  const pipeline = pipelineOf(scriptsOf(code));
  const isMrjob = !Array.isArray(pipeline);

  // A parameter is an option if an mrjob job names one, and otherwise an environment variable.
  const options: string[] = [];
  const variables: string[] = [];
  for (const [name, value] of Object.entries(params)) {
    if (isMrjob && code.includes(`--${name}`)) options.push(...option(code, name, value).map(shellWord));
    else variables.push(`${shellWord(name.replaceAll(".", "_"))}=${shellWord(value)}`);
  }
  const run = ({ name, args }: Script) =>
    [...variables, "python3", shellPath(name), ...args.map(shellWord), ...options].join(" ");
  if (isMrjob) return `${run(pipeline)} ${inputs}`;

  const commands = [`cat ${inputs}`];
  for (const { mapper, reducer } of pipeline) {
    if (mapper) commands.push(run(mapper));
    if (reducer) commands.push("LC_ALL=C sort", run(reducer));
  }
  return commands.join(" | ");
}
