// Jobs beyond the first: programs of one's own, and faults that a job survives, and the one that it does not.

import { text as readAll } from "node:stream/consumers";
import { expect, inject } from "vitest";
import { encoded } from "./support/code.js";
import { atJobs, JobPanel, WORD_COUNT } from "./support/job.js";
import { until } from "./support/lab.js";
import { withSlowEngine } from "./support/slow-engine.js";
import { comesIntoSight } from "./support/visibility.js";
import { cases, PHONE_IN_PROOFS, test } from "./support/visit.js";

const CITIES = "city,month,rain\nOslo,1,10\nLima,1,1\nOslo,2,20\nLima,2,2\n";
const MEAN = `function map(key, line, emit) {
  const [city, , rain] = line.split(",");
  console.log("read", city);
  emit(city, Number(rain));
}
function reduce(city, all) {
  return all.reduce((a, b) => a + b) / all.length;
}
`;

for (const size of cases(["laptop"], ["phone"])) {
  test(`a student brings a CSV, skips its header, and gets the mean for each city (${size})`, async ({ arrive }) => {
    const { lab, jobs } = await atJobs(arrive, { size });
    const { page } = lab;
    await page
      .getByLabel("Input files")
      .setInputFiles({ name: "cities.csv", mimeType: "text/csv", buffer: Buffer.from(CITIES) });
    await lab.column.getByText("cities.csv").first().waitFor();
    await jobs.program(MEAN);
    const error = page.getByRole("status").filter({ hasText: /The program failed at line 4/ });
    await error.getByText("city,month,rain").waitFor();
    await page.locator(".cm-lintRange-error").waitFor();
    await error.getByRole("button", { name: "Skip the header" }).click();
    const first = jobs.previewed.first().filter({ hasText: "cities.csv:2" });
    await first.getByText(/^Oslo 10/).waitFor();
    await first.getByText("read Oslo").waitFor();
    expect((await page.locator("sb-job-editor").boundingBox())?.height).toBeGreaterThan(250);

    await jobs.editor.press("ControlOrMeta+Enter");
    const rows = page.getByRole("table", { name: "Output" }).getByRole("row");
    await comesIntoSight(rows.filter({ hasText: /Oslo\s*15/ }), "the mean of Oslo");
    await rows.filter({ hasText: /Lima\s*1\.5/ }).waitFor();
    await jobs.editor.fill(`${MEAN}// Changed.`);
    await page.getByRole("tab", { name: "Output" }).click();
    await page.getByText("The program has changed since this run.").waitFor();
    await page.getByRole("tab", { name: "Shell" }).click();
    await page.getByText(/^npx splitbrain job program\.js cities\.csv .*--skip-header$/).waitFor();
  });
}

test("a key that reduce fails on is dropped only with a warning, and the verdict quotes it", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  const buffer = Buffer.from("city,temp\nOslo,4\nLima,20\nOslo,NA\n");
  await page.getByLabel("Input files").setInputFiles({ name: "readings.csv", mimeType: "text/csv", buffer });
  await lab.column.getByText("readings.csv").first().waitFor();
  await jobs.program("function map(key, line, emit) { line.foreach(emit); }");
  await page.getByRole("status").getByText("city,temp").waitFor();
  expect(await lab.button("Skip the header").count()).toBe(0);

  await jobs.editor.fill(`function map(key, line, emit) { if (line !== "city,temp") emit(...line.split(",")); }
function reduce(city, temps) { console.log("got", city); return temps.reduce((sum, t) => sum + Number(t), 0); }`);
  await jobs.previewed.getByText(/^Lima "20"/).waitFor();
  await page.getByRole("list", { name: "Keys and their values" }).getByText("got Lima").waitFor();
  await lab.button("Run program").click();
  await lab.button("Run it anyway").click();
  await lab.button("Run without bad records: drop the whole key “Oslo”").click();
  const verdict = page.locator("sb-job-output sb-job-verdict");
  await verdict.getByText("⚠ 1 key was left out, with all its values.").waitFor();
  await verdict.getByText('Oslo → ["4", NA]').waitFor();
  await verdict.getByText(/The program failed.*NaN/).waitFor();
});

test("a table gets a program that reads its quoted cells, and the earlier job does not pass for its result", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.run.click();
  await jobs.toTheEnd();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), lab.button("Use your own files").click()]);
  const buffer = Buffer.from(`${CITIES}"Washington, D.C.",1,4\n`);
  await chooser.setFiles({ name: "cities.csv", mimeType: "text/csv", buffer });
  await comesIntoSight(page.getByText("Line 6 of cities.csv has a comma inside quotes."), "the advice");
  await comesIntoSight(page.getByText("The earlier job is still shown."), "the note below Run");
  await lab.button("Start a program for this table").click();
  await jobs.previewed.getByText(/^Washington, D\.C\. 1/).waitFor();
  expect(await jobs.equal.count()).toBe(0);
  await lab.button("Run program").click();
  await page
    .getByRole("table", { name: "Output" })
    .getByRole("row")
    .filter({ hasText: /Oslo\s*2/ })
    .waitFor();
  expect(await page.getByText("The earlier job is still shown.").count()).toBe(0);
  await jobs.editor.fill("function map(key, line, emit) { emit(key, { n: NaN }) }\nfunction reduce() {}");
  await page
    .getByText(/has NaN at "n"/)
    .first()
    .waitFor();
});

for (const size of PHONE_IN_PROOFS) {
  test(`what is wrong with a program is told at its line (${size})`, async ({ arrive }) => {
    const { lab, jobs } = await atJobs(arrive, { size });
    const { page } = lab;
    const runProgram = async (code: string) => {
      await jobs.program(code);
      await lab.button("Run program").click();
    };
    await jobs.text("one two");
    await runProgram("function map(key, value, emit) {\n  emit(key, ;\n}\nfunction reduce() {}\n");
    await jobs.problemPanel.filter({ hasText: /The program failed at line 2, column \d+: / }).waitFor();
    await page.locator(".cm-lintRange-error").waitFor();
    expect(await page.getByRole("group", { name: /^Tasks:/, includeHidden: true }).count()).toBe(0);

    const program = (result: string) =>
      `function map(key, value, emit) {\n  emit(key, value);\n}\nfunction reduce(key, values) {\n  return ${result};\n}\n`;
    await runProgram(program("values.missing()"));
    // It is tried on one text, so a mistake in reduce shows before any map has run.
    await jobs.problemPanel.filter({ hasText: /The program failed at line 5, column \d+: .*\[one two\]/s }).waitFor();
    await page.locator(".cm-lintRange-error").waitFor();
    expect(await page.getByRole("group", { name: /^Tasks:/, includeHidden: true }).count()).toBe(0);
    // The whole text may be another matter.
    await page.getByRole("button", { name: "Run it anyway" }).click();
    await jobs.problemPanel.filter({ hasText: /The job failed.*line 5, column \d+: .*\[one two\]/s }).waitFor();
    await jobs.closeEditor();
    await lab.button("Edit the program").click();
    await until(() => jobs.editor.evaluate((one) => one.matches(":focus")), Boolean, "the editor has the focus");
    await page.locator(".cm-lintRange-error").waitFor();

    await runProgram(program("values.length"));
    await jobs.equal.waitFor();
  });
}

test("a misspelt property in reduce is marked before a run and after it", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const mark = lab.page.locator(".cm-lintRange-error").getByText("lenght");
  await jobs.text("one two");
  await jobs.program(
    "const map = (key, line, emit) => emit(line, 1);\nconst reduce = (line, ones) =>\n  1 / ones.lenght;",
  );
  await mark.waitFor();

  await lab.button("Run program").click();
  await lab.button("Run it anyway").click();
  await jobs.problemPanel.filter({ hasText: /The job failed.*line 3, column \d+: .*but it has “length”/s }).waitFor();
  await mark.waitFor();
});

test("an endless loop in the preview leaves the run alone, and the next program gets its preview", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  await jobs.edit();
  await jobs.previewed.first().waitFor();
  await lab.pause();
  await jobs.editor.fill("function map() { for (;;); }\nfunction reduce() {}");
  const before = await lab.now();
  await lab.play();
  await until(
    () => lab.now(),
    (now) => now > before,
    "the run plays",
  );
  await jobs.editor.fill('function map(key, text, emit) { emit("length", text.length) }\nfunction reduce() {}');
  await jobs.previewed
    .first()
    .getByText(/^length 15/)
    .waitFor();
});

test("an edited example and a dropped file become the user's program, and set the earlier one aside", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.program("// first");
  await jobs.choose("Inverted index");
  await jobs.editor.press("ControlOrMeta+Home");
  await page.keyboard.type("// second ");
  expect(await jobs.choice("Program").inputValue()).toBe("script");
  const [saved] = await Promise.all([page.waitForEvent("download"), lab.button("Save").click()]);
  expect(await readAll(await saved.createReadStream())).toMatch(/^\/\/ second .*function reduce/s);

  await jobs.closeEditor();
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["// third"], "mine.js"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  await jobs.editor.getByText("// third").waitFor();
  const asides = page.getByRole("group", { name: /^Version set aside/ });
  expect(await asides.count()).toBe(2);
  await asides.filter({ hasText: "1 line" }).getByRole("button", { name: "Restore" }).click();
  await jobs.editor.getByText("// first").waitFor();
});

test("the editor keeps its keys and its text: Tab indents, Undo writes no example, and another place loses nothing", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.program("");
  await jobs.editor.click();
  await page.keyboard.type("fn hsl1?");
  expect(await page.getByRole("dialog").count()).toBe(0);
  expect(new URL(page.url()).hash).toBe("#mapreduce/program");
  await page.keyboard.press("Home");
  await page.keyboard.press("Tab");
  expect(await jobs.editor.innerText()).toBe("  fn hsl1?");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  expect(await jobs.editor.evaluate((one) => one.matches(":focus"))).toBe(false);

  await jobs.program("// mine");
  await jobs.choose("Inverted index");
  await jobs.choose("My own program");
  await jobs.editor.press("ControlOrMeta+z");
  expect(await jobs.editor.innerText()).toBe("// mine");

  await jobs.closeEditor();
  await lab.go("Learn");
  await lab.go("MapReduce");
  await lab.column.getByText("// mine").or(jobs.editor.getByText("// mine")).first().waitFor();
});

test("a long computation shows how far it is, is cancelled half-way and can go on", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.input("Moby Dick, 135 chapters");
  await jobs.run.click();
  await jobs.phase("map").waitFor();
  const busy = page.getByRole("group", { name: "Running the job" });
  await withSlowEngine(page, async () => {
    await page.getByRole("button", { name: "Run to the end" }).click();
    await busy.getByRole("progressbar").waitFor();
    await busy.getByRole("button", { name: "Cancel" }).click();
  });
  await busy.waitFor({ state: "hidden" });
  await lab.rests();
  await lab.playButton("Play").waitFor();
  expect(await jobs.equal.count()).toBe(0);
  await jobs.toTheEnd();
});

test("a plain coordinator takes its job with it, a replicated one does not", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const crashHalfWay = async () => {
    await jobs.run.click();
    await jobs.reach("map", 5);
    await lab.pause();
    await jobs.toNode("Coordinator", "Crash");
  };
  await lab.realTime();
  await jobs.input("Moby Dick, 135 chapters");
  await crashHalfWay();
  await lab.page.getByRole("alert").filter({ hasText: "§3.3" }).waitFor();

  await jobs.set({ "Replicated coordinator": true });
  await crashHalfWay();
  await lab.column.getByText(/The standby takes over/).waitFor();
  await jobs.toTheEnd();
});

test("files that are too large or cannot be read are told of, before anything is read", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.text("");
  await page.evaluate(() => {
    Blob.prototype.stream = () => {
      throw new DOMException("It is a folder.", "NotFoundError");
    };
  });
  const add = (name: string, size: number) =>
    page.getByLabel("Input files").evaluate(
      (input: HTMLInputElement, file) => {
        const chosen = new DataTransfer();
        chosen.items.add(new File([new Uint8Array(file.size)], file.name));
        input.files = chosen.files;
        input.dispatchEvent(new Event("change"));
      },
      { name, size },
    );
  await add("library", 40_000_000);
  await lab.column.getByText(/32 MB.*splitbrain job/s).waitFor();
  await add("novels", 10);
  await lab.column.getByText(/could not be read/).waitFor();
  await jobs.run.click();
  await page.getByRole("alert").filter({ hasText: "The job was not started" }).waitFor();
});

test("the output shown is that of the run in view", async ({ arrive }) => {
  // Two runs that differ in nothing but what the program returns.
  const run = async (returns: string) => {
    const savedRun = JSON.parse(inject("ownProgram"));
    const job = savedRun.acts.map(({ act }: { act: { job?: unknown } }) => act.job).find(Boolean);
    job.app.script.code = `function map(key, value, emit) { emit("whale", "1") }\nfunction reduce() { return "${returns}" }`;
    return `#run=${await encoded(JSON.stringify(savedRun))}&view=program`;
  };
  const page = await arrive({ hash: await run("one") });
  const agree = page.getByRole("button", { name: "Run this code" });
  await agree.click();
  const jobs = new JobPanel(page);
  const output = page.getByRole("table", { name: "Output" }).getByRole("row");
  await output.filter({ hasText: /whale\s*one/ }).waitFor();

  await page.goto(page.url().replace(/#.*/, "") + (await run("two")));
  await agree.click();
  await output.filter({ hasText: /whale\s*two/ }).waitFor();
  expect(await jobs.editor.innerText()).toContain('return "two"');
});

// consent.test.ts has the third choice, “Open without running”.
test("code in a link is shown first and runs after a click only", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  await lab.fast();
  await jobs.text("one two two");
  await jobs.program(WORD_COUNT);
  await jobs.run.click();
  await lab.page.locator("sb-data-flow").waitFor();
  await jobs.equal.waitFor({ timeout: 60_000 });
  await lab.pause();
  const link = await lab.link();
  const hash = link.slice(link.indexOf("#"));

  for (const choice of ["Run this code", "Do not open it"]) {
    const page = await arrive({ hash });
    const gate = page.getByRole("dialog", { name: "This run contains code" });
    await gate.waitFor();
    await gate.getByText("emit(word").waitFor();
    await gate.getByRole("button", { name: choice }).click();
    await gate.waitFor({ state: "hidden" });
    const theirs = new JobPanel(page);
    await theirs.run.waitFor();
    if (choice === "Run this code") {
      await theirs.equal.waitFor({ timeout: 60_000 });
      expect(await theirs.lines("two")).toEqual(["two 2"]);
      expect(await theirs.choice("Program").inputValue()).toBe("run");
      continue;
    }
    expect(await theirs.equal.count()).toBe(0);
    // The preview would run the program of the column.
    expect(await theirs.choice("Program").inputValue()).toBe("word-count");
  }
});
