// What a diagnosis is made from, what it results in, and the phrases that all diagnoses share.

import { cut, seconds } from "@splitbrain/shared/format.js";
import type { TestHistory } from "./history.js";
import type { RandomStrings } from "./random-strings.js";

export interface Finding {
  /** A short stable phrase by which failures are counted. */
  readonly cause: string;
  /** One or two sentences without the last full stop. If they are missing, the test's own message is clear enough. */
  readonly why?: string;
}

/** A message with which a test has failed. */
export interface Message {
  /** All its lines, without the file and the indentation that Go adds. */
  readonly text: string;
  /** The virtual time in microseconds. */
  readonly at: number;
}

/** What is known about a run besides the message. */
export interface Evidence {
  /** Returns the shard of a key; null if the service has no shards. */
  readonly shardOf: (key: string) => number | null;
  readonly strings: RandomStrings;
  readonly history: TestHistory | null;
}

const MAX_SHOWN_CHARS = 24;

export const LOST = "the answer is stale, or the write is lost";

/** Shortens a key or a value for the name of an operation. */
export const short = (text: string): string => (text === "" ? '""' : cut(text, MAX_SHOWN_CHARS));

/** Quotes a value that was read. Of a long one it shows the end, where appends go. */
export const quoted = (value: string): string =>
  value === "" ? "an empty string" : `“${value.length > MAX_SHOWN_CHARS ? "…" : ""}${value.slice(-MAX_SHOWN_CHARS)}”`;

/** Returns “ (shard 3)” for a key of a sharded service, and nothing for any other key. */
export function inShard(key: string, { shardOf }: Pick<Evidence, "shardOf">): string {
  const shard = shardOf(key);
  return shard === null ? "" : ` (shard ${shard})`;
}

/** Begins a sentence about the get that a message complains of: `At 1.200 s “get k” (shard 3) returns`. */
export const getReturns = (key: string, { at }: Message, evidence: Evidence): string =>
  `At ${seconds(at)} “get ${short(key)}”${inShard(key, evidence)} returns`;
