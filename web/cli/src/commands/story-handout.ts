// `splitbrain story TASK --homework`: tries a task before it is handed out.

import { count, sentence } from "@splitbrain/shared/format.js";
import { handOut } from "@splitbrain/shared/internal/extras.js";
import { withTask } from "@splitbrain/shared/saved-run.js";
import { UsageError } from "../command.js";
import { orError } from "./story-play.js";

/** An action without which the solution still solves the task. */
interface NeedlessAction {
  readonly line: number;
  readonly action: string;
  /** The link to the run without it; null if that is too long for one. */
  readonly link: string | null;
}

export interface TriedTask {
  /** The story as students get it. */
  readonly homework: string;
  readonly needless: readonly NeedlessAction[];
  readonly untried: number;
}

/** Throws a `UsageError` if the task is not fit to be handed out. The story's interpreters must be loaded. */
export async function tryTask(
  file: string,
  text: string,
  linkTo: (content: string) => Promise<string | null>,
): Promise<TriedTask> {
  const tried = orError(() => handOut(text, true));
  if ("error" in tried) throw new UsageError(`${file}: ${sentence(tried.error)}`);

  const { text: homework, untried } = tried.value;
  const needless: NeedlessAction[] = [];
  for (const { line, action, run } of tried.value.needless)
    needless.push({ line, action, link: await linkTo(withTask(run, homework)) });
  return { homework, needless, untried };
}

/** Returns the lines that tell the teacher what the trial has found. */
export function trialLines({ needless, untried }: TriedTask): string[] {
  const lines = needless.flatMap(({ line, action, link }) => [
    `Line ${line}: the task is also solved without this action: ${action}`,
    ...(link === null ? [] : [`Watch that run: ${link}`]),
    "",
  ]);
  if (untried > 0)
    lines.push(`The solution is long, so the task was not tried without ${count(untried, "action")} of it.`, "");
  return lines;
}
