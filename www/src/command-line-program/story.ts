// `splitbrain story`: runs a story, and prints its narration and its link. A *story* is a text file that scripts a run and narrates it.
// Its *beats* are the paragraphs of the narration. A story *holds* if it has no mistake and the run goes as it says.

import { watchFile } from "node:fs";
import init, { type Story, setProtocolInterpreter, story, storyProgram } from "splitbrain/extras";
import { decodeText } from "../parse-and-format/decode.js";
import { count, errorText, seconds } from "../parse-and-format/format.js";
import { encode, STORY } from "../view-model/share.js";
import { bytesOf, flag, interruption, Misuse, type Outcome, oneFile, parsed, text } from "./command.js";

/** Runs the story file that the command-line arguments `args` name; with `--watch`, again after each change. */
export async function run(args: readonly string[]): Promise<Outcome> {
  const { values, positionals } = parsed(args, { base: text, protocol: text, watch: flag });
  const file = oneFile(positionals, "story", "story lost-leader.txt");
  const base = values.base === undefined ? "" : parseBaseUrl(values.base);
  await init();
  const first = await runStory(file, base, values.protocol);
  if (!values.watch) return first;

  const files = values.protocol === undefined ? [file] : [file, values.protocol];
  // Prints a result, and says that the command now waits for a change.
  const show = (text: string) =>
    console.log(`${text}\n\nWaiting for ${files.join(" or ")} to change. Ctrl+C ends it.\n`);
  // Runs the story again after a change, and prints its result or error.
  const rerun = async () => show(await runStory(file, base, values.protocol).then(({ text }) => text, errorText));
  // The path is watched, not the file, because many editors save by putting a new file in the place of the old one.
  for (const path of files) watchFile(path, { interval: 200 }, rerun);
  show(first.text);
  return { text: "", exitCode: await interruption() };
}

/** Checks that the value of `--base` is an HTTP or HTTPS URL, and returns it without its fragment. */
function parseBaseUrl(given: string): string {
  if (!/^https?:\/\//i.test(given) || !URL.canParse(given))
    throw new Misuse(`--base is the address of the page, such as http://127.0.0.1:8080/, not “${given}”.`);
  return new URL(given).href.replace(/#.*/, "");
}

/** Loads the interpreter of protocols. Only a story that has one needs it. */
async function loadInterpreter(): Promise<void> {
  const script = await import("splitbrain/script");
  await script.default();
  setProtocolInterpreter(script.runProtocol);
}

/**
 * Runs a story file, with the program in the file `protocol` if one is named. Returns its narration and its link to the
 * page at `base`, or its error with exit code 1.
 */
async function runStory(file: string, base: string, protocol: string | undefined): Promise<Outcome> {
  const bytes = bytesOf(file);
  const program = protocol === undefined ? undefined : bytesOf(protocol);
  try {
    const text = decodeText(bytes);
    const code = program && decodeText(program);
    if (storyProgram(text, code)) await loadInterpreter();
    // `true` allows the story's own protocol code to run.
    const lines = narrationLines(story(text, true, code));
    // A link has only the story, so it would show another program, or none.
    if (program) return { text: [...lines, "", `The story holds with ${protocol}.`].join("\n"), exitCode: 0 };
    const link = await encode(text).then(
      (code) => `Its link:\n${base}${STORY}${code}`,
      () => "It is too long for a link: put its file beside your page.",
    );
    return { text: [...lines, "", `The story holds. ${link}`].join("\n"), exitCode: 0 };
  } catch (error) {
    return { text: `${file}: ${errorText(error)}\n\nThe story does not hold.`, exitCode: 1 };
  }
}

/** Returns the lines to print for a story: the title, the paragraphs and questions in order of time, then the task. */
function narrationLines({ title, beats, questions, take, goal, corrected }: Story): string[] {
  // Formats a line with a right-aligned label, such as a time, before its text.
  const row = (label: string, text: string) => `${label.padStart(10)}  ${text}`;
  const asked = questions.map(({ at, step, text, choices }) => ({
    at,
    step,
    text: [text, ...choices.map(({ text, right }) => row("", `${right ? "✓" : "✗"} ${text}`))].join("\n"),
  }));
  // `take` is the sentence to remember, and `goal.par` is the number of actions in the task's solution.
  const moments = [...beats, ...asked].sort((a, b) => a.step - b.step || a.at - b.at);
  return [
    title,
    ...moments.map(({ at, text }) => row(seconds(at), text)),
    ...(take ? [row("Take", take)] : []),
    ...(goal ? [row("Task", `${goal.task} The solution needs ${count(goal.par, "act")}.`)] : []),
    ...(corrected ? [row("Note", corrected)] : []),
  ];
}
