// A reader's place in a story outlasts new words, a second run and a takeaway.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { firstRunOf } from "../../web/shared/src/examples/course.js";
import BOOKMARKED_LESSONS from "../build/bookmarked-lessons.json" with { type: "json" };
import { course } from "../build/course.js";
import { listedAs } from "../src/engine/stories.js";
import { bookmarkOf } from "../src/features/lessons/bookmarks.js";
import { openStory } from "../src/features/lessons/contents.js";
import { reopen } from "../src/features/lessons/linked.js";
import { checksumOf, checksumWithoutWords, type Reading } from "../src/model/bookmark.js";
import { saveBookmark } from "../src/ui/progress.js";
import { connect, viewOf } from "./connection.js";

vi.stubGlobal("fetch", async () => Response.json(course()));
// The page finds its own element, so it is the full application.
vi.stubGlobal("document", { querySelector: () => ({}) });

/** The checksums that browsers stored before these stories had a second run. */
const STORED = {
  "kv/lock-rule-off": 942044729,
  "kv/stale-read-rule-off": 2371237175,
  "museum/deaf-pre-vote": 4241192786,
  "museum/endless-hand-over": 2814917010,
  "museum/forgotten-vote": 3102751738,
  "museum/hasty-heartbeat": 894729762,
  "museum/late-look": 2369083838,
  "museum/late-snapshot": 105975750,
  "museum/old-members": 2027082762,
  "museum/old-replies": 486825507,
  "museum/one-power-failure": 3475905615,
  "museum/stuck-follower": 3050444418,
  "raft/consistency-check-rule-off": 415544040,
  "raft/election-restriction-rule-off": 2851842592,
  "raft/fast-backup-rule-off": 185697463,
  "raft/members-published-bug": 745397257,
  "raft/one-vote-rule-off": 1308397944,
  "raft/snapshot-crash-rule-off": 1796371582,
  "raft/split-vote-rule-off": 3305576977,
};

const { stories } = course();
const storyNamed = (name: string) => stories.find((story) => story.name === name) ?? expect.unreachable(name);

test.for(Object.entries(STORED))("%s keeps its bookmark", ([name, checksum]) => {
  const bookmark = { answers: [], unread: null, hints: 0, at: 5, step: 1, checksum };
  saveBookmark(name, bookmark);
  expect(bookmarkOf(storyNamed(name), [{ at: 5, step: 1 }])).toEqual(bookmark);
});

const RELEASED: { name: string; text: string }[] = JSON.parse(
  readFileSync(join(import.meta.dirname, "../../tests/stored/7bd9b374/stories.json"), "utf8"),
);
const releasedText = (name: string): string => firstRunOf(RELEASED.find((one) => one.name === name)?.text ?? "");

test("the bookmarks of the last release with whole checksums still open, although stories were reworded", () => {
  const released = stories.filter(({ name }) => releasedText(name));
  expect(released.filter(({ name, text }) => text !== releasedText(name)).length).toBeGreaterThan(10);
  for (const story of released) {
    const checksum = checksumOf(releasedText(story.name));
    saveBookmark(story.name, { answers: [], unread: null, hints: 0, at: 5, step: 1, checksum });
    expect(bookmarkOf(story, []), story.name).toBeDefined();
  }
});

const CHANGED = stories.filter(({ bookmarkedPlaces }) => bookmarkedPlaces);

test.for(CHANGED)(
  "$name has another run than in release 856c160b, and each bookmark keeps its place",
  async (listed) => {
    const { checksum, moments, stops, answers } = BOOKMARKED_LESSONS[listed.name as keyof typeof BOOKMARKED_LESSONS];
    const connection = Object.assign(connect(), { place: "lesson" });
    const reopenAt = async (place: number, reading: Pick<Reading, "answers" | "unread">) => {
      const [at = 0, step = 0] = moments[place] ?? [];
      saveBookmark(listed.name, { ...reading, hints: 0, at, step, checksum });
      await openStory(connection, listed);
      return { story: connection.story ?? expect.unreachable(), view: viewOf(connection) };
    };

    for (let stop = 0; stop < stops; stop++) {
      const { story, view } = await reopenAt(stop, { answers: [], unread: null });
      expect(view.frame.moment, `stop ${stop + 1}`).toMatchObject(story.places[stop] ?? expect.unreachable());
    }
    for (const question of answers.keys()) {
      const given = Array.from({ length: question + 1 }, (_, earlier) => [earlier, 0] as const);
      const asked = await reopenAt(stops + 2 * question, { answers: given.slice(0, -1), unread: null });
      expect(asked.story.asked(asked.view)).toBe(asked.story.questions[question]);
      const judged = await reopenAt(stops + 2 * question + 1, { answers: given, unread: question });
      expect(judged.story.verdict(judged.view)?.question).toBe(judged.story.questions[question]);
    }
  },
);

test.for([
  ["> The network has split.", "> The network\n> is divided.", true],
  ["question Is entry 2", "question Is the entry", true],
  ["answer Yes, because the leader", "answer Yes: the leader", true],
  ["hint The leader must", "hint S3 must", true],
  ["seed 11", "seed 12", false],
  ["wait 100 ms", "wait 100 ms\n> Another stop.", false],
  ["stored it: commit of S1 is 2", "stored it: commit of S1 is 3", false],
  ["\nsolution", "\nhint Another hint.\nsolution", false],
] as const)("changing %j to %j keeps a bookmark: %s", ([before, after, isKept]) => {
  const { text } = storyNamed("raft/rejoin");
  expect(text).toContain(before);
  expect(checksumWithoutWords(text.replace(before, after)) === checksumWithoutWords(text)).toBe(isKept);
});

test("a story that was open before it was reworded keeps its name after a reload", async () => {
  const name = "raft/split-vote-rule-off";
  const oldText = releasedText(name);
  expect(oldText).not.toBe(storyNamed(name).text);
  const before = connect();
  await openStory(before, listedAs(oldText));
  const run = { script: await before.script(), at: 0, step: 0, programs: null };

  const after = connect();
  await reopen(after, { run, story: oldText });
  expect(after.story?.context).toMatchObject({ listed: { name }, isInCatalogue: true });
});
