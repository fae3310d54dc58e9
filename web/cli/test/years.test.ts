// Which tests run for which year of the course.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { LabTest } from "splitbrain/extras";
import { expect, onTestFinished, test } from "vitest";
import { defaultRubric } from "../src/commands/grade/rubric.js";
import { selectionOf } from "../src/commands/test/options.js";
import { yearOfFolder } from "../src/labs/course-year.js";
import { chosenTests, notesOn } from "../src/labs/tests.js";

const FUNCTIONS = [
  "TestReElection2A",
  "TestManyElections2A",
  "TestLeaderFailure2B",
  "TestSnapshotBasic2D",
  "TestSnapshotAllCrash2D",
  "TestSnapshotInit2D",
  "TestBasic3A",
  "TestSpeed3A",
];
const ours = FUNCTIONS.map((name): LabTest => ({ suite: name.slice(-2), name, function: name, handout: null }));
const available = { ours, lacks: null, own: [] };
const selection = (year: number, suite?: string, run = "") =>
  selectionOf({ own: false, adversary: false, year, suite, run });
const names = (chosen: Parameters<typeof chosenTests>[1]) => chosenTests(available, chosen).map(({ name }) => name);

test.each([
  [2018, "ReElection Basic"],
  [2020, "ReElection Basic"],
  [2021, "ReElection ManyElections SnapshotBasic Basic Speed"],
  [2022, "ReElection ManyElections SnapshotBasic SnapshotAllCrash Basic Speed"],
  [2023, "ReElection ManyElections LeaderFailure SnapshotBasic SnapshotAllCrash SnapshotInit Basic Speed"],
])("the year %i has these tests", (year, expected) => {
  expect(names(selection(year)).map((name) => name.slice(4, -2))).toEqual(expected.split(" "));
});

test("a note names what the year did not have", () => {
  expect(notesOn(available, selection(2020))).toEqual([
    "Not run, because the course of 2020 did not have them: TestManyElections2A, TestLeaderFailure2B, part 2D, TestSpeed3A.",
  ]);
  expect(notesOn(available, selection(2026))).toEqual([]);
  expect(notesOn(available, selection(2026), true)).toEqual([expect.stringContaining("Give --year")]);
});

test("a later part or test runs if it is asked for, with the conditions of its first year", () => {
  expect(names(selection(2020, "2A,2D"))).toEqual(["TestReElection2A", "TestSnapshotBasic2D"]);
  expect(chosenTests(available, selection(2020, undefined, "speed"))).toMatchObject([
    { name: "TestSpeed3A", year: 2021 },
  ]);
  expect(notesOn(available, selection(2020, "2D"))).toContainEqual(expect.stringMatching(/as you asked.*part 2D/));
});

test("a year that the files show chooses the tests, and leaves their names and parts as they were", () => {
  const found = { ...selection(2026, "3A"), foundYear: 2020 };
  expect(chosenTests(available, found)).toMatchObject([{ title: "TestReElection3A", year: 2020 }]);
  expect(notesOn(available, found)[0]).toMatch(/files of 2020/);
});

test("the default rubric of 2020 gives no points for snapshots in Raft", () => {
  expect(defaultRubric(["raft"], { year: 2020, missed: 1 }).map(({ name }) => name)).toEqual([
    "raft 2A",
    "raft 2B",
    "raft 2C",
  ]);
});

const RAFT_2020 = "TestReElection2A TestUnreliableChurn2C";
const RAFT_2025 = { "raft1/raft_test.go": "TestUnreliableChurn3C", "tester1/config.go": "MakeConfig" };

test.each<[string, Record<string, string>, number | undefined]>([
  ["raft", { "raft/test_test.go": RAFT_2020 }, 2020],
  ["mr", { "raft/test_test.go": `${RAFT_2020} TestSnapshotBasic2D` }, 2021],
  ["kvraft", { "raft/test_test.go": `${RAFT_2020} TestSnapshotAllCrash2D` }, 2022],
  ["raft", { "raft/test_test.go": `${RAFT_2020} TestSnapshotInit2D` }, 2023],
  ["kvraft", { "kvraft/test_test.go": "TestSnapshotRecoverManyClients3B" }, 2020],
  ["raft", { "raft/test_test.go": "TestUnreliableChurn3C", ...RAFT_2025 }, 2024],
  ["kvraft1", { "raft/test_test.go": RAFT_2020, ...RAFT_2025 }, 2025],
  ["raft1", { ...RAFT_2025, "tester1/daemonclnt.go": "runDaemon" }, 2026],
  ["raft", { "raft/test_test.go": "TestReElection2A" }, undefined],
  ["kvraft1", { "raft/test_test.go": RAFT_2020 }, undefined],
])("the folder %s among %j is of the year %s", (folder, files, year) => {
  const root = mkdtempSync(join(tmpdir(), "year-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, functions] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), functions.replaceAll(/(\w+) ?/g, "func $1() {}\n"));
  }
  expect(yearOfFolder(join(root, folder))).toBe(year);
});
