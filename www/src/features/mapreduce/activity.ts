// What the page is doing before a job can start. The engine knows nothing of the job yet, so its headline cannot tell.

import type { Connection } from "../../engine/connection.js";
import type { Activity } from "../../model/view.js";
import { inputLoaderOf } from "./input/input-loader.js";
import { jobStateOf } from "./state.js";

export function activityOf(connection: Connection): Activity | null {
  if (connection.isRecovering)
    return {
      text: "Restoring the earlier run…",
      hint: "The engine had to be restarted. A job can run once that is done.",
    };

  const { reading } = inputLoaderOf(connection);
  if (reading) return { text: reading.text, hint: "Your files stay in your browser." };

  const { submission } = jobStateOf(connection);
  if (submission.kind !== "preparing") return null;
  // A progress bar is more exact: it may be that of the download of Python.
  return { text: `${connection.busy?.label ?? submission.step}…`, hint: "The job will start by itself." };
}
