// The files of a program in Python. They are kept as one text, in which each follows a line such as
// `# ==> mapper.py <==`.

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
/** The file of an mrjob job, or the steps of Hadoop Streaming scripts. */
export type Pipeline = Script | StreamingStep[];

/** The line before a file, with the file's name and its arguments. */
const HEADER = /^# ==> (.+?\.py|(?:(?:\/usr)?\/bin\/)?cat(?= <)|NONE(?= <))( .*)? <==[ \t\r]*(?:\n|(?![\s\S]))/gim;
/** A statement `from a.b import …` with its package, or `import a, b` with its list. */
const IMPORT = /^[ \t]*(?:from +(\w+)[\w.]* +import\b|import +([\w., ]+))/gm;

/** Returns true for the names that need no file: `cat`, which copies its input, and the reducer `NONE`. */
export const isBuiltIn = (name: string): boolean => isNone(name) || /^(?:(?:\/usr)?\/bin\/)?cat$/i.test(name);

/** Returns true for the reducer that stands for zero reduce tasks. */
export const isNone = (name: string): boolean => name.toUpperCase() === "NONE";

/** Joins files into one text. A name may be followed by arguments. A text that is already joined stays as it is. */
export function joinScripts(files: readonly File[]): string {
  const parts = files.map(({ name, text }) => {
    const headed = text.search(HEADER) === 0 ? text : `# ==> ${name} <==\n${text}`;
    return `${headed.replace(/\r\n?/g, "\n").trimEnd()}\n`;
  });
  return parts.join("\n");
}

/** Divides a text into its files. Code before the first header is a file too, and gets a default name. */
export function scriptsOf(code: string): Script[] {
  const headers = [...code.matchAll(HEADER)];
  const scripts = headers.map((match, i): Script => {
    const [header, name = "", args = ""] = match;
    const headerLine = code.slice(0, match.index).split("\n").length;
    const text = code.slice(match.index + header.length, headers[i + 1]?.index);
    return { name, args: wordsOf(args), text, firstLine: headerLine + 1 };
  });

  const unnamed = code.slice(0, headers[0]?.index);
  if (scripts.length > 0 && withoutComments(unnamed).trim() === "") return scripts;
  const name = importsOf(unnamed).includes("mrjob") ? "job.py" : "mapper.py";
  return [{ name, args: [], text: unnamed, firstLine: 1 }, ...scripts];
}

/** Splits arguments at the white space outside double quotes, and removes those quotes. */
function wordsOf(args: string): string[] {
  const words = args.match(/(?:"[^"]*"|\S)+/g) ?? [];
  return words.map((word) => word.replaceAll('"', ""));
}

/** Converts a line of the whole text to a line of its file. */
export function placeOf(code: string, line: number): { name: string; line: number } {
  const begun = scriptsOf(code).filter((script) => script.firstLine <= line);
  const { name = "", firstLine = 1 } = begun.at(-1) ?? {};
  return { name, line: line - firstLine + 1 };
}

export const withoutComments = (code: string): string => code.replace(/^[ \t]*#.*/gm, "");

/** Returns the top-level packages that a text imports. */
export function importsOf(text: string): string[] {
  const packageOf = (module: string) => /\w+/.exec(module) ?? [];
  return [...text.matchAll(IMPORT)].flatMap(([, from, list = ""]) => from ?? list.split(",").flatMap(packageOf));
}

/**
 * Returns the role that a file's name states. A whole word wins over an abbreviation, and a later word over an earlier
 * one.
 */
export function roleOf({ name }: File): Role | undefined {
  if (isNone(name)) return "reducer";
  // “MapReduce” names no role. In camel case, each capital begins a word.
  const bare = name.replace(/map[-_ ]?red(?:uce)?/i, "").replace(/([a-z])([A-Z])/g, "$1_$2");
  const words = bare.match(/mapper|combiner|reducer/gi) ?? bare.match(/map|combin|reduc|(?<![a-z])red(?![a-z])/gi);
  const word = words?.at(-1)?.toLowerCase();
  return word === undefined ? undefined : ROLES.find((role) => role.startsWith(word));
}

export const usesMrjob = ({ text }: File): boolean => importsOf(text).includes("mrjob");

/** Returns true if another of the files imports this one. */
export function isModuleOf(files: readonly File[], { name }: File): boolean {
  const module = name.replace(/\.py$/i, "");
  return files.some((other) => other.name !== name && importsOf(other.text).includes(module));
}

/** Orders files that came in no order of their own: by role, and then by name. */
export function inPipelineOrder<T extends File>(files: readonly T[]): T[] {
  // Only its place says which role `cat` has.
  if (files.some(({ name }) => isBuiltIn(name))) return [...files];
  const rank = (file: File) => ROLES.indexOf(roleOf(file) ?? "combiner");
  return [...files].sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, "en", { numeric: true }));
}

/** Returns the pipeline of a program's files. Throws if their roles are not clear. */
export function pipelineOf(all: readonly Script[]): Pipeline {
  const builtIns = all.filter(({ name }) => isBuiltIn(name));
  const withCode = builtIns.find(({ text }) => withoutComments(text).trim() !== "");
  if (withCode) throw new Error(`${withCode.name} takes no code: put a line such as # ==> reducer.py <== before it`);

  const hasSameName = (one: Script) =>
    !isBuiltIn(one.name) && all.some(({ name, text }) => name === one.name && text.trim() !== one.text.trim());
  const twice = all.find(hasSameName);
  if (twice) throw new Error(`two different files are named ${twice.name}: rename one`);

  const isMrjob = all.some(usesMrjob);
  // A reducer may import a function of the mapper. So an imported file is a script too, if it has a role and reads
  // input.
  const isStreamingScript = (one: Script) => !isMrjob && roleOf(one) && /stdin|input\(/.test(one.text);
  const scripts = all.filter((one) => !isModuleOf(all, one) || isStreamingScript(one));
  const names = scripts.map(({ name }) => name).join(", ");

  if (isMrjob) {
    if (scripts[0] && scripts.length === 1) return scripts[0];
    throw new Error(`an mrjob job is one file with the modules that it imports, so keep only one of ${names}`);
  }

  const steps = builtIns.length > 0 ? stepsInSequence(scripts) : (stepsByName(scripts) ?? stepByOrder(scripts));
  if (steps) return steps;
  throw new Error(
    `cannot tell how to run ${names}: each step needs one mapper, and may have a combiner and a reducer. ` +
      "Put these words into the files' names, with the step's number if there are several",
  );
}

/**
 * Returns the steps of scripts that are listed in the order in which they run; null if they do not make whole steps. A
 * script whose name states no role is the mapper or the reducer, whichever comes next.
 */
function stepsInSequence(scripts: readonly Script[]): StreamingStep[] | null {
  const steps: StreamingStep[] = [];
  let step: StreamingStep = {};
  for (const script of scripts) {
    const role = roleOf(script) ?? (step.mapper ? "reducer" : "mapper");
    // A reducer that is named twice is also the combiner.
    const previous = steps.at(-1);
    if (role === "reducer" && !step.mapper && previous?.reducer?.name === script.name && !previous.combiner) {
      steps[steps.length - 1] = { mapper: previous.mapper, combiner: previous.reducer, reducer: script };
      continue;
    }
    if (step[role] || (role !== "mapper" && !step.mapper)) return null;

    step[role] = script;
    if (role === "mapper") steps.push(step);
    if (role === "reducer") step = {};
  }
  return steps;
}

/** Returns the steps of scripts whose names all state their roles; null if they do not make whole steps. */
function stepsByName(scripts: readonly Script[]): StreamingStep[] | null {
  const withRole = (role: Role) => scripts.filter((one) => roleOf(one) === role);
  const mappers = withRole("mapper");
  const combiners = combinersOf(mappers, withRole("combiner"));
  const reducers = withRole("reducer");
  if (mappers.length === 0 || !scripts.every(roleOf)) return null;

  const reducersFit = reducers.length === mappers.length || scripts.length === 1;
  if (!combiners || !reducersFit) return mappers.length > 1 ? stepsInSequence(scripts) : null;
  return mappers.map((mapper, i) => ({ mapper, combiner: combiners[i], reducer: reducers[i] }));
}

/**
 * Returns the combiner of each mapper; null if that is not clear. If only some steps have one, the numbers in the names
 * decide, because dropped files come in no order.
 */
function combinersOf(mappers: readonly Script[], combiners: readonly Script[]): readonly (Script | undefined)[] | null {
  if (combiners.length === mappers.length) return combiners;
  const numbersIn = ({ name }: Script) => name.match(/\d+/g)?.join();
  const matched = mappers.map((mapper) =>
    combiners.find((one) => numbersIn(one) && numbersIn(one) === numbersIn(mapper)),
  );
  const hasOneStep = (combiner: Script) => matched.filter((one) => one === combiner).length === 1;
  return combiners.every(hasOneStep) ? matched : null;
}

/**
 * Takes the first script as the mapper, the last as the reducer, and one between as the combiner; null if that does not
 * fit.
 */
function stepByOrder(scripts: readonly Script[]): [StreamingStep] | null {
  const [mapper, ...later] = scripts;
  const reducer = later.pop();
  const combiner = later.pop();
  if (!mapper || later.length > 0) return null;

  const canBe = (script: Script | undefined, role: Role) => !script || (roleOf(script) ?? role) === role;
  // Between mapper.py and reducer.py, a file such as test.py is no combiner.
  const canCombine =
    !combiner || roleOf(combiner) === "combiner" || combiner.name === reducer?.name || !scripts.some(roleOf);
  if (!canBe(mapper, "mapper") || !canBe(reducer, "reducer") || !canCombine) return null;
  return [{ mapper, combiner, reducer }];
}

/** Returns true if a program has a combiner. It tells from the text alone, so that nothing has to run. */
export function hasCombiner(code: string): boolean {
  try {
    const pipeline = pipelineOf(scriptsOf(code));
    if (Array.isArray(pipeline)) return pipeline.some(({ combiner }) => combiner);
    return /\bcombiner(?:_init|_final)?["']?\s*[(=:]/.test(withoutComments(code));
  } catch {
    return false;
  }
}
