// When playback under load pauses by itself.

import type { Frame } from "splitbrain";
import { hasConcurrentRequests } from "./view.js";

/** With 1,000 open requests, this many steps can take hundreds of megabytes. */
const STEPS_BETWEEN_PAUSES = 1_000_000;

const pausesUntil = ({ end }: Frame): number => Math.floor(end.step / STEPS_BETWEEN_PAUSES);

/**
 * Returns true if playback should pause between two frames, because a load that nobody stops would exhaust the memory.
 */
export const isDueForPause = (before: Frame, after: Frame): boolean =>
  hasConcurrentRequests(after) && pausesUntil(after) > pausesUntil(before);
