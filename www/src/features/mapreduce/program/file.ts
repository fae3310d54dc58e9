// A program as files.

import { list } from "@splitbrain/shared/format.js";
import type { InputText } from "@splitbrain/shared/internal/engine.js";
import type { Source } from "@splitbrain/shared/jobs/read.js";
import { isBuiltIn, scriptsOf } from "@splitbrain/shared/jobs/scripts.js";
import type { Connection } from "../../../engine/connection.js";
import { download } from "../../../ui/dom/dom.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { isPythonFile } from "../../../ui/files/listing.js";
import { checkSize, type EncodingQuestion, readText } from "../../../ui/files/read.js";
import { readOrAsk } from "../input/read.js";
import { OWN_PROGRAM } from "../job-draft.js";
import { zipped } from "../records/archive.js";
import { jobStateOf } from "../state.js";
import { programFilesOf } from "./commands.js";
import { withPythonFiles } from "./python-files.js";

/**
 * Makes a file the user's own program, and sets the earlier one aside. Throws an error for the user if the file cannot
 * be read.
 */
export async function openProgramFile(connection: Connection, file: File): Promise<void> {
  replaceProgram(connection, await readText(file, LIMITS.jobProgram));
}

function replaceProgram(connection: Connection, text: string): void {
  const state = jobStateOf(connection);
  // The user still has the file, so its text need not be set aside later.
  state.own.supplied.add(text);
  state.replaceProgram({ code: text, language: "javascript" });
}

/**
 * Puts files in Python, or one in JavaScript, into the user's own program. Throws an error for the user, and changes
 * nothing, if one cannot be read.
 */
export async function openProgramFiles(
  connection: Connection,
  sources: readonly Source[],
  signal: AbortSignal,
  question: EncodingQuestion,
): Promise<void> {
  const limit = LIMITS.jobProgram;
  checkSize({ name: "The code", size: sources.reduce((sum, { size }) => sum + size, 0) }, limit);
  const { files, bad } = await readOrAsk(sources, { question, signal, maxBytes: limit.bytes });
  if (signal.aborted) return;
  if (bad[0]) throw new Error(`${bad[0].name} was not opened. ${bad[0].problem}`);
  const brought = files.map(({ name, text }) => ({ name: name.slice(name.lastIndexOf("/") + 1), text }));
  const twice = brought.find(({ name }, i) => brought.findIndex((one) => one.name === name) < i);
  if (twice) throw new Error(`Several files are named ${twice.name}. Choose the files of one job.`);

  const state = jobStateOf(connection);
  const asides = state.own.draft.asides.length;
  const opened = brought.every(isPythonFile) ? takePython(connection, brought) : takeJavaScript(connection, brought);
  const aside = state.own.draft.asides.length > asides ? ["The earlier one is set aside below the editor."] : [];
  const settings = state.draft.settings[OWN_PROGRAM]?.trim() ? ["Your Hadoop settings still apply."] : [];
  const fileNotes = files.flatMap(({ name, notes = [] }) => notes.map((note) => `${name}: ${note}`));
  connection.showNotice([opened, ...aside, ...settings, ...fileNotes].join(" "));
}

/** Replaces the program, and returns a sentence that says so. */
function takeJavaScript(connection: Connection, brought: readonly InputText[]): string {
  const [program, other] = brought;
  if (!program || other)
    throw new Error(
      `There are several programs: ${list(brought.map(({ name }) => name))}. Choose one, with its input.`,
    );
  replaceProgram(connection, program.text);
  return `Your program is ${program.name}.`;
}

/** Merges the files into the program, and returns sentences that say what it now consists of. */
function takePython(connection: Connection, brought: readonly InputText[]): string {
  const state = jobStateOf(connection);
  const before = state.draft.program === OWN_PROGRAM && state.isPython ? state.own.version.code : "";
  const present = before ? scriptsOf(before) : [];
  const code = withPythonFiles(present, brought);
  const isWhole = code === withPythonFiles([], brought);
  // The earlier program is set aside only if it loses code that no file has supplied.
  const { supplied } = state.own;
  if (present.every(({ text }) => code.includes(text.trim()) || supplied.has(text.trim()))) supplied.add(before);
  for (const { text } of brought) supplied.add(text.trim());
  const names = (text: string) => list(scriptsOf(text).map(({ name }) => name));
  const isNewVersion = before !== "" && (!isWhole || names(code) === names(before));
  state.replaceProgram({ code, language: "python" }, isNewVersion ? state.program : undefined);
  const opened = isWhole ? "" : `Opened ${list(brought.map(({ name }) => name))}. `;
  return `${opened}Your program is ${names(code)}.`;
}

/** Several files are saved as one archive. Never rejects: a notice says what went wrong. */
export async function saveProgram(connection: Connection): Promise<void> {
  const { draft, program, isPython } = jobStateOf(connection);
  if (!isPython) return download(programFilesOf(draft, program).join(), [program.code], "text/javascript");

  // Code below `cat` is a mistake, but it is the user's work.
  const files = scriptsOf(program.code).filter(({ name, text }) => !isBuiltIn(name) || text.trim() !== "");
  const [first, second] = files;
  if (!first) return connection.showNotice("This program needs no file. The tab Shell has its command.");
  if (!second) return download(first.name, [first.text], "text/x-python");
  await zipped(files).then((zip) => download("program.zip", [zip], "application/zip"), connection.showError);
}
