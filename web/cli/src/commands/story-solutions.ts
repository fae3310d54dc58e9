// `splitbrain story TASK --solution FILE…`: checks students' runs against the teacher's copy of a task.

import { existsSync } from "node:fs";
import { decodeLossy, withLineFeeds } from "@splitbrain/shared/decode.js";
import { count, errorText, sentence } from "@splitbrain/shared/format.js";
import { allProgramsIn, taskIn } from "@splitbrain/shared/saved-run.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import { type CheckedSolution, checkSolution, storyAsHomework } from "splitbrain/extras";
import { type Outcome, UsageError } from "../command.js";
import { loadEngine } from "../engine.js";
import { forEngine, orNamedRefusal } from "../io/encoding.js";
import { decodeText, MAX_TEXT, nameOf, readBytes } from "../io/input.js";
import { readSource, type Source } from "../io/source.js";
import { type FoundLink, linksIn } from "./story-links.js";
import { failureText, loadInterpretersFor, orError, playStory, refusal } from "./story-play.js";

/** One run that was handed in. */
interface Submission {
  readonly name: string;
  /** The saved run, or why it cannot be read. */
  readonly content: string | Error;
}

interface Row {
  readonly name: string;
  readonly verdict: "solved" | "not solved" | "given up" | "cannot be read";
  /** The number of actions that count against a limit; null unless the task is solved. */
  readonly spent: number | null;
  readonly why: string;
  readonly actions: readonly string[];
}

/** Returns a line for each run. The exit code is 0 only if all of them solve the task. */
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
  for (const [i, operand] of operands.entries())
    for (const submission of await submissionsIn(operand, i + 1)) rows.push(await rowOf(submission, check));

  const solved = rows.filter(({ verdict }) => verdict === "solved").length;
  return {
    lines: [...rows.map(lineOf), "", `Solved: ${solved} of ${rows.length}.`],
    json: { file, solutions: rows },
    exitCode: solved === rows.length ? 0 : 1,
  };
}

/** Returns the runs in an operand, which is a link, a saved run, or a file with links. */
async function submissionsIn(operand: string, position: number): Promise<Submission[]> {
  const [typed] = existsSync(operand) ? [] : await linksIn(operand);
  if (typed) return [{ name: `link ${position}`, content: runIn(typed) }];

  const name = nameOf(operand);
  let text: string;
  try {
    text = readSubmissions(operand);
  } catch (error) {
    return [
      { name, content: new Error(errorText(error).replace(`${name} cannot be read: `, "").replace(`${name}: `, "")) },
    ];
  }
  // The input of a job may quote a link.
  if (isJson(text)) return [{ name, content: text }];

  const links = await linksIn(text);
  if (links.length === 0) return [{ name, content: new Error("it is not a saved run, and has no link to one") }];
  // A reply quotes the link that was handed out.
  const runs = links.filter((link) => !isStory(link));
  const told = runs.length > 0 ? runs : links;
  return told.map((link) => ({ name: told.length > 1 ? `${name}:${link.line}` : name, content: runIn(link) }));
}

/** Links are ASCII, so a class sheet is read whatever the encoding of its names. A saved run needs every byte. */
function readSubmissions(file: string): string {
  const bytes = forEngine(readBytes(file, MAX_TEXT));
  const text = orNamedRefusal(nameOf(file), () => decodeLossy(bytes));
  return isJson(text) ? decodeText(file, bytes) : withLineFeeds(text);
}

const isJson = (text: string): boolean => text.trimStart().startsWith("{");

const isStory = ({ content }: FoundLink): boolean => typeof content === "string" && !isJson(content);

const runIn = (link: FoundLink): string | Error =>
  isStory(link) ? new Error("this link has only a story. Ask for the link of “Share your solution”") : link.content;

async function rowOf({ name, content }: Submission, check: (run: string) => Promise<CheckedSolution>): Promise<Row> {
  try {
    if (content instanceof Error) throw content;
    const { solved, givenUp, spent, why, deeds } = await check(content);
    const unsolved = givenUp ? "given up" : "not solved";
    return { name, verdict: solved ? "solved" : unsolved, spent: solved ? spent : null, why, actions: deeds };
  } catch (error) {
    // After a trap the engine could give wrong verdicts.
    if (isTrap(error)) throw new UsageError(`${name} has stopped the engine. Check the other runs without it.`);
    return { name, verdict: "cannot be read", spent: null, why: sentence(errorText(error)), actions: [] };
  }
}

const lineOf = ({ name, verdict, spent, why }: Row): string =>
  spent === null ? `${name}: ${verdict}. ${why}` : `${name}: ${verdict} in ${count(spent, "action")}.`;
