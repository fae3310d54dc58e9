// Helpers that several elements need: fields, downloads, and events for the whole page.

import { realClock } from "../../engine/clock.js";
import type { DemonstrationRef } from "../../model/demonstrations.js";
import type { WorkerFault } from "../../model/fault-table.js";
import type { Highlight, OperationRef } from "../../model/operation-trace.js";
import type { PictureId } from "../../model/places.js";
import type { Selection } from "../../model/selection.js";
import type { Activity } from "../../model/view.js";
import type { RunFile } from "../files/read.js";

/** The events that elements send to the page, with their details. */
interface PageEvents {
  /** Asks the frame to open a saved run in the place that fits it. */
  "sb-open-run": RunFile;
  /** Selects a node or a message; null deselects. */
  "sb-select": Selection;
  /** Goes to an address of the application, such as `#learn`. */
  "sb-go": string;
  /** Unfolds a section of the column by its id. */
  "sb-tab": string;
  /** Opens an operation in the key/value panel; null closes it. */
  "sb-follow": OperationRef | null;
  /** Highlights nodes and log entries; null ends the highlight. */
  "sb-highlight": Highlight | null;
  /** A template to show in place of the run, or null for the run. */
  "sb-cover": unknown;
  /** Opens a demonstration; null leaves the open one. */
  "sb-demonstrate": DemonstrationRef | null;
  /** Shows an activity in place of the run's headline; null when it has ended. */
  "sb-activity": Activity | null;
  /** Shows the causes of a step by its number. */
  "sb-why": number;
  /** Opens the dialog that shares the run. */
  "sb-share": null;
  /** Shows a picture of the run. */
  "sb-picture": PictureId;
  /** Shows the run beside another one. */
  "sb-comparison": null;
  /** Opens the dialog for a new run. */
  "sb-new-run": null;
  /** Opens the dialog for the members. */
  "sb-members": null;
  /** Opens the partition dialog. */
  "sb-partition": null;
  /** Crashes or slows down a worker that has a task. */
  "sb-worker-fault": WorkerFault;
  /** Says that a picture has been drawn again, so that its key can follow. */
  "sb-drawn": null;
  /** Announces a sentence to screen readers. */
  "sb-told": string;
}

/** Sends an event to the page, out of every shadow root on the way. */
export function send<E extends keyof PageEvents>(from: EventTarget | null, name: E, detail: PageEvents[E]): void {
  from?.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
}

export const prefersReducedMotion = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** Whether the page puts everything in one column, the panels below the stage. */
export const isNarrow = (): boolean => matchMedia("(max-width: 820px)").matches;

/** The text of the field that an event comes from. */
export const textOf = (event: Event): string => (event.target as HTMLInputElement).value;

/** Whether the checkbox that an event comes from is ticked. */
export const isChecked = (event: Event): boolean => (event.target as HTMLInputElement).checked;

/** The first file of a file input. The input is emptied, so that choosing the same file again is an event too. */
export function fileOf(event: Event): File | undefined {
  const input = event.target as HTMLInputElement;
  const file = input.files?.[0];
  input.value = "";
  return file;
}

/** Makes the browser download `parts`, joined, as a file with this name and MIME type. */
export function download(name: string, parts: readonly BlobPart[], type = "text/plain"): void {
  const url = URL.createObjectURL(new Blob([...parts], { type }));
  const anchor = document.createElement("a");
  anchor.href = url;
  anchor.download = name;
  anchor.click();
  realClock.after(1000, () => URL.revokeObjectURL(url));
}
