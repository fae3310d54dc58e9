// Replaces the built-in functions whose results would depend on the engine or on the machine. Each then gives what the language requires, or
// an error with a remedy. The interpreter and `splitbrain stream` both evaluate this file, before the program.
/** @type {import("./host.js").ReplaceBuiltIns} */
({ refuse }, loadCollation, loadNumberFormat) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Array, BigInt, Number, Object, Reflect, RegExp, Set, String } = globalThis;
  const COMPARATOR = "return a - b for numbers, or a < b ? -1 : a > b ? 1 : 0 for strings";
  const ENGLISH = new Set(["en", "en-US", "en-us", "default"]);
  const LAST_MATCH = "$1 $2 $3 $4 $5 $6 $7 $8 $9 input $_ lastMatch $& lastParen $+ leftContext $` rightContext $'";

  const define = (holder, methods) => {
    for (const name of Object.keys(methods))
      Object.defineProperty(holder, name, { value: methods[name], writable: true, configurable: true });
  };

  // ---- Sorting ----
  /** Returns a comparator that refuses what the language leaves to the engine. With `a > b`, QuickJS sorts and V8 does not. */
  const checked = (compare) => {
    if (compare.length === 1) refuse(`a comparator takes two values, (a, b): ${COMPARATOR}`);
    return (a, b) => {
      // Only V8 asks about two identical values.
      if (a === b) return 0;
      const order = compare(a, b);
      if (typeof order === "boolean") refuse(`a comparator must return a number, not true or false: ${COMPARATOR}`);
      if (order === 0 && compare(b, a))
        refuse(`a comparator calls two values equal, but not if they are swapped: ${COMPARATOR}`);
      return order;
    };
  };
  for (const name of ["sort", "toSorted"]) {
    const sort = Array.prototype[name];
    define(Array.prototype, {
      [name](compare) {
        return Reflect.apply(sort, this, [typeof compare === "function" ? checked(compare) : compare]);
      },
    });
  }

  // ---- The last match ----
  for (const name of LAST_MATCH.split(" ")) {
    const get = () =>
      refuse(
        `RegExp.${name} is not available here: keep the match, as in const match = /(\\d+)/.exec(line), and use match[1]`,
      );
    Object.defineProperty(RegExp, name, { get, configurable: true });
  }

  // ---- The locale ----
  const checkLocale = (method, locales, remedy) => {
    const locale = Array.isArray(locales) ? locales.at(0) : locales;
    const isEnglish = locale === undefined || ENGLISH.has(locale);
    if (!isEnglish) refuse(`${method} knows only the locale en-US here, not "${locale}". ${remedy}`);
  };

  // Few programs need these two, and loading them takes as long as a short task.
  let collation;
  let numberFormat;

  for (const { prototype } of [Number, BigInt]) {
    define(prototype, {
      toLocaleString(locales, options) {
        numberFormat ??= loadNumberFormat()(refuse);
        checkLocale("toLocaleString", locales, numberFormat.REMEDY);
        return numberFormat.format(this.valueOf(), options);
      },
    });
  }
  define(Array.prototype, {
    toLocaleString(locales, options) {
      return Array.from(this, (item) => item?.toLocaleString(locales, options)).join();
    },
  });

  define(String.prototype, {
    localeCompare(other, locales, options) {
      collation ??= loadCollation()(refuse);
      if (locales !== undefined) checkLocale("localeCompare", locales, collation.REMEDY);
      return collation.compare(`${this}`, `${other}`, options);
    },
    toLocaleLowerCase(locales) {
      checkLocale("toLocaleLowerCase", locales, "Use toLowerCase");
      return `${this}`.toLowerCase();
    },
    toLocaleUpperCase(locales) {
      checkLocale("toLocaleUpperCase", locales, "Use toUpperCase");
      return `${this}`.toUpperCase();
    },
  });
};
