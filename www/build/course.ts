// The stories and the course that is made of them, as the page lists them before they run.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { firstRunOf, parseCourse, ruleOf } from "../../web/shared/src/examples/course.js";
import { type BookmarkedPlaces, checksumWithoutWords } from "../src/model/bookmark.js";

export const SCENARIOS = join(import.meta.dirname, "../../core/scenarios");
const TUTORIALS = ["raft", "exactly-once", "mapreduce", "lost-entry", "paxos", "your-raft"];

/**
 * A bookmark that was stored up to release 1.2 has the checksum of its story's whole text. This table lists those by the
 * story's checksum without words, so a row applies only while the story's run is unchanged. It never needs another row.
 */
const BOOKMARKED_CHECKSUMS: Record<number, number[]> = JSON.parse(
  readFileSync(join(import.meta.dirname, "bookmarked-checksums.json"), "utf8"),
);

/** Each story as the stored bookmarks of release 1.4 know it: its checksum without words, and the moments of its places. */
const BOOKMARKED_LESSONS: Record<string, Pick<BookmarkedPlaces, "moments"> & { checksum: number }> = JSON.parse(
  readFileSync(join(import.meta.dirname, "bookmarked-lessons.json"), "utf8"),
);

function bookmarkedPlacesOf(name: string, text: string): BookmarkedPlaces | undefined {
  const lesson = BOOKMARKED_LESSONS[name];
  if (!lesson || lesson.checksum === checksumWithoutWords(text)) return undefined;
  const checksums = [lesson.checksum, ...(BOOKMARKED_CHECKSUMS[lesson.checksum] ?? [])];
  return { checksums, moments: lesson.moments };
}

/** The title and the description of a tutorial, from the head of its page. */
function tutorial(name: string) {
  const address = `learn/${name}.html`;
  const page = readFileSync(join(import.meta.dirname, "..", address), "utf8");
  const find = (pattern: RegExp) => pattern.exec(page)?.[1]?.replaceAll(/\s+/g, " ") ?? "";
  return { address, title: find(/<title>(.+)<\/title>/), about: find(/name="description"\s+content="([^"]+)"/) };
}

/** What the page shows of a scenario before it runs. */
function listed(name: string) {
  const whole = readFileSync(join(SCENARIOS, `${name}.txt`), "utf8");
  const text = firstRunOf(whole);
  const field = (word: string) => new RegExp(`^${word} (.+)$`, "m").exec(text)?.[1] ?? "";
  const said = text.slice(text.search(/^> /m)).split("\n");
  const end = said.findIndex((line) => !line.startsWith("> "));
  const claim = said.slice(0, end).map((line) => line.slice(2));
  const questions = text.match(/^question /gm)?.length ?? 0;
  return {
    name,
    title: field("title"),
    paper: field("paper"),
    claim: claim.join(" "),
    questions,
    goal: field("goal"),
    text,
    bookmarkedChecksums: BOOKMARKED_CHECKSUMS[checksumWithoutWords(text)] ?? [],
    bookmarkedPlaces: bookmarkedPlacesOf(name, text),
    missingRule: ruleOf(whole),
  };
}

/**
 * The chapters of the course, all scenarios in the order of `course.txt`, the tutorials, and the template for a bug
 * report.
 */
export function course() {
  const { chapters, names } = parseCourse(readFileSync(join(SCENARIOS, "course.txt"), "utf8"));
  return {
    course: chapters,
    stories: names.map(listed),
    tutorials: TUTORIALS.map(tutorial),
    template: readFileSync(join(SCENARIOS, "report-template.txt"), "utf8"),
  };
}
