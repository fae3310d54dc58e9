// An operation that is typed as a call of the labs' Clerk, such as `ck.Append("x", "y")`.

import { cut } from "@splitbrain/shared/format.js";
import { QUOTED, splitWords, type Word } from "./shell-words.js";

/** The start of a call: an optional `v :=`, an optional receiver, the method's name and the opening parenthesis. */
const START = /^\s*(?:[\w, ]+:=\s*)?(?:\w+\.)?(\w+)(\s*)\(/;
/** An argument with the comma after it. */
const ARGUMENT = new RegExp(String.raw`(?:${QUOTED}|[^,"'“\\])*,`, "gs");

export interface Call {
  readonly method: string;
  readonly args: readonly Word[];
}

/** Parses a command whose quotes are closed. Returns null if it is not written as a call. */
export function parseCall(command: string): Call | { error: string } | null {
  const [start, method = "", space] = START.exec(command) ?? [];
  if (!start) return null;
  const rest = command.slice(start.length).trim();
  // In `put (a) 1` the parentheses belong to the key.
  if (space && !/^["'“]/.test(rest)) return null;

  const typed = `“${cut(command.trim(), 40)}”`;
  if (!rest.endsWith(")")) return { error: `${typed} must end with a closing parenthesis.` };
  if (rest === ")") return { method, args: [] };

  const parts = `${rest.slice(0, -1)},`.match(ARGUMENT) ?? [];
  const args = parts.map((part) => splitWords(part.slice(0, -1)));
  if (args.some((words) => words.length !== 1)) return { error: `${typed} needs one comma between its arguments.` };
  return { method, args: args.flat() };
}
