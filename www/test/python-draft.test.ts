// A program in Python in the page: what brought scripts replace, its first options, and its commands.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { joinScripts, scriptsOf } from "@splitbrain/shared/jobs/scripts.js";
import { inputFile } from "@splitbrain/shared/jobs/splits.js";
import { expect, onTestFinished, test } from "vitest";
import { codeChange, FIRST_DRAFT, type JobDraft, NO_PROGRAM } from "../src/features/mapreduce/job-draft.js";
import { commandsFor } from "../src/features/mapreduce/program/commands.js";
import { suggestedLanguage } from "../src/features/mapreduce/program/language.js";
import { withPythonFiles } from "../src/features/mapreduce/program/python-files.js";
import { reduceTasksOf } from "../src/features/mapreduce/program/reduce-tasks.js";

const IMPORTS: Record<string, string> = { job: "mrjob, util", other: "mrjob" };

const OWN: JobDraft = { ...FIRST_DRAFT, program: "script", language: "python" };

const python = (code: string) => ({ code, language: "python" }) as const;

const filesOf = (names: string, age = "") =>
  names
    .split(" ")
    .map((name) =>
      name === "cat" ? { name, text: "" } : { name: `${name}.py`, text: `import ${IMPORTS[name] ?? "sys"} # ${age}` },
    );

test.each([
  ["mapper reducer", "reducer", "mapper reducer*"],
  ["mapper reducer", "sum_reducer", "mapper sum_reducer*"],
  ["mapper reducer", "combiner", "mapper combiner* reducer"],
  ["reducer", "mapper", "mapper* reducer"],
  ["mapper combiner reducer", "reducer mapper", "mapper* reducer*"],
  ["mapper reducer", "job", "job*"],
  ["cat reducer", "reducer", "cat reducer*"],
  ["cat reducer", "mapper", "mapper* reducer"],
  ["mapper cat", "sum_mapper", "sum_mapper* cat"],
  ["mapper cat", "combiner", "mapper combiner* cat"],
  ["map1 red1 cat red2", "map1 red1 red2", "map1* red1* cat red2*"],
  ["job", "util", "job util*"],
  ["job util", "job", "job* util"],
  ["job util", "other", "other*"],
  ["job util", "mapper", "mapper*"],
])("“%s” with the new “%s” becomes “%s”", (present, brought, expected) => {
  const code = withPythonFiles(scriptsOf(joinScripts(filesOf(present))), filesOf(brought, "new"));
  const names = scriptsOf(code).map(({ name, text }) => name.replace(".py", text.includes("new") ? "*" : ""));
  expect(names.join(" ")).toBe(expected);
});

test("a script that is brought again keeps its arguments", () => {
  const code = withPythonFiles(scriptsOf('# ==> mapper.py 3 "a b" <==\n'), filesOf("mapper"));
  expect(scriptsOf(code)[0]?.args).toEqual(["3", "a b"]);
});

test("Python begins with one reduce task, and later versions keep the user's options until a combiner is added", () => {
  const [plain, combined] = [joinScripts(filesOf("mapper reducer")), joinScripts(filesOf("mapper combiner reducer"))];
  expect(codeChange(NO_PROGRAM, python(plain))).toEqual({
    records: "lines",
    headers: [],
    reduceTasks: 1,
    combine: false,
  });
  expect(codeChange(python(plain), python(combined))).toEqual({ combine: true });
  expect(codeChange(python(combined), python(`${combined}pass`))).toEqual({});
});

test("the pipe has the parameters, and leaves out the side files", () => {
  const code = `${joinScripts(filesOf("mapper combiner reducer"))}open("stop.txt"), os.environ["K"]`;
  const files = [inputFile("a b.txt", ""), inputFile("stop.txt", "")];
  const draft: JobDraft = { ...OWN, input: "own", files, params: { K: "$3" } };
  expect(commandsFor(draft, python(code))).toEqual({
    job: "npx splitbrain job mapper.py combiner.py reducer.py 'a b.txt' stop.txt --reduce-tasks 2 --combiner off --param 'K=$3'",
    stream: "cat 'a b.txt' | K='$3' python3 mapper.py | LC_ALL=C sort | K='$3' python3 reducer.py",
  });
});

test("the pipe skips each file's header, also below empty lines", () => {
  const cwd = mkdtempSync(join(tmpdir(), "pipe-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const texts = { "a b.csv": "town\nOslo", "c=d.csv": "\r\n \ntown\nRome\n" };
  const files = Object.entries(texts).map(([name, text]) => ({ ...inputFile(name, text), skipsHeader: true }));
  for (const { name, text } of files) writeFileSync(join(cwd, name), text);

  const program = python(joinScripts(filesOf("mapper reducer")));
  const { stream } = commandsFor({ ...OWN, input: "own", files }, program, files);
  const [reading = ""] = stream.split(" | ");
  expect(execFileSync("bash", ["-c", reading], { cwd, encoding: "utf8" })).toBe("Oslo\nRome\n");
});

test("the command has cat and the settings, and no number of reduce tasks that they overrule", () => {
  const program = python(joinScripts(filesOf("cat reducer")));
  const commandWith = (script: string) => commandsFor({ ...OWN, settings: { script } }, program).job;
  expect(commandWith("mapred.reduce.tasks=3\n1:a.options=-k1 -k2n")).toBe(
    "npx splitbrain job cat reducer.py input.txt -D mapred.reduce.tasks=3 -D 1:a.options='-k1 -k2n'",
  );
  expect(commandWith("oops")).toMatch(/^# Correct/);
});

test.each([
  ['n = jobconf_from_env("mapreduce.job.reduces")', "", { count: 2 }],
  ['    # JOBCONF = {"mapreduce.job.reduces": 3}', "", { count: 2 }],
  ["", "mapreduce.job.reduces=5 -numReduceTasks 0", { count: 0, statedBy: "the Hadoop settings", isFixed: true }],
  ["", "2:mapred.reduce.tasks=1", { count: 2, statedBy: "the Hadoop settings", isFixed: false }],
  ['    JOBCONF = {\n"mapreduce.job.reduces": "3"}', "", { count: 3, statedBy: "the program", isFixed: true }],
  ['    JOBCONF = {"mapreduce.job.reduces": 3 * N}', "", { count: 2, statedBy: "the program", isFixed: false }],
  ["MRStep(jobconf={'mapred.reduce.tasks': 1})", "", { count: 2, statedBy: "the program", isFixed: false }],
  ["import mrjob\ndef mapper(): pass", "", { count: 0, statedBy: "the program", isFixed: true }],
  ["import mrjob", "mapreduce.job.reduces=3", { count: 3, statedBy: "the Hadoop settings", isFixed: true }],
  ["import mrjob\ndef reducer_final(): pass", "", { count: 2 }],
  ["import sys\n# ==> NONE <==", "", { count: 0, statedBy: "the program", isFixed: true }],
])("the reduce tasks of %j with the settings %j", (code, script, expected) => {
  expect(reduceTasksOf({ ...OWN, settings: { script } }, python(code))).toEqual(expected);
});

test.each([
  ["import sys", "javascript", "python"],
  ['__author__ = "Ada"\nfrom mrjob.job import MRJob', "javascript", "python"],
  ["// Counts.\nfunction* map(key, line) {}", "python", "javascript"],
  ["export const steps = [];", "python", "javascript"],
  ["print(input())", "python", null],
  ["", "python", null],
] as const)("for %j in %s, the page suggests %s", (code, language, expected) => {
  expect(suggestedLanguage({ code, language })).toBe(expected);
});
