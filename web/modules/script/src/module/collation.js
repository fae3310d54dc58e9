// `localeCompare` for en-US, by the Unicode Collation Algorithm: letters decide first, then accents, then case. It knows ASCII and the usual
// accents, and refuses any other character. The tables for all of Unicode would make the interpreter 60% larger.
/** @type {import("./host.js").MakeCollation} */
(refuse) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Map, Object, String } = globalThis;
  const REMEDY = "To compare by character codes, write a < b ? -1 : a > b ? 1 : 0";
  const CHARACTERS = "\t\n\v\f\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz";
  /** Acute, grave, breve, circumflex, caron, ring, diaeresis, double acute, tilde, dot above, cedilla, ogonek and macron. */
  const ACCENTS = "\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0327\u0328\u0304";
  /** For each sensitivity, the differences that count besides those of the letters. */
  const SENSITIVITIES = {
    base: { hasAccents: false, hasCase: false },
    accent: { hasAccents: true, hasCase: false },
    case: { hasAccents: false, hasCase: true },
    variant: { hasAccents: true, hasCase: true },
  };
  /** A sort compares each text many times, so its key is cached. The cache is cleared at this size, since it counts as the task's memory. */
  const MAX_CACHED_BYTES = 16 << 20;
  const BYTES_PER_ENTRY = 120;

  // A key has three parts: letters, accents and case. Each of its characters is a weight, and the lowest separates the parts.
  const SEPARATOR = "\0";
  const PLAIN = "\x01";
  const UPPER_CASE = "\x02";
  const weightOf = (index) => String.fromCharCode(index + 2);
  const LETTER_WEIGHTS = new Map([...CHARACTERS].map((character, index) => [character, weightOf(index)]));
  const CAPITAL_WEIGHTS = new Map([...LETTER_WEIGHTS].map(([character, weight]) => [character.toUpperCase(), weight]));
  const ACCENT_WEIGHTS = new Map([...ACCENTS].map((accent, index) => [accent, weightOf(index)]));

  /** Puts the length before each number, so that the digits sort as the numbers do. */
  const withLengths = (text) => text.replace(/0*(\d+)/g, (_, digits) => `${digits.length}`.padStart(10, "0") + digits);

  const unknown = (character) =>
    refuse(`localeCompare knows only ASCII and the usual accents here, not ${JSON.stringify(character)}. ${REMEDY}`);

  /** Returns a text that sorts by its character codes as `text` does in English. */
  const keyOf = (text, isNumeric, { hasAccents, hasCase }) => {
    const letters = [];
    const accents = [];
    const cases = [];
    for (const character of (isNumeric ? withLengths(text) : text).normalize("NFD")) {
      const small = LETTER_WEIGHTS.get(character);
      const letter = small ?? CAPITAL_WEIGHTS.get(character);
      accents.push(letter ? PLAIN : (ACCENT_WEIGHTS.get(character) ?? unknown(character)));
      if (!letter) continue;
      letters.push(letter);
      cases.push(small ? PLAIN : UPPER_CASE);
    }
    return [...letters, SEPARATOR, ...(hasAccents ? accents : []), SEPARATOR, ...(hasCase ? cases : [])].join("");
  };

  /** For each choice of options, the keys by their texts. */
  const caches = [];
  let cachedBytes = 0;

  /** Returns the comparator for one choice of options. */
  const comparatorFor = (isNumeric, sensitivity) => {
    const keys = new Map();
    caches.push(keys);

    const remember = (text) => {
      const key = keyOf(text, isNumeric, sensitivity);
      cachedBytes += BYTES_PER_ENTRY + text.length + key.length;
      if (cachedBytes > MAX_CACHED_BYTES) {
        for (const cache of caches) cache.clear();
        cachedBytes = 0;
      }
      keys.set(text, key);
      return key;
    };

    return (a, b) => {
      const keyOfA = keys.get(a) ?? remember(a);
      const keyOfB = keys.get(b) ?? remember(b);
      if (keyOfA === keyOfB) return 0;
      return keyOfA < keyOfB ? -1 : 1;
    };
  };

  /** For each sensitivity, its comparators: first without the option `numeric`, and then with it. */
  const comparators = new Map(
    Object.entries(SENSITIVITIES).map(([name, one]) => [name, [comparatorFor(false, one), comparatorFor(true, one)]]),
  );

  const comparatorOf = (options) => {
    for (const name in options)
      if (name !== "numeric" && name !== "sensitivity" && options[name] !== undefined)
        refuse(`localeCompare has only the options numeric and sensitivity here, not ${name}. ${REMEDY}`);
    const { numeric, sensitivity = "variant" } = options;
    return (
      comparators.get(sensitivity)?.[numeric ? 1 : 0] ??
      refuse(`the sensitivity of localeCompare is "base", "accent", "case" or "variant", not "${sensitivity}"`)
    );
  };

  // Reading the options costs more than the comparison, and most calls have none.
  const byDefault = comparatorOf({});
  const compare = (a, b, options) => (options === undefined ? byDefault(a, b) : comparatorOf(options)(a, b));

  return { REMEDY, compare };
};
