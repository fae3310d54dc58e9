// Decides whether a verdict may be shown at all. The user reads it as one on the form beside it.

import type { Connection } from "../../../engine/connection.js";
import type { View } from "../../../model/view.js";
import { jobStateOf } from "../state.js";
import { finishedJobOf } from "./trial.js";

/** Whether the job in `view` is finished, and is the one in the form. */
export function isVerdictDue(connection: Connection, view: View): boolean {
  const { form, submission } = jobStateOf(connection);
  const job = finishedJobOf(view);
  // The form is compared with the connection's view, and an element's can be some frames older.
  const isLatest = job !== null && job === finishedJobOf(connection.view);
  return isLatest && !form.isLoading && form.difference === null && submission.kind !== "preparing";
}
