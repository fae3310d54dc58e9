// What the drawing functions of the key/value picture get, and the helpers that they share.

import type { ClientOperation, NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, type TemplateResult } from "lit";
import type { OperationRef } from "../../../model/operation-trace.js";
import type { Selection } from "../../../model/selection.js";
import type { ClientCard } from "../../../model/service/client-cards.js";
import type { Contents, ServiceLayout } from "../../../model/service/layout.js";
import type { Column } from "../../../model/service/log-columns.js";
import type { Port } from "../../../model/service/routes.js";
import type { StoryColumns } from "../../../model/service/story-columns.js";
import type { Spotlight } from "../../../model/spotlight.js";
import type { View } from "../../../model/view.js";

export interface Context {
  readonly view: View;
  readonly contents: Contents;
  readonly layout: ServiceLayout;
  readonly columns: readonly Column[];
  /** The same columns with their width, if the picture is simplified. */
  readonly span: StoryColumns | null;
  readonly cards: readonly ClientCard[];
  readonly ports: ReadonlyMap<NodeId, Port>;
  /** The servers that a partition separates from a majority. */
  readonly cutOff: readonly NodeId[];
  /** The operation that is highlighted. */
  readonly followed: ClientOperation | undefined;
  readonly selected: Selection;
  readonly spotlight: Spotlight | null;
  select(node: NodeId): void;
  follow(operation: OperationRef): void;
  /** Null in a figure, and where the user has no say in snapshots. */
  readonly openSnapshots: ((server: NodeId) => void) | null;
  openStore(server: NodeId): void;
}

export const isSelected = ({ selected }: Context, node: NodeId): boolean =>
  selected !== null && "node" in selected && selected.node === node;

/** Whether the rows have a session table. A story about disks uses its column for a server's memory. */
export const hasSessionTable = ({ hasTable, simplified }: Contents): boolean => hasTable && !simplified?.hasDisk;

/** Wraps the drawing inside a button. Screen readers get `name` in place of its abbreviations. */
export const named = (name: string, drawing: TemplateResult): TemplateResult =>
  html`<div class="drawing" role="img" aria-label=${name}>${drawing}</div>`;

/** Joins the class names that are given. */
export const classes = (...names: (string | false | null | undefined)[]): string => names.filter(Boolean).join(" ");
