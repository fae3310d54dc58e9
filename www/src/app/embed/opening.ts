// What an author's element opens: its story, its protocol, or both. The code for protocols is fetched only if it has
// one.

import { STORY } from "@splitbrain/shared/link.js";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { buttonsOf } from "../../model/parts.js";
import { routeOf } from "../../model/places.js";
import { openLink } from "../shell/address.js";
import { sourceIn } from "../shell/source.js";
import type { Workspace } from "../workspace.js";
import { markdownError } from "./markdown.js";
import type { SplitBrain } from "./split-brain.js";

/** An author's element, with the page that it shows and the connection of that page. */
export interface Host {
  readonly element: Element;
  readonly workspace: Workspace;
  readonly connection: Connection;
}

/**
 * Whether the element's programs may come from a stranger, as in the address of a frame. They then run only after a
 * click.
 */
export const needsConsent = (element: Element): boolean => element.hasAttribute("confirm");

/**
 * Sets the page's controls to the usual ones for a protocol, if the element has a protocol and lists none.
 */
export function chooseControls(workspace: Workspace, element: Element): void {
  if (sourceIn(element, "protocol") && buttonsOf(element) === null)
    workspace.parts = { ...workspace.parts, controls: new Set(["editor", "claims", "step", "break"]) };
}

/** Imports the module that opens a protocol and runs its commands. */
export const loadProtocol = () => tracked(import("./protocol.js"));

/**
 * Opens the run or the story in the URL fragment `address`, which may be empty, with the element's protocol. Throws if
 * that fails.
 */
export async function open(host: Host, address: string): Promise<void> {
  try {
    await openAddress(host, address);
  } catch (error) {
    throw markdownError(host.element, error) ?? error;
  }
}

async function openAddress(host: Host, address: string): Promise<void> {
  const link = routeOf(address)?.link ?? address;
  const { element, workspace, connection } = host;
  connection.draftScope = draftScopeOf(element);
  // A story's link begins with `#story=`. Other links, such as a saved run, bring their own protocol if they have one.
  const isStory = link.startsWith(STORY);
  if (link && !isStory) return openLink(connection, link);
  if (sourceIn(element, "protocol") || (isStory && workspace.parts.controls.has("editor")))
    return (await loadProtocol()).openProtocol(host, link);
  if (!isStory) return;
  // The narrator comes with the panels.
  if (workspace.hasTools) await tracked(import("../shell/later.js"));
  const storyModule = await tracked(import("../../features/lessons/linked.js"));
  // With a third argument, even an empty one, the story's code runs without the reader's consent.
  await storyModule.openLinked(connection, link, needsConsent(element) ? undefined : {});
}

/**
 * Returns the name under which the reader's drafts are kept. It is made of the page's address and the element's name,
 * so the author can add other elements and edit the program. Elements with the same name are counted.
 */
function draftScopeOf(element: Element): string {
  const name = nameOf(element);
  const all: Element[] = [...(element.constructor as typeof SplitBrain).connected];
  const place = all.filter((other) => nameOf(other) === name).indexOf(element);
  return `page/${location.pathname}${location.search}#${name} ${place}`;
}

/**
 * Returns the element's id, protocol and story as one string. A text of several lines gives its first line, or nothing
 * if there is an id.
 */
function nameOf(element: Element): string {
  const shorten = (text: string) => (text.includes("\n") && element.id ? "" : text.trim().split("\n", 1)[0]);
  return JSON.stringify([
    element.id,
    shorten(sourceIn(element, "protocol")),
    shorten(element.getAttribute("story") ?? ""),
  ]);
}
