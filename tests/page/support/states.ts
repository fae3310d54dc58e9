// The states that the page has only after some clicks: every detail, menu and dialog, a lesson, an election, a
// partition, a demonstration, and a job half done and done.

import { openSample } from "./history.js";
import { JobPanel } from "./job.js";
import type { Lab } from "./lab.js";

type CheckState = (state: string) => Promise<void>;

/** The keys that open a dialog, and its name. */
const DIALOGS = [
  ["s", "Share this run"],
  ["n", "New run"],
  ["m", "Members of the cluster"],
  ["?", "Shortcuts and legend"],
  ["ControlOrMeta+k", "Search or run a command"],
] as const;

/**
 * Brings the page from a paused Raft into each state in turn, and calls `check` there. The run is then paused, so that
 * it holds still.
 */
export async function everyState(lab: Lab, check: CheckState): Promise<void> {
  for (const part of [menusAndDialogs, raft, theCourse, keyValue, histories, job]) await part(lab, check);
}

async function menusAndDialogs(lab: Lab, check: CheckState) {
  const { page } = lab;
  const menus = (await lab.button("Menu").isVisible()) ? ["Menu"] : ["Your code", "Analyze", "Settings"];
  for (const menu of menus) {
    await lab.openMenu(menu);
    await check(`the menu ${menu}`);
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: menu, exact: true, expanded: false }).waitFor();
  }
  for (const [key, name] of DIALOGS) {
    const dialog = page.getByRole("dialog", { name });
    await lab.shortcut(key);
    await dialog.waitFor();
    await check(`the dialog ${name}`);
    await page.keyboard.press("Escape");
    await dialog.waitFor({ state: "hidden" });
  }

  await lab.button(/^More faults/).click();
  await page.getByRole("menu").waitFor();
  await check("the menu of faults");
  await page.getByRole("menuitem", { name: /^All \d+ faults/ }).click();
  await check("the menu of all faults");
  await page.keyboard.press("Escape");

  await page.getByRole("button", { name: "Link S1 – S2" }).press("Enter");
  await page.getByRole("dialog", { name: "Link S1 – S2" }).waitFor();
  await check("the menu of a link");
  await page.keyboard.press("Escape");
}

async function raft(lab: Lab, check: CheckState) {
  const { page } = lab;
  await lab.doBreak("Crash the leader");
  // Step by step: an election is over in milliseconds.
  const candidates = lab.stage.getByRole("button", { name: /^S\d, candidate/ });
  while ((await candidates.count()) === 0) await lab.button("Step").click();
  await lab.rests();
  await check("an election");

  await lab.server("S1").click();
  await page.getByRole("region", { name: "Inspector" }).waitFor();
  await check("the inspector of a server");
  await lab.button("Close the inspector").click();

  await lab.shortcut("e");
  await lab.button("Esc leaves").waitFor();
  await check("the presentation");
  await page.keyboard.press("Escape");

  await lab.shortcut("p");
  await page.getByRole("dialog").waitFor();
  await check("the partition dialog");
  await page.getByRole("dialog").getByRole("button", { name: "Partition", exact: true }).click();
  await page
    .getByText(/^Partition: /)
    .first()
    .waitFor();
  await check("a partition");
  for (const detail of ["Checks", "Steps", "Rules"] as const) {
    await lab.show(detail);
    await lab.section(detail).waitFor();
    await check(`the detail ${detail}`);
    await lab.button("Details").click();
  }
}

async function keyValue(lab: Lab, check: CheckState) {
  const { page } = lab;
  await lab.go("Key/value");
  await page.getByRole("textbox", { name: "Operation" }).waitFor();
  await lab.fast();
  await lab.send("C1", "put name Ishmael");
  await lab.send("C1", "append name , some years ago never mind how long precisely having little money in my purse");
  await lab.send("C1", "get name");
  await lab.replied("C1", "get name");
  await lab.pause();
  const larger = lab.button(/^Larger timeline/);
  if (await larger.isVisible()) {
    await larger.click();
    await page.getByRole("img", { name: /^Latency and throughput over time. 3 answers/ }).waitFor();
    await check("the chart of the clients");
    await larger.click();
  }
  await lab.transcript.getByRole("button", { name: "get name" }).click();
  await lab.button("Settings of the traffic").click();
  await page.getByRole("textbox", { name: "Operation" }).fill("get n");
  await check("a followed operation, completions and the sliders of the traffic");
  await lab.show("History");
  await page.getByRole("region", { name: "Verdict" }).waitFor();
  await check("the history of the run");
  await lab.button("Details").click();

  await lab.showMe("Duplicate detection");
  await lab.conclude();
  await check("a demonstration");
}

async function histories(lab: Lab, check: CheckState) {
  await lab.go("Histories");
  await openSample(lab.page, "A stale read");
  await lab.button("Jump to the first error").click();
  await lab.page.getByText("As a table").click();
  await check("a history with an error");
  await openSample(lab.page, "Readers must agree");
  await lab.page.getByRole("application", { name: "Operations over time" }).press("Home");
  await check("a drawn history");
}

async function job(lab: Lab, check: CheckState) {
  const { page } = lab;
  const jobs = new JobPanel(page);
  await lab.go("MapReduce");
  await jobs.run.waitFor();
  await jobs.choose("Distributed grep");
  await page.locator("sb-mapreduce details.cluster summary").click();
  await lab.pause();
  await check("a program with a pattern, and the cluster's settings");
  await page.locator("sb-mapreduce details.cluster summary").click();
  await jobs.choose("Word count");
  await jobs.edit();
  await jobs.previewed.first().waitFor();
  await check("a program and its preview");
  await jobs.editor.fill("function map(key, value, emit) {\n  emit(key,\n}\n");
  await lab.button("Run program").click();
  await jobs.problemPanel.waitFor();
  await page.getByRole("tab", { name: "Shell" }).click();
  await check("a program with an error");
  await jobs.closeEditor();
  await jobs.input("My own files or text…");
  await check("an input of one's own");
  await jobs.input("Three short texts");
  await jobs.choose("Word count");
  await jobs.input("Moby Dick in 8 files");
  await jobs.run.click();
  await jobs.phase("map").waitFor();
  await lab.pause();
  await lab.button("Crash a worker").click();
  await check("a job");
  await jobs.toTheEnd();
  await page.getByRole("listbox", { name: /^Map tasks/ }).press("Enter");
  await page.getByRole("table", { name: "Counters" }).waitFor();
  await check("a task's attempts and files");
  await lab.button("mr-0-0").click();
  await page.getByRole("table", { name: "Records" }).waitFor();
  await check("the records of a file");
  await page.keyboard.press("Escape");
  await jobs.edit();
  await page.getByRole("tab", { name: "Output" }).click();
  await page.getByRole("searchbox", { name: "Search the output" }).waitFor();
  await check("a job's output");
  await jobs.closeEditor();
}

/** The first lesson, with a wrong guess, up to its task. */
async function theCourse(lab: Lab, check: CheckState) {
  const { page, story } = lab;
  await lab.go("Learn");
  await lab.button(/^Lessons and more about Log repair/).click();
  await page.getByRole("group", { name: "More about Log repair" }).locator("summary").first().click();
  await check("a card's lessons and questions");
  await lab.openFirstLesson();
  const question = story.getByRole("group", { name: "Question" });
  await question.getByRole("radio").first().check({ force: true });
  await check("a question");
  await lab.fast();
  await lab.button("See what happens").click();
  await story.getByRole("button", { name: "Show me where and why" }).click();
  await story.getByRole("button", { name: "Show its causes" }).click();
  await page.getByRole("region", { name: "Why" }).waitFor();
  await lab.rests();
  await check("a wrong guess");
  const task = story.getByRole("group", { name: "Task" });
  while ((await task.count()) === 0) {
    await lab.skip();
    await lab.rests();
  }
  await task.getByRole("button", { name: /^Hint/ }).click();
  await check("a task");
  await task.getByRole("button", { name: "Watch a solution" }).click();
  await task.getByRole("list", { name: "Solution" }).waitFor();
  await lab.rests();
  await check("a solution");
}
