// Which tests run for which year of the course.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { inYears } from "@splitbrain/shared/course-years.js";
import type { LabTest } from "@splitbrain/shared/internal/extras.js";
import { expect, onTestFinished, test } from "vitest";
import { yearOfFolder } from "../src/addons/go-labs/course-year.js";
import { defaultRubric } from "../src/addons/go-labs/grade/rubric.js";
import { optionsOf, selectionOf } from "../src/addons/go-labs/test/options.js";
import { readNames } from "../src/addons/go-labs/test/part-names.js";
import { chosenTests, notesOn } from "../src/addons/go-labs/tests.js";
import { parseArguments } from "../src/arguments.js";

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
const labTest = (name: string): LabTest => ({ suite: name.slice(-2), name, function: name, handout: null });
const ours = FUNCTIONS.map(labTest);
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

const RAFT = ["TestReElection2A", "TestBasicAgree2B", "TestPersist22C"];
const SERVICE = ["TestBasic3A", "TestSnapshotRPC3B"];

/** Chooses among the tests of one lab as `splitbrain test` does with these flags. */
function choose(lab: string[], foundYear: number | undefined, flags: string) {
  const options = optionsOf(parseArguments("test", ["lab.wasm", "--no-adversary", ...flags.split(" ")]));
  const ofLab = { ours: lab.map(labTest), lacks: null, own: lab };
  const { selection, notes } = readNames(ofLab, { ...options, foundYear }, options.isYearGiven);
  return { tests: chosenTests(ofLab, selection), notes };
}

test.each<[string, number | undefined, string, string[], RegExp]>([
  ["--suite 3B", 2020, "TestSnapshotRPC3B", SERVICE, /^$/],
  ["--suite 3a", 2022, "TestBasic3A", SERVICE, /^$/],
  ["--suite 3B", undefined, "TestSnapshotRPC3B", SERVICE, /names of 2023 and earlier/],
  ["--suite 4B", undefined, "TestSnapshotRPC4B", SERVICE, /^$/],
  ["--suite 4B", 2020, "TestSnapshotRPC3B", SERVICE, /In 2020 that is 3B/],
  ["--suite 3B,4A", 2020, "TestBasic3A", SERVICE, /Not run, .* 2026: 3B/],
  ["--suite 2A", 2020, "TestReElection2A", RAFT, /^$/],
  ["--suite 2A", undefined, "TestReElection2A", RAFT, /names of 2023 and earlier/],
  ["--suite 2A", 2025, "TestReElection3A", RAFT, /2A .* names of 2023. In 2025 that is 3A/],
  ["--suite 3B", 2020, "TestBasicAgree2B", RAFT, /3B .* names of 2026. In 2020 that is 2B/],
  ["--run Agree2B", 2020, "TestBasicAgree2B", RAFT, /^$/],
  ["--run Agree3B", 2020, "TestBasicAgree2B", RAFT, /names of 2026/],
  ["--run 2", 2020, "TestPersist22C", RAFT, /names of 2026.*--year 2020/],
  ["--run Basic3A", undefined, "TestBasic3A", SERVICE, /names of 2023 and earlier/],
])("%s in a lab of the year %s selects %s", (flags, year, title, lab, note) => {
  const { tests, notes } = choose(lab, year, flags);
  expect(tests).toMatchObject([{ title, year: year ?? 2026 }]);
  expect(notes.join("\n")).toMatch(note);
});

test("a year that the files show is told, and only --year renames a test in the records", () => {
  expect(notesOn(available, { ...selection(2026), foundYear: 2020 })[0]).toMatch(/files of 2020/);
  expect(choose(RAFT, 2020, "--suite 2A").tests).toMatchObject([{ recordedTitle: "TestReElection3A" }]);
  expect(choose(RAFT, undefined, "--suite 2A --year 2020").tests).toMatchObject([
    { recordedTitle: "TestReElection2A" },
  ]);
});

test.each<[string, number | undefined, string[], string]>([
  ["--suite 2A", 2020, SERVICE, "Choose from 3A, 3B."],
  ["--suite 3B", 2024, SERVICE, "Choose from 4A, 4B."],
  ["--suite 3B --year 2024", undefined, SERVICE, "Choose from 4A, 4B."],
  ["--suite 5A", undefined, SERVICE, "Choose from 4A, 4B (until 2023: 3A, 3B)."],
  ["--suite 2A,2E", 2020, RAFT, "“2E” of this lab. Choose from 2A, 2B, 2C."],
  ["--suite 3C --year 2022", undefined, RAFT, "Choose from 2A, 2B, 2C."],
  ["--own --suite 4A", undefined, SERVICE, "Choose from 3A, 3B."],
  ["--own --suite 4A", undefined, ["TestMulti"], "Leave out --suite."],
])("%s in a lab of the year %s is refused with the parts of that lab", (flags, year, lab, advice) => {
  expect(() => choose(lab, year, flags)).toThrow(advice);
});

test("an unknown part in a rubric is refused with the parts of the course", () => {
  expect(() => selection(2026, "5A")).toThrow("Choose from 1, 2, 3A, 3B, 3C, 3D, 4A, 4B, 4C");
  expect(() => selection(2022, "3C")).toThrow("Choose from 1, 2, 2A, 2B, 2C, 2D, 3A, 3B");
});

test("the page names the tests of 2024 as the command does", () => {
  const titles = chosenTests(available, selection(2024)).map(({ title }) => title);
  expect(FUNCTIONS.map((name) => inYears(name, "in-2024"))).toEqual(titles);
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
