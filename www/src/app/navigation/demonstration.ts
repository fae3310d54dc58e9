// Opens the demonstration that an address names.

import { cut } from "@splitbrain/shared/format.js";
import type { Connection } from "../../engine/connection.js";
import { DEMONSTRATIONS, type DemonstrationPlace } from "../../model/demonstrations.js";
import { PLACES, type RunPlace } from "../../model/places.js";

/**
 * Asks the place's tools for a demonstration. It gets a new run, so that an address shows the same to everyone. The
 * visitor can go back to their own run.
 */
export async function openDemonstration(connection: Connection, place: RunPlace, name: string): Promise<void> {
  if (!Object.hasOwn(DEMONSTRATIONS[place as DemonstrationPlace] ?? {}, name))
    return connection.say(`${PLACES[place].name} has no demonstration “${cut(name, 60)}”.`, "error");

  const defaults = await connection.defaults();
  await connection.openAside({ ...defaults, ...PLACES[place].config });
  connection.isOwnRun = false;
  connection.askedDemonstration = name;
  await connection.refresh();
}
