// The `Date` of a module before revision 2. Saved runs replay with its results and its steps, so its code must not change.
/** @type {import("./host.js").UtcDate} */
(Native, refuse) => {
  const MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");
  const DAYS = [
    /^(?<year>\d{4})(?:[-/](?<month>\d\d?)(?:[-/](?<day>\d\d?))?)?/,
    /^(?<month>\d\d?)\/(?<day>\d\d?)\/(?<year>\d{4})/,
    /^(?:[a-z]+,? +)?(?<day>\d\d?)[-/ ](?<month>[a-z]{3})[a-z]*[-/ ](?<year>\d{4})/,
    /^(?:[a-z]+,? +)?(?<month>[a-z]{3})[a-z]* +(?<day>\d\d?),? (?<year>\d{4})/,
  ];
  const TIME =
    /^(?:(?:t|:|,? +)(\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,](\d+))?)? ?([ap]m)?)? ?(?:z|utc|gmt)?(?:([+-])(\d\d):?(\d\d)?)?$/;

  const parse = (given) => {
    const text = `${given}`.trim().toLowerCase();
    const date = DAYS.map((pattern) => pattern.exec(text)).find(Boolean);
    const time = date && TIME.exec(text.slice(date[0].length));
    if (!time) return Number.NaN;
    const { year, month = "1", day = "1" } = date.groups;
    const [, hours = 0, minutes = 0, seconds = 0, fraction = "", half, sign, zoneHours = 0, zoneMinutes = 0] = time;
    const index = month.length === 3 ? MONTHS.indexOf(month) : month - 1;
    const midnight = new Native(0).setUTCFullYear(year, index, day);
    if (new Native(midnight).getUTCMonth() !== index || hours > (half ? 12 : 24)) return Number.NaN;
    const hour = half ? (hours % 12) + (half === "pm" ? 12 : 0) : hours;
    const zone = (sign === "-" ? -1 : 1) * (zoneHours * 60 + Number(zoneMinutes));
    return midnight + Native.UTC(1970, 0, 1, hour, minutes - zone, seconds, fraction.padEnd(3, "0").slice(0, 3));
  };

  const now = () =>
    refuse("there is no clock here: every attempt at a task must give the same answer. Give Date an argument");
  function Utc(...parts) {
    if (!new.target || parts.length === 0) now();
    const [first] = parts;
    if (parts.length > 1) return new Native(Native.UTC(...parts));
    return new Native(typeof first === "number" || first instanceof Native ? first : parse(first));
  }

  const { prototype } = Native;
  for (const name of Object.getOwnPropertyNames(prototype)) {
    if (/^[gs]etUTC/.test(name)) prototype[name.replace("UTC", "")] = prototype[name];
    if (/^(toLocale|toDateS|toTimeS|[gs]etYear)/.test(name))
      prototype[name] = () => refuse(`${name} depends on the machine: use toISOString, or methods such as getMonth`);
  }
  Object.assign(prototype, { constructor: Utc, toString: prototype.toUTCString, getTimezoneOffset: () => 0 });
  return Object.assign(Utc, { prototype, parse, now, UTC: Native.UTC });
};
