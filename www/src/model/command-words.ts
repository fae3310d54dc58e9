// The words for a command, in full and for a small room.

import { cut } from "@splitbrain/shared/format.js";
import type { Command } from "@splitbrain/shared/internal/engine.js";

/** Returns a command as users type it: `put x 1`, or `put "a b" 1`. */
export function inFull(command: Command): string {
  if (command.kind === "opaque") return withoutIds(command.value);
  return [command.kind, ...argumentsOf(command)].join(" ");
}

/** Returns what follows a command's verb. */
export function argumentsOf(command: Command): string[] {
  switch (command.kind) {
    case "get":
    case "delete":
      return [quoted(command.key)];
    case "put":
      return [
        quoted(command.key),
        quoted(command.value),
        ...(command.version === null ? [] : [`at ${command.version}`]),
      ];
    case "append":
      return [quoted(command.key), quoted(command.value)];
    case "cas":
      return [
        quoted(command.key),
        command.expected === null ? "nothing" : quoted(command.expected),
        quoted(command.value),
      ];
    case "members":
      return command.next ? [...command.voters, "→", ...command.next] : command.voters;
    case "opaque":
    case "no-op":
      return [];
  }
}

/**
 * Abbreviates a command: `put x 1` becomes `x=1`, `append x 1` becomes `x+1`, `get x` becomes `x?`, `cas x 1 2` becomes
 * `x~2`, and `delete x` becomes `x−`. `members S1 S2 S3` becomes `S123`, and a joint change to S3, S4 and S5 `→S345`.
 */
export function shorthand(command: Command): string {
  switch (command.kind) {
    case "get":
      return `${command.key}?`;
    case "delete":
      return `${command.key}−`;
    case "put":
      return `${command.key}=${command.value}`;
    case "append":
      return `${command.key}+${command.value}`;
    case "cas":
      return `${command.key}~${command.value}`;
    case "members":
      return command.next ? `→${abbreviateServers(command.next)}` : abbreviateServers(command.voters);
    case "opaque":
    case "no-op":
      return inFull(command);
  }
}

/** Returns the shorthand in `letters` letters. The key gives way before the value, which tells entries apart. */
export function shorthandIn(command: Command, letters: number): string {
  const whole = shorthand(command);
  if (whole.length <= letters || !("key" in command)) return cut(whole, letters);

  const rest = whole.slice(command.key.length);
  const keptOfKey = letters - rest.length;
  return rest.length > 1 && keptOfKey >= 1 ? `${cut(command.key, keptOfKey)}${rest}` : cut(whole, letters);
}

/** Quotes a key or a value that would not be read as one word. */
const quoted = (text: string): string => (/^[^\s"]+$/.test(text) ? text : JSON.stringify(text));

/** A struct of a user's program loses its braces and its long numbers, which are ids. */
const withoutIds = (value: string): string =>
  value.startsWith("{") ? value.replace(/[{}]|-?\d{7,} ?/g, "").trim() : value;

/** Abbreviates the names of servers: S1, S2 and S3 become `S123`. */
function abbreviateServers(servers: readonly string[]): string {
  const numbers = servers.map((server) => server.slice(1));
  return `S${numbers.join(numbers.some((number) => number.length > 1) ? "," : "")}`;
}
