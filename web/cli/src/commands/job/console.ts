// Shows what a program prints with `console.log`. The engine ignores that, so the interpreter is asked for it on the
// way.

import { count } from "@splitbrain/shared/format.js";

type Interpreter = (request: string) => string;
type Items = { records?: [string, string][]; groups?: [string, string[]][]; keys?: string[] };

interface Printed {
  /** `record` is the index of the record, group or key in the call; null for the program's top-level code. */
  readonly lines: readonly { record: number | null; text: string }[];
  readonly omitted: number;
}

/** Wraps an interpreter. A call that is made again, by another attempt or by the sequential run, prints nothing. */
export function withConsole(interpret: Interpreter, print: (lines: string[]) => void): Interpreter {
  const shown = new Set<string>();
  return (request) => {
    // Both texts can have many megabytes, and most calls print nothing.
    const response = interpret(`${request.replace(/(,"console":true)?}$/, "")},"console":true}`);
    if (response.endsWith('"printed":{"lines":[],"omitted":0}}')) return response;
    const parsed: { call: string | Record<string, Items> } = JSON.parse(request);
    const { printed, ...answer }: { printed?: Printed } = JSON.parse(response);
    const [name, items] = typeof parsed.call === "string" ? [] : (Object.entries(parsed.call)[0] ?? []);
    const all = items?.records ?? items?.groups ?? items?.keys ?? [];
    const calls = new Map<number | null, string>();
    for (const { record } of printed?.lines ?? [])
      if (!calls.has(record)) calls.set(record, record === null ? "" : JSON.stringify([name, all[record]]));
    const lines = (printed?.lines ?? []).filter(({ record }) => !shown.has(calls.get(record) ?? ""));
    for (const call of calls.values()) shown.add(call);
    if (lines.length > 0)
      print([
        ...lines.flatMap(({ text }) => text.split("\n")),
        ...(printed?.omitted ? [`… and ${count(printed.omitted, "more line")} of this ${name} task.`] : []),
      ]);
    return JSON.stringify(answer);
  };
}
