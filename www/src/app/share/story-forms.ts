// The forms in which the tab Figure offers the story that is being narrated.

import { splitbrain } from "../../engine/extras.js";
import { type Embedding, narratedPartsOf, storyEmbedding } from "../../model/snippet.js";
import type { Workspace } from "../workspace.js";

export interface StoryForm extends Embedding {
  /** Its name in the list of contents. */
  readonly label: string;
  /** What its images leave out, or why it has none. */
  readonly aboutImages: string;
  readonly hasSolution: boolean;
}

const ABOUT_IMAGES =
  "SVG and PNG show the stop in the preview, and a GIF plays all stops. They have only the picture and its caption.";

/** Returns the text of the story that the workspace narrates; null in free play, a task, a quiz or a failed story. */
export function narratedText({ isQuiet, story }: Workspace): string | null {
  if (!isQuiet || !story || story.failure) return null;
  return story.context.listed?.text ?? null;
}

/** Returns the forms of a story with this many stops. The first one is the whole story. */
export async function storyForms(text: string, stops: number): Promise<StoryForm[]> {
  const outline = await splitbrain.storyOutline(text);
  const embedding = await storyEmbedding(text, outline, stops);
  const whole = { ...embedding, label: "The whole story", hasSolution: outline.hasSolution };
  const parts = narratedPartsOf(outline);
  if (parts.length === 0) return [{ ...whole, aboutImages: ABOUT_IMAGES }];

  const names = new Intl.ListFormat("en-GB", { type: "disjunction" }).format(parts);
  const aboutImages = `An image cannot hold this story's ${names}. For SVG, PNG or GIF, choose another content.`;
  const narrated = { ...whole, aboutImages };
  // A figure of two runs would tell each reader that it lacks the second.
  if (outline.secondRun !== null) return [narrated];
  // A figure cannot play the solution, but a student could read it in the figure's link.
  const withoutSolution = whole.hasSolution ? await splitbrain.storyAsHomework(text).catch(() => null) : text;
  if (withoutSolution === null) return [narrated];
  const figure = { ...(await storyEmbedding(withoutSolution, outline, stops, "figure")), hasSolution: false };
  return [narrated, { ...figure, label: `Without its ${names}`, aboutImages: ABOUT_IMAGES }];
}
