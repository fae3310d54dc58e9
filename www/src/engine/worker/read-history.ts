// Opens a user's file of a history in the worker.

import type { History, HistoryOptions } from "@splitbrain/shared/internal/extras.js";
import { watchInput } from "@splitbrain/shared/trap.js";
import { imported } from "../load-error.js";
import { loadExtras, loadInterpreter } from "./modules.js";

/**
 * Reads a history from a file. `code` is the user's own model, if the history is checked against that. The model is
 * freed with the history.
 */
export async function readHistory(file: Blob, options: HistoryOptions, code: string | null): Promise<History> {
  const { History } = await loadExtras();
  const buffer = await file.arrayBuffer().catch(() => {
    throw new Error("It could not be read. If it has changed, open it again; a folder is opened under Options.");
  });
  const bytes = watchInput(new Uint8Array(buffer));
  if (code === null) return History.open(bytes, options);

  await loadInterpreter();
  const { Model } = await imported(import("splitbrain/script"));
  const model = new Model(code);
  try {
    const history = History.open(bytes, options, model);
    history.free = () => {
      History.prototype.free.call(history);
      model.free();
    };
    return history;
  } catch (error) {
    model.free();
    throw error;
  }
}
