import type { Flight, NodeId } from "splitbrain";

/** The node or the message in flight that the user has selected. */
export type Selection = { readonly node: NodeId } | { readonly flight: Flight["id"] } | null;
