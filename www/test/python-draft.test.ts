// A program in Python in the page: what brought scripts replace, its first options, and its commands.

import { joinScripts, scriptsOf } from "@splitbrain/shared/jobs/scripts.js";
import { inputFile } from "@splitbrain/shared/jobs/splits.js";
import { expect, test } from "vitest";
import { codeChange, FIRST_DRAFT, type JobDraft } from "../src/features/mapreduce/job-draft.js";
import { commandsFor } from "../src/features/mapreduce/program/commands.js";
import { withScripts } from "../src/features/mapreduce/program/scripts.js";

const IMPORTS: Record<string, string> = { job: "mrjob, util", other: "mrjob" };

const filesOf = (names: string, age = "") =>
  names.split(" ").map((name) => ({ name: `${name}.py`, text: `import ${IMPORTS[name] ?? "sys"} # ${age}` }));

test.each([
  ["mapper reducer", "reducer", "mapper reducer*"],
  ["mapper reducer", "sum_reducer", "mapper sum_reducer*"],
  ["mapper reducer", "combiner", "mapper combiner* reducer"],
  ["reducer", "mapper", "mapper* reducer"],
  ["mapper combiner reducer", "reducer mapper", "mapper* reducer*"],
  ["mapper reducer", "job", "job*"],
  ["job", "util", "job util*"],
  ["job util", "job", "job* util"],
  ["job util", "other", "other*"],
  ["job util", "mapper", "mapper*"],
])("“%s” with the new “%s” becomes “%s”", (present, brought, expected) => {
  const code = withScripts(scriptsOf(joinScripts(filesOf(present))), filesOf(brought, "new"));
  const names = scriptsOf(code).map(({ name, text }) => name.replace(".py", text.includes("new") ? "*" : ""));
  expect(names.join(" ")).toBe(expected);
});

test("a script that is brought again keeps its arguments", () => {
  const code = withScripts(scriptsOf('# ==> mapper.py 3 "a b" <==\n'), filesOf("mapper"));
  expect(scriptsOf(code)[0]?.args).toEqual(["3", "a b"]);
});

test("Python begins with one reduce task, and later versions keep the user's options until a combiner is added", () => {
  const [plain, combined] = [joinScripts(filesOf("mapper reducer")), joinScripts(filesOf("mapper combiner reducer"))];
  expect(codeChange("function map() {}", plain)).toEqual({
    records: "lines",
    skipHeader: false,
    reduceTasks: 1,
    combine: false,
  });
  expect(codeChange(plain, combined)).toEqual({ combine: true });
  expect(codeChange(combined, `${combined}pass`)).toEqual({});
});

test("the pipe has the parameters, and leaves out the side files", () => {
  const code = `${joinScripts(filesOf("mapper combiner reducer"))}open("stop.txt"), os.environ["K"]`;
  const files = [inputFile("a b.txt", ""), inputFile("stop.txt", "")];
  const draft: JobDraft = { ...FIRST_DRAFT, program: "script", input: "own", files, params: { K: "$3" } };
  expect(commandsFor(draft, code)).toEqual({
    job: "npx splitbrain job mapper.py combiner.py reducer.py 'a b.txt' stop.txt --reduce-tasks 2 --combiner off --param 'K=$3'",
    stream: "cat 'a b.txt' | K='$3' python3 mapper.py | LC_ALL=C sort | K='$3' python3 reducer.py",
  });
});
