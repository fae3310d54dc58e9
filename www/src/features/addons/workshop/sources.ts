// What the editor can begin with: an example, the starter, a challenge, a file, or the code of a run that came with a
// link.

import { cut } from "@splitbrain/shared/format.js";
import { dateNow, tracked } from "../../../engine/clock.js";
import type { Challenge } from "./challenges/challenges.js";
import { savedProtocol, savedWhere } from "./drafts.js";
import { type Change, type Example, loadExamples } from "./examples.js";

export interface Source {
  /** Its name after `#protocol=`. The user's changes are kept under it. */
  readonly key: string;
  readonly title: string;
  /** The code before the user's changes. */
  readonly code: string;
  readonly nodes: number;
  readonly changes: readonly Change[];
  /** The example that the code is a copy of, perhaps with changes. */
  readonly example?: string | undefined;
  /** The examples with this task take the same requests. */
  readonly task?: string | undefined;
  readonly challenge?: Challenge;
}

/** The beginning of the keys of challenges, and of the keys of the user's own protocols, files and links. */
export const CHALLENGE = "challenge/";
export const OWN = "own/";

export const STARTER: Source = {
  key: "new",
  title: "My protocol",
  nodes: 3,
  changes: [],
  code: `// Every node runs this program. Change it, and the cluster follows.
const state = disk({ value: null }); // memory(…) is lost in a crash

ask("set", (value, request) => { // the client asks this node
  state.value = value;
  send(others, "copy", { value }); // may be lost: then what?
  answer(request, "ok");
});

on("copy", ({ value }, from) => { // a message arrives
  state.value = value;
});

client(100, "N1", "set", 7); // after 100 ms the client asks N1
show(() => \`value \${state.value}\`, () => state.value !== null);
eventually("all nodes agree", () =>
  new Set(everywhere(() => state.value)).size === 1);
`,
};

/** Returns true for a protocol that the user can rename and delete. The starter is one as soon as it is edited. */
export const isOwn = (key: string): boolean => key === STARTER.key || key.startsWith(OWN);

export const ownProtocols = () => savedWhere(isOwn);
export type OwnProtocol = ReturnType<typeof ownProtocols>[number];

/** Returns `title`, with a number if one of the user's protocols has it already. */
export function freeTitle(title: string): string {
  const taken = new Set(ownProtocols().map((one) => one.title));
  let free = title;
  for (let n = 2; taken.has(free); n++) free = title.replace(/(\.js)?$/, ` ${n}$&`);
  return free;
}

/**
 * Returns the code against which the editor marks lines as changed: the example that the source copies, or else its own
 * first code.
 */
export const originalOf = ({ example, code }: Source): string => example ?? code;

export function fileNameOf({ title }: Pick<Source, "title">): string {
  const name = title.replace(/\.js$/, "").replace(/[^\p{L}\p{N}]+/gu, "-");
  return `${name.replace(/^-|-$/g, "").toLowerCase() || "protocol"}.js`;
}

/**
 * Returns the key of a source's draft. `scope` names the element if it is embedded in an author's page. Its drafts then
 * never are those of the laboratory: a program that came with a story or a link is known by its code.
 */
export function draftKeyOf({ key, code }: Source, scope: string): string {
  if (scope === "" || key === scope) return key;
  const hash = [...code].reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) >>> 0, 0);
  return `${scope} ${hash.toString(36)}`;
}

const ofExample = (example: Example): Source => ({ ...example, key: example.name });

/** Returns the source with this key, such as `paxos`, `new` or `challenge/echo`. Throws if there is none. */
export async function sourceNamed(key: string): Promise<Source> {
  if (key === STARTER.key) return STARTER;
  if (key.startsWith(CHALLENGE)) {
    const challenge = (await tracked(import("./challenges/challenges.js"))).challengeNamed(key.slice(CHALLENGE.length));
    if (challenge)
      return { key, title: challenge.title, code: challenge.starter, nodes: challenge.nodes, changes: [], challenge };
  }
  const draft = key.startsWith(OWN) ? savedProtocol(key) : null;
  if (draft) return { ...(await ownSource(draft.original, draft.nodes, draft.title)), key };
  if (key.startsWith(OWN))
    throw new Error(
      "This protocol is not in this browser: it was deleted, or written in another one. Share makes a link that contains the code.",
    );
  const { protocols } = await loadExamples();
  const example = protocols.find(({ name }) => name === key);
  if (example) return ofExample(example);
  const names = [...protocols.map(({ name }) => name), STARTER.key].join(", ");
  throw new Error(`There is no protocol “${cut(key, 60)}” in this browser. Choose from: ${names}.`);
}

/**
 * Returns the source for the code of a file or a link. It has a new key, so that it never takes the place of what the
 * user has written. Code that begins like an example is offered the changes of that one.
 */
export async function ownSource(code: string, nodes: number, title?: string): Promise<Source> {
  const firstLine = (text: string) => text.split("\n", 1)[0];
  const listed = await loadExamples().catch(() => null);
  const similarExample = listed?.protocols.find((one) => firstLine(one.code) === firstLine(code));
  // A link with an unchanged example opens that example, unless the user has a stored edit (a draft) of it.
  if (similarExample?.code === code && title === undefined && !savedProtocol(similarExample.name))
    return ofExample(similarExample);
  return {
    // Two tabs may read the same time.
    key: OWN + dateNow().toString(36) + Math.random().toString(36).slice(2, 5),
    title: title ?? (similarExample ? `${similarExample.title}, a copy` : "A shared protocol"),
    code,
    nodes,
    changes: similarExample?.changes ?? [],
    example: similarExample?.code,
    task: similarExample?.task,
  };
}
