// The verdicts of lessons in the browser. www/test/every-story.test.ts goes through every answer of every story.

import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { type Arrive, test } from "./support/visit.js";

/**
 * Opens a lesson on a laptop, gives the first answer to its first question, which is wrong, and waits for the verdict.
 */
async function guessWrong(arrive: Arrive, name: string) {
  const lab = new Lab(await arrive({ size: "laptop", hash: `#story=${name}` }));
  const question = lab.story.getByRole("group", { name: "Question" });
  const submit = lab.button("See what happens");
  await comesIntoSight(question.getByRole("heading"), "the question");
  await comesIntoSight(submit, "its button");
  await lab.fast();
  await question.locator("label").first().click();
  await submit.click();
  const answer = lab.story.getByRole("group", { name: "Answer" });
  await comesIntoSight(answer.getByText("✗ You said:"), "the verdict");
  await comesIntoSight(answer.getByText("What happened:"), "the right answer");
  return { lab, answer };
}

test("a verdict stays although the task begins at the same moment, and the task lists its own rules first", async ({
  arrive,
}) => {
  const { lab } = await guessWrong(arrive, "mapreduce/reduce-after-maps");
  const task = lab.story.getByRole("group", { name: "Task" });
  expect(await task.count()).toBe(0);
  await lab.story.getByRole("button", { name: "Continue" }).click();
  while ((await task.count()) === 0) await lab.skip();
  await task.getByRole("button", { name: "switch a rule" }).click();
  await lab.section("Rules").getByRole("switch").first().click();
  await lab.play();
  await task.getByText("Solved in 1 action. Our solution needs as many.").waitFor();
});

test("a lesson follows its key, and the next one does not keep it", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#story=mapreduce/reduce-after-maps", withoutExtras: true }));
  await lab.button("Try it yourself").click();
  const headline = lab.page.locator("sb-headline h1");
  await headline.getByText("“whale”").waitFor();
  await lab.page.goto(new URL("#story=mapreduce/crashed-worker", lab.page.url()).href);
  await lab.story.waitFor();
  await lab.button("Try it yourself").click();
  await headline.getByText("W1 crashed").waitFor();
});

test("a lesson about a snapshot shows the service, and stops where the snapshot is installed", async ({ arrive }) => {
  const { lab, answer } = await guessWrong(arrive, "raft/snapshot-to-laggard");
  await lab.page.locator("sb-service").waitFor();
  await answer.getByRole("button", { name: "Show me where and why" }).click();
  await comesIntoSight(answer.getByText("S3 installed S1's snapshot"), "the deciding step");
});

test("the lesson about a retry stops at the duplicate, and follows that operation", async ({ arrive }) => {
  const { lab, answer } = await guessWrong(arrive, "kv/retry");
  await answer.getByRole("button", { name: "Show me where and why" }).click();
  await comesIntoSight(answer.getByText("S2 has already executed C1's request 2"), "the deciding step");
  const followed = () => lab.page.locator("sb-service").evaluate((picture) => Reflect.get(picture, "followed"));
  await expect.poll(followed).toMatchObject({ number: 2 });
});
