// The job of the panel `code`.

import { expect, test, vi } from "vitest";
import TUTORIAL from "../learn/stories/own-program.txt?raw";
import { linkOf } from "../src/app/shell/address.js";
import { openLinked } from "../src/features/lessons/linked.js";
import { EditableJob } from "../src/features/mapreduce/editable-job.js";
import { connect, viewOf } from "./connection.js";

// The page is an author's: it has no laboratory.
vi.stubGlobal("document", { querySelector: () => null });

async function opened(story: string) {
  const connection = connect();
  await openLinked(connection, linkOf(story), {});
  const job = new EditableJob(await connection.savedRun(), connection.draftScope);
  const run = async (): Promise<string[] | undefined> => {
    await job.run(connection, job.version("text"));
    const output = await connection.jobOutput();
    return output?.files.flatMap(({ text }) => text.split("\n"));
  };
  return { connection, job, run };
}

test("the tutorial's two changes make an index, and Reset sets them aside", async () => {
  const { job, run } = await opened(TUTORIAL);
  const index = job.code.text.replace("emit(word, 1)", "emit(word, name)").replace("values.length", "values.join()");
  job.code.edit(index);
  expect(await run()).toContain("rain\tmon,tue,tue");

  job.restore();
  expect(await run()).toContain("rain\t3");
  expect(job.code.asides).toMatchObject([{ text: index }]);
});

test("a changed input meets the story's faults", async () => {
  const { connection, job, run } = await opened(`${TUTORIAL}until a worker is busy\ncrash W1\n`);
  job.files[0]?.draft.edit("rain rain rain");
  expect(await run()).toContain("rain\t5");
  expect(viewOf(connection).frame.nodes.filter(({ status }) => status === "down")).toMatchObject([{ name: "W1" }]);
});

test("a side file can be changed too", async () => {
  const story = TUTORIAL.replace("submit", "text unit: days\nsubmit").replace("values.length", 'readFile("unit")');
  const { job, run } = await opened(story);
  job.files.find(({ name }) => name === "unit")?.draft.edit("hours");
  expect(await run()).toContain("rain\thours");
});

const BUILT_IN = "text a: b\nsubmit word-count into 1\n";

test.each([
  ["no job", "title T\nservers 3\n"],
  ["a built-in program", `title T\nworkers 1\n${BUILT_IN}`],
  ["two jobs", `${TUTORIAL}until the job is done\n${BUILT_IN}`],
])("a story with %s is refused", async (_, story) => {
  await expect(opened(story)).rejects.toThrow("exactly one “submit program”");
});

test("what map and reduce print is shown, and reduce's only if it has all its values", async () => {
  const { connection, job } = await opened(TUTORIAL);
  const printed = () => job.printed(connection, { ...job.version("text"), records: "lines" });
  expect(await printed()).toEqual([]);

  job.code.edit(`const map = (key, line, emit) => emit("all", "1");
    function reduce(key, values) { console.log(key, typeof values[0]); return 1; }`);
  expect(await printed()).toEqual(["all string"]);
  expect(await job.printed(connection, { ...job.version("text"), records: "lines", combine: true })).toEqual([]);
  job.files[0]?.draft.edit("rain\n".repeat(300));
  expect(await printed()).toEqual([expect.stringContaining("after 200 records")]);
});
