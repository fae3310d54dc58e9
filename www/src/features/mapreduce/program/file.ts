// A program as a file.

import type { Connection } from "../../../engine/connection.js";
import { download } from "../../../ui/dom/dom.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { readText } from "../../../ui/files/read.js";
import { type JobState, jobStateOf } from "../state.js";
import { programFileOf } from "./commands.js";

/** Makes a file the user's own program, and sets the earlier one aside. Throws an error for the user if the file cannot be read. */
export async function openProgramFile(connection: Connection, file: File): Promise<void> {
  const { text, note } = await readText(file, LIMITS.jobProgram);
  const state = jobStateOf(connection);
  // The user still has the file, so its text need not be set aside later.
  state.code.supplied.add(text);
  state.replaceProgram(text);
  connection.remark(note);
}

export const saveProgramFile = ({ draft, source }: JobState): void =>
  download(programFileOf(draft), [source ?? ""], "text/javascript");
