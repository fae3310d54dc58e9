import { expect } from "vitest";
import { encoded } from "./support/code.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
  test(`a run becomes a story, gets words, and is told (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    const { page } = lab;
    await lab.pause();
    const { name } = await lab.leader();
    await lab.server(name).press("Enter");
    await page.getByRole("button", { name: "Crash", exact: true }).click();
    await until(
      () => lab.servers(),
      (servers) => servers.some((server) => server.name === name && server.role === "crashed"),
      "the leader crashes",
    );

    await lab.go("Learn");
    await page.getByRole("link", { name: "Write a story" }).click();
    const own = page.getByRole("region", { name: "Your own story" });
    await own.getByRole("button", { name: "Make my last run a story" }).click();
    const editor = own.getByRole("textbox", { name: "Story" });
    await until(
      () => editor.innerText(),
      (text) => text.includes(`until ${name} leads`) && text.includes(`crash ${name}`),
      "the story waits for the leader, and crashes it",
    );

    // A mistake is shown at its line, with what would be right, and nothing is lost.
    await editor.press("Control+End");
    await page.keyboard.type("> Who comes next?\nuntil a king");
    await page.keyboard.press("Escape");
    await own.getByRole("button", { name: "Run the story" }).click();
    const problem = own.getByRole("alert");
    await problem.waitFor();
    expect(await problem.textContent()).toMatch(/^Line \d+: a king is not a fact, such as a leader/);

    await editor.press("Control+End");
    for (const _ of "king") await page.keyboard.press("Backspace");
    await page.keyboard.type("leader");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+Enter");
    // The story begins where the page has left room for the first words.
    await lab.story.getByText("Say here what your readers see.").waitFor();
    await lab.skip();
    await lab.story.getByText("Who comes next?").waitFor();
    await lab.story.getByRole("link", { name: "Edit the story" }).click();
    await editor.waitFor();
    expect(await problem.count()).toBe(0);

    // The text is still there on the next visit.
    await page.reload();
    await until(
      () => editor.innerText(),
      (text) => text.includes("> Who comes next?") && text.includes("until a leader"),
      "the story is kept",
    );
  });
}

test("a link opens a story of the page, or brings its own", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#story=raft/one-vote" }));
  await lab.story.getByRole("heading", { name: "One vote per term" }).waitFor();

  const { page } = lab;
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await lab.button("Share").click();
  await lab.button("Make this a story").click();
  const own = page.getByRole("region", { name: "Your own story" });
  const editor = own.getByRole("textbox", { name: "Story" });
  await editor.getByText("My story").waitFor();
  await editor.press("Control+End");
  await page.keyboard.type("> That was all.");
  await own.getByRole("button", { name: "Copy link", exact: true }).click();
  await page.getByText("The link to your story is copied.").waitFor();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));

  const theirs = new Lab(await arrive({ hash }));
  await theirs.skip();
  await theirs.story.getByText("That was all.").waitFor();

  // A story with two runs gets a snippet that plays both.
  await editor.fill("title Twice\nwithout fast-backup\ncheckpoint\n> First.\nagain with fast-backup\n> Second.\n");
  await own.getByRole("button", { name: "Copy snippet" }).click();
  await own.getByLabel("Folder on your site").fill(new URL(".", page.url()).href);
  await own.getByRole("button", { name: "Copy as a frame" }).click();
  await own.getByText("Frame copied.").waitFor();
  const snippet = await page.evaluate(() => navigator.clipboard.readText());
  const frame = /src="([^"]+)"/.exec(snippet)?.[1]?.replaceAll("&amp;", "&") ?? "";
  await theirs.page.goto(frame);
  await theirs.page.getByRole("button", { name: "Now with the rule" }).click();
  await theirs.page.getByText("Second.").waitFor();

  await theirs.page.goto(frame.replace(/&.*/, "&figure"));
  await theirs.page.reload();
  await theirs.page.getByText("A figure plays only the first run").waitFor();

  await own.getByRole("button", { name: "Run the story" }).click();
  await lab.story.getByText("First.").waitFor();
  await page.keyboard.press("e");
  const presentation = page.getByRole("group", { name: "Presentation" });
  await presentation.getByRole("button", { name: "Now with the rule" }).click();
  await presentation.getByText("Second.").waitFor();

  // What names no story is told, and a cluster runs all the same.
  const lost = await Lab.at(await arrive({ hash: "#story=raft/nothing" }));
  await lost.page.getByText("`raft/nothing` is not a story").waitFor();
});

test("a story without an end is cancelled, a wrong one gets warnings, and the next one runs", async ({ arrive }) => {
  // The engine call takes seconds, and the page is not idle meanwhile.
  const lab = new Lab(await arrive({ hash: "#learn/write", realTime: true }));
  const { page } = lab;
  const own = page.getByRole("region", { name: "Your own story" });
  const write = async (text: string) => {
    await own.getByRole("textbox", { name: "Story" }).press("Control+A");
    await page.keyboard.insertText(text);
  };
  await write("title Endless\nservers 9\nload C1 every 1 us over 5 keys\nwait 3600 s\n");
  const run = own.getByRole("button", { name: "Run the story" });
  await run.click();
  await own.locator("progress[value]").waitFor();
  await own.getByRole("button", { name: "Cancel" }).click();
  await own.getByRole("alert").getByText("It was cancelled.").waitFor();

  await write("title Wrong\nservers 3\nheal after 5 s\nexpect a leader\n");
  await run.click();
  await lab.button("Edit line 4").click();
  await own
    .getByRole("status", { name: "Warnings of the last run" })
    .getByText("Line 3: after 5 s is ignored")
    .waitFor();

  await write("title Short\nservers 3\n> This one ends.\nuntil a leader\n");
  await run.click();
  await lab.story.getByText("This one ends.").waitFor();
});

const HOMEWORK = `title Homework 1
servers 3
until a leader
> One server leads.
expect two leaders
goal Stop the leader.
reach no leader
allow crash 1
solution
crash leader
`;

test("a teacher corrects a story and hands it out, and a student's file opens with its verdict", async ({ arrive }) => {
  const teacher = new Lab(await arrive({ hash: "#learn/write" }));
  const editor = teacher.page.getByRole("textbox", { name: "Story" });
  await editor.fill(HOMEWORK);
  await teacher.button("Run the story").click();
  const failure = teacher.story.getByRole("alert");
  await failure.getByText("expect two leaders").waitFor();
  await failure.getByText(/S\d leads term 1/).waitFor();
  await teacher.button("Share").click();
  await until(
    () => teacher.page.getByRole("textbox", { name: "Link to this run" }).inputValue(),
    (link) => link.includes("#story="),
    "the link has the story",
  );
  await teacher.page.keyboard.press("Escape");
  await teacher.button("Edit line 5").click();
  await until(() => editor.evaluate((field) => field.matches(":focus")), Boolean, "the editor has the focus");
  await teacher.page.keyboard.type("# ");
  await editor.getByText("# expect two leaders").waitFor();

  await editor.fill(HOMEWORK.replace("two leaders", "a leader"));
  await teacher.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await teacher.button("Copy link for homework").click();
  await teacher.page.getByText("The link for homework is copied.").waitFor();
  const { hash } = new URL(await teacher.page.evaluate(() => navigator.clipboard.readText()));

  const student = new Lab(await arrive({ hash }));
  await student.page.getByRole("group", { name: "Task" }).getByText("Stop the leader.").waitFor();
  expect(await student.button("Watch a solution").count()).toBe(0);
  await student.doBreak("Crash the leader");
  await student.page.getByText("Well done.").waitFor();
  await student.page.keyboard.press("ArrowLeft");
  await student.button("Free play").click();
  await student.button("Share").click();
  const isShared = student.page.getByText("Solved in 1 action, within what the task allows.");
  await isShared.waitFor();
  await student.button("Share the free play instead").click();
  await student.page.getByText("This link has your free play, and not your task.").waitFor();
  expect(await isShared.count()).toBe(0);
  await student.page.keyboard.press("Escape");
  await student.button("Back to the task").click();
  await student.button("Share your solution").click();
  await isShared.waitFor();
  const [download] = await Promise.all([student.page.waitForEvent("download"), student.button("Save as file").click()]);

  await teacher.page.getByLabel("Story file").setInputFiles(await download.path());
  const verdict = teacher.page.getByRole("group", { name: "Shared solution" });
  await verdict.getByText("Solved in 1 action").waitFor();
  await verdict.getByText("against the story in your editor").waitFor();

  await teacher.page.goBack();
  await editor.fill(HOMEWORK.replace("allow", "alow"));
  await teacher.page.goForward();
  await verdict.getByText("The story in your editor has changed").waitFor();
  await teacher.button("Check again").click();
  await verdict.getByRole("alert").getByText("has an error, so it was not used. Line 8").waitFor();
});

test("a teacher sees what the trial of a task has found", async ({ arrive }) => {
  const task = HOMEWORK.replace("expect two leaders\n", "");
  const teacher = new Lab(await arrive({ hash: "#learn/write" }));
  const { page } = teacher;
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const editor = page.getByRole("textbox", { name: "Story" });
  await editor.fill(task.replace("reach no leader", "reach a leader for 1 s").replace("crash leader", "wait 1 s"));
  await teacher.button("Copy link for homework").click();
  await page.getByRole("alert").getByText("Line 5: Waiting alone solves this task").waitFor();

  await editor.fill(task.replace("crash 1", "crash 1, heal").replace("solution", "solution\nheal"));
  await teacher.button("Copy link for homework").click();
  await page.getByText("Line 9: Nothing changed").waitFor();
  const watch = page.getByRole("link", { name: "Watch the run without it" });
  const [other] = await Promise.all([page.context().waitForEvent("page"), watch.click()]);
  const verdict = other.getByRole("group", { name: "Shared solution" });
  await verdict.getByText("Solved in 1 action").waitFor();
  expect(await verdict.getByRole("listitem").count()).toBe(1);
});

test("Edit line puts the caret at that line also if the editor has yet to load", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: `#story=${await encoded(HOMEWORK)}` }));
  await lab.button("Edit line 5").click();
  const editor = lab.page.getByRole("textbox", { name: "Story" });
  await until(() => editor.evaluate((field) => field.matches(":focus")), Boolean, "the editor has the focus");
  await lab.page.keyboard.type("# ");
  await editor.getByText("# expect two leaders").waitFor();
});
