// For a page without a cluster that names faults or rules: only a run can list them.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import type { View } from "../model/view.js";
import { Connection } from "./connection.js";

/**
 * Returns the first view of a new run for each change of the default configuration. The engine is started only for
 * this.
 */
export async function preview(...changes: readonly Partial<Config>[]): Promise<View[]> {
  const connection = new Connection(() => {});
  const views: View[] = [];
  try {
    for (const change of changes) {
      await connection.open({ ...(await connection.defaults()), ...change });
      connection.pause();
      if (connection.view) views.push(connection.view);
    }
  } finally {
    connection.end();
  }
  return views;
}
