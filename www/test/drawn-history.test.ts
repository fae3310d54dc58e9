import "./connection.js";
import { askAboutHistory } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { addressOfText, exerciseIn, textIn } from "../src/features/addons/histories/drawn/addresses.js";
import { HistoryEditor } from "../src/features/addons/histories/drawn/editor.js";
import { addedBelow, lastColumn, moved, relabelled, removed } from "../src/features/addons/histories/drawn/edits.js";
import { exerciseOf } from "../src/features/addons/histories/drawn/exercise.js";
import { readDrawnFile } from "../src/features/addons/histories/drawn/file.js";
import { newLabel, possibleValues, spreadPoints } from "../src/features/addons/histories/drawn/outcomes.js";
import { PRESETS } from "../src/features/addons/histories/drawn/presets.js";
import { Histories } from "../src/features/addons/histories/histories.js";
import { HEALTHY } from "../src/model/history-samples.js";
import { routeOf } from "../src/model/places.js";
import { draftAt } from "../src/ui/drafts/store.js";

const STALE = "C1: |--Wx1--|  |--Wx2--|\nC2:                       |--Rx1--|\n";

async function editorWith(text: string, selected?: number): Promise<HistoryEditor> {
  const editor = new HistoryEditor(draftAt(crypto.randomUUID()), new Histories());
  await editor.type(text);
  if (selected !== undefined) await editor.select(selected);
  return editor;
}

const selectedBar = ({ answers, selected }: HistoryEditor) => answers.drawing.bars[selected ?? -1];

test.each([
  [
    "C1: |--Wk5--|  |--------Wk6--------|\nC2:     |------Rk6------|\nC3:                       |--Rk5--|",
    "Rk5 begins after Rk6 has ended",
  ],
  [STALE, "Rx1 begins after Wx2 has ended"],
])("a paste gives the conflict of %j", async (text, reason) => {
  const { isShown, answers } = await editorWith(text);
  expect(isShown).toBe(true);
  expect(answers.conflict?.text).toContain(reason);
});

test.each([
  ["|---Am---|  |---An---|\n     |---Ao---|\n             |---Romn---|", "Ao, Am, An, Romn"],
  ["C1: |-Aa-| |-Ra-| |-Ra-|\nC2:                      |-Ra-|", "Aa, Ra (bar 2 of C1), Ra (bar 3 of C1), Ra (C2)"],
])("a paste gives the order of %j", async (text, order) => {
  const { answers } = await editorWith(text);
  expect(answers.outcomes[0]?.order.map((index) => answers.names[index]).join(", ")).toBe(order);
});

test.each([
  ["C1: |----------Aa----------|\nC2:   |--Ab--|\nC3:             |--R?--|", ["ab", "b", "ba"]],
  ["|--Ap--|  |-----Ar-----|\n     |--Aq--|  |--R?--|", ["pq", "pqr", "prq", "qp", "qpr"]],
])("a paste gives the possible values of %j", async (text, values) => {
  const { answers } = await editorWith(text);
  expect(possibleValues(answers, 0).sort()).toEqual(values);
});

test("each preset has the outcomes that its lesson describes", () => {
  const outcomesOf = (text: string) => askAboutHistory(text).outcomes.map(({ values }) => values.join(" "));
  expect(Object.fromEntries(PRESETS.map(({ name, text }) => [name, outcomesOf(text).sort()]))).toEqual({
    "A read during a write": ["1", "2"],
    "New, then old": [],
    "Readers must agree": ["1 1", "2 2"],
    "Concurrent appends": ["ab", "abc", "ba", "bac"],
    "A write without a reply": ["1 1", "1 2", "2 2"],
    "A retry applied twice": [],
    "A queue": ["1", "2"],
  });
});

test.each([
  [0, "end", 20, { start: 0, end: 10 }],
  [0, "end", -20, { start: 0, end: 6 }],
  [2, "start", -50, { start: 0, end: 30 }],
  [0, "whole", 10, { start: 2, end: 10 }],
  [0, "whole", 25, { start: 25, end: 33 }],
] as const)("bar %i moves its %s by %i as far as it fits, and stays selected", async (index, part, columns, wanted) => {
  const editor = await editorWith(STALE, index);
  await editor.change((before) => moved(before, part, columns));
  expect(selectedBar(editor)).toMatchObject(wanted);
  expect(editor.answers).toEqual(askAboutHistory(editor.draft.text));
});

test("a drag is undone in one step, and keys that are pressed quickly all count", async () => {
  const editor = await editorWith(STALE, 2);
  const atPress = { drawing: editor.answers.drawing, selected: 2 };
  for (const columns of [-1, -2, -6]) await editor.change(() => moved(atPress, "whole", columns), atPress);
  expect(editor.answers.conflict).toBeNull();
  await editor.step("undo");
  expect(editor.draft.text).toBe(STALE);
  expect(editor.answers.conflict).not.toBeNull();

  await editor.step("redo");
  await editor.select(2);
  await Promise.all([1, 2, 3].map(() => editor.change((before) => moved(before, "start", -1))));
  expect(selectedBar(editor)).toMatchObject({ start: 13, end: 24 });
});

test.each(PRESETS)("“$name” takes a new bar, and can be emptied and drawn again", async ({ text }) => {
  const editor = await editorWith(text);
  const add = () => editor.change((before) => addedBelow(before, newLabel(editor.answers)));
  const count = editor.answers.drawing.bars.length;
  await add();
  for (let left = count + 1; left > 0; left--) {
    expect(editor.answers.drawing.bars).toHaveLength(left);
    await editor.select(0);
    await editor.change(removed);
  }
  await add();
  expect(editor.draft.text).toBe("C1: |--Wx1--|\n");
});

test.each(["", "put(x", "Wx1--| |--Wx3", "Wx1\nC9: |--Wx3"])(
  "the label %j is refused, and the text stays",
  async (label) => {
    const editor = await editorWith(STALE, 0);
    await editor.change((before) => relabelled(before, label));
    expect(editor.warning).toContain("Not changed.");
    expect(editor.draft.text).toBe(STALE);
  },
);

test("a change in the chart overwrites neither a text with an error nor what is typed meanwhile", async () => {
  const editor = await editorWith(STALE, 0);
  const malformed = STALE.replace("Wx2", "put(x");
  await editor.change((before) => {
    void editor.type(malformed);
    return removed(before);
  });
  await editor.change((before) => addedBelow(before, "Wx3"));
  expect(editor.error).toContain("Line 1");
  expect(editor.draft.text).toBe(malformed);
});

test("a change keeps comments and the initial value, and sets a text with other words aside", async () => {
  const commented = await editorWith(`# Mine\ninitial: 0\n${STALE}`, 0);
  await commented.change(removed);
  expect(commented.draft.text).toMatch(/^# Mine\ninitial: 0\n/);
  expect(commented.draft.asides).toEqual([]);

  const question = `Is this linearizable?\n${STALE}`;
  const asked = await editorWith(question, 0);
  await asked.change(removed);
  expect(asked.draft.asides).toMatchObject([{ text: question }]);
});

test("the drawing stays while its text is typed anew, and gives way to another format", async () => {
  const editor = await editorWith(STALE);
  await editor.type("C");
  expect(editor.isShown).toBe(true);
  await editor.type(HEALTHY);
  expect(editor.isShown).toBe(false);
  await editor.begin();
  expect(editor.isShown).toBe(true);
  expect(editor.draft.asides).toMatchObject([{ text: HEALTHY }]);
});

test("a file with bars is told from a log", async () => {
  const read = (content: BlobPart) => readDrawnFile(new File([content], "a.txt"));
  expect(await read(Uint16Array.from(`\ufeff${STALE}`, (char) => char.charCodeAt(0)))).toBe(STALE);
  expect(await read("10:00:01,120 |-INFO in Server - became leader\n")).toBeNull();
  expect(await read("S1 became leader\n| id | term |\n|----|------|\n| 1  | 4    |\n")).toBeNull();
});

test("an address holds any text, or the number of an exercise", () => {
  const sectionOf = (address: string) => routeOf(new URL(address, "http://localhost/").hash)?.section ?? "";
  const text = "# 100% a/b & c+d\n  |--get(x) → ?--|\n";
  expect(textIn(sectionOf(addressOfText(text)))).toBe(text);
  expect(exerciseIn(sectionOf("#histories/practice/7"))).toBe(7);
  expect(routeOf("#histories/other")).toBeNull();
});

test("an exercise depends only on its number, has right and wrong choices, and has its points in order inside their bars", async () => {
  for (let seed = 1; seed <= 40; seed++) {
    const exercise = await exerciseOf(seed);
    expect(await exerciseOf(seed)).toEqual(exercise);
    expect(new Set(exercise.choices.map(([, isRight]) => isRight)).size, exercise.text).toBe(2);

    const { drawing, outcomes } = exercise.answers;
    for (const { order } of outcomes) {
      const bars = order.flatMap((index) => drawing.bars[index] ?? []);
      const points = spreadPoints(bars, lastColumn(drawing));
      for (const [index, { start, end }] of bars.entries()) {
        expect(points[index]).toBeGreaterThan(Math.max(start, points[index - 1] ?? 0));
        expect(points[index]).toBeLessThan(end ?? lastColumn(drawing));
      }
    }
  }
});

test.each([
  ["A: --|s.push(1)|-->\nB: ----|\ns.pop(1)\n|-->", /^Line 2: .* join its lines/],
  ["C1: |--\nWx1\n--|", /^Line 1: .* join its lines/],
])("the broken row in %j is refused with its line", async (text, error) => {
  const editor = await editorWith(text);
  expect(editor.error).toMatch(error);
  expect([editor.isShown, editor.draft.text]).toEqual([true, text]);
});
