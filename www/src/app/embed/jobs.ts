// The commands of an author's text for MapReduce jobs: `run` and `follow`.

import { EXAMPLES, exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import type { Connection } from "../../engine/connection.js";
import { unknownWord } from "../../engine/unknown-word.js";
import { runDraft } from "../../features/mapreduce/run.js";
import { jobStateOf } from "../../features/mapreduce/state.js";

/** Follows a key through the job. Without a key it follows none. */
export function follow(connection: Connection, key: string): void {
  jobStateOf(connection).follow(key === "" ? null : key);
}

/** Runs the example program with this name on its sample. Without a name it runs the job that the reader has set up. */
export async function run(connection: Connection, name: string): Promise<void> {
  if (name !== "") {
    // In a link a space stands for a hyphen.
    const example = exampleNamed(name.replaceAll(" ", "-"));
    const names = EXAMPLES.map((one) => one.name);
    if (!example) throw await unknownWord("an example program", name, names);
    jobStateOf(connection).chooseProgram(example.name);
  }
  if (!(await runDraft(connection)))
    throw new Error("The job could not be run. The panel “mapreduce” shows the reason.");
}
