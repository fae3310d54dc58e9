// The narration of all stories, for the site's manual. Only a run tells where a stop is and which server a name means.

import type * as Script from "splitbrain/script";
import { course } from "./course.js";
import { engine, load } from "./engine.js";

/** Returns Markdown with a section for each chapter of the course, and a numbered list of each story's stops. */
export async function narration(): Promise<string> {
  const script = await load<typeof Script>("script");
  engine.setInterpreter(script.run);
  engine.setProtocolInterpreter(script.runProtocol);

  const { course: chapters, stories } = course();
  const blocks: string[] = [];
  let lastChapter = "";
  for (const { name, title, text } of stories) {
    const chapter = chapters.find(({ lessons }) => lessons.includes(name))?.title ?? "More";
    if (chapter !== lastChapter) blocks.push(`## ${chapter}`);
    lastChapter = chapter;

    const { stops } = engine.story(text, true);
    const items = stops.map(({ paragraphs }, index) => `${index + 1}. ${paragraphs.join(" ")}`);
    blocks.push(`### \`${name}\`: ${title}`, items.join("\n"));
  }
  return blocks.join("\n\n");
}
