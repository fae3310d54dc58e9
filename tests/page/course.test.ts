import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { cases, PHONE_IN_PROOFS, proof, test } from "./support/visit.js";

for (const size of cases(["laptop"], ["phone"])) {
  test(`a first visitor takes the course, and a wrong answer leads to the step that decided it (${size})`, async ({
    arrive,
  }) => {
    const lab = new Lab(await arrive({ size, hash: "#learn" }));
    const { page, story } = lab;
    await lab.openFirstLesson();
    await story.getByRole("button", { name: "Skip" }).waitFor();
    await lab.fast();
    const question = story.getByRole("group", { name: "Question" });
    await question.waitFor();
    // The servers do not lead in their order.
    await question.getByRole("radio").first().focus();
    await page.keyboard.press("Space");
    const asked = await lab.now();
    await lab.button("See what happens").click();
    const answer = story.getByRole("group", { name: "Answer" });
    await answer.getByText("What happened:").waitFor();
    expect(await lab.now()).toBeGreaterThan(asked);
    await lab.rests();
    // It says why a reader may choose that answer, and what is wrong with it.
    await answer.getByText("servers have no order").waitFor();
    await answer.getByRole("button", { name: "Show me where and why" }).click();
    await answer.getByRole("button", { name: "Show its causes" }).click();
    const [, at] =
      /([\d.]+) s/.exec(
        (await page.getByRole("list", { name: "Causes" }).getByRole("listitem").last().textContent()) ?? "",
      ) ?? [];
    await until(
      () => lab.now(),
      (now) => (now / 1e6).toFixed(3) === at,
      "the page is at the step that decided it",
    );

    // The other questions, by keys alone, until the task.
    await page.locator("sb-page").focus();
    const task = story.getByRole("group", { name: "Task" });
    for (let presses = 0; (await task.count()) === 0; presses++) {
      expect(presses).toBeLessThan(20);
      if ((await question.count()) > 0) {
        // The checks' verdict could give an answer away.
        expect(await page.locator("sb-time-bar").isVisible()).toBe(false);
        await page.keyboard.press("3");
        await question.getByRole("radio", { checked: true }).waitFor({ state: "attached" });
        await page.keyboard.press("Enter");
        await answer.waitFor();
      } else await page.keyboard.press("Enter");
      await lab.rests();
    }
    await task.getByRole("button", { name: /^Hint/ }).click();
    await task.getByRole("list", { name: "Hints" }).waitFor();
    await task.getByRole("button", { name: "Watch a solution" }).click();
    // In words, and not in the language of stories.
    const solution = task.getByRole("list", { name: "Solution" });
    await solution.getByText("Forced an election timeout on S3.").waitFor();
    await lab.rests();
    await task.getByRole("button", { name: "Try it yourself" }).click();
    await task.getByRole("button", { name: "Watch a solution" }).waitFor();
    expect(await solution.count()).toBe(0);
    await lab.rests();

    // What the task allows is the only thing to do to a server, and stands in sight.
    await lab.server("S3").click();
    const actions = page.getByRole("group", { name: "Actions for S3" }).getByRole("button");
    await actions.first().waitFor();
    expect(await actions.allTextContents()).toEqual([expect.stringMatching(/^Fire election timer/)]);
    await comesIntoSight(actions, "the action that the task allows");
    // A key that would end the attempt does nothing, and the page says why.
    await page.keyboard.press("c");
    await page.getByText("This task does not let you crash a node. You may fire a timer.").waitFor();
    await actions.click();
    await lab.play();
    await task.getByText("Well done.").waitFor();
    await comesIntoSight(story.locator("p.take"), "the takeaway");
    const next = story.getByRole("button", { name: "Next: One vote per term" });
    await comesIntoSight(next, "the way on");
    await next.click();
    await story.getByRole("heading", { name: "One vote per term" }).waitFor();
    expect(new URL(page.url()).hash).toBe("#story=raft/one-vote");
    await page.goBack();
    await question.getByText("Which server will lead?").waitFor();
    await story.getByRole("link", { name: "Back to Learn" }).click();
    await page.getByRole("link", { name: /^done A crashed leader is replaced/ }).waitFor();
  });
}

for (const size of PHONE_IN_PROOFS)
  test(`a question about what is already so is explained too, and its lesson ends in full view (${size})`, async ({
    arrive,
  }) => {
    const page = await arrive({ size, hash: "#story=raft/figure-8-d" });
    const lab = new Lab(page);
    const { story } = lab;
    const question = story.getByRole("group", { name: "Question" });
    while ((await question.count()) === 0) {
      await lab.skip();
      await lab.rests();
    }
    await question.getByText("Yes, because a majority has it").click();
    await lab.button("See what happens").click();
    const answer = story.getByRole("group", { name: "Answer" });
    await answer.getByText("can still be elected and replace it").waitFor();
    const next = story.getByRole("button", { name: "Continue" });
    await comesIntoSight(next, "the way on");
    await next.click();
    const task = story.getByRole("group", { name: "Task" });
    while ((await task.count()) === 0) await lab.skip();
    await lab.rests();
    await lab.server("S5").click();
    await page
      .getByRole("group", { name: "Actions for S5" })
      .getByRole("button", { name: "Send S5 a command" })
      .click();
    await lab.rests();
    await lab.play();
    await task.getByText("Well done.").waitFor();
    await comesIntoSight(story.locator("p.take"), "the takeaway");
  });

test("a challenge fails with a reason, is solved at the next try, and stays solved after a reload", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive({ hash: "#story=challenges/no-leader" }));
  const { page, story } = lab;
  await lab.fast();
  const task = story.getByRole("group", { name: "Task" });
  await task.getByText("Keep the cluster without a leader").waitFor();
  const crash = async (name: string) => {
    await lab.server(name).click();
    await page.getByRole("region", { name: "Inspector" }).getByRole("button", { name: "Crash", exact: true }).click();
    await page.getByRole("button", { name: new RegExp(`^${name}, crashed`) }).waitFor();
  };
  // A partition is not among the allowed acts: it is not done, and the attempt goes on.
  expect(await lab.button("Cut off the leader").count()).toBe(0);
  await lab.server("S1").click();
  await page.keyboard.press("i");
  await page.getByText("This task does not let you cut off a node. You may crash a node.").waitFor();
  expect(await page.getByText(/^Partition: /).count()).toBe(0);
  await lab.play();
  await task.getByRole("alert").getByText("The 30 s are over. Still to do: no server may lead.").waitFor();
  await task.getByRole("button", { name: "Try again" }).click();
  await task.getByText("Click a server to act on it.").waitFor();

  const { name } = await lab.leader();
  const others = (await lab.servers()).filter((server) => server.name !== name);
  await crash(name);
  await task.getByText("You may crash a node 3 times (2 left).").waitFor();
  for (const other of others.slice(0, 2)) await crash(other.name);
  // The wait can be over before this test looks again, so the page notes all that the task says.
  const text = await task.evaluateHandle((group) => {
    const [root, texts] = [group.getRootNode(), [group.textContent]];
    new MutationObserver(() => texts.push(root.textContent ?? "")).observe(root, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return texts;
  });
  await lab.play();
  await task.getByText("Well done.").waitFor();
  expect((await text.jsonValue()).join()).toContain("You only need to wait, so time runs faster.");
  await task.getByText(/^Solved in 3 actions/).waitFor();
  await task.getByRole("button", { name: "Share your solution" }).click();
  await until(
    () => page.getByRole("textbox", { name: "Link to this run" }).inputValue(),
    (link) => link.includes("#story="),
    "the solution has a link",
  );

  await page.reload();
  // The run comes back as it was, without a leader.
  await task.getByText("Well done.").waitFor();
  await lab.go("Learn");
  await page.getByRole("button", { name: /^Lessons and more about Leader election.* 1 of 6 done$/ }).click();
  const listed = page.getByRole("link", { name: /Nobody leads/ });
  await listed.getByText("solved in 3 actions").waitFor({ state: "attached" });
  // The course goes on with the first lesson that is not done, and not after the last one that was open.
  await page.getByRole("link", { name: "Continue: A crashed leader is replaced" }).waitFor();
});

test("a rule that must stay on is called so in a task, and the rest of what is allowed has a name", async ({
  arrive,
}) => {
  const { story } = new Lab(await arrive({ hash: "#story=challenges/unbreakable" }));
  const allowed = story.getByRole("group", { name: "Allowed actions" });
  expect(await allowed.innerText()).toBe(
    "You may restart a node, open a link, heal the network, and do anything else 10 times. All rules stay on.",
  );
});

proof("two more challenges are solved, with a line through the network and with four timers", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ size: "laptop", hash: "#story=challenges/one-line" }));
  const { page, story } = lab;
  const solved = story.getByRole("group", { name: "Task" }).getByText("Well done.");
  await lab.fast();
  await page.locator("sb-page").focus();
  await page.keyboard.press("p");
  // The dialog proposes the leader alone. Four servers have no majority if each side has two.
  const dialog = page.getByRole("dialog", { name: "Partition the servers" });
  await dialog
    .getByRole("checkbox", { name: /on side a$/, checked: false })
    .first()
    .check();
  await dialog.getByRole("button", { name: "Partition", exact: true }).click();
  await lab.play();
  await solved.waitFor();

  await lab.openStory("Everybody wants to lead");
  const followers = (await lab.servers()).filter((server) => server.role === "follower");
  expect(followers).toHaveLength(4);
  for (const { name } of followers) {
    await lab.server(name).click();
    await page.keyboard.press("t");
    await page.getByRole("heading", { name: `Forced an election timeout on ${name}` }).waitFor();
  }
  // Time stands still, so a second press would only cost another of the allowed acts.
  await page.keyboard.press("t");
  await page.getByText("You have just done this.").waitFor();
  await lab.play();
  await solved.waitFor();
});

test("a visitor who returns is offered the next lesson, and damaged progress does no harm", async ({ arrive }) => {
  const page = await arrive({ hash: "" });
  const lab = await Lab.at(page);
  await page.evaluate(() => localStorage.setItem("splitbrain.course", '{"done":[["raft/election",null]],"last":null}'));
  await page.reload();
  await lab.leader();
  await page.getByRole("link", { name: "One vote per term" }).waitFor();
  await page.evaluate(() => localStorage.setItem("splitbrain.course", '{"done":[7,["raft/election","x"]'));
  await page.reload();
  await lab.leader();
  await lab.go("Learn");
  await page.getByRole("link", { name: "Start the tour" }).waitFor();
  expect(await page.getByRole("link", { name: /^Continue: / }).count()).toBe(0);
});
