// `splitbrain story`: runs a story, and prints its narration and its link.

import { count, seconds } from "@splitbrain/shared/format.js";
import { type Explanation, type Story, storyOutline } from "@splitbrain/shared/internal/extras.js";
import { encode, STORY } from "@splitbrain/shared/link.js";
import type { Arguments } from "../arguments.js";
import { errorLines, interruptible, type Outcome, oneFile, UsageError } from "../command.js";
import { loadEngine } from "../engine.js";
import { nameOf } from "../io/input.js";
import {
  ABOUT_STORIES,
  filesAmong,
  ourStories,
  protocolNamed,
  readSource,
  type Source,
  storyNamed,
} from "../io/source.js";
import { print } from "../io/terminal.js";
import { nextSave, refuseUnwatchable } from "../io/watch.js";
import { baseOf } from "../option-values.js";
import { detailLines, explanationsOf } from "./story-explanations.js";
import { trialLines, tryTask } from "./story-handout.js";
import { failureText, playStory, refusal } from "./story-play.js";
import { checkSolutions } from "./story-solutions.js";

const LABEL_WIDTH = 10;

interface Options {
  /** The address of the page, for the link. */
  readonly base: string;
  /** The program that runs in place of the story's own. */
  readonly protocol: Source | undefined;
  readonly explains: boolean;
  readonly isHomework: boolean;
}

/** One run of a story. It has `explanations` with `--explain`. */
type ExplainedStory = Story & { readonly explanations?: readonly Explanation[] };

/** Runs the story that the arguments name; with `--watch`, again after each change. */
export async function run({ values, operands, given }: Arguments<"story">): Promise<Outcome> {
  if (values.list) {
    const hasMore = operands.length > 0 || given.some((option) => option !== "list" && option !== "json");
    if (hasMore) throw new UsageError("--list runs no story. Use it alone, or with --json.");
    return listExamples();
  }

  const stories = values.solution ? operands.slice(0, 1) : operands;
  const source = await storyNamed(oneFile(stories, "story", "story lost-leader.txt", ABOUT_STORIES));
  const protocol = values.protocol === undefined ? undefined : await protocolNamed(values.protocol);
  if (values.solution) {
    const other = given.find((option) => !["solution", "protocol", "json"].includes(option));
    if (other) throw new UsageError(`--solution prints only verdicts. Leave out --${other}.`);
    return checkSolutions(source, protocol, operands.slice(1));
  }
  if (values.homework && protocol)
    throw new UsageError("A link cannot hold the program of --protocol. For homework, put it into the story.");

  const base = values.base === undefined ? "" : baseOf(values.base);
  const files = filesAmong(protocol ? [source, protocol] : [source]);
  if (values.watch) refuseUnwatchable(files, values.json);
  loadEngine();
  const play = () => runStory(source, { base, protocol, explains: values.explain, isHomework: values.homework });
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
  const examples = [...(await ourStories())];
  // `with/RULE` would repeat the row of `without/RULE`.
  const distinct = examples.filter(([name]) => !name.startsWith("with/"));
  const stories = distinct.map(([name, text]) => ({ name, title: storyOutline(text).title }));
  const width = Math.max(...stories.map(({ name }) => name.length));
  return { lines: stories.map(({ name, title }) => `${name.padEnd(width)}  ${title}`), json: { stories }, exitCode: 0 };
}

/** Runs a story. Returns its narration and its link, or with exit code 1 its error and what led to it. */
async function runStory(source: Source, { base, protocol, explains, isHomework }: Options): Promise<Outcome> {
  const file = nameOf(source.name);
  const text = readSource(source);
  const played = await playStory(file, text, protocol);
  if ("error" in played) return refusal(file, played);

  const story = played.value;
  const { failure, warnings = [] } = story;
  const withExplanations = (run: Story): ExplainedStory =>
    explains ? { ...run, explanations: explanationsOf(run) } : run;
  const first = withExplanations(story);
  // A link has only the story, so with `--protocol` it would show another program, or none.
  const linkTo = async (shown: string, name?: string) => (protocol ? null : linkOf(shown, base, name));
  if (failure) {
    const { beats, questions, explanations } = first;
    const link = await linkTo(text);
    const { lines, json } = refusal(file, { error: failureText(failure), warnings });
    const expected = `${`Line ${failure.line}`.padStart(LABEL_WIDTH)}  ${failure.text}`;
    const watch = link === null ? [] : ["", "Watch the run at this line:", link];
    return {
      lines: [...narrationLines(first, undefined), expected, "", ...lines.slice(0, 1), ...watch, ...lines.slice(1)],
      json: { ...json, line: failure.line, beats, questions, link, explanations },
      exitCode: 1,
    };
  }

  const tried = isHomework ? await tryTask(file, text, linkTo) : null;
  const link = await (tried ? linkTo(tried.homework) : linkTo(text, source.example && source.name));
  const closing =
    protocol !== undefined
      ? [`The story holds with ${nameOf(protocol.name)}.`]
      : link === null
        ? ["The story holds. It is too long for a link: put its file beside your page."]
        : [
            isHomework ? "The story holds. Its link for homework, without the solution:" : "The story holds. Its link:",
            link,
          ];
  const second = first.again && withExplanations(first.again.story);

  const { title, beats, questions, take, goal, corrected, explanations } = first;
  const again = second && {
    rule: first.again?.rule,
    beats: second.beats,
    take: second.take,
    explanations: second.explanations,
  };
  const holding = { file, holds: true, title, beats, questions, take, goal, corrected, again, link };
  return {
    lines: [...narrationLines(first, second), "", ...(tried ? trialLines(tried) : []), ...closing],
    json: { ...holding, ...tried, warnings, explanations },
    exitCode: 0,
  };
}

/** Returns the link to a story, by its `name` if it is one of ours; null if it is too long for one. */
async function linkOf(text: string, base: string, name?: string): Promise<string | null> {
  const reference = name ?? (await encode(text).catch(() => null));
  return reference === null ? null : `${base}${STORY}${reference}`;
}

/** Returns the lines to print for a story: its title, and its one or two runs. */
function narrationLines(first: ExplainedStory, second: ExplainedStory | undefined): string[] {
  const { title, again } = first;
  if (!again || !second) return [title, ...runLines(first)];
  const without = ["", `Without the rule ${again.rule}:`, ...runLines(first)];
  return [title, ...without, "", `With the rule ${again.rule}:`, ...runLines(second)];
}

/** Returns the lines to print for a run: the explanations, paragraphs and questions in order of time, then the task. */
function runLines({ beats, questions, take, goal, corrected, explanations = [] }: ExplainedStory): string[] {
  const row = (label: string, text: string) => `${label.padStart(LABEL_WIDTH)}  ${text}`;
  // A step comes before what is said after it. The sort keeps that order.
  const moments = [
    ...explanations.map((one) => ({ ...one, text: one.title, details: detailLines(one).map((line) => `  ${line}`) })),
    ...beats.map((paragraph) => ({ ...paragraph, details: [] })),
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
    ...(goal
      ? [
          row(
            "Task",
            `${goal.task} The solution ${goal.solution ? `needs ${count(goal.par, "action")}` : "is withheld"}.`,
          ),
        ]
      : []),
    ...(corrected ? [row("Note", corrected)] : []),
  ];
}
