// The global environment of a program in Node's own engine. It lacks what the page's interpreter (web/modules/script)
// lacks, so that a program gives the same output in both. It is not a sandbox: a program that wants to can reach Node.

import { format } from "node:util";
import { constants, createContext, runInContext } from "node:vm";
import { UsageError } from "../../command.js";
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

const STACK_LIMIT =
  "Node allows several thousand nested calls, and about 100,000 arguments in a call such as Math.max(...values). Use a loop";

export type Realm = typeof globalThis;

/** Creates the environment. `isQuiet` tells whether what the program prints now is to be dropped. */
export function createRealm(count: (name: unknown, by: unknown) => void, isQuiet: () => boolean): Realm {
  if (!constants?.DONT_CONTEXTIFY)
    throw new UsageError(`This command does not work with Node.js ${process.version}. Use 22.8 or newer, or 20.19.`);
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
  Reflect.deleteProperty(RealmError, "captureStackTrace");
  return realm;
}

/** Runs code in the environment. `filename` names it in stack traces. */
export const evaluate = (realm: Realm, code: string, filename: string): unknown =>
  runInContext(code, realm, { filename });

/** Adds the reason to the message of an error that says that a name is not defined, or that Node's stack is full. */
export function explained(message: string): string {
  if (message === "RangeError: Maximum call stack size exceeded") return `${message}: ${STACK_LIMIT}`;
  const [, name = ""] = /^ReferenceError: (\w+) is not defined$/.exec(message) ?? [];
  const [, reason] = ABSENT.find(([names]) => names.test(name)) ?? [];
  return reason ? `${message}: ${reason}` : message;
}

function define(target: object, properties: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(properties))
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
}
