// The protocols that come with the page. They are fetched when they are first needed.

import { address } from "virtual:files";
import { once } from "../../model/once.js";

/** An edit that breaks a claim of a protocol. */
export interface Change {
  /** The text that is replaced. It stands exactly once in the code. */
  readonly from: string;
  readonly to: string;
  /** The claim that then breaks. */
  readonly claim: string;
  readonly why: string;
}

/** A protocol of the shelf. */
export interface Shelved {
  readonly name: string;
  readonly title: string;
  readonly about: string;
  /** The paper that describes it. */
  readonly source: string;
  readonly nodes: number;
  /** Protocols with the same task take the same requests. */
  readonly task: string;
  readonly changes: readonly Change[];
  readonly code: string;
}

export interface Shelf {
  readonly protocols: readonly Shelved[];
  /** The text of `protocol.d.ts`, which declares and explains every word. */
  readonly types: string;
}

/** Returns the shelf. If it cannot be fetched, the error's message is shown to the user, and the next call tries again. */
export const shelf = once(async () => {
  const response = await fetch((await address("shelf")) ?? "").catch(() => null);
  if (!response?.ok) throw new Error("The protocols could not be fetched. Check the connection and try again.");
  return (await response.json()) as Shelf;
});
