// What a page and a frame with a cluster say to each other. None of it is secret, so it may go to any origin.

import type { ClusterEvents } from "splitbrain/element";

/** To the frame. */
export type ToFrame =
  /** The page listens from now on. */
  { readonly splitbrain: "hello" } | { readonly splitbrain: "do"; readonly id: number; readonly command: string };

/** From the frame. */
export type FromFrame =
  /** It has loaded, perhaps once more, and does not know yet whether a page listens. */
  | { readonly splitbrain: "loaded" }
  /** The answer to "hello": it can be asked. */
  | { readonly splitbrain: "ready" }
  | { readonly splitbrain: "done"; readonly id: number; readonly error: string | null }
  | { readonly splitbrain: "event"; readonly name: keyof ClusterEvents; readonly detail: unknown }
  | { readonly splitbrain: "height"; readonly height: number };

/** Reads a message; null if it is not one of ours. */
export const messageOf = <T extends ToFrame | FromFrame>(event: MessageEvent): T | null =>
  typeof event.data === "object" && event.data !== null && typeof event.data.splitbrain === "string"
    ? (event.data as T)
    : null;
