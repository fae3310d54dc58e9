// The protocols that come with the page. They are downloaded when they are first needed.

import { download } from "../../../engine/download.js";
import { once } from "../../../model/once.js";

/** An edit that makes a protocol violate a property. */
export interface Change {
  /** The text that is replaced. It stands exactly once in the code. */
  readonly from: string;
  readonly to: string;
  /** The property that is then violated. */
  readonly claim: string;
  readonly why: string;
}

export interface Example {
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

export interface Examples {
  readonly protocols: readonly Example[];
  /** The text of `protocol.d.ts`, which declares and documents the API. */
  readonly types: string;
}

/** Downloads the examples. If that fails, the error's message is shown to the user, and the next call tries again. */
export const loadExamples = once(async () => {
  const response = await download("example-protocols", "the example protocols");
  return (await response.json()) as Examples;
});
