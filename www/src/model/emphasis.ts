// What is selected and followed, in the words that links, figures and stories use for it.

import type { Frame } from "@splitbrain/shared/internal/engine.js";
import type { OperationRef } from "./operation-trace.js";
import type { Selection } from "./selection.js";
import { nameIn } from "./view.js";

export interface Emphasis {
  /** A node, `S2`, or a message in flight, `message 17`. */
  readonly select?: string;
  /** A job's key, or an operation by its client and number: `C1 3`, and `C1 3 life 2` once the client has restarted. */
  readonly follow?: string;
}

export const FIGURE_PICTURES = ["ring", "logs", "service", "flow", "diagram"] as const;
export type FigurePicture = (typeof FIGURE_PICTURES)[number];

/** The lines `picture`, `select` and `follow` of a story. */
export interface StoryPicture extends Emphasis {
  readonly picture?: FigurePicture;
}

type NumberedOperation = Extract<OperationRef, { client: unknown }>;

const nodeNamed = ({ nodes }: Frame, name: string) =>
  nodes.find((node) => node.name.toLowerCase() === name.toLowerCase());

export const selectionName = (frame: Frame, selection: NonNullable<Selection>): string =>
  "node" in selection ? nameIn(frame, selection.node) : `message ${selection.flight}`;

/** Returns null if `name` is neither a node of this run nor a message. */
export function selectionNamed(frame: Frame, name: string): Selection {
  const node = nodeNamed(frame, name);
  if (node) return { node: node.id };
  const flight = /^message (\d{1,15})$/.exec(name)?.[1];
  return flight ? { flight: Number(flight) } : null;
}

export const operationName = (frame: Frame, { client, number, incarnation = 1 }: NumberedOperation): string =>
  `${nameIn(frame, client)} ${number}${incarnation > 1 ? ` life ${incarnation}` : ""}`;

/** Returns null if `name` is not an operation of a client in this run. */
export function operationNamed(frame: Frame, name = ""): Required<NumberedOperation> | null {
  const [, client = "", number, incarnation = 1] = /^(\w+) (\d{1,9})(?: life (\d{1,9}))?$/.exec(name) ?? [];
  const node = nodeNamed(frame, client);
  if (!node || !["client", "user"].includes(node.kind)) return null;
  return { client: node.id, number: Number(number), incarnation: Number(incarnation) };
}
