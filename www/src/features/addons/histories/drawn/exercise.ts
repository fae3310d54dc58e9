// Makes a question with choices of a generated history. The engine decides which choices are right.

import type { DrawnHistory, DrawnHistoryAnswers } from "@splitbrain/shared/internal/extras.js";
import { extras } from "../../../../engine/extras.js";
import type { Choice, ExerciseForm } from "../../../../ui/exercise-form.js";
import { possibleValues } from "./outcomes.js";

export interface Exercise extends Pick<ExerciseForm, "question" | "input" | "choices"> {
  readonly text: string;
  readonly answers: DrawnHistoryAnswers;
}

const MAX_WRONG_CHOICES = 4;

export async function exerciseOf(seed: number): Promise<Exercise> {
  const text = await extras.textOfHistoryExercise(seed);
  const answers = await extras.askAboutHistory(text);
  const [read] = answers.unknown;
  if (read === undefined) {
    const isLinearizable = answers.outcomes.length > 0;
    const choices: Choice[] = [
      ["Yes", isLinearizable],
      ["No", !isLinearizable],
    ];
    return { text, answers, question: "Is this history linearizable?", input: "radio", choices };
  }

  const right = possibleValues(answers, 0);
  const wrong = (await plausibleValues(answers)).filter((value) => !right.includes(value));
  const offered = [...right, ...wrong.slice(0, MAX_WRONG_CHOICES)];
  // Sorting keeps the position of a choice from giving the answer away.
  const choices = offered.sort().map((value): Choice => [value, right.includes(value)]);
  const question = `Which values can ${answers.names[read]} return? Select all of them.`;
  return { text, answers, question, input: "checkbox", choices };
}

/**
 * Returns what the unknown read could return without the other reads, and then what it could return if all bars
 * overlapped too. So the most tempting wrong values come first.
 */
async function plausibleValues({ drawing, operations, unknown }: DrawnHistoryAnswers): Promise<string[]> {
  const kept = drawing.bars.filter((_, index) => unknown.includes(index) || !operations[index]?.reads);
  const overlapping = kept.map(({ label }, client) => ({ client, label, start: 0, end: 1 }));
  const clients = overlapping.map(({ client }) => `C${client + 1}`);

  const withoutReads = await valuesIn({ ...drawing, bars: kept });
  const withoutTimes = await valuesIn({ ...drawing, clients, bars: overlapping });
  return [...new Set([...withoutReads, ...withoutTimes])];
}

async function valuesIn(drawing: DrawnHistory): Promise<string[]> {
  const text = await extras.textOfHistory(drawing);
  return possibleValues(await extras.askAboutHistory(text), 0);
}
