// Runs and checks the text of a story. If it has a program, the interpreter is loaded first.

import type { CheckedSolution, Handout, Story, StoryProgram, TaskVerdict } from "@splitbrain/shared/internal/engine.js";
import { allProgramsIn, type StoredProgram, taskIn } from "@splitbrain/shared/saved-run.js";
import type { Connection } from "../../engine/connection.js";
import { splitbrain, untilAborted } from "../../engine/extras.js";
import { allowProgramsIn, pythonFor } from "../../engine/interpreters.js";
import type { ListedStory } from "../../engine/stories.js";
import { textsIn } from "../../engine/texts.js";

/** Receives the percentage of its budget that a run has spent. */
export type OnProgress = (percent: number) => void;

/**
 * Runs `work`, which calls the functions of this file. If it is slow, the user sees a progress bar named `label`, and can
 * cancel. It then rejects with `Cancelled`.
 */
export function withProgress<T>(
  connection: Connection,
  label: string,
  work: (onProgress: OnProgress) => Promise<T>,
): Promise<T> {
  return connection.withProgress(label, ({ signal, progress }) => {
    const onProgress = (percent: number) => progress(percent / 100);
    return untilAborted(signal, () => work(onProgress));
  });
}

/** Returns the protocol of a story without running it; null if the story has none. */
export const programOf = ({ text, program }: ListedStory): Promise<StoryProgram | null> =>
  splitbrain.storyProgram(text, program?.code, program?.nodes);

/** Returns a story's own MapReduce programs; undefined if its jobs need no interpreter. */
export const jobProgramsOf = ({ text }: ListedStory): Promise<StoredProgram[] | undefined> =>
  splitbrain.storyJobModules(text);

/**
 * Simulates a story's text, and returns its run with the stops, questions and task. Its protocol's code runs
 * unconfirmed, so ask the user first if the code may be a stranger's.
 */
export async function run(listed: ListedStory, onProgress?: OnProgress): Promise<Story> {
  return splitbrain.story(listed.text, ...(await prepareProtocolArguments(listed)), onProgress);
}

/** Like `run`, with the progress bar of `connection`. */
export const runWithProgress = (connection: Connection, listed: ListedStory, play = run): Promise<Story> =>
  withProgress(connection, "Running the story", (onProgress) => play(listed, onProgress));

/** Like `run`, but a story that fails at a line is returned up to there, with its `failure`. */
export async function attempt(listed: ListedStory, onProgress?: OnProgress): Promise<Story> {
  return splitbrain.attemptStory(listed.text, ...(await prepareProtocolArguments(listed)), onProgress);
}

/** Tries a story's task, and returns it as homework. Rejects if it is not fit for that. */
export const tryTask = (connection: Connection, listed: ListedStory): Promise<Handout> =>
  withProgress(connection, "Trying the task", async (onProgress) =>
    splitbrain.handOut(listed.text, ...(await prepareProtocolArguments(listed)), onProgress),
  );

/** Checks a saved run as homework for the story `listed`. It must not have come with another version of the task. */
export async function checkSolution(
  listed: ListedStory,
  savedRun: string,
  onProgress?: OnProgress,
): Promise<CheckedSolution> {
  return splitbrain.checkSolution(
    listed.text,
    savedRun,
    taskIn(savedRun),
    ...(await prepareToCheck(listed, savedRun)),
    onProgress,
  );
}

/**
 * Checks whether the user's run (`savedRun`) has solved or failed the task of the story `listed`, or is still
 * open.
 */
export async function checkTask(listed: ListedStory, savedRun: string): Promise<TaskVerdict> {
  return splitbrain.checkTask(listed.text, savedRun, ...(await prepareToCheck(listed, savedRun)));
}

/** Like `prepareProtocolArguments`, for a run that may have programs and bundled texts that its story has not. */
async function prepareToCheck(listed: ListedStory, savedRun: string) {
  const [storyHasPrograms, code, nodes] = await prepareProtocolArguments(listed);
  const runHasPrograms = allProgramsIn(savedRun).length > 0;
  if (runHasPrograms) await allowProgramsIn(splitbrain, savedRun);
  const texts = (await textsIn(savedRun)).map(({ text }) => text);
  return [storyHasPrograms || runHasPrograms, code, nodes, texts] as const;
}

/**
 * Loads the interpreter if the story has a program. Returns the last arguments for `story`: whether it has
 * one, and the code and node count that replace the story's own, if any.
 */
async function prepareProtocolArguments(listed: ListedStory) {
  const programs = (await programOf(listed)) ? [] : await jobProgramsOf(listed);
  if (programs) await splitbrain.allowPrograms(await pythonFor(programs));
  return [Boolean(programs), listed.program?.code, listed.program?.nodes] as const;
}
