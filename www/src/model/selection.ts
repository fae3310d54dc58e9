import type { Flight, NodeId } from "splitbrain";

export type Selection = { readonly node: NodeId } | { readonly flight: Flight["id"] } | null;
