// A built-in function gives a program what plain Node gives, or an error with a remedy. The interpreter and `stream` agree.

import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { type Answer, inPage, inStream, withMap } from "./engines.js";

// Plain Node is the reference, and would take the time zone of its machine.
process.env.TZ = "UTC";

const ENGINES = [inPage, inStream];

/** Returns a program that emits the JSON of an expression. */
const emitting = (expression: string) => withMap(`emit("=" + JSON.stringify(${expression}), 1)`);

function resultIn(answer: Answer) {
  if ("error" in answer) throw new Error(answer.error);
  return JSON.parse(answer.pairs[0]?.[0]?.slice(1) ?? "");
}

const inNode = (expression: string) => JSON.parse(runInNewContext(`JSON.stringify(${expression})`));

function expectResult(expression: string, expected: unknown): void {
  for (const run of ENGINES) expect(resultIn(run(emitting(expression)))).toEqual(expected);
}

function expectRefusal(expression: string, message: string): void {
  for (const run of ENGINES) expect(run(emitting(expression))).toEqual({ error: expect.stringContaining(message) });
}

describe("each member of each built-in object", () => {
  const RECEIVERS = `"The café, B a"; "10"; 1234.5678; -0.5; 12345n; true; [3, 10, 2]; ["b", ["a"], null]; /(a)|b/gi;
    new Map([[2, "a"]]); new Set([2, 3]); new Date(1709298309500); new Date(NaN); new RangeError("e"); Symbol("s"); ({ a: 1 });
    Math; JSON; Object; Array; String; Number; BigInt; RegExp; Date; Reflect; Map; Symbol; Error; globalThis`.split(
    /;\s+/,
  );
  const FIRST = `0; 2; -1; 2.567; ""; "a"; "10"; "The café, B a"; [3, 1, 2]; { length: 2, b: [5e8] }; /(a)/g; null;
    (a, b) => [a, b]; (a, b) => a - b; (a, b) => a > b; new Set([2, 5])`.split(/;\s+/);
  const LISTS = ["", ...FIRST.flatMap((first) => ["", '"-"', "1", "(a) => a"].map((second) => `${first}, ${second}`))];

  /** These are not part of the language, or only of its annex for old browsers. */
  const LEFT_OUT = /^(?:stack|stackTraceLimit|arguments|caller|console|globalThis|__proto__|anchor|link|font\w+)$/;
  const ERROR = "an error";
  const REFUSAL = "a refusal";

  function membersOf(receiver: string): string[] {
    const names = inNode(`(function all(object) {
      return object ? [...Object.getOwnPropertyNames(object), ...all(Object.getPrototypeOf(object))] : [];
    })(Object(${receiver}))`);
    // What a function or the global object inherits says nothing about it.
    const inherited = /^[A-Zg]/.test(receiver) ? Function.prototype : {};
    return [...new Set<string>(names)].filter(
      (name) => !LEFT_OUT.test(name) && (inherited !== Function.prototype || !(name in inherited)),
    );
  }

  /** Returns an expression for the result of each call of a member, as a text. A function that is missing is refused. */
  const callsOf = (receiver: string, name: string) => `[${LISTS.map((list) => `() => [${list}]`)}].map((list) => {
    const shown = (value) => {
      if (typeof value === "function") return "function";
      if (typeof value === "string") return JSON.stringify(value);
      if (Object(value) !== value) return Object.is(value, -0) ? "-0" : typeof value + " " + String(value);
      if (value instanceof Date) return "date " + value.getTime();
      if (value instanceof Error || value instanceof RegExp) return String(value);
      return "[" + (Symbol.iterator in value ? [...value] : Object.entries(value)).map(shown).join() + "]";
    };
    const name = ${JSON.stringify(name)};
    const receiver = ${receiver};
    try {
      if (!(name in Object(receiver))) return "missing";
      const member = receiver[name];
      if (typeof member !== "function") return shown(member);
      const isClass = receiver === globalThis && /^(?!BigInt|Symbol)[A-Z]/.test(name);
      const result = isClass ? new member(...list()) : member.apply(receiver, list());
      return shown(result) + (Array.isArray(receiver) || receiver instanceof Date ? " " + shown(receiver) : "");
    } catch (error) {
      return /\\bhere\\b|Date can read|^a comparator|^Code generation/.test(error.message) ? "${REFUSAL}" : "${ERROR}";
    }
  })`;

  function differOnlyInLastDigits(one: string, other: string): boolean {
    const [a = 0, b = 0] = [one, other].map((text) => Number(text.replace("number ", "")));
    return Math.abs(a - b) <= 1e-15 * Math.abs(a);
  }

  test.each(RECEIVERS)("of %s is equal to Node's, or is refused", (receiver) => {
    const differences: string[] = [];
    let equal = 0;
    for (const name of membersOf(receiver)) {
      const calls = callsOf(receiver, name);
      const expected: string[] = inNode(calls);
      // To use a missing global or to call a missing method is an error. A missing property would be undefined.
      const mayBeMissing =
        receiver === "globalThis" || inNode(`typeof (${receiver})[${JSON.stringify(name)}]`) === "function";

      const [ofPage = [], ofStream = []] = ENGINES.map((run): string[] => resultIn(run(emitting(calls))));
      LISTS.forEach((list, i) => {
        const [reference = "", ...ours] = [expected[i], ofPage[i] ?? "", ofStream[i] ?? ""];
        const isRight = (result: string) =>
          result === reference ||
          (result === "missing" && mayBeMissing) ||
          (receiver === "Math" && differOnlyInLastDigits(result, reference));
        if (ours.every(isRight)) equal++;
        else if (!ours.every((result) => result === REFUSAL))
          differences.push(`${name}(${list}): Node ${reference}, page ${ours[0]}, stream ${ours[1]}`);
      });
    }
    expect(differences.slice(0, 20)).toEqual([]);
    expect(equal).toBeGreaterThan(0);
  });

  test("a field named length is not taken for the size of its object", () => {
    expectResult("{ length: 5e9 }", { length: 5e9 });
    for (const run of ENGINES)
      expect(run(withMap('emit("a", { length: 5e9 })'))).toEqual({ pairs: [["a", '{"length":5000000000}']] });
  });
});

describe("Date", () => {
  test.each([
    ["2020-03-01", "2020-03-01T00:00:00.000Z"],
    ["2020-03-01 13:05:09.5", "2020-03-01T13:05:09.500Z"],
    ["2020-03-01T00:30+01:00", "2020-02-29T23:30:00.000Z"],
    ["2020-03-01 08:00 EST", "2020-03-01T13:00:00.000Z"],
    ["+012020-03-01T00:00:00.000Z", "+012020-03-01T00:00:00.000Z"],
    ["10/Oct/2000:13:55:36 -0700", "2000-10-10T20:55:36.000Z"],
    ["Sun, 01 Mar 2020 08:00:00 GMT", "2020-03-01T08:00:00.000Z"],
    ["March 1, 2020", "2020-03-01T00:00:00.000Z"],
    ["Mar. 1, 2020", "2020-03-01T00:00:00.000Z"],
    ["3/1/2020 12:15 AM", "2020-03-01T00:15:00.000Z"],
    ["3/1/24", "2024-03-01T00:00:00.000Z"],
    ["3/1/50 1:05 PM", "1950-03-01T13:05:00.000Z"],
    ["1-Mar-20", "2020-03-01T00:00:00.000Z"],
    ["Fri Mar  1 12:00:00 UTC 2024", "2024-03-01T12:00:00.000Z"],
    ["Fri Mar  1 01:00:00 PM PDT 2024", "2024-03-01T20:00:00.000Z"],
    ["Fri 01 Mar 2024 12:00:00 PM +0530", "2024-03-01T06:30:00.000Z"],
    ["Fri Mar 1 12:00:00 2024 +0100", "2024-03-01T11:00:00.000Z"],
    ["Fri Mar 01 2024 12:00:00 GMT+0100 (Central European Standard Time)", "2024-03-01T11:00:00.000Z"],
    ["", null],
    ["n/a", null],
  ])("reads %j as %s", (text, iso) => expectResult(`new Date("${text}")`, iso));

  test.each([
    "2021-02-29",
    "13/1/2020",
    "01.03.2024",
    "SKU-12",
    "Mar  1 12:00:00",
    "2024-03-01-05",
    "2024-03-01T24:30",
    "Fri Mar  1 12:00:00 CET 2024",
  ])("quotes %j in an error", (text) => {
    expectRefusal(`new Date("${text}")`, `"${text}" is not a date`);
    expectRefusal(`Date.parse("${text}")`, `"${text}" is not a date`);
  });

  test("says what to do with milliseconds in a text", () => {
    expectRefusal('new Date("1709287200000")', "new Date(Number(text))");
  });

  test("takes its parts as UTC, and can be extended", () => {
    expectResult("new Date(2020, 2, 1, 5)", "2020-03-01T05:00:00.000Z");
    expectResult('new (class extends Date { next() { return this.getDate() + 1 } })("2020-03-01").next()', 2);
  });
});

describe("the locale en-US", () => {
  const WORDS = [
    "",
    "a",
    "A",
    "ab",
    "a b",
    "a-b",
    "Zebra",
    "apple",
    "cote",
    "côte",
    "coté",
    "Côté",
    "niño",
    "nino",
    "a9",
    "a10",
  ];
  const MORE = ["a09", "10", "9.5", "_x", "$x", "~", "façade", "e\u0301", "é", "è", "Ångström", "x\ty"];

  test.each([
    "undefined",
    "{ numeric: true }",
    ...["base", "accent", "case"].map((name) => `{ sensitivity: "${name}" }`),
  ])("orders texts as Node does, with the options %s", (options) => {
    const texts = JSON.stringify([...WORDS, ...MORE]);
    const table = `${texts}.map((a, _, all) => all.map((b) => a.localeCompare(b, "en-US", ${options})))`;
    expectResult(table, inNode(table));
  });

  test("sorts 8,000 texts within the steps of one call", () => {
    const texts = 'Array.from({ length: 8000 }, (_, i) => "Item" + ((i * 7919) % 8000).toString(36))';
    const last = `${texts}.sort((a, b) => a.localeCompare(b)).at(-1)`;
    expectResult(last, inNode(last));
  });

  test.each([
    "undefined",
    "{ maximumFractionDigits: 2 }",
    "{ minimumFractionDigits: 5, useGrouping: false }",
    "{ minimumIntegerDigits: 2 }",
    '{ style: "percent", maximumFractionDigits: 1 }',
    '{ style: "currency", currency: "USD" }',
    '{ style: "currency", currency: "EUR", maximumFractionDigits: 0 }',
  ])("writes numbers as Node does, with the options %s", (options) => {
    const numbers =
      "[0, -0, 7, 1.005, 2.5, -1234.5, 999.9999, 1e21, 1e-7, -1e-7, NaN, -Infinity, 123456789012345678901n]";
    const texts = `${numbers}.map((number) => number.toLocaleString("en-US", ${options}))`;
    expectResult(texts, inNode(texts));
  });

  test.each([
    ['"мир".localeCompare("дом")', 'not "м". To compare by character codes'],
    ['"Ørsted".localeCompare("Olsen")', 'not "Ø"'],
    ['"a".localeCompare("b", "sv")', 'only the locale en-US here, not "sv"'],
    ['"a".localeCompare("B", "en", { caseFirst: "upper" })', "not caseFirst"],
    ['(1.5).toLocaleString("de-DE")', 'not "de-DE"'],
    ['(1500).toLocaleString("en", { notation: "compact" })', "the option notation"],
    ['(1).toLocaleString("en", { style: "currency", currency: "JPY" })', "the currency JPY"],
    ['"I".toLocaleLowerCase("tr")', "Use toLowerCase"],
    ["new Date(0).toLocaleDateString()", "use toISOString"],
  ])("is the only one: %s is refused", expectRefusal);
});

describe("a comparator", () => {
  test.each([
    ["[7, 3].sort((a, b) => a > b)", "not true or false"],
    ['[["ash", 2], ["elm", 9]].toSorted((a, b) => a[1] < b[1])', "not true or false"],
    ["[[1, 2], [1, 1]].sort((a, b) => a[0] - b[0] || a[1] > b[1])", "not true or false"],
    ["[7, 3, 5].sort((a, b) => (a > b ? 1 : 0))", "not if they are swapped"],
    ["[7, 3, 5].sort((a, b) => (a < b ? -1 : 0))", "not if they are swapped"],
    ["[7, 3].sort((n) => n)", "takes two values"],
  ])("that leaves the order to the engine is refused: %s", expectRefusal);

  test("may have ties, and may never return 0", () => {
    expectResult('["bb", "a", "aa"].sort((a, b) => a.length - b.length)', ["a", "bb", "aa"]);
    expectResult("[7, 3, 7, 5].sort((a, b) => (a > b ? 1 : -1))", [3, 5, 7, 7]);
  });
});

test.each(["$1", "lastMatch"])("RegExp.%s is refused", (name) => {
  expectRefusal(`/(\\d+) ms/.test("12 ms") && RegExp.${name}`, "keep the match");
});

test("a program of an earlier revision keeps its results", () => {
  const code = emitting(
    '[new Date("3/1/24"), "Zoe".localeCompare("adam"), (1234.5).toLocaleString(), RegExp.$1, [7, 3].sort((a, b) => a > b)]',
  );
  for (const revision of [0, 1]) expect(resultIn(inPage(code, revision))).toEqual([null, -1, "1234.5", null, [3, 7]]);
});

describe("a limit of the interpreter", () => {
  const passes = (body: string) => "pairs" in inPage(withMap(body));

  test.each([
    ["calls", 500, (n: number) => `const f = (n) => n && f(n - 1) + 1; f(${n})`, "about 500 calls"],
    ["forEach", 100, (n: number) => `const f = (n) => { if (n) [n - 1].forEach((m) => f(m)) }; f(${n})`, "100 through"],
    ["arguments", 65_535, (n: number) => `Math.max(...Array(${n}).fill(1))`, "65,535 arguments"],
    ["a BigInt", 1_000_000, (n: number) => `1n << ${n}n`, "a million bits"],
    ["groups", 254, (n: number) => `new RegExp("(a)".repeat(${n}))`, "254 groups"],
  ])("on %s is %i, and its error says that it is ours", (_, limit, bodyOf, words) => {
    expect(passes(bodyOf(limit))).toBe(true);
    const error = expect.stringMatching(new RegExp(`Splitbrain's interpreter.*${words}`));
    expect(inPage(withMap(bodyOf(2 * limit)))).toEqual({ error });
  });
});
