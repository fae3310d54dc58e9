// The snippets that show a figure or a cluster in an author's page. Each is valid as HTML, as CommonMark and as MDX, so
// none has a blank line, a `style` or an event handler.

import type { StoryOutline } from "@splitbrain/shared/internal/engine.js";
import { encode, STORY } from "@splitbrain/shared/link.js";
import { withOptions } from "./places.js";

/** The address at which a site serves the files of `splitbrain copy`, unless its author names another. */
export const DEFAULT_FOLDER = "/splitbrain/";

/** What a snippet shows. */
export interface Embedding {
  /** A fragment that begins with `#run=` or `#story=`. */
  readonly link: string;
  /** The other attributes of the element. A boolean attribute has the empty string. */
  readonly attributes: Readonly<Record<string, string | undefined>>;
  /** The name of the frame, for screen readers. */
  readonly title: string;
  /** A height in pixels that is enough on a phone. Without a script, a frame cannot follow its content. */
  readonly frameHeight: number;
}

/** The usual heights in pixels on a phone, where a job's stages are stacked, and the narrator is below the cluster. */
export const PHONE_HEIGHTS = { figure: 560, narrated: 640, job: 820 } as const;
/** On a phone, the figure of a story has a row for its stepper. */
const STEPPER_HEIGHT = 48;

/** Names the parts of a story that a figure leaves out: its questions, its task and its second run. */
export function narratedPartsOf({ questions, task, secondRun }: StoryOutline): string[] {
  const parts = { questions: questions > 0, task: task !== null, "second run": secondRun !== null };
  return Object.entries(parts).flatMap(([part, isThere]) => (isThere ? part : []));
}

/**
 * Returns how a story with this many stops is embedded, so that it opens at the first one. By default it is a figure,
 * unless that would leave a part out.
 */
export async function storyEmbedding(
  text: string,
  outline: StoryOutline,
  stops: number,
  kind: "figure" | "narrated" = narratedPartsOf(outline).length > 0 ? "narrated" : "figure",
): Promise<Embedding> {
  const link = STORY + (await encode(text));
  const title = outline.title || "A story";
  const stepped = stops > 1 ? "" : undefined;
  const attributes = kind === "narrated" ? { buttons: "step crash" } : { figure: "", stepped };
  const frameHeight = PHONE_HEIGHTS[outline.hasJob ? "job" : kind] + (kind === "figure" ? STEPPER_HEIGHT : 0);
  return { link, title, attributes, frameHeight };
}

/** Returns the element, after the line that loads it from `folder`. A browser runs a repeated module only once. */
export function elementSnippet({ link, attributes }: Embedding, folder: string): string {
  return [
    // React 19 runs a script after a navigation within the site only if it is `async`.
    `${openingTag("script", { type: "module", async: "", src: fileIn(folder, "splitbrain.js") })}</script>`,
    // CommonMark takes an unknown tag for a block of HTML only if it is alone on its line.
    openingTag("split-brain", { ...attributes, story: link }),
    "This figure appears when splitbrain.js has loaded.",
    "</split-brain>",
  ].join("\n");
}

/** Returns a frame that loads from `folder`. */
export function frameSnippet({ link, attributes, title, frameHeight }: Embedding, folder: string): string {
  const src = fileIn(folder, "embed.html") + withOptions(link, attributes);
  // React needs the capital in `frameBorder`, and HTML ignores it.
  return `${openingTag("iframe", { title, width: "100%", height: String(frameHeight), frameBorder: "0", src })}</iframe>`;
}

const fileIn = (folder: string, file: string): string => `${folder.replace(/\/$/, "")}/${file}`;

function openingTag(tag: string, attributes: Embedding["attributes"]): string {
  const written = Object.entries(attributes).flatMap(([name, value]) => {
    if (value === undefined) return [];
    return value === "" ? name : `${name}="${escaped(value)}"`;
  });
  return `<${tag} ${written.join(" ")}>`;
}

/** Escapes line breaks, and the characters that HTML, Markdown or the templates of a site generator would interpret. */
const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll(/["<>{}[\]`\\$\t\n\r]/g, (character) => `&#${character.charCodeAt(0)};`);
