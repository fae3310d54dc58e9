// Charges built-in functions for their work, in steps. sandbox.js is evaluated before this file. The code is a function that
// Rust calls with two functions: `pay(steps)` charges steps and throws if none are left, and `within(work)` calls `work` with a
// smaller stack, so that deep recursion fails safely. `isChecked` is false for a program that keeps the built-in functions of its saved run.
//
// The interpreter counts only its own steps, but one call of a built-in function can process a long text or list. So each such
// function is replaced by a wrapper that adds a charge for the size of its data and then calls the original. Charges are
// collected and paid in large amounts, because each payment is a call into Rust.
(pay, within, isChecked) => {
  const { apply, defineProperty, getOwnPropertyDescriptor, getPrototypeOf } = Reflect;
  const { hasOwn } = Object;
  const { isArray } = Array;
  const toText = String;
  const global = globalThis;

  // A built-in function processes this many characters or elements in the time of one step of the interpreter.
  const UNITS_A_STEP = 16;
  const UNITS_A_STEP_OF_SEARCH = 4;
  // The cost of each element of a new list.
  const STEPS_AN_ELEMENT = 2;
  // The engine counts the steps of a regular expression only in units of 10,000, and most matches need far fewer. So each
  // match has a fixed cost.
  const STEPS_A_MATCH = 100;
  // The debt is paid when it reaches this many steps.
  const COIN = 10_000;
  const MOST = 2 ** 40;

  let owed = 0;
  // Adds steps to the debt, and pays it once it is large enough.
  const owe = (steps) => {
    // A program can make the size of a value negative or not a number. That is charged as a very large amount.
    owed += steps >= 0 && steps < MOST ? steps : MOST;
    if (owed >= COIN) {
      const all = owed;
      owed = 0;
      pay(all);
    }
  };
  const isObject = (value) => (typeof value === "object" && value !== null) || typeof value === "function";
  // A proxy can give a different answer each time it is asked, so all proxies are recorded here.
  const proxies = new WeakSet();
  const { add, has } = WeakSet.prototype;
  let someProxies = false;
  // Records a new proxy, and returns it.
  const known = (proxy) => {
    someProxies = true;
    apply(add, proxies, [proxy]);
    return proxy;
  };
  const isProxy = (value) => someProxies && apply(has, proxies, [value]);
  // The steps that it costs to make this result.
  const made = (value) => {
    if (typeof value === "string") return value.length / UNITS_A_STEP;
    return isArray(value) && !isProxy(value) ? value.length * STEPS_AN_ELEMENT : 0;
  };
  // Returns the length of a text, or the positive `length` of an object; otherwise 0.
  const length = (value) => {
    if (typeof value === "string") return value.length;
    if (value === null || typeof value !== "object") return 0;
    const { length } = value;
    return typeof length === "number" && length > 0 ? length : 0;
  };
  // The cost functions below get `this` and the first argument of a call, and return its cost in steps.
  // The cost of one pass over a text.
  const linear = (self) => length(self) / UNITS_A_STEP;
  // The cost of a search in a text. A search compares the needle again at each place where its beginning matches.
  const searching = (self, needle) =>
    (length(self) / UNITS_A_STEP_OF_SEARCH) * (1 + (typeof needle === "string" ? needle.length : 0) / 4);
  // The cost of one pass over each of two texts.
  const both = (self, other) => linear(self) + linear(other);
  // Throws the error for a list whose length could change before the original function reads it.
  const refuse = () => {
    throw new TypeError("a method of lists takes a list, or what has a number as its length, and no proxy of one");
  };
  // The length of a list or of an object like a list. A proxy and a computed length are refused.
  const lengthOfList = (value) => {
    if (isArray(value) && !isProxy(value)) return value.length;
    if (!isObject(value)) return length(value);
    for (let holder = value; holder !== null; holder = getPrototypeOf(holder)) {
      if (isProxy(holder)) refuse();
      const own = getOwnPropertyDescriptor(holder, "length");
      if (own === undefined) continue;
      if (!hasOwn(own, "value") || typeof own.value !== "number") refuse();
      return own.value > 0 ? own.value : 0;
    }
    return 0;
  };
  // The cost of one pass over a list.
  const listing = (self) => lengthOfList(self) / UNITS_A_STEP;
  const sorting = (self) => lengthOfList(self) * 2;
  // The cost of one pass over the first argument.
  const reading = (_, text) => length(text) / UNITS_A_STEP;
  const nothing = () => 0;

  // String methods convert their arguments to texts. Here that happens before the call and only once, so that the charge is
  // for the text that is really processed.
  const asIs = (value) => value;
  const asText = (value) => (isObject(value) ? toText(value) : value);
  // Converts the text to search for. It first calls the `original` method with it, which throws if it is a regular expression.
  const asNeedle = (value, original) => {
    if (isObject(value)) apply(original, "", [value]);
    return asText(value);
  };
  // An object can bring its own search method, for example through `Symbol.replace`. That method is looked up only once.
  const { prototype: expression } = RegExp;
  const isGlobal = getOwnPropertyDescriptor(expression, "global").get;
  // Returns a converter for the pattern argument of a method such as `replace`. The converter keeps a primitive or an unchanged regular
  // expression, wraps an object's own method `symbol`, and converts any other object to a text.
  const asPattern = (symbol) => {
    const own = expression[symbol];
    const isPlain = (value) => {
      try {
        apply(isGlobal, value, []);
      } catch {
        return false;
      }
      const found = getPrototypeOf(value) === expression && getOwnPropertyDescriptor(expression, symbol);
      return found && found.value === own && !hasOwn(value, symbol);
    };
    return (value) => {
      if (!isObject(value) || isPlain(value)) return value;
      const method = value[symbol];
      if (method === undefined || method === null) return toText(value);
      return { [symbol]: (...given) => apply(method, value, given) };
    };
  };

  // Replaces a built-in function by `make(original)`, under the original's name and length.
  const replace = (holder, name, make) => {
    const original = getOwnPropertyDescriptor(holder, name);
    const value = make(original.value);
    defineProperty(value, "name", { value: original.value.name, configurable: true });
    defineProperty(value, "length", { value: original.value.length, configurable: true });
    defineProperty(holder, name, { ...original, value });
  };
  // Wraps the functions `names` of `holder`, so that a call costs `weigh(this, first argument)` and the size of its result.
  // `ofThis` and `ofFirst` convert these two values before they are weighed.
  const charge = (weigh, holder, names, ofThis = asIs, ofFirst = asIs) => {
    for (const name of names) {
      const make = (original) =>
        ({
          charged(...given) {
            const self = typeof this === "string" ? this : ofThis(this);
            let first;
            if (given.length > 0) {
              first = given[0];
              if (typeof first !== "string") given[0] = first = ofFirst(first, original);
            }
            owe(weigh(self, first));
            const result = apply(original, self, given);
            owe(made(result));
            return result;
          },
        }).charged;
      replace(holder, name, make);
    }
  };

  const { prototype: text } = String;
  const { prototype: list } = Array;
  charge(searching, text, ["indexOf", "lastIndexOf"], asText, asText);
  charge(searching, text, ["includes"], asText, asNeedle);
  charge(searching, text, ["replaceAll", "replace"], asText, asPattern(Symbol.replace));
  charge(searching, text, ["split"], asText, asPattern(Symbol.split));
  charge(linear, text, ["match"], asText, asPattern(Symbol.match));
  charge(linear, text, ["matchAll"], asText, asPattern(Symbol.matchAll));
  charge(linear, text, ["search"], asText, asPattern(Symbol.search));
  charge(linear, text, ["concat", "toLowerCase", "toUpperCase", "toLocaleLowerCase", "toLocaleUpperCase"], asText);
  charge(linear, text, ["normalize", "trim", "trimStart", "trimEnd", "isWellFormed", "toWellFormed"], asText);
  charge(both, text, ["localeCompare"], asText, asText);
  charge(nothing, text, ["repeat", "padStart", "padEnd", "slice", "substring", "substr"]);
  charge(sorting, list, ["sort", "toSorted"]);
  charge(listing, list, ["fill", "join", "concat", "indexOf", "lastIndexOf", "includes", "reverse", "slice", "splice"]);
  charge(listing, list, ["unshift", "shift", "copyWithin", "toReversed", "toSpliced", "with", "toString"]);
  charge(listing, list, ["toLocaleString", "every", "some", "forEach", "map", "filter", "reduce", "reduceRight"]);
  charge(listing, list, ["find", "findIndex", "findLast", "findLastIndex"]);
  // `concat` also processes the lists that are appended, and they may be long.
  const { isConcatSpreadable } = Symbol;
  // Returns true if the object or one of its prototypes is a proxy.
  const hasProxy = (value) => {
    for (let holder = value; someProxies && holder !== null; holder = getPrototypeOf(holder)) {
      if (isProxy(holder)) return true;
    }
    return false;
  };
  // Makes a `concat` that charges for each list among its arguments.
  const concat = (original) =>
    ({
      concat(...given) {
        for (let i = 0; i < given.length; i++) {
          const part = given[i];
          if (isArray(part) || (isObject(part) && (hasProxy(part) || isConcatSpreadable in part))) owe(listing(part));
        }
        return apply(original, this, given);
      },
    }).concat;
  replace(list, "concat", concat);
  // `flat` and `flatMap` also process nested lists. They are written in JavaScript here, so that the interpreter counts each
  // step.
  const { push } = list;
  // Appends the elements of `from` to `to`, and unpacks nested lists down to `depth` levels.
  const flatten = (to, from, depth) => {
    const { length } = from;
    for (let i = 0; i < length; i++) {
      if (!(i in from)) continue;
      const part = from[i];
      if (depth >= 1 && isArray(part)) flatten(to, part, depth - 1);
      else apply(push, to, [part]);
    }
  };
  const flat = () =>
    ({
      flat(depth) {
        const to = [];
        flatten(to, this, depth === undefined ? 1 : +depth);
        return to;
      },
    }).flat;
  replace(list, "flat", flat);
  const flatMap = () =>
    ({
      flatMap(act, self) {
        const { length } = this;
        if (typeof act !== "function") throw new TypeError("not a function");
        const to = [];
        for (let i = 0; i < length; i++) {
          if (!(i in this)) continue;
          const part = apply(act, self, [this[i], i, this]);
          if (isArray(part)) flatten(to, part, 0);
          else apply(push, to, [part]);
        }
        return to;
      },
    }).flatMap;
  replace(list, "flatMap", flatMap);
  charge(nothing, Object, ["keys", "values", "entries", "getOwnPropertyNames"]);
  charge(nothing, Reflect, ["ownKeys"]);
  charge(reading, JSON, ["parse"], asIs, asText);
  // `reading` takes the field of `{ length: 5e8 }` for the size of the value. Saved runs keep that, and a branch here would move their steps.
  charge([reading, nothing][+isChecked], JSON, ["stringify"]);
  // These two recurse over nested data, so they run with a smaller stack.
  for (const [holder, name] of [
    [JSON, "parse"],
    [JSON, "stringify"],
  ]) {
    const make = (original) =>
      ({
        deep(...given) {
          return within(() => apply(original, this, given));
        },
      }).deep;
    replace(holder, name, make);
  }
  charge(reading, Array, ["from"]);
  const coding = ["encodeURI", "encodeURIComponent", "decodeURI", "decodeURIComponent", "escape", "unescape"];
  charge(reading, global, coding, asIs, asText);
  // Makes an `exec` that charges the fixed cost of a match.
  const charged = (exec) =>
    ({
      exec(subject) {
        owe(STEPS_A_MATCH);
        return apply(exec, this, [subject]);
      },
    }).exec;
  replace(RegExp.prototype, "exec", charged);

  const { revocable } = Proxy;
  // Makes a `Proxy` constructor that records each new proxy.
  const proxy = (original) => {
    // `Proxy` is a constructor, but it has no `prototype`.
    const made = function (target, handler) {
      return known(new.target ? new original(target, handler) : original(target, handler));
    };
    defineProperty(made, "prototype", { value: undefined, writable: false });
    return made;
  };
  replace(global, "Proxy", proxy);
  // Takes the method out of an object. It is written as a method so that, like the original, it is no constructor.
  const revoked = ({ revocable }) => revocable;
  defineProperty(Proxy, "revocable", {
    value: revoked({
      revocable(target, handler) {
        const made = apply(revocable, this, [target, handler]);
        known(made.proxy);
        return made;
      },
    }),
    writable: true,
    configurable: true,
  });

  // Sets the debt, and returns the one before.
  return (debt) => {
    const before = owed;
    owed = debt;
    return before;
  };
};
