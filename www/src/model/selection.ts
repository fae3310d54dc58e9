import type { Flight, NodeId } from "@splitbrain/shared/internal/engine.js";

export type Selection = { readonly node: NodeId } | { readonly flight: Flight["id"] } | null;
