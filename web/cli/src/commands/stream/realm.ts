// The global environment of a program in Node's own engine. It lacks what the page's interpreter (web/modules/script)
// lacks, so that a program gives the same output in both. It is not a sandbox: a program that wants to can reach Node.

import { format } from "node:util";
import { constants, createContext, runInContext } from "node:vm";
import { printNoteNow } from "../../io/terminal.js";

/** The globals of the page's interpreter. */
const LANGUAGE =
  `Object Function Array Number Boolean String Symbol BigInt RegExp JSON Math Reflect Proxy Promise Iterator Map Set WeakMap
  WeakSet Error EvalError RangeError ReferenceError SyntaxError TypeError URIError AggregateError SuppressedError DisposableStack
  AsyncDisposableStack parseInt parseFloat isNaN isFinite decodeURI decodeURIComponent encodeURI encodeURIComponent escape unescape
  Infinity NaN undefined globalThis Date`.split(/\s+/);

const SAME_ANSWER = "every attempt at a task must give the same answer";

/** Why the names that programs try most often are missing. */
const ABSENT: readonly (readonly [names: RegExp, reason: string])[] = [
  [/^(Date|performance|Temporal)$/, `there is no clock here: ${SAME_ANSWER}`],
  [/^(require|module|exports)$/, "there are no modules here: a program is one script, with all that it uses"],
  [/^(process|Buffer|fetch)$/, "there is no operating system and no network here: a task reads only its input"],
  [/^Intl$/, "there are no languages or regions here: their rules differ from machine to machine"],
];

// The page's interpreter has the same two notes, in shortcuts.rs.
const COMPARES_CODES =
  "localeCompare ignores the language and its options here, and compares character codes: “Zoe” comes before “adam”. " +
  "To ignore case, compare the results of toLowerCase().";
const FORMATS_PLAINLY =
  "toLocaleString ignores the language and its options here, so it neither rounds a number nor groups its digits. " +
  "To round, use toFixed(2).";

export type Realm = typeof globalThis;

/** Creates the environment. `isQuiet` tells whether what the program prints now is to be dropped. */
export function createRealm(
  count: (name: unknown, by: unknown) => void,
  isQuiet: () => boolean,
  note: (text: string) => void,
): Realm {
  // An ordinary global object makes each use of a global name several times faster than one that Node intercepts.
  const realm = createContext(constants.DONT_CONTEXTIFY, { codeGeneration: { strings: false, wasm: false } }) as Realm;
  for (const name of Object.getOwnPropertyNames(realm))
    if (!LANGUAGE.includes(name)) Reflect.deleteProperty(realm, name);
  const log = (...values: unknown[]) => {
    if (!isQuiet())
      printNoteNow(
        values
          .map((value) => format(value))
          .join(" ")
          .split("\n"),
      );
  };
  define(realm, { count, console: { log, info: log, warn: log, error: log, debug: log } });
  const { Error: RealmError } = realm;
  define(realm.Math, {
    random() {
      throw new RealmError(
        `there is no chance here: ${SAME_ANSWER}; a number that looks random can be made of the key`,
      );
    },
  });
  ignoreLocale(realm, note);
  return realm;
}

/** Runs code in the environment. `filename` names it in stack traces. */
export const evaluate = (realm: Realm, code: string, filename: string): unknown =>
  runInContext(code, realm, { filename });

/** Adds the reason to the message of an error that says that a name is not defined. */
export function explained(message: string): string {
  const [, name = ""] = /^ReferenceError: (\w+) is not defined$/.exec(message) ?? [];
  const [, reason] = ABSENT.find(([names]) => names.test(name)) ?? [];
  return reason ? `${message}: ${reason}` : message;
}

/** Node's versions of these methods depend on the machine's language. The page's do not. */
function ignoreLocale(realm: Realm, note: (text: string) => void): void {
  const { toLowerCase, toUpperCase } = realm.String.prototype;
  define(realm.String.prototype, {
    toLocaleLowerCase: toLowerCase,
    toLocaleUpperCase: toUpperCase,
    localeCompare(this: string, that: unknown) {
      note(COMPARES_CODES);
      return Buffer.compare(Buffer.from(String(this).normalize()), Buffer.from(String(that).normalize()));
    },
  });
  for (const { prototype } of [realm.Number, realm.BigInt])
    define(prototype, {
      toLocaleString(this: number | bigint) {
        note(FORMATS_PLAINLY);
        return this.toString();
      },
    });
}

function define(target: object, properties: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(properties))
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
}
