// Loads a MapReduce module: gives it its globals, runs its top-level code, and finds its steps. The interpreter and `splitbrain stream` both
// evaluate this file, in the program's own environment. host.d.ts has the types.
/** @type {import("./host.js").Load} */
(
  { module: { code, files = {}, params = {}, position = {} }, evaluate, lookUp, refuse, note, advisor },
  utcDate,
  tables,
) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Array, Number, Object, Proxy, RegExp } = globalThis;
  const { stringify } = JSON;
  const FUNCTIONS = ["map", "combine", "partition", "reduce"];
  const SETTINGS = ["name", "rounds", "until", "input"];
  const MAX_ROUNDS = 100;
  const BUILT_IN_COUNTER = /^(?:(?:map|combine|reduce)-(?:in|out)put|skipped)-(?:records|pairs|groups)$/;
  const SHAPE =
    "a program defines map(key, value, emit), and may define reduce(key, values, emit), combine(key, values) and partition(key, n)";

  const record = { key: "" };
  const counted = Object.fromEntries(position.counters ?? []);
  const missing = (name) =>
    BUILT_IN_COUNTER.test(name.toString()) ? refuse(`a program cannot read "${name}", only counters of its own`) : 0;
  const counters = new Proxy(counted, { get: (all, name) => (Object.hasOwn(all, name) ? all[name] : missing(name)) });
  let tableReader;
  const globals = {
    fileName: () => {
      if (record.key === "") refuse("fileName can be called only while map runs");
      return record.key.slice(record.key.lastIndexOf("/") + 1).replace(/:\d+$/, "");
    },
    readFile: (name) =>
      Object.hasOwn(files, name)
        ? files[name]
        : refuse(
            `there is no side file "${name}": write the plain name of an input file in the call itself, \
as in readFile("stop.txt"), or add the file with --file`,
          ),
    param: (name, usual) => {
      if (!Object.hasOwn(params, name))
        return usual ?? refuse(`the parameter "${name}" has no value: set it, or give param a default`);
      const text = params[name];
      if (typeof usual === "number" && (text.trim() === "" || Number.isNaN(Number(text))))
        refuse(`the parameter "${name}" must be a number, not "${text}"`);
      if (typeof usual === "boolean" && text !== "true" && text !== "false")
        refuse(`the parameter "${name}" must be true or false, not "${text}"`);
      return typeof usual === "number" ? Number(text) : typeof usual === "boolean" ? text === "true" : text;
    },
    parseRows: (text, columns, separator) => {
      tableReader ??= tables();
      return tableReader.parseRows(text, columns, separator);
    },
    // Sorted lines do not depend on the number of reduce tasks.
    previous: { counters, lines: (position.output ?? "").split("\n").slice(0, -1).sort() },
    Date: code.includes("Date") ? utcDate(globalThis.Date, refuse) : undefined,
  };
  // An older program may have a `var` of the same name, which hides an inherited global. Or it may test whether the name is free.
  const inherited = { ...globals };
  delete globalThis.Date;
  for (const [, tested, member] of code.matchAll(/\btypeof[\s(]+(\w+)[\s)]*[=!]|\bglobalThis\.(\w+)/g))
    delete inherited[tested ?? member];
  Object.setPrototypeOf(globalThis, inherited);

  // A program is evaluated as a script. `export` is removed only where the parser stops at it, so a string that has the word stays whole.
  const lines = code.split("\n");
  // After a limit is exceeded, which gives another kind of error, no further code can run.
  const explained = (error) =>
    position.step === undefined && ["SyntaxError", "TypeError", "ReferenceError"].includes(error?.name)
      ? advisor().onLoad(error, lines.join("\n"), evaluate)
      : error;
  let hasExports = false;
  for (;;) {
    try {
      evaluate(lines.join("\n"));
      break;
    } catch (error) {
      const at = error?.name === "SyntaxError" ? Number(/program:(\d+)/.exec(error.stack)?.[1]) - 1 : -1;
      const line = lines[at]?.replace(/\bexport(?=\s+(?:function|const|let|var|class)\b|\s*\{)/, "      ");
      if (/\bexport\s+default\b/.test(line)) refuse(`export default is not supported: ${SHAPE}`);
      // The errors of later jobs can be part of a fingerprint, so their words must stay.
      if (line !== undefined && line === lines[at] && position.step === undefined)
        error.message += advisor().onSyntax(line);
      if (line === lines[at]) throw explained(error);
      [lines[at], hasExports] = [line, true];
      Object.assign(inherited, globals);
    }
  }

  const single = Object.fromEntries(FUNCTIONS.map((name) => [name, lookUp(name)]));
  const declared = lookUp("steps");
  const looksLikeSteps =
    Array.isArray(declared) && typeof declared[0]?.map === "function" && !Array.isArray(declared[0]);
  // Beside map and reduce, `steps` may be any variable of an older program.
  const isChain = hasExports ? typeof declared === "object" : looksLikeSteps && !(single.map && single.reduce);
  if (looksLikeSteps && !isChain) note("steps is ignored. To run them, write “export const steps”.");
  if (isChain && !(Array.isArray(declared) && declared.length > 0))
    refuse("steps must be an array such as [{ map, reduce }]");
  const steps = isChain ? declared : [single];
  steps.forEach((step, i) => {
    const fail = (why) => refuse(isChain ? `step ${i + 1}: ${why}` : why);
    const unknown = Object.keys(step ?? {}).find((name) => !FUNCTIONS.includes(name) && !SETTINGS.includes(name));
    if (unknown) fail(`there is no setting "${unknown}": a step can have ${[...FUNCTIONS, ...SETTINGS].join(", ")}`);
    if (step?.map === undefined) fail(`the function map is missing: ${SHAPE}`);
    for (const name of FUNCTIONS)
      if (step[name] !== undefined && typeof step[name] !== "function") fail(`${name} is not a function: ${SHAPE}`);
    if (!step.reduce && (step.combine || (!isChain && (lookUp("reducer") || lookUp("Reduce")))))
      fail(`the function reduce is missing: ${SHAPE}`);
    const { rounds = 1, until = () => true, input = "original" } = step;
    if (!Number.isInteger(rounds) || rounds < 1 || rounds > MAX_ROUNDS)
      fail(`rounds must be a whole number from 1 to ${MAX_ROUNDS}`);
    if (typeof until !== "function") fail("until must be a function, such as (counters) => counters.changed === 0");
    if (input !== "original") fail('input can only be "original": without it, a step reads the previous output');
  });

  const { step: index = 0, round = 0 } = position;
  const step = steps[index] ?? refuse(`the program has no step ${index + 1}`);
  const next = () => {
    const isLastRound = round + 1 >= (step.rounds ?? (step.until ? Number.POSITIVE_INFINITY : 1));
    const ends = isLastRound || step.until?.(counters);
    if (!ends && round + 1 >= MAX_ROUNDS)
      refuse(
        `until is still false after ${MAX_ROUNDS} rounds, which is the limit. To stop without an error, set rounds too. Counters: ${stringify(counted)}`,
      );
    const at = ends ? { step: index + 1, round: 0 } : { step: index, round: round + 1 };
    return steps[at.step] && { ...at, readsOriginal: steps[at.step].input === "original", counters: position.counters };
  };

  const check = () => {
    const bare = code.replace(/^\s*\/\/.*/gm, "");
    // A generated program can have thousands of declarations.
    for (const [, name] of [...bare.matchAll(/\b(?:function[\s*]+|(?:const|let|var)\s+)(\w+)/g)].slice(0, 50)) {
      const isUnused =
        (isChain || !FUNCTIONS.includes(name)) && bare.match(new RegExp(`\\b${name}\\b`, "g")).length === 1;
      if (isUnused && typeof lookUp(name) === "function")
        note(
          `${name} is never called. A job calls only map, combine, partition and reduce${isChain ? " of its steps" : ""}.`,
        );
    }
    for (const name of Object.keys(params))
      if (!bare.includes("param(") || !['"', "'", "`"].some((quote) => bare.includes(quote + name + quote)))
        note(`The program does not read the parameter “${name}”.`);
    return stringify({
      steps: steps.map(({ name, rounds = 1, until }, i) => ({
        name: `${name ?? `step ${i + 1}`}`,
        rounds: until ? null : rounds,
      })),
      next: position.isDone ? next() : null,
      advice: advisor().onStep(code, step),
    });
  };
  const advise = (call) => advisor().onCall(code, step, call);
  const explain = (call) => advisor().onFailure(code, step, call);
  return { step, isChain, record, check, advise, explain };
};
