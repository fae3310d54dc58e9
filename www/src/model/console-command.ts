// The typed line of the key/value console. A service with sessions knows `get x`, `put x 1`, `append x more`,
// `cas x 1 2` and `delete x`; a service with versions `get x`, `put x 1`, `put x 1 at 0`, `lock l` and `unlock l`. In
// both `x=1` is short for a put, and each operation can be written as a call: `Put("x", "1")`.

import { cut, list } from "@splitbrain/shared/format.js";
import type { Action, Config } from "@splitbrain/shared/internal/engine.js";
import { type Call, parseCall } from "./console-call.js";
import { losesCharacters, QUOTED, quote, splitCommands, splitLines, splitWords, type Word } from "./shell-words.js";

/** A sharded service has versions, but no locks. */
export type Service = NonNullable<Config["service"]> | "shards";

/** The name of each action that a client does to one key. */
export type KeyActionName = Extract<Action, { key: string }>["do"];

/** A `put-at` is typed as a put. */
type Verb = Exclude<KeyActionName, "put-at">;

interface Command {
  readonly verb: Verb;
  readonly example: string;
  readonly meaning: string;
}

/** Returns the commands of a service, the most common first. `version` is that of the key x. */
export function commandsOf(service: Service, version = 0): readonly Command[] {
  const get: Command = { verb: "get", example: "get x", meaning: "reads the value" };
  const put: Command = { verb: "put", example: "put x 1", meaning: "sets the value; so do set x 1 and x=1" };
  if (service === "sessions")
    return [
      put,
      { verb: "append", example: "append x 2", meaning: "adds to the end of the value" },
      get,
      { verb: "cas", example: "cas x 1 2", meaning: "sets 2 if the value is 1" },
      { verb: "delete", example: "delete x", meaning: "removes the key; so does del x" },
    ];
  const putAt: Command = {
    verb: "put",
    example: `put x ${version + 1} at ${version}`,
    meaning: "sets the value if the key has this version; a new key has 0",
  };
  const clear: Command = {
    verb: "delete",
    example: "del x",
    meaning: "empties the value; a key with a version cannot be removed",
  };
  const common = [put, get, putAt, clear];
  if (service === "shards") return common;
  return [
    ...common,
    { verb: "lock", example: "lock l", meaning: "takes the lock when it is free" },
    { verb: "unlock", example: "unlock l", meaning: "releases the lock" },
  ];
}

const verbsOf = (service: Service): readonly Verb[] => [...new Set(commandsOf(service).map(({ verb }) => verb))];

/** Redis's names for the operations. */
const ALIASES = new Map([
  ["set", "put"],
  ["del", "delete"],
]);
const unalias = (word: string) => ALIASES.get(word.toLowerCase()) ?? word.toLowerCase();

/** Whether an operation needs nothing but a key. */
const takesOnlyKey = (verb: Verb): verb is "get" | "delete" | "lock" | "unlock" =>
  verb === "get" || verb === "delete" || verb === "lock" || verb === "unlock";

export type Operation =
  | { readonly do: "get" | "delete" | "lock" | "unlock"; readonly key: string }
  | { readonly do: "put" | "append"; readonly key: string; readonly value: string }
  | { readonly do: "put-at"; readonly key: string; readonly value: string; readonly version: number }
  /** Expecting null is expecting that the key is not there. */
  | { readonly do: "cas"; readonly key: string; readonly expected: string | null; readonly value: string };

/** The word in a `cas` line for a key that must not exist yet; the engine uses the same. */
const NOTHING = "nothing";
const VERSION = /^\d{1,15}$/;

/** Returns what the sender of an operation may not expect; usually an empty string. */
export function warning(operation: Operation, service: Service = "sessions"): string {
  if (service !== "sessions")
    return operation.do === "delete" ? "A key with a version cannot be removed, so this empties its value." : "";
  return operation.do === "put" && /\sat\s+\d+$/.test(operation.value)
    ? `The value is “${operation.value}”, because keys have no versions here. Choose them in “New run”.`
    : "";
}

/** A put or an append as an assignment: `x=1` or `put x = 1`. So a key with an equals sign needs quotes. */
const ASSIGNMENT = new RegExp(String.raw`^\s*(?:(put|set|append)\s+)?((?:${QUOTED}|[^\s="'“\\])+)\s*=\s*(?=\S)`, "i");

/**
 * The name of a client or a user at the start of a line, with or without the `>` of a prompt. `c1=5` and `c1 = 5` are
 * puts.
 */
const CLIENT_PREFIX = /^\s*([cu]\d+)(?:\s*>\s*|\s+(?![\s=])|\s*$)/i;

/** Without a `client`, the chosen one sends the operation. */
interface Request {
  readonly operation: Operation;
  readonly client: string | undefined;
}

/** What a line of the console asks for. A `remark` says that the quoting has changed a word. */
export type Line =
  | { readonly requests: readonly Request[]; readonly remark?: string | undefined }
  | { readonly choose: string }
  | { readonly help: true }
  | { readonly error: string };

/**
 * Parses what is in the console's prompt: one line, or a pasted block with operations in each line. One wrong line
 * makes the whole block an error.
 */
export function parseInput(text: string, clients: readonly string[], service?: Service): Line {
  const lines = splitLines(text);
  if (lines.length <= 1) return parseLine(lines[0]?.line ?? "", clients, service);

  const requests: Request[] = [];
  let remark: string | undefined;
  for (const { number, line } of lines) {
    const parsed = parseLine(line, clients, service);
    if (!("requests" in parsed)) {
      const why = "error" in parsed ? parsed.error : "A block can have only operations.";
      return { error: `Nothing was sent. Line ${number}: ${why}` };
    }
    requests.push(...parsed.requests);
    remark ??= parsed.remark;
  }
  return { requests, remark };
}

/**
 * Parses a line of the console: `help`, the name of one of the `clients`, or operations with semicolons between them. A
 * name before an operation holds for the rest of the line. One wrong operation makes the whole line an error.
 */
export function parseLine(line: string, clients: readonly string[], service?: Service): Line {
  const commands = splitCommands(line);
  if ("error" in commands) return commands;
  const requests: Request[] = [];
  let remark: string | undefined;
  for (const command of commands.length > 0 ? commands : [""]) {
    const client = CLIENT_PREFIX.exec(command)?.[1]?.toUpperCase() ?? requests.at(-1)?.client;
    const rest = command.replace(CLIENT_PREFIX, "");
    if (client && !clients.includes(client)) return { error: `There is no ${client}. Choose ${list(clients, "or")}.` };
    if (commands.length === 1 && client && rest === "") return { choose: client };
    if (commands.length === 1 && /^\s*(help|\?)\s*$/i.test(rest)) return { help: true };
    const operation = parseOperation(rest, service);
    if ("error" in operation) return operation;
    requests.push({ operation, client });
    remark ??= remarkOnQuoting(rest);
  }
  return { requests, remark };
}

/** Returns a remark on the first word of a valid command that loses quotes or backslashes, if one does. */
function remarkOnQuoting(command: string): string | undefined {
  const call = parseCall(command);
  const words = call && "args" in call ? call.args : wordsOf(command);
  const changed = words.find(losesCharacters);
  if (!changed) return undefined;

  const { typed, text } = changed;
  const remedy = typed.includes("'")
    ? "To keep a quote or a backslash, type a backslash before it."
    : "To keep quotes and backslashes, put the whole key or value in single quotes.";
  return `${cut(typed, 40)} was read as ${cut(text, 40)}, as in a shell. ${remedy}`;
}

/** Returns the words of a command that is not a call. An assignment has the words of the put that it stands for. */
const wordsOf = (command: string): Word[] =>
  splitWords(command.replace(ASSIGNMENT, (_, verb = "put", key) => `${verb} ${key} `));

/** Parses an operation, such as `put x 1`. The value is all the remaining words. `error` is a sentence for the user. */
export function parseOperation(command: string, service: Service = "sessions"): Operation | { error: string } {
  const call = parseCall(command);
  if (call) return "error" in call ? call : operationOfCall(call, service);

  const [first, second, ...rest] = wordsOf(command);
  if (!first) return { error: "Type an operation, such as put x 1 or get x." };
  const known = commandsOf(service).find(({ verb }) => verb === unalias(first.text));
  if (!known) return { error: unknownVerbError(first.typed, service) };
  const { verb, example } = known;
  if (!second?.text) return { error: `The key is missing. Try ${example}.` };
  const key = second.text;
  const start = `${first.typed} ${cut(second.typed, 24)}`;
  if (takesOnlyKey(verb))
    return rest.length === 0
      ? { do: verb, key }
      : { error: `${first.typed} takes only a key. If the key has spaces, put it in quotes.` };
  if (verb === "cas") {
    const [expected, ...value] = rest;
    if (!expected || value.length === 0)
      return { error: `cas needs the old and the new value. Try ${start} 1 2, or ${start} nothing 2 for a new key.` };
    return { do: verb, key, expected: expectedValue(expected), value: joined(value) };
  }
  if (rest.length === 0) return { error: `The value is missing. Try ${start} 1.` };
  const namesVersion = service !== "sessions" && rest.slice(-2).some(({ typed }) => typed.toLowerCase() === "at");
  if (!namesVersion) return { do: verb, key, value: joined(rest) };
  const version = rest.at(-1)?.text ?? "";
  if (rest.length < 3 || !VERSION.test(version))
    return {
      error: `“at” goes between a value and a version: ${start} 1 at 0. If it is part of the value, use quotes.`,
    };
  return { do: "put-at", key, value: joined(rest.slice(0, -2)), version: Number(version) };
}

function operationOfCall({ method, args }: Call, service: Service): Operation | { error: string } {
  const verb = verbsOf(service).find((one) => one === unalias(method));
  if (!verb) return { error: unknownVerbError(method, service) };
  const usage = (takes: string, example: string) => ({ error: `${method} takes ${takes}. Try ${method}(${example}).` });
  const [key, second = "", third = ""] = args.map(({ text }) => text);

  if (takesOnlyKey(verb)) return key && args.length === 1 ? { do: verb, key } : usage("one key", '"x"');
  if (verb === "cas") {
    if (!key || args.length !== 3) return usage("a key, the old value and the new value", '"x", "1", "2"');
    return { do: verb, key, expected: expectedValue(args[1] as Word), value: third };
  }
  if (key && args.length === 2) return { do: verb, key, value: second };

  const namesVersion = verb === "put" && args.length === 3 && VERSION.test(third);
  if (!key || !namesVersion) return usage("a key and a value", '"x", "1"');
  if (service === "sessions")
    return { error: "Keys have no versions here. Leave the version out, or choose versions in “New run”." };
  return { do: "put-at", key, value: second, version: Number(third) };
}

const expectedValue = ({ typed, text }: Word): string | null => (typed === NOTHING ? null : text);

const joined = (words: readonly Word[]) => words.map(({ gap, text }, i) => (i > 0 ? gap : "") + text).join("");

/** Returns the error for a line whose first word, `typed`, is no operation of `service`. */
function unknownVerbError(typed: string, service: Service): string {
  const other = verbsOf(service === "versions" ? "sessions" : "versions");
  if (service !== "shards" && other.some((one) => one === unalias(typed))) {
    const needed = service === "versions" ? "a service with sessions" : "keys with versions";
    return `“${typed}” needs ${needed}: choose that in “New run”.`;
  }
  const all = commandsOf(service).map(({ example }) => example);
  return `“${cut(typed, 24)}” is not an operation here. Try ${list(all, "or")}.`;
}

/**
 * Returns the words of the command that is being typed. The last one is unfinished, and may be empty or lack its
 * closing quote.
 */
function lastWords(line: string): string[] {
  const words = (text: string, end: string) =>
    text.match(new RegExp(`(?:${QUOTED}|["'“].*|[^${end}])+|(?<=[${end}])$`, "gs")) ?? [""];
  const all = words((words(line, ";\n").at(-1) ?? "").replace(CLIENT_PREFIX, ""), String.raw`\s`);
  // A space inside an open quote begins no word.
  return all.at(-1) === "" && /\s$/.test(all.at(-2) ?? "") ? all.slice(0, -1) : all;
}

/**
 * Returns the completions of a line's last word: operation names for the first word, known keys for the second, and
 * otherwise none.
 */
export function choicesFor(line: string, keys: readonly string[], service: Service = "sessions"): string[] {
  const verbs = verbsOf(service);
  const [first = "", key, ...more] = lastWords(line);
  if (first === "" || more.length > 0) return [];
  if (key === undefined) return [...verbs, "help"].filter((word) => word.startsWith(first));
  if (!verbs.some((verb) => verb === unalias(first))) return [];
  return keys.filter((one) => one.startsWith(key) || quote(one).startsWith(key)).map(quote);
}

/**
 * Completes the last word as far as all choices agree, as a shell does; a space follows if there is one choice only.
 */
export function completed(line: string, choices: readonly string[]): string {
  const [first] = choices;
  if (first === undefined) return line;
  const agreed = choices.reduce((common, word) => {
    let length = 0;
    while (length < common.length && common[length] === word[length]) length++;
    return common.slice(0, length);
  });
  const last = lastWords(line).at(-1) ?? "";
  // Keys with and without quotes agree on nothing.
  if (agreed.length < last.length) return line;
  const before = line.slice(0, line.length - last.length);
  return `${before}${agreed}${choices.length === 1 ? " " : ""}`;
}
