// Calls a function of a program again for one record or group, and watches what it reads. A *miss* is the reading of a property that a text,
// an array or a number lacks, such as `lenght`. JavaScript gives `undefined` for it, so the error comes later or never.
// advice.js evaluates this file with its pattern of strings and comments, and describes each function for it as `about`.
/** @type {import("./host.js").MakeWatcher} */
(notCode) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Array, Error, Map, Number, Object, Proxy, Reflect, RegExp, String, TypeError } = globalThis;
  const NAME = /^[a-z_]\w*$/i;
  /** A shorter name is one letter away from too many others, as `max` is from `map`. */
  const MIN_MISSPELT_LETTERS = 5;

  /** Returns true if a property suggests that a key is taken for an array of values. A key that is an array may be taken apart. */
  const isOfValues = (property, key) =>
    typeof key === "string"
      ? property === "0" || (property in Array.prototype && !(property in Object.prototype))
      : property === "length" || property === "reduce";

  /** Returns true if a function makes its result of the key, as it would of an array of values. */
  const readsKeyAsValues = ({ callee, isGenerator }, { key, data }) => {
    let isReadAsValues = false;
    let isReadAsText = false;
    const get = (_, property) => {
      isReadAsValues ||= isOfValues(property, key);
      isReadAsText ||= property in String.prototype && !(property in Array.prototype);
      return typeof key[property] === "function" ? key[property].bind(key) : key[property];
    };
    const watchedKey = new Proxy(Object(key), { get });

    try {
      const result = callee(watchedKey, data, () => {});
      // A filter of distinct keys looks at a key, and passes it on as it is.
      const isPassedOn = ([, value]) => value === null || value === watchedKey;
      if (isGenerator ? [...result].every(isPassedOn) : result === watchedKey) return false;
    } catch {
      // A text lacks most methods of an array.
    }
    return isReadAsValues && !isReadAsText;
  };

  /** Returns the place in the program at which an error was made; none if its stack trace has no such place. */
  const placeIn = (stack) => {
    const [, line] = /program:(\d+)/.exec(stack) ?? [];
    return line && { line: Number(line) };
  };

  /** Replaces the strings and the comments of a text by spaces. */
  const onlyCode = (text) => text.replace(notCode, (part) => part.replace(/./g, " "));

  const placeAt = (offset, code) => {
    const lines = code.slice(0, offset).split("\n");
    return { line: lines.length, column: lines.at(-1).length + 1 };
  };

  /** Returns the place from which a function gives its result; none if it has several. */
  const placeOfResult = ({ callee, isGenerator }, code) => {
    const start = code.indexOf(`${callee}`);
    const blanked = onlyCode(`${callee}`);
    const [headOfExpression] = /^[^{]*?=>\s*(?=[^\s{])/.exec(blanked) ?? [];
    const keywords = [...blanked.matchAll(isGenerator ? /\byield\b/g : /\breturn\b/g)];
    const offsets = headOfExpression ? [headOfExpression.length] : keywords.map(({ index }) => index);
    return start >= 0 && offsets.length === 1 ? placeAt(start + offsets[0], code) : undefined;
  };

  /** Makes a call again, and throws if it fails or gives something that a task refuses. */
  const repeat = ({ name, callee, isGenerator }, { key, data, emit }) => {
    // The output can have keys and numbers that `map` cannot emit.
    const check = (part) => typeof part === "bigint" || emit("", part);
    let hasGiven = false;
    const give = (key, value) => {
      hasGiven = true;
      try {
        if (name === "map") emit(key, value);
        else for (const part of [key, value]) check(part);
      } catch {
        // A stack trace has only ten frames, so that of the refusal may end before it reaches the program.
        throw new TypeError();
      }
    };

    const result = callee(key, data, give);
    if (isGenerator) for (const [key, value] of result) give(key, value);
    const hasResult = result !== undefined || name === "combine";
    if (name !== "map" && !isGenerator && !hasGiven && hasResult) check(result);
  };

  /**
   * Makes a call again. Returns its `error`, and its `misses`: the properties that it has read from a text, an array or a number that lacks
   * them, with the latest one last.
   */
  const watch = (about, call) => {
    const misses = new Map();
    const get = (target, property, owner) => {
      if (typeof property === "string" && !(property in target) && NAME.test(property)) {
        misses.delete(property);
        misses.set(property, { property, owner, stack: new Error().stack });
      }
      return Reflect.get(target, property, owner);
    };
    const inherit = (parent) => {
      for (const { prototype } of [String, Array, Number]) Object.setPrototypeOf(prototype, parent);
    };

    let error;
    try {
      inherit(new Proxy({}, { get }));
      repeat(about, call);
    } catch (thrown) {
      error = Object(thrown);
    } finally {
      inherit(Object.prototype);
    }
    return { error, misses: [...misses.values()] };
  };

  /** Returns true if two names differ only in their case, in the order of two letters, or in one letter. */
  const isMisspelt = (written, real) => {
    const [one, other] = [written, real].map((name) => [...name.toLowerCase()]);
    while (one.length > 0 && one[0] === other[0]) for (const rest of [one, other]) rest.shift();
    while (one.length > 0 && one.at(-1) === other.at(-1)) for (const rest of [one, other]) rest.pop();
    const differing = Math.max(one.length, other.length);
    const isSwapped = differing <= 2 && one.join() === other.reverse().join();
    return isSwapped || (differing === 1 && written.length >= MIN_MISSPELT_LETTERS);
  };

  /** Returns each place at which the statement in a line of the program has `.property`. The statement may go on in later lines. */
  const readsOf = (property, line, code) => {
    const start = code.split("\n", line - 1).reduce((length, text) => length + text.length + 1, 0);
    const [statement] = /^.*;(?=\s*?(?:\n|$))|^.*[^;]*/.exec(onlyCode(code.slice(start)));
    const pattern = new RegExp(`(?:(?<![\\w.$])([a-zA-Z_]\\w*)\\??)?\\.${property}\\b(?=\\s*(.?))`, "g");
    return [...statement.matchAll(pattern)].map(({ 0: written, 1: variable, 2: next, index }) => {
      const place = placeAt(start + index + written.length - property.length, code);
      return { variable, next, place };
    });
  };

  /** Describes a miss, and gives its place. Returns none unless the property stands there, because built-in functions read some too. */
  const describeMiss = ({ property, owner, stack }, { name, parameters }, { data }, code) => {
    const line = placeIn(stack)?.line;
    const [read, ...others] = line ? readsOf(property, line, code) : [];
    if (!read) return undefined;

    // In `row.size + rows.size`, either can be the miss.
    const isAmbiguous = others.some(({ variable }) => variable !== read.variable);
    const { variable, place } = isAmbiguous ? { place: { line } } : read;
    const isOfData = owner === data && variable !== undefined && variable === parameters?.[1];
    const isOfRecord = isOfData && name === "map";
    const kind = Array.isArray(owner) ? "an array" : typeof owner === "number" ? "a number" : "a text";
    const subject = variable ? `“${variable}” is ${isOfRecord ? "a line of text" : kind}, and` : `A${kind.slice(1)}`;

    const isCalled = read.next === "(";
    const fits = (real) => isMisspelt(property, real) && isCalled === (typeof owner[real] === "function");
    const meant = Object.getOwnPropertyNames(Object.getPrototypeOf(owner)).find(fits);
    const parsing = isOfRecord && !isCalled ? ": parse it first, with split or JSON.parse" : "";
    // As in `row.town ?? "none"`.
    const isOptional = /[?|&]/.test(read.next);
    return {
      ...place,
      text: `${subject} has no “${property}”${meant ? `, but it has “${meant}”` : parsing}`,
      isOptional,
      // Any other miss may be meant, as when a join tells its values apart by `value.name`.
      isMistake: meant !== undefined || (isOfData && !isOptional),
    };
  };

  const describeMisses = (misses, about, call, code) =>
    misses.flatMap((miss) => describeMiss(miss, about, call, code) ?? []);

  /** Finds a miss that is a mistake, or that may have left the function without a result. */
  const findMiss = (about, call, code) => {
    const { error, misses } = watch(about, call);
    // A failure names its own cause.
    if (error) return undefined;
    const described = describeMisses(misses, about, call, code);
    return described.findLast(({ isMistake }) => isMistake || !call.hasGiven);
  };

  const causeOfFailure = (about, call, code) => {
    const { error, misses } = watch(about, call);
    // The use of an undefined value is a TypeError, and so is its refusal by `emit`.
    if (error?.name !== "TypeError") return undefined;
    // A result is refused after its function has returned, so that error has no place in the program.
    const place = placeIn(error.stack) ?? placeOfResult(about, code);
    const isCause = ({ isMistake, isOptional, line }) => isMistake || (!isOptional && line === place?.line);
    return describeMisses(misses, about, call, code).findLast(isCause) ?? place;
  };

  return { placeAt, readsKeyAsValues, findMiss, causeOfFailure };
};
