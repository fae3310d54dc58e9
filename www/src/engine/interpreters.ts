// Provides a worker with the interpreters that users' programs need. A worker downloads the JavaScript interpreter
// itself. Python is much larger, so the page downloads it once for all workers, outside their calls: no timeout
// applies, and the user sees the progress.

import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { PYTHON_BYTES } from "@splitbrain/shared/optional-parts.js";
import { allProgramsIn, type StoredProgram } from "@splitbrain/shared/saved-run.js";
import { type CallQueue, LONG_CALL_MS } from "./call-queue.js";
import { realClock } from "./clock.js";
import { download } from "./download.js";
import { SharedDownload, type Watcher } from "./shared-download.js";
import type { CodeRunner, PythonFiles } from "./worker/contract.js";

/** If Python has started before, the engine answers within this time, and a progress bar would only flicker. */
const QUICK_START_MS = 200;

const python = new SharedDownload<PythonFiles>("Python", PYTHON_BYTES, async (read, signal) => {
  const fetched = (name: "python" | "stdlib") => download(name, "Python", { signal }).then(read);
  return { wasm: await fetched("python"), stdlib: await fetched("stdlib") };
});

/**
 * Returns Python's files for `allowPrograms`, if one of the programs needs them. Rejects with a message for the user,
 * and with `canRetry` if only the download failed.
 */
export async function pythonFor(
  programs: readonly StoredProgram[],
  watcher: Watcher = {},
): Promise<PythonFiles | undefined> {
  if (!programs.map(languageOf).includes("python")) return undefined;
  if (import.meta.env.WITHOUT_PYTHON)
    throw new Error(
      "This program is in Python, which the widget and the bundled element do not include. " +
        "The site's author gets it with “splitbrain copy FOLDER --python”, and then loads splitbrain.js from that folder.",
    );

  return python.get(watcher).catch((error: Error) => {
    throw Object.assign(error, { canRetry: true });
  });
}

/** Lets a module run the programs of a saved run, to which the user has agreed. */
export const allowProgramsIn = async (module: CodeRunner, savedRun: string): Promise<void> =>
  module.allowPrograms(await pythonFor(allProgramsIn(savedRun)));

/**
 * Lets the queue's engine run these programs. Call it within a task of the queue. A download has the progress bar, and
 * can be cancelled.
 */
export async function loadInterpreters(queue: CallQueue, programs: readonly StoredProgram[]): Promise<void> {
  const { notices } = queue;
  const busyBefore = notices.busy;
  queue.download = new AbortController();
  const files = await pythonFor(programs, {
    signal: queue.download.signal,
    progress: (fraction) => notices.setBusy({ label: "Downloading Python", fraction }),
  });

  const showStart = () => notices.setBusy({ label: "Starting Python", fraction: 0 });
  const timer = files && realClock.after(QUICK_START_MS, showStart);
  await queue.engine.call((host) => host.interpret(files), LONG_CALL_MS).finally(() => realClock.cancel(timer));
  if (files) notices.setBusy(busyBefore);
}
