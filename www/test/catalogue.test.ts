import { expect, test } from "vitest";
import { course } from "../build/course.js";
import { CHAPTER_PICTURES, ENTRY_PICTURES } from "../src/features/lessons/catalogue/pictures/lessons.js";
import { catalogueOf, entriesIn, lessonsIn, search } from "../src/features/lessons/entries.js";
import { LABS } from "../src/model/labs.js";

const listing = course();
const catalogue = catalogueOf(listing);

test("the catalogue lists every story once, and the experiments", () => {
  const { challenges, museum, stories } = catalogue;
  const entries = [...lessonsIn(catalogue), ...challenges, ...museum, ...entriesIn(stories)];
  const expected = [
    ...listing.stories.map(({ name }) => `#story=${name}`),
    ...["election-timeouts", "servers", "reads", "sort", "locality"].map((name) => `#experiment/${name}`),
    ...["unsold-items", "warm-places", "count-degrees"].map((name) => `#mapreduce/example/${name}`),
  ];
  expect(entries.map(({ address }) => address).sort()).toEqual(expected.sort());
  expect(entries.filter(({ title, about, minutes }) => !title || !about || !minutes)).toEqual([]);
});

test("each system has a section, and each tutorial a title and a description", () => {
  expect(catalogue.systems.map(({ section }) => section)).toEqual([
    "raft",
    "key-value",
    "mapreduce",
    "shards",
    "other-protocols",
  ]);
  expect(catalogue.tutorials.filter(({ title, about }) => title && about)).toHaveLength(6);
});

test("every card and chapter has a picture, and no picture is left over", () => {
  const { tutorials, challenges, museum } = catalogue;
  const cards = [...LABS.flatMap(({ items }) => items), ...tutorials, ...challenges, ...museum];
  expect(Object.keys(ENTRY_PICTURES).sort()).toEqual(cards.map(({ name }) => name).sort());
  expect(Object.keys(CHAPTER_PICTURES)).toEqual(listing.course.map(({ title }) => title));
});

test("the search needs every word, in any order, and puts titles first", () => {
  expect(search(catalogue, "TWICE  sent")[0]?.name).toBe("kv/retry");
  expect(search(catalogue, "two phase").map(({ name }) => name)).toContain("two-phase-commit/blocked");
  expect(search(catalogue, "snapshot zebra")).toEqual([]);
});

test("a search result says what kind of thing it is, and describes it in more than a few words", () => {
  const found = search(catalogue, "snapshot");
  const kinds = new Set(found.map(({ label }) => label.split(" · ")[0]));
  expect([...kinds].sort()).toEqual(["Challenge", "Demonstration", "Lesson", "Real bug", "Story", "Tutorial"]);
  expect(found.filter(({ about }) => about.length < 30)).toEqual([]);
});
