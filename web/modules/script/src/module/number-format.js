// A number's `toLocaleString` for en-US, as ECMA-402 describes it: plain numbers, percentages and three currencies. It refuses other options.
/** @type {import("./host.js").MakeNumberFormat} */
(refuse) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { BigInt, Math, Number, Object } = globalThis;
  const REMEDY = "Build the text yourself, with toFixed(2) for example";
  const MAX_DIGITS = 20;
  /** `least` and `most` are the default numbers of decimals. The number is multiplied by ten to the power of `shift`. */
  const STYLES = {
    decimal: { least: 0, most: 3, shift: 0, suffix: "" },
    percent: { least: 0, most: 0, shift: 2, suffix: "%" },
    currency: { least: 2, most: 2, shift: 0, suffix: "" },
  };
  const CURRENCIES = { USD: "$", EUR: "€", GBP: "£" };

  const lacks = (what) => refuse(`toLocaleString does not have ${what} here. ${REMEDY}`);

  const choose = (table, option, name) => (Object.hasOwn(table, name) ? table[name] : lacks(`the ${option} ${name}`));

  const checkDigits = (option, digits, least) => {
    if (!Number.isInteger(digits) || digits < least || digits > MAX_DIGITS)
      refuse(`${option} of toLocaleString must be a whole number from ${least} to ${MAX_DIGITS}`);
  };

  const layoutOf = (options) => {
    const { style = "decimal", currency, useGrouping = true, minimumIntegerDigits = 1, ...rest } = options;
    const { minimumFractionDigits, maximumFractionDigits, ...others } = rest;
    const unknown = Object.keys(others).find((name) => others[name] !== undefined);
    if (unknown) lacks(`the option ${unknown}`);
    if (typeof useGrouping !== "boolean") lacks(`the grouping ${useGrouping}`);

    const defaults = choose(STYLES, "style", style);
    const prefix = style === "currency" ? choose(CURRENCIES, "currency", currency) : "";
    const least = minimumFractionDigits ?? Math.min(defaults.least, maximumFractionDigits ?? MAX_DIGITS);
    const most = maximumFractionDigits ?? Math.max(defaults.most, least);
    checkDigits("minimumIntegerDigits", minimumIntegerDigits, 1);
    checkDigits("minimumFractionDigits", least, 0);
    checkDigits("maximumFractionDigits", most, least);
    return { ...defaults, prefix, least, most, useGrouping, minimumIntegerDigits };
  };

  /** Returns `size` times ten to the `power`, with a half rounded up. It rounds the digits that people see, so 1.005 becomes 1.01. */
  const scaled = (size, power) => {
    const [mantissa, exponent = 0] = `${size}`.split("e");
    const [whole, fraction = ""] = mantissa.split(".");
    const digits = BigInt(whole + fraction);
    const zeros = power + Number(exponent) - fraction.length;
    const factor = 10n ** BigInt(Math.abs(zeros));
    return zeros >= 0 ? digits * factor : (digits + factor / 2n) / factor;
  };

  const grouped = (digits) => {
    const first = digits.length % 3 || 3;
    return digits.slice(0, first) + digits.slice(first).replace(/.../g, ",$&");
  };

  const digitsOf = (size, { least, most, shift, useGrouping, minimumIntegerDigits }) => {
    if (Number.isNaN(size)) return "NaN";
    if (size === Number.POSITIVE_INFINITY) return "∞";

    const digits = `${scaled(size, shift + most)}`.padStart(minimumIntegerDigits + most, "0");
    const whole = digits.slice(0, digits.length - most);
    const fraction = digits.slice(whole.length).replace(/0+$/, "").padEnd(least, "0");
    return (useGrouping ? grouped(whole) : whole) + (fraction && `.${fraction}`);
  };

  const format = (number, options = {}) => {
    const layout = layoutOf(options);
    const isNegative = number < 0 || Object.is(number, -0);
    const digits = digitsOf(isNegative ? -number : number, layout);
    return `${isNegative ? "-" : ""}${layout.prefix}${digits}${layout.suffix}`;
  };

  return { REMEDY, format };
};
