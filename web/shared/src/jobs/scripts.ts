// The files of a program in Python. They are kept as one text, in which each follows a line such as `# ==> mapper.py <==`.

export interface Script {
  readonly name: string;
  /** The words after its name, for `sys.argv`. */
  readonly args: readonly string[];
  readonly text: string;
  /** Where its first line is in the whole text. */
  readonly firstLine: number;
}

type File = Pick<Script, "name" | "text">;

const ROLES = ["mapper", "combiner", "reducer"] as const;
export type Role = (typeof ROLES)[number];
export type StreamingStep = Partial<Record<Role, Script>>;

const HEADER = /^# ==> (.+?\.py)( .*)? <==[ \t\r]*(?:\n|(?![\s\S]))/gim;

/** A name may be followed by arguments. A text that is already joined stays as it is. */
export const joinScripts = (files: readonly File[]): string =>
  files
    .map(({ name, text }) => (text.search(HEADER) === 0 ? text : `# ==> ${name} <==\n${text}`))
    .map((text) => `${text.replace(/\r\n?/g, "\n").normalize().trimEnd()}\n`)
    .join("\n");

export function scriptsOf(code: string): Script[] {
  const headers = [...code.matchAll(HEADER)];
  const unnamed = code.slice(0, headers[0]?.index);
  const scripts = headers.map(({ 0: header, 1: name = "", 2: args = "", index }, i) => ({
    name,
    args: [...args.matchAll(/(?:"[^"]*"|\S)+/g)].map(([word]) => word.replaceAll('"', "")),
    text: code.slice(index + header.length, headers[i + 1]?.index),
    firstLine: code.slice(0, index).split("\n").length + 1,
  }));
  if (scripts.length > 0 && withoutComments(unnamed).trim() === "") return scripts;
  return [
    { name: importsOf(unnamed).includes("mrjob") ? "job.py" : "mapper.py", args: [], text: unnamed, firstLine: 1 },
    ...scripts,
  ];
}

/** Converts a line of the whole text to a line of its file. */
export function placeOf(code: string, line: number): { name: string; line: number } {
  const { name = "", firstLine = 1 } =
    scriptsOf(code)
      .reverse()
      .find((script) => script.firstLine <= line) ?? {};
  return { name, line: line - firstLine + 1 };
}

export const withoutComments = (code: string): string => code.replace(/^[ \t]*#.*/gm, "");

/** Returns the top-level packages that a text imports. */
export const importsOf = (text: string): string[] =>
  [...text.matchAll(/^[ \t]*(?:from +(\w+)[\w.]* +import\b|import +([\w., ]+))/gm)].flatMap(
    ([, from, list = ""]) => from ?? list.split(",").flatMap((name) => /\w+/.exec(name) ?? []),
  );

export function roleOf({ name }: File): Role | undefined {
  const bare = name.replace(/map[-_ ]?red(?:uce)?/i, "").replace(/([a-z])([A-Z])/g, "$1_$2");
  const word = (bare.match(/mapper|combiner|reducer/gi) ?? bare.match(/map|combin|reduc|(?<![a-z])red(?![a-z])/gi))?.at(
    -1,
  );
  return word === undefined ? undefined : ROLES.find((role) => role.startsWith(word.toLowerCase()));
}

export const usesMrjob = ({ text }: File): boolean => importsOf(text).includes("mrjob");

export const isModuleOf = (files: readonly File[], { name }: File): boolean =>
  files.some((other) => other.name !== name && importsOf(other.text).includes(name.slice(0, -".py".length)));

/** Orders files that came in no order of their own: by role, and then by name. */
export function inPipelineOrder<T extends File>(files: readonly T[]): T[] {
  const rank = (file: File) => ROLES.indexOf(roleOf(file) ?? "combiner");
  return [...files].sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, "en", { numeric: true }));
}

/** Returns the file of an mrjob job, or the steps of Hadoop Streaming scripts. Throws if their roles are not clear. */
export function pipelineOf(all: readonly Script[]): Script | StreamingStep[] {
  const twice = all.find((one) => all.some(({ name, text }) => name === one.name && text.trim() !== one.text.trim()));
  if (twice) throw new Error(`two different files are named ${twice.name}: rename one`);
  const isMrjob = all.some(usesMrjob);
  // A reducer may import a function of the mapper.
  const scripts = all.filter(
    (one) => !isModuleOf(all, one) || (!isMrjob && roleOf(one) && /stdin|input\(/.test(one.text)),
  );
  const names = scripts.map(({ name }) => name).join(", ");
  if (isMrjob) {
    if (scripts[0] && scripts.length === 1) return scripts[0];
    throw new Error(`an mrjob job is one file with the modules that it imports, so keep only one of ${names}`);
  }
  const [mappers = [], combiners = [], reducers = []] = ROLES.map((role) =>
    scripts.filter((one) => roleOf(one) === role),
  );
  const fits = ({ length }: Script[]) => length === 0 || length === mappers.length;
  if (
    mappers.length > 0 &&
    scripts.every(roleOf) &&
    fits(combiners) &&
    (reducers.length === mappers.length || scripts.length === 1)
  )
    return mappers.map((mapper, i) => ({ mapper, combiner: combiners[i], reducer: reducers[i] }));
  const [mapper, ...later] = scripts;
  const [reducer, combiner] = [later.pop(), later.pop()];
  const canBe = (script: Script | undefined, role: Role) => !script || (roleOf(script) ?? role) === role;
  // Between mapper.py and reducer.py, a file such as test.py is no combiner.
  const canCombine =
    !combiner || roleOf(combiner) === "combiner" || combiner.name === reducer?.name || !scripts.some(roleOf);
  if (mapper && later.length === 0 && canBe(mapper, "mapper") && canBe(reducer, "reducer") && canCombine)
    return [{ mapper, combiner, reducer }];
  throw new Error(
    `cannot tell how to run ${names}: each step needs one mapper, and may have a combiner and a reducer. Put these words into the files' names`,
  );
}

/** Tells from the text alone, so that nothing has to run. */
export function hasCombiner(code: string): boolean {
  try {
    const pipeline = pipelineOf(scriptsOf(code));
    return Array.isArray(pipeline)
      ? pipeline.some(({ combiner }) => combiner)
      : /\bcombiner(?:_init|_final)?["']?\s*[(=:]/.test(withoutComments(code));
  } catch {
    return false;
  }
}
