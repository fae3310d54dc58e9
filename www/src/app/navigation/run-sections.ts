// What an address names after the slash in a place with a run, if that is not a picture.

import { tracked } from "../../engine/clock.js";
import { labWithTestsAt } from "../../model/fragments.js";
import type { Workspace } from "../workspace.js";

/** Opens an example job in MapReduce, or runs the tests of a lab in Go labs. */
export async function openSection(workspace: Workspace, section: string): Promise<void> {
  if (workspace.place === "labs") {
    const { mit } = await tracked(import("../../features/addons/go-labs/course-tests.js"));
    mit.showLab(labWithTestsAt(section));
  } else {
    const { openExample } = await tracked(import("../../features/mapreduce/example.js"));
    workspace.pictures.chosen = openExample(workspace.connection, section);
  }
}
