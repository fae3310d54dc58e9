// The protocol of an author's element: where its code comes from, and how it is opened.

import { cut, errorText } from "@splitbrain/shared/format.js";
import { splitbrain } from "../../engine/extras.js";
import { unknownWord } from "../../engine/unknown-word.js";
import { configOf } from "../../features/addons/workshop/check.js";
import { savedProtocol } from "../../features/addons/workshop/drafts.js";
import { loadExamples } from "../../features/addons/workshop/examples.js";
import type { Source } from "../../features/addons/workshop/sources.js";
import { workshopOf } from "../../features/addons/workshop/workshop.js";
import { authorsFile, linkedText, openLinked } from "../../features/lessons/linked.js";
import { sourceIn } from "../shell/source.js";
import { type Host, needsConsent } from "./opening.js";

export { runProgramCommand } from "./program.js";

const DEFAULT_NODES = 3;
const MAX_NODES = 25;
/** The title of a program that has no file. */
const UNNAMED = "the protocol of this cluster";

/** A protocol as an element names it. */
interface NamedProtocol extends Omit<Source, "key"> {
  /** Whether it is an example protocol, and so needs no consent. */
  readonly isOurs: boolean;
}

/**
 * Opens the element's protocol, or the story in the URL fragment `link` with that protocol. Throws an error that says
 * what is wrong.
 */
export async function openProtocol(host: Host, link: string): Promise<void> {
  const { element, connection } = host;
  const given = await loadNamedProtocol(element);
  if (link) return openStory(host, link, given);
  if (!given) return;
  const source = { ...given, key: connection.draftScope };
  await withConsent(host, given, async () => {
    // A draft is the reader's saved edit. It records the author's code that it began with.
    const original = savedProtocol(source.key)?.original ?? source.code;
    await workshopOf(connection)
      .open(source)
      .catch((error: unknown) => {
        throw source.title === UNNAMED ? error : new Error(`“${source.title}”: ${errorText(error)}`);
      });
    if (original !== source.code)
      connection.showNotice(
        "The author has changed this program since you edited it. “Restore the original” shows the new one.",
      );
  });
}

/**
 * Opens the story in the URL fragment `link`. `given` is the element's own protocol, or null. If the story has a
 * protocol, the editor gets that one with the story's changes, or the reader's version of it.
 */
async function openStory(host: Host, link: string, given: NamedProtocol | null): Promise<void> {
  const { element, connection } = host;
  const program = given ? { code: given.code, nodes: given.nodes } : {};
  // An error in the story is ignored here, because `openLinked` reports it with the file's name.
  const storyProtocol = await splitbrain
    .storyProgram(await linkedText(link), program.code, program.nodes)
    .catch(() => null);
  // With a third argument, even an empty one, `openLinked` runs the story's code without the reader's consent.
  if (!storyProtocol) return openLinked(connection, link, needsConsent(element) ? undefined : program);
  await withConsent(host, storyProtocol, async () => {
    const { title = UNNAMED, changes = [] } = given ?? {};
    const { code } = storyProtocol;
    // This runs the program, so it must wait for the consent.
    await splitbrain.allowPrograms();
    const nodes = (await splitbrain.protocolNodes(code)) ?? storyProtocol.nodes;
    const workshop = workshopOf(connection);
    const source = { key: connection.draftScope, title, changes, code, nodes };
    workshop.setSource(source, savedProtocol(source.key)?.nodes ?? nodes);
    await openLinked(connection, link, given ? { code: given.code, nodes } : {});
  });
}

/**
 * Calls `run` at once if the code needs no consent. Otherwise asks the reader and returns at once: the dialog calls
 * `run` on a yes.
 */
async function withConsent(
  { element, connection }: Host,
  { code, nodes, isOurs }: Pick<NamedProtocol, "code" | "nodes" | "isOurs">,
  run: () => Promise<void>,
): Promise<void> {
  if (isOurs || !needsConsent(element)) return run();
  // The dialog reads `json` only to find the protocol. `times` says when MapReduce jobs are submitted, so it is empty
  // here.
  const json = JSON.stringify({ config: configOf(code, nodes) });
  connection.askConsent({ json, programs: [{ code, times: [] }], open: run });
}

/**
 * Returns the protocol that an element names: a text of several lines, a file, or an example protocol. Returns
 * null if it names none, and throws for an unknown name.
 */
async function loadNamedProtocol(element: Element): Promise<NamedProtocol | null> {
  const named = sourceIn(element, "protocol");
  if (!named) return null;
  const nodes = nodesOf(element);
  const own = { nodes: nodes ?? DEFAULT_NODES, changes: [], isOurs: false };
  if (named.includes("\n")) return { ...own, title: UNNAMED, code: named };
  if (named.includes(".")) return { ...own, title: cut(named, 80), code: await authorsFile(named, "protocol") };
  const { protocols } = await loadExamples();
  const example = protocols.find(({ name }) => name === named);
  if (example) return { ...example, nodes: nodes ?? example.nodes, isOurs: true };
  const names = protocols.map(({ name }) => name);
  throw await unknownWord("a file or an example protocol", named, names);
}

/** Returns the number in the attribute `nodes`; null if there is no such attribute. Throws if it is wrong. */
function nodesOf(element: Element): number | null {
  const text = element.getAttribute("nodes");
  if (text === null) return null;
  const nodes = Number(text);
  if (Number.isInteger(nodes) && nodes >= 1 && nodes <= MAX_NODES) return nodes;
  throw new Error(`“${cut(text, 20)}” is not a valid number of nodes. Choose one from 1 to ${MAX_NODES}.`);
}
