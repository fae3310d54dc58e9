// Tells the author of a program where a mistake is, the right form of a function, and why a program does not load. The text of the code can
// mislead, so a function's form is judged only after the function has given nothing. The exception is a parameter that is plainly mistaken
// for another. What a function reads is not taken from its text: watch.js calls the function again to see that.
// A task evaluates this file only after it has its answer, because the steps of a task count in fingerprints.
/** @type {import("./host.js").MakeAdvisor} */
(makeWatcher) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Number, Object, RegExp, Symbol } = globalThis;
  const YIELD =
    "Only a function with a star can yield, and not from a callback: write function* and yield [key, value]";
  const YIELDS = /(?<![\w.$])yield\b(?!\s*:)/;
  const TYPES = /:\s*(?:string|number|boolean|void|any|unknown)\b|\)\s*:\s*\w|^\s*(?:interface|type)\s+\w/;
  // An escape outside a string is in a regular expression, where `\/\/` begins no comment.
  const NOT_CODE = /\\.|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\/\/.*|\/\*[\s\S]*?\*\//g;
  const { placeAt, readsKeyAsValues, findMiss, causeOfFailure } = makeWatcher(NOT_CODE);

  /** Returns the first match of a pattern in which `@` stands for a variable; null if it is no plain name. */
  const find = (pattern, name, text) =>
    /^\w+$/.test(name ?? "") ? new RegExp(pattern.replaceAll("@", `(?<![\\w.$])${name}\\b`)).exec(text) : null;

  /** Returns true if a parameter's name also stands outside the list of parameters. */
  const isUsed = (parameter, bare) => Boolean(parameter) && bare.split(parameter).length > 2;

  const firstIsKey = ({ name, parameters: [first], data, form }) =>
    `The first parameter, “${first}”, is the key. To get the ${name === "map" ? "line" : data} too, write ${form}`;

  /** Finds the two mistakes that give a wrong output, and neither an error nor an empty one. */
  const onMistakenKey = (about) => {
    const { name, body, parameters, isGenerator } = about;
    const [first, second] = parameters;
    // Any other map with one parameter gives nothing, and gets its advice then.
    const isNameOfData = name === "map" ? isGenerator && ["line", "value"].includes(first) : first === "values";
    if (parameters.length === 1 && isNameOfData && find("@", first, body)) return firstIsKey(about);

    // The function has the form of a callback of an array's `reduce`.
    const folding = `(?:=>|return)\\s*(?:${first} *[+*] *@|Math\\.m\\w+\\(${first}, *@\\))[\\s;}]*$`;
    const foldsKey = name !== "map" && parameters.length === 2 && second !== "values" && find(folding, second, body);
    return (
      foldsKey &&
      `“${first}” is the key, and “${second}” the array of all its values: write ${second}.reduce(…) to fold them`
    );
  };

  const onEmit = ({ name, bare, parameters, data }, code) => {
    const form = `${name}(key, ${data}, emit)`;
    if (name === "map" && /\bthis(?:\[|\.(?!emit\()|\s*[,)])/.test(bare) && !isUsed(parameters[1], bare))
      return `The record is the second parameter, a line of text, and not “this”: write ${form}`;

    const [, called] = /(?<![\w.$])(emit\w*)\s*\(/i.exec(bare) ?? [];
    const isDeclared = parameters.includes(called) || find("\\b(?:const|let|var|function)[\\s*]+@", called, code);
    const isMisplaced = parameters.slice(0, 2).includes("emit") || /\bthis\.emit\(/.test(bare);
    if ((called && !isDeclared) || isMisplaced)
      return `emit is the third parameter: write ${form}, and call emit(key, value)`;

    const third = parameters[2];
    return (
      find("@\\.(?:write|collect|emit|push)\\(", third, bare) &&
      `The third parameter is a function: call ${third}(key, value)`
    );
  };

  const onMissingParameters = (about) => {
    const { name, bare, body, parameters, form, isGenerator } = about;
    const onlyReturns = /=>\s*[^{\s]|\breturn +[^;}\s]/.test(bare) && !isUsed(parameters[2], bare);
    if (name === "map" && !isGenerator && (parameters.length < 3 || onlyReturns))
      return `This map cannot emit a pair: write ${form}, and call emit(key, value)`;

    const [first] = parameters;
    const isTakenApart = find("@[.[]|\\bof\\s+@", first, body) || body.includes(`...${first}`);
    return name === "map" && parameters.length === 1 && first !== "key" && isTakenApart && firstIsKey(about);
  };

  /** Returns true if the name says that a parameter is the key, or if `map` has that name for the key that it emits. */
  const namesKey = (parameter = "", step) =>
    /^(?:k|key)$/.test(parameter) ||
    (/^\w+$/.test(parameter) &&
      new RegExp(`\\b(?:emit\\s*\\(|yield\\s*\\[)[^,]*\\b${parameter}\\b`).test(`${step.map}`));

  const onKeyAsValues = (about, step, call) => {
    const [first, second] = about.parameters ?? [];
    const lacksValues = second === undefined || namesKey(second, step);
    const isDoubtful = about.name !== "map" && first && lacksValues && !namesKey(first, step);
    return isDoubtful && call.key !== null && readsKeyAsValues(about, call) && firstIsKey(about);
  };

  /** Reads a function's text. It has no `parameters` if their list says little about what the function gets. */
  const describe = (name, callee) => {
    const bare = `${callee}`.replace(NOT_CODE, '""');
    const isGenerator = callee[Symbol.toStringTag] === "GeneratorFunction";
    const data = name === "map" ? "value" : "values";
    const form = isGenerator ? `function* ${name}(key, ${data})` : `${name}(key, ${data}, emit)`;

    const [list = "", single, listed = single ?? ""] = /^([\w$]+)(?=\s*=>)|\(([^)]*)\)/.exec(bare) ?? [];
    const body = bare.slice(bare.indexOf(list) + list.length);
    const isPlain = /^[\w\s,]*$/.test(listed) && !/\barguments\b|native code/.test(bare);
    const parameters = isPlain ? listed.split(",").map((one) => one.trim()) : undefined;
    return { name, callee, bare, body, parameters, isGenerator, data, form };
  };

  const onPlainMistake = (about) => about.parameters && onMistakenKey(about);

  const onLikelyMistake = (about, code) => {
    const { bare, parameters, isGenerator } = about;
    if (!isGenerator && YIELDS.test(bare) && !/function\s*\*/.test(bare)) return YIELD;
    return parameters && (onEmit(about, code) || onMissingParameters(about));
  };

  /** Returns what `judge` finds in a function of a step. */
  const judged = (step, name, judge) => {
    try {
      return step[name] && judge(describe(name, step[name]));
    } catch {
      // The program has replaced a built-in function that is used here.
      return undefined;
    }
  };

  /** Returns the sentence on a function's form, with the function's line; none if there is no `advice`. */
  const onForm = (advice, { name, callee }, code) => {
    if (!advice) return undefined;
    const start = code.indexOf(`${callee}`);
    return `${start < 0 ? `In ${name}` : `Line ${placeAt(start, code).line}`}: ${advice}.`;
  };

  const onCall = (about, code, step, call) => {
    // One sentence about a function is enough, and `onStep` has given this one.
    if (onPlainMistake(about)) return undefined;
    const advice = (!call.hasGiven && onLikelyMistake(about, code)) || onKeyAsValues(about, step, call);
    if (advice) return onForm(advice, about, code);
    const miss = findMiss(about, call, code);
    return miss && `Line ${miss.line}: ${miss.text}.`;
  };

  /** Returns the bracket that the parser still expects at the end of a text; none if it stops earlier. */
  const missingBracket = (text, evaluate) => {
    const lineAfterBracket = text.split("\n").length + 2;
    const isAccepted = (bracket) => {
      try {
        // No program can end with `@`, so nothing runs.
        evaluate(`${text}\n${bracket}\n@`);
      } catch (error) {
        return Number(/program:(\d+)/.exec(error.stack)?.[1]) === lineAfterBracket;
      }
    };
    // A comment or a template that is not closed accepts all three.
    const accepted = ["}", ")", "]"].filter(isAccepted);
    return accepted.length === 1 ? accepted[0] : undefined;
  };

  /** Returns the cause of an error of loading, if the engine's own message hides it. */
  const causeOf = ({ name, message }, text, evaluate) => {
    const lines = text.trim().split("\n");
    if ([lines[0], lines.at(-1)].some((line) => line.trim().startsWith("```")))
      return "``` is Markdown, not JavaScript: remove each line that begins with it";

    // A statement that also defines the functions which it exports cannot simply be removed.
    const definesFunction = /\bexports\b(?:[^\n{]*\{[^}]*?|.*?)(?:\(|=>)/.test(text);
    if (/^(?:module|exports) is not defined$/.test(message) && !definesFunction)
      return "there are no modules here. Remove this line, and the rest of its statement: a job finds your functions by their names";

    const bracket = name === "SyntaxError" && missingBracket(text, evaluate);
    return (
      bracket &&
      `the program ends too early: a bracket is not closed. A “${bracket}” is missing somewhere before this point`
    );
  };

  return {
    onSyntax(line) {
      if (TYPES.test(line)) return ". A program is JavaScript, not TypeScript: remove the types";
      return YIELDS.test(line) ? `. ${YIELD}` : "";
    },
    onLoad(error, text, evaluate) {
      const message = causeOf(error, text, evaluate);
      // The class of any other error would only mislead.
      const name = error.name === "SyntaxError" ? error.name : "";
      return message ? Object.assign(error, { name, message }) : error;
    },
    onStep(code, step) {
      const judge = (about) => onForm(onPlainMistake(about), about, code);
      return ["map", "combine", "reduce"].flatMap((name) => judged(step, name, judge) ?? []);
    },
    onCall: (code, step, call) => judged(step, call.name, (about) => onCall(about, code, step, call)),
    onFailure: (code, step, call) => judged(step, call.name, (about) => causeOfFailure(about, call, code)),
  };
};
