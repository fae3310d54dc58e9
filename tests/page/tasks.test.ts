// A task and the causes of a verdict on a phone, where the picture and the words compete for room.

import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

test("on a phone, no button covers a task that is under way, its status or a new hint", async ({ arrive }) => {
  const lab = new Lab(await arrive({ size: "phone", hash: "#story=challenges/no-leader" }));
  const task = lab.story.getByRole("group", { name: "Task" });
  for (const [i, server] of ["S3", "S1"].entries()) {
    await lab.server(server).click();
    await lab.page
      .getByRole("region", { name: "Inspector" })
      .getByRole("button", { name: "Crash", exact: true })
      .click();
    await task.getByText(`(${2 - i} left)`).waitFor();
    await comesIntoSight(task.getByRole("heading"), "the task");
    await comesIntoSight(task.locator("p.state"), "its status");

    await task.getByRole("button", { name: /^Hint/ }).click();
    await comesIntoSight(task.getByRole("listitem").nth(i), "the new hint");
  }
});

for (const name of ["raft/election", "raft/figure-8-d"])
  test(`on a phone, the causes in ${name} leave the picture its room, and close with Continue`, async ({ arrive }) => {
    const lab = new Lab(await arrive({ size: "phone", hash: `#story=${name}` }));
    const question = lab.story.getByRole("group", { name: "Question" });
    await lab.next.waitFor();
    while ((await question.count()) === 0) {
      await lab.skip();
      await lab.rests();
    }
    await lab.button("Skip").click();
    await lab.button("Show me where and why").click();
    await lab.button("Show its causes").click();
    const causes = lab.page.getByRole("list", { name: "Causes" });
    await causes.waitFor();
    const picture = lab.page.getByRole("group", { name: "Cluster", exact: true });
    expect((await picture.boundingBox())?.height).toBeGreaterThan(250);

    await lab.button("Continue").click();
    await until(
      () => causes.count(),
      (count) => count === 0,
      "the causes are closed",
    );
  });
