// Looks up stories, protocols and jobs by the names that the page and the command have for them.

import { exampleStories } from "@splitbrain/shared/examples.js";
import {
  type Config,
  EngineError,
  type JobInput,
  type StoryProgram,
  storyFirstRun,
  storyOutline,
  storyProgram,
  unknownWord,
} from "@splitbrain/shared/internal/extras.js";
import { missingTable } from "@splitbrain/shared/jobs/join-tables.js";
import { EXAMPLES, exampleNamed, isBuiltIn } from "@splitbrain/shared/jobs/programs.js";
import { separate } from "@splitbrain/shared/jobs/side-data.js";

const invalidArgument = (message: string): EngineError => new EngineError("invalid-argument", message);

/** Returns the text of a story. */
export async function exampleStory(name: string): Promise<string> {
  const stories = await exampleStories({ storyFirstRun, storyOutline });
  const text = stories.get(name);
  if (text === undefined) throw invalidArgument(unknownWord("a story", name, [...stories.keys()]));
  return text;
}

/** Returns the cluster of a story that has the line `protocol NAME`. */
export function exampleCluster(name: string): Partial<Config> {
  try {
    const { code, nodes } = storyProgram(`protocol ${name}`) as StoryProgram;
    return { servers: 0, clients: 0, workers: 0, protocol: { nodes, script: { code }, quiet: true } };
  } catch (error) {
    const { reason } = error as EngineError;
    throw reason === undefined ? error : invalidArgument(reason);
  }
}

/** Gives a job the program of an example. The inputs that the program opens by name become its side files. */
export function exampleJob(name: string, job: Omit<JobInput, "app">): JobInput {
  if (name === "grep") throw invalidArgument('grep needs a text to look for: write `{ grep: { pattern: "whale" } }`');
  const example = exampleNamed(name);
  if (!example) {
    const names = EXAMPLES.map((known) => known.name);
    throw invalidArgument(unknownWord("an example job", name, names));
  }

  const { code, language, records } = example;
  if (code === null || isBuiltIn(example)) return { ...job, app: name as JobInput["app"] };

  if (!Array.isArray(job.inputs)) throw invalidArgument("`inputs` must be a list of `{ name, text }`");
  const { inputs, side } = separate({ code, language }, job.inputs);
  const names = inputs.map((input) => input.name);
  const missing = missingTable(example, names);
  if (missing) throw invalidArgument(missing);

  const files = Object.fromEntries([...side].map(([file, { text }]) => [file, text]));
  return { ...job, app: { module: { code, language, files } }, inputs: [...inputs], records: job.records ?? records };
}
