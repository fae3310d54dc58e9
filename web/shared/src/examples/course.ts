// Reads the index of our stories, `course.txt`.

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
