// Jobs beyond the first: programs of one's own, and faults that a job survives, and the one that it does not.

import { expect, inject } from "vitest";
import { encoded } from "./support/code.js";
import { atJobs, JobPanel, occurrences, WORD_COUNT } from "./support/job.js";
import { Lab, until } from "./support/lab.js";
import { type Arrive, PHONE_IN_PROOFS, type Size, test } from "./support/visit.js";

/** Starts a word count of Moby Dick from the editor, and waits until its progress has scrolled into sight. */
async function startWordCount(arrive: Arrive, size: Size) {
  const { lab, jobs } = await atJobs(arrive, { size });
  await lab.fast();
  await jobs.program(WORD_COUNT);
  await jobs.editor.press("ControlOrMeta+Enter");
  await jobs.phase("map").waitFor();
  const inSight = (bar: HTMLElement) => {
    const { top, bottom } = bar.getBoundingClientRect();
    return top >= 0 && bottom <= innerHeight;
  };
  await until(() => jobs.phase("map").evaluate(inSight), Boolean, "how it goes is in sight");
  return { lab, jobs };
}

test("on a phone the progress of a job comes into sight when it starts", async ({ arrive }) => {
  await startWordCount(arrive, "phone");
});

for (const size of PHONE_IN_PROOFS) {
  test(`a word count typed in by hand counts Moby Dick's words (${size})`, async ({ arrive }) => {
    const { lab, jobs } = await startWordCount(arrive, size);
    await jobs.toTheEnd();
    const whales = await occurrences("whale", "moby-dick");
    await until(
      () => jobs.lines("whale"),
      (lines) => lines.includes(`whale ${whales}`),
      `the ${whales} whales of the text are counted`,
    );
    // The program is still there after a visit to another place.
    await lab.go("Learn");
    await lab.go("MapReduce");
    expect(await jobs.editor.innerText()).toContain("return values.length");
  });

  test(`what is wrong with a program is told at its line (${size})`, async ({ arrive }) => {
    const { lab, jobs } = await atJobs(arrive, { size });
    const { page } = lab;
    await lab.fast();
    await jobs.text("one two");
    await jobs.program("function map(key, value, emit) {\n  emit(key, ;\n}\nfunction reduce() {}\n");
    await jobs.run.click();
    await page
      .getByRole("alert")
      .filter({ hasText: /^The program failed at line 2, column \d+: / })
      .waitFor();
    await page.locator(".cm-lintRange-error").waitFor();
    expect(await jobs.phase("map").count()).toBe(0);

    await jobs.program(
      "function map(key, value, emit) {\n  emit(key, value);\n}\nfunction reduce(key, values) {\n  return values.missing();\n}\n",
    );
    await jobs.run.click();
    // It is tried on one text, so a mistake in reduce shows before any map has run.
    await page
      .getByRole("alert")
      .filter({ hasText: /^The program failed at line 5, column \d+: / })
      .waitFor();
    await page.locator(".cm-lintRange-error").waitFor();
    expect(await jobs.phase("map").count()).toBe(0);
    // The whole text may be another matter.
    await page.getByRole("button", { name: "Run it anyway" }).click();
    await page
      .getByRole("alert")
      .filter({ hasText: /^The job failed.*line 5, column \d+: / })
      .waitFor({ timeout: 60_000 });
    await page.getByRole("button", { name: "Edit" }).click();
    await until(
      () => jobs.editor.evaluate((one) => one.matches(":focus")),
      (has) => has,
      "the editor has the focus",
    );
    await page.locator(".cm-lintRange-error").waitFor();

    // Mended, it runs.
    await jobs.editor.fill(
      "function map(key, value, emit) {\n  emit(key, value);\n}\nfunction reduce(key, values) {\n  return values.length;\n}\n",
    );
    await jobs.run.click();
    await jobs.equal.waitFor({ timeout: 60_000 });
  });
}

test("Tab indents in the editor, and Escape before it leaves; no key typed there is one of the page's", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.program("");
  await jobs.editor.click();
  await page.keyboard.type("fn hsl1?");
  expect(await page.getByRole("dialog").count()).toBe(0);
  expect(new URL(page.url()).hash).toBe("#mapreduce");
  await page.keyboard.press("Home");
  await page.keyboard.press("Tab");
  expect(await jobs.editor.innerText()).toBe("  fn hsl1?");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  expect(await jobs.editor.evaluate((one) => one.matches(":focus"))).toBe(false);
});

test("a long computation is cancelled half-way and can go on", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.run.click();
  await jobs.phase("map").waitFor();
  await page.getByRole("button", { name: "Run to the end" }).click();
  const busy = page.getByRole("group", { name: "Running the job" });
  await busy.getByRole("button", { name: "Cancel" }).click();
  await busy.waitFor({ state: "hidden" });
  await lab.settled();
  expect(await jobs.equal.count()).toBe(0);
  await jobs.toTheEnd();
});

test("a job survives two crashes of workers whose disks hold its intermediate files", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await lab.newRun({ "Intermediate files": "workers' disks" });
  await lab.realTime();
  await jobs.program(WORD_COUNT);
  await jobs.run.click();
  await jobs.reach("map", 30);
  await page.getByRole("button", { name: "Crash W1" }).click();
  await jobs.reach("map", 60);
  await page.getByRole("button", { name: "Crash W3" }).click();
  await jobs.toTheEnd();
  const tasks = await jobs.tasks();
  expect(tasks).toMatch(/135 of 135 maps and 10 of 10 reduces done/);
  // What finished maps had written went down with their workers.
  expect(Number(/(\d+) lost/.exec(tasks)?.[1])).toBeGreaterThan(0);

  // The chart says of the crashed attempts what became of them.
  await page.getByText("As a table", { exact: true }).click();
  const attempts = page.getByRole("table", { name: "Attempts" });
  await attempts
    .getByText(/output was lost|ended by a crash/)
    .first()
    .waitFor();
});

test("a slow worker's task gets a backup, and the first to finish counts", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await lab.newRun({ "Backup tasks after, s": "1" });
  await lab.realTime();
  await page.getByRole("combobox", { name: "Speed of W2" }).selectOption("a tenth");
  await jobs.run.click();
  await jobs.phase("map").waitFor();
  await jobs.toTheEnd();
  expect(Number(/(\d+) backups/.exec(await jobs.tasks())?.[1])).toBeGreaterThan(0);
});

test("a plain coordinator takes its job with it, a replicated one does not", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await lab.realTime();
  await jobs.run.click();
  await jobs.reach("map", 20);
  await page.getByRole("button", { name: "Crash coordinator" }).click();
  await page.getByRole("alert").filter({ hasText: "§3.3" }).waitFor();
  await page.getByRole("button", { name: "Submit again" }).click();
  await jobs.phase("map").waitFor();
  await jobs.toTheEnd();

  await lab.newRun({ Coordinator: "replicated" });
  await lab.realTime();
  await jobs.program(WORD_COUNT);
  await jobs.run.click();
  await jobs.reach("map", 20);
  await page.getByRole("button", { name: "Crash coordinator" }).click();
  await lab.column.getByRole("button", { name: "Restart coordinator" }).click();
  await jobs.toTheEnd();
});

test("intermediate files can be found and read", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await lab.fast();
  await jobs.text("red green", "green blue");
  await jobs.run.click();
  await jobs.equal.waitFor({ timeout: 60_000 });
  await page.getByText("Files", { exact: true }).click();
  const files = page.getByRole("combobox", { name: "File", exact: true });
  const options = await until(
    () => files.locator("option").count(),
    (found) => found > 1,
    "the files are listed",
  );
  const read: string[] = [];
  for (let i = 1; i < options; i++) {
    await files.selectOption({ index: i });
    const contents = page.getByLabel(/^Contents of /);
    read.push(
      await until(
        () => contents.innerText(),
        (text) => text !== "Reading…",
        "the file is read",
      ),
    );
  }
  expect(read.join("\n")).toMatch(/"green"/);

  // Another job has other files, which are listed where these were.
  await jobs.text("brown");
  await jobs.run.click();
  await page.getByLabel("Output", { exact: true }).getByText("brown 1").waitFor();
  await page.getByRole("button", { name: "Look again" }).click();
  await files.waitFor();
  expect(await page.getByLabel(/^Contents of /).count()).toBe(0);
});

test("files that are too large or cannot be read are told of, before anything is read", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.text("one");
  await page.evaluate(() => {
    Blob.prototype.arrayBuffer = () => Promise.reject(new DOMException("It is a folder.", "NotFoundError"));
  });
  const add = (size: number) =>
    page.getByLabel("Text files").evaluate((input: HTMLInputElement, length) => {
      const chosen = new DataTransfer();
      chosen.items.add(new File(["a".repeat(length)], "novels"));
      input.files = chosen.files;
      input.dispatchEvent(new Event("change"));
    }, size);
  await add(5_000_000);
  await page.getByRole("alert").filter({ hasText: "5 MB of text" }).waitFor();
  await add(10);
  await page.getByRole("alert").filter({ hasText: "novels could not be read" }).waitFor();
});

test("the output shown is that of the run in view", async ({ arrive }) => {
  // Two runs that differ in nothing but what the program returns.
  const run = async (returns: string) => {
    const script = JSON.parse(inject("ownProgram"));
    const job = script.acts.map(({ act }: { act: { job?: unknown } }) => act.job).find(Boolean);
    job.app.script.code = `function map(key, value, emit) { emit("whale", "1") }\nfunction reduce() { return "${returns}" }`;
    return `#run=${await encoded(JSON.stringify(script))}`;
  };
  const page = await arrive({ hash: await run("one") });
  const agree = page.getByRole("button", { name: "Run this code" });
  await agree.click();
  const jobs = new JobPanel(page);
  const output = page.getByLabel("Output", { exact: true });
  await jobs.equal.waitFor();
  await output.getByText("whale one").waitFor();

  await page.goto(page.url().replace(/#.*/, "") + (await run("two")));
  await agree.click();
  await output.getByText("whale two").waitFor();
});

test("code in a link is shown first and runs after a click only", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  await lab.fast();
  await jobs.text("one two two");
  await jobs.program(WORD_COUNT);
  await jobs.run.click();
  await jobs.equal.waitFor({ timeout: 60_000 });
  await lab.pause();
  const link = await lab.link();
  const hash = link.slice(link.indexOf("#"));

  for (const choice of ["Run this code", "Open without running", "Do not open it"]) {
    const page = await arrive({ hash });
    const gate = page.getByRole("dialog", { name: "This run contains code" });
    await gate.waitFor();
    await gate.getByText("emit(word").waitFor();
    const friend = new Lab(page);
    await gate.getByRole("button", { name: choice }).click();
    await gate.waitFor({ state: "hidden" });
    if (choice === "Open without running")
      await until(
        () => friend.now(),
        (now) => now === 0,
        "the run is open at its beginning",
      );
    const theirs = new JobPanel(page);
    await theirs.run.waitFor();
    if (choice === "Run this code") {
      await theirs.equal.waitFor({ timeout: 60_000 });
      expect(await theirs.lines("two")).toEqual(["two 2"]);
      continue;
    }
    expect(await theirs.equal.count()).toBe(0);
    if (choice === "Do not open it") continue;
    await friend.fast();
    await friend.play();
    await theirs.trouble.waitFor({ timeout: 60_000 });
    // And no other program runs in a run that holds one which nobody has agreed to.
    await friend.pause();
    await theirs.program(WORD_COUNT);
    await theirs.run.click();
    await page.getByRole("alert").filter({ hasText: "chose not to run" }).waitFor();
  }
});
