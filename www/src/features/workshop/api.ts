// The protocol API as `protocol.d.ts` declares it, and the names that a program makes itself. The editor completes and explains
// from these, and the reference lists them.

/** A function, a constant or a field, with its explanation. */
export interface Builtin {
  readonly name: string;
  /** How it is written: `send(to, name, body?)`. */
  readonly usage: string;
  readonly about: string;
}

export interface Api {
  /** The built-ins, in the groups that empty lines make in the text of types. */
  readonly groups: readonly (readonly Builtin[])[];
  /** The fields of a request in `asked`. */
  readonly asked: readonly Builtin[];
}

/** Parses the text of `protocol.d.ts` into the API. Each declaration there is one line, after a comment of one line. */
export function parseApi(types: string): Api {
  /** Returns an entry for each match of `pattern`, whose groups are the comment, the name and, for a function, the parameters. */
  const builtins = (text: string, pattern: RegExp) =>
    [...text.matchAll(pattern)].map(([, about = "", name = "", parameters]) => ({
      name,
      usage: parameters === undefined ? name : `${name}(${withoutTypes(parameters)})`,
      about,
    }));
  const declared = /^\/\*\* (.*) \*\/\ndeclare (?:function|const) (\w+)(?:<.*?>)?(?:\((.*)\))?:/gm;
  const groups = types.split("\n\n").map((group) => builtins(group, declared));
  return {
    groups: groups.filter((group) => group.length > 0),
    asked: builtins(types, /^ +\/\*\* (.*) \*\/\n +(\w+):/gm),
  };
}

/** Turns `name: string, act: (body: any) => void` into `name, (body) => …`. */
function withoutTypes(parameters: string): string {
  return parameters.replace(/(\w+\??): (?:\((.*?)\) => )?[^,]+/g, (_, name: string, inner?: string) =>
    inner === undefined ? name : `(${withoutTypes(inner)}) => …`,
  );
}

/** For each built-in that takes a name, the built-in that declares such names: `send(to, "ping")` needs `on("ping", …)`. */
const DECLARED_BY = { send: "on", reply: "on", after: "timer", stop: "timer", client: "ask" } as const;

/**
 * Returns the completions for a string that is being typed, as in `send(to, "pi`: the names of the messages, timers or requests that
 * `program` declares. `before` is the text before the cursor.
 */
export function namesAfter(before: string, program: string): string[] {
  const unfinishedCall =
    /\b(?:(reply|stop)\(|(send|after)\((?:\[[^\]]*\]|[^,]+), *|(client)\([^,]+,[^,]+, *)["'][\w-]*$/.exec(before);
  const callee = unfinishedCall?.slice(1).find(Boolean) as keyof typeof DECLARED_BY | undefined;
  if (!callee) return [];
  const declared = program.matchAll(new RegExp(`\\b${DECLARED_BY[callee]}\\(\\s*["']([^"'\\s]+)["']`, "g"));
  return [...new Set([...declared].map(([, name = ""]) => name))];
}

/**
 * Returns the source text of `value` in the program's first line `client(time, node, name, value)` with this name; empty if there is
 * none.
 */
export function plannedValue(program: string, name: string): string {
  const planned = program.matchAll(/^client\(\d+, "\w+", "([^"]+)", (.+?)\);/gm);
  return [...planned].find(([, asked]) => asked === name)?.[2] ?? "";
}
