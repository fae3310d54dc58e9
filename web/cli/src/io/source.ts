// A story or a protocol that the user names: a file, or one of our examples.

import { existsSync, statSync } from "node:fs";
import { isAbsolute } from "node:path";
import { nodesOfExample } from "@splitbrain/shared/examples/protocol-index.js";
import { exampleProtocols, exampleStories } from "@splitbrain/shared/examples.js";
import { sentence } from "@splitbrain/shared/format.js";
import { storyFirstRun, storyOutline, unknownWord } from "@splitbrain/shared/internal/extras.js";
import { UsageError } from "../command.js";
import { loadEngine } from "../engine.js";
import { readText, STANDARD_INPUT } from "./input.js";

export interface Source {
  /** The path or the example's name, as the user typed it. */
  readonly name: string;
  /** The text of an example. A file has none, because `--watch` reads it anew each time. */
  readonly example?: string;
  /** The number of nodes of an example protocol. */
  readonly nodes?: number;
}

export const ABOUT_STORIES = "“splitbrain story --list” lists the examples.";
export const ABOUT_PROTOCOLS = "“splitbrain search --help” lists the examples.";

/** Returns the texts of our stories by their names. */
export function ourStories(): Promise<ReadonlyMap<string, string>> {
  loadEngine();
  return exampleStories({ storyFirstRun, storyOutline });
}

/** Finds a story. Throws `UsageError` for a mistyped name. */
export const storyNamed = (name: string): Promise<Source> => find(name, "story", ourStories, ABOUT_STORIES);

/** Finds a protocol. Throws `UsageError` for a mistyped name. */
export async function protocolNamed(name: string): Promise<Source> {
  const source = await find(name, "protocol", exampleProtocols, ABOUT_PROTOCOLS);
  return source.example === undefined ? source : { ...source, nodes: nodesOfExample(name) };
}

/** Returns the present text. Throws `UsageError` if a file cannot be read. */
export const readSource = ({ name, example }: Source): string => example ?? readText(name);

/** Returns the paths of those sources that are files. */
export const filesAmong = (sources: readonly Source[]): string[] =>
  sources.filter(({ example }) => example === undefined).map(({ name }) => name);

/** Returns the error that offers the nearest of the `names`. `listing` says where to find them all. */
export function unknownExample(name: string, kind: string, names: string[], listing: string): UsageError {
  loadEngine();
  const problem = unknownWord(`a file or an example ${kind}`, name, names);
  return new UsageError(`${sentence(problem)} ${listing}`);
}

/** A file wins over an example of the same name. A folder does not, because many users have one called `raft`. */
async function find(
  name: string,
  kind: string,
  loadExamples: () => Promise<ReadonlyMap<string, string>>,
  listing: string,
): Promise<Source> {
  const canOnlyBeFile = name === STANDARD_INPUT || isAbsolute(name) || /[.*?]/.test(name);
  const exists = existsSync(name);
  if (canOnlyBeFile || (exists && !statSync(name).isDirectory())) return { name };

  const examples = await loadExamples();
  const example = examples.get(name);
  if (example === undefined && !exists) throw unknownExample(name, kind, [...examples.keys()], listing);
  return { name, example };
}
