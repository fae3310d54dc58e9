// The typed line of the key/value console. A service with sessions knows `get x`, `put x 1`, `append x more`, `cas x 1 2` and `delete x`; a
// service with versions `get x`, `put x 1 at 0`, `lock l` and `unlock l`. In both `x=1` is short for a put.

import { cut, list } from "@splitbrain/shared/format.js";
import type { Config } from "splitbrain";

/** A sharded service has versions, but no locks. */
export type Service = NonNullable<Config["service"]> | "shards";

type Verb = "put" | "get" | "append" | "cas" | "delete" | "lock" | "unlock";

interface Command {
  readonly verb: Verb;
  readonly example: string;
  readonly meaning: string;
}

/** Returns the commands of a service, the most common first. `version` is that of the key x. */
export function commandsOf(service: Service, version = 0): readonly Command[] {
  const get: Command = { verb: "get", example: "get x", meaning: "reads the value" };
  if (service === "sessions")
    return [
      { verb: "put", example: "put x 1", meaning: "sets the value; so does x=1" },
      { verb: "append", example: "append x 2", meaning: "adds to the end of the value" },
      get,
      { verb: "cas", example: "cas x 1 2", meaning: "sets 2 if the value is 1" },
      { verb: "delete", example: "delete x", meaning: "removes the key" },
    ];
  const put: Command = {
    verb: "put",
    example: `put x ${version + 1} at ${version}`,
    meaning: "sets the value if the key has this version; a new key has 0",
  };
  if (service === "shards") return [put, get];
  return [
    put,
    get,
    { verb: "lock", example: "lock l", meaning: "takes the lock when it is free" },
    { verb: "unlock", example: "unlock l", meaning: "releases the lock" },
  ];
}

const verbsOf = (service: Service): readonly Verb[] => commandsOf(service).map(({ verb }) => verb);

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

/** An empty value, as the engine writes it too. */
const EMPTY = '""';
/** Converts a typed value to the real one: `""` stands for the empty string. */
const unquoteEmpty = (value: string) => (value === EMPTY ? "" : value);

/** A value and the version that it replaces. */
const AT_VERSION = /^(.*)\sat\s+(\d{1,15})$/s;

/**
 * Returns a warning if the value of a plain put ends like `at 3`, because keys have no versions then and that text is stored. Otherwise
 * returns an empty string.
 */
export const warning = (operation: Operation): string =>
  operation.do === "put" && AT_VERSION.test(operation.value)
    ? `The value is “${operation.value}”, because keys have no versions here. Choose them in “New run”.`
    : "";

/** A put or an append as an assignment: `x=1` or `put x = 1`. So a key that is typed there has no equals sign. */
const ASSIGNMENT = /^\s*(?:(put|append)\s+)?([^\s=]+)\s*=\s*(?=\S)/i;

/** The name of a client or a user at the start of a line, with or without the `>` of a prompt. `c1=5` and `c1 = 5` are puts. */
const CLIENT_PREFIX = /^\s*([cu]\d+)(?:\s*>\s*|\s+(?![\s=])|\s*$)/i;

/** What a line of the console asks for. Without a `client`, the chosen one sends the operation. */
export type Line =
  | { readonly operation: Operation; readonly client: string | undefined }
  | { readonly choose: string }
  | { readonly help: true }
  | { readonly error: string };

/** Parses a line of the console: `help`, the name of one of the `clients`, or an operation with or without such a name before it. */
export function parseLine(
  line: string,
  clients: readonly string[],
  service?: Service,
  versions?: ReadonlyMap<string, number>,
): Line {
  const client = CLIENT_PREFIX.exec(line)?.[1]?.toUpperCase();
  const rest = line.replace(CLIENT_PREFIX, "");
  if (client && !clients.includes(client)) return { error: `There is no ${client}. Choose ${list(clients, "or")}.` };
  if (client && rest === "") return { choose: client };
  if (/^\s*(help|\?)\s*$/i.test(rest)) return { help: true };
  const operation = parseOperation(rest, service, versions);
  return "error" in operation ? operation : { operation, client };
}

/**
 * Parses an operation, such as `put x 1`. The value is the rest of the line, spaces included. Returns `error`, a sentence for the
 * user, if the line is wrong. `versions` has each known key's version, which an error may suggest.
 */
export function parseOperation(
  line: string,
  service: Service = "sessions",
  versions: ReadonlyMap<string, number> = new Map(),
): Operation | { error: string } {
  const written = line.trimEnd().replace(ASSIGNMENT, (_, verb = "put", key) => `${verb} ${key} `);
  const match = /^\s*(\S+)(?:\s+(\S+)(?:\s(.*))?)?$/s.exec(written);
  const typed = match?.[1]?.toLowerCase();
  const key = match?.[2];
  const rest = match?.[3];
  const example = (of: Verb) => commandsOf(service).find(({ verb }) => verb === of)?.example;
  if (typed === undefined) return { error: `Type an operation, such as ${example("put")} or get x.` };
  const verb = verbsOf(service).find((one) => one === typed);
  if (verb === undefined) return { error: unknownVerbError(typed, service) };
  if (key === undefined) return { error: `Name a key: ${example(verb)}.` };
  if (takesOnlyKey(verb)) {
    if (rest !== undefined && rest.trim() !== "") return { error: `${verb} takes a key only: ${verb} ${key}.` };
    return { do: verb, key };
  }
  if (verb === "cas") return parseCas(key, rest);
  if (rest === undefined)
    return { error: `Say what to ${verb}: ${verb} ${key} 1${service === "sessions" ? "" : " at 0"}.` };
  if (service === "sessions") return { do: verb, key, value: unquoteEmpty(rest) };
  return parseVersionedPut(key, rest, versions);
}

/** Returns the error for a line whose first word, `typed`, is no operation of `service`. */
function unknownVerbError(typed: string, service: Service): string {
  const other = verbsOf(service === "versions" ? "sessions" : "versions");
  if (service !== "shards" && other.some((one) => one === typed)) {
    const needed = service === "versions" ? "a service with sessions" : "keys with versions";
    return `“${typed}” needs ${needed}: choose that in “New run”.`;
  }
  const all = commandsOf(service).map(({ example }) => example);
  return `“${cut(typed, 24)}” is not an operation here. Try ${list(all, "or")}.`;
}

/** Parses `rest`, the text after `cas key`: the expected value, and then the new one. */
function parseCas(key: string, rest: string | undefined): Operation | { error: string } {
  const pair = /^\s*(\S+)\s(.*)$/s.exec(rest ?? "");
  if (!pair)
    return {
      error: `Say what to expect and what to put: cas ${key} 1 2, or cas ${key} nothing 2 if it must not be there.`,
    };
  const [, expected = "", value = ""] = pair;
  return { do: "cas", key, expected: expected === NOTHING ? null : unquoteEmpty(expected), value: unquoteEmpty(value) };
}

/** Parses `rest`, the text after `put key`, as `value at version`. If the version is missing, the error suggests the one in `versions`. */
function parseVersionedPut(
  key: string,
  rest: string,
  versions: ReadonlyMap<string, number>,
): Operation | { error: string } {
  const [, value, version] = AT_VERSION.exec(rest) ?? [];
  if (value === undefined) {
    // Drops an unfinished `at` from the end, so that the suggested line does not have it twice.
    const typedValue = rest.replace(/(?:^|\s)at(?:\s+\d*)?$/, "") || EMPTY;
    const known = versions.get(key) ?? 0;
    return {
      error: `Say which version to replace: put ${key} ${typedValue} at ${known}${known === 0 ? ", if the key is not there yet" : ""}.`,
    };
  }
  return { do: "put-at", key, value: unquoteEmpty(value), version: Number(version) };
}

/** Returns the completions of a line's last word: operation names for the first word, known keys for the second, and otherwise none. */
export function choicesFor(line: string, keys: readonly string[], service: Service = "sessions"): string[] {
  const verbs = verbsOf(service);
  const command = line.replace(CLIENT_PREFIX, "").trimStart();
  const words = command.split(/\s+/);
  const last = words.at(-1) ?? "";
  const known =
    words.length === 1
      ? [...verbs, "help"]
      : words.length === 2 && verbs.some((verb) => verb === words[0]?.toLowerCase())
        ? keys
        : [];
  if (command === "") return [];
  return known.filter((word) => word.startsWith(last));
}

/** Completes the last word as far as all choices agree, as a shell does; a space follows if there is one choice only. */
export function completed(line: string, choices: readonly string[]): string {
  const [first] = choices;
  if (first === undefined) return line;
  const agreed = choices.reduce((common, word) => {
    let length = 0;
    while (length < common.length && common[length] === word[length]) length++;
    return common.slice(0, length);
  });
  // The `>` of a prompt ends a word only before the command.
  const prefix = CLIENT_PREFIX.exec(line)?.[0] ?? "";
  const before = prefix + line.slice(prefix.length).replace(/\S*$/, "");
  return `${before}${agreed}${choices.length === 1 ? " " : ""}`;
}
