// The `Date` of a module. It has no clock, and its time zone is UTC. Engines differ in the formats that they parse, so it parses them itself.
// An invalid date would merge keys or fail every filter in silence, so a text with a digit is either read or refused.
/** @type {import("./host.js").UtcDate} */
(Native, refuse) => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Number, Object, Reflect } = globalThis;
  const MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");
  /** The zones that have a name in RFC 5322, with their offsets in hours. */
  const ZONES = { est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7 };
  const MAX_QUOTED = 40;

  // A colon after two digits makes them the hour, as in "Mar 1 12:00".
  const DAYS = [
    /^(?<year>\d{4}|[+-]\d{6})(?:[-/](?<month>\d\d?)(?:[-/](?<day>\d\d?))?)?/,
    /^(?<month>\d\d?)\/(?<day>\d\d?)\/(?<year>\d{4}|\d\d(?!:))/,
    /^(?:[a-z]+,? +)?(?<day>\d\d?)[-/ ](?<month>[a-z]{3})[a-z]*\.?[-/ ](?<year>\d{4}|\d\d(?!:))/,
    /^(?:[a-z]+,? +)?(?<month>[a-z]{3})[a-z]*\.? +(?<day>\d\d?),? (?<year>\d{4}|\d\d(?!:))/,
  ];
  /** The command `date` prints the year after the time: "Fri Mar  1 12:00:00 UTC 2024". */
  const YEAR_AFTER_TIME = /^([a-z, ]+ \d\d?)( \d\d?:\d\d.*?)( \d{4})((?: [+-]\d{4})?)$/;
  const TIME = /^(?:t|:|,? +)(\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,](\d+))?)?(?:\s?([ap]m))?/;
  const ZONE = /^ ?(?:([ecmp][sd]t)|(?:z|utc|gmt)?(?:([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?)?)(?: \([^)]*\))?$/;

  const midnightOf = ({ year, month = "1", day = "1" }) => {
    const century = year.length > 2 ? 0 : year < 50 ? 2000 : 1900;
    const index = month.length === 3 ? MONTHS.indexOf(month) : month - 1;
    const date = new Native(0);
    date.setUTCFullYear(century + Number(year), index, day);
    return date.getUTCMonth() === index ? date.getTime() : Number.NaN;
  };

  const sinceMidnight = ([, hours, minutes, seconds = 0, fraction = "", half]) => {
    const hour = half ? (hours % 12) + (half === "pm" ? 12 : 0) : hours;
    const time = Native.UTC(1970, 0, 1, hour, minutes, seconds, fraction.padEnd(3, "0").slice(0, 3));
    const isOfDay = time <= Native.UTC(1970, 0, 2) && !(half && hours > 12);
    return isOfDay ? time : Number.NaN;
  };

  const offsetOf = ([, name, sign, hours = 0, minutes = 0]) => {
    const offset = Native.UTC(1970, 0, 1, name ? ZONES[name] : hours, minutes);
    return sign === "-" ? -offset : offset;
  };

  /** Returns the milliseconds since 1970 that a text in lower case stands for, or NaN. */
  const read = (text) => {
    const date = DAYS.reduce((found, pattern) => found ?? pattern.exec(text), null);
    if (!date) return YEAR_AFTER_TIME.test(text) ? read(text.replace(YEAR_AFTER_TIME, "$1$3$2$4")) : Number.NaN;

    const rest = text.slice(date[0].length);
    const time = TIME.exec(rest);
    const zone = ZONE.exec(rest.slice(time?.[0].length));
    // Without a time, "-05" may as well be an hour.
    if (!zone || (zone[2] && !time)) return Number.NaN;
    const instant = midnightOf(date.groups) + (time ? sinceMidnight(time) : 0) - offsetOf(zone);
    return new Native(instant).getTime();
  };

  const parse = (given) => {
    const text = `${given}`.trim();
    const time = read(text.toLowerCase());
    if (!Number.isNaN(time) || !/\d/.test(text)) return time;

    const quoted = JSON.stringify(text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text);
    const remedy = /^-?\d+(?:\.\d+)?$/.test(text)
      ? "If it counts milliseconds since 1970, write new Date(Number(text))"
      : "Give it a form such as 2024-03-01 13:05 +01:00, or 3/1/2024 with the month first, or call Date.UTC with its parts";
    return refuse(`${quoted} is not a date that Date can read. ${remedy}`);
  };

  const now = () =>
    refuse("there is no clock here: every attempt at a task must give the same answer. Give Date an argument");

  const timeOf = (given) => {
    const value = Object(given) === given ? given.valueOf() : given;
    return typeof value === "string" || Object(value) === value ? parse(value) : value;
  };

  function Utc(...parts) {
    if (!new.target || parts.length === 0) now();
    return Reflect.construct(Native, [parts.length > 1 ? Native.UTC(...parts) : timeOf(parts[0])], new.target);
  }

  const { prototype } = Native;
  const { toUTCString } = prototype;
  const define = (name, value) => Object.defineProperty(prototype, name, { value });
  /** Defines a method that rearranges the parts of a text such as "Fri, 01 Mar 2024 13:05:00 GMT". */
  const defineFormat = (name, format) =>
    define(name, function () {
      return toUTCString.call(this).replace(/(\w+), (\d+) (\w+) (\S+) (\S+) GMT/, format);
    });

  /** Returns a setter after which NaN makes the date invalid. QuickJS would leave the date as it was. */
  const invalidating = (set) =>
    function (...parts) {
      return this.setTime(set.apply(this, parts));
    };

  for (const name of Object.getOwnPropertyNames(prototype)) {
    if (name.startsWith("setUTC")) define(name, invalidating(prototype[name]));
    if (/^[gs]etUTC/.test(name)) define(name.replace("UTC", ""), prototype[name]);
    if (/^(toLocale|[gs]etYear)/.test(name))
      define(name, () =>
        refuse(`a date has no ${name} here: use toISOString, or methods such as getFullYear and getMonth`),
      );
  }
  defineFormat("toString", "$1 $3 $2 $4 $5 GMT+0000 (Coordinated Universal Time)");
  defineFormat("toDateString", "$1 $3 $2 $4");
  defineFormat("toTimeString", "$5 GMT+0000 (Coordinated Universal Time)");
  define("getTimezoneOffset", function () {
    return Number.isNaN(this.getTime()) ? Number.NaN : 0;
  });
  define("constructor", Utc);
  Object.defineProperty(Utc, "name", { value: "Date" });
  return Object.assign(Utc, { prototype, parse, now, UTC: Native.UTC });
};
