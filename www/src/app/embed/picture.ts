// What an author chooses to show: the picture, and what is selected and followed in it.

import { unknownWord } from "../../engine/unknown-word.js";
import { type Emphasis, FIGURE_PICTURES, type FigurePicture } from "../../model/emphasis.js";
import { routeOf } from "../../model/places.js";
import type { Workspace } from "../workspace.js";
import { warnAuthor } from "./ignored-markup.js";
import type { Host } from "./opening.js";

/**
 * Returns the element's attributes `picture`, `select` and `follow`, or else what its link says. It leaves out what
 * neither has.
 */
export function choicesOf({ element, workspace }: Host): Emphasis & { readonly picture?: string } {
  const route = routeOf(workspace.link);
  const choices = {
    picture: element.getAttribute("picture") || FIGURE_PICTURES.find((name) => name === route?.picture),
    select: element.getAttribute("select") ?? route?.emphasis?.select,
    follow: element.getAttribute("follow") ?? route?.emphasis?.follow,
  };
  return Object.fromEntries(Object.entries(choices).filter(([, value]) => value !== undefined));
}

/** Shows the picture with this name at once, or the run's usual one for an empty name. Rejects for an unknown name. */
export async function showPicture({ pictures }: Workspace, name: string): Promise<void> {
  const picture = FIGURE_PICTURES.find((one) => one === name);
  if (!picture && name !== "") throw await unknownWord("a picture", name, FIGURE_PICTURES);
  pictures.isSideTrip = false;
  pictures.showsLogsOnly = picture === "logs";
  pictures.chosen = picture === "logs" ? "ring" : (picture ?? null);
}

export const picturesOf = ({ pictures, connection }: Workspace): FigurePicture[] =>
  FIGURE_PICTURES.filter((name) =>
    name === "logs" ? connection.view?.logs.rows.length : pictures.offered.includes(name),
  );

/** Throws if the open run has nothing for the chosen picture to show. Warns if the picture lacks a subject of the story. */
export function checkPicture(workspace: Workspace, isLesson = workspace.lastStory?.isEmbeddedLesson): void {
  const chosen = workspace.pictures.showsLogsOnly ? "logs" : workspace.pictures.chosen;
  const offered = picturesOf(workspace);
  // A stored link or a pasted snippet may ask a job for the ring, and gets its data flow.
  if (chosen && chosen !== "ring" && !offered.some((name) => name === chosen))
    throw new Error(`This run has no picture “${chosen}”. Choose from: ${offered.join(", ")}.`);
  // An author may show our lesson in any picture, and could not change its `show` lines.
  if (!isLesson) warnOfHiddenSubjects(workspace);
}

function warnOfHiddenSubjects({ pictures }: Workspace): void {
  const shown = pictures.areOnlyLogsShown && !pictures.areRowsShown ? "logs" : pictures.shown;
  const hidden = new Set(pictures.subjectsLackedBy(shown).map(({ words }) => `“show ${words}”`));
  if (hidden.size === 0) return;

  const better = pictures.withAllSubjects(shown);
  const remedy = better ? `Use picture="${better}".` : "No picture has all subjects of this story, so divide it.";
  warnAuthor(`The picture “${shown}” does not draw the subject of ${[...hidden].join(", ")}. ${remedy}`);
}
