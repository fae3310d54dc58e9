import type { LabTest, TestNote } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { noteLanes, ourTests, rowName, rowsOf } from "../src/features/addons/histories/record-chart.js";

const tests = [
  "TestReElection2A",
  "TestManyElections2A",
  "TestFigure82C",
  "TestSpeed3A",
  "TestSpeed3B",
  "TestBasic3A",
  "TestSpeed4B",
].map((name): LabTest => ({ suite: name.slice(-2), name, function: name, handout: null }));
const found = (name: string) => ourTests(tests, name).map((one) => one.function);

test("a test is found under its names of other years", () => {
  expect(found("TestReElection3A")).toEqual(["TestReElection2A"]);
  expect(found("TestReElection2A")).toEqual(["TestReElection2A"]);
  expect(found("TestManyElection3A")).toEqual(["TestManyElections2A"]);
  expect(found("TestFigure83C")).toEqual(["TestFigure82C"]);
  expect(found("TestSpeed4B")).toEqual(["TestSpeed4B"]);
});

test("a test of another lab has no counterpart here, though its name is like one", () => {
  expect(found("TestBasic4A")).toEqual([]);
  expect(found("TestJoinBasic5A")).toEqual([]);
  expect(found("TestBasic")).toEqual([]);
});

test("the rows of the tester come first, and the student's follow by name", () => {
  const note = (tag: string, from: number, to = from): TestNote => ({
    kind: "own",
    tag,
    text: "",
    details: "",
    from,
    to,
  });
  const notes = [
    note("Server 10", 1),
    note("$ Test Info", 0),
    note("Server 2", 1),
    note("$ Failure", 3, 5),
    note("$ Failure", 4, 6),
  ];
  const rows = rowsOf(notes);
  expect(rows.map(rowName)).toEqual(["faults", "test", "S2", "S10"]);
  const lanes = noteLanes(notes, rows, 7);
  // Two faults that overlap have a lane each.
  expect(lanes.map(({ process, bars }) => [process, bars.map((bar) => bar.place)])).toEqual([
    [-4, [10]],
    [-4, [11]],
    [-3, [8]],
    [-2, [9]],
    [-1, [7]],
  ]);
});
