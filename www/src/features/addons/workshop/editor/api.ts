// The protocol API as `protocol.d.ts` declares it, and the names that a program makes itself. The editor completes and
// explains from these, and the reference lists them.

/** A function, a constant or a field, with its explanation. */
export interface Builtin {
  readonly name: string;
  /** How it is written: `send(to, name, body?)`. */
  readonly usage: string;
  readonly about: string;
  /** The fields of the object that it takes, such as `links` for `assume`. */
  readonly options: readonly Builtin[];
}

export interface Api {
  /** The built-ins, in the groups that empty lines make in the text of types. */
  readonly groups: readonly (readonly Builtin[])[];
  /** The fields of a request in `asked`. */
  readonly asked: readonly Builtin[];
}

/** Parses the text of `protocol.d.ts` into the API. Each declaration there is one line, after a comment of one line. */
export function parseApi(types: string): Api {
  const bodies = new Map(
    [...types.matchAll(/^interface (\w+).*\{\n([\s\S]*?)^\}/gm)].map(([, name, body]) => [name, body]),
  );
  /** Returns the fields of the interfaces that a type names. What a callback receives is no option. */
  const fieldsOf = (type: string): Builtin[] =>
    (type.replace(/\(.*?\) =>/g, "").match(/\w+/g) ?? [])
      .flatMap((word) => [...(bodies.get(word) ?? "").matchAll(/^ {2}\/\*\* (.*) \*\/\n {2}(\w+)\??: (.*)/gm)])
      .map(([, about = "", name = "", inner = ""]) => ({ name, usage: name, about, options: fieldsOf(inner) }));
  const declared = /^\/\*\* (.*) \*\/\ndeclare (?:function|const) (\w+)(?:<.*?>)?(?:\((.*)\))?:/gm;
  const groups = types.split("\n\n").map((group) =>
    [...group.matchAll(declared)].map(([, about = "", name = "", parameters]) => ({
      name,
      usage: parameters === undefined ? name : `${name}(${withoutTypes(parameters)})`,
      about,
      options: fieldsOf(parameters?.replace(/\w+\[\]/g, "") ?? ""),
    })),
  );
  return { groups: groups.filter((group) => group.length > 0), asked: fieldsOf("Asked") };
}

/**
 * Returns the fields of an object in a call. `path` has the function's name, and then the keys of the objects around
 * this one.
 */
export const optionsAt = ({ groups }: Api, path: readonly string[]): readonly Builtin[] =>
  path.reduce((all, key) => all.filter(({ name }) => name === key).flatMap(({ options }) => options), groups.flat());

/** Turns `name: string, act: (body: any) => void` into `name, (body) => …`. */
function withoutTypes(parameters: string): string {
  return parameters
    .replace(/<.*?>/g, "")
    .replace(/(\w+\??): (?:\((.*?)\) => )?[^,]+/g, (_, name: string, inner?: string) =>
      inner === undefined ? name : `(${withoutTypes(inner)}) => …`,
    );
}

/** Returns true if the string that is being typed at the end of `before` is the name of a node. */
export const expectsNode = (before: string): boolean =>
  /\b(?:(?:send|isUp)\(|client\([^,]+,|at:|(?:me|from) [!=]==) *(?:\[(?:[^\]]*, *)?)?["'][\w-]*$/.test(before);

/**
 * For each built-in that takes a name, the built-in that declares such names: `send(to, "ping")` needs `on("ping", …)`.
 */
const DECLARED_BY = { send: "on", reply: "on", after: "timer", stop: "timer", client: "ask" } as const;

/**
 * Returns the completions for a string that is being typed, as in `send(to, "pi`: the names of the messages, timers or
 * requests that `program` declares. `before` is the text before the cursor.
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
 * Returns the source text of `value` in the program's first line `client(time, node, name, value)` with this name;
 * empty if there is none.
 */
export function plannedValue(program: string, name: string): string {
  const planned = program.matchAll(/^client\(\d+, "[\w-]+", "([^"]+)", (.+?)(?:, \{ retry: \w+ \})?\);/gm);
  return [...planned].find(([, asked]) => asked === name)?.[2] ?? "";
}
