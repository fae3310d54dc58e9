// A grading neither loses another one, nor passes over a student or a year.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Gradebook } from "../src/addons/go-labs/grade/gradebook.js";
import type { Sheet } from "../src/addons/go-labs/grade/marks.js";
import { defaultRubric } from "../src/addons/go-labs/grade/rubric.js";
import { classIn, refuseEarlierYear } from "../src/addons/go-labs/grade/submissions.js";

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "gradebook-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const ANN: Sheet = {
  student: "ann",
  basis: "",
  items: [{ name: "Election", lab: "raft", points: 10, marks: [{ test: "T", verdict: "passed" }] }],
};

function refuseAfterAnn(students: string[], items: string[]): void {
  const gradebook = new Gradebook(emptyFolder());
  gradebook.enter(ANN);
  gradebook.refuseOtherGrading(
    students.map((student) => ({ student, digest: "" })),
    items.map((name) => ({ name })),
  );
}

test("the grades of another item or another class are not replaced", () => {
  expect(() => refuseAfterAnn(["ann"], ["Replication"])).toThrow("has the grades for “Election”");
  expect(() => refuseAfterAnn(["bob"], ["Election"])).toThrow("has the grades of another class");
  expect(() => refuseAfterAnn(["ann", "bob"], ["Election", "Replication"])).not.toThrow();
});

test.each([
  ["bob.zip", "archive", 1],
  ["bob.tar.gz", "archive", 1],
  ["ann.zip", "archive", 0],
  ["ann.tar.gz", "archive", 0],
  ["notes.pdf", "other", 0],
] as const)("beside a graded ann, %s (%s) gives the exit code %i", (name, reason, exitCode) => {
  expect(new Gradebook(emptyFolder()).close([ANN], [{ name, reason }]).exitCode).toBe(exitCode);
});

test("a total with points that were not tested gives the exit code 1", () => {
  const marks = [
    { test: "T", verdict: "passed" },
    { test: "U", verdict: "skipped", class: "limit", cause: "memory" },
  ] as const;
  const sheet = { ...ANN, items: ANN.items.map((item) => ({ ...item, marks })) };
  expect(new Gradebook(emptyFolder()).close([sheet], []).exitCode).toBe(1);
});

/** The folder of Raft and its last test, by which a year is known. */
const RAFT_OF = {
  2020: ["raft", "TestUnreliableChurn2C"],
  2024: ["raft", "TestUnreliableChurn3C"],
  2025: ["raft1", "TestUnreliableChurn3C"],
} as const;

function gradeAs2025(...years: (keyof typeof RAFT_OF)[]): void {
  const course = emptyFolder();
  for (const [i, year] of years.entries()) {
    const [folder, lastTest] = RAFT_OF[year];
    const lab = join(course, `student${i}`, "src", folder);
    mkdirSync(lab, { recursive: true });
    writeFileSync(join(lab, "raft.go"), "package raft\n");
    writeFileSync(join(lab, "raft_test.go"), `func ${lastTest}(t *testing.T) {}\n`);
  }
  refuseEarlierYear(classIn(course).submissions, defaultRubric(["raft"], { year: 2025, missed: 1 }));
}

test("a class of an earlier year is not graded by the default year, but one student cannot stop a grading", () => {
  expect(() => gradeAs2025(2020)).toThrow(/tests of 2020.*--year/);
  expect(() => gradeAs2025(2024, 2024, 2025)).toThrow(/2 submissions have the course's tests of 2024/);
  expect(() => gradeAs2025(2020, 2025)).not.toThrow();
});
