// Makes the output of the job in view the input of the next one.

import { inputFile, inputsOf } from "@splitbrain/shared/jobs/splits.js";
import type { Connection } from "../../../engine/connection.js";
import { moduleFilesOf } from "../input/splits.js";
import { jobStateOf } from "../state.js";

/**
 * Makes the job's output the next input, and keeps the user's own files. It never rejects: a notice says what went
 * wrong.
 */
export async function outputAsInput(connection: Connection): Promise<void> {
  const state = jobStateOf(connection);
  try {
    const output = await connection.jobOutput();
    const files = output?.files.map(({ name, text }) => inputFile(name, text)) ?? [];
    const brought = inputsOf(files, { records: "lines" });
    if (brought.length === 0) return connection.showNotice("The job has no output at this moment.");

    const { side = [] } = moduleFilesOf(state.draft, state.form.builder.files(state.draft), state.program);
    const broughtSideFiles = [...side].map(([name, file]) => ({ ...file, name }));
    state.change({
      input: "run",
      brought,
      broughtSideFiles,
      broughtEncodings: {},
      expected: null,
      headers: [],
      records: "lines",
    });
  } catch (error) {
    connection.showError(error);
  }
}
