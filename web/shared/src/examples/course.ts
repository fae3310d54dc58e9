// Reads the index of our stories: `course.txt`, and the line `again with RULE` in the story of a rule.

export interface Chapter {
  system: string;
  title: string;
  about: string;
  lessons: string[];
}

/** Returns the chapters in the text of `course.txt`, and the names of all its stories in their order. */
export function parseCourse(text: string): { chapters: Chapter[]; names: string[] } {
  const chapters: Chapter[] = [];
  const names: string[] = [];
  let chapter: Chapter | undefined;
  let system = "";
  for (const line of text.split("\n")) {
    const [word = "", ...rest] = line.split(" ");
    if (word === "" || word.startsWith("#")) continue;
    if (word === "system") system = rest.join(" ");
    else if (word === "chapter") {
      chapter = { system, title: rest.join(" "), about: "", lessons: [] };
      chapters.push(chapter);
    } else if (word === "about" && chapter) chapter.about = rest.join(" ");
    else if (word === "stories") chapter = undefined;
    else {
      chapter?.lessons.push(word);
      names.push(word);
    }
  }
  return { chapters, names };
}

/** Returns the rule with which a story runs again; undefined if it has only one run. */
export const ruleOf = (text: string): string | undefined => /^again with (\S+)$/m.exec(text)?.[1];

/** Returns a story without its second run, which only “Show me” plays. */
export const firstRunOf = (text: string): string =>
  text.replace(/^checkpoint\n/m, "").replace(/\n+again with .*/s, "\n");
