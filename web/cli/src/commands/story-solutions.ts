// `splitbrain story TASK --solution FILE…`: checks students' runs against the teacher's copy of a task.

import { count, errorText, sentence } from "@splitbrain/shared/format.js";
import { type CheckedSolution, checkSolution, storyAsHomework } from "@splitbrain/shared/internal/extras.js";
import { allProgramsIn, taskIn } from "@splitbrain/shared/saved-run.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import { type Outcome, UsageError } from "../command.js";
import { loadEngine } from "../engine.js";
import { nameOf } from "../io/input.js";
import { readSource, type Source } from "../io/source.js";
import { failureText, loadInterpretersFor, orError, playStory, refusal } from "./story-play.js";
import { NoSolution, type Submission, submissionsIn } from "./story-submissions.js";

interface Row {
  readonly name: string;
  readonly label?: string;
  readonly verdict: "solved" | "not solved" | "given up" | "cannot be read";
  /** The number of actions that count against a limit; null unless the task is solved. */
  readonly spent: number | null;
  readonly why: string;
  readonly actions: readonly string[];
}

/** Returns a line for each submission. The exit code is 0 only if all of them solve the task. */
export async function checkSolutions(
  task: Source,
  protocol: Source | undefined,
  operands: readonly string[],
): Promise<Outcome> {
  if (operands.length === 0)
    throw new UsageError(
      "Which solutions? Name them after the task, as in “splitbrain story task.txt --solution run.json”.",
    );
  loadEngine();
  const file = nameOf(task.name);
  const text = readSource(task);
  const played = await playStory(file, text, protocol);
  if ("error" in played) return refusal(file, played);
  const { failure, warnings } = played.value;
  if (failure) return refusal(file, { error: failureText(failure), warnings });
  const handout = orError(() => storyAsHomework(text));
  if ("error" in handout) throw new UsageError(`${file}: ${sentence(handout.error)}`);

  const code = protocol && readSource(protocol);
  const check = async (run: string): Promise<CheckedSolution> => {
    const programs = allProgramsIn(run);
    if (programs.length > 0) await loadInterpretersFor(programs);
    return checkSolution(text, run, taskIn(run), true, code, protocol?.nodes);
  };
  const rows: Row[] = [];
  const notes: string[] = [];
  for (const [i, operand] of operands.entries()) {
    const found = await submissionsIn(operand, i + 1);
    for (const submission of found.submissions) rows.push(await rowOf(submission, check));
    notes.push(...found.notes);
  }

  const idle = rows.find(({ verdict, actions }) => verdict === "solved" && actions.length === 0);
  if (idle) notes.push(`Warning: waiting alone solves this task. ${idle.name} has no action at all.`);

  const solved = rows.filter(({ verdict }) => verdict === "solved").length;
  return {
    lines: [...rows.map(lineOf), "", ...notes, `Solved: ${solved} of ${rows.length}.`],
    json: { file, solutions: rows, notes },
    exitCode: solved === rows.length ? 0 : 1,
  };
}

async function rowOf(
  { name, label, content }: Submission,
  check: (run: string) => Promise<CheckedSolution>,
): Promise<Row> {
  try {
    if (content instanceof Error) throw content;
    const { solved, givenUp, spent, why, actions } = await check(content);
    const unsolved = givenUp ? "given up" : "not solved";
    return { name, label, verdict: solved ? "solved" : unsolved, spent: solved ? spent : null, why, actions };
  } catch (error) {
    // After a trap the engine could give wrong verdicts.
    if (isTrap(error)) throw new UsageError(`${name} has stopped the engine. Check the other runs without it.`);
    const verdict = error instanceof NoSolution ? "not solved" : "cannot be read";
    return { name, label, verdict, spent: null, why: sentence(errorText(error)), actions: [] };
  }
}

function lineOf({ name, label, verdict, spent, why }: Row): string {
  const who = label ? `${name} (${label})` : name;
  return spent === null ? `${who}: ${verdict}. ${why}` : `${who}: ${verdict} in ${count(spent, "action")}.`;
}
