// The layout of a story on the screen, and of its task. www/test/stepper.test.ts goes through every story.

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { textsIn } from "./support/texts.js";
import { comesIntoSight } from "./support/visibility.js";
import { proof, test } from "./support/visit.js";

const LAPTOP = { width: 1366, height: 680 };
const PROJECTOR = { width: 1920, height: 1080 };

const boxOfPicture = (page: Page) => page.locator("sb-screen > .picture").boundingBox();

test("a lesson's sentence is the only headline, and its picture stays in place through questions and verdicts", async ({
  arrive,
}) => {
  const lab = new Lab(await arrive({ hash: "#story=raft/figure-8-d", reducedMotion: "reduce" }));
  const { page } = lab;
  await page.setViewportSize(LAPTOP);
  await lab.rests();
  const first = await boxOfPicture(page);
  const labels = [];
  while ((await lab.next.textContent()) !== "Your task") {
    labels.push(await lab.next.textContent());
    await lab.skip();
    expect(await page.getByRole("heading", { level: 1 }).count()).toBe(1);
    expect(await boxOfPicture(page)).toEqual(first);
  }
  expect(labels).toEqual(expect.arrayContaining(["Next", "See what happens", "Continue"]));

  await lab.next.click();
  await comesIntoSight(lab.story.getByRole("group", { name: "Task" }), "the task");
  await lab.playButton("Play").waitFor();
});

test("the explanation of a step moves no picture, in a window or in a presentation", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#raft/show/log-repair/3", reducedMotion: "reduce" }));
  const { page } = lab;
  const expectNoJump = async () => {
    await lab.rests();
    const before = await boxOfPicture(page);
    await lab.next.click();
    await page.locator("sb-explained-steps").getByText("receives").first().waitFor();
    expect(await boxOfPicture(page)).toEqual(before);
  };
  await page.setViewportSize(LAPTOP);
  await expectNoJump();

  await page.setViewportSize(PROJECTOR);
  await page.keyboard.press("e");
  for (const hash of ["#mapreduce/show/task-timeout/5", "#kv/show/retry/3"]) {
    await page.evaluate((address) => {
      location.hash = address;
    }, hash);
    await page
      .getByRole("group", { name: "Presentation" })
      .getByText(`${hash.at(-1)} of`)
      .last()
      .waitFor();
    await expectNoJump();
    expect(await page.locator("sb-screen .picture.phone").count()).toBe(0);
  }
});

test("on a phone, nothing covers the task of a challenge", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#story=challenges/lost-entry", size: "phone" }));
  await lab.page.setViewportSize({ width: 390, height: 750 });
  const task = lab.story.getByRole("group", { name: "Task" });
  const allowed = task.getByRole("group", { name: "Allowed actions" });
  await comesIntoSight(task.getByRole("heading"), "the task");
  await comesIntoSight(allowed, "what it allows");
  const [text, button] = [await allowed.boundingBox(), await task.getByRole("button", { name: /^Hint/ }).boundingBox()];
  expect(button?.y).toBeGreaterThan((text?.y ?? 0) + (text?.height ?? 0));
});

// On a phone, Data flow scrolls and shortens its longest texts.
for (const [width, height, least] of [
  [1366, 680, 16],
  [390, 750, 12],
] as const)
  proof(
    `at ${width} × ${height}, the subject of every stop of a lesson is readable, and its text has ${least} pixels`,
    { timeout: 900_000 },
    async ({ arrive }) => {
      const lab = new Lab(await arrive({ hash: "#learn", reducedMotion: "reduce" }));
      const { page } = lab;
      await page.setViewportSize({ width, height });
      const lessons = (await lab.listing()).stories.filter(({ text }) => /^show /m.test(text));
      expect(lessons.length).toBeGreaterThan(60);

      const faults = new Set<string>();
      const screen = page.locator("sb-screen");
      for (const { name, title } of lessons) {
        const mayBeCut = width < 500 && name.startsWith("mapreduce/");
        await lab.openStory(title);
        while (await screen.isVisible()) {
          // On a phone, a verdict takes room from the picture.
          const label = await lab.next.textContent();
          const subject = label === "Continue" ? [] : (await textsIn(screen)).filter(({ isSubject }) => isSubject);
          for (const { text, size, isCut } of subject)
            if (size < least || (isCut && !mayBeCut))
              faults.add(`${name}: “${text}” ${isCut ? "is cut" : `has ${size.toFixed(1)} px`}`);
          if (!["Next", "See what happens", "Continue"].includes(label ?? "")) break;
          await lab.skip();
        }
      }
      expect([...faults]).toEqual([]);
    },
  );

test("a lesson in rows is shared as a figure of its logs", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#story=raft/figure-7&stop=5" }));
  await lab.story.getByText("5 of 7").waitFor();
  await lab.button("Share").click();
  await lab.page.getByRole("tab", { name: "Figure" }).click();
  await lab.page.getByRole("dialog").locator("sb-log-grid").getByText("S7").first().waitFor();
});
