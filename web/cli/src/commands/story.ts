// `splitbrain story`: runs a story, and prints its narration and its link.

import { exampleStories } from "@splitbrain/shared/examples.js";
import { count, errorText, seconds, sentence } from "@splitbrain/shared/format.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { encode, STORY } from "@splitbrain/shared/link.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import {
  EngineError,
  type Explanation,
  type Story,
  setInterpreter,
  story,
  storyJobModules,
  storyProgram,
} from "splitbrain/extras";
import type { Arguments } from "../arguments.js";
import { errorLines, interruptible, type Outcome, oneFile, UsageError } from "../command.js";
import { loadEngine, loadInterpreter, loadScript } from "../engine.js";
import { nameOf } from "../io/input.js";
import { ABOUT_STORIES, filesAmong, protocolNamed, readSource, type Source, storyNamed } from "../io/source.js";
import { print, printNote } from "../io/terminal.js";
import { nextSave, refuseUnwatchable } from "../io/watch.js";
import { baseOf } from "../option-values.js";
import { detailLines, explanationsOf } from "./story-explanations.js";

/** One run of a story. It has `explanations` with `--explain`. */
type Told = Story & { readonly explanations?: readonly Explanation[] };

/** Runs the story that the arguments name; with `--watch`, again after each change. */
export async function run({ values, operands, given }: Arguments<"story">): Promise<Outcome> {
  if (values.list) {
    const hasMore = operands.length > 0 || given.some((option) => option !== "list" && option !== "json");
    if (hasMore) throw new UsageError("--list runs no story. Use it alone, or with --json.");
    return listExamples();
  }

  const source = await storyNamed(oneFile(operands, "story", "story lost-leader.txt", ABOUT_STORIES));
  const protocol = values.protocol === undefined ? undefined : await protocolNamed(values.protocol);
  const base = values.base === undefined ? "" : baseOf(values.base);
  const files = filesAmong(protocol ? [source, protocol] : [source]);
  if (values.watch) refuseUnwatchable(files, values.json);
  loadEngine();
  const play = () => runStory(source, base, protocol, Boolean(values.explain));
  const first = await play();
  if (!values.watch) return first;

  return interruptible(async (interrupted) => {
    for (let round = 0; !interrupted.aborted; round++) {
      // The files are watched before the result is printed, so that a quick save is not missed.
      const saved = nextSave(() => files, interrupted);
      const lines = round === 0 ? first.lines : await play().then(({ lines }) => lines, errorLines);
      await print([...lines, "", `Waiting for ${files.join(" or ")} to change. Ctrl+C ends it.`, ""]);
      await saved;
    }
    return { lines: [], exitCode: 0 };
  });
}

async function listExamples(): Promise<Outcome> {
  const examples = [...(await exampleStories())];
  // `with/RULE` would repeat the row of `without/RULE`.
  const distinct = examples.filter(([name]) => !name.startsWith("with/"));
  const stories = distinct.map(([name, text]) => ({ name, title: /^title (.+)$/m.exec(text)?.[1] ?? "" }));
  const width = Math.max(...stories.map(({ name }) => name.length));
  return { lines: stories.map(({ name, title }) => `${name.padEnd(width)}  ${title}`), json: { stories }, exitCode: 0 };
}

/** Returns what the engine returns, or its message about an error in the story. A trap of the engine is thrown. */
function orError<Value>(work: () => Value): { value: Value } | { error: string; warnings: Story["warnings"] } {
  try {
    return { value: work() };
  } catch (error) {
    if (isTrap(error)) throw error;
    return { error: errorText(error), warnings: error instanceof EngineError ? error.warnings : [] };
  }
}

/**
 * Runs a story, with the program `protocol` if one is named. Returns its narration and its link to the
 * page at `base`, or its error with exit code 1.
 */
async function runStory(
  source: Source,
  base: string,
  protocol: Source | undefined,
  explains: boolean,
): Promise<Outcome> {
  const file = nameOf(source.name);
  const text = readSource(source);
  const code = protocol && readSource(protocol);
  const program = orError(() => storyProgram(text, code, protocol?.nodes));
  const jobModules = storyJobModules(text);
  if (jobModules?.some((module) => languageOf(module) === "python")) await loadBothInterpreters();
  else if (("value" in program && program.value) || jobModules) loadInterpreter();
  // `true` allows the story's own code to run.
  const result = "error" in program ? program : orError(() => story(text, true, code, protocol?.nodes));
  const { warnings = [] } = "error" in result ? result : result.value;
  await printNote(warnings.map(({ line, text }) => `${file}: line ${line}: warning: ${sentence(text)}`));
  if ("error" in result)
    return {
      lines: [`${file}: ${result.error}`, "", "The story does not hold."],
      json: { file, holds: false, error: result.error, warnings },
      exitCode: 1,
    };

  // A link has only the story, so with `--protocol` it would show another program, or none.
  const link = protocol === undefined ? await linkTo(source, text, base) : null;
  const closing =
    protocol !== undefined
      ? [`The story holds with ${nameOf(protocol.name)}.`]
      : link === null
        ? ["The story holds. It is too long for a link: put its file beside your page."]
        : ["The story holds. Its link:", link];
  const tell = (run: Story): Told => (explains ? { ...run, explanations: explanationsOf(run) } : run);
  const first = tell(result.value);
  const second = first.again && tell(first.again.story);

  const { title, beats, questions, take, goal, corrected, explanations } = first;
  const again = second && {
    rule: first.again?.rule,
    beats: second.beats,
    take: second.take,
    explanations: second.explanations,
  };
  return {
    lines: [...narrationLines(first, second), "", ...closing],
    json: { file, holds: true, title, beats, questions, take, goal, corrected, again, link, warnings, explanations },
    exitCode: 0,
  };
}

/** The engine says only that a story's job has failed, so a timeout is also printed. */
async function loadBothInterpreters(): Promise<void> {
  loadInterpreter();
  const { withPython } = await import("@splitbrain/python/interpreter.js");
  const { loadPython } = await import("../python.js");
  const python = await loadPython((message) => void printNote([`Python was stopped: ${message}.`]));
  setInterpreter(withPython(loadScript().run, python));
}

/** Returns the link to a story; null if it is too long for one. */
async function linkTo({ name, example }: Source, text: string, base: string): Promise<string | null> {
  const reference = example === undefined ? await encode(text).catch(() => null) : name;
  return reference === null ? null : `${base}${STORY}${reference}`;
}

/** Returns the lines to print for a story: its title, and its one or two runs. */
function narrationLines(first: Told, second: Told | undefined): string[] {
  const { title, again } = first;
  if (!again || !second) return [title, ...runLines(first)];
  const without = ["", `Without the rule ${again.rule}:`, ...runLines(first)];
  return [title, ...without, "", `With the rule ${again.rule}:`, ...runLines(second)];
}

/** Returns the lines to print for a run: the explanations, paragraphs and questions in order of time, then the task. */
function runLines({ beats, questions, take, goal, corrected, explanations = [] }: Told): string[] {
  const row = (label: string, text: string) => `${label.padStart(10)}  ${text}`;
  // A step comes before what is said after it. The sort keeps that order.
  const moments = [
    ...explanations.map((one) => ({ ...one, text: one.title, details: detailLines(one).map((line) => `  ${line}`) })),
    ...beats.map((beat) => ({ ...beat, details: [] })),
    ...questions.map((one) => ({
      ...one,
      details: one.choices.map(({ text, right }) => `${right ? "✓" : "✗"} ${text}`),
    })),
  ];
  // `take` is the sentence to remember, and `goal.par` is the number of actions in the task's solution.
  return [
    ...moments
      .sort((a, b) => a.step - b.step || a.at - b.at)
      .flatMap(({ at, text, details }) => [row(seconds(at), text), ...details.map((line) => row("", line))]),
    ...(take ? [row("Takeaway", take)] : []),
    ...(goal ? [row("Task", `${goal.task} The solution needs ${count(goal.par, "action")}.`)] : []),
    ...(corrected ? [row("Note", corrected)] : []),
  ];
}
