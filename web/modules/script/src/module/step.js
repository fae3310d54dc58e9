// Calls the functions of one step of a module, and turns what they emit, yield or return into text. The interpreter and `splitbrain stream`
// both evaluate this file, before the program.
/** @type {import("./host.js").Prepare} */
({ givePair, giveLine, refuse, note }) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Array, Number, Object, RegExp, Symbol } = globalThis;
  const { stringify } = JSON;
  const { isArray } = Array;
  const VALUES = "a string, a number, true, false, null, or an array or a plain object of these";
  const KEYS = "a string, a finite number, true, false, null, or an array of these";

  const isScalar = (part) =>
    typeof part === "string" || Number.isFinite(part) || typeof part === "boolean" || part === null;
  const isInfinite = (part) => part === Number.POSITIVE_INFINITY || part === Number.NEGATIVE_INFINITY;
  const isContainer = (part) =>
    isArray(part) || (typeof part === "object" && [Object.prototype, null].includes(Object.getPrototypeOf(part)));
  const isFlat = (parts) => {
    for (let i = 0; i < parts.length; i++) if (!isScalar(parts[i])) return false;
    return true;
  };
  const describe = (part) => {
    if (part === undefined || typeof part === "number") return `${part}`;
    if (typeof part !== "object") return `a ${typeof part}`;
    return isContainer(part) ? "an object" : `a ${part.constructor?.name ?? "class instance"}`;
  };

  // JSON has no Infinity, but every parser of doubles reads 1e999 as that.
  const withInfinity = (value) => {
    const part = typeof value?.toJSON === "function" ? value.toJSON() : value;
    if (isInfinite(part)) return part > 0 ? "1e999" : "-1e999";
    if (isScalar(part)) return stringify(part);
    if (isArray(part)) return `[${part.map(withInfinity).join()}]`;
    return `{${Object.keys(part)
      .map((name) => `${stringify(name)}:${withInfinity(part[name])}`)
      .join()}}`;
  };

  /** `what` names the value in an error. */
  const json = (value, what) => {
    if (Number.isFinite(value)) return `${value}`;
    // A function that sees each part makes `stringify` several times slower, and most values have only one level.
    if (isScalar(value) || (isContainer(value) && isFlat(isArray(value) ? value : Object.values(value))))
      return stringify(value);
    let hasInfinity = false;
    const text = stringify(value, (name, part) => {
      if (isInfinite(part)) hasInfinity = true;
      else if (!isScalar(part) && !isContainer(part))
        refuse(
          `${what} ${name === "" ? `is ${describe(part)}` : `has ${describe(part)} at "${name}"`}: it must be ${VALUES}`,
        );
      return part;
    });
    return hasInfinity ? withInfinity(value) : text;
  };

  const checkKey = (part, verb) => {
    if (isArray(part)) for (let i = 0; i < part.length; i++) checkKey(part[i], "contains");
    else if (!isScalar(part)) refuse(`the key given to emit ${verb} ${describe(part)}: it must be ${KEYS}`);
  };

  const field = (value, what) =>
    typeof value === "string" || typeof value === "bigint" || isInfinite(value) ? `${value}` : json(value, what);

  /** As in Hadoop, a key or a value that is null is left out, with its tab. */
  const write = (key, value, what) => {
    const [left, right] = [field(key, "the key given to emit"), field(value, what)];
    const line = value === null ? left : key === null ? right : `${left}\t${right}`;
    if (line.includes("\n") || line.includes("\r"))
      refuse("a record of the output contains a line break: emit one record for each line");
    giveLine(line);
  };
  const emitRecord = (key, value) => write(key, value, "the value given to emit");

  /** Returns false if `returned` is no generator. */
  const emitYielded = (returned, emit) => {
    const kind = returned?.[Symbol.toStringTag];
    if (kind === "Promise") returned.catch(() => {});
    if (kind === "Promise" || kind === "AsyncGenerator")
      refuse("the function returned a promise: it must do all of its work before it returns, without async and await");
    if (kind !== "Generator") return false;
    for (const pair of returned) {
      if (!isArray(pair) || pair.length !== 2) refuse("yield takes a pair: yield [key, value]");
      emit(pair[0], pair[1]);
    }
    return true;
  };

  /**
   * Returns a function that calls a combine or a reduce, and returns its result unless it has emitted. An older program may have a third
   * parameter that it expects to be undefined. Such a function returns a value, and does more with that parameter than call it.
   */
  const caller = (callee, title, isChain) => {
    const source =
      callee.length === 3
        ? `${callee}`.replace(/"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\/\/.*|\/\*[\s\S]*?\*\//g, "")
        : "";
    const [, name, body = ""] = /,\s*(\w+)\s*,?\s*\)([\s\S]*)/.exec(source) ?? [];
    const uses = [...body.matchAll(new RegExp(`([(,]?)\\s*(?<![\\w.$])${name}\\b\\s*(.?)`, "g"))];
    const isCalledOrPassed = ([, before, after]) =>
      after === "(" || (name === "emit" && before && ",)".includes(after));
    const hasReturn = /\breturn\b(?![ \t]*[;}\r\n])/.test(`${callee}`);
    const mayBeOlder = !isChain && (hasReturn || /^\s*=>\s*[^\s{]/.test(body));
    const getsEmit = callee.length === 3 && (!mayBeOlder || uses.every(isCalledOrPassed));
    const usesEmit = getsEmit && uses.length > 0;
    if (callee.length < 3 && !/\b(?:return|yield|throw|native code)\b|=>\s*[^\s{]/.test(`${callee}`))
      note(`${title} gives no result: return one, or call emit, its third parameter.`);
    return (key, values, emit) => {
      let hasEmitted = false;
      const noticing = (key, value) => {
        hasEmitted = true;
        emit(key, value);
      };
      const returned = getsEmit ? callee(key, values, noticing) : callee(key, values);
      const isEmpty = returned === null || returned === false || (isArray(returned) && returned.length === 0);
      if (emitYielded(returned, emit) || (usesEmit && (!hasReturn || isEmpty))) return undefined;
      if (hasEmitted && returned !== undefined) note(`What ${title} returns is ignored, because it has called emit.`);
      return hasEmitted ? undefined : returned;
    };
  };

  return ({ step: { map, combine, partition, reduce }, isChain, record, check, advise, explain }) => {
    const callCombine = combine && caller(combine, "combine", isChain);
    const callReduce = reduce && caller(reduce, "reduce", isChain);
    let hasNumberKey = false;
    const emit = (key, value) => {
      if (typeof key !== "string" && typeof key !== "bigint") checkKey(key, "is");
      if (typeof key === "number" && !hasNumberKey) {
        hasNumberKey = true;
        note("A key that is a number becomes a string, so 10 sorts before 2. To keep it a number, emit the key [n].");
      }
      const isJsonKey = typeof key === "object";
      const isJsonValue = typeof value !== "string";
      const text = isJsonValue ? json(value, "the value given to emit") : value;
      givePair(isJsonKey ? stringify(key) : `${key}`, isJsonKey, text, isJsonValue);
    };
    const combineGroup = (key, values) => {
      const results = [];
      const returned = callCombine(key, values, (emitted, value) => {
        if (field(emitted, "the key given to emit") !== field(key, "")) refuse("combine must not change the key");
        results.push(value);
      });
      if (results.length > 1) refuse("combine must give one value for its key: put several into an array");
      const value = results.length === 1 ? results[0] : returned;
      return typeof value === "string" ? [value, false] : [json(value, "the result of combine"), true];
    };
    return {
      check,
      advise,
      explain,
      emit,
      partition,
      combine: combine && combineGroup,
      map(key, value, emit) {
        record.key = key;
        const returned = map(key, value, emit);
        if (returned === undefined || emitYielded(returned, emit)) return;
        if (map.length < 3 || (isArray(returned) && returned[0] !== undefined))
          note("What map returns is ignored. Call emit(key, value), or make map a generator and yield [key, value].");
      },
      reduce(key, values) {
        if (!reduce) for (const value of values) emitRecord(key, value);
        const returned = callReduce?.(key, values, emitRecord);
        if (returned === undefined || returned === null) return undefined;
        const what = "the result of reduce";
        if (!isChain && typeof key === "string" && typeof returned !== "object") return field(returned, what);
        return write(key, returned, what);
      },
    };
  };
};
