// `localeCompare` for en-US, by the Unicode Collation Algorithm: letters decide first, then accents, then case. It knows ASCII and the usual
// accents, and refuses any other character that could decide. The tables for all of Unicode would make the interpreter 60% larger.
/** @type {import("./host.js").MakeCollation} */
(refuse) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Array, BigInt, Math, Object, String } = globalThis;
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
  const ASCII = 128;
  const DIGITS = /\d+/y;

  /** The place of each ASCII character in the alphabet, from 1. */
  const RANKS = Array.from(
    { length: ASCII },
    (_, code) => CHARACTERS.indexOf(String.fromCharCode(code).toLowerCase()) + 1,
  );

  /** Returns the rank of the character at an index; 0 at the end of the text. */
  const rankAt = (text, index) => {
    if (index === text.length) return 0;
    const code = text.charCodeAt(index);
    if (code < ASCII && RANKS[code] > 0) return RANKS[code];
    const character = JSON.stringify(String.fromCodePoint(text.codePointAt(index)));
    return refuse(`localeCompare knows only ASCII and the usual accents here, not ${character}. ${REMEDY}`);
  };

  /** Returns the rank of the accent at an index, from 1; 0 if there is none. */
  const accentAt = (text, index) => (text.charCodeAt(index) >= ASCII ? ACCENTS.indexOf(text[index]) + 1 : 0);

  const digitsAt = (text, index) => {
    DIGITS.lastIndex = index;
    return text.charCodeAt(index) <= 57 && DIGITS.exec(text)?.[0];
  };

  const compareDecomposed = (a, b, isNumeric, { hasAccents, hasCase }) => {
    let byAccent = 0;
    let byCase = 0;
    let inA = 0;
    let inB = 0;
    while (inA < a.length || inB < b.length) {
      const digitsOfA = isNumeric && digitsAt(a, inA);
      const digitsOfB = digitsOfA && digitsAt(b, inB);
      if (digitsOfB) {
        const byNumber = BigInt(digitsOfA) - BigInt(digitsOfB);
        if (byNumber !== 0n) return byNumber < 0n ? -1 : 1;
        inA += digitsOfA.length;
        inB += digitsOfB.length;
      } else {
        const byLetter = rankAt(a, inA) - rankAt(b, inB);
        if (byLetter !== 0) return Math.sign(byLetter);
        // Lower case comes first, and has the higher codes.
        if (byCase === 0 && a[inA] !== b[inB]) byCase = a[inA] > b[inB] ? -1 : 1;
        inA++;
        inB++;
      }

      for (;;) {
        const accentOfA = accentAt(a, inA);
        const accentOfB = accentAt(b, inB);
        if (accentOfA + accentOfB === 0) break;
        byAccent ||= Math.sign(accentOfA - accentOfB);
        if (accentOfA > 0) inA++;
        if (accentOfB > 0) inB++;
      }
    }
    if (hasAccents && byAccent !== 0) return byAccent;
    return hasCase ? byCase : 0;
  };

  const compare = (a, b, options = {}) => {
    const { numeric = false, sensitivity = "variant", ...others } = options;
    const unknown = Object.keys(others).find((name) => others[name] !== undefined);
    if (unknown) refuse(`localeCompare has only the options numeric and sensitivity here, not ${unknown}. ${REMEDY}`);
    if (!Object.hasOwn(SENSITIVITIES, sensitivity))
      refuse(`the sensitivity of localeCompare is "base", "accent", "case" or "variant", not "${sensitivity}"`);

    if (a === b) return 0;
    return compareDecomposed(a.normalize("NFD"), b.normalize("NFD"), numeric, SENSITIVITIES[sensitivity]);
  };

  return { REMEDY, compare };
};
