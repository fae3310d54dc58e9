// Opens the example or the challenge that an address names.

import { cut } from "@splitbrain/shared/format.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import type { Connection } from "../../engine/connection.js";
import type { PictureId } from "../../model/places.js";
import { inputChange } from "./input/choice.js";
import { OWN_PROGRAM } from "./job-draft.js";
import { jobStateOf } from "./state.js";

/** Opens the example that `section` names as `example/NAME`. Returns the picture to show. */
export function openExample(connection: Connection, section: string): PictureId {
  const name = section.replace("example/", "");
  const example = exampleNamed(name);
  const state = jobStateOf(connection);
  if (!example) {
    connection.showNotice(`There is no example “${cut(name, 60)}”. The Program menu lists all of them.`, "error");
    return "flow";
  }

  // After a reload, the user goes on with their own version.
  const hasOwnVersion = state.draft.program === OWN_PROGRAM && state.draft.input === `exercise/${name}`;
  if (!hasOwnVersion) {
    state.change(inputChange(example.sample, name));
    state.chooseProgram(name);
  }
  return example.group === "challenges" ? "program" : "flow";
}
